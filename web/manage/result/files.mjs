// The result for a spreadsheet.

import { blankMeansAbstain } from "../../lib/counting/conditions.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { leftBlank } from "../../lib/statements/count.mjs";
import { positionsOf } from "../../lib/statements/index.mjs";
import { allVotes, byVotes } from "../../lib/statements/lists.mjs";
import { headline, withInlineHeadings, without } from "../../lib/statements/model.mjs";
import { listsIn } from "../../lib/statements/names.mjs";
import { decisionOf } from "../../lib/statements/record.mjs";
import { storiesOf } from "../../ui/charts/card.mjs";
import { idle } from "../../ui/charts/story.mjs";
import { textOf } from "../../ui/charts/wording.mjs";
import { t } from "../../ui/i18n.mjs";
import { sheet } from "../parts/sheet.mjs";

const COLUMNS = [
  "question",
  "round",
  "option",
  "votes",
  "elected",
  "percent",
  "of",
  "points",
  "options_beaten",
  "note",
];

const heading = (column) => t(column === "points" ? "charts.points" : `sheet.${column}`);

/** The same rows as `ballot organiser results --csv --all-counts` has, in the reader's language. */
export function resultSheet(results) {
  const rows = storiesOf(results).flatMap((story, number) => {
    const seats = results.annulled ? [] : decisionOf(results, number).seats;
    return rowsOf(story, seats).map((row) => ({ question: story.question.text, ...row }));
  });
  for (const { position, names, statements } of positionsOf(results)) {
    const shared = { question: position, note: noteOf(statements) };
    if (results.annulled || !names.length) rows.push(shared);
    else rows.push(...names.map((option) => ({ ...shared, option, elected: t("yes") })));
  }
  return sheet([COLUMNS.map(heading), ...rows.map((row) => COLUMNS.map((name) => row[name]))]);
}

/** The result in words. */
function noteOf(statements) {
  const details = without(statements, "verdict", "lead", "votes", "paper", "turnout", "caption");
  return withoutMarks(textOf(headline(statements), ...withInlineHeadings(details)));
}

/** Removes the marks that isolate a name from the direction of its sentence. */
const withoutMarks = (text) => text.replace(/[\u2068\u2069]/g, "");

/** Only those who hold the `seats` are elected. They come first, unless they are exactly the winners of the count. */
function rowsOf(story, seats) {
  const winners = story.outcome.winners.map((option) => story.names[option]);
  const countStands =
    !story.outcome.lists && seats.length === winners.length && seats.every(({ name }) => winners.includes(name));
  const furtherRows = (count) => {
    const question = `${story.question.text} – ${withoutMarks(count.label)}`;
    return countRows(count, false).map((row) => ({ ...row, question }));
  };
  return [
    ...(countStands ? [] : seats).map(({ name, term }) => ({
      option: name,
      elected: t("yes"),
      note: term ?? listOf(story.question, name),
    })),
    ...byVotes(story).map((entry) => listRow(story, entry)),
    ...countRows(story, countStands),
    ...story.further.flatMap(furtherRows),
    { note: noteOf(story.statements) },
  ];
}

/** Returns the name of a person's list, in an election that has lists. */
const listOf = (question, person) => listsIn(question).find(({ candidates }) => candidates.includes(person))?.name;

function listRow(story, { option, votes, percent }) {
  const seating = story.decision?.lists[option - story.question.options.length];
  const note = [t("charts.lists.list"), ...(seating ? [t("rounds.rule.seats", { number: seating.seats })] : [])];
  const share = percent === null ? {} : { percent: percent.toFixed(1), of: allVotes(story) };
  return { option: story.names[option], votes, ...share, note: note.join(", ") };
}

function countRows(story, countStands) {
  const { outcome, result } = story;
  const written = ({ name, votes }) => ({ option: name, votes, note: t("sheet.written") });
  const blank = leftBlank(story);
  return [
    ...outcome.rounds.flatMap((round) => roundRows(story, round, countStands)),
    { votes: blank, note: t(blankMeansAbstain(story.question) ? "charts.abstain" : "sheet.blank") },
    ...(blank === outcome.blank ? [] : [{ votes: outcome.withdrawn.votes, note: t("minutes.withdrawn") }]),
    ...(result.write_ins?.listed ?? []).map(written),
  ];
}

function roundRows({ question, result, names }, { round, unit, whole, standing }, countStands) {
  const grade = result.grades ? t("sheet.grade", { grade: question.grades[round - 1] }) : "";
  const { marking, hasLists } = traitsOf(question.method);
  if (marking === "list") return []; // The votes of closed lists have their own rows already.
  const remark = (option) =>
    hasLists && option >= question.options.length ? t("charts.lists.own") : (listOf(question, names[option]) ?? grade);
  const line = ({ option, votes, percent, fate }) => ({
    ...{ round, option: names[option], [unit]: votes, percent: percent?.toFixed(1), of: percent === null ? "" : whole },
    elected: fate === "elected" && countStands ? t("yes") : "",
    note: fate === "out" ? t("charts.bar.out") : remark(option),
  });
  const unused = idle(result.rounds[round - 1]);
  return [
    ...standing.map(line),
    ...(unused
      ? [{ round, votes: unused, note: t(traitsOf(result.method).hasFinalists ? "charts.level" : "charts.idle") }]
      : []),
  ];
}
