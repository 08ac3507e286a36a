// The booth's screens, one main button each; those that show a ballot or concern another device come
// later, in marking.mjs and devices.mjs.

import { api } from "../ui/api.mjs";
import { asWritten, button, notice, steps } from "../ui/components.mjs";
import { moment, parts, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { prose } from "../ui/text.mjs";

/** @typedef {import("./booth.mjs").Booth} Booth */

/** Safari deletes a site's storage after seven days without a visit. */
const SAFARI_KEEPS_MS = 7 * 24 * 3600 * 1000;

/** Tells whether an election waits for its organiser after a restore. */
export const isPaused = (election) => election?.status === "open" && election.after_restore === "paused";

/** Tells whether voting has ended, without a cancellation. */
export const isClosed = (election) => ["closed", "published", "tallied"].includes(election?.status);

export const wrong = (text) => (text ? notice({ kind: "bad", text }) : nothing);
/** The sign-in itself says that a link has ended. */
export const signInProblem = (text) => wrong(api.hasLinkEnded && text === t("refused.InvalidToken") ? "" : text);
export const way = (place) => steps([t("vote.steps.choose"), t("vote.steps.review"), t("vote.steps.cast")], place);

/** Nothing is known yet: no word that could be wrong. */
const loading = () => html`<h1>${t("vote.title")}</h1><div class="waiting" aria-hidden="true"></div>`;

/** What is voted on, and who asks for it. @param {Booth} booth */
function welcome(booth, { signIn }) {
  const heading = t(booth.wantsCount ? "vote.inclusion" : "vote.title");
  const { title = heading, organised_by: name, description, closes_at: closes, status } = booth.shown ?? {};
  const facts = html`
    ${name ? html`<p class="soft">${parts("vote.by", { name: asWritten(name) })}</p>` : nothing}
    ${description ? html`<div class="intro">${prose(description)}</div>` : nothing}
    ${closes && status === "open" ? html`<p>${t("vote.until", { time: moment(closes, booth.shown) })}</p>` : nothing}
    ${signIn.asksAddress ? html`<p>${t(booth.wantsCount ? "signin.members" : "vote.begin")}</p>` : nothing}
  `;
  return html`<h1><bdi>${title}</bdi></h1>${signIn.isWaiting ? nothing : facts}${signInProblem(booth.problem)}
    <div class="card">${signIn.view()}</div>`;
}

/** @param {Booth} booth */
function sending(booth) {
  const offline = html`${notice({ kind: "warn", text: t(booth.store.lasts ? "vote.offline" : "vote.offline.volatile") })}
    <div class="actions">${button(t("vote.now"), { kind: "main", onClick: () => dispatchEvent(new Event("online")) })}</div>
    ${booth.canHandOver ? booth.kit.waysOut(booth) : nothing}`;
  return html`
    ${way(2)}
    <h1>${t("vote.sending")}</h1>
    <div class="waiting" aria-hidden="true"></div>
    <p>${t("vote.sending.text")}</p>
    ${booth.isOffline ? offline : nothing}
  `;
}

/** The only place that says so. @param {Booth} booth */
function recorded(booth, { ask, done, next }) {
  const isCounted = booth.shown?.status === "tallied" && !booth.isForgotten;
  const saveReceipt = () => (booth.receiptShowsVote ? ask("receipt") : booth.try(() => booth.saveReceipt()));
  return html`
    ${confirmation()}
    ${booth.wasSealed ? notice({ kind: "warn", text: t("vote.earlier") }) : nothing}
    ${whatComes(booth.shown ?? {})} ${countWait(booth.shown ?? {})} ${wrong(booth.problem)}
    ${receiptAdvice(booth)}
    ${returnAdvice(booth)}
    <div class="actions">
      ${
        isCounted
          ? button(t(booth.receiptShowsVote ? "vote.counted" : "vote.inclusion"), {
              kind: "main",
              busy: booth.isBusy,
              onClick: () => booth.try(() => booth.showCounted()),
            })
          : button(t("vote.done"), { kind: "main", onClick: done })
      }
      ${isCounted ? resultLink(booth) : nothing}
      ${booth.isForgotten ? nothing : button(t("vote.receipt"), { onClick: saveReceipt })}
      ${clearing(booth, { ask, next })}
    </div>
    <p role="status">${booth.isForgotten ? t("vote.forgotten") : ""}</p>
    ${booth.testing?.recordedPart() ?? nothing}
  `;
}

const confirmation = () => html`
  <div class="recorded">
    <h1>${t("vote.recorded")}</h1>
    <p>${t("vote.signed")}</p>
  </div>
`;

/** Tells a returning voter that her vote is final. Without a link or a code, the visitor may be somebody else. @param {Booth} booth */
function returnAdvice({ wasThere, isForgotten, letter, shown }) {
  if (!wasThere || isForgotten || shown?.status !== "open") return nothing;
  const isIdentified = letter || api.link;
  return html`<p>${t("vote.is_final")}</p>${isIdentified ? nothing : html`<p>${t("vote.shared")}</p>`}`;
}

/** Advises saving the receipt if this device will not, or may not, keep it until the count. @param {Booth} booth */
function receiptAdvice({ forgetsReceipt, isForgotten, shown }) {
  if (forgetsReceipt) return html`<p>${t("vote.whose.receipt")}</p>`;
  const countTime = shown?.counts_at ?? shown?.closes_at;
  const isFarOff = countTime && Date.parse(countTime) - Date.now() > SAFARI_KEEPS_MS;
  return isFarOff && shown.status === "open" && !isForgotten ? html`<p>${t("vote.receipt.advice")}</p>` : nothing;
}

/** @param {Booth} booth */
const resultLink = ({ id }) => html`<a class="button" href="/e/#${id}">${t("vote.result")}</a>`;

/** For a device that others use too. @param {Booth} booth */
export function clearing(booth, { ask, next }) {
  const onward = (words) => button(t(words), { onClick: () => booth.try(() => booth.turnTo("")) });
  const mayHold = booth.proxies && booth.shown.status === "open" && !booth.isForgotten && holdsPerhaps(booth);
  if (booth.forgetsReceipt && booth.shown.voters.length === 1) return nothing; // The next member has a link of their own.
  if (booth.forgetsReceipt) return onward(mayHold ? "proxy.next" : "vote.next");
  if (booth.isForgotten) return button(t("vote.next"), { onClick: next });
  const follow = button(t("vote.next"), { onClick: () => booth.leave().then(next) });
  return html`${mayHold ? onward("proxy.next") : nothing} ${booth.letter ? follow : nothing} ${button(t("vote.forget"), { kind: "quiet", onClick: () => ask("forget") })}`;
}

/** Nobody knows before the sign-in. */
const holdsPerhaps = ({ shown: { voters } }) => !voters?.length || voters.some((one) => one.as_proxy);

/** When a count that waits will start, until it does. */
function countWait(election) {
  const { status, count_waits: waits, counts_at: time, count_waits_for: reason } = election;
  if (!waits || !(status === "open" || reason === "time" || reason === "organiser")) return nothing;
  return html`<p>${time ? t("vote.count.time", { time: moment(time, election) }) : t("vote.count.organiser")}</p>`;
}

function whatComes(election) {
  const { status = "open", closes_at: closes, count_waits: waits } = election;
  if (isPaused(election)) return notice({ title: t("vote.stopped.paused"), text: t("vote.stopped.paused.text") });
  if (status === "open" && waits) return nothing;
  if (status === "open")
    return html`<p>${closes ? t("vote.results", { time: moment(closes, election) }) : t("vote.results.later")}</p>`;
  const ended = status === "cancelled" ? "vote.stopped.cancelled" : "vote.stopped.closed";
  return notice({
    title: t(ended),
    text: t(election.after_restore === "cancelled" ? "restored.cancelled" : `${ended}.text`),
  });
}

/** Why nobody can vote now, or this voter cannot. @param {Booth} booth */
function stopped(booth, { other, done, next }) {
  const { kind, values } = reason(booth);
  const ways = { roll: ["vote.stopped.other", other], draft: ["vote.stopped.again", next] };
  ways.paused = ways.draft;
  const isRestored = kind === "cancelled" && booth.shown.after_restore === "cancelled";
  if (booth.shown?.replaced_by) ways.cancelled = isRestored ? ways.draft : ["replacement", next];
  const [label, onClick] = ways[kind] ?? [booth.shown?.status === "tallied" ? "vote.result" : "vote.see", done];
  return html`
    ${booth.shown?.title ? html`<p class="soft"><bdi>${booth.shown.title}</bdi></p>` : nothing}
    <h1>${t(`vote.stopped.${kind}`)}</h1>
    <p>${kind === "refused" ? booth.problem : t(isRestored ? "restored.cancelled" : `vote.stopped.${kind}.text`, values)}</p>
    ${isRestored && booth.shown.replaced_by ? html`<p>${t("vote.restored.wait")}</p>` : nothing}
    ${kind === "closed" && booth.isLeftUnsent ? notice({ kind: "warn", text: t("vote.stopped.unsent") }) : nothing}
    ${kind === "paused" && booth.hasUncastBallot ? notice({ kind: "warn", text: t("vote.stopped.paused.kept") }) : nothing}
    ${kind === "closed" ? countWait(booth.shown) : nothing}
    <div class="actions">${button(t(label), { kind: "main", onClick })}</div>
  `;
}

/** @param {Booth} booth */
function reason(booth) {
  const { status, opens_at: opens } = booth.shown ?? {};
  if (isPaused(booth.shown)) return { kind: "paused", values: {} };
  if (booth.problem) return { kind: "refused", values: {} };
  if (isClosed(booth.shown)) return { kind: "closed", values: {} };
  if (status === "cancelled") return { kind: "cancelled", values: {} };
  if (status === "scheduled" && opens) return { kind: "scheduled", values: { time: moment(opens, booth.shown) } };
  return status === "open" ? { kind: "roll", values: { email: booth.email } } : { kind: "draft", values: {} };
}

/** By the name that the booth knows a screen by. */
export const SCREENS = { loading, welcome, sending, recorded, stopped };

/** Whether one of the `voters` that the API shows has voted, or has begun to and cannot go back. */
export const hasBegun = (member) => Boolean(member?.credential_issued);
