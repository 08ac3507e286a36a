// @ts-check
// Keeps the check of a list up to date. A short list is checked at once, and a long one with pauses.

import { turns } from "../../lib/client/turns.mjs";
import { checkInSteps, checkList } from "../../lists/checking/check.mjs";
import { Unclear } from "../../lists/sheet.mjs";

/**
 * @import { CheckedList, Choices } from "../../lists/checking/check.mjs"
 * @import { Setting } from "../../lists/checking/entries.mjs"
 * @import { Source } from "../../lists/source.mjs"
 * @typedef {{source: Source | Unclear, choices: Choices, setting: Setting}} Input All that a check depends on.
 * @typedef {ReturnType<typeof checkInSteps>} Steps
 */

/** A shorter list is checked at once, because a notice would only flicker. */
const LONG_TEXT = 200_000;
const LONG_SHEET = 4000;
/** Lets the page say that it is working before the work begins. */
const DRAWING_MS = 30;

/**
 * The last check of each set of choices, so that a further screen need not check a long list again.
 * @type {WeakMap<Choices, {settingKey: string, result: CheckedList}>}
 */
const lastChecks = new WeakMap();

/** Returns the result of an earlier check of the same input, if there was one. @param {Input} input */
function knownResult({ source, choices, setting }) {
  const check = lastChecks.get(choices);
  const isCurrent = check?.settingKey === JSON.stringify(setting) && check.result.stages.source === source;
  return isCurrent ? check.result : undefined;
}

/** @param {Input} input @param {CheckedList} result */
function remember({ choices, setting }, result) {
  lastChecks.set(choices, { settingKey: JSON.stringify(setting), result });
}

/** Checks a list without a pause. @param {Input} input @param {CheckedList} [earlier] Its stages are used where they still hold. */
function checkAtOnce(input, earlier) {
  const result = knownResult(input) ?? checkList(input.source, input.choices, input.setting, earlier?.stages);
  remember(input, result);
  return result;
}

/** @param {Input["source"]} source */
function isLong(source) {
  if (source instanceof Map) return [...source.values()].some(({ rows }) => rows.length > LONG_SHEET);
  return !(source instanceof Unclear) && source.length > LONG_TEXT;
}

export class ListChecker {
  /** The check of a long list that is under way. @type {{steps: Steps, end: Promise<void>} | null} */
  #longCheck = null;
  #onResult;

  /** @param {Input} input It is checked at once. @param {() => void} onResult It is called when a long check ends. */
  constructor(input, onResult) {
    /** It is out of date while `isChecking`. @type {CheckedList} */
    this.result = checkAtOnce(input, lastChecks.get(input.choices)?.result);
    this.#onResult = onResult;
  }

  get isChecking() {
    return this.#longCheck !== null;
  }

  /** Waits until `result` follows from the latest input. */
  async checked() {
    while (this.#longCheck) await this.#longCheck.end;
  }

  /** Brings `result` up to date, or begins to if the list is long. An earlier check is abandoned. @param {Input} input */
  check(input) {
    if (knownResult(input) || !isLong(input.source)) {
      this.result = checkAtOnce(input, this.result);
      this.#longCheck = null;
      return;
    }
    const steps = checkInSteps(input.source, input.choices, input.setting, this.result.stages);
    this.#longCheck = { steps, end: this.#takeSteps(input, steps) };
  }

  /** @param {Input} input @param {Steps} steps */
  async #takeSteps(input, steps) {
    await new Promise((resolve) => setTimeout(resolve, DRAWING_MS));
    const turn = turns();
    while (this.#longCheck?.steps === steps) {
      const { done, value } = steps.next();
      if (done) {
        remember(input, value);
        this.result = value;
        this.#longCheck = null;
        return this.#onResult();
      }
      await turn();
    }
  }
}
