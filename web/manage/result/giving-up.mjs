// @ts-check
// Keys that are lost, and the end of an election that cannot be counted.

import { button, notice } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { destroyNote } from "../codes/notes.mjs";
import { Component } from "../parts/component.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { Form } from "../parts/form.mjs";
import { holdsTheOnlyKey } from "../parts/next.mjs";

/** Who has lost a key, and what follows from that. @param {import("#api").Schemas["ElectionView"]} election */
export function lostKeys({ trustees, countable, status }) {
  const names = trustees.filter(({ lost }) => lost).map(({ name }) => name);
  if (!names.length || ["tallied", "cancelled"].includes(status)) return nothing;
  const next = ["scheduled", "open"].includes(status) ? status : "closed";
  const text = t(countable ? "lost.enough" : `lost.${next}`);
  return notice({ kind: countable ? "warn" : "bad", title: t("lost", { names: names.join(", ") }), text });
}

export class GivingUp extends Component {
  form = new Form(this.desk, "", `give-up:${this.desk.election.id}`, { reason: "" });
  dialog = new Dialog(this.desk, "give-up");

  get #isPossible() {
    const { status, give_up_from: from, countable } = this.desk.election;
    if (!from || status === "cancelled" || this.desk.isObserver) return false;
    return !countable || Date.parse(from) <= Date.now();
  }

  view() {
    const { desk } = this;
    const { status, give_up_from: from, keys_missing: missing } = desk.election;
    if (status === "cancelled") return destroyNote(desk);
    if (this.#isPossible) {
      return html`<p>${this.dialog.link(t("giveup"))}</p>${this.dialog.view(t("giveup.title"), this.#form())}`;
    }
    if (!from || !missing || desk.isObserver || holdsTheOnlyKey(desk.election)) return nothing;
    return html`<p class="soft">${t("giveup.from", { time: moment(from) })}</p>`;
  }

  #form() {
    const { desk, form } = this;
    const giveUp = async () => {
      const election = await act(desk, "give-up", form.values);
      this.dialog.close();
      desk.take(election);
    };
    const check = () =>
      form.text("reason") ? desk.tryAt("reason", giveUp) : form.refuse("reason", t("correct.empty"));
    return html`<p>${t("giveup.why")}</p>
      ${form.field("reason", { label: t("giveup.reason"), hint: t("giveup.reason.hint"), lines: true, maxlength: 1000 })}
      ${notice({ kind: "warn", text: t("giveup.text") })}
      <div class="actions">
        ${button(t("giveup"), { kind: "main", onClick: check })} ${button(t("live.keep"), { onClick: this.dialog.close })}
      </div>`;
  }
}
