// @ts-check
// How an event is read from an entry.

import { ACCOUNT_KINDS, KINDS, MEANINGS } from "../../schemes/events.mjs";
import { equal } from "../format/bytes.mjs";
import { bytesUpTo, id, optional } from "../format/fields.mjs";
import { labelsOf } from "../format/labels.mjs";
import { UnpackError, unpack } from "../format/msgpack.mjs";
import { NEWER } from "../format/newer.mjs";

/** @import { Field } from "../format/fields.mjs" */

export class EventError extends Error {}
export class UnknownKind extends Error {}

export { KINDS };

/** The fields that any event may have. */
const SHARED_FIELDS = { command: optional(bytesUpTo(64)), actor: optional(id) };

/** @typedef {keyof typeof KINDS} Kind */
/**
 * @template Fields
 * @typedef {{[Name in keyof Fields]: Fields[Name] extends Field<infer T> ? T : never}} Values
 */
/**
 * @template {Kind} K
 * @typedef {K extends Kind ? Values<(typeof KINDS)[K] & typeof SHARED_FIELDS> : never} Event
 */

/**
 * Names what the entry records, if that is not what its kind says. It reads only the signed header.
 * @param {{kind: string, digest: Uint8Array}} entry `digest` commits to the private part, and is empty without one.
 * @returns {import("#api").Schemas["LedgerEvent"]["meaning"]}
 */
export const meaningOf = ({ kind, digest }) => (digest.length ? MEANINGS.get(kind) : undefined);

/**
 * Whether the lists have one item for each voter, each key is whole or empty, and no weight ends in a decimal 0.
 * @param {Event<"VotersAdded">} event
 */
function listsFit({ voters, decimals, groups, keys }) {
  const areWhole = [decimals, groups, keys].every((items) => items === undefined || items.length === voters.length);
  if (keys?.some((key) => ![0, 32].includes(key.length))) return false;
  return areWhole && !decimals?.some((places, at) => places > 0 && voters[at][1] % 10 === 0);
}

/**
 * Tells whether an event is marked as skippable, although its kind does not declare that.
 * @param {Kind} kind @param {{skippable?: boolean}} event
 */
export const isMarkedWrongly = (kind, event) => event.skippable === true && !("skippable" in KINDS[kind]);

/**
 * Returns the labels for an event's header. An event for all readers has none.
 * @param {string} kind @param {{election?: Uint8Array}} event
 */
export const labelsOfEvent = (kind, event) =>
  event.election || ACCOUNT_KINDS.includes(kind) ? labelsOf(kind, event) : new Uint8Array();

/**
 * The fields of an entry's payload as an object. Throws EventError, UnknownKind.
 * @param {{kind: string, labels?: Uint8Array, publicPart: Uint8Array}} entry
 */
export function readEvent({ kind, labels, publicPart }) {
  if (!Object.hasOwn(KINDS, kind)) throw new UnknownKind(`${NEWER} (the kind ${kind} is not known)`);
  let fields;
  try {
    fields = unpack(publicPart, { textKeys: true });
  } catch (error) {
    if (error instanceof UnpackError) throw new EventError(error.message);
    throw error;
  }
  if (!(fields instanceof Map)) throw new EventError("not a map");
  /** @type {any} */
  const event = {};
  for (const [name, type] of Object.entries({ ...SHARED_FIELDS, ...KINDS[/** @type {Kind} */ (kind)] })) {
    event[name] = fields.get(name);
    if (!type(event[name])) throw new EventError(`the field ${name} is missing or of another type`);
  }
  if (fields.get("skippable") === true) event.skippable = true;
  if (kind === "VotersAdded" && !listsFit(event)) throw new EventError("a list does not fit the voters");
  if (labels?.length && !equal(labels, labelsOfEvent(kind, event)))
    throw new EventError("its header has the wrong labels");
  return event;
}
