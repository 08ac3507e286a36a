// @ts-check
// The voters of an earlier election or meeting, as a list that the simple form can show and the organiser can edit.

import { wholeRoll } from "../parts/roll-pages.mjs";

/** @import { Schemas } from "#api" */

/** A longer roll is copied by the nodes. */
const MAX_LISTED = 2000;

/** Whether the nodes know its voters by address, and they fit into a text field. @param {Schemas["ElectionView"]} election */
export const canListVoters = ({ way, roll_size: size }) => way === "mail" && size > 0 && size <= MAX_LISTED;

/** @param {string | number | null} value */
const cell = (value) => (/[";]/.test(String(value)) ? `"${String(value).replaceAll('"', '""')}"` : (value ?? ""));

/** Writes 1.125 as 1.1250, which cannot be read as thousands. @param {number} weight */
export const writtenWeight = (weight) => String(weight).replace(/\.\d{3}$/, "$&0");

/** Whether this line of a list is neither a guest nor erased. @param {Schemas["VoterView"]} voter */
export const isMember = ({ guest, erased }) => !guest && !erased;

/** With only the columns that say something. @param {Schemas["VoterView"][]} voters */
export function asList(voters) {
  const columns = /** @type {const} */ ([
    ["number", "Member no."],
    ["name", "Name"],
    ["email", "Email"],
    ["weight", "Votes"],
    ["group", "Group"],
  ]).filter(([field]) => voters.some((voter) => voter[field] && voter[field] !== 1));
  const lines = voters.map((voter) =>
    columns.map(([field]) => cell(field === "weight" ? writtenWeight(voter.weight) : voter[field])).join(";"),
  );
  const isBare = columns.length === 1 && columns[0][0] === "email";
  return [...(isBare ? [] : [columns.map(([, heading]) => heading).join(";")]), ...lines].join("\n");
}

/** Guests and those who were erased are left out. Throws Refused, NoAnswer. @param {Schemas["ElectionView"]} election */
export async function votersOf(election) {
  const voters = await wholeRoll({ election, path: `/api/elections/${election.id}` });
  return voters.filter((voter) => isMember(voter) && (voter.number || voter.name || voter.email));
}
