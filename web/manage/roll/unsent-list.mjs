// @ts-check
// A list of voters before it is sent: its text or file, the organiser's choices, and the voters that these make.

import { groupsCountedApart } from "../../lib/counting/conditions.mjs";
import { checkList } from "../../lists/checking/check.mjs";
import { answersAfterEdit, hasAny } from "../../lists/checking/editing.mjs";
import { withUse } from "../../lists/checking/uses.mjs";
import { sourceOf } from "../../lists/roll.mjs";
import { Unclear } from "../../lists/sheet.mjs";
import { keepList, keptFile, keptList } from "../draft/keep.mjs";

/**
 * @import { CheckedList, Choices } from "../../lists/checking/check.mjs"
 * @import { Layout } from "../../lists/checking/grid.mjs"
 * @import { Answer, Cause, Outcome } from "../../lists/checking/outcomes.mjs"
 * @import { Use } from "../../lists/checking/uses.mjs"
 */

/**
 * @typedef {object} Kept
 * @property {import("../../lists/roll.mjs").Source | Unclear} source
 * @property {string} file Its name, or "" for a pasted text.
 * @property {string} [digest] Of the file, to know it again after a reload.
 * @property {Choices} choices
 * @property {boolean} [isConfirmed] The organiser has seen the table as it is, and gone on.
 * @property {boolean} [hasLostChoices] An edit of the text has ended some, so she must see the table again.
 * @property {string} [refusal] Why the nodes did not take it.
 */

/** @type {Kept} */
const EMPTY = { source: "", file: "", choices: {} };

/** So that each further screen need not read a long list again. @type {WeakMap<Kept, CheckedList["stages"]>} */
const stagesOf = new WeakMap();

/** @param {CheckedList["grid"]} grid */
const headingsOf = ({ columns }) => JSON.stringify(columns.map(({ heading }) => heading));

export class UnsentList {
  /** @type {string[]} */
  #rollGroups = [];

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk, election = desk.election) {
    this.desk = desk;
    this.election = election;
    const kept = keptList(this.election.id);
    /** @type {Kept} */
    this.kept = kept?.choices ? kept : { ...EMPTY, source: kept?.source ?? "" };
    this.result = this.#check(stagesOf.get(this.kept));
  }

  /** Who can be sent: nobody while a question is open. */
  get voters() {
    return this.result.isSettled ? this.result.voters : [];
  }

  /** "" for a file. */
  get text() {
    return this.kept.file ? "" : String(this.kept.source);
  }

  get isEmpty() {
    return !this.kept.file && !this.text.trim();
  }

  /** The name of the file that was open before a reload, or "". */
  get lostFile() {
    return (this.isEmpty && keptFile(this.election.id)?.file) || "";
  }

  /** Whether the table must be seen before anything is sent. */
  get needsLook() {
    const { isClean, isSettled, voters } = this.result;
    const { isConfirmed, refusal, hasLostChoices } = this.kept;
    const isAccepted = isConfirmed || (isClean && !hasLostChoices);
    return !this.isEmpty && (!isSettled || !voters.length || Boolean(refusal) || !isAccepted);
  }

  /** Whether it is pasted text with addresses, to which a line can be added. */
  get isAppendable() {
    return Boolean(this.text) && this.result.counts.byMail > 0;
  }

  /** Follows a change of the way to sign in, and reads a column that has the roll's groups as groups. @param {string[]} rollGroups */
  follow(rollGroups) {
    this.election = this.desk.election;
    this.#rollGroups = rollGroups.filter(Boolean);
    this.result = this.#check(this.result.stages);
  }

  /** @param {CheckedList["stages"] | undefined} stages @returns {CheckedList} */
  #check(stages) {
    const { questions = [], way } = this.election;
    const askedGroups = questions.flatMap((question) => [...(question.groups ?? []), ...groupsCountedApart(question)]);
    const setting = { groups: [...askedGroups, ...this.#rollGroups], needsAddresses: way !== "code" };
    return checkList(this.kept.source, this.kept.choices, setting, stages);
  }

  /** @param {Kept} kept */
  #keep(kept) {
    const isChanged = kept.source !== this.kept.source || kept.choices !== this.kept.choices;
    this.kept = kept;
    if (isChanged) this.result = this.#check(this.result.stages);
    stagesOf.set(kept, this.result.stages);
    keepList(this.election.id, kept);
  }

  confirm() {
    this.#keep({ ...this.kept, isConfirmed: true, hasLostChoices: false, refusal: "" });
  }

  /** Notes why the nodes refused it, so that the table opens again. @param {string} refusal */
  noteRefusal(refusal) {
    this.#keep({ ...this.kept, refusal });
  }

  /** @param {Choices} change */
  choose(change) {
    const { source, file, digest, choices } = this.kept;
    this.#keep({ source, file, digest, choices: { ...choices, ...change } });
    this.desk.page.update();
  }

  /** Another sheet or row of headings has other columns and rows, so all other choices end. @param {Layout} change */
  chooseLayout(change) {
    const { source, file, digest, choices } = this.kept;
    this.#keep({ source, file, digest, choices: { sheet: choices.sheet, encoding: choices.encoding, ...change } });
    this.desk.page.update();
  }

  /** @param {[number: number, use: Use][]} changes */
  chooseUses(changes) {
    const { uses, markColumn } = this.result;
    const { columns: earlier = {}, ticks } = this.kept.choices;
    const columns = changes.reduce((chosen, [number, use]) => withUse(uses, chosen, number, use), earlier);
    const keepsMarks = changes.every(([number, use]) => use !== "eligible" && number !== markColumn?.number);
    this.choose(keepsMarks ? { columns } : { columns, values: {}, ticks: { ...ticks, values: {} } });
  }

  /** Settles all rows of a cause, which ends their exceptions. @param {Cause} cause @param {Answer} answer */
  answer(cause, answer) {
    const { answers, ticks } = this.kept.choices;
    this.choose({ answers: { ...answers, [cause]: answer }, ticks: { ...ticks, [cause]: {} } });
  }

  /** @param {Outcome} outcome @param {boolean} isTicked */
  tick({ cause, entry }, isTicked) {
    const { ticks } = this.kept.choices;
    this.choose({ ticks: { ...ticks, [cause]: { ...ticks?.[cause], [entry.id]: isTicked } } });
  }

  /** Takes another text. The choices hold as far as their columns and rows are still there. @param {string} text */
  fill(text) {
    if (!this.text || !text) return this.#keep({ source: text, file: "", choices: {} });
    const { choices, hasLostChoices } = this.kept;
    const { columns, decimal, values, headingLine, isEveryAddress } = choices;
    const layout = { columns, decimal, values, headingLine, isEveryAddress };
    const before = this.result.grid;
    const edited = { source: text, file: "", hasLostChoices };
    this.#keep({ ...edited, choices: layout });
    const after = this.result.grid;
    if (!hasAny(choices)) return;
    if (headingsOf(before) !== headingsOf(after)) return this.#keep({ ...edited, choices: {}, hasLostChoices: true });
    const { answers, hasLoss } = answersAfterEdit(choices, before, after);
    this.#keep({ ...edited, choices: { ...layout, ...answers }, hasLostChoices: hasLostChoices || hasLoss });
  }

  /** Adds a line with this address, in the form that the other lines have. @param {string} email */
  append(email) {
    const { grid, uses, values } = this.result;
    const text = this.text.trimEnd();
    const lastLine = text.slice(text.lastIndexOf("\n") + 1);
    if (grid.isRecipients) return this.fill(`${text}${/@.*[,;].*@/.test(lastLine) ? ", " : "\n"}${email}`);
    const separator = ["\t", ";", "|"].find((sign) => grid.rows[0].text.includes(sign)) ?? ",";
    const mark = [...(values?.values() ?? [])].find(({ givesVote }) => givesVote);
    /** @type {Partial<Record<Use, string>>} */
    const cellOfUse = { email, weight: "1", eligible: mark?.text };
    const cells = Array.from({ length: grid.columns.at(-1)?.number ?? 1 }, (_, place) => cellOfUse[uses[place + 1]]);
    this.fill(`${text}\n${cells.join(separator)}`);
  }

  /** @param {File} file */
  async open(file) {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes)).join();
    const earlier = keptFile(this.election.id);
    const source = await sourceOf(bytes).catch((error) => {
      if (error instanceof Unclear) return error;
      throw error;
    });
    this.#keep({ source, file: file.name, digest, choices: earlier?.digest === digest ? earlier.choices : {} });
  }
}
