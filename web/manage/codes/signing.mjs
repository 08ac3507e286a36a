// The opening of an election with voting codes. The nodes write the definition; the organiser signs it only after this
// page has compared it with the draft that was shown, and its roll with the code file.

import { rollLeaf } from "../../lib/audit/roll.mjs";
import { readDefinition } from "../../lib/definitions/definition.mjs";
import { decode, encode } from "../../lib/definitions/document.mjs";
import { base64url, compare, equal, hex, unbase64url } from "../../lib/format/bytes.mjs";
import { frameHash } from "../../lib/format/frame.mjs";
import { Tree } from "../../lib/format/merkle.mjs";
import { MOST_ORDERED } from "../../lib/format/orders.mjs";
import { isNamed, schemeOf } from "../../lib/scheme/name.mjs";
import { DEFINITIONS, weightClassesOf } from "../../schemes/definitions.mjs";
import { asWritten, notice } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { checkbox } from "../parts/choices.mjs";
import { someOf } from "../parts/names.mjs";
import { holdsTheOnlyKey } from "../parts/next.mjs";
import { prompt, Stopped } from "../parts/prompt.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { loadScheme } from "../parts/scheme.mjs";
import { fingerprintList } from "../parts/trustee-keys.mjs";
import { onlyFor } from "../questions/groups.mjs";
import { act, patiently } from "./acts.mjs";
import { compared } from "./compared.mjs";
import { merging, regrouping } from "./merging.mjs";
import { digitsOf, ordersFor } from "./orders.mjs";

const DIGEST_BYTES = 32;
/** A vote in a meeting gets its closing time as it opens: a day later, by a clock that may differ from this one. */
const LONGEST_VOTE_MS = 25 * 3_600_000;

/**
 * Opens the election or a vote of the meeting, and returns what the node answers. Throws Stopped, Refused, NoAnswer.
 * @param {boolean} [isByHand] Whether the vote is a show of hands, whose ticks and close are signed with it.
 */
export async function openSigned(desk, shown, isByHand = false) {
  const path = `/api/elections/${shown.id}`;
  const { holders: inFile, leftOut, doubt } = await compared(desk);
  if (inFile.some(({ key }) => !key)) throw new Stopped(t("refused.CodesMissing"));
  if (doubt) throw new Stopped(`${doubt} ${t("codes.unsigned")}`);
  const prepared = await patiently(`${path}/opening`, {});
  const data = unbase64url(prepared.definition);
  const definition = readDefinition(data);
  const scheme = await loadScheme(definition);
  const regroup = regrouping(definition);
  const holders = inFile.map((holder) => ({ ...holder, member: regroup(holder.member) }));
  const entitled = desk.meeting ? await presentOf(holders, desk, path) : holders;
  const voting = (people) => asOnRoll(people, definition);
  const roll = { size: entitled.length, root: rootOf(voting(entitled), unbase64url(prepared.digests)) };
  const draft = desk.meeting ? inMeeting(desk.election, shown, definition) : shown;
  const { guests = [], excluded = [] } = definition.meeting ?? {};
  const members = holders.filter((holder) => !guests.some(({ id }) => id === idOf(holder)));
  const unlike =
    difference(scheme, decode(data), draft, roll, desk.meeting ? members : []) ??
    (hasClassesFor(voting(members), definition) && areInFile(holders, guests, excluded) ? "" : "roll");
  if (unlike) throw new Stopped(`${t(`codes.unlike.${unlike}`)} ${t("codes.unsigned")}`);
  const fingerprints = scheme.turns ? await fingerprintsIn(scheme.turns, shown, prepared.definition) : [];
  const mustCompare = !isNamed(definition) && !definition.node_trustees && !desk.trusteeKeys.wereCompared(fingerprints);
  if (guests.length || excluded.length) await confirmPeople(desk, holders, guests, excluded);
  // The chair has the vote before them, and is asked only what no program can know.
  if (!desk.meeting || leftOut.length || mustCompare)
    await askToSign(desk, definition, leftOut, mustCompare && fingerprintsView(definition, fingerprints, scheme));
  const eid = base64url(frameHash("election", data));
  if (!isByHand) return act(desk, "open", { eid }, shown);
  const [order, ...handOrders] = await ordersFor(desk, shown, showOfHands(eid, entitled));
  return patiently(`${path}/open?order=${order}`, { eid, by_hand: true, hand_orders: handOrders });
}

/** Lists the acts of a show of hands: the opening, the ticks of the `entitled` in the order of their ids, the close. */
function showOfHands(eid, entitled) {
  const voters = entitled.map(({ id }) => id).sort((first, second) => compare(unbase64url(first), unbase64url(second)));
  /** @type {[string, object][]} */
  const acts = [["open", { eid }]];
  for (let start = 0; start < voters.length; start += MOST_ORDERED)
    acts.push(["paper/voters", { voters: voters.slice(start, start + MOST_ORDERED) }]);
  return [...acts, ["close", {}]];
}

/** Those of the trustees' shared keys, computed from the very definition that is signed. Throws Stopped. */
async function fingerprintsIn({ fingerprintsInDefinition }, { id }, definition) {
  const fingerprints = await fingerprintsInDefinition(id, definition);
  if (!fingerprints.length) throw new Stopped(`${t("codes.unlike.trustees")} ${t("codes.unsigned")}`);
  return fingerprints;
}

/** An election merges weight classes, and a meeting's secret vote by heads gives everybody one vote. */
function asOnRoll(holders, definition) {
  const withOneVote = (member) => (definition.meeting.entitled ? { ...member, weight: 1 } : member);
  const classify = definition.meeting ? withOneVote : merging(definition);
  return holders.map((holder) => ({ ...holder, member: classify(holder.member) }));
}

const idOf = ({ id }) => hex(unbase64url(id));

/** Whether the guests have the keys that the code file has, and the excluded their weights and groups. */
function areInFile(holders, guests, excluded) {
  const byId = new Map(holders.map((holder) => [idOf(holder), holder]));
  const hasKey = ({ id, key }) => byId.has(id) && hex(unbase64url(byId.get(id).key)) === key;
  const hasTerms = ({ id, weight, decimals, group }) => {
    const member = byId.get(id)?.member;
    const terms = guests.some((guest) => guest.id === id)
      ? [0, 0, ""]
      : member && [...digitsOf(member.weight), member.group];
    return String(terms) === String([weight, decimals, group]);
  };
  return guests.every(hasKey) && excluded.every(hasTerms);
}

/** By code file: the guests that the chair has confirmed. */
const confirmedGuests = new WeakMap();

/** The code file does not know who is a guest or may not vote, so the chair confirms the names. Throws Stopped. */
async function confirmPeople(desk, holders, guests, excluded) {
  const names = (people) =>
    people.map(({ id }) => someOf([holders.find((holder) => idOf(holder) === id).member])).join(", ");
  const line = ([kind, people]) =>
    people.length ? html`<p>${t(`agenda.sign.${kind}`)} ${asWritten(names(people))}</p>` : nothing;
  const content = () => Object.entries({ guests, excluded }).map(line);
  const ids = guests.map(({ id }) => id).join();
  if (excluded.length || confirmedGuests.get(desk.codes) !== ids)
    await prompt(desk, { title: t("agenda.sign"), content, yes: t("agenda.sign.yes") });
  confirmedGuests.set(desk.codes, ids);
}

/** Those whom the nodes have called to the vote at `path`. */
async function presentOf(holders, { election, codes }, path) {
  const called = new Set((await wholeRoll({ election, codes, path })).map(({ id }) => id));
  return holders.filter(({ id }) => called.has(id));
}

/** What a vote must be: of this meeting, with the way and the key that the code file was held against. */
function inMeeting({ id, way, organiser_key }, vote, { closesUs }) {
  const closes = Math.floor(closesUs / 1000);
  const isUsual = !vote.closes_at && closes > Date.now() && closes < Date.now() + LONGEST_VOTE_MS;
  return { ...vote, meeting: id, way, organiser_key, ...(isUsual && { closes_at: new Date(closes).toISOString() }) };
}

/** How many members have each weight in each group, as lines that can be compared. */
function censusOf(holders) {
  const counted = new Map();
  for (const { member } of holders) {
    const terms = [...digitsOf(member.weight), member.group].join(" ");
    counted.set(terms, (counted.get(terms) ?? 0) + 1);
  }
  return [...counted].map(([terms, voters]) => `${voters} ${terms}`).sort();
}

/** Without one, a voter cannot vote. A meeting's vote has them for its absent members too. */
function hasClassesFor(holders, definition) {
  const { decimals = 0 } = definition;
  const classes = weightClassesOf(definition);
  const terms = holders.map(({ member }) => [...digitsOf(member.weight), member.group]);
  const wanted = new Set(terms.map(([digits, places, group]) => `${digits * 10 ** (decimals - places)} ${group}`));
  return (
    decimals === terms.reduce((most, [, places]) => Math.max(most, places), 0) &&
    (DEFINITIONS[schemeOf(definition)].hasSoundClasses?.(definition) ?? true) &&
    classes.length === wanted.size &&
    classes.every(({ weight, group = "" }) => wanted.has(`${weight} ${group}`))
  );
}

/** Of leaves made from the file. Only the digests of the addresses are the nodes': no vote depends on them. */
function rootOf(holders, digests) {
  const tree = new Tree();
  const voters = holders.map(({ id, member, key }) => ({ id: unbase64url(id), member, key: unbase64url(key) }));
  for (const [at, { id, member, key }] of voters.sort((one, other) => compare(one.id, other.id)).entries()) {
    const [weight, decimals] = digitsOf(member.weight);
    const digest = digests.subarray(at * DIGEST_BYTES, (at + 1) * DIGEST_BYTES);
    tree.append(rollLeaf(id, { weight, decimals, group: member.group, key }, digest));
  }
  return hex(tree.root());
}

/** The first part in which a definition is not the draft with this roll and these members of its meeting; or undefined. */
function difference(scheme, definition, draft, roll, members) {
  const { id: meeting = "", members: census = [] } = definition.meeting ?? {};
  const counted = census
    .map(({ voters, weight, decimals, group }) => [voters, weight, decimals, group].join(" "))
    .sort();
  const ms = (time) => (time ? Date.parse(time) : 0);
  const inMs = (us) => Math.floor(us / 1000);
  const inHex = (id) => hex(unbase64url(id ?? ""));
  const same = (name, absent) => [definition[name] ?? absent, draft[name] ?? absent];
  const people = draft.trustees.filter(({ node }) => !node);
  const { times = [[], []], trustees } = scheme.terms(definition, draft, people);
  const parts = {
    texts: [
      ...["title", "description", "organised_by", "contact"].map((name) => same(name, "")),
      [definition.first_round ?? "", inHex(draft.first_round)],
      [meeting, inHex(draft.meeting)],
    ],
    questions: [
      ...["questions", "attachments", "unopposed"].map((name) => same(name, [])),
      ...["one_office", "needs_quorum"].map((name) => same(name, false)),
    ],
    times: [
      [inMs(definition.opens_us), ms(draft.opens_at)],
      [inMs(definition.closes_us), ms(draft.closes_at)],
      [
        definition.counts_us === undefined ? [] : [inMs(definition.counts_us)],
        draft.count_waits ? [ms(draft.counts_at)] : [],
      ],
      times,
    ],
    trustees: [[schemeOf(definition), schemeOf(draft)], trustees],
    roll: [
      [definition.roll, roll],
      [counted, censusOf(members)],
      ...["late_voters", "paper"].map((name) => same(name, false)),
      same("way", "mail"),
      same("organiser_key", ""),
      same("proxies", 0),
    ],
  };
  const differ = ([signed, shown]) => !equal(encode([signed]), encode([shown]));
  return Object.keys(parts).find((name) => parts[name].some(differ));
}

function fingerprintsView({ trustees }, shared, scheme) {
  const line = (trustee) =>
    html`<li>${asWritten(trustee.name)} <code translate="no">${scheme.fingerprintOf(trustee).slice(0, 16)}</code></li>`;
  return html`<p>${t("codes.sign.prints")}</p>${shared.length ? fingerprintList(shared) : html`<ul>${trustees.map(line)}</ul>`}`;
}

function keyHolders(desk, definition) {
  if (isNamed(definition)) return notice({ title: t("vote.named"), text: t("naming.no_trustees") });
  if (definition.node_trustees) return notice({ kind: "warn", text: t("codes.sign.nodes") });
  const count = definition.trustees.length;
  return html`<p>${count === 1 && holdsTheOnlyKey(desk.election) ? t("own.only") : t("trustees.needed", { needed: definition.k, count })}</p>`;
}

/**
 * Shows what is signed, from the definition itself, and asks what no program can know. Throws Stopped.
 * @param {import("../../lib/client/code-file.mjs").Member[]} leftOut Who is in the file and not on the roll.
 * @param {unknown} fingerprints Those that she has still to compare, if any.
 */
function askToSign(desk, definition, leftOut, fingerprints) {
  const { title, questions, opensUs, closesUs, roll } = definition;
  const absent = notice({
    kind: "warn",
    title: t("codes.sign.absent", { count: leftOut.length }),
    text: asWritten(someOf(leftOut)),
  });
  const asked = Object.entries({ absent: leftOut.length && absent, trustees: fingerprints }).filter(([, view]) => view);
  const agreed = {};
  const agreement = ([name, view]) =>
    html`${view}${checkbox(`agreed-${name}`, t(`codes.agree.${name}`), agreed[name], (checked) => (agreed[name] = checked))}`;
  const question = ({ text, options, groups }) =>
    html`<li>${onlyFor({ groups })}${asWritten(text)} <span class="soft">${asWritten(options.join(" · "))}</span></li>`;
  const content = () => html`
    <p><strong>${asWritten(title)}</strong></p>
    <ul>${questions.map(question)}</ul>
    <p>${opensUs ? t("open.opens", { time: moment(opensUs / 1000) }) : t("open.now")} ${t("open.closes", { time: moment(closesUs / 1000) })}</p>
    ${keyHolders(desk, definition)}
    ${notice({ kind: "good", text: t("codes.sign.roll", { count: roll.size }) })} ${asked.map(agreement)}
  `;
  const onYes = () => {
    for (const [name] of asked) if (!agreed[name]) throw new Stopped(t(`codes.agree.${name}.missing`));
  };
  return prompt(desk, { title: t("codes.sign.title"), content, yes: t("codes.sign"), onYes });
}
