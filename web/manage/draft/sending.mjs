// @ts-check
// From a saved draft to sent invitations. Every step can be repeated, so after a failure all of them are simply run again.

import { folded } from "../../lists/members.mjs";
import { api } from "../../ui/api.mjs";
import { t } from "../../ui/i18n.mjs";
import { inviteTheRest } from "../parts/invitations.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { addVoters, areInvited, nothingSent, refusedAs, rollVersion } from "../roll/roll-sending.mjs";
import { openVote } from "./opening.mjs";

/**
 * @typedef {import("../../lists/members.mjs").Member} Member
 * @typedef {import("#api").Schemas["ElectionView"]} Election
 * @typedef {import("../desk.mjs").Desk} Desk
 */

/** Stands in for the desk, which turns to another election if the organiser moves on meanwhile. @param {Desk} desk @param {Election} election */
const deskFor = ({ page }, election) =>
  /** @type {Desk} */ ({ page, election, path: `/api/elections/${election.id}`, mails: true, meeting: null });

/** @param {{number: string | null, name: string | null, email: string | null, weight: number, group: string}} voter */
const keyOf = ({ number, name, email, weight, group }) => folded([number, name, email, weight, group].join("\n"));

/**
 * Makes a draft's roll equal these members, and returns its version then. It adds those whom an earlier attempt has
 * not, and refuses a roll that has anybody else. Throws Stopped, Refused, NoAnswer.
 * @param {Desk} desk @param {Election} election @param {Member[]} members
 */
export async function enrol(desk, election, members) {
  const standIn = deskFor(desk, election);
  const version = await rollVersion(standIn);
  const storedKeys = new Set((await wholeRoll(standIn)).map(keyOf));
  const missingMembers = members.filter((member) => !storedKeys.has(keyOf(member)));
  if (storedKeys.size + missingMembers.length !== members.length) throw refusedAs("AlreadyOnRoll", t("list.differs"));
  const sent = nothingSent(missingMembers.length);
  await addVoters(standIn, missingMembers, sent, version);
  return sent.version;
}

/**
 * Returns the version of a draft's roll, if that has the size that was shown. Throws Stopped, Refused, NoAnswer.
 * @param {Desk} desk @param {Election} election @param {number} size
 * @param {number} [knownVersion] That which sending the list has made.
 */
export async function shownRollVersion(desk, election, size, knownVersion) {
  const standIn = deskFor(desk, election);
  const version = knownVersion ?? (await rollVersion(standIn));
  if ((await api.get(standIn.path)).roll_size !== size) throw refusedAs("RollChanged");
  return version;
}

/**
 * Returns the opened election. Throws Stopped, Refused, NoAnswer.
 * @param {Desk} desk @param {Election} election As it was shown, unless an earlier attempt has opened it.
 * @param {{invites?: boolean, reason?: string, version?: number}} options `reason` says why a vote was corrected.
 *   `version` is that of the roll which was shown.
 * @returns {Promise<Election>}
 */
export async function openAndInvite(desk, election, { invites = true, reason = "", version }) {
  const standIn = deskFor(desk, election);
  if (election.eid) await desk.trusteeKeys.requireSameKey(election, election);
  const opened = election.eid ? election : await openVote(desk, election, version);
  if (!invites || (election.eid && (await areInvited(standIn)))) return opened;
  await inviteTheRest(standIn.path, reason);
  return opened;
}
