// @ts-check
// What concerns the file as a whole: its sheet, its encoding, and where its headings are.

import { spellingsOf } from "../../../lists/encodings.mjs";
import { asWritten, choice, field, notice } from "../../../ui/components.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";

/** @import { UnsentList } from "../unsent-list.mjs" */

const EVERY_ADDRESS = "every";
const MAX_PREVIEW_LENGTH = 50;

/** Each file is searched only once. @type {WeakMap<Uint8Array, ReturnType<typeof spellingsOf>>} */
const knownSpellings = new WeakMap();

/** Says how many rows the list has, and where its headings are. @param {UnsentList} list */
export function layoutSentence({ kept, result: { grid } }) {
  const hasSheets = kept.source instanceof Map && kept.source.size > 1;
  const name = (hasSheets ? `${kept.file} (${grid.sheet})` : kept.file) || t("list.pasted");
  const values = { name, count: grid.rows.length, line: String(grid.headingLine) };
  return t(grid.headingLine ? "list.source.headings" : "list.source", values);
}

/** Draws the fields for all this if they are asked for, and otherwise only one that is in doubt. @param {UnsentList} list @param {boolean} isAskedFor */
export function layoutFields(list, isAskedFor) {
  const { doubt, sheet } = list.result.grid;
  const { source, choices } = list.kept;
  const values = { names: doubt?.among.join(", ") ?? "", most: doubt?.among[0] };
  const question = doubt && t(`voters.ask.${doubt.why || doubt.what}`, values);
  if (doubt?.what === "file" || doubt?.what === "size") return notice({ kind: "bad", text: question });
  if (!doubt && !isAskedFor && !choices.sheet && !choices.encoding) return nothing;
  /** @type {[string, string][]} */
  const sheets = source instanceof Map ? [...source.keys()].map((name) => [name, name]) : [];
  const needsEncoding = source instanceof Uint8Array && (choices.encoding || doubt?.what === "encoding");
  return html`<div class="list-layout ${doubt ? "asks" : ""}" id="list-layout">
    ${question ? html`<p>${question}</p>` : nothing}
    ${sheets.length > 1 || doubt?.what === "sheet" ? sheetMenu(list, sheet, sheets) : nothing}
    ${needsEncoding ? spellingChoices(list, source) : nothing}
    ${isAskedFor && !doubt ? headingsMenu(list) : nothing}
  </div>`;
}

/** @param {UnsentList} list @param {string} value @param {[string, string][]} options */
function sheetMenu(list, value, options) {
  return field({
    name: "list-sheet",
    label: t("voters.choose.sheet"),
    value,
    options: value ? options : [["", t("voters.choose")], ...options],
    onInput: (sheet) => list.chooseLayout({ sheet }),
  });
}

/** Asks for the encoding by showing a name from the file in each. @param {UnsentList} list @param {Uint8Array} bytes */
function spellingChoices(list, bytes) {
  const spellings = knownSpellings.get(bytes) ?? spellingsOf(bytes);
  knownSpellings.set(bytes, spellings);
  const buttons = spellings.map(({ sample, encodings }) =>
    choice({
      name: "list-encoding",
      value: encodings[0],
      label: asWritten(sample),
      about: encodings.map((encoding) => t(`voters.encoding.${encoding}`)).join(", "),
      checked: encodings.includes(list.kept.choices.encoding ?? ""),
      onChange: () => list.chooseEncoding(encodings[0]),
    }),
  );
  return html`<fieldset class="spellings">
    <legend>${t("voters.choose.encoding")}</legend>
    <div>${buttons}</div>
    <p class="hint">${t("voters.encoding.none")}</p>
  </fieldset>`;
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
