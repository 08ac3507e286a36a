// Which rules and answers a method accepts. A voter needs this, and nothing of the count.

import { CONDITIONS, SEAT_RULES } from "./conditions.mjs";

export const NO_NUMBER = -1;
export const MOST_POINTS = 100;
export const MAX_OPTIONS = 200;
export const MAX_LIST_PEOPLE = 1000;

const isInt = Number.isSafeInteger;

/** Why the rules are not the method's: each is known, and is in its range [first, last], a truth value or passes its test. */
export function rulesFlaw(question, known) {
  for (const [rule, value] of Object.entries(question.rules)) {
    if (CONDITIONS.includes(rule) || SEAT_RULES.includes(rule)) continue;
    if (!Object.hasOwn(known, rule)) return `no rule ${rule}`;
    const allowed = known[rule];
    const fits =
      typeof allowed === "function"
        ? allowed(value, question)
        : allowed === "truth"
          ? typeof value === "boolean"
          : isInt(value) && allowed[0] <= value && value <= allowed[1];
    if (!fits) return `rule ${rule} is out of range`;
  }
  return "";
}

export const seatsRule = ({ options, declared }) => ({ seats: [1, options.length + declared.length] });

export function maxChoicesFlaw({ maxChoices }, limit) {
  return 1 <= maxChoices && maxChoices <= limit ? "" : "max_choices is out of range";
}

export const allOptionsFlaw = ({ maxChoices, options }) =>
  maxChoices === options.length ? "" : "max_choices is not the number of options";

export const lines = ({ options, writeIns }) => options.length + writeIns;

/** Whether the answer marks at most max_choices options, none twice. */
export function areMarks({ maxChoices, options }, answer) {
  const exists = (option) => 0 <= option && option < options.length;
  return answer.length <= maxChoices && answer.every(exists) && new Set(answer).size === answer.length;
}

export function longestMarks({ options, maxChoices }) {
  return options.map((_, number) => number).slice(-maxChoices);
}

/** Whether the answer is empty, or one number an option, from first to last or NO_NUMBER. */
export function areNumbers({ options }, answer, first, last) {
  const fits = (number) => number === NO_NUMBER || (first <= number && number <= last);
  return (answer.length === 0 || answer.length === options.length) && answer.every(fits);
}

export const longestNumbers = ({ options }, last) => options.map(() => widest(last));

/** The one of -1 and `number` with more digits, -1 of equal ones. */
export const widest = (number) => (String(number).length > 2 ? number : NO_NUMBER);
