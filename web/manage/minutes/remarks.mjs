// @ts-check
// What the committee adds to the minutes: remarks, signatories, and where things stand. It is folded away, and what is
// typed stays in this browser until it is saved.

import { api } from "../../ui/api.mjs";
import { button, choice, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Stopped } from "../codes/prompt.mjs";
import { forget, keep, kept } from "../draft/keep.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Required<Schemas["Remarks"]>} Remarks
 * @typedef {{id: string, results: Schemas["ResultsView"]}} Ballot
 */

const MOST_SIGNATORIES = 12;
const MOST_LETTERS = 20_000;

export class RemarksForm {
  /** @type {Schemas["RemarksView"] | null} */
  #saved = null;
  /** With the `version` over which it was typed. @type {{remarks: Remarks, version: number} | null} */
  #typed;
  #isJustSaved = false;

  /** @param {import("../desk.mjs").Desk} desk @param {() => Promise<unknown>} onSaved */
  constructor(desk, onSaved) {
    this.desk = desk;
    this.onSaved = onSaved;
    this.name = `remarks:${desk.election.id}`;
    this.#typed = kept(this.name) ?? null;
  }

  /** The remarks of a further round are those of the first, which may have another committee. */
  async load() {
    this.#saved = await api.get(`${this.desk.path}/remarks`).catch((error) => {
      if (error.refusal !== "NotOrganiser") throw error;
      return null;
    });
  }

  get isUnsaved() {
    return this.#typed !== null;
  }

  get #remarks() {
    return /** @type {Remarks} */ ((this.#typed ?? this.#saved)?.remarks);
  }

  /** @param {Partial<Remarks>} changes */
  #change(changes) {
    const version = (this.#typed ?? this.#saved)?.version ?? 0;
    this.#typed = { remarks: { ...this.#remarks, ...changes }, version };
    keep(this.name, this.#typed);
    this.desk.page.update();
  }

  /** @param {Ballot[]} ballots The election, or the votes that a meeting has held. */
  view(ballots) {
    const { desk } = this;
    if (!this.#saved || desk.isObserver) return nothing;
    const save = (/** @type {Event} */ event) => {
      event.preventDefault();
      return desk.tryAt("remarks", () => this.#save());
    };
    const text = field({
      name: "remarks",
      label: t("minutes.remarks"),
      hint: t("minutes.edit.text.hint"),
      value: this.#remarks.text,
      lines: true,
      maxlength: MOST_LETTERS,
      error: desk.errorAt("remarks"),
      onInput: (value) => this.#change({ text: value }),
    });
    const done = this.#isJustSaved ? notice({ kind: "good", text: t("minutes.edit.saved") }) : nothing;
    return html`<details class="card" id="minutes-remarks">
      <summary><strong>${t("minutes.edit")}</strong></summary>
      <form novalidate @submit=${save}>
        ${desk.meeting ? this.#ofMeeting(ballots) : nothing} ${ballots.map((ballot) => this.#notices(ballot))} ${text}
        ${this.#signatories()}
        ${this.#typed ? html`<p>${button(t("minutes.edit.save"), { type: "submit", busy: desk.busy })}</p>` : done}
      </form>
    </details>`;
  }

  #signatories() {
    const { signatories } = this.#remarks;
    /** @param {"name" | "role"} part @param {number} at */
    const input = (part, at) =>
      field({
        name: `signatory-${part}-${at}`,
        label: t(`minutes.edit.${part}`, { number: at + 1 }),
        value: signatories[at][part],
        maxlength: 200,
        onInput: (value) =>
          this.#change({
            signatories: signatories.map((old, place) => (place === at ? { ...old, [part]: value } : old)),
          }),
      });
    const add = () => this.#change({ signatories: [...signatories, ...this.#nextSignatories()] });
    return html`${signatories.map((_, at) => html`<div class="signatory">${input("name", at)}${input("role", at)}</div>`)}
      ${signatories.length < MOST_SIGNATORIES ? html`<p>${button(t("minutes.edit.add"), { kind: "quiet", onClick: add })}</p>` : nothing}`;
  }

  /** The list begins with those who sign by default. */
  #nextSignatories() {
    const agenda = this.desk.meeting?.agenda;
    if (this.#remarks.signatories.length) return [{ name: "", role: "" }];
    return [
      { name: agenda?.chair ?? "", role: t(agenda ? "minutes.chair" : "minutes.officer") },
      { name: agenda?.minute_taker ?? "", role: t(agenda ? "minutes.taker" : "minutes.secretary") },
    ];
  }

  /** @param {Ballot} ballot */
  #notices({ results: { questions, notices = [] } }) {
    if (questions.length < 2) return nothing;
    return notices.map(({ index, text }) =>
      field({
        name: `notice-${index}`,
        label: t("minutes.edit.notice", { text }),
        value: String(this.#remarks.notices[index] ?? ""),
        options: [["", t("minutes.edit.notice.all")], ...questions.map(({ text }, at) => option(String(at), text))],
        onInput: (value) => this.#change({ notices: withEntry(this.#remarks.notices, index, value && Number(value)) }),
      }),
    );
  }

  /** @param {Ballot[]} ballots */
  #ofMeeting(ballots) {
    const { duly_convened: checked, after, belongs_to: parents } = this.#remarks;
    const invited = this.#saved?.invited ?? [];
    const items = this.desk.meeting?.agenda?.items.filter(({ id, is_vote }) => invited.includes(id) || !is_vote) ?? [];
    const belongsTo = (/** @type {Ballot} */ { id, results: { title } }) =>
      field({
        name: `belongs-${id}`,
        label: t("minutes.edit.belongs", { title }),
        value: parents[id] ?? "",
        options: [
          ["", t("minutes.edit.belongs.default")],
          [id, t("minutes.edit.belongs.own")],
          ...items.map((item) => option(item.id, item.title)),
        ],
        onInput: (value) => this.#change({ belongs_to: withEntry(parents, id, value) }),
      });
    const afterwards = (/** @type {Ballot} */ { id, results: { title } }) =>
      field({
        name: `after-${id}`,
        label: t("minutes.edit.after", { title }),
        value: after[id] ?? "",
        lines: true,
        maxlength: MOST_LETTERS,
        onInput: (value) => this.#change({ after: withEntry(after, id, value) }),
      });
    const convened = choice({
      name: "convened",
      value: "yes",
      type: "checkbox",
      label: t("minutes.edit.convened"),
      checked,
      onChange: (isChecked) => this.#change({ duly_convened: isChecked }),
    });
    return html`<div class="field">${convened}</div>
      ${ballots.map((ballot) => [invited.includes(ballot.id) ? nothing : belongsTo(ballot), afterwards(ballot)])}`;
  }

  async #save() {
    const typed = this.#typed;
    if (!typed) return;
    try {
      this.#saved = await api.put(`${this.desk.path}/remarks`, typed);
    } catch (error) {
      if (/** @type {import("../../ui/api.mjs").Refused} */ (error).refusal !== "DraftChanged") throw error;
      await this.load();
      this.#typed = { remarks: this.#remarks, version: this.#saved?.version ?? 0 };
      throw new Stopped(t("minutes.edit.changed", { text: this.#saved?.remarks.text || "–" }));
    }
    this.#typed = this.#typed === typed ? null : { remarks: this.#remarks, version: this.#saved?.version ?? 0 };
    if (this.#typed) keep(this.name, this.#typed);
    else forget(this.name);
    await this.onSaved();
    this.#isJustSaved = true;
  }
}

/** @param {string} value @param {string} label @returns {[string, string]} */
const option = (value, label) => [value, label];

/**
 * A copy in which the key has this value, or is missing if the value is empty.
 * @template Value @param {Record<string, Value>} entries @param {string | number} key @param {Value | ""} value
 */
function withEntry(entries, key, value) {
  const { [key]: _, ...others } = entries;
  return value === "" ? others : { ...others, [key]: value };
}
