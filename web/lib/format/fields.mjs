// @ts-check
// The types that the fields of an event can have. Each one tests a value, and tells TypeScript what passes the test.

/**
 * @template T
 * @typedef {((value: any) => boolean) & {type?: [T]}} Field
 */

/** @param {number} [size] @returns {Field<Uint8Array>} */
export const bytes = (size) => (value) => value instanceof Uint8Array && (size === undefined || value.length === size);
/** @param {number} size @returns {Field<Uint8Array>} */
export const bytesUpTo = (size) => (value) => value instanceof Uint8Array && value.length <= size;
export const id = bytes(16);
export const hash = bytes(32);
export const rsa3072 = bytes(384);
export const blob = bytes();

/** From 2^53 on, an integer arrives as a BigInt: convert it before any arithmetic. @type {Field<number>} */
export const int = (value) => Number.isInteger(value) || typeof value === "bigint";
/** @param {number} least @param {number} limit The first number that is too large. @returns {Field<number>} */
export const range = (least, limit) => (value) => int(value) && value >= least && value < limit;
export const count = range(0, 2 ** 61);
export const positive = range(1, 2 ** 32);
export const uint32 = range(0, 2 ** 32);
export const moment = range(0, 2 ** 53);

/** @type {Field<string>} */
export const text = (value) => typeof value === "string";
/** @type {Field<string>} */
export const label = (value) => text(value) && !value.includes("\0") && [...value].length <= 384;
/** @type {Field<string>} */
export const essay = (value) => text(value) && !/(?!\n)\p{Cc}/u.test(value) && [...value].length <= 10_000;
/** @type {Field<string>} */
export const statement = (value) => essay(value) && [...value].length <= 1000;
/** @template {string} T @param {T[]} words @returns {Field<T>} */
export const oneOf = (words) => (value) => words.includes(value);
/** @type {Field<boolean>} */
export const truth = (value) => typeof value === "boolean";

/** @template T @param {Field<T>} item @returns {Field<T[]>} */
export const list =
  (item, limit = Infinity, least = 0) =>
  (value) =>
    Array.isArray(value) && value.length >= least && value.length <= limit && value.every(item);
/** @template A, B @param {Field<A>} first @param {Field<B>} second @returns {Field<[A, B]>} */
export const pair = (first, second) => (value) =>
  Array.isArray(value) && value.length === 2 && first(value[0]) && second(value[1]);
/** @template T @param {Field<T>} type @returns {Field<T | undefined>} */
export const optional = (type) => (value) => value === undefined || type(value);
