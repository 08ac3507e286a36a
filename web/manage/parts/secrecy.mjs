// @ts-check
// Whose votes hide among too few people, why, and what helps. The nodes work that out, also for an action to come.

import { api } from "../../ui/api.mjs";
import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";

/**
 * @typedef {import("#api").Schemas["SecrecyWarning"]} Warning
 * @typedef {{isOpened?: boolean}} Setting It decides which remedy is offered.
 */

const MAX_NAMED_CLASSES = 10;

/**
 * Throws Refused, NoAnswer.
 * @param {{id: string}} vote
 * @param {{after?: "close" | "hands"}} [action]
 * @returns {Promise<Warning[]>}
 */
export async function readSecrecy({ id }, action = {}) {
  const query = new URLSearchParams(Object.entries(action).map(([name, value]) => [name, String(value)]));
  return (await api.get(`/api/elections/${id}/secrecy?${query}`)).warnings;
}

/** @param {Warning[]} warnings */
const ballotsIn = (warnings) => warnings.reduce((sum, { ballots }) => sum + ballots, 0);

/** So that the organiser can find these voters on the list. @param {Warning[]} warnings */
function classesOf(warnings) {
  const names = warnings.map(({ group, weight }) =>
    t(`secrecy.class.${group ? "group" : "weight"}`, { group, weight }),
  );
  const listed = [...names.slice(0, MAX_NAMED_CLASSES), ...(names.length > MAX_NAMED_CLASSES ? ["…"] : [])];
  return t("secrecy.class.which", { classes: listed.join("; ") });
}

/** @param {Warning["cause"]} cause @param {Warning[]} warnings @param {Setting} setting */
function explanation(cause, warnings, { isOpened = true }) {
  if (cause === "turnout") return `${t("secrecy.all")} ${t(isOpened ? "secrecy.remedy.more" : "secrecy.remedy.tell")}`;
  if (cause !== "class")
    return `${t(`secrecy.${cause}`, { count: ballotsIn(warnings) })} ${t(`secrecy.remedy.${cause}`)}`;
  const remedy = isOpened ? "secrecy.remedy.more" : "secrecy.remedy.tell";
  return `${classExplanation(warnings)} ${t(remedy)}`;
}

/** Says whose weights or groups stand out. @param {Warning[]} warnings Those with the cause "class". */
export function classExplanation(warnings) {
  const alone = ballotsIn(warnings.filter(({ people }) => people === 1));
  const few = ballotsIn(warnings) - alone;
  return [
    t(warnings.some(({ group }) => group) ? "secrecy.groups" : "secrecy.weights"),
    alone && t("secrecy.alone", { count: alone }),
    few && t("secrecy.few", { count: few }),
    classesOf(warnings),
  ]
    .filter(Boolean)
    .join(" ");
}

/** Explains each cause in a paragraph. @param {Warning[]} warnings @param {Setting} setting */
function paragraphs(warnings, setting) {
  const causes = [...new Set(warnings.map(({ cause }) => cause))];
  /** @param {Warning["cause"]} cause @param {number} position */
  const paragraph = (cause, position) => {
    const own = warnings.filter((warning) => warning.cause === cause);
    return html`${position ? html`<br /><br />` : nothing}${explanation(cause, own, setting)}`;
  };
  return causes.map(paragraph);
}

/** Draws one notice that explains all causes. @param {Warning[]} warnings @param {Setting} [setting] */
export function secrecyNotice(warnings, setting = {}) {
  const text = paragraphs(warnings, setting);
  return warnings.length ? notice({ kind: "warn", title: t("secrecy.title"), text }) : nothing;
}

/**
 * Draws one line for the room, which unfolds to the causes.
 * @param {Warning[]} warnings @param {{isOpened?: boolean, more?: unknown}} [options] `more` stands below the causes.
 */
export function secrecyLine(warnings, { isOpened = false, more = nothing } = {}) {
  if (!warnings.length) return nothing;
  return html`<div class="notice warn secrecy-line" role="status"><details><summary>${t("secrecy.title")}</summary>
    <p>${paragraphs(warnings, { isOpened })}</p>${more}</details></div>`;
}

/**
 * A warning if few voters differ between this further round and the one before. Throws Refused, NoAnswer.
 * @param {import("#api").Schemas["ElectionView"]} election
 */
export async function readRoundSecrecy(election) {
  if (!election.first_round || !["draft", "scheduled", "open"].includes(election.status)) return nothing;
  return secrecyNotice((await readSecrecy(election)).filter(({ cause }) => cause === "second_round"));
}
