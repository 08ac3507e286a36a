// @ts-check
// What the common part of a definition and each scheme's part are checked with.

export const MAX_NAME = 200;

export class DefinitionError extends Error {}

/** @param {unknown} holds @param {string} reason */
export function demand(holds, reason) {
  if (!holds) throw new DefinitionError(reason);
}

export const isInt = Number.isSafeInteger;
/** @param {unknown} value */
export const isText = (value) => typeof value === "string";
/** @param {unknown} value */
export const isObject = (value) => typeof value === "object" && value !== null && !Array.isArray(value);
/** @param {any} value @param {number} size In bytes. */
export const isHex = (value, size) => isText(value) && value.length === 2 * size && /^[0-9a-f]*$/.test(value);
/** @param {any} value @param {string[]} names */
export const hasExactly = (value, names) =>
  isObject(value) && Object.keys(value).length === names.length && names.every((name) => Object.hasOwn(value, name));
