// @ts-check
// An election of people on the simple form: the candidates, the number of seats, and how people answer.

import { field } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { byMethod, seatsOf, WAYS } from "../questions/methods.mjs";
import { optionLines } from "../questions/options.mjs";

const SEATS_OFFERED = 20;

/** A ranking stays a ranking, and ticks stay ticks. @param {any} question @param {number} count */
function withSeats(question, count) {
  const { seats, ...rules } = question.rules;
  const kind = count > 1 ? "several" : "one";
  const changed = { ...question, kind, rules: count > 1 ? { ...rules, seats: count } : rules };
  if (kind === question.kind) return changed;
  const isRanked = ["irv", "stv", "meek", "borda"].includes(question.method);
  const methods = isRanked ? { one: "irv", several: "stv" } : { one: "plurality", several: "approval" };
  return byMethod(changed, methods[kind], []);
}

/**
 * @param {any} question @param {number} number @param {(changes: object) => void} change
 * @param {import("../desk.mjs").Desk} desk
 */
export function candidateFields(question, number, change, desk) {
  const counts = Array.from({ length: Math.max(SEATS_OFFERED, seatsOf(question)) }, (_, at) => String(at + 1));
  const seats = field({
    ...{ name: `seats-${number}`, label: t("kind.seats"), value: String(seatsOf(question)) },
    options: counts.map((count) => [count, count]),
    onInput: (count) => change(withSeats(question, Number(count))),
  });
  const methods = new Set([...(question.kind === "one" ? WAYS.one : WAYS.several), question.method]);
  const method = field({
    ...{ name: `way-${number}`, label: t("way"), value: question.method, hint: t(`way.${question.method}.count`) },
    options: [...methods].map((name) => [name, t(`way.${name}`)]),
    onInput: (name) => change(byMethod(question, name, [])),
  });
  return html`<div class="halves">${optionLines(question, number, change, desk)}<div>${seats}${method}</div></div>`;
}
