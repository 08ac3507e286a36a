// A list of voters before it is sent: pasted or opened, with how it was read, and the choices that correct that.

import { groupsCountedApart } from "../../lib/counting/conditions.mjs";
import { isAscii } from "../../lists/cells.mjs";
import { ALL, NONE } from "../../lists/columns.mjs";
import { Reading } from "../../lists/reading.mjs";
import { MOST_WEIGHTS, readRoll, sourceOf } from "../../lists/roll.mjs";
import { MARKS } from "../../lists/weights.mjs";
import { button, choice, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { keepList, keptList } from "../draft/keep.mjs";
import { firstItems, nameOf, preview, refusals } from "./list-preview.mjs";

/** The columns that a list of addresses does not have. */
const FURTHER = ["number", "name", "first_name", "group", "eligible"];
/** So many lines of a question can be ticked one by one. */
const MAX_TICKS = 50;
const ENCODINGS = [1252, 1250, 1251, 1253, 1254, 1255, 1256, 1257].map((page) => `windows-${page}`).concat("macintosh");

export class ListField {
  reading = new Reading();
  /** @type {import("../../lists/roll.mjs").Source} */
  #source = "";
  #file = "";
  /** @type {import("../../lists/columns.mjs").Chosen} */
  #chosen = {};
  #weights = new Set();
  /** @type {string[]} */
  #rollGroups = [];

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.id = desk.election.id;
    const { source = "", file = "", chosen = {} } = keptList(this.id) ?? {};
    this.#read(source, chosen);
    this.#file = file;
  }

  /** Who can be sent. */
  get voters() {
    return this.#weights.size > MOST_WEIGHTS ? [] : this.reading.members;
  }

  /** A column that has groups of the roll is read as groups again. @param {string[]} groups */
  expectGroups(groups) {
    if (String(groups) === String(this.#rollGroups)) return;
    this.#rollGroups = groups.filter(Boolean);
    if (this.#source) this.#read(this.#source, this.#chosen);
  }

  /** Adds a line with this address, in the form that the other lines have. @param {string} email */
  append(email) {
    const { columns, roles, members } = this.reading;
    const text = String(this.#source).trimEnd();
    if (!columns.length) return this.fill(`${text}${text ? ", " : ""}${email}`);
    const line = text.split("\n")[members.at(-1).line - 1];
    const separator = ["\t", ";", "|"].find((sign) => line.includes(sign)) ?? ",";
    const cells = Array.from({ length: columns.at(-1).number }, () => "");
    cells[(roles.email?.number ?? 1) - 1] = email;
    if (roles.weight) cells[roles.weight.number - 1] = "1";
    this.fill(`${text}\n${cells.join(separator)}`);
  }

  /** Whether it is pasted text with addresses, to which a line can be added. */
  get isAppendable() {
    const { members, roles, columns } = this.reading;
    return typeof this.#source === "string" && members.length > 0 && Boolean(roles.email || !columns.length);
  }

  /**
   * How a clear list was read is folded away unless `isDetailed`, but doubts and refused lines never are.
   * @param {{label: string, hint: string, error?: string, shortcut?: unknown, isDetailed?: boolean}} options `shortcut`
   *   is a further way to fill the field.
   */
  view({ label, hint, error = "", shortcut = nothing, isDetailed = false }) {
    const { unclear, refused, members, roles, questions } = this.reading;
    const isWrong = error && !this.voters.length;
    const found = t("voters.found", { count: members.length });
    const details = html`<details ?open=${Boolean(isDetailed || unclear || roles.weight || roles.group)}>
      <summary>${unclear ? t("simple.voters.reading") : found}</summary>
      ${this.#choices()} ${preview(this.reading)}
    </details>`;
    const picker = html`<label class="button file quiet">${t("voters.file")}<input type="file" accept=".csv,.xlsx,.txt,.tsv,text/*"
      @change=${({ target }) => this.#open(target.files[0])} /></label>`;
    const pasted = html`<label class="label" for="roll">${label}</label>
      <p class="hint" id="roll-hint">${hint}</p>
      <textarea class="input" id="roll" aria-describedby="roll-hint${isWrong ? " roll-error" : ""}" spellcheck="false"
        aria-invalid=${isWrong ? "true" : nothing} .value=${this.#source} @input=${({ target }) => this.fill(target.value)}></textarea>
      ${isWrong ? html`<p class="error" id="roll-error">${error}</p>` : nothing}`;
    const opened = html`<span class="label">${t("simple.voters")}</span>
      <p class="opened"><strong tabindex="-1" id="opened">${this.#file}</strong>
        ${button(t("voters.other"), { kind: "quiet", onClick: () => this.fill("") })}</p>`;
    return html`
      <div class="short-list" @dragover=${(event) => event.preventDefault()} @drop=${this.#drop}>
        ${this.#file ? opened : pasted}
        ${this.isEmpty ? nothing : [this.#question(), questions.map((question) => this.#lines(question))]}
        <div class="list-tools">${this.isEmpty ? picker : details}${shortcut}</div>
        <span class="unseen" role="status">${this.isEmpty || unclear ? "" : found}</span>
        ${refusals(refused, !isDetailed)}
      </div>
    `;
  }

  get isEmpty() {
    return !this.#file && !String(this.#source).trim();
  }

  #drop = (event) => {
    event.preventDefault();
    this.#open(event.dataTransfer.files[0]);
  };

  #question() {
    const { unclear } = this.reading;
    if (this.#weights.size > MOST_WEIGHTS) {
      return notice({ kind: "bad", text: t("voters.weights.many", { count: this.#weights.size, most: MOST_WEIGHTS }) });
    }
    if (!unclear) return nothing;
    const names = unclear.among.map((one) => (typeof one === "object" ? nameOf(one) : one)).join(", ");
    const doubt = unclear.why || (FURTHER.includes(unclear.what) ? "column" : unclear.what);
    return notice({
      kind: ["file", "size"].includes(unclear.what) ? "bad" : "warn",
      text: t(`voters.ask.${doubt}`, { names, most: unclear.among[0] }),
    });
  }

  /**
   * The doubtful lines: first one answer for all, then a tick for each, also for those that seemed clear.
   * @param {import("../../lists/doubts.mjs").LineQuestion} question
   */
  #lines({ what, answer, lines }) {
    const doubtful = lines.filter(({ isDoubtful }) => isDoubtful);
    const shown = [...doubtful, ...lines.filter(({ isDoubtful }) => !isDoubtful)].slice(0, MAX_TICKS);
    const label = (one) => html`${t("voters.line")} ${one.line}: <bdi translate="no">${one.label}</bdi>`;
    const tick = (one) => {
      const onChange = (isTicked) => {
        const chosen = lines.filter((other) => (other === one ? isTicked : other.isChosen));
        this.#choose(what, chosen.map(({ line }) => line).join(",") || NONE);
      };
      const { line: value, isChosen: checked } = one;
      return choice({ name: `list-${what}-line`, value, type: "checkbox", label: label(one), checked, onChange });
    };
    if (doubtful.length && !answer) {
      if (this.reading.unclear?.what !== what) return nothing;
      const options = [ALL, NONE].map((one) => [one, t(`voters.${what}.${one}`)]);
      return html`<ul class="first">${firstItems(doubtful, MAX_TICKS, label)}</ul> ${this.#menu(what, "", options)}`;
    }
    if (!lines.length) return nothing;
    return html`<details class="columns" ?open=${Boolean(answer)}>
      <summary id="list-${what}-lines">${t(`voters.${what}.title`)}</summary>
      <p class="hint">${t(`voters.${what}.hint`)}</p>
      ${shown.map(tick)}
    </details>`;
  }

  /** A plain list of addresses meets none of them. */
  #choices() {
    const { columns, roles, hasHeadings, refused, members, sheet, assumed, unclear } = this.reading;
    const { email, encoding, decimal } = this.#chosen;
    const sheets = this.#source instanceof Map ? [...this.#source.keys()].map((one) => [one, one]) : [];
    const hasSeveral = email === ALL || (!hasHeadings && refused.some(({ cause }) => cause === "several"));
    const isGuessed = assumed && members.some(({ name, group }) => !isAscii(name + group));
    const encodings = ENCODINGS.map((one) => [one, t(`voters.encoding.${one}`)]);
    const marks = Object.keys(MARKS).map((one) => [one, t(`voters.decimal.${one}`)]);
    const isTable = columns.length > 1;
    const isAsked = unclear && unclear.what !== "weight" && !this.reading.questions.length;
    const isFurther = FURTHER.some((role) => unclear?.what === role || this.#chosen[role]);
    const further = () => html`<details class="columns" ?open=${isFurther}><summary>${t("voters.further")}</summary>
      <div class="two">${FURTHER.map((role) => this.#column(role))}</div>
      <p class="hint">${t("voters.group.hint")}</p></details>`;
    return html`<div class="two">
        ${sheets.length > 1 || unclear?.what === "sheet" ? this.#menu("sheet", sheet, sheets) : nothing}
        ${encoding || isGuessed || unclear?.what === "encoding" ? this.#menu("encoding", encoding || (isGuessed && assumed), encodings) : nothing}
        ${isTable || hasSeveral ? this.#column("email") : nothing}
        ${isTable && (!isAsked || roles.weight) ? this.#column("weight") : nothing}
        ${decimal || unclear?.what === "decimal" ? this.#menu("decimal", decimal, marks) : nothing}
      </div>
      ${isTable ? further() : nothing}`;
  }

  /** The menu that chooses the column for a role. */
  #column(role) {
    const { columns, roles, hasHeadings, unclear } = this.reading;
    const options = columns
      .filter((one) => role === "email" || one !== roles.email)
      .map((one) => [String(one.number), nameOf(one)]);
    if (columns.length > 1) options.unshift([NONE, t(role === "weight" ? "voters.column.none" : "voters.column.no")]);
    if (role === "email" && !hasHeadings) options.push([ALL, t("voters.column.all")]);
    if (role === "email" && this.#chosen.email === ALL) options.push(["", t("voters.column.one")]);
    const value = roles[role]?.number ?? (this.#chosen[role] || NONE);
    return this.#menu(role, unclear?.what === role ? "" : value, options);
  }

  #choose(what, chosen) {
    // Another sheet has other columns and lines, and no column has two roles.
    const isColumn = (role) => ["email", "weight", ...FURTHER].includes(role);
    const isTaken = (role, earlier) => isColumn(role) && isColumn(what) && earlier === chosen && chosen !== NONE;
    const kept = Object.entries(this.#chosen).filter(([role, earlier]) => what !== "sheet" && !isTaken(role, earlier));
    this.#read(this.#source, { ...Object.fromEntries(kept), [what]: chosen });
    this.#keep();
    this.desk.page.update();
  }

  #keep() {
    keepList(this.id, { source: this.#source, file: this.#file, chosen: this.#chosen });
  }

  #menu(what, value, options) {
    const onInput = (chosen) => {
      this.#choose(what, chosen);
      document.getElementById(`list-${what}-lines`)?.focus();
    };
    return field({
      ...{ name: `list-${what}`, label: t(`voters.choose.${what}`), value: String(value || ""), onInput },
      options: value ? options : [["", t("voters.choose")], ...options],
    });
  }

  #read(source, chosen = {}) {
    const asked = (this.desk.election.questions ?? []).flatMap((question) => [
      ...(question.groups ?? []),
      ...groupsCountedApart(question),
    ]);
    const groups = [...asked, ...this.#rollGroups];
    [this.#source, this.#chosen, this.reading] = [source, chosen, readRoll(source, { ...chosen, groups })];
    this.#weights = new Set(this.reading.members.map(({ weight, group }) => `${weight} ${group}`));
  }

  /** What was chosen holds while a line is corrected, and not for a list with other columns. @param {string} text */
  fill(text) {
    const shape = () => String(this.reading.columns.map(({ heading }) => `${heading}:`));
    const before = shape();
    // An answer about lines names them by number, so it ends when lines come or go.
    const isMoved = typeof this.#source === "string" && text.split("\n").length !== this.#source.split("\n").length;
    if (isMoved) for (const { what } of this.reading.questions) delete this.#chosen[what];
    this.#read(text, this.#file || !text ? {} : this.#chosen);
    if (shape() !== before && Object.keys(this.#chosen).length) this.#read(text);
    this.#file = "";
    this.#keep();
    this.desk.page.update();
  }

  async #open(file) {
    if (!file) return;
    await this.desk.try(async () => {
      const bytes = new Uint8Array(await file.arrayBuffer());
      try {
        this.#read(await sourceOf(bytes));
      } catch (error) {
        if (error.name !== "Unclear") throw error;
        this.#read("");
        this.reading.unclear = error;
      }
      this.#file = file.name;
      this.#keep();
    });
    document.getElementById("opened")?.focus();
  }
}
