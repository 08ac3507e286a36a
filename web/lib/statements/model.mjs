// @ts-check
// What a statement is made of. `ballot/reports/statements/model.py` explains the roles, topics and values.

/**
 * @import { Schemas } from "#api"
 * @typedef {{type: "phrase", key: string, values: Values}} Phrase
 * @typedef {{type: "list", items: Value[], separator: string}} Enumeration
 * @typedef {string | number | Phrase | Enumeration | Schemas["Percentage"] | Schemas["RequiredShare"] | Schemas["RuleList"]
 *   | Schemas["PointInTime"]} Value
 * @typedef {{[name: string]: Value}} Values
 * @typedef {Schemas["StatementView"]["role"]} Role
 * @typedef {Schemas["StatementView"]["topic"]} Topic
 * @typedef {{role: Role, topic: Topic, key: string, values: Values, more: Phrase[], round: number}} Statement
 */

/** @param {string} key @param {Values} values @returns {Phrase} */
export const phrase = (key, values = {}) => ({ type: "phrase", key, values });

/** Enumerates the items, with semicolons in place of commas if a name has one. @param {Value[]} items @returns {Enumeration} */
export function listed(items, separator = "") {
  const hasComma = items.some((item) => typeof item === "string" && item.includes(","));
  return { type: "list", items, separator: hasComma && ["", ", "].includes(separator) ? "; " : separator };
}

/** @param {number} percent @returns {Value} */
export const percentage = (percent) => ({ type: "percent", percent });

/** @param {string} rule @returns {Value} */
export const requiredShare = (rule) => ({ type: "share", rule });

/** @param {Role} role @param {Topic} topic @param {Phrase[]} phrases @returns {Statement} */
export function state(role, topic, ...phrases) {
  const [{ key, values }, ...more] = phrases;
  return { role, topic, key, values, more, round: 0 };
}

/** Those with any of these roles or topics. @param {Statement[]} statements @param {(Role | Topic)[]} kinds */
export const only = (statements, ...kinds) =>
  statements.filter(({ role, topic }) => kinds.includes(role) || kinds.includes(topic));

/** @param {Statement[]} statements @param {(Role | Topic)[]} kinds */
export const without = (statements, ...kinds) =>
  statements.filter(({ role, topic }) => !kinds.includes(role) && !kinds.includes(topic));

/** The verdict, in the form that gives the winner's lead if there is one. @param {Statement[]} statements */
export const headline = (statements) => only(statements, "lead")[0] ?? only(statements, "verdict")[0];

/** Joins each heading to the next statement with a dash, for a text that has no lines. @param {Statement[]} statements */
export function withInlineHeadings(statements) {
  return statements.flatMap((statement, at) => {
    const heading = statements[at - 1];
    if (statement.topic === "heading") return [];
    if (heading?.topic !== "heading") return [statement];
    const values = { label: phrase(heading.key, heading.values), figures: phrase(statement.key, statement.values) };
    return [{ ...statement, key: "charts.standing", values }];
  });
}

/** Joins the reason for each departure to the sentence that tells of it. @param {Statement[]} statements */
export function withInlineReasons(statements) {
  /** @type {Statement[]} */
  const merged = [];
  const places = new Map();
  for (const statement of statements) {
    const { topic, key, values } = statement;
    if (topic === "decision" && key.startsWith("decision.passed.")) places.set(values.name, merged.length);
    const place = key === "ruling.reason" ? places.get(values.name) : undefined;
    if (place === undefined) merged.push(statement);
    else merged[place] = { ...merged[place], more: [phrase("charts.annulled.reason", values)] };
  }
  return merged;
}
