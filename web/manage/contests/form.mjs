// @ts-check
// What all fields of one contest share: the contest, the roll that it is for, and how a change is made.

import { field } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { checkbox } from "../parts/choices.mjs";
import { withRules } from "./contest.mjs";

/**
 * @import { Contest, Rules } from "./contest.mjs"
 * @typedef {{voters: number, weight: number}} Size
 * @typedef {Size & {groups: (Size & {name: string})[], decimals?: number}} Roll
 * @typedef {ReturnType<typeof newPart>} Part
 * @typedef {Partial<Parameters<typeof field>[0]>} FieldOptions
 */

/** @type {Roll} */
export const NO_ROLL = { voters: 0, weight: 0, groups: [] };

export class ContestForm {
  /**
   * @param {import("../desk.mjs").Desk} desk @param {Contest} contest @param {number} number From 0.
   * @param {(apply: () => unknown) => void} onChange It applies the change, and keeps and shows it.
   * @param {Roll} [roll] @param {import("./people.mjs").Offices} [draft] What the contest is part of.
   * @param {import("#api").Schemas["ElectionView"]} [saved] The same, as the server has it.
   */
  constructor(desk, contest, number, onChange, roll = NO_ROLL, draft = desk.draft, saved = undefined) {
    this.saved = saved;
    this.draft = draft;
    this.desk = desk;
    this.contest = contest;
    this.number = number;
    this.onChange = onChange;
    this.roll = roll;
    /** It inherits its seats, terms and limits, and the order of its offices. */
    this.isFurtherRound = Boolean(saved?.first_round);
    this.inMeeting = Boolean(desk.meeting);
    this.isWeighted = roll.weight !== roll.voters;
    this.groups = inOrder(roll.groups.map(({ name }) => name).filter(Boolean));
  }

  /** @param {Partial<Contest>} changes */
  change(changes) {
    const { contest } = this;
    this.onChange(() => Object.assign(contest, changes));
  }

  /** A rule that is set to undefined is removed. @param {Rules} changes */
  set(changes) {
    this.change({ rules: withRules(this.contest.rules, changes) });
  }

  /** Of those on the roll who vote in this contest, or of one group. @param {string} by @param {string} [group] */
  size(by, group = "") {
    const names = group ? [group] : this.contest.groups;
    const parts = names.length ? this.roll.groups.filter(({ name }) => names.includes(name)) : [this.roll];
    return parts.reduce((sum, part) => sum + (by === "heads" ? part.voters : part.weight), 0);
  }

  /** @param {string} name @param {string} label @param {unknown} value @param {(value: string) => void} onInput @param {FieldOptions} [more] */
  field(name, label, value, onInput, more = {}) {
    const id = `${name}-${this.number}`;
    return field({ name: id, label, value: String(value), error: this.desk.errorAt(id), onInput, ...more });
  }

  /** @param {string} name @param {string} label @param {unknown} value @param {[string, string][]} options @param {(value: string) => void} onInput */
  select(name, label, value, options, onInput) {
    return this.field(name, label, value, onInput, { options });
  }

  /** A field for a rule. A menu's first option is the rule's default. @param {string} rule @param {FieldOptions} [more] */
  rule(rule, more = {}) {
    const value = this.contest.rules[rule] ?? more.options?.[0][0] ?? "";
    return this.field(rule, t(`field.${rule}`), value, (typed) => this.set({ [rule]: typed }), more);
  }

  /** @param {string} name @param {string} label @param {boolean} checked @param {(checked: boolean) => void} onChange */
  checkbox(name, label, checked, onChange, about = "") {
    return checkbox(`${name}-${this.number}`, label, checked, onChange, about);
  }
}

/**
 * One row of a contest's summary, and the fields that change it, if it can be changed.
 * @param {string} name @param {string} kind It names the title's message.
 * @param {() => unknown} summary @param {(() => unknown) | null} fields @param {() => void} [remove]
 */
export const newPart = (name, kind, summary, fields, remove) => ({ name, kind, summary, fields, remove });

/** @param {number} first @param {number} last @returns {[string, string][]} */
export const numbers = (first, last) =>
  Array.from({ length: last - first + 1 }, (_, at) => [String(first + at), String(first + at)]);

/** As `toSpliced`, which browsers of 2022 lack. @template T @param {T[]} list @param {number} at @param {number} count @param {...T} added */
export const spliced = (list, at, count, ...added) => [...list.slice(0, at), ...added, ...list.slice(at + count)];

/** "5a" comes before "10a". @param {Iterable<string>} names */
export const inOrder = (names) => [...names].sort((a, b) => a.localeCompare(b, undefined, { numeric: true }));
