// @ts-check
// An election by lists: a picture of each list's seats, and the tables of its people and of the claims.

import { readShare } from "../../lib/counting/conditions.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { allVotes, byVotes, divisorOf, listPercent, totalOf } from "../../lib/statements/lists.mjs";
import { listed, phrase } from "../../lib/statements/model.mjs";
import { listsIn } from "../../lib/statements/names.mjs";
import { asWritten, table } from "../components.mjs";
import { locale, t } from "../i18n.mjs";
import { html, nothing, svg } from "../vendor/lit-html.js";
import { viewOf } from "./wording.mjs";
import { figure, perCent } from "./words.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["ListOutcome"]} ListOutcome
 * @typedef {object} ListStory The part of a story that is drawn here. Without `lists`, nothing is said of seats.
 * @property {Schemas["Question"]} question
 * @property {Schemas["QuestionOutcome"]} outcome
 * @property {string[]} names
 * @property {Schemas["Decision"]} [decision]
 */

/** With more seats than this, each is drawn smaller. */
const MOST_LARGE_SEATS = 40;

/** @param {number} votes */
const shown = (votes) => figure(votes, 9);

/** @param {ListStory} story */
const seatsOf = ({ question }) => Number(question.rules?.seats ?? 1);

/** Returns what the decision gives to a list, unless it gives no seats at all. @param {ListStory} story @param {ListOutcome} entry */
export const seatingOf = ({ question, decision }, { option }) =>
  decision?.verdict === "no_quorum" ? undefined : decision?.lists?.[option - question.options.length];

/** Draws each list with its share of the votes, a disc for each seat, and who holds them. @param {ListStory} story */
export function listsPicture(story) {
  const size = seatsOf(story) > MOST_LARGE_SEATS ? "many-seats" : "";
  return html`<ol class="party-lists ${size}">${byVotes(story).map((entry) => listRow(story, entry))}${openRow(story)}</ol>`;
}

/** @param {ListStory} story @param {ListOutcome} entry */
function listRow(story, entry) {
  const seating = seatingOf(story, entry);
  const threshold = readShare(story.question.rules?.threshold);
  const line = threshold ? `${(100 * threshold.part) / threshold.whole}%` : "";
  const note = threshold && !entry.admitted ? html` <span class="bar-note">${t("charts.lists.below")}</span>` : nothing;
  return html`<li class=${seating?.seats ? "seated" : ""}>
    <span class="bar-name"><strong>${asWritten(story.names[entry.option])}</strong>${note}</span>
    <span class="bar-figure">${shown(entry.votes)} <small class="per-cent">${perCent(listPercent(story, entry))}</small></span>
    <svg class="bar" aria-hidden="true">
      <rect width="100%" height="100%" class="track" />
      <rect width="${(100 * entry.votes) / (allVotes(story) || 1)}%" height="100%" class="had" />
      ${line ? svg`<line x1=${line} x2=${line} y1="-50%" y2="150%" class="goal" />` : nothing}
    </svg>
    ${seating?.seats ? seatsView(seating) : nothing}
  </li>`;
}

/** @param {number} count @param {string} kind */
const discs = (count, kind) => Array.from({ length: count }, () => html`<span class="seat ${kind}"></span>`);

/** @param {unknown} picture @param {number} seats */
const seatLine = (picture, seats, note = "") =>
  html`<p class="seat-line"><span class="seat-discs" aria-hidden="true">${picture}</span>
    <span><strong>${t("rounds.rule.seats", { number: seats })}</strong>${note && ` (${note})`}</span></p>`;

/** @param {Schemas["ListSeats"]} seating */
function seatsView({ seats, holders, reserves }) {
  const vacant = seats - holders.length;
  const picture = [discs(holders.length, "filled"), discs(vacant, "vacant")];
  const { separator } = listed(holders, ", ");
  const next = phrase("charts.lists.reserves", { names: listed(reserves, ", ") });
  return html`${seatLine(picture, seats, vacant ? t("charts.lists.vacant", { count: vacant }) : "")}
    ${holders.length ? html`<p class="list-holders">${holders.map((name, at) => [at ? separator : "", asWritten(name)])}</p>` : nothing}
    ${reserves.length ? html`<p class="list-reserves">${viewOf(next)}</p>` : nothing}`;
}

/** Draws the seats that belong to no list. @param {ListStory} story */
function openRow(story) {
  const { lists, verdict } = story.decision ?? {};
  if (!lists || verdict === "no_quorum") return nothing;
  const count = lists.reduce((rest, { seats }) => rest - seats, seatsOf(story));
  if (!count) return nothing;
  const isTied = verdict === "tied";
  return html`<li><strong>${t(isTied ? "charts.lists.undecided" : "charts.lists.unassigned")}</strong>
    ${seatLine(discs(count, isTied ? "undecided" : "vacant"), count)}</li>`;
}

/** @param {string} first @param {string[]} figures */
const columns = (first, ...figures) => [{ label: first }, ...figures.map((label) => ({ label, number: true }))];

/** @param {string[]} keys */
const listColumns = (...keys) => columns(t("charts.lists.list"), ...keys.map((key) => t(`charts.lists.${key}`)));

/** Keeps the decimals that the claim was rounded to. @param {Schemas["ClaimOutcome"]} claim */
function claimFigure({ figure: digits }) {
  const places = digits.split(".")[1].length;
  return Number(digits).toLocaleString(locale(), { minimumFractionDigits: places, maximumFractionDigits: places });
}

/** @param {string} text @param {Schemas["ClaimOutcome"] | undefined} claim */
const withTie = (text, claim) => (claim?.tied ? t("charts.bracketed", { text, detail: t("charts.lists.tied") }) : text);

/** Draws the table of claims, from which a reader can work out the seats. @param {ListStory} story */
export function claimsTable(story) {
  const lists = byVotes(story).filter((entry) => entry.claims.length && seatingOf(story, entry));
  if (!lists.length) return nothing;
  const isByRemainder = story.question.rules?.formula === "largest_remainder";
  const { explanation, ...figures } = isByRemainder ? remainders(story, lists) : quotients(story, lists);
  return html`<div class="list-claims">
    ${table({ caption: t("charts.lists.claims"), ...figures })}<p class="hint">${explanation}</p>
  </div>`;
}

/** Lists the claims from the strongest down. @param {ListStory} story @param {ListOutcome[]} lists */
function quotients({ question, names }, lists) {
  const claims = lists.flatMap((entry) => entry.claims.map((claim, won) => ({ entry, claim, won })));
  const rank = (/** @type {(typeof claims)[number]} */ { claim }) => claim.seat ?? claims.length + 1;
  claims.sort(
    (first, second) => rank(first) - rank(second) || Number(second.claim.figure) - Number(first.claim.figure),
  );
  const divisors = `${[0, 1, 2].map((won) => divisorOf(question, won)).join(", ")} …`;
  return {
    explanation: t("charts.lists.claims.divisors", { divisors }),
    columns: listColumns("calculation", "claim", "seat"),
    rows: claims.map(({ entry, claim, won }, place) => [
      asWritten(names[entry.option]),
      html`<span dir="ltr">${shown(entry.votes)} ÷ ${divisorOf(question, won)}</span>`,
      claimFigure(claim),
      withTie(claim.seat ? shown(place + 1) : "–", claim),
    ]),
  };
}

/** @param {ListStory} story @param {ListOutcome[]} lists Those that were admitted. */
function remainders(story, lists) {
  const { decimals = 0 } = story.outcome;
  const votes = totalOf(lists, decimals);
  const inUnits = (/** @type {number} */ number) => BigInt(Math.round(number * 10 ** decimals));
  /** @param {ListOutcome} entry */
  const row = ({ option, votes: own, seats, claims }) => {
    const whole = Number((inUnits(own) * BigInt(seatsOf(story))) / inUnits(votes));
    const rest = claims[whole];
    const extra = withTie(seats > whole ? shown(1) : "–", rest);
    return [
      asWritten(story.names[option]),
      claimFigure(claims[0]),
      shown(whole),
      rest ? claimFigure(rest) : "0",
      extra,
    ];
  };
  return {
    explanation: t("charts.lists.claims.remainders", { seats: seatsOf(story), votes }),
    columns: listColumns("exact", "whole", "remainder", "extra"),
    rows: lists.map(row),
  };
}

/** Draws the votes of each list's people, where voters could give them any. @param {ListStory} story */
export function peopleTables(story) {
  const { question, outcome } = story;
  if (!traitsOf(question.method).repeatsMarks) return nothing;
  const votes = new Map(outcome.rounds[0].standing.map((line) => [line.option, Number(line.votes)]));
  const votesFor = (/** @type {number} */ option) => votes.get(option) ?? 0;
  return byVotes(story).map((entry) => {
    const { name, candidates } = listsIn(question)[entry.option - question.options.length];
    const people = candidates.map((person) => question.options.indexOf(person));
    people.sort((first, second) => votesFor(second) - votesFor(first));
    const rows = people.map((person) => [personCell(story, entry, person), shown(votesFor(person))]);
    if (votes.has(entry.option)) rows.push([html`${t("charts.lists.own")}`, shown(votesFor(entry.option))]);
    return table({ caption: name, columns: columns("", t("charts.votes")), rows });
  });
}

/** @param {ListStory} story @param {ListOutcome} entry @param {number} person */
function personCell(story, entry, person) {
  const name = story.names[person];
  const hasSeat = seatingOf(story, entry)?.holders.includes(name);
  const hasWithdrawn = story.outcome.withdrawn?.options.includes(person);
  const departure = story.decision?.passed_over?.find((leaver) => leaver.name === name);
  if (departure) return viewOf(phrase(`decision.passed.${departure.reason}`, { name }));
  const note = hasSeat ? `✓ ${t("charts.bar.elected")}` : hasWithdrawn ? t("charts.lists.withdrew") : "";
  return html`${asWritten(name)} <span class="bar-note">${note}</span>`;
}
