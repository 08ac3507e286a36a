// @ts-check
// What the rules will do: who stands for several offices, who shares each limit, and which spellings are in doubt.

import { asWritten, button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { isNamedIn, sameKey, spellingsOf } from "../contests/people.mjs";
import { keep, kept } from "../parts/keep.mjs";
import { address } from "../parts/route.mjs";
import { candidatesWith, spellAlike, tellApart } from "./near-matches.mjs";

/**
 * @import { Contest } from "../contests/contest.mjs"
 * @import { NearMatch } from "./near-matches.mjs"
 * @typedef {import("#api").Schemas["Review"]} Review
 */

/** @param {Review["people"][number]} candidacies @param {boolean} hasOneOffice */
function personSentence(candidacies, hasOneOffice) {
  const name = spellingsOf(candidacies.map(({ text }) => text));
  const offices = candidacies.map(({ title }) => title).join(" · ");
  return t(hasOneOffice ? "effects.one_office" : "effects.several_offices", { name, offices });
}

/** @param {Review["limits"][number]} limit */
function limitSentence({ name, at_most: most, at_least: least, candidates, restricts }) {
  const names = candidates.join(", ");
  const sentences = [t(names ? "effects.members" : "effects.nobody", { name, names })];
  if (least) sentences.push(t("effects.at_least", { count: least }));
  if (!restricts) sentences.push(t("effects.idle"));
  else if (most !== null) sentences.push(t("effects.at_most", { count: most }));
  return sentences.join(" ");
}

/** Warns of each rule that restricts nobody, since a name or an answer may be misspelt. @param {Review} review */
export function idleRuleNotices({ one_office: hasOneOffice, people, limits }) {
  const idle = limits.filter(({ restricts }) => !restricts);
  const notices = idle.map((limit) => notice({ kind: "warn", title: limit.title, text: limitSentence(limit) }));
  if (!hasOneOffice || people.length) return notices;
  return [notice({ kind: "warn", text: t("effects.one_office.idle") }), ...notices];
}

/** @param {Review} review */
export function ruleEffects({ one_office: hasOneOffice, people, limits: allLimits }) {
  const offices = people.map((candidacies) => personSentence(candidacies, hasOneOffice));
  const limits = allLimits.filter(({ restricts }) => restricts);
  if (!offices.length && !limits.length) return nothing;
  const list = (/** @type {string[]} */ lines) => html`<ul>${lines.map((line) => html`<li>${line}</li>`)}</ul>`;
  const titles = new Map(limits.map(({ contest, title }) => [contest, title]));
  const contests = [...titles].map(([id, title]) => {
    const sentences = limits.filter(({ contest }) => contest === id).map(limitSentence);
    return html`<h3>${asWritten(title)}</h3>${list(sentences)}`;
  });
  return html`<section class="card effects"><h2>${t("effects")}</h2>${offices.length ? list(offices) : nothing}${contests}</section>`;
}

/** A draft has no place to note that two texts differ on purpose, so this browser does. @param {string} id @param {NearMatch} match */
const keyOf = (id, { mentions }) => `different:${id}:${JSON.stringify(mentions.map(({ text }) => text).sort())}`;
/** For a browser that keeps nothing. @type {Set<string>} */
const answered = new Set();

/** The first near match that the organiser has not been asked about. @param {{id: string}} election @param {Review} review */
export const openNearMatch = ({ id }, review) =>
  review.near_matches.find((match) => !answered.has(keyOf(id, match)) && !kept(keyOf(id, match)));

/**
 * Asks whether two texts mean the same. A nomination, an earlier round or a meeting's other vote cannot be respelled here.
 * Two votes cannot tell typed names apart that differ only in capitals or spaces, so one of those has to change.
 * @param {{id: string, meeting?: string | null}} election @param {Contest[]} contests @param {NearMatch} match
 * @param {(apply: () => unknown) => void} onChange It applies the answer, and saves it.
 */
export function nearMatchQuestion({ id, meeting }, contests, match, onChange) {
  const [first, second] = match.mentions;
  const isFixed = (/** @type {typeof first} */ { election, text }) =>
    election !== first.election || candidatesWith(contests, match, text).some(({ nominated }) => nominated);
  const spellings = [...(isFixed(second) ? [] : [first.text]), ...(isFixed(first) ? [] : [second.text])];
  const same = spellings.map((text) =>
    button(t("near.same", { text }), { onClick: () => onChange(() => spellAlike(contests, match, text)) }),
  );
  const elsewhere = html`<a class="button" href=${address(meeting || id, "nominations")}>${t("near.nominations")}</a>`;
  const noteDifference = () => {
    answered.add(keyOf(id, match));
    keep(keyOf(id, match), true);
    if (!match.detail && !meeting && first.election === second.election) tellApart(contests, match);
  };
  const needsOtherName = first.election !== second.election && sameKey(first.text) === sameKey(second.text);
  const different = needsOtherName
    ? html`<p>${t("near.rename")}</p>`
    : button(t("near.different"), { onClick: () => onChange(noteDifference) });
  return html`<fieldset class="doubt-question">
    <legend>${t(match.detail ? "near.answers" : "near.names", { first: first.text, second: second.text })}</legend>
    <div class="actions">${same.length ? same : elsewhere} ${different}</div>
  </fieldset>`;
}

/** Warns of a Yes/No question that elects somebody whom it does not name. @param {import("../contests/contest.mjs").Contest[]} contests */
export const nomineeNotices = (contests) =>
  contests.flatMap(({ text, nominee: name }) =>
    name && !isNamedIn(text, name) ? [notice({ kind: "warn", text: t("effects.nominee", { name }) })] : [],
  );
