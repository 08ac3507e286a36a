// @ts-check
// Lays the minutes out for the browser to print.

import { logo } from "../../ui/branding.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { directed, runsRightToLeft } from "./direction.mjs";
import { isCount, isShort, partsOf, withoutRepeats } from "./parts.mjs";

/** @import { Block, Cell, MinutesDocument } from "./minutes.mjs" */

/** A table stands beside its words if it has no more columns than this, and they take no more lines. */
const MOST_COLUMNS_BESIDE = 3;
const MOST_LINES_BESIDE = 8;

/** @param {MinutesDocument} minutes */
export function onPaper({ language, organisation, title, date, page, body, annexes, private_annex: privateAnnex }) {
  // A page's margins can show only what CSS has.
  const { style } = document.documentElement;
  style.setProperty("--minutes-title", cssString([organisation, title].filter(Boolean).join(" · ")));
  style.setProperty("--minutes-page", cssString(`${page} `));
  // The signatures and a short annex take the part before them along, so that they never stand alone on a page.
  const parts = partsOf(withoutRepeats(body.slice(0, -1)));
  const closing = isShort(parts.at(-1) ?? []) ? parts.splice(-1) : [];
  const hasShortEnd = isShort(annexes.flat());
  return html`
    <section class="minutes" lang=${language} translate="no">
      <div class="letterhead">${logo()}<p><bdi>${organisation}</bdi></p><span>${date}</span></div>
      <h1>${title}</h1>
      ${parts.map(partView)}
      <div class="closing">
        ${closing.map(partView)}${body.slice(-1).map(blockView)}${hasShortEnd ? annexes.map(annexView) : nothing}
      </div>
      ${hasShortEnd ? nothing : annexes.map(annexView)}
      ${privateAnnex ? html`<div class="annex">${privateAnnex.map(blockView)}</div>` : nothing}
    </section>
  `;
}

/** @param {Block[]} annex */
const annexView = (annex) =>
  html`<section class="annex ${isShort(annex) ? "short" : ""}">${partsOf(annex).map(partView)}</section>`;

/** @param {string} text */
const cssString = (text) => `"${text.replace(/["\\\p{Cc}]/gu, (char) => `\\${char.charCodeAt(0).toString(16)} `)}"`;

/** Keeps a question's heading and words with its tables. @param {Block[]} blocks */
function partView(blocks) {
  const first = blocks.findIndex(isCount);
  if (first < 0) return blocks.map(blockView);
  const start = Math.max(0, blocks.filter(({ type }) => type === "heading").length - 1);
  const words = blocks.slice(start, first);
  const tables = blocks.filter(isCount);
  const end = blocks.lastIndexOf(tables[tables.length - 1]) + 1;
  const figures = blocks.slice(first, end);
  const isNarrow = figures.every((block) => block.type === "table" && block.columns.length <= MOST_COLUMNS_BESIDE);
  const hasWording = words.some((block) => block.type === "text" && ["quote", "notice"].includes(block.style ?? ""));
  const isBeside = isNarrow && !hasWording && isShort(words, MOST_LINES_BESIDE);
  return html`${blocks.slice(0, start).map(blockView)}
    <div class="count ${isBeside ? "beside" : ""} ${isShort([...words, figures[0]]) ? "unbroken" : ""}">
      <div>${words.map(blockView)}</div><div>${figures.map(blockView)}</div>
    </div>
    ${blocks.slice(end).map(blockView)}`;
}

/** @param {Block} worded */
function blockView(worded) {
  const block = directed(worded);
  switch (block.type) {
    case "heading":
      return block.level === 2 ? html`<h3 dir="auto">${block.text}</h3>` : headingView(block);
    case "text":
      return html`<p class="minutes-${block.style}" dir="auto">${block.text}</p>`;
    case "facts":
      return html`<dl>${block.facts.map(([label, value]) => html`<div><dt>${label}</dt><dd>${value}</dd></div>`)}</dl>`;
    case "table":
      return tableView(block);
    case "signatures": {
      const lines = [{ role: block.place, name: "" }, ...block.lines];
      return html`<div class="signatures">${lines.map(({ name, role }) => html`<p>${name ? html`${name}<br />` : nothing}${role}</p>`)}</div>`;
    }
  }
}

/** Sets a question's number apart, so that it can hang beside the words. @param {{text: string, is_item?: boolean}} heading */
function headingView({ text, is_item: isItem }) {
  const [number = ""] = /^\d{1,3}\. /.exec(text) ?? [];
  const label = number && !runsRightToLeft(text) ? number : "";
  return html`<h2 class=${isItem ? "agenda-item" : nothing} dir="auto">${label ? html`<span class="ordinal">${label}</span>` : nothing}${text.slice(label.length)}</h2>`;
}

/** @param {import("#api").Schemas["TableBlock"] & Block} table */
function tableView(table) {
  const { caption, columns, rows, total = [], marks = [] } = table;
  const side = (/** @type {number} */ at) =>
    columns[at].numeric ? "number" : columns[at].sentences ? "sentences" : "";
  /** @param {Cell[]} cells @param {string} kind */
  const rowView = (cells, kind, mark = "") => {
    const note = mark ? html` <span class="mark">${mark}</span>` : nothing;
    const texts = cells.map((cell) => (typeof cell === "string" ? cell : cell.text));
    /** @param {string} text @param {number} at */
    const cellView = (text, at) =>
      html`<td class=${side(at)}><bdi>${columns[at].sentences ? withVerdict(text) : text}</bdi>${at ? nothing : note}</td>`;
    return html`<tr class=${kind}>${texts.map(cellView)}</tr>`;
  };
  const body = rows.map((cells, number) => {
    const mark = marks.find(({ row }) => row === number);
    return rowView(cells, mark?.is_winner ? "won" : "", mark?.text);
  });
  return html`
    <table class="${isShort([table]) ? "" : "long"} ${columns.at(-1)?.sentences ? "minutes-summary" : ""}">
      ${caption ? html`<caption>${caption}</caption>` : nothing}
      <thead><tr>${columns.map(({ label }, at) => html`<th scope="col" class=${side(at)}>${label}</th>`)}</tr></thead>
      <tbody>${body}${total.length ? rowView(total, "total") : nothing}</tbody>
    </table>
  `;
}

/** Stresses the first line, which is the verdict. @param {string} decision */
function withVerdict(decision) {
  const [verdict] = decision.split("\n");
  return html`<strong>${verdict}</strong>${decision.slice(verdict.length)}`;
}
