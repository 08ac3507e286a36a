// @ts-check
// The items of an agenda that have no vote: the form for one, and the list in the room with the minute-taker's notes.

import { api } from "../../ui/api.mjs";
import { asWritten, button, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Stopped } from "../codes/prompt.mjs";
import { forget, keep, kept } from "../keep.mjs";
import { putFirst, waiting } from "./votes.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {import("../desk.mjs").Desk} Desk
 * @typedef {Schemas["ItemView"]} Item
 */

/** All items and votes, in their order. @param {Desk} desk @returns {Item[]} */
export const itemsOf = (desk) => desk.meeting?.agenda?.items ?? [];

/** Shows an item to the room, or with null nothing. Throws Refused, NoAnswer. @param {Desk} desk @param {string | null} item */
export async function showForDebate(desk, item) {
  desk.meeting = await api.put(`${desk.meetingPath}/debate`, { item });
}

export class ItemForm {
  /** @param {Desk} desk @param {Item | undefined} item A new one without it. @param {() => void} onDone */
  constructor(desk, item, onDone) {
    this.desk = desk;
    this.id = item?.id;
    this.typed = { title: item?.title ?? "", text: item?.text ?? "" };
    this.onDone = onDone;
  }

  view() {
    const { desk } = this;
    /** @param {"title" | "text"} name @param {object} more */
    const input = (name, more) =>
      field({
        ...{ name: `item-${name}`, label: t(`agenda.item.${name}`), value: this.typed[name], ...more },
        error: desk.errorAt(`item-${name}`),
        onInput: (value) => {
          this.typed[name] = value;
          desk.page.update();
        },
      });
    return html`<h1>${t("agenda.item")}</h1>
      <form novalidate @submit=${(/** @type {Event} */ event) => this.#save(event)}>
        ${input("title", { hint: t("agenda.item.title.hint"), maxlength: 200 })}
        ${input("text", { lines: true, maxlength: 5000 })} ${desk.problems()}
        <div class="actions">
          ${button(t(this.id ? "chair.amend.save" : "chair.add.save"), { kind: "main", type: "submit", busy: desk.busy })}
          ${button(t("cancel"), { onClick: this.onDone })}
        </div>
      </form>`;
  }

  /** @param {Event} event */
  async #save(event) {
    event.preventDefault();
    const { desk, id, typed } = this;
    if (!typed.title.trim()) return desk.refuse("item-title", t("agenda.item.title.missing"));
    const path = `${desk.meetingPath}/items`;
    if (await desk.try(() => (id ? api.put(`${path}/${id}`, typed) : api.post(path, typed)))) this.onDone();
  }
}

/** The whole agenda, folded away. What is typed stays in this browser until it is saved. */
export class Notes {
  /** By item, as the nodes have them. @type {Record<string, string>} */
  saved = {};
  /** By item: the text, and the notes over which it was typed. @type {Record<string, {text: string, replaces: string}>} */
  #typed;
  #justSaved = "";

  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.name = `notes:${desk.election.id}`;
    this.#typed = kept(this.name) ?? {};
  }

  async load() {
    this.saved = (await api.get(`${this.desk.meetingPath}/notes`)).notes;
  }

  get isUnsaved() {
    return itemsOf(this.desk).some(({ id }) => this.#typed[id] && this.#typed[id].text !== (this.saved[id] ?? ""));
  }

  /** @param {boolean} mayShow Whether an item can be shown to the room now. */
  view(mayShow) {
    const items = itemsOf(this.desk);
    if (!items.length) return nothing;
    const load = (/** @type {Event} */ { target }) =>
      /** @type {HTMLDetailsElement} */ (target).open &&
      this.load().then(
        () => this.desk.page.update(),
        () => {},
      );
    return html`<details class="card" id="notes" @toggle=${load}>
      <summary><strong>${t("agenda.notes.all")}</strong></summary>
      <ol class="items">${items.map((item) => html`<li>${this.#item(item, mayShow && !this.desk.isObserver)}</li>`)}</ol>
    </details>`;
  }

  /** @param {Item} item @param {boolean} mayShow */
  #item(item, mayShow) {
    const { desk } = this;
    const { id, title, is_vote: isVote } = item;
    const meeting = /** @type {Schemas["MeetingView"]} */ (desk.meeting);
    const isShown = meeting.agenda?.debated === id;
    const isToCome = !isVote || waiting(meeting).some((/** @type {Item} */ vote) => vote.id === id);
    const toggle = () =>
      desk.try(async () => {
        if (isVote && !isShown) await putFirst(desk, [item]);
        await showForDebate(desk, isShown ? null : id);
      });
    const label = t(isShown ? "agenda.hide" : "agenda.show");
    const show = html`<button type="button" class="button quiet" aria-label="${label}: ${title}" @click=${toggle}>${label}</button>`;
    return html`<p><strong>${asWritten(title)}</strong> ${isShown ? html`<span class="tag">${t("agenda.shown")}</span>` : nothing}
      ${mayShow && isToCome ? show : nothing}</p>
      ${desk.isObserver ? html`<p class="lines">${asWritten(this.saved[id] ?? "")}</p>` : this.#form(item)}`;
  }

  /** @param {Item} item */
  #form({ id, title }) {
    const name = `notes-${id}`;
    const onInput = (/** @type {string} */ text) => {
      this.#typed[id] = { text, replaces: this.#typed[id]?.replaces ?? this.saved[id] ?? "" };
      keep(this.name, this.#typed);
      this.desk.page.update();
    };
    const save = (/** @type {Event} */ event) => {
      event.preventDefault();
      return this.desk.tryAt(name, () => this.#save(id));
    };
    const value = this.#typed[id]?.text ?? this.saved[id] ?? "";
    const label = t("agenda.notes", { title });
    const done = this.#justSaved === id ? notice({ kind: "good", text: t("agenda.notes.saved") }) : nothing;
    return html`<form novalidate @submit=${save}>
      ${field({ name, label, value, lines: true, maxlength: 20_000, error: this.desk.errorAt(name), onInput })}
      ${this.#typed[id] ? button(t("agenda.notes.save"), { type: "submit", busy: this.desk.busy }) : done}
    </form>`;
  }

  /** @param {string} id */
  async #save(id) {
    const typed = this.#typed[id];
    try {
      this.saved = (await api.put(`${this.desk.meetingPath}/items/${id}/notes`, typed)).notes;
    } catch (error) {
      if (/** @type {any} */ (error).refusal !== "NotesChanged") throw error;
      await this.load();
      this.#typed[id].replaces = this.saved[id] ?? "";
      throw new Stopped(t("agenda.notes.changed", { notes: this.saved[id] ?? "–" }));
    }
    if (this.#typed[id] === typed) delete this.#typed[id];
    else this.#typed[id].replaces = this.saved[id] ?? "";
    this.#justSaved = id;
    if (Object.keys(this.#typed).length) keep(this.name, this.#typed);
    else forget(this.name);
  }
}
