// How a list of voters was read, before it is sent: who is in it, what was added up, and which lines are refused.

import { labelOf } from "../../lists/members.mjs";
import { sumOf } from "../../lists/weights.mjs";
import { asWritten, table } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";

const SHOWN = 5;
const MOST_REFUSED = 200;

/** The items of a list that is cut short, and how many more there are. @template T @param {T[]} all @param {number} most @param {(item: T) => unknown} line */
export const firstItems = (all, most, line) => [
  all.slice(0, most).map((item) => html`<li>${line(item)}</li>`),
  all.length > most ? html`<li class="soft">${t("voters.rest", { count: all.length - most })}</li>` : nothing,
];

/** @param {import("../../lists/reading.mjs").Reading} reading */
export function preview({ members, columns, roles, postal, unclear }) {
  if (unclear) return nothing;
  const ignored = columns.filter((one) => ![...Object.values(roles), ...postal].includes(one));
  const [hidden, unread] = [true, false].map((isHidden) => ignored.filter((column) => column.hidden === isHidden));
  const named = (key, some) =>
    some.length ? html`<p class="soft">${t(key, { names: some.map(nameOf).join(", ") })}</p>` : nothing;
  const line = (member) => [
    asWritten([labelOf({ ...member, email: member.written }), member.group].filter(Boolean).join(", ")),
    roles.weight ? ` (${t("roll.votes", { count: member.weight })})` : nothing,
  ];
  return html`
    ${members.length && columns.length > 1 ? html`<p>${[votes(members), ...mailboxes(members)].join(" ")}</p>` : nothing}
    ${named("voters.postal", postal)} ${named("voters.ignored", unread)} ${named("voters.hidden", hidden)}
    <ul class="first">${firstItems(members, SHOWN, line)}</ul>
    ${addedUp(members.filter(({ also }) => also.length))}
  `;
}

function votes(members) {
  const weights = members.map(({ weight }) => weight).sort((one, other) => one - other);
  if (weights[0] === 1 && weights.at(-1) === 1) return t("voters.weights.one");
  return t("voters.weights", { least: weights[0], most: weights.at(-1), sum: sumOf(weights) });
}

/** How many share an address, and how many have none. */
function mailboxes(members) {
  const behind = new Map();
  for (const { email } of members) behind.set(email, (behind.get(email) ?? 0) + 1);
  const counts = {
    sharing: members.filter(({ email }) => email && behind.get(email) > 1).length,
    without: behind.get(""),
  };
  return Object.entries(counts).flatMap(([what, count]) => (count ? t(`voters.${what}`, { count }) : []));
}

function addedUp(members) {
  if (!members.length) return nothing;
  const rows = members.slice(0, MOST_REFUSED).map((member) => {
    const votes = t("roll.votes", { count: member.weight });
    return [[member.line, ...member.also].join(", "), html`${asWritten(labelOf(member))} (${votes})`];
  });
  const columns = [{ label: t("voters.line") }, { label: t("voters.member") }];
  return html`<div class="refusals">${table({ caption: t("voters.summed", { count: members.length }), columns, rows })}</div>`;
}

export const nameOf = ({ number, heading, example }) => heading || t("voters.column", { number, example });

/**
 * @param {import("../../lists/reading.mjs").Refused[]} refused
 * @param {boolean} [isShortForm] It cannot add a member without an address, and says where that is done.
 */
export function refusals(refused, isShortForm = false) {
  if (!refused.length) return nothing;
  const listed = [...refused].sort((first, second) => first.line - second.line).slice(0, MOST_REFUSED);
  const rows = listed.map(({ line, value, cause, of, detail }) => {
    const isMisplaced = cause === "missing" && value.includes("@");
    const why = detail ?? (isMisplaced ? "misplaced" : cause);
    const key = isShortForm && why === "missing" ? "simple.voters.no_address" : `voters.refused.${why}`;
    const reason = t(key, { line: String(of) });
    return [String(line), html`<strong>${reason}</strong><br /><bdi>${value}</bdi>`];
  });
  const columns = [{ label: t("voters.line") }, { label: t("voters.reason") }];
  const rest = refused.length - rows.length;
  return html`<div class="refusals">${table({ caption: t("voters.refused", { count: refused.length }), columns, rows })}
    ${rest ? html`<p>${t("voters.rest", { count: rest })}</p>` : nothing}</div>`;
}
