// What no check can show. It stands beside the claims of the check page; docs/reference/security.md has more.

import { isNamed, schemeOf } from "../lib/scheme/name.mjs";
import { SCHEMES } from "../schemes/index.mjs";
import { t } from "../ui/i18n.mjs";
import { html } from "../ui/page.mjs";

const cannot = (...names) => names.map((name) => `check.cannot.${name}`);

/** Those of the ballot schemes that pass this test. */
function ofSchemes(isMeant) {
  const trusts = Object.entries(SCHEMES).flatMap(([name, { trust }]) => (isMeant(name) ? [trust] : []));
  return new Set(trusts.flatMap((trust) => (trusts.length > 1 && trust.limitsAmongOthers) || trust.limits));
}

const ofAny = () => [...cannot("voters", "secret", "codes"), ...ofSchemes((scheme) => !isNamed({ scheme }))];

/** Where the page goes on to say whom each election had to trust. */
const ofChecked = (elections) => [...cannot("list"), ...ofSchemes((name) => elections.map(schemeOf).includes(name))];

/** @param {string} title @param {{scheme?: string}[]} [checked] The elections that were checked. */
export function limits(title, checked = []) {
  const keys = [...(checked.length ? ofChecked(checked) : ofAny()), ...cannot("page")];
  return html`<section class="limits"><h2>${title}</h2><ul>${keys.map((key) => html`<li>${t(key)}</li>`)}</ul></section>`;
}
