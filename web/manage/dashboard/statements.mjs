// @ts-check
// A candidate's statement that arrives after the opening.

import { canWithdraw } from "../../lib/counting/withdrawal.mjs";
import { button, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { action, isRunning } from "./action.mjs";

const MAX_STATEMENT = 10_000;

export class Statements {
  #chosen = "";
  #text = "";
  #isDone = false;

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
  }

  /** Those on the ballot, each with the late statement that it has so far. */
  get #candidates() {
    const { questions, withdrawn, statements = [] } = this.desk.election;
    return questions.flatMap((asked, question) =>
      asked.options.flatMap((name, option) => {
        if (!canWithdraw({ rules: {}, ...asked }, option) || withdrawn[question].includes(option)) return [];
        const label = questions.length > 1 ? `${name} (${asked.text})` : name;
        const late = statements.find((statement) => statement.question === question && statement.option === option);
        return [{ id: `${question}-${option}`, question, name, label, text: late?.text ?? "" }];
      }),
    );
  }

  view() {
    const { desk } = this;
    const candidates = this.#candidates;
    if (desk.isObserver || !isRunning(desk.election) || !candidates.length) return nothing;
    /** @type {[string, string][]} */
    const options = [["", t("withdraw.choose")]];
    for (const { id, label } of candidates) options.push([id, label]);
    const whose = field({
      name: "statement-of",
      label: t("statement.whose"),
      options,
      value: this.#chosen,
      error: desk.errorAt("statement-of"),
      onInput: (id) => this.#choose(id),
    });
    const text = field({
      name: "statement",
      label: t("statement.text"),
      hint: t("statement.hint"),
      lines: true,
      maxlength: MAX_STATEMENT,
      value: this.#text,
      error: desk.errorAt("statement"),
      onInput: (value) => (this.#text = value),
    });
    const form = html`<form novalidate @submit=${(/** @type {Event} */ event) => this.#add(event)}>
      ${this.#isDone ? notice({ kind: "good", text: t("correct.done") }) : nothing} ${whose} ${text}
      <div class="actions">${button(t("statement.go"), { type: "submit", busy: desk.busy })}</div></form>`;
    return action("statements", t("statement"), form);
  }

  /** What is typed and not sent yet stays. @param {string} id */
  #choose(id) {
    const saved = (/** @type {string} */ wanted) => this.#candidates.find((found) => found.id === wanted)?.text ?? "";
    if (this.#text.trim() === saved(this.#chosen)) this.#text = saved(id);
    [this.#chosen, this.#isDone] = [id, false];
    this.desk.page.update();
  }

  /** @param {Event} event */
  #add(event) {
    event.preventDefault();
    const { desk } = this;
    const [candidate, text] = [this.#candidates.find(({ id }) => id === this.#chosen), this.#text.trim()];
    this.#isDone = false;
    if (!candidate) return desk.refuse("statement-of", t("withdraw.nobody"));
    if (!text && !candidate.text) return desk.refuse("statement", t("correct.empty"));
    return desk.tryAt("statement", async () => {
      desk.take(await act(desk, "statement", { question: candidate.question, name: candidate.name, text }));
      this.#isDone = true;
    });
  }
}
