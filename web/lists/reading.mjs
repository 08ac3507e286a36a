// A list of voters as it was read, line by line: who is accepted, whose lines are added up, and what is refused.

import { bare, normalAddress, oneLine } from "./cells.mjs";
import { areAlike, HOUSEHOLD } from "./likeness.mjs";
import { differ, folded, LONGEST_GROUP, LONGEST_NAME, LONGEST_NUMBER, labelOf, Register } from "./members.mjs";
import { normalWeight, sumOf } from "./weights.mjs";

/**
 * @typedef {import("./columns.mjs").Column} Column
 * @typedef {import("./members.mjs").Member} Member
 * @typedef {import("./sheet.mjs").Row} Row
 * @typedef {{line: number, value: string, cause: string, of?: number, detail?: string}} Refused `of`: the line that it
 *   repeats. `detail`: a more exact word for the cause.
 * @typedef {{cell: string | null, number?: string, name?: string, weight?: number, group?: string, postal?: string[],
 *   unit?: string, distinct?: boolean}} Entry What a row says of a member. `cell` has the address.
 * @typedef {(first: Member, member: Member) => boolean} IsAnother Whether a line is a namesake of the member who was found.
 * @typedef {() => boolean} IsPerGroup Whether a line that has the member in a further group gets a ballot of its own.
 */

const MOST_SHOWN = 200;

/** While it is `unclear`, there are no members. */
export class Reading {
  /** @type {Member[]} */
  members = [];
  /** @type {Refused[]} */
  refused = [];
  /** What each line with a fault says about a person. @type {string[]} */
  faulty = [];
  /** @type {Column[]} */
  columns = [];
  /** The columns that are read. @type {import("./roles.mjs").Roles} */
  roles = {};
  /** @type {Column[]} */
  postal = [];
  hasHeadings = false;
  sheet = "";
  /** The encoding in which a file was read that is not UTF-8. No address depends on that. */
  assumed = "";
  /** @type {import("./sheet.mjs").Unclear | null} */
  unclear = null;
  /** @type {import("./doubts.mjs").LineQuestion[]} */
  questions = [];
  /** @type {Map<number, number>} */
  #namesakes = new Map();
  #register = new Register();
  #shares = new Set();
  /** The entries of those who have a ballot for each of their groups. @type {Set<Member>} */
  #perGroup = new Set();
  /** @type {Map<string, Register>} */
  #inFurtherGroup = new Map();

  /**
   * Accepts the member of a row, or refuses the row. Returns the member as the row has it.
   * @param {Row} row @param {Entry} entry @param {IsAnother} [isAnother] It may overrule the register.
   * @param {IsPerGroup} [isPerGroup]
   */
  take(
    row,
    { cell, number = "", name = "", weight = 1, group = "", postal = [], unit = "", distinct = false },
    isAnother,
    isPerGroup,
  ) {
    const written = bare(cell ?? "");
    const email = normalAddress(written);
    [number, name, group] = [oneLine(number), oneLine(name), oneLine(group).normalize()];
    const member = { line: row.line, number, name, email, written, weight, group, postal, also: [], distinct };
    const isOver = (text, most) => text.length > most && [...text].length > most;
    const isLong = isOver(number, LONGEST_NUMBER) || isOver(name, LONGEST_NAME) || isOver(group, LONGEST_GROUP);
    if (cell !== null && !written.includes("@")) this.refuse(row, "missing");
    else if (written.split("@").length > 2) this.refuse(row, "several", cell);
    else if (cell !== null && !email) this.refuse(row, "address", cell);
    else if (!weight) this.refuse(row, "weight");
    else if (isLong) this.refuse(row, "long");
    else this.#enter(row, member, unit, isAnother, isPerGroup);
    return member;
  }

  /**
   * A further line of a member adds its weight if it is for another `unit`, such as a second flat. Where no units are
   * named, it must have another weight, and a number or a name. Any other is a duplicate.
   * @param {Row} row @param {Member} member @param {string} unit @param {IsAnother} [isAnother]
   * @param {IsPerGroup} [isPerGroup]
   */
  #enter(row, member, unit, isAnother, isPerGroup) {
    let register = this.#register;
    let first = register.find(member);
    if (first && differ(first, member) && !differ(first, { ...member, group: "" }) && isPerGroup?.()) {
      this.#perGroup.add(first).add(member);
      register = this.#inFurtherGroup.get(member.group) ?? new Register();
      this.#inFurtherGroup.set(member.group, register);
      first = register.find(member);
    }
    if (first && isAnother?.(first, member)) {
      const count = (this.#namesakes.get(first.line) ?? 1) + 1;
      this.#namesakes.set(first.line, count);
      if (first.number && member.number) member.number = `${member.number} (${count})`;
      else member.name = `${member.name || first.name} (${count})`.trim();
      first = undefined;
    }
    const share = JSON.stringify([(first ?? member).line, folded(unit) || member.weight]);
    if (!first) {
      this.members.push(member);
      register.add(member);
      this.#shares.add(share);
      return;
    }
    const areNamed = [first, member].every(({ number, name }) => number || name);
    const weight = normalWeight(sumOf([first.weight, member.weight]));
    if (differ(first, member)) this.refuse(row, "differs", labelOf(member), first.line);
    else if (this.#shares.has(share) || !(unit || areNamed))
      this.refuse(row, "twice", member.written || labelOf(member), first.line);
    else if (!weight) this.refuse(row, "weight");
    else {
      Object.assign(first, { weight, email: first.email || member.email, written: first.written || member.written });
      first.also.push(member.line);
      this.#shares.add(share);
    }
  }

  /** After the last line: each ballot of a member in several groups is a voter of its own, named with the group. */
  labelGroups() {
    const labelled = new Map();
    for (const member of this.members.filter((entry) => this.#perGroup.has(entry))) {
      const name = member.name || (member.number ? "" : member.email);
      member.name = name && `${name} (${member.group})`;
      member.number &&= `${member.number} (${member.group})`;
      const key = member.email || folded(name);
      const earlier = labelled.get(key) ?? [];
      member.distinct ||= !member.number && earlier.some((other) => areAlike(member.name, other));
      labelled.set(key, [...earlier, member.name].slice(0, HOUSEHOLD));
    }
  }

  refuse({ line, text }, cause, value = text, of = undefined) {
    this.refused.push({ line, value: value.trim().slice(0, MOST_SHOWN), cause, of });
  }

  /** Refuses a row, with a more exact word for its cause. @param {Row} row @param {string} cause @param {string} detail */
  explain({ line, text }, cause, detail) {
    this.refused.push({ line, value: text.trim().slice(0, MOST_SHOWN), cause, detail });
  }
}
