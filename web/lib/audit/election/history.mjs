// @ts-check
// Notes what was done to an election after its opening, for the list of corrections in ../history.mjs.

import { CORRECTIONS } from "../../../schemes/events.mjs";
import { equal, hex, utf8 } from "../../format/bytes.mjs";
import { keysIn } from "./voting-codes.mjs";

/**
 * @import { Step, Topic } from "../book.mjs"
 * @import { Act } from "../history.mjs"
 * @import { Election } from "../tables.mjs"
 * @typedef {{index: number, timeUs: bigint, election: Election, event: {actor?: Uint8Array}}} Acting
 */

const MARK = utf8("correction");
/** @type {Record<number, string>} */
const BY_STEP = { 1: "voters_added", 0: "voters_changed", [-1]: "voters_removed" };

/**
 * How an event is listed among the corrections. All but `kind` are names of its fields.
 * @typedef {{kind: string, by: string, text: string, details: string[], only_if: string}} Listing
 */

/** @param {Acting & {kind: string, event: Record<string, any>}} step */
function listCorrection({ index, timeUs, election, event, kind: eventKind }) {
  const { kind, by, text, details, only_if: condition } = CORRECTIONS[eventKind];
  if (condition && !event[condition]) return;
  const detail = (/** @type {string} */ name) => (details.includes(name) ? Number(event[name]) : 0);
  const values = { before_us: detail("before_us"), closes_us: detail("closes_us"), count: detail("casts") };
  const made = { index, kind, time_us: Number(timeUs), by: hex(event[by]), text: event[text] ?? "" };
  election.history.corrections.push({ ...made, ...values, on_list: false, last_us: 0 });
}

/** @type {Topic} */
export const CORRECTION_LIST = Object.fromEntries(
  Object.keys(CORRECTIONS).map((kind) => [kind, { changes: [listCorrection] }]),
);

/** @param {Acting} step @param {string} kind @param {Partial<Act>} values */
export function noteAct({ index, timeUs, event, election }, kind, values) {
  if (!election.history.from) return;
  const act = { index, kind, timeUs: Number(timeUs), by: hex(event.actor ?? election.committee.owner) };
  election.history.acts.push({ ...act, voters: 0, added: 0, replaced: 0, signer: "", ...values });
}

/** Whether this is the natural key of an entry that corrects a name or an address. @param {Uint8Array} [command] */
const isMarked = (command) => command?.length === MARK.length + 49 && equal(command.subarray(0, MARK.length), MARK);

/** @param {{index: number, election: Election}} step */
function historyBegins({ index, election: { history, roll } }) {
  history.from = index;
  history.acts = [];
  history.firstRoll = [...roll.values()];
}

/** @param {Step<"OpeningTakenBack">} step */
function historyEnds({ election }) {
  election.history.from = 0;
}

/** @param {Step<"VotersAdded">} step */
function noteAddition(step) {
  const { command, voters } = step.event;
  const kind = voters.length === 1 && isMarked(command) ? "corrected_to" : "voters_added";
  if (voters.length) noteAct(step, kind, { voters: voters.length, added: keysIn(step).length });
}

/** @param {Step<"VoterChanged">} step */
function noteChange(step) {
  const { event } = step;
  const kind = event.step < 0 && isMarked(event.command) ? "corrected_from" : BY_STEP[event.step];
  noteAct(step, kind, { voters: event.step || event.weight ? 1 : 0 });
}

/** @param {Step<"CodesGiven">} step */
function noteCodes(step) {
  const { keys, meeting_key: key } = step.event;
  const replaced = Number(step.event.replaced);
  noteAct(step, "codes_given", { signer: key ? hex(key) : "", added: keys.length - replaced, replaced });
}

/** @param {Step<"ElectionClosed" | "ElectionCancelled">} step */
function noteEnd(step) {
  const { by, order } = step.event;
  const values = by.length ? { by: hex(by) } : {};
  if (step.kind === "ElectionClosed") noteAct(step, "closed", values);
  else if (!order) noteAct(step, "cancelled_unsigned", values);
}

/** @param {Step<"CountAllowed">} step */
function noteUnsignedCount(step) {
  const { by, order } = step.event;
  if (by.length && !order) noteAct(step, "counted_unsigned", { by: hex(by) });
}

/** @type {Topic} */
export const HISTORY = {
  ElectionOpened: { changes: [historyBegins] },
  MeetingBegan: { changes: [historyBegins] },
  OpeningTakenBack: { changes: [historyEnds] },
  VotersAdded: { changes: [noteAddition] },
  VoterChanged: { changes: [noteChange] },
  CodesGiven: { changes: [noteCodes] },
  ElectionClosed: { changes: [noteEnd] },
  ElectionCancelled: { changes: [noteEnd] },
  CountAllowed: { changes: [noteUnsignedCount] },
};
