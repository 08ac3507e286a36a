// @ts-check
// The nominations in one table, and for each position its figures and who belongs to which limit.

import { limitsOf, profileOf, seeksSupport, stateKey, stateTag } from "../../nominate/profile.mjs";
import { asWritten, notice, table } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { parts, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { sameKey } from "../contests/people.mjs";
import { hasDepartures } from "./departures.mjs";

/** @import { Nomination, Position } from "../../nominate/profile.mjs" @import { List } from "./screen.mjs" */

const STATES = ["consented", "proposed", "accepted", "rejected", "withdrawn"];

/** Those that wait for the committee. @param {List} list */
export const waiting = ({ call, nominations }) =>
  nominations.filter((nomination) => nomination.state === "consented" && !seeksSupport(nomination, call.supporters));

/** Tells whether a proposal fits no single member, so that nobody was asked to agree. @param {Nomination} nomination */
export const isUnmatched = ({ state, member, left_roll: hasLeft }) => state === "proposed" && !member && !hasLeft;

/** The names of those who are accepted for several positions. @param {List} list */
export function doubleCandidates({ nominations }) {
  const accepted = nominations.filter(({ state }) => state === "accepted");
  const isSame = (/** @type {Nomination} */ a, /** @type {Nomination} */ b) =>
    a.position !== b.position && (a.member && b.member ? a.member.id === b.member.id : a.name === b.name);
  return [...new Set(accepted.filter((own) => accepted.some((other) => isSame(own, other))).map(({ name }) => name))];
}

/** Names the member who was asked to agree, if the proposal calls her something else. @param {Nomination} nomination */
function matchedMember({ state, name, member }) {
  if (state !== "proposed" || !member?.name || member.name === name) return nothing;
  return html`<span class="soft">(${asWritten(member.name)})</span>`;
}

/** Those that need action come first. @param {List} list @param {(id: string) => void} open */
export function nominationsTable(list, open) {
  const { positions, order } = list.call;
  const urgent = [...waiting(list), ...list.nominations.filter((own) => hasDepartures(own, list) || isUnmatched(own))];
  const rank = (/** @type {Nomination} */ own) => (urgent.includes(own) ? -1 : STATES.indexOf(own.state));
  const sorted = [...list.nominations].sort(
    (a, b) => rank(a) - rank(b) || order.indexOf(a.position) - order.indexOf(b.position),
  );
  const rows = sorted.map((own) => [
    html`${linkButton(asWritten(own.name || t("committee.erased")), () => open(own.id))} ${matchedMember(own)}`,
    asWritten(positions[own.position].title),
    html`${stateTag(own, t(stateKey(own, list)))} ${hasDepartures(own, list) ? html`<span class="tag warn">${t("nominations.check")}</span>` : nothing}
      ${isUnmatched(own) ? html`<span class="tag warn">${t("nominations.unmatched.tag")}</span>` : nothing}`,
  ]);
  const columns = ["nominee", "position", "state"].map((name) => ({ label: t(`nominations.${name}`) }));
  return rows.length
    ? html`<div class="card nomination-rows stacked">${table({ caption: t("nominations.caption"), columns, rows })}</div>`
    : nothing;
}

/** @param {List} list @param {number} number */
export function positionSummary({ call, nominations }, number) {
  const position = call.positions[number];
  const accepted = nominations.filter((own) => own.position === number && own.state === "accepted");
  const groups = limitsOf(position).flatMap((detail) => groupsOf(detail, position, accepted));
  const line = (/** @type {(typeof groups)[number]} */ { title, names }) =>
    html`<li><strong>${asWritten(title)}</strong> – ${asWritten(names.join(", "))}</li>`;
  return html`<p><strong>${asWritten(position.title)}</strong> · ${t("nominations.figures", { seats: position.seats ?? 1, accepted: accepted.length })}</p>
    ${
      groups.length
        ? html`<div class="card field limits"><ul>${groups.map(line)}</ul>
      <p class="hint">${t("nominations.groups.hint")}</p></div>`
        : nothing
    } ${spellingWarnings(groups)}`;
}

/** Points at groups whose answers differ only in accents, spaces or punctuation. @param {{title: string}[]} groups */
function spellingWarnings(groups) {
  const { compare } = new Intl.Collator("en", { sensitivity: "base", ignorePunctuation: true });
  const titles = groups.map(({ title }) => title);
  return titles.flatMap((first, index) => {
    const second = titles.slice(index + 1).find((title) => compare(first, title) === 0);
    if (!second) return [];
    return notice({
      kind: "warn",
      text: parts("nominations.groups.alike", { first: asWritten(first), second: asWritten(second) }),
    });
  });
}

/** @param {import("#api").Schemas["Detail"]} detail @param {Position} position @param {Nomination[]} accepted */
function groupsOf({ label, at_least: isTick }, position, accepted) {
  /** @type {Map<string, {title: string, names: string[]}>} */
  const groups = new Map();
  for (const { name, confirmed_details: details } of accepted) {
    const answer = profileOf(position, { details: details ?? {} }).details[label];
    const group = groups.get(sameKey(answer)) ?? { title: isTick ? label : `${label}: ${answer}`, names: [] };
    if (answer) groups.set(sameKey(answer), { ...group, names: [...group.names, name] });
  }
  return [...groups.values()].sort((first, second) => first.title.localeCompare(second.title));
}
