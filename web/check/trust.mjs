// Whom the checked elections had to trust: their columns of the table with which docs/reference/security.md begins.

import { trustSentence } from "../e/trust.mjs";
import { traitsOf } from "../schemes/index.mjs";
import { asWritten, field, notice } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";

const ANSWERS = {
  mail: { absent: "server", learn: "server", change: "organiser.server" },
  code: { absent: "maker", learn: "maker.network", change: "file" },
  both: { absent: "maker.server", learn: "server", change: "file" },
};

/**
 * The field is there for every election: a server that drops the organiser's key must not make the question go away.
 * @param {any[]} elections Opened ones, as the worker shows them.
 * @param {string} typed The fingerprint that the reader has typed so far.
 * @param {(typed: string) => void} onInput
 */
export function trusted(elections, typed, onInput) {
  if (!elections.length) return nothing;
  const digits = typed.replace(/[\s-]/g, "").toLowerCase();
  const isWhole = /^[0-9a-f]{64}$/.test(digits);
  const isOther = isWhole && !elections.some(({ audited }) => audited.fingerprint === digits);
  const error = isOther ? t("trust.key.other") : digits && !isWhole ? t("trust.key.short") : "";
  return html`
    <section class="trust">
      <h2>${t(elections.length > 1 ? "trust.title.several" : "trust.title")}</h2>
      ${alike(elections).map((some) => trustOf(some, digits))}
      ${field({ name: "fingerprint", label: t("trust.key"), value: typed, error, autocomplete: "off", onInput })}
    </section>
  `;
}

/** Those with the same way, key and shufflers, such as the votes of a meeting, had to trust the same people. */
function alike(elections) {
  const kindOf = ({ audited, isUnsigned, scheme, k, trustees }) =>
    JSON.stringify([
      audited.way,
      audited.fingerprint,
      isUnsigned,
      scheme,
      traitsOf({ scheme }).takesTurns && [k, trustees],
    ]);
  return [...new Set(elections.map(kindOf))].map((kind) => elections.filter((one) => kindOf(one) === kind));
}

function trustOf(elections, digits) {
  const { way, fingerprint } = elections[0].audited;
  const answers = { ...ANSWERS[way], ...(way === "mail" && fingerprint ? { absent: "server.codes" } : {}) };
  const { isUnsigned, scheme, k, trustees } = elections[0];
  if (isUnsigned) answers.change = "organiser.server";
  const { couldLearn } = traitsOf({ scheme }).trust;
  const keyOf = (question, who) => (question === "learn" && couldLearn) || `trust.${who}`;
  const answer = ([question, who]) =>
    html`<dt>${t(`trust.${question}`)}</dt><dd>${t(keyOf(question, who), { k, n: trustees.length })}</dd>`;
  const line = (one) => html`<li><strong>${asWritten(one.title)}</strong> ${figuresOf(one)}</li>`;
  const isSame = fingerprint === digits;
  const compared = notice({ kind: isSame ? "good" : "warn", text: t(isSame ? "trust.key.same" : "trust.key.hint") });
  return html`
    <p>${trustSentence({ scheme, way, organiser_key: fingerprint })}</p>
    ${isUnsigned ? notice({ kind: "warn", text: t("trust.lost") }) : nothing}
    <details><summary>${t("e.way.more")}</summary>
      <p>${t(`trust.way.${way}`)}</p>
      <dl>${Object.entries(answers).map(answer)}</dl>
      <ul>${elections.map(line)}</ul>
    </details>
    ${fingerprint ? compared : nothing}
  `;
}

/** How much a cheat would have needed, and how much room there was for one. */
function figuresOf({ outcome, meeting, audited }) {
  const { fingerprint, codes_added: added, codes_replaced: replaced, codes_unsigned: unsigned, accounting } = audited;
  const margins = (outcome ?? []).filter(({ lists }) => !lists).map(({ margin }) => margin);
  const figures = [
    margins.length > 0 && t("trust.margin", { margin: Math.min(...margins) }),
    outcome && accounting.silent > 0 && t("trust.silent", { silent: accounting.silent }),
    fingerprint && t(meeting ? "trust.codes.meeting" : "trust.codes", { replaced, added }),
    unsigned > 0 && t("trust.codes.unsigned", { unsigned }),
  ];
  return figures.filter(Boolean).join(" ");
}
