// @ts-check
// Staying signed in on a computer that the organiser calls her own.

import { logins } from "../../ui/api.mjs";
import { choice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";

/** After so many days the nodes end every login, and after so many without use. */
const DAYS = { total: 30, unused: 14 };

/** @param {boolean} checked @param {(checked: boolean) => void} onChange */
export function stayChoice(checked, onChange) {
  if (!logins.mayShare) return nothing;
  const texts = { label: t("stay", { days: DAYS.total }), about: t("stay.hint", { days: DAYS.unused }) };
  return html`<div class="stay">${choice({ name: "stay", value: "yes", type: "checkbox", checked, onChange, ...texts })}</div>`;
}

/** For somebody who is signed in already. */
export const staySignedIn = () => stayChoice(logins.isLasting, (checked) => (logins.isLasting = checked));
