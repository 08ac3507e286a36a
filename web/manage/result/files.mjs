// The result for a spreadsheet.

import { blankMeansAbstain } from "../../lib/counting/conditions.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { leftBlank } from "../../lib/statements/count.mjs";
import { positionsOf } from "../../lib/statements/index.mjs";
import { headline, without } from "../../lib/statements/model.mjs";
import { idle } from "../../ui/charts/story.mjs";
import { textOf } from "../../ui/charts/wording.mjs";
import { storiesOf } from "../../ui/charts.mjs";
import { t } from "../../ui/i18n.mjs";
import { sheet } from "./sheet.mjs";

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

/** The same rows as `ballot organiser results --csv` has, in the reader's language. */
export function resultSheet(results) {
  const rows = storiesOf(results).flatMap((story) =>
    rowsOf(story).map((row) => ({ question: story.question.text, ...row })),
  );
  for (const { position, names, statements } of positionsOf(results)) {
    const shared = { question: position, note: noteOf(statements) };
    if (results.annulled || !names.length) rows.push(shared);
    else rows.push(...names.map((option) => ({ ...shared, option, elected: t("yes") })));
  }
  return sheet([COLUMNS.map(heading), ...rows.map((row) => COLUMNS.map((name) => row[name]))]);
}

/** The result in words, without the marks that isolate a name from the direction of its sentence. */
function noteOf(statements) {
  const details = without(statements, "verdict", "lead", "votes", "paper", "turnout");
  return textOf(headline(statements), ...details).replace(/[\u2068\u2069]/g, "");
}

/** Where the decision differs from the count, those who hold the seats come first, and only they are elected. */
function rowsOf(story) {
  const { outcome, result, decision } = story;
  const seats = decision?.differs ? decision.seats : [];
  const written = ({ name, votes }) => ({ option: name, votes, note: t("sheet.written") });
  const blank = leftBlank(story);
  return [
    ...seats.map(({ name, term }) => ({ option: name, elected: t("yes"), note: term })),
    ...outcome.rounds.flatMap((round) => roundRows(story, round)),
    { votes: blank, note: t(blankMeansAbstain(story.question) ? "charts.abstain" : "sheet.blank") },
    ...(blank === outcome.blank ? [] : [{ votes: outcome.withdrawn.votes, note: t("minutes.withdrawn") }]),
    ...(result.write_ins?.listed ?? []).map(written),
    { note: noteOf(story.statements) },
  ];
}

function roundRows({ question, result, names, decision, annulled }, { round, unit, whole, standing }) {
  const grade = result.grades ? t("sheet.grade", { grade: question.grades[round - 1] }) : "";
  const line = ({ option, votes, percent, fate }) => ({
    ...{ round, option: names[option], [unit]: votes, percent: percent?.toFixed(1), of: percent === null ? "" : whole },
    elected: fate === "elected" && !decision?.differs && !annulled ? t("yes") : "",
    note: fate === "out" ? t("charts.bar.out") : grade,
  });
  const unused = idle(result.rounds[round - 1]);
  return [
    ...standing.map(line),
    ...(unused
      ? [{ round, votes: unused, note: t(traitsOf(result.method).hasFinalists ? "charts.level" : "charts.idle") }]
      : []),
  ];
}
