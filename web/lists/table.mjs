// @ts-check
// Reads the rows of a list of voters whose columns have their roles. `lists/table.py` does the same.

import { bare, hasLetterOrDigit, isBlank, isError, nameBeside, oneLine, unescaped } from "./cells.mjs";
import { hasAt, NONE, namesAddresses } from "./columns.mjs";
import { LineQuestion } from "./doubts.mjs";
import { doubtfulCells } from "./eligibility.mjs";
import { means } from "./headings.mjs";
import { areAlike, HOUSEHOLD, nameKey } from "./likeness.mjs";
import { count, differ, folded } from "./members.mjs";
import { recipients } from "./recipients.mjs";
import { FOOT, findRemarks, saysTotal } from "./remarks.mjs";
import { Unclear, valueIn } from "./sheet.mjs";
import { isDoubtful, MARKS, markOf, WeightColumn } from "./weights.mjs";
import { PASTED } from "./words.mjs";

/**
 * @typedef {import("./members.mjs").Member} Member
 * @typedef {import("./reading.mjs").Entry} Entry
 * @typedef {import("./sheet.mjs").Row} Row
 */

const BETWEEN_GROUPS = new RegExp(` ?[,;/&+|] ?| (?:${PASTED.and}) `);

export class TableReader {
  /** @type {Map<string, Member>} */
  #repeated = new Map();
  /** @type {Map<string, {number: string, name: string}[]>} */
  #households = new Map();
  /** What each line has in the columns that are not read. @type {Map<number, string>} */
  #unread = new Map();

  /**
   * @param {import("./reading.mjs").Reading} reading @param {import("./columns.mjs").Listing} listing
   * @param {import("./columns.mjs").Chosen} chosen
   */
  constructor(reading, { headings, rows }, chosen) {
    this.reading = reading;
    this.headings = headings;
    this.rows = rows;
    this.chosen = chosen;
    this.postal = postalLines(reading.postal);
    this.places = Object.values(reading.roles).flatMap((column) => (column ? [column.number - 1] : []));
    // A column that was said to count the rows tells nobody apart. A second name is read only in place of the first.
    this.unreadPlaces = reading.columns
      .filter((column) => column === reading.roles.other_name || !this.places.includes(column.number - 1))
      .filter((column) => !reading.postal.includes(column))
      .filter(({ heading }) => !(chosen.number === NONE && means(heading, "vague number")))
      .map(({ number }) => number - 1);
    this.weightPlace = (reading.roles.weight?.number ?? 0) - 1;
    const counted = reading.roles.weight ? rows.filter((row) => hasAt(row) || !row.cells.some(saysTotal)) : [];
    this.weights = new WeightColumn(counted.map((row) => valueIn(row, this.weightPlace)).filter(Boolean));
    this.mark = MARKS[chosen.decimal ?? ""] ?? markOf(this.weights.numbers);
    if (!this.mark) throw new Unclear("decimal", [this.weights.numbers.find(isDoubtful)]);
    this.groups = spellings(
      rows.map((row) => this.#cell(row, "group")),
      chosen.groups ?? [],
    );
    this.remarks = findRemarks((rows.every(hasAt) ? rows.slice(-FOOT - 1) : rows).map((row) => this.#line(row)));
    // Some programs write every whole number as 1041.0.
    this.hasFloats = rows
      .map((row) => this.#cell(row, "number"))
      .every((cell) => !/^\d/.test(cell) || cell.endsWith(".0"));
    this.keep = new LineQuestion("keep", chosen.keep);
    this.apart = new LineQuestion("apart", chosen.apart);
    this.ineligible = new LineQuestion("ineligible", chosen.ineligible);
    this.perGroup = new LineQuestion("per_group", chosen.per_group);
    reading.questions = [this.keep, this.ineligible, this.perGroup, this.apart];
    const { eligible } = reading.roles;
    const marks = eligible ? rows.map((row) => this.#cell(row, "eligible")) : [];
    this.withoutVote = doubtfulCells(eligible?.heading ?? "", marks);
    this.severalGroups = severalGroups(/** @type {string[]} */ ([...this.groups.values()]), chosen.groups ?? []);
  }

  /** Takes the member of each row. Throws Unclear. */
  read() {
    for (const row of this.rows) this.#take(row);
    for (const question of this.reading.questions) question.ask();
    this.reading.labelGroups();
  }

  /** Takes each address as a voter, however many a row has. Throws Unclear. */
  readRecipients() {
    for (const row of this.rows) for (const cell of recipients(row.text)) this.#takeAddress(row, cell.trim());
    for (const question of this.reading.questions) question.ask();
  }

  /** @param {Row} row @param {keyof import("./roles.mjs").Roles} role */
  #cell({ cells }, role) {
    const column = this.reading.roles[role];
    return column ? unescaped(cells[column.number - 1] ?? "") : "";
  }

  /** @param {Row} row */
  #weight(row) {
    return this.weightPlace < 0 ? 1 : this.weights.weight(valueIn(row, this.weightPlace, "1"), this.mark);
  }

  /** @param {Row} row @returns {import("./remarks.mjs").Line} */
  #line(row) {
    const [hasAddress, name, number] = [hasAt(row), this.#name(row), this.#cell(row, "number")];
    return {
      ...{ line: row.line, hasAddress, name, number },
      weight: row.cells[this.weightPlace] ? this.#weight(row) : 0,
      filled: count(row.cells, Boolean) - (row.merged?.length ?? 0),
      labels: hasAddress ? [] : (name ? [number, name, this.#cell(row, "unit")] : row.cells).filter(Boolean),
    };
  }

  /** @param {Row} row */
  #take(row) {
    const { reading, headings, chosen } = this;
    const { weight } = reading.roles;
    const { cells, text } = row;
    const written = this.#cell(row, "email");
    // "Berg, Ada" <ada@example.org>
    if (row.isFaulty)
      return !weight && text.trimEnd().endsWith(">")
        ? this.#takeAddress(row, text.trim())
        : reading.refuse(row, "cells");
    // Two lists that were joined, or a second line of headings.
    if (cells.length === headings.length && cells.every((cell, at) => cell === headings[at])) return;
    if (!reading.members.length && !hasAt(row) && namesAddresses(written)) return;
    const hasSeveral = !headings.length && !chosen.email && cells.filter((cell) => cell.includes("@")).length > 1;
    if (hasSeveral) return reading.refuse(row, "several");
    // A separator too many moves the cells after it: `ada@example.org,1,5` is not the weight 1.
    const width = headings.length || (weight && !chosen.weight ? 2 : Infinity);
    if (cells.slice(width).some(Boolean)) return reading.refuse(row, "cells");
    const needed = this.places.filter((place) => place + 1 !== reading.roles.eligible?.number);
    if (needed.some((place) => isError(cells[place] ?? ""))) return reading.refuse(row, "formula");
    const lacksAddress = isBlank(written) && this.#namesSomebody(row);
    if (!lacksAddress && !written.includes("@")) return reading.refuse(row, "missing");
    const remark = this.#remark(row);
    if (remark) return reading.explain(row, "missing", remark);
    if (this.withoutVote.has(this.#cell(row, "eligible")) && !this.ineligible.decide(row.line, text, true))
      return reading.refuse(row, "ineligible");
    if (row.merged?.includes(this.weightPlace)) return reading.explain(row, "weight", "merged");
    if (weight && this.weights.isOdd(valueIn(row, this.weightPlace, "1")))
      return reading.explain(row, "weight", "notation");
    const number = this.#cell(row, "number");
    if (/^\d[.,]\d+E\+\d+$/.test(number)) return reading.explain(row, "cells", "rounded");
    const entry = {
      cell: lacksAddress ? null : written,
      number: this.hasFloats ? number.replace(/\.0$/, "") : number,
      name: (this.#name(row) || this.#nameBeside(written)).normalize(),
      weight: this.#weight(row),
      postal: postalAddress(row, this.postal),
      unit: weight ? this.#cell(row, "unit") : "",
    };
    const whole = this.groups.get(this.#cell(row, "group")) ?? "";
    const parts = this.severalGroups.get(whole);
    for (const group of parts && this.#isPerGroup(row) ? parts : [whole]) this.#enter(row, { ...entry, group });
  }

  /** @param {Row} row */
  #isPerGroup({ line, text }) {
    return this.perGroup.decide(line, text, true);
  }

  /** What the row is, if it is no member. Nobody is asked about one that has no weight anyway. @param {Row} row */
  #remark(row) {
    const remark = this.remarks.get(row.line);
    if (!remark || !(remark.isCertain || this.#weight(row))) return "";
    return this.keep.decide(row.line, row.text, !remark.isCertain) ? "" : remark.kind;
  }

  /** Whether a row without an address may be a member. Not where the names are only presumed to be names. @param {Row} row */
  #namesSomebody(row) {
    if (!(this.headings.length || this.chosen.name || this.chosen.number)) return false;
    const isAlone = count(row.cells, Boolean) === 1;
    const [name, number] = [this.#name(row), this.#cell(row, "number")];
    const isNamed = name || (number && !(isAlone && this.reading.roles.name));
    return Boolean(isNamed) && hasLetterOrDigit(name + number) && !name.includes("@");
  }

  /** @param {Row} row */
  #name(row) {
    const name = wholeName(this.#cell(row, "first_name"), this.#cell(row, "infix"), this.#cell(row, "name"));
    return name || this.#cell(row, "other_name");
  }

  /** @param {string} written */
  #nameBeside(written) {
    return this.chosen.name === NONE ? "" : nameBeside(written);
  }

  /** Takes one recipient, such as `Ann Lee <a@x.org>`. @param {Row} row @param {string} cell */
  #takeAddress(row, cell) {
    this.#enter({ line: row.line, text: cell, cells: [] }, { cell, name: this.#nameBeside(cell) });
  }

  /** @param {Row} row @param {Entry} entry */
  #enter(row, entry) {
    const { cell, number = "", postal = [] } = entry;
    const named = { ...entry, ...(entry.name && this.#comparedName(row, cell ?? "", number, entry.name)) };
    const unread = folded(this.unreadPlaces.map((at) => row.cells[at]).join("|"));
    this.#unread.set(row.line, unread);
    // A further line of a namesake goes to the one whom it repeats.
    const details = postal.length || unread ? folded([number, named.name, cell, ...postal, unread].join("|")) : "";
    const repeated = this.#repeated.get(details);
    if (repeated) Object.assign(named, { number: repeated.number, name: repeated.name });
    const member = this.reading.take(
      row,
      named,
      (first, other) => this.#isAnother(row, first, other),
      () => this.#isPerGroup(row),
    );
    if (details && !repeated) this.#repeated.set(details, member);
  }

  /**
   * A list may have one person as "Ann Lee" and as "Lee, A.". Then this gives the earlier name.
   * @param {Row} row @param {string} cell @param {string} number @param {string} name
   */
  #comparedName(row, cell, number, name) {
    const key = bare(cell).toLowerCase() || nameKey(name);
    const household = this.#households.get(key) ?? [];
    this.#households.set(key, household);
    const others = household.slice(0, HOUSEHOLD).filter((other) => !(number && other.number));
    if (others.some((other) => folded(other.name) === folded(name))) return { name };
    const isAlike = this.headings.length ? areAlike : mayBeOne;
    const earlier = others.find((other) => isAlike(other.name, name));
    const distinct = Boolean(earlier) && this.apart.decide(row.line, row.text, true);
    const found = { name: earlier && !distinct ? earlier.name : name, distinct };
    household.push({ number, name: found.name });
    return found;
  }

  /**
   * A name alone does not show that two lines are one person, unless they have the same postal address. Nothing does if
   * they differ in a column that is not read.
   * @param {Row} row @param {Member} first @param {Member} member
   */
  #isAnother(row, first, member) {
    let isUnexplained = this.#unread.get(first.line) !== this.#unread.get(member.line);
    if (first.number && member.number) {
      if (!isUnexplained || differ(first, member)) return false;
    } else if (first.postal.length && member.postal.length) {
      isUnexplained ||= folded(first.postal.join(" ")) !== folded(member.postal.join(" "));
    } else isUnexplained ||= !member.email;
    return this.apart.decide(member.line, row.text, isUnexplained);
  }
}

/** Joins the parts of a name, without repeating one that `last` has already. @param {string} first @param {string} infix @param {string} last */
export function wholeName(first, infix, last) {
  const name = infix && !` ${folded(last)} `.includes(` ${folded(infix)} `) ? `${infix} ${last}`.trim() : last;
  return first && !folded(name).startsWith(`${folded(first)} `) ? `${first} ${name}`.trim() : name;
}

/** Returns the lines of a row's postal address. @param {Row} row @param {number[][]} lines As `postalLines` gives them. */
export function postalAddress({ cells }, lines) {
  /** @param {number[]} places */
  const text = (places) => places.map((at) => (isError(cells[at] ?? "") ? "" : unescaped(cells[at] ?? ""))).join(" ");
  return lines.flatMap((places) => text(places).split("\n").map(oneLine)).filter(Boolean);
}

/**
 * Whether the names are alike, or each word of one begins a word of the other, as an address book may have it.
 * @param {string} name @param {string} other
 */
export function mayBeOne(name, other) {
  const [these, those] = [name, other].map((one) => [...(folded(one).match(/[\p{L}\p{N}]+/gu) ?? [])]);
  /** @param {string[]} shorter @param {string[]} longer */
  const begin = (shorter, longer) => shorter.every((short) => longer.some((long) => long.startsWith(short)));
  return areAlike(name, other) || begin(these, those) || begin(those, these);
}

/**
 * The group that each cell means. Of spellings that differ in case or by a full stop, it is a question's, or the usual one.
 * @param {string[]} cells @param {string[]} named
 */
export function spellings(cells, named) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const cell of cells) counts.set(cell, (counts.get(cell) ?? 0) + 1);
  const usual = [...counts].sort((one, other) => other[1] - one[1]).map(([cell]) => oneLine(cell));
  /** @param {string} group */
  const key = (group) => folded(group).replace(/\.+$/, "");
  const best = new Map([...[...named].sort(), ...usual].reverse().map((group) => [key(group), group]));
  return new Map([...counts.keys()].map((cell) => [cell, named.includes(cell) ? cell : best.get(key(oneLine(cell)))]));
}

/**
 * The parts of each group such as "1a, 3b", if one of them is a group by itself and no question names the whole.
 * @param {string[]} groups @param {string[]} named
 */
export function severalGroups(groups, named) {
  const known = new Map([...groups, ...named].map((group) => [folded(group), group]));
  /** @type {Map<string, string[]>} */
  const found = new Map();
  for (const group of known.values()) {
    const parts = named.includes(group) ? [] : group.split(BETWEEN_GROUPS).filter(Boolean);
    if (parts.length < 2 || !parts.some((part) => known.has(folded(part)))) continue;
    found.set(
      group,
      parts.map((part) => known.get(folded(part)) ?? part),
    );
  }
  return found;
}

/**
 * The places of the cells in each line of a postal address. A house joins its street, a postcode its town.
 * @param {import("./columns.mjs").Column[]} columns
 */
export function postalLines(columns) {
  const streets = columns.filter(({ heading }) => means(heading, "street")).map(({ number }) => number);
  /** @type {Map<string | number, number[]>} */
  const lines = new Map();
  for (const { number, heading } of columns) {
    const isHouse = means(heading, "house") || means(heading, "vague number");
    const street = streets.find((one) => isHouse && Math.abs(one - number) === 1);
    const line = means(heading, "postcode") || means(heading, "town") ? "town" : (street ?? number);
    lines.set(line, [...(lines.get(line) ?? []), number - 1]);
  }
  return [...lines.values()];
}
