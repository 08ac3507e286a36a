// @ts-check
// Turnout over time.

import { percent } from "../../lib/counting/percent.mjs";
import { locale, t } from "../i18n.mjs";
import { html, nothing } from "../vendor/lit-html.js";
import { figure, perCent } from "./words.mjs";

/** @typedef {{at: string, cast: number}} Point */

/**
 * How the votes came in.
 * @param {{points: Point[], roll: number, onPaper?: number, inMeeting?: boolean}} turnout `points` in order of their
 *   time. The curve leaves out those who voted `onPaper`.
 */
export function turnoutView({ points, roll, onPaper = 0, inMeeting = false }) {
  const cast = (points.at(-1)?.cast ?? 0) + onPaper;
  const share = perCent(percent(cast, roll) ?? 0);
  const sentence = t("charts.turnout.sum", { count: cast, roll, share });
  return html`<figure class="turnout"><figcaption>${sentence}${onPaper ? html`<br />${t(inMeeting ? "charts.paper.label" : "charts.paper.only")}: ${figure(onPaper)}` : nothing}</figcaption>${points.length > 1 ? curve(points, roll) : nothing}</figure>`;
}

/** Its full height is the whole roll. @param {Point[]} points @param {number} roll */
function curve(points, roll) {
  const end = points[points.length - 1];
  const [first, last] = [points[0], end].map(({ at }) => Date.parse(at));
  /** @param {Point} point */
  const place = ({ at, cast }) => [
    (1000 * (Date.parse(at) - first)) / (last - first || 1),
    100 - (100 * cast) / Math.max(1, roll, end.cast),
  ];
  // A step for each: votes are whole.
  const path = points
    .map(place)
    .map(([x, y], at) => (at ? `H${x} V${y}` : `M${x} ${y}`))
    .join(" ");
  /** @param {Point} point */
  const when = ({ at }) => new Date(at).toLocaleString(locale(), { dateStyle: "medium", timeStyle: "short" });
  return html`
    <svg viewBox="0 0 1000 100" preserveAspectRatio="none" aria-hidden="true">
      <rect width="1000" height="100" class="track" /><path d="${path} V100 H0 Z" class="area" /><path d=${path} class="line" />
    </svg>
    <p class="axis"><span>${when(points[0])}</span><span>${when(end)}</span></p>
  `;
}
