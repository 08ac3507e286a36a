// @ts-check
// What the page shows of an event. It must not become a tool for watching members, so it shows no voter and no ballot.

import { EventError, KINDS, readEvent, UnknownKind } from "../lib/audit/events.mjs";
import { base64url } from "../lib/format/bytes.mjs";
import { VOTERS_KINDS } from "../schemes/events.mjs";

/**
 * @typedef {object} Field
 * @property {string} name
 * @property {"election" | "plain" | "text" | "list" | "bytes" | "hidden"} type
 * @property {string | number} value Of a list or of bytes, only their number.
 */

const ELECTION_IDS = ["election", "meeting", "vote", "original"];
const PUBLIC_HASHES = ["eid", "root"];

/** The kinds of events that are about single members. Mail is among them, because it follows their votes. */
export const PERSONAL_KINDS = new Set([
  "MailClaimed",
  "MailReported",
  "MailBounced",
  "NominationMailUpdated",
  "UserRegistered",
  ...VOTERS_KINDS,
  ...Object.entries(KINDS).flatMap(([kind, fields]) => ("voter" in fields ? [kind] : [])),
]);

/**
 * The fields of a raw entry, or null if it is malformed or of an unknown kind.
 * @param {{kind: string, publicPart: Uint8Array}} entry @returns {Field[] | null}
 */
export function shownFields(entry) {
  try {
    return Object.entries(readEvent(entry))
      .filter(([name, value]) => name !== "command" && value !== undefined && value.length !== 0)
      .map(([name, value]) => shownField(name, value, PERSONAL_KINDS.has(entry.kind)));
  } catch (error) {
    if (error instanceof EventError || error instanceof UnknownKind) return null;
    throw error;
  }
}

/**
 * Bytes are shown only if their name is listed here, so a new kind of event cannot reveal anybody.
 * @param {string} name @param {unknown} value @param {boolean} isPersonal @returns {Field}
 */
function shownField(name, value, isPersonal) {
  const isBytes = value instanceof Uint8Array;
  if (isBytes && ELECTION_IDS.includes(name)) return { name, type: "election", value: base64url(value) };
  if (isBytes && PUBLIC_HASHES.includes(name)) return { name, type: "plain", value: base64url(value) };
  if (isPersonal) return { name, type: "hidden", value: "" }; // Even a weight can identify a member.
  if (isBytes) return { name, type: "bytes", value: value.length };
  const items = [value].flat();
  if (items.every((item) => typeof item === "string") && name !== "groups") {
    return { name, type: "text", value: items.join(", ") };
  }
  if (Array.isArray(value)) return { name, type: "list", value: value.length };
  return { name, type: "plain", value: String(value) };
}
