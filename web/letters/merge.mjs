// The letters as a table, for the mail merge of a word processor or a printer's. These print every character, so a
// number such as 04109 gets no apostrophe; only what a spreadsheet would run does.

import { sheet } from "../manage/parts/sheet.mjs";
import { shortAddress } from "./letters.mjs";

/**
 * Returns the text of a CSV file.
 * @param {Pick<import("./letters.mjs").Batch, "fingerprint" | "letters">} batch
 * @param {string} [warning] For those whose weight or group may show how they voted.
 */
export function mergeSheet({ fingerprint, letters }, warning = "") {
  const hasWarnings = letters.some((letter) => letter.is_exposed);
  const most = letters.reduce((most, { postal }) => Math.max(most, postal.split("\n").length), 1);
  const places = Array.from({ length: most }, (_, at) => at);
  const groups = fingerprint.match(/.{4}/g).join(" ");
  const head = [
    "number",
    "name",
    "email",
    ...places.map((at) => `postal_${at + 1}`),
    "code",
    "link",
    "site",
    "fingerprint",
    ...(hasWarnings ? ["warning"] : []),
  ];
  const rows = letters.map(({ number, name, email, postal, code, link, is_exposed: isExposed }) => {
    const lines = postal.split("\n");
    const cells = [number, name, email, ...places.map((at) => lines[at] ?? ""), code, link, shortAddress(link), groups];
    return hasWarnings ? [...cells, isExposed ? warning : ""] : cells;
  });
  return sheet([head, ...rows]);
}
