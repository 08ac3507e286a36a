// What other screens say of voting codes. An election without any meets none of it.

import { recoverFrom } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { keep, kept } from "../parts/keep.mjs";
import { holdsTheOnlyKey } from "../parts/next.mjs";
import { address } from "../parts/route.mjs";

/** Under which name the code file was saved, after it was made or changed. @param {import("../desk.mjs").Desk} desk */
export function savedNote({ codes, election, meeting }) {
  // Afterwards, only `destroyNote` says whether to keep it.
  const isOver = meeting?.state === "ended" || ["tallied", "cancelled"].includes(election.status);
  if (!codes.savedAs || !codes.file || isOver) return nothing;
  return notice({ title: t("codes.saved"), text: t("codes.saved.text", { name: codes.savedAs }) });
}

/**
 * Above every screen, once a roll has shown a voter whom the open copy of the file lacks.
 * @param {import("../desk.mjs").Desk} desk @param {() => unknown} onOpened
 */
export function outdatedNote(desk, onOpened) {
  const count = desk.codes.missing;
  if (!count) return nothing;
  const open = async () => (await desk.try(() => desk.codes.openAnother())) && onOpened();
  return html`${notice({ kind: "warn", title: t("codes.outdated"), text: t("codes.outdated.text", { count }) })}
    <p class="no-print">${button(t("codes.outdated.open"), { onClick: open })}</p>`;
}

/** What the organiser has to do about letters. */
export const aboutLetters = (election) => t(election.first_round ? "codes.live.second" : "codes.live");

/** Notes in this browser that the invitations were printed. No server learns of that. @param {{id: string}} election */
export const notePrinted = ({ id }) => keep(`printed:${id}`, true);

/** @param {{id: string}} election */
export const arePrinted = ({ id }) => Boolean(kept(`printed:${id}`));

/** Draws printing as the next step. @param {import("../desk.mjs").Desk} desk @param {number} count */
export const lettersStep = ({ election }, count) =>
  html`<h2>${t("dashboard.next.letters")}</h2><p class="soft">${aboutLetters(election)}</p>
    <a class="button main" href=${address(election.id, "letters")}>${t("letters.print", { count })}</a>`;

/** The way to the letters. @param {import("../desk.mjs").Desk} desk */
export function lettersNote({ election, isObserver }) {
  const { id, status, organiser_key: key } = election;
  if (!key || isObserver || !["scheduled", "open"].includes(status)) return nothing;
  return html`<section class="card"><p>${aboutLetters(election)}</p>
    <a class="button" href=${address(id, "letters")}>${t("codes.live.go")}</a></section>`;
}

/** By the election as it was read. @type {WeakMap<object, {isSeatOpen: boolean, advice?: () => unknown}>} */
const advised = new WeakMap();

/**
 * Whether to keep or destroy her key and the code file. The servers are asked again when a ruling opens or fills a seat.
 * @param {import("../desk.mjs").Desk} desk
 */
export function destroyNote(desk, isSeatOpen = false) {
  const { election, page } = desk;
  if (!election.organiser_key && !holdsTheOnlyKey(election)) return nothing;
  if (advised.get(election)?.isSeatOpen !== isSeatOpen) {
    advised.set(election, { isSeatOpen });
    const read = async () => {
      const advice = await (await import("../result/key-advice.mjs")).readKeyAdvice(desk);
      if (advised.get(election).isSeatOpen === isSeatOpen) advised.set(election, { isSeatOpen, advice });
      page.update();
    };
    read().catch(recoverFrom);
  }
  return advised.get(election).advice?.() ?? nothing;
}
