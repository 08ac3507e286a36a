// @ts-check
// When two records may be one person, although the `Register` tells them apart. Then somebody must be asked.
// `lists/likeness.py` does the same for the command and the leader.

import { folded } from "./members.mjs";
import { NAMES } from "./words.mjs";

/** @import { Named } from "./members.mjs" */

/** Behind one address, this many names are compared word by word. The others are compared by their keys. */
export const HOUSEHOLD = 20;

const TITLE = new RegExp(`^(?:${NAMES.title})$`);
const GENERATION = new RegExp(`^(?:${NAMES.generation})$`);
/** @type {Record<string, string>} */
const PLAIN_LETTERS = { ø: "o", ł: "l", đ: "d", æ: "a", œ: "o" };
const WORD = /[^\s!-/:-@[-`{-~\u00b7\u2010-\u2015\u3001\u30fb]+/g;

/** The number without the zeros that a spreadsheet drops. @param {string} number @returns {string} */
export const unpadded = (number) => folded(number).replace(/(^|\D)0+(?=\d)/g, "$1");

/** Müller, Mueller and Muller are one word. @param {string} name @returns {string[]} */
const wordsOf = (name) =>
  folded(name)
    .normalize("NFKD")
    .replace(/[\u0300-\u036f'\u2019]/g, "")
    .replace(/[øłđæœ]/g, (/** @type {string} */ letter) => PLAIN_LETTERS[letter])
    .replace(/([aou])e/g, "$1")
    .match(WORD) ?? [];

/** In "Mrs Berg" the title is all that tells her from "Mr Berg", so it stays. @param {string[]} words */
function withoutTitles(words) {
  const kept = words.filter((word) => !TITLE.test(word));
  return kept.length > 1 ? kept : words;
}

/** The same in any order, and with any titles and accents. @param {string} name @returns {string} */
export const nameKey = (name) => withoutTitles(wordsOf(name)).sort().join(" ") || folded(name);

/** @param {string} name */
const keyWords = (name) => nameKey(name).split(" ").filter(Boolean);

/** The keys of the name without one word, which may be a middle name, or an unknown title. @param {string} name */
function shorterKeys(name) {
  const words = keyWords(name);
  if (words.length < 3 || words.length > 7) return [];
  return words.flatMap((word, at) => (GENERATION.test(word) ? [] : words.filter((_, other) => other !== at).join(" ")));
}

/**
 * The name without spaces, beginning at each of its words. So "Lund, Annemarie" meets "Anne-Marie Lund".
 * @param {string} name
 */
function joined(name) {
  const words = withoutTitles(wordsOf(name));
  return words.length < 8 ? words.map((_, at) => [...words.slice(at), ...words.slice(0, at)].join("")) : [];
}

/**
 * Full names that are alike have one of these in common: their letters, or a word with the initial of another.
 * A name with a number in it, such as "Flat 12", has none.
 * @param {string} name
 */
function partsOf(name) {
  if (/\d/.test(name)) return [];
  const words = keyWords(name).slice(0, 8);
  const pairs = words.flatMap((word, at) =>
    word.length > 1 ? words.filter((_, place) => place !== at).map((other) => `${word} ${other[0]}`) : [],
  );
  return [...joined(name), ...pairs].map((part) => `part ${part}`);
}

/** It follows a last name that has a comma after it, or is in capitals. "Mr Berg" has none. @param {string} name */
export function firstName(name) {
  const written = (name.slice(name.indexOf(",") + 1).trim() || name)
    .split(/\s+/)
    .filter((word) => !TITLE.test(wordsOf(word).join("")));
  if (written.length < 2 && !name.includes(",")) return "";
  const inCapitals = (/** @type {string} */ word) => word === word.toUpperCase() && word !== word.toLowerCase();
  return wordsOf(written.find((word) => !inCapitals(word)) ?? written.join(" "))[0] ?? "";
}

/**
 * Whether one name has all words of the other, or their initials, or only other spaces. Both must be of one generation.
 * @param {string} name @param {string} other
 */
export function areAlike(name, other) {
  if (name === other) return true;
  const [these, those] = [keyWords(name), keyWords(other)];
  const generation = (/** @type {string[]} */ words) =>
    [...new Set(words.filter((word) => GENERATION.test(word)))].join();
  if (generation(these) !== generation(those)) return false;
  if (isWithin(these, those) || isWithin(those, these)) return true;
  return these.join("").length === those.join("").length && joined(name).some((text) => joined(other).includes(text));
}

/** @param {string[]} words @param {string[]} others */
function isWithin(words, others) {
  const initials = others.filter((other) => !words.includes(other) && other[0] < "\u0600").map((other) => other[0]);
  return words.every((word) => others.includes(word) || initials.includes(word));
}

/** Whether both are known, and differ. @param {string} one @param {string} other */
export const areDifferent = (one, other) => Boolean(one && other && one !== other);

/** @param {Named} one @param {Named} other */
export const hasMoved = (one, other) => areDifferent(one.email.toLowerCase(), other.email.toLowerCase());

/**
 * Whether two records with one number are one person. The number alone proves nothing, because lists are renumbered and
 * free numbers are given to others.
 * @param {Named} one @param {Named} other
 */
export const isRecognised = (one, other) =>
  one.name && other.name ? areAlike(one.name, other.name) : !hasMoved(one, other);

/**
 * Whether they are probably one person: a name is missing, the last name has changed, or a letter was mistyped.
 * @param {Named} one @param {Named} other
 */
export function mayBeSame(one, other) {
  if (!(one.name && other.name) || isRecognised(one, other)) return true;
  const shortened = new Set(withALetterLess(one.name));
  const isMistyped = !hasMoved(one, other) && withALetterLess(other.name).some((text) => shortened.has(text));
  return isMistyped || (firstName(one.name) !== "" && firstName(one.name) === firstName(other.name));
}

/** The whole name is among them. In a very short one, every letter counts. @param {string} name */
function withALetterLess(name) {
  return joined(name).flatMap((text) => {
    const letters = [...text];
    const shortened = letters.map((_, at) => letters.filter((_, other) => other !== at).join(""));
    return letters.length > 5 ? [text, ...shortened] : [];
  });
}

/**
 * Finds those who resemble a person, without comparing all with all.
 * @template {Named} Person
 */
export class Lookalikes {
  /** By the kind of a detail, and the detail. @type {Map<string, Person[]>} */
  #index = new Map();
  /** Those whose names are not yet indexed by their parts, which only `sharing` needs. */
  #withoutParts;

  /** @param {Person[]} people */
  constructor(people) {
    this.#withoutParts = [...people];
    for (const person of people) {
      const [email, key] = [person.email.toLowerCase(), nameKey(person.name)];
      this.#add(person, [
        person.number && `number ${unpadded(person.number)}`,
        email && `email ${email}`,
        key && `name ${key}`,
        key && `both ${email} ${key}`,
      ]);
    }
  }

  /** @param {Person} person @param {string[]} details */
  #add(person, details) {
    for (const detail of details.filter(Boolean)) {
      if (!this.#index.get(detail)?.push(person)) this.#index.set(detail, [person]);
    }
  }

  /** @param {string[]} details */
  #with(...details) {
    return details.flatMap((detail) => this.#index.get(detail)?.slice(0, HOUSEHOLD) ?? []);
  }

  /**
   * Those who are probably this person: the names are alike, and so are the numbers, or else the addresses.
   * @param {Named} person
   */
  alike(person) {
    const [number, email] = [unpadded(person.number), person.email.toLowerCase()];
    const nearby = this.#with(`email ${email}`, `both ${email} ${nameKey(person.name)}`).filter(
      (other) => other.name && !(number && other.number),
    );
    return [...new Set([...this.#with(`number ${number}`), ...nearby])].filter(({ name }) =>
      areAlike(person.name, name),
    );
  }

  /**
   * Some of those who have this person's number, address or name, or a name that is alike, and no other number.
   * @param {Named} person
   */
  sharing({ number, name, email }) {
    for (const person of this.#withoutParts.splice(0))
      this.#add(person, [...shorterKeys(person.name).map((key) => `shorter ${key}`), ...partsOf(person.name)]);
    const names = [nameKey(name), ...shorterKeys(name)].map((key) => `name ${key}`);
    const exact = this.#with(
      `number ${unpadded(number)}`,
      `email ${email.toLowerCase()}`,
      ...names,
      `shorter ${nameKey(name)}`,
    );
    /** @param {Named} other */
    const hasNoOtherNumber = (other) => !(number && other.number) || unpadded(number) === unpadded(other.number);
    if (exact.some(hasNoOtherNumber)) return exact.filter(hasNoOtherNumber);
    return this.#with(...partsOf(name)).filter((other) => hasNoOtherNumber(other) && areAlike(name, other.name));
  }
}
