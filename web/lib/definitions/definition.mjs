// The election definition: what is voted on, by whom, under which keys (section 7).

import { DEFINITIONS } from "../../schemes/definitions.mjs";
import { conditionsFlaw, groupsCountedApart, isByHeads } from "../counting/conditions.mjs";
import { FORMS } from "../counting/forms.mjs";
import { MAX_LIST_PEOPLE, MAX_OPTIONS, MOST_POINTS } from "../counting/limits.mjs";
import { listsOf } from "../counting/list-rules.mjs";
import { seatRulesFlaw } from "../counting/seat-rules.mjs";
import { traitsOf } from "../counting/traits.mjs";
import { isSound } from "../cryptography/ed25519.mjs";
import { unhex } from "../format/bytes.mjs";
import { NEWER } from "../format/newer.mjs";
import { schemeOf } from "../scheme/name.mjs";
import { DefinitionError, demand, hasExactly, isHex, isInt, isObject, isText, MAX_NAME } from "./checking.mjs";
import { DocumentError, decode } from "./document.mjs";
import { isShown, OTHER, textsFit, writeInFlaw } from "./names.mjs";
import { isOneOffice } from "./one-office.mjs";

export { DefinitionError };

const MAX_QUESTIONS = 50;
const MAX_FIGURES = 200_000;
const LONG_LISTS_SINCE = 9;
const [MAX_TITLE, MAX_TEXT] = [200, 2000];
const MAX_ABOUT = 12_000;
const MAX_DECIMALS = 9;
const MAX_PROXIES = 1000;
const FIELDS = "version title questions opens_us closes_us roll origin genesis".split(" ");
const [MAX_DESCRIPTION, MAX_FULL_TEXT, MAX_LINK] = [5000, 20_000, 500];
const MAX_PHOTO = 32_000;
const PHOTO = /^data:image\/(jpeg;base64,\/9j\/|png;base64,iVBORw0KGgo|webp;base64,UklGR)[A-Za-z0-9+/]+={0,2}$/;
const [MAX_ATTACHMENTS, MAX_ATTACHMENT_BYTES] = [20, 20_000_000];
const LATER = [
  "attachments",
  "description",
  "organised_by",
  "contact",
  "late_voters",
  "pages",
  "attested",
  "meeting",
  "way",
  "organiser_key",
  "first_round",
  "decimals",
  "proxies",
  "paper",
  "counts_us",
  "decision_rules",
  "rules_version",
  "one_office",
  "needs_quorum",
  "unopposed",
];
const RULES_VERSION = 9;
const OPTIONAL = {
  grades: (grades) => grades.length > 0,
  write_ins: (lines) => lines !== 0,
  declared: (names) => names.length > 0,
  about: (about) => about.length > 0,
  full_text: (text) => isText(text) && isShown(text, MAX_FULL_TEXT, true),
  groups: (groups) => isTexts(groups) && groups.length > 0,
  shuffle: (isShuffled) => isShuffled === true,
};

const isTexts = (value) => Array.isArray(value) && value.every(isText);

/** Whether it has a higher version, or a scheme, a field or a method that this version does not know. */
function isNewer(value) {
  if (!Object.hasOwn(DEFINITIONS, schemeOf(value))) return true;
  const { fields, optional } = DEFINITIONS[schemeOf(value)];
  const known = [...FIELDS, ...LATER, ...fields, ...optional];
  const methods = Array.isArray(value.questions) ? value.questions.map((question) => question?.method) : [];
  return (
    (isInt(value.version) && value.version > 1) ||
    (isInt(value.rules_version) && value.rules_version > RULES_VERSION) ||
    Object.keys(value).some((name) => !known.includes(name)) ||
    methods.some((method) => isText(method) && !Object.hasOwn(FORMS, method))
  );
}

/** The definition of a document. Throws DefinitionError unless it is canonical, complete and acceptable. */
export function readDefinition(data) {
  let value;
  try {
    value = decode(data);
  } catch (error) {
    throw error instanceof DocumentError ? new DefinitionError(error.message) : error;
  }
  demand(isObject(value), "fields are missing or unknown");
  demand(!isNewer(value), NEWER);
  const scheme = DEFINITIONS[schemeOf(value)];
  const later = [...LATER, ...scheme.optional].filter((name) => Object.hasOwn(value, name));
  demand(hasExactly(value, [...FIELDS, ...scheme.fields, ...later]), "fields are missing or unknown");
  const { version, title, questions, opens_us: opens, closes_us: closes, roll, origin, genesis } = value;
  demand(version === 1, "the version is not known");
  demand(isText(title) && isShown(title, MAX_TITLE), "the title");
  demand(Array.isArray(questions) && 1 <= questions.length && questions.length <= MAX_QUESTIONS, "the questions");
  checkWords(value);
  checkAttachments(value);
  const read = questions.map(readQuestion);
  demand(fitsOneCount(read, value.rules_version), "too many options");
  checkNominees(value);
  demand(value.one_office === undefined || isOneOffice(value.one_office, read, value.unopposed), "one office each");
  demand(isInt(opens) && opens >= 0 && isInt(closes), "a time is no number");
  demand(closes === 0 || opens < closes, "the election closes before it opens");
  const { counts_us: counts = 0 } = value;
  demand(isInt(counts) && (counts === 0 || counts >= Math.max(opens, closes)), "the time of the count");
  const { proxies = 1, decimals = 1 } = value;
  demand(isInt(proxies) && 1 <= proxies && proxies <= MAX_PROXIES, "the cap of proxies");
  demand(isInt(decimals) && 1 <= decimals && decimals <= MAX_DECIMALS, "the decimals");
  checkWay(value);
  const own = scheme.checkDefinition(value, read);
  checkMeeting(value);
  demand(hasExactly(roll, ["size", "root"]) && isInt(roll.size) && roll.size >= 0 && isHex(roll.root, 32), "the roll");
  const heaviest = BigInt(Math.max(...scheme.classes(value).map(({ weight }) => weight)));
  demand(
    BigInt(roll.size) * heaviest * BigInt(MOST_POINTS) < 2n ** 53n,
    "the weights are too large for an exact count",
  );
  demand(isText(origin) && isShown(origin, MAX_NAME) && isHex(genesis, 32), "the origin or the genesis");
  // A ballot shows its rules question by question.
  for (const question of value.one_office ? read : [])
    Object.assign(question, { oneOffice: !traitsOf(question.method).isMotion });
  return { ...value, questions: read, opensUs: opens, closesUs: closes, ...own };
}

function checkWords({
  description,
  organised_by: organisedBy,
  contact,
  late_voters: lateVoters = true,
  attested = true,
  paper = true,
  decision_rules: hasDecisionRules = true,
  rules_version: rulesVersion = RULES_VERSION,
  needs_quorum: needsQuorum = true,
  pages,
  first_round: firstRound,
}) {
  demand(
    description === undefined || (isText(description) && isShown(description, MAX_DESCRIPTION, true)),
    "the description",
  );
  for (const name of [organisedBy, contact])
    demand(name === undefined || (isText(name) && isShown(name, MAX_NAME)), "a name");
  demand(lateVoters === true, "late_voters is written though nobody is added late");
  demand(paper === true, "paper is written though nobody may vote on paper");
  demand(hasDecisionRules === true, "decision_rules is written though there are none");
  demand([6, 7, RULES_VERSION].includes(rulesVersion), "rules_version");
  demand(needsQuorum === true, "needs_quorum is written though no quorum is needed");
  demand(attested === true, "attested is written though the nodes attest nothing");
  demand(pages === undefined || isHex(pages, 32), "the hash of the pages");
  demand(firstRound === undefined || isHex(firstRound, 16), "the id of the first round");
}

function checkAttachments({ attachments }) {
  if (attachments === undefined) return;
  const isAttachment = (file) =>
    hasExactly(file, ["name", "size", "sha256"]) &&
    isText(file.name) &&
    isShown(file.name, MAX_NAME) &&
    isInt(file.size) &&
    1 <= file.size &&
    file.size <= MAX_ATTACHMENT_BYTES &&
    isHex(file.sha256, 32);
  const fits = Array.isArray(attachments) && 1 <= attachments.length && attachments.length <= MAX_ATTACHMENTS;
  demand(fits && attachments.every(isAttachment), "the attachments");
}

function checkNominees({ questions, decision_rules: isNewFormat, unopposed }) {
  const isShort = ({ about = [] }) => about.every(({ text }) => [...text].length <= MAX_TEXT);
  demand(isNewFormat || questions.every(isShort), "what is said of an option");
  const isName = (name) => isText(name) && isShown(name, MAX_NAME);
  const isList = (list, most, fits) =>
    Array.isArray(list) && list.length >= 1 && list.length <= most && list.every(fits);
  const fits = (seats) =>
    hasExactly(seats, ["position", "names"]) && isName(seats.position) && isList(seats.names, MAX_OPTIONS, isName);
  demand(unopposed === undefined || isList(unopposed, MAX_QUESTIONS, fits), "the unopposed candidates");
}

function checkWay({ way, organiser_key: key, closes_us: closes }) {
  demand(key === undefined || (isHex(key, 32) && isSound(unhex(key))), "the organiser's key");
  demand(way === undefined || (["code", "both"].includes(way) && key !== undefined && closes !== 0), "the way");
}

/** What a vote may say of single people on its meeting's list. */
const PEOPLE = {
  guests: (guest) => hasExactly(guest, ["id", "key"]) && (guest.key === "" || isHex(guest.key, 32)),
  excluded: (person) =>
    hasExactly(person, ["id", "group", "weight", "decimals"]) &&
    isText(person.group) &&
    [person.weight, person.decimals].every((number) => isInt(number) && number >= 0) &&
    person.weight < 2 ** 32 &&
    person.decimals <= MAX_DECIMALS,
};

function checkMeeting({ meeting, questions, late_voters: lateVoters, opens_us: opens, decimals = 0 }) {
  if (meeting === undefined) return;
  const isLine = (line) =>
    hasExactly(line, ["group", "weight", "decimals", "voters"]) &&
    isText(line.group) &&
    [line.weight, line.decimals, line.voters].every(isInt) &&
    1 <= line.weight &&
    line.weight < 2 ** 32 &&
    0 <= line.decimals &&
    line.decimals <= 9 &&
    line.voters >= 1;
  const units = (line) =>
    BigInt(line.voters) * ((BigInt(line.weight) * 10n ** BigInt(decimals)) / 10n ** BigInt(line.decimals));
  demand(isObject(meeting), "the meeting");
  const lists = Object.keys(PEOPLE).filter((name) => Object.hasOwn(meeting, name));
  const { entitled, ...stated } = meeting;
  demand(hasExactly(stated, ["id", "members", ...lists]) && isHex(meeting.id, 16), "the meeting");
  demand(
    entitled === undefined || (questions.every(isByHeads) && Array.isArray(entitled) && entitled.every(isLine)),
    "the entitled",
  );
  for (const name of lists) {
    const fits = (person, at, all) =>
      PEOPLE[name](person) && isHex(person.id, 16) && (!at || all[at - 1].id < person.id);
    demand(Array.isArray(meeting[name]) && meeting[name].length > 0 && meeting[name].every(fits), `the ${name}`);
  }
  demand(Array.isArray(meeting.members) && meeting.members.every(isLine), "the members of the meeting");
  demand(!lateVoters && opens === 0, "a vote in a meeting opens at once, and takes no late voters");
  demand(meeting.members.reduce((sum, line) => sum + units(line), 0n) < 2n ** 53n, "the members weigh too much");
}

function checkAbout(about, options) {
  demand(!about.length || about.length === options.length, "about is not one for each option");
  for (const one of about) {
    const { photo, ...said } = isObject(one) ? one : { photo: undefined };
    demand(hasExactly(said, ["text", "link"]) && isText(one.text) && isText(one.link), "what is said of an option");
    demand(photo === undefined || (isText(photo) && photo.length <= MAX_PHOTO && PHOTO.test(photo)), "a photo");
    demand(one.text === "" || isShown(one.text, MAX_ABOUT, true), "what is said of an option");
    demand(one.link === "" || (isShown(one.link, MAX_LINK) && /^https?:\/\/[^ ]*$/.test(one.link)), "a link");
  }
}

/** A question as the checks and the count want it. Throws DefinitionError. */
export function readQuestion(value) {
  demand(isObject(value), "a question");
  const extra = Object.keys(OPTIONAL).filter((name) => Object.hasOwn(value, name));
  demand(hasExactly(value, ["text", "method", "options", "max_choices", "rules", ...extra]), "a question's fields");
  const {
    text,
    method,
    options,
    max_choices: maxChoices,
    rules,
    grades = [],
    write_ins: writeIns = 0,
    declared = [],
    about = [],
    groups = [],
  } = value;
  demand(isText(text) && isText(method) && isInt(maxChoices) && isInt(writeIns), "a question's fields");
  demand([options, grades, declared].every(isTexts) && Array.isArray(about), "a question's fields");
  checkAbout(about, options);
  demand(isObject(rules), "the rules");
  // What is empty is left out, or two documents would say the same.
  demand(
    extra.every((name) => OPTIONAL[name](value[name])),
    "a field is empty, or no text to show",
  );
  const candidates = [
    ...options,
    ...declared,
    ...(writeIns ? [OTHER] : []),
    ...listsOf({ rules }).map((list) => list?.name),
  ];
  const other = writeIns ? options.length + declared.length : null;
  const question = {
    text,
    method,
    options,
    about,
    maxChoices,
    rules,
    grades,
    writeIns,
    declared,
    candidates,
    other,
    groups,
  };
  checkQuestion(question);
  demand(!value.shuffle || !traitsOf(method).isMotion, "a motion is shuffled");
  demand(!value.shuffle || !traitsOf(method).hasLists, "lists are shuffled");
  return { ...question, fullText: value.full_text ?? "", shuffle: value.shuffle ?? false };
}

/** @typedef {{method: string, options: string[], candidates: string[]}} SizedQuestion */

/** @param {SizedQuestion} question */
function hasAllowedSize({ method, options, candidates }) {
  if (!options.length) return false;
  if (!traitsOf(method).hasLists) return candidates.length <= MAX_OPTIONS;
  return options.length <= MAX_LIST_PEOPLE && candidates.length - options.length <= MAX_OPTIONS;
}

/** Tells whether the result fits into one entry, by the rules of this version. @param {SizedQuestion[]} questions */
function fitsOneCount(questions, rulesVersion = 0) {
  let figures = 0;
  for (const { method, candidates } of questions) {
    if (rulesVersion >= LONG_LISTS_SINCE && traitsOf(method).hasLists) figures += candidates.length;
    else if (candidates.length > MAX_OPTIONS) return false;
    else figures += candidates.length ** 2;
  }
  return figures <= MAX_FIGURES;
}

function checkQuestion(question) {
  const { text, method, options, grades, declared, writeIns } = question;
  demand(isShown(text, MAX_TEXT), "the text");
  demand(hasAllowedSize(question), "the number of options");
  for (const names of [[...options, ...declared], grades, question.groups]) {
    demand(
      names.every((name) => isShown(name, MAX_NAME)),
      "a name",
    );
    demand(new Set(names.map((name) => name.normalize("NFC"))).size === names.length, "two names are the same");
  }
  demand(Object.hasOwn(FORMS, method), "the method is not known");
  const { form, questionFlaw } = FORMS[method];
  demand(!writeIns || form === "list", "no names can be written in");
  demand(!grades.length || form === "grades", "the method has no grades");
  for (const flaw of [questionFlaw(question), conditionsFlaw(question), writeInFlaw(question)]) demand(!flaw, flaw);
  for (const group of groupsCountedApart(question)) demand(isShown(group, MAX_NAME), "a group");
  const flaw = seatRulesFlaw(question);
  demand(!flaw, flaw);
}

/** The answers of a ballot, one list a question; null for anything but a valid choice. */
export function readChoice(questions, data) {
  let value;
  try {
    value = decode(data);
  } catch (error) {
    if (error instanceof DocumentError) return null;
    throw error;
  }
  if (!hasExactly(value, ["answers"]) || !Array.isArray(value.answers)) return null;
  const { answers } = value;
  const isMark = (mark) => isText(mark) || isInt(mark);
  if (!answers.every((answer) => Array.isArray(answer) && answer.every(isMark))) return null;
  if (answers.length !== questions.length) return null;
  const fits = (question, answer) =>
    textsFit(question, answer) && FORMS[question.method].isAnswer(question, answer.filter(isInt));
  return questions.every((question, at) => fits(question, answers[at])) ? answers : null;
}

/**
 * Sorts the ticks of each answer, with written names last, because their order could make a ballot recognisable.
 * @param {{method: string}[]} questions @param {(number | string)[][]} answers
 */
export const withSortedTicks = (questions, answers) =>
  answers.map((answer, number) =>
    traitsOf(questions[number]?.method).ticks
      ? [
          ...answer.filter((mark) => !isText(mark)).sort((first, second) => first - second),
          ...answer.filter(isText).sort(),
        ]
      : answer,
  );
