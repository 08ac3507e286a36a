// @ts-check
// The minute-taker's notes on each item of the agenda. They save themselves, and stay in this browser until they have.

import { api, NoAnswer } from "../../ui/api.mjs";
import { asWritten, button, field } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { oneAtATime } from "../../ui/live.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { forget, keep, kept } from "../draft/keep.mjs";
import { itemsOf } from "./items.mjs";

/**
 * @typedef {import("../desk.mjs").Desk} Desk
 * @typedef {import("#api").Schemas["ItemView"]} Item
 */

const MOST_LETTERS = 20_000;
/** Each save is an entry in the log, so one waits for a pause in the typing, but not for longer than this. */
const [PAUSE_MS, LONGEST_WAIT_MS] = [3000, 20_000];

export class Notes {
  /** By item, as the nodes have them. @type {Record<string, string>} */
  saved = {};
  /** By item: the text, and the notes over which it was typed. @type {Record<string, {text: string, replaces: string}>} */
  #typed;
  /** By item: why the nodes refused the text. It is not sent again unasked. @type {Record<string, string>} */
  #refusals = {};
  /** The items whose notes were saved from this page. @type {Set<string>} */
  #savedHere = new Set();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #saveBy = 0;

  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.path = desk.meetingPath;
    this.name = `notes:${desk.election.id}`;
    this.#typed = kept(this.name) ?? {};
  }

  /** Also saves what is left from an earlier page or a lost connection. Throws Refused, NoAnswer. */
  load = oneAtATime(async () => {
    if (!this.#saveBy) for (const id of Object.keys(this.#typed)) if (!this.#refusals[id]) await this.#save(id);
    this.saved = /** @type {{notes: Record<string, string>}} */ (await api.get(`${this.path}/notes`)).notes;
  });

  get isUnsaved() {
    return itemsOf(this.desk).some(({ id }) => this.#typed[id] && this.#typed[id].text !== (this.saved[id] ?? ""));
  }

  /** The notes on all items, folded away. */
  view() {
    const items = itemsOf(this.desk);
    if (!items.length) return nothing;
    return html`<details class="card" id="notes">
      <summary><strong>${t("agenda.notes.all")}</strong></summary>
      <ol class="items">${items.map((item) => html`<li>${this.field(item)}</li>`)}</ol>
    </details>`;
  }

  /** @param {Item} item */
  field({ id, title }) {
    const label = t("agenda.notes", { title });
    const value = this.#typed[id]?.text ?? this.saved[id] ?? "";
    if (this.desk.isObserver) return html`<p class="label">${label}</p><p class="lines">${asWritten(value)}</p>`;
    const error = this.#refusals[id];
    const onInput = (/** @type {string} */ text) => this.#type(id, text);
    const insist = () => {
      this.#typed[id].replaces = this.saved[id] ?? "";
      delete this.#refusals[id];
      this.#saveNow();
    };
    const state = this.#typed[id] ? "agenda.notes.waiting" : this.#savedHere.has(id) ? "agenda.notes.saved" : "";
    return html`<div class="notes" @focusout=${() => this.#typed[id] && this.#saveNow()}>
      ${field({ name: `notes-${id}`, label, value, lines: true, maxlength: MOST_LETTERS, error, onInput })}
      ${error ? button(t("agenda.notes.save"), { onClick: insist }) : html`<p class="hint">${state && t(state)}</p>`}
    </div>`;
  }

  /** @param {string} id @param {string} text */
  #type(id, text) {
    this.#typed[id] = { text, replaces: this.#typed[id]?.replaces ?? this.saved[id] ?? "" };
    keep(this.name, this.#typed);
    this.#saveBy ||= Date.now() + LONGEST_WAIT_MS;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#saveNow(), Math.min(PAUSE_MS, this.#saveBy - Date.now()));
    this.desk.page.update();
  }

  async #saveNow() {
    clearTimeout(this.#timer);
    this.#saveBy = 0;
    await this.load().catch((error) => {
      if (error instanceof NoAnswer) this.#timer = setTimeout(() => this.#saveNow(), PAUSE_MS);
    });
    this.desk.page.update();
  }

  /** Throws NoAnswer. @param {string} id */
  async #save(id) {
    const typed = this.#typed[id];
    try {
      this.saved = (await api.put(`${this.path}/items/${id}/notes`, typed)).notes;
    } catch (error) {
      if (error instanceof NoAnswer) throw error;
      this.#refusals[id] = await this.#explain(id, error);
      return;
    }
    if (this.#typed[id] === typed) delete this.#typed[id];
    else this.#typed[id].replaces = this.saved[id] ?? "";
    this.#savedHere.add(id);
    if (Object.keys(this.#typed).length) keep(this.name, this.#typed);
    else forget(this.name);
  }

  /** @param {string} id @param {any} refusal */
  async #explain(id, refusal) {
    if (refusal.refusal !== "NotesChanged") return this.desk.explain(refusal).text;
    const { notes } = /** @type {{notes: Record<string, string>}} */ (await api.get(`${this.path}/notes`));
    return t("agenda.notes.changed", { notes: notes[id] ?? "–" });
  }
}
