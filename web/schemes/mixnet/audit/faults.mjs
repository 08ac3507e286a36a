// @ts-check
// The faults that the cryptography names, as findings of an audit.

import { Violation } from "../../../lib/audit/book.mjs";
import { MixError } from "../group.mjs";

/** @type {Record<string, import("../../../lib/audit/life-cycle.mjs").Level>} All others are of the level "signatures". */
const LEVELS = { InvalidCeremony: "ballots", ShuffleProof: "count", DecryptionProof: "count" };

/** @param {string} fault */
export const levelOf = (fault) => LEVELS[fault] ?? "signatures";

/**
 * Runs a check, and throws a Violation in place of its MixError.
 * @template T @param {string} subject What is checked. @param {() => T | Promise<T>} check
 */
export async function checked(subject, check) {
  try {
    return await check();
  } catch (error) {
    throw error instanceof MixError ? new Violation(levelOf(error.fault), error.fault, subject) : error;
  }
}

/**
 * Lets a rule check an event, and a later change use the result without checking it again.
 * @template {{event: object}} S @template T @param {(step: S) => Promise<T>} check @returns {(step: S) => Promise<T>}
 */
export function oncePerEvent(check) {
  const results = new WeakMap();
  return (step) => results.get(step.event) ?? results.set(step.event, check(step)).get(step.event);
}
