// @ts-check
// What concerns the file as a whole: its sheet, its encoding, and where its headings are.

import { field, notice } from "../../../ui/components.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";

/** @import { UnsentList } from "../unsent-list.mjs" */

const ENCODINGS = [1252, 1250, 1251, 1253, 1254, 1255, 1256, 1257].map((page) => `windows-${page}`).concat("macintosh");
const EVERY_ADDRESS = "every";
const MAX_PREVIEW_LENGTH = 50;

/** Says how many rows the list has, and where its headings are. @param {UnsentList} list */
export function layoutSentence({ kept, result: { grid } }) {
  const hasSheets = kept.source instanceof Map && kept.source.size > 1;
  const name = (hasSheets ? `${kept.file} (${grid.sheet})` : kept.file) || t("list.pasted");
  const values = { name, count: grid.rows.length, line: String(grid.headingLine) };
  return t(grid.headingLine ? "list.source.headings" : "list.source", values);
}

/** Draws the fields for all this if they are asked for, and otherwise only one that is in doubt. @param {UnsentList} list @param {boolean} isAskedFor */
export function layoutFields(list, isAskedFor) {
  const { doubt, sheet, assumed } = list.result.grid;
  const { source, choices } = list.kept;
  const values = { names: doubt?.among.join(", ") ?? "", most: doubt?.among[0] };
  const question = doubt && t(`voters.ask.${doubt.why || doubt.what}`, values);
  if (doubt?.what === "file" || doubt?.what === "size") return notice({ kind: "bad", text: question });
  if (!doubt && !isAskedFor && !choices.sheet && !choices.encoding) return nothing;
  /** @type {[string, string][]} */
  const sheets = source instanceof Map ? [...source.keys()].map((name) => [name, name]) : [];
  /** @type {[string, string][]} */
  const encodings = ENCODINGS.map((name) => [name, t(`voters.encoding.${name}`)]);
  const encoding = doubt?.what === "encoding" ? "" : choices.encoding || assumed;
  return html`<div class="list-layout ${doubt ? "asks" : ""}" id="list-layout">
    ${question ? html`<p>${question}</p>` : nothing}
    ${sheets.length > 1 || doubt?.what === "sheet" ? menu(list, "sheet", sheet, sheets) : nothing}
    ${encoding || doubt?.what === "encoding" ? menu(list, "encoding", encoding, encodings) : nothing}
    ${isAskedFor && !doubt ? headingsMenu(list) : nothing}
  </div>`;
}

/** @param {UnsentList} list @param {"sheet" | "encoding"} what @param {string} value @param {[string, string][]} options */
function menu(list, what, value, options) {
  return field({
    name: `list-${what}`,
    label: t(`voters.choose.${what}`),
    value,
    options: value ? options : [["", t("voters.choose")], ...options],
    onInput: (chosen) => list.chooseLayout({ [what]: chosen }),
  });
}

/** @param {UnsentList} list */
function headingsMenu(list) {
  const { topRows, headingLine, isRecipients } = list.result.grid;
  /** @type {[string, string][]} */
  const rows = topRows.map(({ line, cells }) => {
    const preview = cells.filter(Boolean).join(", ").slice(0, MAX_PREVIEW_LENGTH);
    return [String(line), `${t("list.row")} ${line}: ${preview}`];
  });
  return field({
    name: "list-headings",
    label: t("list.headings"),
    value: isRecipients && list.kept.choices.isEveryAddress ? EVERY_ADDRESS : String(headingLine),
    options: [["0", t("list.headings.none")], [EVERY_ADDRESS, t("list.headings.every")], ...rows],
    onInput: (value) =>
      list.chooseLayout(value === EVERY_ADDRESS ? { isEveryAddress: true } : { headingLine: Number(value) }),
  });
}
