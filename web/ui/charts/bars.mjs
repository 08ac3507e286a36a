// The pictures of a result as they stand in a page: lists whose bars are drawn, so that they can be read out, too.

import { forUnit } from "../../lib/statements/names.mjs";
import { asWritten } from "../components.mjs";
import { parts as messageParts, t } from "../i18n.mjs";
import { html, nothing, svg } from "../vendor/lit-html.js";
import { duels } from "./story.mjs";
import { figure, perCent } from "./words.mjs";

const share = (part, whole) => `${whole ? Math.min(100, (100 * part) / whole) : 0}%`;

/** A line of a picture: whom, how many, and the bar. `parts` are [value, class] from the start; `goal` draws a mark. */
function line({ name, note = "", figures, parts, most, goal = 0, kind = "" }) {
  let at = 0;
  const piece = ([value, look]) => {
    const start = at;
    at += value;
    return svg`<rect x=${share(start, most)} width=${share(value, most)} height="100%" class=${look} />`;
  };
  const mark = goal
    ? svg`<line x1=${share(goal, most)} x2=${share(goal, most)} y1="-35%" y2="135%" class="goal" />`
    : nothing;
  return html`
    <li class=${kind}>
      <span class="bar-name">${asWritten(name)}${note ? html` <span class="bar-note">${note}</span>` : nothing}</span>
      <span class="bar-figure">${figures}</span>
      <svg class="bar" aria-hidden="true"><rect width="100%" height="100%" class="track" />${parts.map(piece)}${mark}</svg>
    </li>
  `;
}

/** Who has what share of the round's whole. In a later round what was won in it is lighter. Votes that
 * no longer count have a bar too. */
export function votesPicture({ bars, threshold, exhausted, whole: most, digits, isMotion = false }) {
  const bar = ({ option, name, votes, had, percent, fate }) => {
    const gained = votes - had;
    // Rounding must not lift anybody to the line.
    const own = votes < threshold && figure(votes, digits) === figure(threshold, digits) ? 9 : digits;
    const figures = html`${gained ? html`<small>+${figure(gained, digits)}</small> ` : nothing}${figure(votes, own)} <small class="per-cent">${perCent(percent)}</small>`;
    const parts = [
      [had, "had"],
      [gained, "gained"],
    ];
    return line({
      name,
      note: fate && t(`charts.bar.${fate}`),
      figures,
      parts,
      most,
      goal: percent === null || (isMotion && option) ? 0 : threshold,
      kind: fate,
    });
  };
  const rest = { name: t("charts.none"), figures: figure(exhausted, digits), parts: [[exhausted, "against"]], most };
  return html`<ol class="bars">${bars.map(bar)}${exhausted ? line(rest) : nothing}</ol>`;
}

/** What grades everybody was given, the best first, and the middle of the voters. */
export function gradesPicture({ question, result, order, names, decision, annulled, hasShares }) {
  const { grades, majority, winners } = result;
  const most = grades[order[0]].reduce((total, votes) => total + votes, 0);
  const bar = (number) => {
    const parts = grades[number].map((votes, grade) => [votes, `grade ${tone(question, grade)}`]);
    const own = { name: names[number], figures: question.grades[majority[number]?.grade] ?? "–" };
    const isElected = decision ? decision.seats.some(({ name }) => name === names[number]) : winners.includes(number);
    const kind = isElected && !annulled ? "elected" : "";
    return line({ ...own, note: kind && t("charts.bar.elected"), parts, most, goal: most / 2, kind });
  };
  const key = (name, grade) =>
    html`<li><svg aria-hidden="true"><rect width="100%" height="100%" class="grade ${tone(question, grade)}" /></svg>${name}</li>`;
  return html`
    <ul class="key">${question.grades.map(key)}</ul>
    <ol class="bars">${order.map(bar)}</ol>
    <p class="hint">${t(forUnit("charts.middle", hasShares))}</p>
  `;
}

const TONES = 7;

/** One of a few shades, the strongest for the best grade. */
const tone = ({ grades }, grade) => `tone-${Math.round((grade * (TONES - 1)) / Math.max(1, grades.length - 1))}`;

/** The winner beside each of the others: how many prefer whom. */
export function duelsPicture({ question, result, names, order, decision = null, hasShares = false }) {
  const winner = order.find((option) => decision?.seats.some(({ name }) => name === names[option])) ?? order[0];
  const bar = ({ name, votes, against }) => {
    const figures = `${figure(votes, result.decimals)} : ${figure(against, result.decimals)}`;
    return line({
      name,
      figures,
      parts: [
        [votes, "had"],
        [against, "against"],
      ],
      most: votes + against,
      goal: (votes + against) / 2,
    });
  };
  return html`
    <h3>${messageParts("charts.duel", { name: asWritten(names[winner]) })}</h3>
    <ol class="bars">${duels(question, result, winner).map(bar)}</ol>
    <p class="hint">${messageParts(forUnit("charts.duel.how", hasShares), { name: asWritten(names[winner]) })}</p>
  `;
}
