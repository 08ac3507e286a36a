// @ts-check
// Tellers send their counts to the chair, who compares them, and takes one or their sum into the form that is recorded.

import { api } from "../../ui/api.mjs";
import { asWritten, button, notice, table } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { ballotLine, markName, pileName } from "../paper/summary.mjs";
import { cellOf, marksOf, takesTotals } from "../paper/typing.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { PaperForm, Part } from "../paper/form.mjs"
 * @typedef {Schemas["PileCount"]} Count
 * @typedef {Record<string, Count>} Counts By the id of a part.
 * @typedef {{name: string, counts: Counts}} Report
 */

/** @param {PaperForm} form */
const partsOf = (form) => form.piles.flatMap((pile) => form.partsOf(pile));

/** @param {PaperForm} form @returns {`/api/elections/${string}/paper/counts`} */
const pathOf = ({ votes }) => `/api/elections/${votes.election.id}/paper/counts`;

/** A teller gets only their own. @param {PaperForm} form */
export const readReports = async (form) => /** @type {Report[]} */ ((await api.get(pathOf(form))).reports);

/** What is typed, without the hands that all devices have already. @param {PaperForm} form @returns {Counts} */
function typedCounts(form) {
  const entries = partsOf(form).flatMap(({ id, question, typed: { cells, ballots, names, noted } }) => {
    const filled = Object.entries(takesTotals(question) ? cells : {}).filter(([, text]) => text.trim());
    const totals = Object.fromEntries(
      filled.map(([cell, text]) => [cell, /^\s*\d{1,6}\s*$/.test(text) ? Number(text) : Number.NaN]),
    );
    return (filled.length || ballots.length) && noted !== JSON.stringify(cells)
      ? [[id, { totals, ballots, names }]]
      : [];
  });
  return Object.fromEntries(entries);
}

/** For a teller. The count may be of a part of the room. @param {PaperForm} form @param {Report[]} sent @param {import("./controls.mjs").Controls} controls */
export function sendingView(form, [sent], controls) {
  const counts = typedCounts(form);
  if (JSON.stringify(sent?.counts) === JSON.stringify(counts)) return notice({ kind: "good", text: t("teller.sent") });
  const onClick = () => {
    for (const [id, { totals }] of Object.entries(counts))
      for (const cell in totals)
        if (Number.isNaN(totals[cell])) return form.desk.refuse(`${id}-${cell}`, t("paper.fault.number"));
    if (!sent && !Object.keys(counts).length) return form.desk.refuse("", t("teller.empty"));
    return controls.run(() => api.put(pathOf(form), { counts }));
  };
  return html`<div class="actions">${button(t("teller.send"), { kind: "main", onClick })}</div>`;
}

/** Two tellers who saw the same member's hand do not make it two. @param {Part} part @param {Report[]} reports @returns {Count | undefined} */
function sumOf({ id, pile }, reports) {
  const counts = reports.flatMap((report) => report.counts[id] ?? []);
  if (!counts.length || (pile.voters.length === 1 && new Set(counts.map((count) => JSON.stringify(count))).size === 1))
    return counts[0];
  /** @type {Count["totals"]} */
  const totals = {};
  for (const [cell, number] of counts.flatMap((count) => Object.entries(count.totals)))
    totals[cell] = (totals[cell] ?? 0) + number;
  return {
    totals,
    ballots: counts.flatMap(({ ballots }) => ballots),
    names: [...new Set(counts.flatMap(({ names }) => names))],
  };
}

/** The answers of a count in words, each with how often it was given. @param {Part} part @param {Count} count @returns {[string, number][]} */
function answersIn({ question }, { totals, ballots, names }) {
  const marks = marksOf(question, { cells: {}, ballots: [], names }).map((mark) => [
    cellOf(mark),
    markName(question, mark),
  ]);
  const cells = [...marks, ["blank", t("paper.blank")], ["spoilt", t("paper.spoilt")]].filter(([cell]) => totals[cell]);
  return [
    ...cells.map(([cell, label]) => [label, totals[cell]]),
    ...ballots.map((ballot) => [ballotLine(question, ballot), 1]),
  ].map(([label, number]) => [String(label), Number(number)]);
}

/** For the chair. @param {PaperForm} form @param {Report[]} reports */
export function comparisonView(form, reports) {
  if (!reports.length) return nothing;
  const parts = partsOf(form);
  const sum = Object.fromEntries(parts.map((part) => [part.id, sumOf(part, reports)]));
  const columns = [...reports, ...(reports.length > 1 ? [{ name: t("tellers.sum"), counts: sum }] : [])];
  /** @type {Map<string, number[]>} */
  const rows = new Map();
  for (const part of parts) {
    const context = [
      form.piles.length > 1 && pileName(/** @type {Schemas["PaperVoterView"][]} */ (part.pile.voters), true),
      form.votes.questions.length > 1 && part.question.text,
    ];
    for (const [at, { counts }] of columns.entries())
      for (const [answer, number] of answersIn(part, counts[part.id] ?? { totals: {}, ballots: [], names: [] })) {
        const label = [...context, answer].filter(Boolean).join(": ");
        const figures = rows.get(label) ?? columns.map(() => 0);
        figures[at] += number;
        rows.set(label, figures);
      }
  }
  const differ = [...rows.values()].some((figures) => new Set(figures.slice(0, reports.length)).size > 1);
  /** @param {{name: string, counts: Partial<Counts>}} column */
  const offer = ({ name, counts }) => {
    const onClick = () => {
      form.desk.problem = null;
      for (const part of parts.filter(({ id }) => sum[id])) {
        const { totals = {}, ballots = [], names = [] } = counts[part.id] ?? {};
        const cells = Object.fromEntries(Object.entries(totals).map(([cell, number]) => [cell, String(number)]));
        form.change(part, { cells, ballots, names });
      }
    };
    return button(counts === sum ? t("tellers.use.sum") : t("tellers.use", { name }), { onClick });
  };
  const head = [{ label: t("paper.answer") }, ...columns.map(({ name }) => ({ label: name, number: true }))];
  return html`<div id="teller-counts">
    ${table({ caption: t("tellers.counts"), columns: head, rows: [...rows].map(([label, figures]) => [asWritten(label), ...figures]) })}
    ${reports.length > 1 ? notice({ kind: differ ? "warn" : "info", text: t(differ ? "tellers.differ" : "tellers.same") }) : nothing}
    <p class="actions">${columns.map(offer)}</p></div>`;
}
