// @ts-check
// From a saved draft to sent invitations. Every step can be repeated, so after a failure all of them are simply run again.

import { api } from "../../ui/api.mjs";
import { inviteTheRest, scheduleResultMail } from "../dashboard/invitations.mjs";
import { openVote } from "../draft/opening.mjs";
import { addVoters, areInvited, nothingSent } from "../roll/roll-sending.mjs";

/**
 * @typedef {import("../../lists/members.mjs").Member} Member
 * @typedef {import("#api").Schemas["ElectionView"]} Election
 * @typedef {import("../desk.mjs").Desk} Desk
 */

/** Stands in for the desk, which turns to another election if the organiser moves on meanwhile. @param {Desk} desk @param {Election} election */
const deskFor = ({ page }, election) =>
  /** @type {Desk} */ ({ page, election, path: `/api/elections/${election.id}`, mails: true, meeting: null });

/** Returns the lines that the nodes refuse. Throws Refused, NoAnswer. @param {Desk} desk @param {Election} election @param {Member[]} members */
export async function enrol(desk, election, members) {
  const sent = nothingSent(members.length);
  if (election.status === "draft") await addVoters(deskFor(desk, election), members, sent);
  return sent.refused;
}

/**
 * Returns the opened election. Throws Stopped, Refused, NoAnswer.
 * @param {Desk} desk @param {Election} election As it was shown, unless an earlier attempt has opened it.
 * @param {{invites?: boolean, reason?: string}} options `reason` says why a vote was corrected.
 * @returns {Promise<Election>}
 */
export async function openAndInvite(desk, election, { invites = true, reason = "" }) {
  const standIn = deskFor(desk, election);
  if (election.eid) await desk.trusteeKeys.requireSameKey(election, election);
  const opened = election.eid ? election : await openVote(desk, election);
  if (!invites || (election.eid && (await areInvited(standIn)))) return opened;
  await scheduleResultMail(standIn.path, opened);
  await inviteTheRest(standIn.path, reason);
  return opened;
}
