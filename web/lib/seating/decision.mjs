// @ts-check
// From the count to the decision: who holds each office, and which motions stand (docs/protocol/seating.md).

import { traitsOf } from "../counting/traits.mjs";
import { CURRENT } from "./editions.mjs";
import { decideElection as byFirstEdition } from "./first-edition/decision.mjs";
import { ListOffice } from "./list-office.mjs";
import { ElectedOffice } from "./office.mjs";
import { NO_OTHER_OFFICES, Scenarios } from "./other-offices.mjs";
import { Resolution } from "./resolution.mjs";
import { within } from "./ties.mjs";

/**
 * @import { OneOffice } from "../definitions/one-office.mjs"
 * @import { Contest } from "./contest.mjs"
 * @typedef {import("./decision-types.mjs").Decision} Decision
 * @typedef {import("./decision-types.mjs").LaterRound} LaterRound
 * @typedef {import("./decision-types.mjs").Ruling} Ruling
 * @typedef {import("./decision-types.mjs").Step} Step
 * @typedef {ElectedOffice | ListOffice | Resolution} Matter
 */

/**
 * One for each question. Throws BallotsNeeded.
 * @param {Contest[]} contests @param {Step[]} steps Those in force, in the order of the log.
 * @param {OneOffice} oneOffice @param {{edition?: number}} options
 * @returns {Decision[]}
 */
export function decideElection(contests, steps = [], oneOffice = false, { edition = CURRENT } = {}) {
  const hasLists = contests.some(({ question }) => traitsOf(question.method).hasLists);
  if (edition === 1 && !hasLists) return byFirstEdition(contests, steps, oneOffice);
  const matters = contests.map(matterOf);
  const ruled = new Set();
  fill(matters, oneOffice);
  for (const step of steps) {
    const before = matters.map(({ standing }) => standing);
    if ("question" in step) apply(matters[step.question], step);
    else matters.push(matterOf(step.contest));
    fill(matters, oneOffice);
    for (const [at, { standing }] of matters.entries()) if ("kind" in step && standing !== before[at]) ruled.add(at);
  }
  return matters.map((matter, at) => ({ ...matter.decision(), by_ruling: ruled.has(at) }));
}

/** @param {Contest} contest */
function matterOf(contest) {
  const { isMotion, hasLists } = traitsOf(contest.question.method);
  if (isMotion) return new Resolution(contest);
  return hasLists ? new ListOffice(contest) : new ElectedOffice(contest);
}

/** @param {Matter} matter @param {Step} step */
function apply(matter, step) {
  if ("contest" in step) matter.addRound(step.contest);
  else if ("name" in step) matter.depart({ name: step.name, reason: "withdrawn", detail: "" });
  else if (step.kind === "tie") matter.decideTie(step);
  else if (step.kind === "accepted") matter.accepted.push(...within(step.candidates, matter.holders));
  else if (step.kind === "conceded") matter.concede(step.candidates[0]);
  else matter.depart({ name: step.candidates[0], reason: step.kind, detail: "" }, step.new_vote);
}

/**
 * In ballot order, and again if somebody was seated, since she is then no longer available for an earlier office.
 * @param {Matter[]} matters @param {OneOffice} oneOffice
 */
function fill(matters, oneOffice, again = false) {
  const seated = () => JSON.stringify(matters.map(({ holders }) => holders));
  const before = seated();
  const scenarios = new Scenarios(oneOffice);
  for (const matter of matters) if (matter.isAboutThings) matter.fill(NO_OTHER_OFFICES, again);
  const offices = matters.filter(({ isAboutThings }) => !isAboutThings);
  for (const [at, matter] of offices.entries()) {
    const later = offices.slice(at + 1);
    const held = new Map(
      later.flatMap(({ holders, title }) => scenarios.people(holders).map((person) => [person, title])),
    );
    matter.fill(scenarios.seenBy(matter.names, held), again);
    const standing = later.flatMap(({ names }) => scenarios.people(names));
    if (standing.length) scenarios.add(matter, standing);
  }
  if (seated() !== before) fill(matters, oneOffice, true);
}
