// @ts-check
// Fields that are saved as they are typed. This browser keeps each edit until a node has it, and no edit overwrites
// somebody else's without asking.

import { Refused } from "../../ui/api.mjs";
import { button, field, lengthError } from "../../ui/components.mjs";
import { linkButton, moreFields } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { oneAtATime } from "../../ui/live.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { forget, keep, kept } from "./keep.mjs";
import { Stopped } from "./prompt.mjs";

/**
 * @typedef {Record<string, any>} Values By the id of their field. A missing one is "".
 * @typedef {{value: any, base: any}} Edit `base` is the saved value that it was typed over.
 * @typedef {object} Store
 * @property {() => Promise<Values>} read
 * @property {(id: string, edit: Edit) => Promise<Values>} write It is refused if `read` is out of date.
 */

/** Each save is an entry in the log, so it waits for a pause in the typing, but not for longer than this. */
const [PAUSE_MS, LONGEST_WAIT_MS] = [3000, 20_000];
const OUT_OF_DATE = ["DraftChanged", "NotesChanged"];
const MAX_LENGTH = 20_000;

/** @param {unknown} first @param {unknown} second */
const same = (first, second) => JSON.stringify(first ?? "") === JSON.stringify(second ?? "");

/** @param {unknown} value A text, or rows of texts. */
const inWords = (value) => (Array.isArray(value) ? value.flatMap(Object.values).join(" ") : String(value ?? ""));

export class Autosave {
  /** @type {Values} */
  #saved = {};
  /** Those that are not saved yet. @type {Record<string, Edit>} */
  edits;
  /** A node trims what it saves, but a field must not change under the cursor. @type {Record<string, Edit>} */
  #sent = {};
  /** @type {Record<string, string>} */
  #refusals = {};
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #saveBy = 0;
  #isResumed;
  /** @type {() => Promise<unknown>} */
  onSaved = async () => {};

  /** @param {import("../desk.mjs").Desk} desk @param {string} name Unique in this browser. @param {Store} store */
  constructor(desk, name, store) {
    this.desk = desk;
    this.key = `autosave:${name}`;
    this.store = store;
    this.edits = kept(this.key) ?? {};
    this.#isResumed = this.unsaved.length > 0;
  }

  /** @param {string} id */
  value(id) {
    const [saved, sent] = [this.#saved[id] ?? "", this.#sent[id]];
    return this.edits[id]?.value ?? (sent && same(sent.base, saved) ? sent.value : saved);
  }

  /** @param {string} id @param {unknown} value */
  type(id, value, base = this.edits[id]?.base ?? this.#saved[id] ?? "") {
    this.#keep(id, { value, base });
    this.#saveBy ||= Date.now() + LONGEST_WAIT_MS;
    this.#saveIn(Math.min(PAUSE_MS, this.#saveBy - Date.now()));
    this.desk.page.update();
  }

  /** The edits of other tabs stay. @param {string} id @param {Edit | null} edit */
  #keep(id, edit) {
    const all = { ...kept(this.key), [id]: edit };
    if (edit) this.edits[id] = edit;
    else for (const edits of [all, this.edits]) delete edits[id];
    delete this.#refusals[id];
    if (Object.keys(all).length) keep(this.key, all);
    else forget(this.key);
  }

  /** @param {number} delay */
  #saveIn(delay) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(async () => {
      this.#saveBy = 0;
      await this.load().catch((error) => [401, 403].includes(error.status) || this.#saveIn(PAUSE_MS));
      this.desk.page.update();
    }, delay);
  }

  /** Also saves the edits, unless somebody is typing. Throws Refused, NoAnswer. */
  load = oneAtATime(async () => {
    await this.#read();
    for (const id of this.#saveBy ? [] : Object.keys(this.edits)) await this.#save(id);
  });

  async #read() {
    this.#saved = await this.store.read();
    const conflicts = () => Object.keys(this.edits).filter((id) => this.#hasConflict(id));
    if (!conflicts().length) return;
    const { afterErasure } = await import("../tidying/stale-edit.mjs");
    for (const id of conflicts()) this.#keep(id, afterErasure(this.edits[id], this.#saved[id]) ?? this.edits[id]);
    this.desk.page.update(); // Otherwise the next keystroke would bring the field's old text back.
  }

  /** Saves every edit now. Throws Stopped, Refused, NoAnswer. */
  async flush() {
    [this.#saveBy, this.#refusals] = [0, {}];
    if (Object.keys(this.edits).length) await this.load();
    if (this.blocked) throw new Stopped(this.error(this.blocked), this.blocked);
  }

  /** @param {string} id @returns {Promise<void>} */
  async #save(id, isRetry = false) {
    const edit = this.edits[id];
    if (!edit || this.error(id)) return;
    try {
      if (!same(edit.value, this.#saved[id])) this.#saved = await this.store.write(id, edit);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      if (OUT_OF_DATE.includes(error.refusal ?? "") && !isRetry) {
        await this.#read();
        return this.#save(id, true);
      }
      this.#refusals[id] = this.desk.explain(error).text;
      return;
    }
    this.#sent[id] = { value: edit.value, base: this.#saved[id] ?? "" };
    this.#keep(id, { ...(this.edits[id] ?? edit), base: this.#sent[id].base });
    await this.onSaved();
    if (same(this.edits[id]?.value, edit.value)) this.#keep(id, null);
  }

  /** The first field whose edit cannot be saved as it is. */
  get blocked() {
    return Object.keys(this.edits).find((id) => this.error(id));
  }

  /** Draws the fields behind a link. A problem shows them. @param {string} id @param {string} label @param {unknown} content */
  fold(id, label, content, isOpen = false) {
    if (this.blocked) document.getElementById(`open-${id}`)?.setAttribute("aria-expanded", "true");
    return moreFields({ id, label, content, isOpen: isOpen || this.#isResumed });
  }

  /** The texts that are not saved yet. */
  get unsaved() {
    return Object.values(this.edits).map(({ value }) => (typeof value === "boolean" ? "" : inWords(value)));
  }

  /** @param {string} id */
  #hasConflict(id) {
    const edit = this.edits[id];
    return Boolean(edit) && !same(this.#saved[id], edit.base) && !same(this.#saved[id], edit.value);
  }

  /** @param {string} id */
  error(id) {
    if (this.#hasConflict(id)) return t("autosave.conflict", { text: inWords(this.#saved[id]) || "–" });
    return lengthError(inWords(this.edits[id]?.value), MAX_LENGTH) || this.#refusals[id] || "";
  }

  /** @param {string} id @param {Omit<Parameters<typeof field>[0], "name">} options */
  field(id, options) {
    const onInput = (/** @type {string} */ value) => this.type(id, value);
    return html`<div @focusout=${() => this.edits[id] && this.#saveIn(0)}>
      ${field({ name: id, value: this.value(id), error: this.error(id), onInput, ...options })} ${this.status(id)}</div>`;
  }

  /** Whether a field is saved, or the ways out if it cannot be. @param {string} id */
  status(id) {
    const state = this.edits[id] ? "autosave.waiting" : this.#sent[id] && "autosave.saved";
    if (!this.error(id)) return state ? html`<p class="hint">${t(state)}</p>` : nothing;
    const discard = this.desk.updating(() => this.#keep(id, null));
    const insist = () => this.type(id, this.value(id), this.#saved[id] ?? "");
    return html`<p>${button(t("autosave.insist"), { onClick: insist })}
      ${linkButton(t("autosave.discard"), discard)}</p>`;
  }
}
