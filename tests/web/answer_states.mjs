// Prints what a holder's phone makes of members' answers to one ballot when another is put to the vote.
// Its input lists such cases. A candidate's id is the first letter of the name.

import { readFileSync } from "node:fs";
import { maxPoints } from "../../web/lib/answer-state.mjs";
import { readQuestion } from "../../web/lib/definitions/definition.mjs";
import { departures, fillIn, groupsOf, handTotals, planOf, proxyBallots } from "../../web/lib/directed-ballots.mjs";
import { base64url } from "../../web/lib/format/bytes.mjs";
import { contestWordingHash, marksOf } from "../../web/lib/format/proxy.mjs";

const idsOf = ({ candidates }) => candidates.map(([letter]) => letter);

function outcomeOf({ before, now, answers, round = 1, withdrawn = [], cast = [], choices = [] }) {
  const original = readQuestion(before);
  const question = readQuestion(now);
  const wording = base64url(contestWordingHash({}, original, idsOf(original)));
  const form = (answer) => ({
    contest: "board",
    wording,
    marks: marksOf(original, idsOf(original), answer),
    subject: original.text,
    method: original.method,
    grades: original.grades,
    max_points: maxPoints(original),
    seats: 1,
    round: 1,
    candidates: idsOf(original),
  });
  // The servers claim that nothing has changed, so only the definition can tell.
  /** @type {any} */
  const contest = { id: "board", vote: "vote", question: 0, ballot: before, wording, round, motions: ["ida"] };
  contest.candidates = idsOf(question);
  const isMotion = question.method === "motion";
  /** @type {any[]} */
  const motions = isMotion
    ? [{ id: "ida", vote: "vote", question: 0, contest: "board", candidate: { name: "Ida" } }]
    : [];
  if (isMotion) Object.assign(contest, { question: null, ballot: null });
  const definition = { questions: [question], first_round: round > 1 ? "first" : undefined };
  const members = answers.map((_, id) => ({ id, weight: 1, group: "" }));
  /** @returns {any} */
  const proxyOf = (id) => ({ directions: { answers: choices, contest_answers: [form(answers[id])] } });
  const firstRound = { ...contest, vote: "first", round: 1, description: "", candidates: idsOf(original) };
  const contests = round > 1 ? [firstRound, contest] : [contest];
  const ballots = proxyBallots({ id: "vote", definition, withdrawn: [withdrawn] }, motions, members, proxyOf, contests);
  const decisions = (follows, separates) => planOf(groupsOf(ballots), { follows, separates }).decisions.length;
  return {
    filled: ballots.map((ballot) => fillIn(definition, ballot)[0]),
    advice: ballots.flatMap(({ directions }) =>
      directions.filter(({ isAdvice }) => isAdvice).map(({ onBallot }) => onBallot),
    ),
    departs: ballots.map((ballot) => departures(definition, ballot, [cast]).length > 0),
    hands: handTotals(definition, ballots, 0)[0]?.hands ?? {},
    decisions: { usual: decisions(false, false), following: decisions(true, false), separate: decisions(false, true) },
  };
}

for (const each of JSON.parse(readFileSync(0, "utf8"))) console.log(JSON.stringify(outcomeOf(each)));
