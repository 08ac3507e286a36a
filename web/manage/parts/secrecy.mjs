// @ts-check
// Whose votes hide among too few people, why, and what helps. The nodes work that out, also for an action to come.

import { api } from "../../ui/api.mjs";
import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";

/** @typedef {import("#api").Schemas["SecrecyWarning"]} Warning */

const MAX_NAMED_CLASSES = 10;

/**
 * Throws Refused, NoAnswer.
 * @param {{id: string}} vote
 * @param {{after?: "close" | "hands" | "withdraw", question?: number, option?: number}} [action]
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

/** @param {Warning["cause"]} cause @param {Warning[]} warnings @param {boolean} isOpened */
function explanation(cause, warnings, isOpened) {
  if (cause === "turnout") return `${t("secrecy.all")} ${t(isOpened ? "secrecy.remedy.more" : "secrecy.remedy.tell")}`;
  if (cause !== "class")
    return `${t(`secrecy.${cause}`, { count: ballotsIn(warnings) })} ${t(`secrecy.remedy.${cause}`)}`;
  const alone = ballotsIn(warnings.filter(({ people }) => people === 1));
  const few = ballotsIn(warnings) - alone;
  return [
    t(warnings.some(({ group }) => group) ? "secrecy.groups" : "secrecy.weights"),
    alone && t("secrecy.alone", { count: alone }),
    few && t("secrecy.few", { count: few }),
    classesOf(warnings),
    t(isOpened ? "secrecy.remedy.more" : "secrecy.remedy.class"),
  ]
    .filter(Boolean)
    .join(" ");
}

/**
 * One notice, with a paragraph for each cause.
 * @param {Warning[]} warnings @param {{title?: string, isOpened?: boolean}} [options]
 */
export function secrecyNotice(warnings, { title = t("secrecy.title"), isOpened = true } = {}) {
  const causes = [...new Set(warnings.map(({ cause }) => cause))];
  /** @param {Warning["cause"]} cause @param {number} position */
  const paragraph = (cause, position) => {
    const own = warnings.filter((warning) => warning.cause === cause);
    return html`${position ? html`<br /><br />` : nothing}${explanation(cause, own, isOpened)}`;
  };
  return causes.length ? notice({ kind: "warn", title, text: causes.map(paragraph) }) : nothing;
}

/**
 * A warning if few voters differ between this further round and the one before. Throws Refused, NoAnswer.
 * @param {import("#api").Schemas["ElectionView"]} election
 */
export async function readRoundSecrecy(election) {
  if (!election.first_round || !["draft", "scheduled", "open"].includes(election.status)) return nothing;
  return secrecyNotice((await readSecrecy(election)).filter(({ cause }) => cause === "second_round"));
}
