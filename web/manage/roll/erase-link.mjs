// @ts-check
// The way from a finished roll to the page on which an admin erases one of its members.

import { api } from "../../ui/api.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";

/** @import { Schemas } from "#api" */

/** With voting codes alone, the servers have nothing to erase. @param {Schemas["ElectionView"]} election */
const hasErasableVoters = ({ status, way }) => ["tallied", "cancelled"].includes(status) && way !== "code";
const isAdmin = () => api.user?.roles.includes("admin");

/** @param {Schemas["ElectionView"]} election @param {Schemas["VoterView"]} voter @param {string} name */
export function eraseLink(election, voter, name) {
  if (!hasErasableVoters(election) || voter.erased || !isAdmin()) return nothing;
  return html`<a class="no-print" href="/ops/erase/#person=${voter.id}&from=${election.id}"
    aria-label=${`${t("erase.row")}: ${name}`}>${t("erase.row")}</a>`;
}

/** @param {Schemas["ElectionView"]} election */
export function whoErases(election) {
  if (!hasErasableVoters(election) || isAdmin()) return nothing;
  return html`<p class="hint no-print">${t("erase.who", { address: new URL("/erase/", document.baseURI).href })}</p>`;
}
