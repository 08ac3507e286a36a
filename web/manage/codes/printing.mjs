// Letters leave the console on paper, or as a file for mail merge.

import { makeLetters } from "../../letters/letters.mjs";
import { mergeSheet } from "../../letters/merge.mjs";
import { hex } from "../../lib/format/bytes.mjs";
import { api } from "../../ui/api.mjs";
import { branding } from "../../ui/branding.mjs";
import { saveFile } from "../../ui/files.mjs";
import { askWords, t } from "../../ui/i18n.mjs";
import { linkMaker } from "./giving.mjs";

/** @typedef {import("./compared.mjs").Holder} Holder */

/** Beside the page. While it has letters, they alone are printed. */
const printed = Object.assign(document.createElement("div"), { id: "printed" });

/** @param {import("../desk.mjs").Desk} desk @param {Holder[]} holders */
async function batchOf(desk, holders) {
  await desk.reload(); // Paper cannot be corrected, and somebody may have changed the agenda or a date meanwhile.
  const { election, meeting, isObserver } = desk;
  const { madeBy, linkFor } = await linkMaker(desk);
  const exposed = new Set((await api.get(`/api/elections/${election.id}/secrecy`)).voters_to_tell);
  const letter = ({ id, member, code = "" }) => ({ ...member, code, link: linkFor(code), is_exposed: exposed.has(id) });
  const notice = meeting && (await api.get(`/api/meetings/${meeting.id}/notice`));
  // A few letters for latecomers do not change the numbers that the other members have.
  if (meeting?.state === "planned" && !isObserver && 2 * holders.length > election.roll_size)
    await api.put(`/api/meetings/${meeting.id}/agenda/printed`);
  const call = election.nominations === "pending" ? await api.get(`/api/nominations/${election.id}/call`) : null;
  const nominateUntil = call && call.period !== "closed" ? call.closes_at : null;
  const { phone } = await desk.codes.need();
  return { election, branding, notice, nominateUntil, phone, fingerprint: hex(madeBy), letters: holders.map(letter) };
}

/**
 * @param {import("../desk.mjs").Desk} desk
 * @param {Holder[]} holders
 * @param {Pick<import("../../letters/letters.mjs").Batch, "kind" | "paper" | "window">} form
 */
export async function printLetters(desk, holders, form) {
  const batch = { ...(await batchOf(desk, holders)), ...form };
  await desk.showing(t("letters.making"), (tell) => makeLetters(printed, batch, (done) => tell(done / holders.length)));
  document.body.append(printed);
  document.body.classList.add("with-letters");
  print();
}

/** Not when the printing is done: phones say so too early. */
export function putLettersAway() {
  document.body.classList.remove("with-letters");
  printed.replaceChildren();
  printed.remove();
}

/** @param {import("../desk.mjs").Desk} desk @param {Holder[]} holders */
export async function saveForMerge(desk, holders) {
  const batch = await batchOf(desk, holders);
  const words = Object.assign({}, ...(await askWords(batch.election.language, ["letter"])));
  saveFile(`${t("stage.letters")} ${desk.election.title}.csv`, mergeSheet(batch, words["letter.exposed"]), "text/csv");
}
