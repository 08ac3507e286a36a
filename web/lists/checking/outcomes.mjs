// @ts-check
// Gives every row of a list one outcome: a voter, part of another voter, left out, or undecided.

import { bare, hasLetterOrDigit, nameAndAddress, normalAddress, oneLine } from "../cells.mjs";
import { nameKey } from "../likeness.mjs";
import { LONGEST_NAME } from "../members.mjs";
import { normalWeight, sumOf } from "../weights.mjs";
import { labelWithGroup, tellApart } from "./labels.mjs";
import { valueFor } from "./marks.mjs";
import { mapWithPauses } from "./pauses.mjs";
import { EarlierVoters } from "./repeats.mjs";

/**
 * @import { Member } from "../members.mjs"
 * @import { Entry } from "./entries.mjs"
 * @import { Value } from "./marks.mjs"
 * @typedef {keyof typeof CAUSES} Cause
 * @typedef {boolean | "once"} Answer With "once", a row gets no vote and adds no weight to the voter whom it repeats.
 */

/**
 * @typedef {object} Outcome
 * @property {Entry} entry With the address that was typed for it.
 * @property {"voter" | "part" | "out" | "undecided"} kind
 * @property {Cause} cause What keeps the row from a vote, or else the last doubt that it passed. Its tick answers this.
 * @property {Member} [voter] The voter that it is, or is part of.
 * @property {boolean} [isAdded] Its weight is part of the voter's.
 */

/**
 * @typedef {object} Answers
 * @property {Partial<Record<Cause, Answer>>} [answers] Whether the rows of each cause get votes of their own.
 * @property {Partial<Record<Cause, Record<string, boolean>>>} [ticks] The exceptions, by the id of the entry.
 * @property {Record<string, string>} [addresses] Those that were typed, by the id of the entry.
 */

/** Why a row needs a look, and whether it gets a vote of its own until the organiser says. Undefined: she must. */
export const CAUSES = {
  /** Its value under "May vote" decides. */
  values: undefined,
  /** The same name at the same address. */
  sameName: undefined,
  /** The same name, and no address or number that tells the two apart. */
  namesake: undefined,
  /** The same address or number without a name, while other cells differ. */
  unnamed: undefined,
  /** The same number with another name or address. */
  sameNumber: undefined,
  /** The same member in a further group. */
  groups: undefined,
  /** A further address in the same row. */
  twoAddresses: false,
  /** The same address with another name or number. */
  sameAddress: true,
  /** The same address or number again, and nothing new. */
  repeated: /** @type {Answer} */ ("once"),
  /** The same name at another address. */
  namesakes: true,
  /** Its address was taken out of a longer text. */
  excerpt: true,
  noAddress: true,
  badAddress: false,
  /** It cannot be read, and so can get no vote. */
  faulty: false,
  /** A total, a note or a vacant place. */
  remark: false,
  hidden: false,
  /** Nothing is the matter with it, but it can be unticked. */
  plain: true,
};

/** Two such rows are two people, so unticking one does not give its weight to the other. @type {Cause[]} */
const OF_OTHER_PEOPLE = ["sameAddress", "namesakes"];

/** These ask whether two rows are one person, whose weights are then added up. @type {Cause[]} */
export const OF_ONE_PERSON = ["sameName", "namesake", "namesakes", "unnamed", "repeated"];

/** Whether the entry could be stored: it can be read, and says who it is. @param {Entry} entry */
export const canVote = ({ fault, email, name, number }) => !fault && Boolean(email || hasLetterOrDigit(name + number));

/**
 * Decides about each entry in turn. All voters that it returns differ for the nodes.
 * @param {Entry[]} entries @param {Answers} choices
 * @param {{values: Map<string, Value> | null, hasHeadings: boolean, numberHeading: string, sharing: Set<Entry>}} list
 *   Only the entries in `sharing` are compared with each other.
 */
export function* decide(entries, choices, { values, hasHeadings, numberHeading, sharing }) {
  const decider = new Decider(choices, values, hasHeadings);
  const typedAddresses = new Set(Object.values(choices.addresses ?? {}).map((text) => readCorrection(text).email));
  /** A text that ends in a bracket may equal the label that another voter gets. @param {Entry} entry */
  const mayRepeat = (entry) =>
    sharing.has(entry) ||
    Boolean(entry.lack) ||
    typedAddresses.has(entry.email) ||
    entry.number.endsWith(")") ||
    entry.name.endsWith(")");
  const outcomes = yield* mapWithPauses(entries, (entry) => decider.take(entry, mayRepeat(entry)));
  const voters = outcomes.filter(({ kind }) => kind === "voter").map(({ voter }) => /** @type {Member} */ (voter));
  for (const voter of decider.groupBallots) labelWithGroup(voter);
  yield* tellApart(decider.comparedVoters, numberHeading);
  yield;
  return { outcomes, voters, problems: decider.problems() };
}

/** @typedef {{entry: Entry, outcome: Outcome, member: Member, shares: string[]}} Voter `entry` has what its further rows added. */

class Decider {
  /** The voters who may have something in common with another. @type {Member[]} */
  comparedVoters = [];
  /** The voters who are one of a member's ballots. @type {Set<Member>} */
  groupBallots = new Set();
  /** For each cause, its rows, each with those that repeat it. @type {Map<Cause, Map<Outcome, Outcome[]>>} */
  #problems = new Map();
  /** @type {EarlierVoters<Voter>} */
  #earlier;
  /** The last entry that became part of a voter. @type {{entry: Entry, voter: Voter} | undefined} */
  #lastPart;

  /** @param {Answers} choices @param {Map<string, Value> | null} values @param {boolean} hasHeadings */
  constructor(choices, values, hasHeadings) {
    this.choices = choices;
    this.values = values;
    this.#earlier = new EarlierVoters(hasHeadings);
  }

  /** Returns the rows of each cause, in the order of `CAUSES`. */
  problems() {
    return /** @type {Cause[]} */ (Object.keys(CAUSES)).flatMap((cause) => {
      const families = [...(this.#problems.get(cause) ?? [])];
      const outcomes = [...new Set(families.flatMap(([first, repeats]) => [first, ...repeats]))];
      const isOpen = outcomes.some((outcome) => outcome.kind === "undecided" && outcome.cause === cause);
      const answer = isOpen ? undefined : (this.choices.answers?.[cause] ?? CAUSES[cause]);
      return outcomes.length ? { cause, outcomes, answer } : [];
    });
  }

  /** @param {Entry} listed @param {boolean} mayRepeat @returns {Outcome} */
  take(listed, mayRepeat) {
    const entry = withAddress(listed, this.choices.addresses?.[listed.id]);
    /** @type {Outcome} */
    const outcome = { entry, kind: "out", cause: "plain" };
    if (entry.row.isHidden && !this.#passes(outcome, "hidden")) return outcome;
    if (entry.isRemark && !this.#passes(outcome, "remark")) return outcome;
    const isMarked = this.values ? valueFor(this.values, entry.mark)?.givesVote : undefined;
    if (this.values && !isMarked && !this.#passes(outcome, "values", isMarked)) return outcome;
    if (entry.fault) return this.#note(outcome, "faulty");
    // A row whose address was typed stays among the others that lacked one.
    if (entry.lack && !this.#passes(outcome, entry.lack, entry === listed ? undefined : true)) return outcome;
    if (!canVote(entry)) return outcome;
    if (this.#tick("plain", entry) === false) return this.#note(outcome, "plain");
    if (mayRepeat) this.#compare(outcome);
    else this.#admitUnlessUnticked(outcome);
    return outcome;
  }

  /** Returns the row's voter. An unticked row has none, even if the cause of that tick has gone. @param {Outcome} outcome */
  #admitUnlessUnticked(outcome) {
    const isUnticked = Object.values(this.choices.ticks ?? {}).some((ticks) => ticks[outcome.entry.id] === false);
    if (!isUnticked) return admit(outcome);
    this.#note(outcome, "plain");
    return null;
  }

  /** @param {Cause} cause @param {Entry} entry */
  #tick(cause, { id }) {
    return this.choices.ticks?.[cause]?.[id];
  }

  /** @param {Outcome} outcome @param {Cause} cause @param {Outcome} [first] The row that it repeats. */
  #note(outcome, cause, first = outcome) {
    const families = this.#problems.get(cause) ?? new Map();
    this.#problems.set(cause, families);
    if (!families.get(first)?.push(outcome)) families.set(first, [outcome]);
    outcome.cause = cause;
    return outcome;
  }

  /** Whether the row keeps its vote despite this cause. @param {Outcome} outcome @param {Cause} cause @param {boolean} [own] What holds for this row, unless it is ticked. */
  #passes(outcome, cause, own, first = outcome) {
    this.#note(outcome, cause, first);
    const answer =
      this.#tick(cause, outcome.entry) ?? own ?? this.choices.answers?.[cause] ?? defaultAnswer(cause, outcome.entry);
    if (answer === undefined) outcome.kind = "undecided";
    return answer === true;
  }

  /** @param {Outcome} outcome */
  #compare(outcome) {
    const { entry } = outcome;
    const repeat = this.#repeatOf(entry);
    if (repeat && !this.#passes(outcome, repeat.cause, undefined, repeat.voter.outcome)) {
      const isUnticked = OF_OTHER_PEOPLE.includes(repeat.cause) && this.#tick(repeat.cause, entry) === false;
      if (outcome.kind !== "undecided" && !isUnticked) this.#merge(outcome, repeat.voter);
      return;
    }
    const member = this.#admitUnlessUnticked(outcome);
    if (!member) return;
    this.comparedVoters.push(member);
    this.#earlier.add({ entry, outcome, member, shares: [entry.share] });
    if (repeat?.cause === "groups") this.groupBallots.add(repeat.voter.member).add(member);
  }

  /** Finds the voter whom the entry repeats. A row's further address follows its first. @param {Entry} entry @returns {{voter: Voter, cause: Cause} | undefined} */
  #repeatOf(entry) {
    const repeat = this.#earlier.find(entry);
    const part = this.#lastPart;
    const isFurtherAddress = part?.entry.row === entry.row && part.entry.email !== entry.email;
    if (!isFurtherAddress || repeat?.voter.entry.email === entry.email) return repeat;
    return { voter: part.voter, cause: "twoAddresses" };
  }

  /** Tells whether the voter gains the row's weight. No row counts twice, and neither does one person's flat. @param {Outcome} outcome @param {Voter} voter */
  #addsWeight({ entry, cause }, { member, shares }) {
    const answer = this.choices.answers?.[cause] ?? CAUSES[cause];
    const isCounted = entry.row.line === (member.also.at(-1) ?? member.line);
    if (!entry.share || isCounted || cause === "groups" || answer === "once") return false;
    const isSumChosen = answer === false && OF_ONE_PERSON.includes(cause);
    return cause === "sameAddress" || (isSumChosen && !entry.hasUnit) || !shares.includes(entry.share);
  }

  /** Makes the row part of a voter, who gains its weight, and a name or an address that was missing. @param {Outcome} outcome @param {Voter} voter */
  #merge(outcome, voter) {
    const { entry } = outcome;
    const { member, shares } = voter;
    const isAdded = this.#addsWeight(outcome, voter);
    const weight = isAdded ? normalWeight(sumOf([member.weight, entry.weight])) : member.weight;
    if (!weight) {
      outcome.entry = { ...entry, fault: "weight" };
      return;
    }
    Object.assign(outcome, { kind: "part", voter: member, isAdded });
    member.weight = weight;
    member.also.push(entry.row.line);
    shares.push(entry.share);
    const name = member.name ? {} : { name: entry.name };
    const address = member.email || !entry.email ? {} : { email: entry.email, written: entry.written };
    Object.assign(member, name, address);
    voter.entry = { ...voter.entry, ...name, ...address, nameKey: voter.entry.nameKey || entry.nameKey };
    this.#earlier.add(voter);
    this.#lastPart = { entry, voter };
  }
}

/** Makes the row a voter, and returns that voter. @param {Outcome} outcome @returns {Member} */
function admit(outcome) {
  const { row, number, name, email, written, weight, group, postal } = outcome.entry;
  outcome.kind = "voter";
  outcome.voter = { line: row.line, number, name, email, written: email && written, weight, group, postal, also: [] };
  return outcome.voter;
}

/** @param {Entry} entry @param {string | undefined} typed @returns {Entry} */
function withAddress(entry, typed) {
  if (!typed || !entry.lack) return entry;
  const correction = readCorrection(typed);
  const isMessage = entry.row.isFragment && entry.name.includes(": ");
  const name = (!isMessage && entry.name) || correction.name;
  return { ...entry, ...correction, name, nameKey: name && nameKey(name) };
}

/** Reads what was typed in place of an address, like a pasted line. @param {string} typed */
export function readCorrection(typed) {
  const recipient = nameAndAddress(typed);
  const address = bare(typed.trim());
  const written = normalAddress(address) ? address : (recipient?.address ?? address);
  const name = oneLine(recipient?.name ?? "").normalize();
  return { name: name.length > LONGEST_NAME ? "" : name, written, email: normalAddress(written) };
}

/** Returns what holds for a row until the organiser answers. She must, if it may name a member. @param {Cause} cause @param {Entry} entry */
function defaultAnswer(cause, { name, email, written, isUnsure }) {
  const hasWordsForAddress = cause === "badAddress" && name && written && !written.includes("@");
  const isDoubtful = (cause === "remark" && email) || (cause === "excerpt" && isUnsure);
  return hasWordsForAddress || isDoubtful ? undefined : CAUSES[cause];
}
