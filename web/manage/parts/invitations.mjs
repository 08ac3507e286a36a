// @ts-check
// Invitations. Whoever is invited from the console is also mailed the result, unless the organiser announces it herself.

import { api, Refused } from "../../ui/api.mjs";

/** Throws Refused, NoAnswer. @param {`/api/elections/${string}`} path */
export const wasInvited = async (path, mail = "invitation") =>
  (await api.get(`${path}/mail?limit=1`)).counts.some(({ kind }) => kind === mail);

/** The leader invites only those who have no invitation yet. Throws Refused, NoAnswer. @param {string} path */
export const inviteTheRest = (path, reason = "") =>
  api.post(`${path}/mail`, { kind: "invitation", ...(reason && { reason }) }).catch((error) => {
    if (error.refusal !== "MailInProgress") throw error; // Those mails reach new voters too.
  });

/**
 * Goes with the invitations, which must not fail if this is refused. An earlier choice stands.
 * Throws NoAnswer.
 * @param {`/api/elections/${string}`} path @param {{paper?: boolean, count_waits?: boolean, counts_at?: string | null}} [election]
 */
export async function scheduleResultMail(path, { paper, count_waits: waits, counts_at: time } = {}) {
  try {
    if ((waits && !time && !paper) || (await api.get(`${path}/result-mail`)).chosen) return;
    await api.put(`${path}/result-mail`, { automatic: true });
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
  }
}
