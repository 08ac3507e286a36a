// @ts-check
// Annuls the vote at hand, open or over, and makes its repeat the next vote.

import { isNamed } from "../../lib/scheme/name.mjs";
import { button, field, notice } from "../../ui/components.mjs";
import { annulment } from "../../ui/corrections.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { titleOf } from "./editor.mjs";

/** @typedef {import("#api").Schemas["ElectionView"]} Vote */

export class Annulling {
  #typed = { vote: "", reason: "", wording: "", full: "" };

  /**
   * @param {import("../desk.mjs").Desk} desk
   * @param {(work: () => Promise<unknown>) => Promise<unknown>} run Does the work, and reads the meeting again.
   */
  constructor(desk, run) {
    this.desk = desk;
    this.run = run;
  }

  /** @param {Vote} vote */
  view(vote) {
    const { desk } = this;
    if (desk.isObserver || annulment(vote)) return nothing;
    const [first, ...others] = vote.questions;
    if (this.#typed.vote !== vote.id)
      this.#typed = { vote: vote.id, reason: "", wording: first.text, full: first.full_text ?? "" };
    /** @param {"reason" | "wording" | "full"} name @param {number} maxlength */
    const input = (name, maxlength) =>
      field({
        ...{ name: `annul-${name}`, label: t(`agenda.annul.${name}`), hint: t(`agenda.annul.${name}.hint`), maxlength },
        ...{ lines: name === "full", value: this.#typed[name], error: desk.errorAt(`annul-${name}`) },
        onInput: (value) => {
          this.#typed[name] = value;
          desk.page.update();
        },
      });
    return html`<details class="rare" id="annul"><summary>${t("agenda.annul")}</summary>
      <form novalidate @submit=${(/** @type {Event} */ event) => this.#annul(event, vote)}>
        <p>${t("agenda.annul.text", { title: vote.title })}</p>
        ${vote.status === "tallied" && !isNamed(vote) ? notice({ kind: "warn", text: t("secrecy.counted") }) : nothing}
        ${input("reason", 1000)} ${others.length ? nothing : input("wording", 2000)}
        ${!others.length && (first.method === "motion" || first.full_text) ? input("full", 20_000) : nothing}
        <p>${button(t("agenda.annul.yes"), { kind: "danger", type: "submit", busy: desk.busy })}</p>
      </form>
    </details>`;
  }

  /** @param {Event} event @param {Vote} vote */
  async #annul(event, vote) {
    event.preventDefault();
    const { desk } = this;
    const { reason } = this.#typed;
    const text = this.#typed.wording.trim();
    if (!reason.trim()) return desk.refuse("annul-reason", t("agenda.reason.missing"));
    if (!text) return desk.refuse("annul-wording", t("chair.floor.missing"));
    const [first] = vote.questions;
    const title = vote.title === titleOf(/** @type {any} */ (vote.questions)) ? "" : vote.title;
    const fullText = this.#typed.full.trim();
    const isSame = text === first.text && fullText === (first.full_text ?? "");
    const questions = [{ ...first, text, full_text: fullText || undefined }];
    const repeat = isSame ? null : { title, description: vote.description, questions };
    await this.run(async () => {
      if (vote.status === "open" && vote.way !== "mail") await act(desk, "cancel", {}, vote);
      await act(desk, "annul", { reason, repeat }, vote);
    });
  }
}
