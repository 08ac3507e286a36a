// The letters as a table, for the mail merge of a word processor or a printer's. These print every character, so a
// number such as 04109 gets no apostrophe; only what a spreadsheet would run does.

import { sheet } from "../manage/parts/sheet.mjs";
import { shortAddress } from "./letters.mjs";

/** The text of a CSV file. @param {Pick<import("./letters.mjs").Batch, "fingerprint" | "letters">} batch */
export function mergeSheet({ fingerprint, letters }) {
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
  ];
  const rows = letters.map(({ number, name, email, postal, code, link }) => {
    const lines = postal.split("\n");
    return [number, name, email, ...places.map((at) => lines[at] ?? ""), code, link, shortAddress(link), groups];
  });
  return sheet([head, ...rows]);
}
