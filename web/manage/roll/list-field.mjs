// @ts-check
// The field in which a list of voters is pasted or opened. It says how many will get a vote, and opens the table.

import { asWritten, notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { ListTable } from "./table/screen.mjs";
import { countSentence, leftOutSentences, openSentence, sentences, sharingSentence } from "./table/words.mjs";
import { MAX_EDITABLE_LENGTH, UnsentList } from "./unsent-list.mjs";

export class ListField extends UnsentList {
  /** @type {ListTable | null} */
  #table = null;
  /** What the organiser was about to do when the table opened. @type {(() => unknown) | undefined} */
  #nextStep;
  #isOpeningFile = false;

  /** While it is, the screen shows `table()` in place of itself. */
  get isTableOpen() {
    return this.#table !== null;
  }

  /** Has the table shown when the screen is next drawn. @param {() => unknown} [nextStep] It is taken after "Continue". */
  prepareTable(nextStep) {
    this.#table = new ListTable(this);
    this.#nextStep = nextStep;
  }

  /** @param {() => unknown} [nextStep] */
  openTable(nextStep) {
    this.prepareTable(nextStep);
    this.desk.page.turn();
  }

  closeTable() {
    this.#table = null;
  }

  /** Takes the step at once, unless the table must be seen first. @param {() => unknown} step */
  afterLook(step) {
    return this.needsLook ? this.openTable(step) : step();
  }

  /** @param {{label?: string, onContinue?: () => unknown, note?: unknown}} [options] A step of the screen's own, in place of "Continue". */
  table({ label, onContinue, note } = {}) {
    const goBack = () => {
      this.#returnTo("list-link");
      return this.#nextStep?.();
    };
    const onLeave = () => {
      if (!this.isEditable) this.fill("");
      this.desk.problem = null;
      this.#returnTo("roll");
    };
    return this.#table?.view({ label, onContinue: onContinue ?? goBack, onLeave, note });
  }

  /** @param {string} id Of the element that gets the focus. */
  #returnTo(id) {
    this.closeTable();
    this.desk.page.update();
    document.getElementById(id)?.focus();
  }

  /** Takes a whole list, and shows the table if that is needed. @param {string} text */
  async paste(text) {
    this.fill(text);
    if (this.isChecking) {
      this.desk.page.update();
      document.getElementById("opened")?.focus();
      await this.checked();
      if (this.text !== text || this.isTableOpen || !document.getElementById("list-link")) return;
    }
    if (this.needsLook) this.openTable();
    else this.desk.page.update();
  }

  /** @param {{label: string, hint: string, error?: string, shortcut?: unknown}} options `shortcut` is a further way to fill it. */
  view({ label, hint, error = "", shortcut = nothing }) {
    /** @param {DragEvent} event */
    const onDrop = (event) => {
      const file = event.dataTransfer?.files[0];
      if (file) event.preventDefault();
      return this.#openFile(file);
    };
    return html`<div class="short-list" @dragover=${(/** @type {Event} */ event) => event.preventDefault()} @drop=${onDrop}>
      ${this.lostFile ? notice({ text: t("list.reopen", { name: this.lostFile }) }) : nothing}
      ${this.isEditable ? this.#textField(label, hint, this.isEmpty ? error : "") : this.#fileName()}
      <p class="list-count" role="status">${this.#count()}</p>
      <div class="list-tools">
        ${this.isEmpty ? this.#picker() : linkButton(t("list.link"), () => this.openTable(), { id: "list-link" })}${shortcut}
      </div>
    </div>`;
  }

  #count() {
    if (this.isChecking || this.#isOpeningFile) return html`<strong>${t("list.checking")}</strong>`;
    if (this.isEmpty) return nothing;
    const { result } = this;
    const facts = sentences([sharingSentence(result), leftOutSentences(result), openSentence(result)]);
    return html`<strong>${countSentence(result)}</strong> <span class="soft">${facts}</span>`;
  }

  /** @param {string} label @param {string} hint @param {string} error */
  #textField(label, hint, error) {
    /** @param {{target: HTMLTextAreaElement}} event */
    const onInput = ({ target: { value } }) => {
      if (hasSeveralNewEntries(this.text, value)) return this.paste(value);
      this.fill(value);
      this.desk.page.update();
    };
    /** @param {ClipboardEvent & {target: HTMLTextAreaElement}} event */
    const onPaste = (event) => {
      const text = event.clipboardData?.getData("text/plain") ?? "";
      if (text.length <= MAX_EDITABLE_LENGTH) return;
      event.preventDefault();
      const { value, selectionStart, selectionEnd } = event.target;
      return this.paste(value.slice(0, selectionStart) + text + value.slice(selectionEnd));
    };
    return html`<label class="label" for="roll">${label}</label>
      <p class="hint" id="roll-hint">${hint}</p>
      <textarea class="input" id="roll" aria-describedby="roll-hint${error ? " roll-error" : ""}" spellcheck="false"
        aria-invalid=${error ? "true" : nothing} .value=${this.text} @input=${onInput} @paste=${onPaste}></textarea>
      ${error ? html`<p class="error" id="roll-error">${error}</p>` : nothing}`;
  }

  #fileName() {
    const clear = () => {
      this.fill("");
      this.#returnTo("roll");
    };
    return html`<span class="label">${t("simple.voters")}</span>
      <p class="opened"><span tabindex="-1" id="opened">${this.kept.file ? asWritten(this.kept.file) : t("list.pasted")}</span> ${linkButton(t("voters.other"), clear)}</p>`;
  }

  #picker() {
    /** @param {{target: HTMLInputElement}} event */
    const onChange = ({ target }) => this.#openFile(target.files?.[0]);
    return html`<label class="link list-file">${t("voters.file")}<input type="file" accept=".csv,.xlsx,.txt,.tsv,text/*" @change=${onChange} /></label>`;
  }

  /** @param {File | undefined} file */
  async #openFile(file) {
    if (!file || this.desk.busy) return;
    this.#isOpeningFile = true;
    if (!(await this.desk.try(() => this.open(file).finally(() => (this.#isOpeningFile = false))))) return;
    if (this.needsLook) this.openTable();
    else document.getElementById("opened")?.focus();
  }
}

/**
 * Tells pasting from typing, which the table must not interrupt. A phone's keyboard pastes as if it typed, so this looks
 * at what has changed.
 * @param {string} before @param {string} after
 */
function hasSeveralNewEntries(before, after) {
  let start = 0;
  while (start < before.length && before[start] === after[start]) start += 1;
  let kept = 0;
  while (kept < before.length - start && before.at(-1 - kept) === after.at(-1 - kept)) kept += 1;
  return /[\n,;]/.test(
    after
      .slice(start, Math.max(start, after.length - kept))
      .replace(/^[\s,;]+/, "")
      .trimEnd(),
  );
}
