// @ts-check
// The figures at the top of the dashboard: turnout, time and invitations.

import { percent } from "../../lib/counting/percent.mjs";
import { perCent } from "../../ui/charts/words.mjs";
import { locale, moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { duration } from "../parts/mail.mjs";
import { votesIn } from "../parts/next.mjs";

/** @typedef {{label: string, value: string}} Figure */

/** Rounded as in the turnout chart. @param {{cast: number, roll_size: number}} election */
export const turnoutShare = (election) => perCent(Math.min(100, percent(votesIn(election), election.roll_size) ?? 0));

/** When voting ends, as a sentence. @param {{closes_at: string | null, time_zone?: string | null}} election */
export const closing = (election) =>
  election.closes_at ? t("open.closes", { time: moment(election.closes_at, election) }) : t("open.byhand");

/** @param {string} time */
const timeUntil = (time) => duration((Date.parse(time) - Date.now()) / 1000);

/** @param {import("#api").Schemas["ElectionView"]} election @returns {Figure | null} */
function time({ status, opens_at: opens, closes_at: closes }) {
  if (status === "scheduled") return { label: t("dashboard.opens"), value: timeUntil(/** @type {string} */ (opens)) };
  return status === "open" && closes ? { label: t("dashboard.left"), value: timeUntil(closes) } : null;
}

/** @param {import("../desk.mjs").Desk} desk @param {import("../parts/mail.mjs").Report} mail */
export function figures({ election, mails }, mail) {
  const turnout =
    election.status === "scheduled"
      ? { label: t("dashboard.voters"), value: election.roll_size.toLocaleString(locale()) }
      : { label: t("dashboard.turnout"), value: turnoutShare(election) };
  const sent = mail.count({ kind: "invitation", state: "sent" }).toLocaleString(locale());
  /** @param {Figure | null} figure */
  const tile = (figure) => (figure ? html`<div><dt>${figure.label}</dt><dd>${figure.value}</dd></div>` : nothing);
  return html`<dl class="key-figures">
    ${[turnout, time(election), mails ? { label: t("dashboard.invited"), value: sent } : null].map(tile)}
  </dl>`;
}
