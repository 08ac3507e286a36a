// What no check can show. It stands beside the claims of the check page; docs/reference/security-audit.md has more.

import { isNamed, schemeOf } from "../lib/scheme/name.mjs";
import { SCHEMES } from "../schemes/index.mjs";
import { t } from "../ui/i18n.mjs";
import { html } from "../ui/page.mjs";

/** @typedef {ReturnType<typeof import("./shown.mjs").shownElections>[number]} Checked */

const cannot = (...names) => names.map((name) => `check.cannot.${name}`);

/** Those of the ballot schemes that pass this test. */
function ofSchemes(isMeant) {
  const trusts = Object.entries(SCHEMES).flatMap(([name, { trust }]) => (isMeant(name) ? [trust] : []));
  return new Set(trusts.flatMap((trust) => (trusts.length > 1 && trust.limitsAmongOthers) || trust.limits));
}

const ofAny = () => [...cannot("voters", "secret", "codes"), ...ofSchemes((scheme) => !isNamed({ scheme }))];

/** Where the page goes on to say whom each election had to trust. */
const ofChecked = (elections) => [...cannot("list"), ...ofSchemes((name) => elections.map(schemeOf).includes(name))];

/** The check takes the totals of papers and hands as they were entered. @param {Checked[]} elections */
function enteredVotes(elections) {
  const withPaper = elections.filter(({ tally }) => tally?.paper?.ballots);
  const count = withPaper.reduce((sum, { tally }) => sum + tally.paper.ballots, 0);
  return count
    ? [t(withPaper.some(({ meeting }) => meeting) ? "check.cannot.hands" : "check.cannot.paper", { count })]
    : [];
}

/** @param {string} title @param {Checked[]} [checked] The elections that were checked. */
export function limits(title, checked = []) {
  const keys = [...(checked.length ? ofChecked(checked) : ofAny()), ...cannot("page")];
  const texts = [...enteredVotes(checked), ...keys.map((key) => t(key))];
  return html`<section class="limits"><h2>${title}</h2><ul>${texts.map((text) => html`<li>${text}</li>`)}</ul></section>`;
}
