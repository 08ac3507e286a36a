// @ts-check
// Sends changes of the roll to the nodes, piece by piece, and invites those who come late.

import { mixed, sortedById } from "../../lists/mixing.mjs";
import { api } from "../../ui/api.mjs";
import { t } from "../../ui/i18n.mjs";
import { act } from "../codes/acts.mjs";
import { loadCodeTools } from "../codes/loading.mjs";
import { inviteTheRest, wasInvited } from "../parts/invitations.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { PIECE, pieces } from "../parts/roll-pages.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {import("../desk.mjs").Desk} Desk
 * @typedef {import("../../lists/members.mjs").Member} Member
 * @typedef {Member & {id?: string, key?: string, isBack?: boolean}} Voter With what a code file adds.
 * @typedef {{count: number, done: number, accepted: number, already: number, changed: number, removed: number,
 *   isInvited: boolean, version?: number}} Sent How far it has come. `version` is that of the roll afterwards.
 * @typedef {import("../../lists/comparison.mjs").Entry} Entry
 * @typedef {{entry: Entry, fields: Record<string, string | number>}} Correction
 * @typedef {{version?: number, add: Member[], change: Correction[], remove: Entry[]}} Changes `version` is that of the
 *   roll with which the list was compared. Without it, the roll must be empty.
 */

const ABOUT_VOTERS = [
  "AlreadyOnRoll",
  "MayBeOnRoll",
  "WasCorrected",
  "BadVoter",
  "BadAddress",
  "NewWeight",
  "TooManyWeights",
];

/** Whether the nodes refused somebody on the list, so that the same request would fail again. @param {any} error */
export const isAboutVoters = (error) => ABOUT_VOTERS.includes(error.refusal);

/** Returns an error that is handled like the nodes' refusal of that name. @param {string} refusal */
export const refusedAs = (refusal, text = t(`refused.${refusal}`)) => Object.assign(new Stopped(text), { refusal });

/** @param {number} count @returns {Sent} */
export const nothingSent = (count) => ({
  count,
  done: 0,
  accepted: 0,
  already: 0,
  changed: 0,
  removed: 0,
  isInvited: false,
});

/** Read it before the voters, so that none of them is older. @param {Desk} desk @returns {Promise<number>} */
export const rollVersion = async (desk) => (await api.get(`${desk.path}/roll?limit=1`)).version;

/**
 * Adds all these members, or throws Stopped, Refused or NoAnswer. Only a code file may pass over those whom it has on
 * the roll already.
 * @param {Desk} desk @param {Member[]} members @param {Sent} sent
 * @param {number} version Of the roll with which they were compared.
 */
export async function addVoters(desk, members, sent, version) {
  const { way, status } = desk.election;
  sent.version = version;
  if (!members.length) return;
  /** @type {Voter[]} */
  const listed = way === "mail" ? members : await (await loadCodeTools()).withCodes(desk, members);
  const voters = mixed(listed);
  sent.already += members.length - voters.length;
  sent.done += members.length - voters.length;
  // The nodes see one piece at a time. Shown every weight first, they refuse before anybody is added.
  const samples = new Map(voters.map((voter) => [`${voter.weight} ${voter.group}`, voter]));
  if (voters.length > PIECE)
    await api.post(`${desk.path}/roll?check=1`, { voters: linesOf(desk, [...samples.values()]) });
  const isSigned = way !== "mail" && status !== "draft";
  if (isSigned) await sendOrders(desk, voters, sent);
  else await sendChanges(desk, version, { add: linesOf(desk, voters) }, sent);
  sent.isInvited = sent.accepted > 0 && voters.some(({ email }) => email) && (await areInvited(desk));
  // The nodes invite by themselves whoever comes as a change.
  if (sent.isInvited && isSigned) await inviteTheRest(desk.path);
}

/** An order puts back one voter at a time. @param {Desk} desk @param {Voter[]} voters @param {Sent} sent */
async function sendOrders(desk, voters, sent) {
  const newcomers = voters.filter(({ isBack }) => !isBack);
  for (const piece of [...pieces(newcomers), ...voters.filter(({ isBack }) => isBack).map((voter) => [voter])]) {
    /** @type {Schemas["RollAnswer"]} */
    const { accepted, already, refused } = await act(desk, "roll", { voters: linesOf(desk, piece) });
    sent.done += piece.length;
    sent.accepted += accepted;
    sent.already += already;
    desk.page.update();
    const line = refused.find(({ cause }) => cause !== "already");
    if (line) throw refusedAs("BadVoter", t("list.refused.voter", { name: line.value }));
  }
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
  if (version === undefined) return addVoters(desk, add, sent, await emptyRollVersion(desk));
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
  if (!addsAtOnce) await addVoters(desk, add, sent, sent.version ?? version);
  else if (add.some(({ email }) => email)) sent.isInvited = await areInvited(desk);
}

/** Throws Stopped if the page shows a draft that has opened meanwhile, since a change may then send mail. @param {Desk} desk */
export async function requireStillDraft({ election, meeting, path }) {
  if (meeting || election.status !== "draft") return;
  if ((await api.get(path)).status !== "draft") throw new Stopped(t("voters.opened"));
}

/** Throws Stopped if somebody is on the roll after all, as after an answer that was lost. @param {Desk} desk */
async function emptyRollVersion(desk) {
  const { version, voters } = await api.get(`${desk.path}/roll?limit=1`);
  if (voters.length) throw refusedAs("RollChanged");
  return version;
}

/**
 * Each request names the version that the one before has made, so anybody else's change stops the rest.
 * @param {Desk} desk @param {number} version @param {Record<string, unknown[]>} changes @param {Sent} sent
 */
async function sendChanges(desk, version, changes, sent) {
  const steps = Object.entries(changes).flatMap(([kind, items]) => items.map((item) => ({ kind, item })));
  sent.version = version;
  for (const piece of steps.length ? pieces(steps) : [[]]) {
    /** @type {Record<string, unknown[]>} */
    const body = { remove: [], change: [], add: [] };
    for (const { kind, item } of piece) body[kind].push(item);
    /** @type {Schemas["ChangesAnswer"]} */
    const answer = await api.post(`${desk.path}/roll/changes`, { version: sent.version, ...body });
    sent.version = answer.version;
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
