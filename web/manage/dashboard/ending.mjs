// @ts-check
// Closing or cancelling a vote. Neither can be undone, so each is folded away and must be confirmed.

import { ask, button, dialog, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { hasEverybodyVoted } from "../next.mjs";
import { readSecrecy, secrecyNotice } from "../secrecy.mjs";
import { action, isRunning } from "./action.mjs";

/** The message that says what follows. @param {{paper?: boolean, on_paper?: number, count_waits?: boolean}} election */
function afterClosing({ paper, on_paper: onPaper, count_waits: countWaits }) {
  if (paper && countWaits) return "paper.close.waits";
  if (paper) return onPaper ? "paper.close" : "paper.close.nobody";
  return countWaits ? "live.close.waits" : "live.close.text";
}

export class Ending {
  /** Whose votes a close would give away. @type {import("../secrecy.mjs").Warning[]} */
  #exposed = [];
  #reason = "";

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
  }

  view() {
    const { election, isObserver } = this.desk;
    if (isObserver || !isRunning(election)) return nothing;
    // Once everybody has voted, closing is the dashboard's main button.
    const offered = election.status === "open" && !hasEverybodyVoted(election) ? ["close", "cancel"] : ["cancel"];
    /** @param {string} name */
    const offer = (name) => html`<div class="way"><p>${t(`live.${name}.hint`)}</p>
      ${button(t(`live.${name}`), { kind: name === "close" ? "plain" : "danger", onClick: () => this.#ask(name) })}</div>`;
    return html`<div class="ending">${action("ending", t("live.end"), offered.map(offer))}</div>
      ${this.#confirmation("close")} ${this.#confirmation("cancel")}`;
  }

  /** @param {string} name */
  async #ask(name) {
    const read = async () => (this.#exposed = await readSecrecy(this.desk.election, { after: "close" }));
    if (name === "close" && !(await this.desk.try(read))) return;
    if (document.getElementById(name)) ask(name);
  }

  #cancelling() {
    const reason = field({
      ...{ name: "cancel-reason", label: t("live.cancel.reason"), hint: t("live.cancel.reason.hint") },
      ...{ value: this.#reason, maxlength: 1000, onInput: (value) => (this.#reason = value) },
    });
    return html`<p>${t("live.cancel.text")}</p>${this.desk.mails && !this.desk.election.meeting ? reason : nothing}`;
  }

  /** @param {"close" | "cancel"} name */
  #confirmation(name) {
    const { desk } = this;
    const exposed = hasEverybodyVoted(desk.election) ? nothing : secrecyNotice(this.#exposed);
    const count = desk.election.issued - desk.election.cast;
    const begun = { title: t("chair.begun", { count }), text: t("live.close.unfinished") };
    const unfinished = count > 0 ? notice({ kind: "warn", ...begun }) : nothing;
    return dialog({
      id: name,
      title: t(`live.${name}.title`),
      text:
        name === "close" ? html`<p>${t(afterClosing(desk.election))}</p>${unfinished}${exposed}` : this.#cancelling(),
      kind: name === "close" ? "main" : "danger",
      yes: t(`live.${name}`),
      no: t("live.keep"),
      onYes: () =>
        desk.try(async () => desk.take(await act(desk, name, name === "cancel" ? { reason: this.#reason } : {}))),
    });
  }
}
