// @ts-check
// Who voted how in a named vote: for each question, every answer that was given, with the names of those who gave it.

import { blankMeansAbstain } from "../lib/counting/conditions.mjs";
import { traitsOf } from "../lib/counting/traits.mjs";
import { formOf, nameOf as markName, marksOf, namesLine, ranksOf } from "../vote/answers.mjs";
import { api, explain, isOutsider, isSignedOut } from "./api.mjs";
import { asWritten, notice } from "./components.mjs";
import { locale, parts, t } from "./i18n.mjs";
import { html, nothing } from "./page.mjs";
import { worded } from "./rules.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["NamedVote"]} NamedVote
 * @typedef {(member: NamedVote["member"]) => string} NameOf Empty if the name is not known.
 */

/** It names the round, because the result above it may be a later one's. @param {string} id @param {Schemas["ResultsView"] | null} results */
export function namedHeading(id, results) {
  const rounds = results?.decision?.map((decision) => decision.rounds ?? []).find((links) => links.length > 1) ?? [];
  const round = rounds.findIndex(({ election }) => election === id) + 1;
  return round ? `${t("named.list")} (${t("charts.round", { round })})` : t("named.list");
}

/** Throws Refused, NoAnswer. @param {string} id @returns {Promise<NamedVote[]>} */
export const readNamedVotes = async (id) => (await api.get(`/api/elections/${id}/named-votes`)).votes;

/** @param {{name?: string | null, number?: string | null, email?: string | null}} member */
export const listedName = ({ name, number, email }) => [name, number].filter(Boolean).join(" · ") || email || "";

/** An answer in one line. @param {Schemas["Question"]} question @param {(number | string)[]} answer */
export function answerText(question, answer) {
  const marks = marksOf(question, answer);
  if (marks.nobody) return t(blankMeansAbstain(question) ? "charts.abstain" : "named.blank");
  const candidates = [...question.options, ...(question.declared ?? [])];
  const names = marks.chosen.map((mark) =>
    typeof mark === "string" ? mark : (candidates[mark] ?? markName(question, mark)),
  );
  const form = formOf(question);
  if (traitsOf(question.method).ticks) return namesLine(names);
  if (form === "order" || form === "levels") {
    const ranks = ranksOf(marks);
    return names.map((name, place) => `${ranks[place]}. ${name}`).join(", ");
  }
  const given = Object.entries(marks.given);
  return given
    .map(
      ([option, value]) =>
        `${candidates[Number(option)]}: ${question.grades?.[/** @type {number} */ (value)] ?? value}`,
    )
    .join(", ");
}

/**
 * The same marks in any order are one answer, unless the order is a ranking.
 * @param {Schemas["Question"]} question @param {(number | string)[]} answer
 */
const tidied = (question, answer) =>
  formOf(question) === "some"
    ? [...answer].sort((a, b) => `${a}`.localeCompare(`${b}`, "en", { numeric: true }))
    : answer;

/**
 * A motion's answers in their own order, and otherwise the most frequent first.
 * @param {Schemas["Question"]} question @param {number} number @param {NamedVote[]} votes
 */
function byAnswer(question, number, votes) {
  /** @type {Map<string, NamedVote[]>} */
  const groups = new Map();
  for (const vote of votes) {
    const answer = vote.answers[number];
    if (!answer) continue;
    const text = answerText(question, tidied(question, answer));
    if (!groups.has(text)) groups.set(text, []);
    groups.get(text)?.push(vote);
  }
  const place = (/** @type {string} */ text) => [...question.options, text].indexOf(text);
  if (traitsOf(question.method).isMotion) return [...groups].sort(([one], [other]) => place(one) - place(other));
  return [...groups].sort(([, one], [, other]) => other.length - one.length);
}

/**
 * The list for one question.
 * @param {Schemas["Question"]} question @param {number} number Its place on the ballot. @param {NamedVote[]} votes @param {NameOf} [nameOf]
 */
export function namedAnswers(question, number, votes, nameOf = listedName) {
  const isWeighted = votes.some(({ weight }) => weight !== null && weight !== 1);
  const label = (/** @type {NamedVote["member"]} */ member) =>
    asWritten(nameOf(member) || t(member.erased ? "named.erased" : "named.unknown"));
  /** @param {NamedVote} vote */
  const line = ({ member, weight, holder, offline }) => {
    const notes = [
      isWeighted && weight?.toLocaleString(locale(), { maximumFractionDigits: 9 }),
      holder && parts("named.proxy", { name: label(holder) }),
      offline && t("named.offline"),
    ].filter(Boolean);
    const noted = html` <span class="soft">(${notes.map((note, at) => (at ? ["; ", note] : note))})</span>`;
    return html`<li>${label(member)}${notes.length ? noted : nothing}</li>`;
  };
  const { compare } = new Intl.Collator(locale(), { numeric: true });
  const sorted = [...votes].sort((one, other) => compare(nameOf(one.member), nameOf(other.member)));
  const groups = byAnswer(worded(question), number, sorted).map(
    ([
      text,
      alike,
    ]) => html`<div><dt>${asWritten(text)} <span class="soft">(${alike.length.toLocaleString(locale())})</span></dt>
      <dd><ul>${alike.map(line)}</ul></dd></div>`,
  );
  return html`<dl class="named-votes">${groups}</dl>`;
}

/**
 * The lists of all questions.
 * @param {Schemas["Question"][]} questions @param {NamedVote[]} votes @param {NameOf} [nameOf]
 */
export function namedBallots(questions, votes, nameOf = listedName) {
  const heading = (/** @type {Schemas["Question"]} */ { text }) => html`<p><strong>${asWritten(text)}</strong></p>`;
  return questions.map(
    (question, number) =>
      html`${questions.length > 1 ? heading(question) : nothing}${namedAnswers(question, number, votes, nameOf)}`,
  );
}

/** For members. A list is read only when it is unfolded, so that a hall does not ask for it all at once. */
export class NamedVotes {
  /** @type {Map<string, NamedVote[]>} */
  #lists = new Map();
  /** @type {Map<string, string>} */
  #problems = new Map();

  /** @param {{update: () => void}} page @param {(error: unknown) => unknown} onSignedOut */
  constructor(page, onSignedOut) {
    this.page = page;
    this.onSignedOut = onSignedOut;
  }

  /** @param {string} id */
  async load(id) {
    try {
      this.#lists.set(id, await readNamedVotes(id));
    } catch (/** @type {any} */ error) {
      const isForbidden = isOutsider(error) || error.refusal === "NotOnRoll";
      this.#problems.set(id, isForbidden ? t("named.members") : explain(error).text);
      if (isSignedOut(error)) await this.onSignedOut(error);
    }
    this.page.update();
  }

  /** @param {string} id @param {Schemas["Question"][]} questions */
  view(id, questions, heading = t("named.list")) {
    const onToggle = (/** @type {any} */ { target }) => target.open && this.load(id);
    return html`<details class="card" ?open=${this.#lists.has(id)} @toggle=${onToggle}>
      <summary>${heading}</summary>${this.#content(id, questions)}</details>`;
  }

  /** @param {string} id @param {Schemas["Question"][]} questions */
  #content(id, questions) {
    const [votes, problem] = [this.#lists.get(id), this.#problems.get(id)];
    if (!votes) return problem ? notice({ kind: "warn", text: problem }) : nothing;
    const hasNames = !votes.length || votes.some(({ member }) => listedName(member));
    return hasNames ? namedBallots(questions, votes) : html`<p>${t("named.nameless")}</p>`;
  }
}
