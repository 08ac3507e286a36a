// Keys that are lost, and the end of an election that cannot be counted.

import { ask, button, dialog, field, notice } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";

/** Who has lost a key, and what follows from that. */
export function lostKeys({ trustees, countable, status }) {
  const names = trustees.filter(({ lost }) => lost).map(({ name }) => name);
  if (!names.length || ["tallied", "cancelled"].includes(status)) return nothing;
  const next = ["scheduled", "open"].includes(status) ? status : "closed";
  const text = t(countable ? "lost.enough" : `lost.${next}`);
  return notice({ kind: countable ? "warn" : "bad", title: t("lost", { names: names.join(", ") }), text });
}

export class GivingUp {
  #reason = "";

  constructor(desk) {
    this.desk = desk;
  }

  view() {
    const { desk } = this;
    const { give_up_from: from, countable, keys_missing: missing } = desk.election;
    if (!from || desk.isObserver) return nothing;
    if (countable && Date.parse(from) > Date.now()) {
      return missing ? html`<p class="soft">${t("giveup.from", { time: moment(from) })}</p>` : nothing;
    }
    const reason = field({
      ...{ name: "reason", label: t("giveup.reason"), hint: t("giveup.reason.hint"), lines: true, maxlength: 1000 },
      ...{ value: this.#reason, error: desk.errorAt("reason"), onInput: (value) => (this.#reason = value) },
    });
    const check = () => (this.#reason.trim() ? ask("give-up") : desk.refuse("reason", t("correct.empty")));
    return html`
      <details class="ending"><summary>${t("giveup")}</summary>
        <p class="under">${t("giveup.why")}</p> ${reason} ${button(t("giveup"), { kind: "danger", onClick: check })}
      </details>
      ${dialog({
        ...{ id: "give-up", title: t("giveup.title"), text: t("giveup.text"), kind: "danger" },
        ...{ yes: t("giveup"), no: t("live.keep"), onYes: () => this.#giveUp() },
      })}
    `;
  }

  #giveUp() {
    const { desk } = this;
    return desk.tryAt("reason", async () => desk.take(await act(desk, "give-up", { reason: this.#reason })));
  }
}
