// @ts-check
// Minutes of a vote or a meeting, which only paper shows: what a club keeps in its folder, with room for signatures.

import { trustSentence } from "../e/trust.mjs";
import { isNamed } from "../lib/scheme/name.mjs";
import { branding, logo } from "../ui/branding.mjs";
import { percentBeside } from "../ui/charts/story.mjs";
import { certainty, countedSentence, figure, headline, perCent, remarks } from "../ui/charts/words.mjs";
import { figureTables, storiesOf } from "../ui/charts.mjs";
import { asWritten, table } from "../ui/components.mjs";
import { correctionSentence, correctionTime } from "../ui/corrections.mjs";
import { locale, t } from "../ui/i18n.mjs";
import { fullText } from "../ui/motion.mjs";
import { namedAnswers } from "../ui/named-votes.mjs";
import { html, nothing } from "../ui/page.mjs";
import { votesIn } from "./next.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Round, Story } from "../ui/charts/story.mjs"
 * @import { NameOf } from "../ui/named-votes.mjs"
 * @import { Period } from "./meeting/present.mjs"
 * @typedef {Schemas["ElectionView"]} Election
 * @typedef {Schemas["ResultsView"] & {named?: Schemas["NamedVote"][] | null, nameOf?: NameOf}} Results
 * @typedef {Results & {outcome: Schemas["QuestionOutcome"][], accounting: {valid: number, invalid: number}}} Counted
 * @typedef {{member: string, holder: string, state: string}} ProxyLine See `proxyLines`.
 * @typedef {[key: string, value: unknown, values?: Record<string, number>]} Fact One without a value is left out.
 * @typedef {(time: string | null) => string} Dated
 */

/** @param {Election} election @param {Counted} results @param {ProxyLine[]} proxies */
export function minutes(election, results, proxies = []) {
  const dated = datesOf(election);
  const { roll, cast, valid, invalid, on_paper: onPaper = 0 } = results.accounting;
  const quorums = results.outcome.flatMap(({ quorum }) => (quorum?.by === "heads" ? [quorum.needed] : []));
  const all = share(cast + onPaper, roll, quorums);
  const tookPart = onPaper
    ? t("paper.minutes.cast", { all, cast, valid, invalid })
    : t("minutes.cast.of", { cast: all, valid, invalid });
  /** @type {Fact[]} */
  const facts = [
    ["minutes.opened", dated(results.began)],
    ["minutes.closed", dated(results.ended)],
    ["minutes.count", election.count_waits && countWait(election, dated)],
    ["minutes.roll", figure(roll)],
    ["minutes.cast", tookPart],
    ["paper.minutes", results.paper && paperFacts(onPaper, results.paper)],
    ["proxies.voted", election.proxies && figure(election.proxies_used)],
    ["minutes.secrecy", secrecy(election, results).join(" ")],
    attached(election),
  ];
  const decisions = storiesOf(results).map((story, at) => decision(story, `${at + 1}.`, names(results, at)));
  const provisional = results.final ? nothing : html`<p><strong>${certainty(results)[1]}</strong></p>`;
  const parts = [provisional, ...decisions, corrections(election.corrections, dated), proxyTable(proxies)];
  return sheet(election, facts, parts, [["minutes.id", election.eid]]);
}

/**
 * @param {Schemas["MinutesView"] & {notes: Record<string, string>, periods: Period[], people: unknown,
 *   excluded: (vote: string) => {name: string, reason: string}[]}} record With the `notes` by item, who was `excluded`
 *   from a vote, the `periods` in which people were there, and these `people` as a table.
 * @param {ProxyLine[]} proxies
 */
export function meetingMinutes(record, proxies = []) {
  const { meeting, attended, held, notes, periods, people } = record;
  const { place, chair, minute_taker: minuteTaker, items } = /** @type {Schemas["AgendaView"]} */ (meeting.agenda);
  const dated = datesOf(meeting.list);
  const { members, members_weight: weight } = meeting.presence;
  const lostAt = meeting.code_file_lost_at;
  /** @type {Fact[]} */
  const facts = [
    ["agenda.place", place && asWritten(place)],
    ["agenda.chair", chair && asWritten(chair)],
    ["agenda.minute_taker", minuteTaker && asWritten(minuteTaker)],
    ["minutes.began", dated(meeting.began_at)],
    [
      "minutes.ended",
      meeting.state === "ended" && !meeting.ended_at ? t("minutes.cancelled") : dated(meeting.ended_at),
    ],
    ["minutes.members", weight === members ? figure(members) : t("minutes.members.votes", { members, weight })],
    ["minutes.attended", share(attended, members)],
    ["agenda.minutes.shares", weight !== members && sharesPresent(periods, weight)],
    ["minutes.code_file", lostAt && t("minutes.code_file.lost", { time: dated(lostAt) })],
    attached(meeting.list, ...meeting.votes.filter(({ eid }) => eid)),
  ];
  /** @param {Schemas["ItemView"]} item */
  const heldAs = ({ id }) => held.find((vote) => vote.id === id);
  const told = items.filter((item) => !item.is_vote || heldAs(item) || notes[item.id]);
  /** @param {string} id */
  const numberOf = (id) => told.findIndex((item) => item.id === id) + 1;
  /** @param {Schemas["ItemView"]} item */
  const preface = ({ id, repeats }) => html`${notesView(notes[id])}
    ${repeats ? html`<p>${t("agenda.minutes.repeats", { number: numberOf(repeats) })}</p>` : nothing}
    ${record.excluded(id).map(({ name, reason }) => html`<p>${t("agenda.excluded", { name })}${reason ? html`: ${asWritten(reason)}` : ""}</p>`)}`;
  const votes = told.map((item, at) =>
    !heldAs(item)
      ? otherItem(item, at + 1, notes[item.id])
      : heldVote(meeting, { .../** @type {Schemas["HeldVote"]} */ (heldAs(item)), preface: preface(item) }, at + 1),
  );
  const listed = corrections(meeting.list.corrections, dated, t("minutes.corrected.list"));
  /** @param {string} id */
  const eidOf = (id) => meeting.votes.find((vote) => vote.id === id)?.eid;
  const schemes = [...new Set([meeting.list, ...meeting.votes.filter(({ eid }) => eid)].map(({ scheme }) => scheme))];
  /** @type {Fact[]} */
  const references = held.map(({ id }) => ["minutes.id.of", eidOf(id), { number: numberOf(id) }]);
  return sheet(
    { ...meeting.list, title: meeting.title },
    facts,
    [people, listed, ...votes, proxyTable(proxies)],
    references,
    schemes,
  );
}

/** The fact that names the attachments of these elections, each once. @param {Election[]} elections @returns {Fact} */
function attached(...elections) {
  const files = elections.flatMap(({ attachments }) => attachments ?? []);
  return ["minutes.attachments", files.length && asWritten([...new Set(files.map(({ name }) => name))].join(", "))];
}

/** Of all members who were there at any time, in person or by proxy. @param {Period[]} periods @param {number} whole */
function sharesPresent(periods, whole) {
  const members = new Map(
    periods.filter(({ member }) => !member.guest).map(({ member }) => [member.id, member.weight]),
  );
  const weight = Number([...members.values()].reduce((sum, shares) => sum + shares, 0).toPrecision(15));
  return t("agenda.minutes.shares.of", { weight, whole, share: perCent(percentBeside(weight, whole)) });
}

/** @param {string | undefined} notes */
const notesView = (notes) => (notes ? html`<p class="notes" dir="auto" translate="no">${notes}</p>` : nothing);

/**
 * An item without a vote, or a motion that never came to one.
 * @param {Schemas["ItemView"]} item @param {number} number @param {string | undefined} notes
 */
const otherItem = ({ title, text, is_vote: isVote }, number, notes) => html`
  <section class="item">
    <h2>${number}. ${asWritten(title)}</h2>
    ${fullText(text)} ${notesView(notes)} ${isVote ? html`<p>${t("agenda.minutes.unheld")}</p>` : nothing}
  </section>
`;

/**
 * @param {Schemas["MeetingView"]} meeting @param {Schemas["HeldVote"] & {preface: unknown}} vote
 * @param {number} number
 */
function heldVote(meeting, { id, presence, by_proxy: byProxy, preface, results }, number) {
  const election = /** @type {Election} */ (meeting.votes.find((one) => one.id === id));
  const dated = datesOf(meeting.list, { hour: "numeric", minute: "2-digit" });
  const { present, members } = presence;
  const uncounted = [
    results.annulled ? `${t("charts.annulled")} ${t("charts.annulled.reason", { reason: results.annulled })}` : "",
    t(results.status === "cancelled" ? "minutes.vote.cancelled" : "minutes.uncounted"),
  ]
    .join(" ")
    .trim();
  const [from, to] = [dated(results.began), dated(results.ended)];
  const facts = [
    t(to ? "minutes.held" : "minutes.held.unclosed", { from, to, present, members }),
    ...quorumFacts(presence, meeting.quorum_by),
    t("minutes.took_part", { cast: share(votesIn(results.accounting), present) }),
    results.accounting.on_paper ? t("hands.minutes", { count: results.accounting.on_paper }) : "",
    election.proxies ? `${t("proxies.voted")}: ${figure(byProxy)}.` : "",
    results.final || !results.tally ? "" : certainty(results)[1],
    ...secrecy(election, results),
  ];
  const isTitled = results.tally && results.title !== results.questions[0].text;
  const said = html`${isTitled ? html`<p>${asWritten(results.title)}</p>` : nothing}${preface}<p class="soft">${facts.join(" ")}</p>`;
  const own = corrections(
    election.corrections.filter((one) => !one.on_list && one.kind !== "annulled"),
    dated,
  );
  if (!results.tally)
    return html`<section class="decision"><h2>${number}. ${asWritten(results.title)}</h2>${said}<p><strong>${uncounted}</strong></p></section>${own}`;
  const stories = storiesOf(/** @type {Counted} */ (results));
  /** @param {Story} story @param {number} at */
  const one = (story, at) =>
    decision(
      story,
      stories.length > 1 ? `${number}.${at + 1}` : `${number}.`,
      names(results, at),
      at ? undefined : said,
    );
  return html`${stories.map(one)}${own}`;
}

/** @param {Election} election @param {Dated} dated */
const countWait = ({ counts_at: time }, dated) =>
  time ? t("minutes.count.time", { time: dated(time) }) : t("minutes.count.organiser");

/** @param {number} count @param {Schemas["PaperResult"]} paper */
const paperFacts = (count, { confirmed, exposed }) =>
  `${t(confirmed ? "paper.minutes.two" : "paper.minutes.one", { count })} ${exposed ? t("paper.minutes.exposed", { count: exposed }) : ""}`;

/**
 * The shares that were present, where members have shares, and whether there was a quorum.
 * @param {Schemas["Presence"]} presence @param {Schemas["MeetingView"]["quorum_by"]} by
 */
function quorumFacts(presence, by) {
  const { present, members, present_weight: weight, members_weight: whole, has_quorum: hasQuorum } = presence;
  const needed = /** @type {number} */ (presence.needed); // Null only if `hasQuorum` is.
  const isWeighted = weight !== present || whole !== members;
  const isOfShares = isWeighted && hasQuorum !== null && by === "weight";
  const shares = { weight, whole, share: perCent(percentBeside(weight, whole, isOfShares ? [[needed, whole]] : [])) };
  const key = hasQuorum ? "minutes.quorum" : "minutes.quorum.missed";
  if (isOfShares) return [t(`${key}.weight`, shares)];
  return [isWeighted ? t("minutes.shares", shares) : "", hasQuorum === null ? "" : t(key, { needed })];
}

/** Whose votes their weight and group gave away. @param {Election} election @param {Results} results */
const secrecy = (election, { exposed = 0, alone = 0 }) => [
  ...(isNamed(election) ? [`${t("vote.named")}.`] : []),
  ...(alone ? [t("minutes.alone", { count: alone })] : []),
  ...(exposed > alone ? [t("minutes.exposed", { count: exposed - alone })] : []),
];

/** The method by its name, with seats and quota. @param {Story} story */
function methodFacts({ question: { method, rules }, rounds }) {
  if (method === "motion") return [];
  const quotas = ["stv", "meek"].includes(method)
    ? rounds.map((/** @type {Round} */ { threshold }) => threshold).filter(Boolean)
    : [];
  const [first, last] = [quotas[0], quotas.at(-1)].map((quota) => quota && figure(quota, 5));
  return [
    t("minutes.method", { name: t(`minutes.method.${method}`), seats: rules?.seats ?? 1 }),
    first ? t(first === last ? "minutes.quota" : "minutes.quota.falling", { first, last }) : "",
  ];
}

/**
 * The last of the `parts` stays on one sheet with the signatures, so that these never stand alone.
 * @param {Election} election @param {Fact[]} facts @param {unknown[]} parts @param {Fact[]} references
 */
function sheet(election, facts, parts, references, schemes = [election.scheme]) {
  const shown = parts.filter((part) => part !== nothing);
  const lines = ["place", "chair", "secretary"].map((name) => html`<span>${t(`minutes.${name}`)}</span>`);
  return html`
    <section class="minutes">
      <p class="letterhead">${asWritten(election.organised_by || branding.name)}${logo()}</p>
      <h1>${t("minutes", { title: election.title })}</h1>
      ${list(facts)} ${shown.slice(0, -1)}
      <div class="closing">${shown.at(-1)} <p class="signatures">${lines}</p></div>
      ${annex(election, references, schemes)}
    </section>
  `;
}

/**
 * How to verify the result, and whom that trusts. It follows the signatures, and is not part of what is signed.
 * @param {Election} election @param {Fact[]} references @param {string[]} schemes
 */
function annex(election, references, schemes) {
  const hasKeys = schemes.some((scheme) => !isNamed({ scheme }));
  /** @param {string} scheme */
  const label = (scheme) => (hasKeys && isNamed({ scheme }) ? `${t("vote.named")}: ` : "");
  const trust = [...schemes].sort().map((scheme) => label(scheme) + trustSentence({ ...election, scheme }));
  const { id, way, organiser_key: key, fingerprint } = election;
  /** @type {Fact[]} */
  const facts = [
    ["minutes.way", t(way === "mail" && key ? "minutes.way.mail.codes" : `minutes.way.${way}`)],
    ["minutes.trustees", hasKeys && trustees(election)],
    ["minutes.fingerprint", fingerprint],
    ...references,
  ];
  return html`
    <section class="annex">
      <h2>${t("minutes.annex")}</h2>
      <p>${t("minutes.check.how", { link: new URL(`/check/#${id}`, document.baseURI).href })} ${trust.join(" ")}</p>
      ${list(facts)}
    </section>
  `;
}

/**
 * Writes times in the election's zone, by default with year and zone: paper is read elsewhere, and years later.
 * @param {Election} election @param {Intl.DateTimeFormatOptions} form @returns {Dated}
 */
function datesOf({ time_zone: zone }, form = {}) {
  /** @type {Intl.DateTimeFormatOptions} */
  const whole = { day: "numeric", month: "long", year: "numeric", hour: "numeric", minute: "2-digit" };
  /** @type {Intl.DateTimeFormatOptions} */
  const options = Object.keys(form).length ? form : { ...whole, timeZoneName: "short" };
  // An offset is no zone for browsers of 2022. They write their own zone, and name it.
  const timeZone = zone?.includes("/") ? zone : undefined;
  return (time) => (time ? new Date(time).toLocaleString(locale(), { ...options, timeZone }) : "");
}

/**
 * `quorums` are numbers that the percentage must not seem to reach or miss wrongly.
 * @param {number} part @param {number} whole @param {number[]} quorums
 */
function share(part, whole, quorums = []) {
  const limits = quorums.map((needed) => [needed, whole]);
  return `${figure(part)} (${perCent(percentBeside(part, whole, limits))})`;
}

/** @param {Election} election */
const trustees = ({ trustees: holders, keys_needed: needed }) =>
  holders.length && holders.every(({ node }) => !node)
    ? t("minutes.trustees.named", { names: holders.map(({ name }) => name).join(", "), needed })
    : t("minutes.trustees.nodes");

/** @param {Fact[]} facts */
function list(facts) {
  /** @param {Fact} fact */
  const line = ([key, value, values]) => html`<div><dt>${t(key, values)}</dt><dd>${value}</dd></div>`;
  return html`<dl>${facts.filter(([, value]) => value).map(line)}</dl>`;
}

/** Who voted how on one question, if the vote was named. @param {Results} results @param {number} at */
const names = ({ questions, named, nameOf }, at) => (named ? namedAnswers(questions[at], at, named, nameOf) : nothing);

/** @param {Story} story @param {string} number @param {unknown} votes */
const decision = (story, number, votes, facts = html``) => html`
  <section class="decision">
    <h2>${number} ${asWritten(story.question.text)}</h2>
    ${fullText(story.question.full_text)} ${facts}
    <p><strong>${headline(story)}</strong> ${remarks(story).join(" ")}</p>
    <p>${methodFacts(story).join(" ")} ${countedSentence(story.outcome)}</p>
    ${figureTables(story)} ${votes}
  </section>
`;

/** @param {ProxyLine[]} lines */
function proxyTable(lines) {
  if (!lines.length) return nothing;
  const columns = [t("proxies.holder"), t("proxies.member"), ""].map((label) => ({ label }));
  const rows = lines.map(({ holder, member, state }) => [asWritten(holder), asWritten(member), t(`proxies.${state}`)]);
  return table({ caption: t("proxies.count", { count: lines.length }), columns, rows });
}

/** @param {Schemas["CorrectionView"][]} made @param {Dated} dated */
function corrections(made, dated, heading = t("corrected")) {
  /** @param {Schemas["CorrectionView"]} one */
  const line = (one) => html`<li>${correctionTime(one, dated)}: ${correctionSentence(one, dated)}</li>`;
  return made.length
    ? html`<section class="decision"><h2>${heading}</h2><ul>${made.map(line)}</ul></section>`
    : nothing;
}
