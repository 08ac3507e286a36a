// What other screens say of voting codes. An election without any meets none of it.

import { recoverFrom } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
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

/** The way to the letters. @param {import("../desk.mjs").Desk} desk */
export function lettersNote({ election, isObserver }) {
  const { id, way, status, organiser_key: key, cast } = election;
  if (!key || isObserver || !["scheduled", "open"].includes(status)) return nothing;
  return html`<section class="card"><p>${aboutLetters(election)}</p>
    <a class="button ${way === "code" && !cast ? "main" : ""}" href=${address(id, "letters")}>${t("codes.live.go")}</a></section>`;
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
