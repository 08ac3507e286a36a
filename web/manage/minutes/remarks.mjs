// @ts-check
// What the committee adds to the minutes: remarks, signatories, and where things stand.

import { api } from "../../ui/api.mjs";
import { button, field, notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { keyed } from "../../ui/keyed.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Autosave } from "../parts/autosave.mjs";
import { checkbox } from "../parts/choices.mjs";
import { Dialog } from "../parts/dialog.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {{id: string, results: Schemas["ResultsView"]}} Ballot
 */

const MAX_SIGNATORIES = 12;

/** @param {string} value @param {string} label @returns {[string, string]} */
const option = (value, label) => [value, label];

export class RemarksForm extends Autosave {
  /** Null for a further round whose first round has another committee. @type {Schemas["RemarksView"] | null} */
  #view = null;

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    const path = /** @type {const} */ (`${desk.path}/remarks`);
    const refused = (/** @type {{refusal?: string}} */ error) =>
      error.refusal === "NotOrganiser" ? null : Promise.reject(error);
    super(desk, `remarks:${desk.election.id}`, {
      read: async () => this.#take(await api.get(path).catch(refused)),
      write: async (id, { value }) =>
        this.#take(await api.put(path, { remarks: this.#changed(id, value), version: this.#view?.version })),
    });
    this.desk = desk;
    this.dialog = new Dialog(desk, "minutes-remarks");
  }

  /** The entries of a map become fields of their own, such as "after:ID". @param {Schemas["RemarksView"] | null} view */
  #take(view) {
    this.#view = view;
    const fields = Object.entries(view?.remarks ?? {}).flatMap(([name, value]) =>
      typeof value === "object" && !Array.isArray(value)
        ? Object.entries(value).map(([key, entry]) => [`${name}:${key}`, String(entry)])
        : [[name, value]],
    );
    return Object.fromEntries(fields);
  }

  /** @param {string} id @param {unknown} value */
  #changed(id, value) {
    /** @type {Record<string, any>} */
    const remarks = this.#view?.remarks ?? {};
    const [name, key] = id.split(":");
    const entry = value === "" ? undefined : name === "notices" ? Number(value) : value;
    return { ...remarks, [name]: key ? { ...remarks[name], [key]: entry } : value };
  }

  /** Offers the dialog to those who may write in it. */
  get menuItem() {
    return Boolean(this.#view) && !this.desk.isObserver && { label: t("minutes.edit"), onClick: this.dialog.open };
  }

  /** Draws the dialog with a button that opens it, for a screen that has no menu. @param {Ballot[]} ballots */
  view(ballots) {
    if (!this.menuItem) return nothing;
    return html`<p>${button(t("minutes.edit"), { onClick: this.dialog.open })}</p>${this.dialogView(ballots)}`;
  }

  /** @param {Ballot[]} ballots The election, or the votes that a meeting has held. */
  dialogView(ballots) {
    if (!this.menuItem) return nothing;
    const text = linkButton(t("minutes.edit"), this.dialog.open);
    const isStuck = this.blocked && !this.dialog.isOpen;
    return html`${isStuck ? notice({ kind: "warn", title: t("minutes.edit.stuck"), text }) : nothing}
      ${this.dialog.view(t("minutes.edit.title"), () => this.#fields(ballots))}`;
  }

  /** Shows the field that cannot be saved, if there is one. Throws Stopped, Refused, NoAnswer. */
  async flush() {
    await super.flush().finally(() => this.blocked && this.dialog.open());
  }

  /** @param {Ballot[]} ballots */
  #fields(ballots) {
    const text = this.field("text", { label: t("minutes.remarks"), hint: t("minutes.edit.text.hint"), lines: true });
    return html`${ballots.map((ballot) => [this.desk.meeting ? this.#ofVote(ballot) : nothing, this.#notices(ballot)])}
      ${text} ${this.desk.meeting ? this.#convened() : nothing} ${this.#signatories()}
      <div class="actions">${button(t("minutes.edit.done"), { kind: "main", onClick: this.dialog.close })}</div>`;
  }

  #convened() {
    const onChange = (/** @type {boolean} */ checked) => this.type("duly_convened", checked);
    return checkbox("convened", t("minutes.edit.convened"), this.value("duly_convened"), onChange);
  }

  #signatories() {
    /** @type {Schemas["Signatory"][]} */
    const rows = this.value("signatories") || [];
    const save = (/** @type {Schemas["Signatory"][]} */ changed) => this.type("signatories", changed);
    /** @param {"name" | "role"} part @param {number} at */
    const input = (part, at) =>
      field({
        name: `signatory-${part}-${at}`,
        label: t(`minutes.edit.${part}`, { number: at + 1 }),
        value: rows[at][part],
        maxlength: 200,
        onInput: (value) => save(rows.map((row, place) => (place === at ? { ...row, [part]: value } : row))),
      });
    const agenda = this.desk.meeting?.agenda;
    const usual = [
      { name: agenda?.chair ?? "", role: t(agenda ? "minutes.chair" : "minutes.officer") },
      { name: agenda?.minute_taker ?? "", role: t(agenda ? "minutes.taker" : "minutes.secretary") },
    ];
    const add = () => save(rows.length ? [...rows, { name: "", role: "" }] : usual);
    const error = this.error("signatories");
    return html`${rows.map((_, at) => html`<div class="two">${input("name", at)}${input("role", at)}</div>`)}
      ${error ? html`<p class="error" id="signatories" tabindex="-1">${error}</p>` : nothing} ${this.status("signatories")}
      ${rows.length < MAX_SIGNATORIES ? html`<p>${linkButton(t("minutes.edit.add"), add)}</p>` : nothing}`;
  }

  /** @param {Ballot} ballot */
  #notices({ results: { questions, notices = [] } }) {
    const options = [
      option("", t("minutes.edit.notice.all")),
      ...questions.map(({ text }, at) => option(`${at}`, text)),
    ];
    return (questions.length > 1 ? notices : []).map(({ index, text }) =>
      this.field(`notices:${index}`, { label: t("minutes.edit.notice", { text }), options }),
    );
  }

  /** @param {Ballot} ballot */
  #ofVote({ id, results: { title } }) {
    const invited = this.#view?.invited ?? [];
    const items = this.desk.meeting?.agenda?.items.filter((item) => invited.includes(item.id) || !item.is_vote) ?? [];
    const options = [
      option("", t("minutes.edit.belongs.default")),
      option(id, t("minutes.edit.belongs.own")),
      ...items.map((item) => option(item.id, item.title)),
    ];
    const parent = this.field(`belongs_to:${id}`, { label: t("minutes.edit.belongs", { title }), options });
    const after = this.field(`after:${id}`, { label: t("minutes.edit.after", { title }), lines: true });
    return keyed(id, [invited.includes(id) ? nothing : parent, after]);
  }
}
