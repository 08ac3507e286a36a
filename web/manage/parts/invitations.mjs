// @ts-check
// The invitations to an election's voters.

import { api } from "../../ui/api.mjs";

/** Throws Refused, NoAnswer. @param {`/api/elections/${string}`} path */
export const wasInvited = async (path, mail = "invitation") =>
  (await api.get(`${path}/mail?limit=1`)).counts.some(({ kind }) => kind === mail);

/** The leader invites only those who have no invitation yet. Throws Refused, NoAnswer. @param {string} path */
export const inviteTheRest = (path, reason = "") =>
  api.post(`${path}/mail`, { kind: "invitation", ...(reason && { reason }) }).catch((error) => {
    if (error.refusal !== "MailInProgress") throw error; // Those mails reach new voters too.
  });
