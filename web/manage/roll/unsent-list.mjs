// @ts-check
// A list of voters before it is sent: its text or file, the organiser's choices, and the voters that these make.

import { turns } from "../../lib/client/turns.mjs";
import { groupsCountedApart } from "../../lib/counting/conditions.mjs";
import { checkInSteps, checkList, hasGridOf } from "../../lists/checking/check.mjs";
import { answersAfterEdit, hasAny } from "../../lists/checking/editing.mjs";
import { readGrid } from "../../lists/checking/grid.mjs";
import { withUse } from "../../lists/checking/uses.mjs";
import { Unclear } from "../../lists/sheet.mjs";
import { sourceOf } from "../../lists/source.mjs";
import { keepList, keptFile, keptList } from "../parts/keep.mjs";

/**
 * @import { CheckedList, Choices } from "../../lists/checking/check.mjs"
 * @import { Layout } from "../../lists/checking/grid.mjs"
 * @import { Answer, Cause, Outcome } from "../../lists/checking/outcomes.mjs"
 * @import { Use } from "../../lists/checking/uses.mjs"
 */

/**
 * @typedef {object} Kept
 * @property {import("../../lists/source.mjs").Source | Unclear} source
 * @property {string} file Its name, or "" for a pasted text.
 * @property {string} [digest] Of the file, to know it again after a reload.
 * @property {Choices} choices
 * @property {boolean} [isConfirmed] The organiser has seen the table as it is, and gone on.
 * @property {boolean} [hasLostChoices] An edit of the text has ended some, so she must see the table again.
 * @property {string} [refusal] Why the nodes did not take it.
 */

/** A shorter list is checked at once, because a notice would only flicker. */
const LONG_TEXT = 200_000;
const LONG_SHEET = 4000;
/** Browsers take seconds to lay out a field with a longer text, so that is shown like a file. */
export const MAX_EDITABLE_LENGTH = 1_000_000;
/** Lets the page say that it is working before the work begins. */
const DRAWING_MS = 30;

/**
 * So that each further screen need not check a long list again.
 * @type {WeakMap<Choices, {setting: string, result: CheckedList}>}
 */
const lastChecks = new WeakMap();

/** @param {Kept["source"]} source */
function isLong(source) {
  if (source instanceof Map) return [...source.values()].some(({ rows }) => rows.length > LONG_SHEET);
  return !(source instanceof Unclear) && source.length > LONG_TEXT;
}

/** @param {CheckedList["grid"]} grid */
const headingsOf = ({ columns }) => JSON.stringify(columns.map(({ heading }) => heading));

export class UnsentList {
  /** @type {string[]} */
  #rollGroups = [];
  /** The check of a long list that is under way. @type {{steps: ReturnType<typeof checkInSteps>, end: Promise<void>} | null} */
  #running = null;

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk, election = desk.election) {
    this.desk = desk;
    this.election = election;
    const kept = keptList(this.election.id);
    /** @type {Kept} */
    this.kept = kept?.choices ? kept : { source: kept?.source ?? "", file: "", choices: {} };
    /** Out of date while `isChecking`. @type {CheckedList} */
    this.result = this.#knownResult() ?? this.#remember(checkList(...this.#inputs()));
  }

  get isChecking() {
    return this.#running !== null;
  }

  /** Whether even the rows and columns of `result` are out of date. */
  get isReading() {
    return this.isChecking && !hasGridOf(this.result.stages, this.kept.source, this.kept.choices);
  }

  /** Waits until `result` follows from all choices. */
  async checked() {
    while (this.#running) await this.#running.end;
  }

  /** Who can be sent: nobody while a question is open, or the list is being checked. */
  get voters() {
    return this.result.isSettled && !this.isChecking ? this.result.voters : [];
  }

  /** What each column is, including choices that are still being checked. */
  get uses() {
    return { ...this.result.uses, ...this.kept.choices.columns };
  }

  /** "" for a file. */
  get text() {
    return this.kept.file ? "" : String(this.kept.source);
  }

  get isEditable() {
    return !this.kept.file && this.text.length <= MAX_EDITABLE_LENGTH;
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
    const { isClean } = this.result;
    const { isConfirmed, refusal, hasLostChoices } = this.kept;
    const isAccepted = isConfirmed || (isClean && !hasLostChoices);
    return !this.isEmpty && (!this.voters.length || Boolean(refusal) || !isAccepted);
  }

  /** Whether it is pasted text with addresses, to which a line can be added. */
  get isAppendable() {
    return Boolean(this.text) && !this.isChecking && this.result.counts.byMail > 0;
  }

  /** Follows a change of the way to sign in, and reads a column that has the roll's groups as groups. @param {string[]} rollGroups */
  follow(rollGroups) {
    this.election = this.desk.election;
    this.#rollGroups = rollGroups.filter(Boolean);
    this.#check();
  }

  #setting() {
    const { questions = [], way } = this.election;
    const askedGroups = questions.flatMap((question) => [...(question.groups ?? []), ...groupsCountedApart(question)]);
    return { groups: [...askedGroups, ...this.#rollGroups], needsAddresses: way !== "code" };
  }

  /** @returns {Parameters<typeof checkInSteps>} */
  #inputs() {
    const { source, choices } = this.kept;
    const earlier = this.result ?? lastChecks.get(choices)?.result;
    return [source, choices, this.#setting(), earlier?.stages];
  }

  #knownResult() {
    const { setting, result } = lastChecks.get(this.kept.choices) ?? {};
    const isCurrent = setting === JSON.stringify(this.#setting()) && result?.stages.source === this.kept.source;
    return isCurrent ? result : undefined;
  }

  /** @param {CheckedList} result */
  #remember(result) {
    lastChecks.set(this.kept.choices, { setting: JSON.stringify(this.#setting()), result });
    return result;
  }

  /** Brings `result` up to date, or begins to if the list is long. An earlier check is abandoned. */
  #check() {
    const knownResult = this.#knownResult();
    if (knownResult || !isLong(this.kept.source)) {
      this.result = knownResult ?? this.#remember(checkList(...this.#inputs()));
      this.#running = null;
      return;
    }
    const steps = checkInSteps(...this.#inputs());
    this.#running = { steps, end: this.#takeSteps(steps) };
  }

  /** @param {ReturnType<typeof checkInSteps>} steps */
  async #takeSteps(steps) {
    await new Promise((resolve) => setTimeout(resolve, DRAWING_MS));
    const turn = turns();
    while (this.#running?.steps === steps) {
      const { done, value } = steps.next();
      if (done) {
        this.result = this.#remember(value);
        this.#running = null;
        return this.desk.page.update();
      }
      await turn();
    }
  }

  /** @param {Kept} kept */
  #keep(kept) {
    const isChanged = kept.source !== this.kept.source || kept.choices !== this.kept.choices;
    this.kept = kept;
    if (isChanged) this.#check();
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
    const { uses } = this;
    const { columns: earlier = {}, ticks } = this.kept.choices;
    const columns = changes.reduce((chosen, [number, use]) => withUse(uses, chosen, number, use), earlier);
    const keepsMarks = changes.every(([number, use]) => use !== "eligible" && uses[number] !== "eligible");
    this.choose(keepsMarks ? { columns } : { columns, values: {}, ticks: { ...ticks, values: {} } });
  }

  /** Ticks or unticks values under "May vote". From then on, those without a tick give no vote. @param {Record<string, boolean>} change */
  chooseValues(change = {}) {
    const ticks = [...(this.result.values ?? [])].map(([key, { givesVote }]) => [key, givesVote === true]);
    this.choose({ values: { ...Object.fromEntries(ticks), ...this.kept.choices.values, ...change } });
  }

  /** Settles all rows of a cause, which ends their exceptions. @param {Cause} cause @param {Answer} answer */
  answer(cause, answer) {
    const { answers, ticks } = this.kept.choices;
    this.choose({ answers: { ...answers, [cause]: answer }, ticks: { ...ticks, [cause]: {} } });
  }

  /** Ticks or unticks a row, which replaces any earlier unticking of it. @param {Outcome} outcome @param {boolean} isTicked */
  tick({ cause, entry }, isTicked) {
    const ticks = structuredClone(this.kept.choices.ticks ?? {});
    for (const rows of Object.values(ticks)) if (rows[entry.id] === false) delete rows[entry.id];
    this.choose({ ticks: { ...ticks, [cause]: { ...ticks[cause], [entry.id]: isTicked } } });
  }

  /** Takes another text. The choices hold as far as their columns and rows are still there. @param {string} text */
  fill(text) {
    if (!this.text || !text) return this.#keep({ source: text, file: "", choices: {} });
    const { choices, hasLostChoices } = this.kept;
    const { columns, decimal, values, headingLine, isEveryAddress } = choices;
    const layout = { columns, decimal, values, headingLine, isEveryAddress };
    const edited = { source: text, file: "", hasLostChoices };
    if (!hasAny(choices)) return this.#keep({ ...edited, choices: {} });
    const before = this.isReading ? readGrid(this.text, choices) : this.result.grid;
    const after = readGrid(text, layout);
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
    await this.checked();
  }
}
