// @ts-check
// Sends changes of the roll to the nodes, piece by piece, and invites those who come late.

import { mixed, sortedById } from "../../lists/mixing.mjs";
import { api } from "../../ui/api.mjs";
import { act } from "../codes/acts.mjs";
import { loadCodeTools } from "../codes/loading.mjs";
import { inviteTheRest, wasInvited } from "../dashboard/invitations.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {import("../desk.mjs").Desk} Desk
 * @typedef {import("../../lists/members.mjs").Member} Member
 * @typedef {Member & {id?: string, key?: string, isBack?: boolean}} Voter With what a code file adds.
 * @typedef {{count: number, done: number, accepted: number, already: number, changed: number, removed: number,
 *   isInvited: boolean, refused: import("../../lists/reading.mjs").Refused[]}} Sent How far it has come.
 * @typedef {import("../../lists/comparison.mjs").Entry} Entry
 * @typedef {{entry: Entry, fields: Record<string, string | number>}} Correction
 * @typedef {{version?: number, add: Member[], change: Correction[], remove: Entry[]}} Changes `version` is that of the
 *   roll with which the list was compared, if it was.
 */

const PIECE = 500;

/** @param {number} count @returns {Sent} */
export const nothingSent = (count) => ({
  count,
  done: 0,
  accepted: 0,
  already: 0,
  changed: 0,
  removed: 0,
  isInvited: false,
  refused: [],
});

/** Read it before the voters, so that none of them is older. @param {Desk} desk @returns {Promise<number>} */
export const rollVersion = async (desk) => (await api.get(`${desk.path}/roll?limit=1`)).version;

/** @template T @param {T[]} items */
const pieces = (items) =>
  Array.from({ length: Math.ceil(items.length / PIECE) }, (_, at) => items.slice(at * PIECE, (at + 1) * PIECE));

/** Adds those who are not on the roll yet. Throws Stopped, Refused, NoAnswer. @param {Desk} desk @param {Member[]} members @param {Sent} sent */
export async function addVoters(desk, members, sent) {
  const { way, status } = desk.election;
  // Only the code file knows who these are, so they are added only to the roll with which it was compared.
  const version = way === "code" && status === "draft" ? await rollVersion(desk) : null;
  /** @type {Voter[]} */
  const listed = way === "mail" || !members.length ? members : await (await loadCodeTools()).withCodes(desk, members);
  const voters = mixed(listed);
  sent.already += members.length - voters.length;
  sent.done += members.length - voters.length;
  // The nodes see one piece at a time. Shown every weight first, they refuse before anybody is added.
  const samples = new Map(voters.map((voter) => [`${voter.weight} ${voter.group}`, voter]));
  if (voters.length > PIECE)
    await api.post(`${desk.path}/roll?check=1`, { voters: linesOf(desk, [...samples.values()]) });
  if (version !== null) return sendChanges(desk, version, { add: linesOf(desk, voters) }, sent);
  // An order puts back one voter at a time.
  /** @param {Voter} voter */
  const isAlone = (voter) => voter.isBack && status !== "draft";
  for (const piece of pieces(voters.filter((voter) => !isAlone(voter)))) await sendPiece(desk, piece, sent);
  for (const voter of voters.filter(isAlone)) await sendPiece(desk, [voter], sent);
  sent.refused.sort((first, second) => first.line - second.line);
  if (sent.accepted) sent.isInvited = await areInvited(desk);
  if (sent.accepted && sent.isInvited) await inviteTheRest(desk.path);
}

/** @param {Desk} desk @param {Member[]} piece @param {Sent} sent */
async function sendPiece(desk, piece, sent) {
  /** @type {Schemas["RollAnswer"]} */
  const { accepted, already, refused } = await act(desk, "roll", { voters: linesOf(desk, piece) });
  sent.done += piece.length;
  sent.accepted += accepted;
  sent.already += already;
  // A browser knows fewer rules for international domains than the nodes.
  for (const { line, value, cause } of /** @type {Required<Schemas["RefusedLine"]>[]} */ (refused)) {
    if (cause !== "already")
      sent.refused.push({ line: piece[line - 1].line, value, cause: cause === "differs" ? "taken" : cause });
  }
  desk.page.update();
}

/** Whether the voters have been sent their invitations. @param {Desk} desk */
export const areInvited = async ({ mails, election, meeting, path }) =>
  mails && (election.status !== "draft" || Boolean(meeting)) && wasInvited(path);

/**
 * Corrects voters. `send` gets what the nodes may know of that, each with its `id`. The file changes only if they
 * accept it. Throws Stopped, Refused, NoAnswer.
 * @param {Desk} desk @param {Correction[]} changes
 * @param {(theirs: Record<string, string | number>[]) => Promise<unknown>} send
 */
export async function correctVoters(desk, changes, send) {
  const theirs = changes.flatMap(({ entry, fields }) => {
    const { number, name, email, ...nameless } = fields;
    const told = desk.mails ? fields : nameless;
    return Object.keys(told).length ? [{ id: entry.id, ...told }] : [];
  });
  const inFile = changes.filter(({ entry }) => entry.key);
  // New numbers keep their order, because each may free one for the next.
  const renumbered = theirs.filter((fields) => "number" in fields);
  const ordered = [...renumbered, ...sortedById(theirs.filter((fields) => !("number" in fields)))];
  if (!inFile.length) return send(ordered);
  return (await loadCodeTools()).correctInFile(desk, inFile, () => send(ordered));
}

/**
 * Applies what was accepted of a comparison. Throws Stopped, Refused, NoAnswer.
 * @param {Desk} desk @param {Changes} changes @param {Sent} sent
 */
export async function changeRoll(desk, { version, add, change, remove }, sent) {
  if (version === undefined) return addVoters(desk, add, sent);
  const { way, status } = desk.election;
  const needsOrders = way !== "mail" && status !== "draft";
  const addsAtOnce = way === "mail" && add.length <= PIECE && change.length + remove.length > 0;
  await correctVoters(desk, change, async (changes) => {
    const step = {
      remove: needsOrders ? [] : remove.map(({ id }) => id).sort(),
      change: changes,
      add: addsAtOnce ? linesOf(desk, mixed(add)) : [],
    };
    await sendChanges(desk, version, step, sent);
  });
  sent.done += change.length - sent.changed; // Some are only in the code file.
  sent.changed = change.length;
  for (const { id } of needsOrders ? sortedById(remove) : []) {
    await act(desk, "remove", { voter: id });
    sent.removed += 1;
    sent.done += 1;
  }
  if (!addsAtOnce) await addVoters(desk, add, sent);
  else if (add.some(({ email }) => email)) sent.isInvited = await areInvited(desk);
}

/**
 * Each request names the version that the one before has made, so anybody else's change stops the rest.
 * @param {Desk} desk @param {number} version @param {Record<string, unknown[]>} changes @param {Sent} sent
 */
async function sendChanges(desk, version, changes, sent) {
  const steps = Object.entries(changes).flatMap(([kind, items]) => items.map((item) => ({ kind, item })));
  let newest = version;
  for (const piece of steps.length ? pieces(steps) : [[]]) {
    /** @type {Record<string, unknown[]>} */
    const body = { remove: [], change: [], add: [] };
    for (const { kind, item } of piece) body[kind].push(item);
    /** @type {Schemas["ChangesAnswer"]} */
    const answer = await api.post(`${desk.path}/roll/changes`, { version: newest, ...body });
    newest = answer.version;
    sent.done += piece.length;
    sent.accepted += answer.added;
    sent.changed += answer.changed;
    sent.removed += answer.removed;
    desk.page.update();
  }
}

/**
 * Never the postal address, and with the way "code" nothing that names anybody.
 * @param {Desk} desk @param {Voter[]} voters
 */
export const linesOf = (desk, voters) =>
  voters.map(({ id, key, written: email, weight, number, name, group, distinct }) => {
    const fields = { id, key, weight, group, ...(desk.mails && { email, number, name, distinct }) };
    return Object.fromEntries(Object.entries(fields).filter(([, value]) => value));
  });
