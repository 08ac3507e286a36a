// What a member sees in a meeting: the ballot while one is due, and else where the meeting stands.

import { isSingleFile } from "../ui/api.mjs";
import { attachmentList } from "../ui/attachments.mjs";
import { ask, asWritten, button, dialog, notice } from "../ui/components.mjs";
import { parts, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { codeEnding, nameOf, SCREENS, voteOf } from "../vote/protocol.mjs";
import { way } from "../vote/screens.mjs";
import { FEW, secrecyWarnings, someNames } from "./batch.mjs";
import { amendsView, backgroundView, debateView } from "./debate.mjs";
import { inNumberedOrder } from "./order.mjs";
import { isAllByHand, isVoid, phaseOf, progressOf, stateNotice } from "./state.mjs";
import { verdictView } from "./verdict.mjs";

/** @typedef {import("./seat.mjs").Seat} Seat @typedef {import("./round.mjs").Round} Round @typedef {import("./slip.mjs").Slip} Slip */

/** @param {Seat} seat */
export function seatView(seat) {
  const { round, known } = seat;
  const slip = round?.slip;
  const isOffline = !seat.isLive || (slip?.screen === "sending" && slip.isOffline);
  const offline = isOffline ? notice({ kind: "warn", text: t("meeting.offline") }) : nothing;
  const unsigned = seat.isUnsigned ? notice({ kind: "warn", text: t("meeting.unsigned") }) : nothing;
  const lost = round?.isOpen ? round.lostProxies.map((member) => notice({ text: round.lostProxy(member) })) : nothing;
  if (round?.batch) return html`${round.batch.view()} ${offline} ${lost}`;
  const requests = slip?.screen === "sending" ? nothing : seat.proxies?.confirmedRequests();
  if (round?.showsDirected)
    return html`${requests} ${unsigned} ${round.holder.view()} <div class="below">${offline} ${lost} ${others(round)}</div>`;
  // Below a ballot, so that no choice moves under a finger.
  if (slip)
    return html`${requests} ${ballot(slip)} <div class="below">${sameForAll(round)} ${offline} ${unsigned} ${lost} ${others(round)}</div>`;
  const isWaiting = phaseOf(known.meeting) === "running" && !round?.isUndecided;
  const { isHere } = seat;
  const presence = phaseOf(known.meeting) === "running" ? attendance(seat) : nothing;
  const wait = isWaiting ? html`<p>${t("meeting.wait")}</p>` : nothing;
  const debate = known.debate?.id ? html`<section class="card debate">${debateView(known.debate)}</section>` : nothing;
  const vote = html`${debate} ${lost} ${round ? lastVote(round) : nothing}`;
  return html`
    <h1><bdi>${known.meeting.title}</bdi></h1>
    ${offline} ${phaseOf(known.meeting) === "running" ? unsigned : stateNotice(known.meeting, seat.place)} ${seat.problems()}
    ${isHere ? html`${vote} ${wait}` : nothing} ${presence} ${isHere ? nothing : vote}
    ${known.meeting.state === "ended" ? nothing : seat.members.map((one) => seat.proxies?.view(one, { inMeeting: true }))}
    ${agenda(seat)} ${earlier(seat)}
  `;
}

/** @param {Slip} slip */
const whose = (slip) => voteOf(slip, slip.own);

/** @param {Slip} slip */
function ballot(slip) {
  const { round, screen } = slip;
  const saysWhose = round.slips.length > 1 || round.seat.members.length > 1 || slip.own.as_proxy;
  const place = `${round.slips.indexOf(slip) + 1} / ${round.slips.length}`;
  const directions =
    screen !== "sending" && round.holder?.isDirected(slip) ? round.holder.directionsView(slip) : nothing;
  const instructions = slip.own.as_proxy
    ? html`${directions}${round.seat.proxies?.instructionsOf(slip.member)}`
    : nothing;
  const sending = html`${way(2)}<h1>${t("vote.sending")}</h1><div class="waiting" aria-hidden="true"></div>
    <p>${t("vote.sending.text")}</p>`;
  const tellsOfLoss = slip.replacesLostBallot && screen === "choose";
  return html`
    ${tellsOfLoss ? notice({ kind: "warn", title: t("vote.lost"), text: t("vote.lost.text") }) : nothing}
    ${saysWhose ? html`<p class="member whose" role="status"><strong>${whose(slip)}</strong><bdi>${place}</bdi></p>` : nothing}
    ${round.seat.letter?.code ? html`<p class="code-ending">${codeEnding(round.seat.letter)}</p>` : nothing}
    ${screen === "sending" ? nothing : [backgroundView(round.vote), instructions]}
    <div class=${saysWhose && screen === "review" ? "cast-in-sight" : ""}>
      ${screen === "sending" ? sending : SCREENS[screen](slip, { stays: true })}
    </div>`;
}

/**
 * Tells a vote from its repeat, which has the same title. What replaces an item that was never opened is no repeat.
 * @typedef {{id: string, repeats?: string | null}} Attempt
 * @param {Seat} seat @param {Attempt} vote @param {Attempt[]} all
 */
function attemptTag(seat, { id, repeats }, all) {
  const isReplaced = seat.held.has(id) && all.some((other) => other.repeats === id);
  if (!isReplaced && !(repeats && seat.held.has(repeats))) return nothing;
  return html` <span class="tag">${t(isReplaced ? "meeting.replaced" : "meeting.repeat")}</span>`;
}

/** One step for a holder who votes alike for all who have left it to her. @param {Round} round */
function sameForAll(round) {
  const { slip, holder, alike } = round;
  const included = alike.filter((other) => !holder?.isInstructed(other));
  if (slip.screen !== "review" || !included.length || holder?.isDirected(slip)) return nothing;
  const skipped = alike.length - included.length;
  const members = included.map(({ own }) => own);
  return html`${secrecyWarnings(round, members)}
    <p>${button(t("meeting.same", { count: included.length + 1 }), { onClick: () => round.castAlike() })}</p>
    ${skipped ? html`<p class="soft small">${t("holder.skipped", { count: skipped })}</p>` : nothing}`;
}

/** It is read when it is unfolded, so it is offered even while the page knows of no item. @param {Seat} seat */
function agenda(seat) {
  const { place } = seat;
  const { items = [] } = seat.agenda ?? {};
  const onToggle = ({ target }) => {
    seat.isAgendaShown = target.open;
    if (target.open) seat.catchUp();
  };
  const line = (
    item,
  ) => html`<li>${item.number ? `${item.number}. ` : nothing}${asWritten(item.title)}${attemptTag(seat, item, items)}
    ${amendsView(items.find(({ id }) => id === item.amends)?.title)}</li>`;
  return html`<details .open=${seat.isAgendaShown} @toggle=${onToggle}>
    <summary>${t("meeting.agenda")}</summary>${place ? html`<p>${asWritten(place)}</p>` : nothing}
    ${items.length ? html`<ul class="items">${inNumberedOrder(items).map(line)}</ul>` : html`<p>–</p>`}</details>`;
}

/** The other ballots of this login: what became of them, or the way there. @param {Round} round */
function others(round) {
  if (round.slip.screen === "sending") return nothing;
  const directed = round.holder?.waiting ?? [];
  const slips = round.slips.filter((slip) => slip !== round.slip && !directed.includes(slip));
  const blank = slips.filter((slip) => slip.isBlank);
  const recorded = slips.filter(({ screen }) => screen === "recorded");
  const rest = slips.filter((slip) => !blank.includes(slip) && !recorded.includes(slip));
  const wayTo = (slip) =>
    html`<p>${button(html`<span class="whose-line">${whose(slip)}</span>`, { onClick: () => round.turnTo(slip) })}</p>
      ${slip.own.as_proxy ? round.seat.proxies?.instructionsOf(slip.member) : nothing}`;
  const back = html`<p>${button(`${t("holder.title")} (${directed.length})`, { onClick: () => round.turnTo(null) })}</p>`;
  return html`${ticks(recorded)} ${fates(rest)} ${directed.length && !round.showsDirected ? back : nothing}
    ${folded(blank, "holder.others", wayTo)}`;
}

/** Ticks off recorded ballots. A green notice would seem to be about the ballot above it. @param {Slip[]} slips */
function ticks(slips) {
  const { single, many } = splitOffMany(slips);
  const names = [...single.map(whose), ...(many.length ? [whoseProxies(many)] : [])];
  return names.map((name) => html`<p class="soft small">✓ ${name}</p>`);
}

/** @param {Slip[]} slips */
function whoseProxies(slips) {
  const members = slips.map(({ own }) => own);
  return parts("proxy.for", { name: someNames(slips[0].round, members) });
}

/** Splits off the ballots held by proxy if they are too many to show one by one. @param {Slip[]} slips */
function splitOffMany(slips) {
  const proxies = slips.filter(({ own }) => own.as_proxy);
  const many = proxies.length > FEW ? proxies : [];
  return { single: slips.filter((slip) => !many.includes(slip)), many };
}

/** Shows a line for each ballot, and folds those of many proxies under a summary. @param {Slip[]} slips */
function folded(slips, summary, line) {
  const { single, many } = splitOffMany(slips);
  return html`${single.map(line)}
    ${many.length ? html`<details><summary>${t(summary, { count: many.length })}</summary>${many.map(line)}</details>` : nothing}`;
}

/** No server knows whose a ballot is. But if all who began have voted, so has this member. @param {Slip} slip */
function hasSurelyVoted({ own, round: { id, shown, seat } }) {
  const { turnout } = seat.known;
  const newest = turnout?.id === id && turnout.issued + turnout.cast > shown?.issued + shown?.cast ? turnout : shown;
  return own.credential_issued && shown && newest.issued === newest.cast;
}

/** What became of a ballot. "Recorded" is said only after the receipt was verified. @param {Slip} slip */
function fateOf(slip, { withAnswer = true } = {}) {
  const said = (kind, title, text = "") => ({ kind, title: title && t(title), text });
  if (!slip.asked.length) return said("info", "", t("vote.unasked"));
  if (slip.screen === "recorded") {
    const earlier = slip.wasSealed ? t("vote.earlier") : "";
    const answer = withAnswer && slip.namedAnswer && t("meeting.answer", { answer: slip.namedAnswer });
    return said("good", "vote.recorded", earlier || answer || (slip.round.isOpen ? t("vote.signed") : ""));
  }
  if (slip.screen === "lost")
    return said("bad", "vote.lost", [t("vote.lost.text"), t("vote.lost.tell"), t("vote.lost.elsewhere")].join(" "));
  if (slip.screen === "stopped") return said("bad", "vote.stopped.refused", slip.problem);
  if (slip.isOnPaper || slip.own.on_paper)
    return said("info", "meeting.by_hand", slip.round.isOpen ? t("meeting.by_hand.undo") : "");
  const screen = slip.screen === "elsewhere" && hasSurelyVoted(slip) ? "voted" : slip.screen;
  if (screen === "elsewhere" && slip.round.isOpen)
    return said("warn", "vote.elsewhere", `${t("vote.elsewhere.text")} ${t("meeting.elsewhere")}`);
  if (["voted", "elsewhere"].includes(screen)) return said("info", `vote.${screen}`, t(`vote.${screen}.text`));
  return said("warn", "meeting.missed");
}

/** Says what became of these ballots. Many proxies that fared alike share one notice. @param {Slip[]} slips */
function fates(slips) {
  const { single, many } = splitOffMany(slips);
  const fateNotice = ({ kind, title, text }, name) => {
    return notice({
      kind,
      title,
      text: html`${name ? html`<span class="whose-line">${name}</span>` : nothing}${text}`,
    });
  };
  const keys = many.map((slip) => JSON.stringify(fateOf(slip, { withAnswer: false })));
  const shared = [...new Set(keys)].map((key) => {
    const alike = many.filter((_, place) => keys[place] === key);
    return fateNotice(JSON.parse(key), whoseProxies(alike));
  });
  return [...single.map((slip) => fateNotice(fateOf(slip), slip.round.slips.length > 1 && whose(slip))), ...shared];
}

/** @param {Round} round */
function lastVote(round) {
  const { seat, vote, slips } = round;
  // A new code looks like a late arrival: the vote's roll has neither.
  const late = seat.letter ? "meeting.late.code" : "meeting.late";
  const why = seat.isHere ? late : "meeting.absent.text";
  const isLeftOut =
    round.isOpen &&
    round.shown &&
    !seat.own(round.shown.voters).length &&
    !round.exclusions.length &&
    !round.represented.length &&
    !seat.members.every(({ guest }) => guest);
  const excluded = ({ member, reason }) => {
    const name =
      seat.members.length > 1
        ? html`<span class="whose-line">${asWritten(member.name ?? member.number)}</span>`
        : nothing;
    return notice({ title: t("meeting.excluded"), text: html`${name}${asWritten(reason)}` });
  };
  const progress = round.isOnlookerOfHands ? nothing : progressOf(vote, seat.known.turnout);
  const isByHand = !round.isOpen && isAllByHand(vote, seat.known.turnout);
  const isHandDue = vote.show_of_hands && slips.some(({ own }) => isByHand || own.on_paper);
  const state =
    vote.status === "tallied" && round.definition
      ? outcome(seat, seat.held.get(round.id))
      : html`<section class="card">${backgroundView(vote)}<h2><bdi>${vote.title}</bdi></h2>${isHandDue ? notice({ kind: "warn", title: progress }) : html`<p>${progress}</p>`}</section>`;
  if (isVoid(vote)) return state;
  const totals = round.holder && round.isUndecided ? round.holder.handsView() : nothing;
  const own = html`
    ${round.problem ? notice({ kind: "bad", text: round.problem }) : fates(isByHand ? [] : slips)}
    ${round.exclusions.map(excluded)} ${round.isOpen ? round.represented.map((member) => withHolder(seat, member)) : nothing}
    ${isLeftOut ? notice({ kind: "warn", text: t(why) }) : nothing}`;
  return html`${round.isOpen ? [totals, own, state] : [state, totals, own]} ${receipts(round)}`;
}

/** @param {Seat} seat @param {any} member An own one, whose ballot in this vote is the holder's. */
function withHolder(seat, member) {
  const holder = seat.proxies?.holderOf(member.id);
  const key = member.credential_issued ? "proxy.ballot.cast" : "proxy.ballot.held";
  const name =
    seat.members.length > 1
      ? html`<span class="whose-line">${asWritten(member.name ?? member.number)}</span>`
      : nothing;
  return seat.proxies
    ? notice({
        title: holder && t("proxy.holder.is", { name: holder }),
        text: html`${name}${t(key, { button: t("meeting.arrive") })}`,
      })
    : nothing;
}

/** @param {Seat} seat @param {any} vote */
function outcome(seat, vote) {
  if (vote.status !== "tallied") return vote.status ? html`<p>${progressOf(vote, null)}</p>` : nothing;
  // A new tab would not have the member's login.
  const check = html`<a href="/e/#${vote.id}">${t("meeting.check")}</a>`;
  const names = seat.namesIn(vote);
  return html`${amendsView(vote.motion)}${verdictView(vote.questions, vote)}${names}${isSingleFile ? nothing : html`<p class="small">${check}</p>`}`;
}

/** @param {Round} round */
function receipts({ slips }) {
  const one = (slip) => {
    const [id, title] = [`receipt-${slip.member}`, t("vote.receipt.title")];
    const name = nameOf(slip, slip.own);
    const named = html`<span class="whose-line">${t("vote.receipt")} · ${name ? asWritten(name) : whose(slip)}</span>`;
    const label = slips.length > 1 ? named : t("vote.receipt");
    const answers = { yes: t("vote.receipt.yes"), no: t("vote.cancel"), onYes: () => slip.saveReceipt() };
    const onClick = () => (slip.receiptShowsVote ? ask(id) : slip.saveReceipt());
    return html`<p>${button(label, { kind: "quiet", onClick })}</p>
      ${dialog({ id, title, text: t("vote.receipt.text"), ...answers })}`;
  };
  const withReceipt = slips.filter(({ recorded }) => recorded);
  return folded(withReceipt, "holder.receipts", one);
}

/** @param {Seat} seat */
function attendance(seat) {
  const { members, present } = seat;
  const line = (member) => {
    const [name, isHere] = [nameOf({ shown: { voters: members } }, member), present[member.id]];
    const who = name ? asWritten(name) : member.id === seat.letter?.voter && codeEnding(seat.letter);
    const change = button(t(isHere ? "meeting.leave" : "meeting.arrive"), {
      ...{ kind: isHere || members.length > 1 ? "plain" : "main", busy: seat.busy },
      onClick: () => seat.attend(member.id, !isHere),
    });
    return html`<li class="member"><span>${who ? html`<strong>${who}</strong>` : nothing}
      <span class="tag ${isHere ? "good" : "warn"}">${t(isHere ? "meeting.present" : "meeting.absent")}</span></span>
      ${change}</li>`;
  };
  const isMarkedGone = members.some(({ id }) => seat.isMarkedGoneByChair(id));
  const isExpected = members.length === 1 && !(seat.isHere || isMarkedGone || seat.proxies?.givenBy(members[0].id));
  return html`${members.length > 1 ? html`<p>${t("meeting.who")}</p>` : nothing}
    ${isExpected ? notice({ kind: "warn", text: t("meeting.tap", { button: t("meeting.arrive") }) }) : nothing}
    ${isMarkedGone ? notice({ kind: "warn", title: t("meeting.gone"), text: t("meeting.tap", { button: t("meeting.arrive") }) }) : nothing}
    ${members.every(({ guest }) => guest) ? html`<p>${t("meeting.guest")}</p>` : nothing}
    ${seat.lingering.map((member) => leaving(seat, member))}
    <ul class="card attendance">${members.map(line)}</ul>
    ${attachmentList(seat.page, seat.id, seat.attachments)}`;
}

/** A proxy counts only once its member has left. @param {Seat} seat @param {any} member */
function leaving(seat, member) {
  const name = seat.members.length > 1 ? nameOf({ shown: { voters: seat.members } }, member) : "";
  const title = t("meeting.leaving");
  const text = html`${name ? html`<span class="whose-line">${asWritten(name)}</span>` : nothing}${t("meeting.leaving.text")}`;
  const answers = { yes: t("meeting.leave"), no: t("meeting.stay"), onYes: () => seat.attend(member.id, false) };
  // The question is for the moment of giving the proxy. A member who arrives later is not leaving.
  const holder = seat.proxies.holderOf(member.id);
  const held = notice({ title: holder && t("proxy.holder.is", { name: holder }), text });
  return html`${held} ${dialog({ id: `leaving-${member.id}`, title, text, ...answers })}`;
}

/** @param {Seat} seat */
function earlier(seat) {
  const held = [...seat.held.values()];
  const votes = held.filter(({ id }) => id !== seat.round?.id);
  const one = (vote) => html`<details @toggle=${({ target }) => target.open && seat.recall(vote.id)}>
    <summary><bdi>${vote.title}</bdi>${attemptTag(seat, vote, held)}</summary>${outcome(seat, vote)}</details>`;
  return votes.length ? html`<h2>${t("meeting.earlier")}</h2>${votes.map(one)}` : nothing;
}
