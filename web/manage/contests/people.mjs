// @ts-check
// Who is who among the candidates of a draft, and what it means to type over a name.

import { normalForm } from "../../lib/definitions/names.mjs";
import { kindOf, listsOf, newCandidate, standing } from "./contest.mjs";

/**
 * @import { Candidate, Contest } from "./contest.mjs"
 * @typedef {{contests: Contest[], one_office: boolean}} Offices
 */

/** Letters of other alphabets and signs, each above the one that it is taken for. */
const LOOKALIKES = "АВЕКМНОРСТУХІЈЅΑΒΕΖΗΙΚΜΝΟΡΤΥΧ‐‑‒–—−“”„«»";
const TAKEN_FOR = 'ABEKMHOPCTYXIJSABEZHIKMNOPTYX------"""""';
const UNSEEN = /\p{Default_Ignorable_Code_Point}/gu;
const APOSTROPHES = /['‘’ʼ`´′ʻ‛]+/g;

/** Equal for texts that differ only in case, spaces or apostrophes. It is a port of `same_key`. @param {string} text */
export function sameKey(text) {
  const letters = [...text.toUpperCase().replace(UNSEEN, "").replace(APOSTROPHES, "'")];
  return normalForm(letters.map((letter) => TAKEN_FOR[LOOKALIKES.indexOf(letter)] ?? letter).join("")).replaceAll(
    "i\u0307",
    "i",
  );
}

/** Whether the text has this name, and not just a longer word that contains it. @param {string} text @param {string} name */
export function isNamedIn(text, name) {
  const parts = sameKey(text).split(sameKey(name));
  return parts.slice(1).some((after, at) => !/\p{Cased}$/u.test(parts[at]) && !/^\p{Cased}/u.test(after));
}

/** Tells whether a Yes/No question has a word of its nominee's name. @param {Contest} contest */
export const mentionsNominee = ({ text, nominee = "" }) =>
  nominee.split(/\s+/).some((word) => word.length > 1 && isNamedIn(text, word));

/** One person's names, as far as they differ. @param {string[]} names */
export const spellingsOf = (names) => [...new Map(names.map((name) => [sameKey(name), name])).values()].join(" = ");

/** The name by which a candidate is known, even while another is being typed over it. @param {Candidate} candidate */
const knownAs = ({ name, typedOver }) => sameKey(typedOver ?? name);

/** @param {Contest[]} contests */
const candidaciesIn = (contests) => contests.filter((contest) => kindOf(contest) === "people").flatMap(standing);

/**
 * Lists the people who stand in other contests and not yet in this one, each once.
 * @param {Contest[]} contests @param {Contest} contest @param {string[]} [elsewhere] The people in a meeting's other votes.
 */
export function suggestedNames(contests, contest, elsewhere = []) {
  if (kindOf(contest) !== "people") return [];
  const others = candidaciesIn(contests.filter(({ id }) => id !== contest.id)).map(({ name }) => name.trim());
  const names = new Map([...others, ...elsewhere].map((name) => [sameKey(name), name]));
  if (names.size) for (const { name } of standing(contest)) names.delete(sameKey(name));
  return [...names.values()];
}

/** The candidacies of everybody who seems to stand more than once, by a recorded person or by name. @param {Contest[]} contests */
export function repeatedIn(contests) {
  /** @type {Map<string, Candidate[]>} */
  const people = new Map();
  for (const candidate of candidaciesIn(contests)) {
    const keys = [`name ${knownAs(candidate)}`];
    if (candidate.person) keys.unshift(`person ${candidate.person}`);
    const candidacies = keys.map((key) => people.get(key)).find(Boolean) ?? [];
    candidacies.push(candidate);
    for (const key of keys) people.set(key, candidacies);
  }
  return [...new Set(people.values())].filter((candidacies) => candidacies.length > 1);
}

/** The same person's entries for other offices. Recorded persons decide where both have one. @param {Contest[]} contests @param {Candidate} candidate */
function otherCandidacies(contests, candidate) {
  const others = contests.filter(({ candidates }) => !candidates.includes(candidate));
  return candidaciesIn(others).filter((other) =>
    other.person && candidate.person ? other.person === candidate.person : knownAs(other) === knownAs(candidate),
  );
}

/** Whether it can change the result who this candidate is. @param {Offices} draft @param {Contest} contest @param {Candidate} candidate */
function doesRuleDependOn(draft, contest, candidate) {
  if (candidate.earlier_name || candidate.person) return true;
  if (kindOf(contest) !== "people") return false;
  /** @type {{candidates: string[]}[]} */
  const limits = contest.rules.limits ?? [];
  return (
    limits.some(({ candidates }) => candidates.includes(candidate.id)) ||
    contest.details.some(({ id }) => candidate.details?.[id]) ||
    (draft.one_office && otherCandidacies(draft.contests, candidate).length > 0)
  );
}

/**
 * Changes a finished name. If a rule depends on it, the organiser has to say who is meant: see `isInDoubt`.
 * @param {Offices} draft @param {Contest} contest @param {Candidate} candidate @param {string} name
 * @param {string[]} [elsewhere] The names in the other votes of a meeting with one office each.
 */
export function typeOver(draft, contest, candidate, name, elsewhere = []) {
  const standsElsewhere = kindOf(contest) === "people" && elsewhere.map(sameKey).includes(knownAs(candidate));
  if (candidate.name.trim() && (standsElsewhere || doesRuleDependOn(draft, contest, candidate)))
    candidate.typedOver ??= candidate.name;
  candidate.name = name;
  delete candidate.isRespelled;
}

/** Whether the name in this line may be somebody else's than before. @param {Candidate} candidate */
export const isInDoubt = (candidate) =>
  Boolean(candidate.typedOver && candidate.name.trim()) && knownAs(candidate) !== sameKey(candidate.name);

/** The candidate keeps all that the rules know, and gets the new spelling for every office. @param {Offices} draft @param {Candidate} candidate */
export function confirmSamePerson(draft, candidate) {
  for (const other of otherCandidacies(draft.contests, candidate)) {
    if (other.nominated) candidate.person = other.person;
    else if (isInDoubt(other)) other.typedOver = candidate.name;
    else respell(other, candidate.name);
  }
  respell(candidate, candidate.name);
}

/** @param {Candidate} candidate @param {string} name */
function respell(candidate, name) {
  candidate.name = name;
  candidate.isRespelled = true;
  delete candidate.typedOver;
}

/** The line gets a new id, and keeps nothing of the earlier candidate but the place on a list. @param {Contest} contest @param {Candidate} candidate */
export function confirmSomebodyElse(contest, candidate) {
  const replacement = { ...newCandidate(candidate.name), declared: candidate.declared };
  contest.candidates = contest.candidates.map((other) => (other === candidate ? replacement : other));
  for (const list of listsOf(contest))
    list.candidates = list.candidates.map((id) => (id === candidate.id ? replacement.id : id));
}
