// @ts-check
// What a voter is told when a restore from a backup has lost her ballot, or may have.

import { button, notice } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { isPaused, wrong } from "./screens.mjs";

/**
 * @import { Booth } from "./booth.mjs"
 * @typedef {Record<"done" | "next" | "other", () => void>} Actions
 */

/** Warns that a blind ballot now goes with its voter's login. */
export const loginNotice = () => notice({ kind: "warn", title: t("vote.login"), text: t("vote.login.text") });

/** @param {Booth} booth @param {string} label @param {() => Promise<void>} save */
const receiptOffer = (booth, label, save) => html`
  <div class="actions">${button(t(label), { onClick: () => booth.try(save) })}</div>
  ${booth.receiptShowsVote ? html`<p class="hint">${t("vote.receipt.text")}</p>` : nothing}
`;

/** Offers the receipts of lost ballots, which prove the loss. @param {Booth} booth */
export const lostReceiptOffer = (booth) => receiptOffer(booth, "vote.lost.receipt", () => booth.saveLostReceipts());

/** The log does not have the ballot on this device. @param {Booth} booth @param {Actions} actions */
function lost(booth, { done, next, other }) {
  const isOpen = booth.shown?.status === "open";
  const isWaiting = isPaused(booth.shown);
  const canResend = isOpen && !isWaiting && (!booth.canHandOver || booth.isResumed);
  const resend = () => booth.try(() => booth.sendAgain());
  const leave = () =>
    button(t(isWaiting ? "vote.stopped.again" : "vote.see"), { kind: "main", onClick: isWaiting ? next : done });
  return html`
    ${booth.shown?.title ? html`<p class="soft"><bdi>${booth.shown.title}</bdi></p>` : nothing}
    <h1>${t("vote.lost")}</h1>
    <p>${t("vote.lost.text")}</p>
    <p>${t(canResend ? "vote.lost.again" : isWaiting ? "vote.lost.paused" : "vote.lost.tell")}</p>
    ${isWaiting ? nothing : html`<p>${t("vote.lost.elsewhere")}</p>`}
    ${canResend && booth.canHandOver ? loginNotice() : nothing} ${wrong(booth.problem)}
    <div class="actions">
      ${canResend ? button(t("vote.lost.send"), { kind: "main", busy: booth.isBusy, onClick: resend }) : leave()}
      ${isOpen && !isWaiting ? button(t("vote.next"), { kind: "quiet", onClick: other }) : nothing}
    </div>
  `;
}

/** The receipt could not be compared with the log. @param {Booth} booth @param {Actions} actions */
const unchecked = (booth, { next }) => html`
  <h1>${t("vote.unchecked")}</h1>
  <p>${t("vote.unchecked.text")}</p>
  ${wrong(booth.problem)}
  <div class="actions">${button(t("vote.stopped.again"), { kind: "main", onClick: next })}</div>
  ${receiptOffer(booth, "vote.receipt", () => booth.saveReceipt())}
`;

/** No node knows whether the backup has this voter's ballot. @param {Booth} _booth @param {Actions} actions */
const stranded = (_booth, { done, other }) => html`
  <h1>${t("vote.elsewhere")}</h1>
  <p>${t("vote.stranded.text")}</p>
  <div class="actions">
    ${button(t("vote.see"), { kind: "main", onClick: done })} ${button(t("vote.next"), { kind: "quiet", onClick: other })}
  </div>
`;

export const RESTORE_SCREENS = { lost, unchecked, stranded };
