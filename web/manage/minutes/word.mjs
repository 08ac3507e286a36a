// @ts-check
// Lays the minutes out as a .docx file, for Word and LibreOffice. It is made here, so that no name reaches a server.

import {
  Document,
  Footer,
  Header,
  Packer,
  PageNumber,
  Paragraph,
  Table,
  TableCell,
  TableRow,
  TextRun,
} from "../../ui/vendor/docx.js";
import { directed, runsRightToLeft } from "./direction.mjs";
import { isCount, isShort, withoutRepeats } from "./parts.mjs";

/** @import { Block, MinutesDocument } from "./minutes.mjs" */

/** Lengths are in twentieths of a point, and font sizes in half points. This is A4 without its margins. */
const TEXT_WIDTH = 9026;
const FIGURE_WIDTH = 1500;
const MOST_ROWS_KEPT_TOGETHER = 15;
const NO_LINE = /** @type {const} */ ({ style: "none", size: 0 });
const THIN_LINE = /** @type {const} */ ({ style: "single", size: 4, color: "999999" });
const NO_LINES = Object.fromEntries(
  ["top", "bottom", "left", "right", "insideHorizontal", "insideVertical"].map((side) => [side, NO_LINE]),
);

/** @param {number} size @param {number} before */
const headingStyle = (size, before) => ({
  run: { size, bold: true, color: "000000" },
  paragraph: { keepNext: true, spacing: { before, after: 80 } },
});

/** @param {string} language */
const styles = (language) => ({
  default: {
    document: { run: { font: "Arial", size: 20, language: { value: language } } },
    title: headingStyle(32, 0),
    heading1: headingStyle(24, 280),
    heading2: headingStyle(21, 200),
  },
  paragraphStyles: [
    { id: "plain", name: "Minutes text", paragraph: { spacing: { before: 80, after: 80 } } },
    { id: "decision", name: "Decision", basedOn: "plain", run: { bold: true }, paragraph: { keepNext: true } },
    { id: "quote", name: "Wording", basedOn: "plain", run: { italics: true }, paragraph: { indent: { left: 400 } } },
    { id: "notice", name: "Notice", basedOn: "plain", run: { bold: true }, paragraph: { indent: { left: 400 } } },
    { id: "detail", name: "Detail", basedOn: "plain", run: { size: 18 } },
    { id: "gap", name: "Gap above a table", run: { size: 4 } },
    { id: "cell", name: "Table text", run: { size: 18 }, paragraph: { spacing: { before: 30, after: 30 } } },
  ],
});

/** @param {MinutesDocument} minutes @returns {Promise<Blob>} */
export function asWordFile({ language, organisation, title, page, body, annexes, private_annex: privateAnnex }) {
  const running = paragraph([organisation, title].filter(Boolean).join(" · "), { style: "detail" });
  const numbers = new TextRun({ children: [`${page} `, PageNumber.CURRENT, " / ", PageNumber.TOTAL_PAGES] });
  const footer = new Paragraph({ style: "detail", alignment: "right", children: [numbers] });
  const [first, ...others] = [...sectionsOf(body, annexes), ...(privateAnnex ? [privateAnnex] : [])].map((blocks) =>
    blocks.flatMap((block, at) => elementsOf(directed(block), blocks.slice(at + 1))),
  );
  const sections = [
    {
      headers: { default: new Header({ children: [running] }) },
      footers: { default: new Footer({ children: [footer] }) },
      children: [paragraph(title, { heading: "Title" }), ...first],
    },
    ...others.map((children) => ({ children })),
  ];
  const about = { title: inXml(title), creator: inXml(organisation), lastModifiedBy: inXml(organisation) };
  return Packer.toBlob(new Document({ ...about, styles: styles(language), sections }));
}

/** Each section begins a new page, so a short annex joins the one before. @param {Block[]} body @param {Block[][]} annexes */
function sectionsOf(body, annexes) {
  const sections = [withoutRepeats(body)];
  for (const annex of annexes) {
    if (isShort(annex)) sections[sections.length - 1].push(...annex);
    else sections.push([...annex]);
  }
  return sections;
}

/** Whether a table of votes follows after a few more lines. @param {Block[]} following */
function leadsToCount(following) {
  const end = following.findIndex(({ type }) => type !== "text");
  return end >= 0 && isCount(following[end]) && isShort(following.slice(0, end));
}

/** XML cannot hold most control characters, and Word refuses a file that has one. @param {string} text */
const inXml = (text) => text.replace(/(?![\t\n])[\p{Cc}\p{Cs}\ufffe\uffff]/gu, "?");

/**
 * Text is passed as `text` only: in `children`, the library takes some words for fields.
 * @param {string} text @param {import("../../ui/vendor/docx.js").IParagraphOptions} options
 */
function paragraph(text, options, bold = false) {
  const bidirectional = runsRightToLeft(text);
  const runsOf = (/** @type {string} */ line, /** @type {number} */ number) =>
    (bidirectional ? directedRuns(line) : [{ text: line }]).map(
      (run, at) => new TextRun({ ...run, break: number && !at ? 1 : 0, ...(bold && { bold }) }),
    );
  const children = inXml(text).split("\n").flatMap(runsOf);
  return new Paragraph({ ...options, ...(bidirectional && { bidirectional }), children });
}

/** Word wants the direction of each run, so Latin words get runs of their own. @param {string} line */
const directedRuns = (line) =>
  line.split(/(\p{sc=Latin}+(?:[ .,&-]+\p{sc=Latin}+)*)/u).map((text, at) => ({ text, rightToLeft: at % 2 === 0 }));

/** @param {Block} block @param {Block[]} following @returns {(Paragraph | Table)[]} */
function elementsOf(block, following) {
  const [next] = following;
  switch (block.type) {
    case "heading":
      return [paragraph(block.text, { heading: block.level === 2 ? "Heading2" : "Heading1" })];
    case "text":
      return [
        paragraph(block.text, {
          style: block.style,
          keepNext:
            block.style === "decision" ||
            (next?.type === "text" && next.style === "quote") ||
            next?.type === "signatures" ||
            next?.type === "table" ||
            leadsToCount(following),
        }),
      ];
    case "facts":
      return block.facts.length ? [grid(block.facts, [], { borders: NO_LINES })] : [];
    case "table": {
      const { caption, columns, rows, total = [], marks = [] } = block;
      const texts = rows.map((row) => row.map((cell) => (typeof cell === "string" ? cell : cell.text)));
      for (const { row, text } of marks) texts[row][0] += text && ` (${text})`;
      const all = [columns.map(({ label }) => label), ...texts, ...(total.length ? [total] : [])];
      const borders = { ...NO_LINES, insideHorizontal: THIN_LINE, bottom: THIN_LINE };
      const winners = marks.flatMap(({ row, is_winner: isWinner }) => (isWinner ? [row + 1] : []));
      const bold = [0, ...winners, ...(total.length ? [all.length - 1] : [])];
      const table = grid(all, columns, { borders, bold, keepsNext: next?.type === "signatures" });
      // Without a paragraph between them, two tables would merge.
      return [paragraph(caption ?? "", { style: caption ? "detail" : "gap", keepNext: true }), table];
    }
    case "signatures":
      return [
        paragraph("", { style: "cell", keepNext: true }),
        signatureTable([{ role: block.place }, ...block.lines]),
      ];
  }
}

/** Three lines side by side, as on paper. @param {{role: string, name?: string}[]} lines */
function signatureTable(lines) {
  const columnWidths = Array(3).fill(Math.floor(TEXT_WIDTH / 3));
  const cells = lines.map(({ name, role }) => {
    const text = ["_".repeat(26), name, role].filter(Boolean).join("\n");
    const children = [paragraph(text, { style: "cell", spacing: { before: 480 } })];
    return new TableCell({ children, width: { size: columnWidths[0], type: "dxa" } });
  });
  const rows = cells.flatMap((_, at) =>
    at % 3 ? [] : [new TableRow({ children: cells.slice(at, at + 3), cantSplit: true })],
  );
  return new Table({ rows, columnWidths, borders: NO_LINES });
}

/**
 * Makes each column about as wide as its texts need. Narrow tables of votes all get the same widths.
 * @param {string[][]} rows @param {{numeric?: boolean}[]} columns
 */
function widthsOf(rows, columns) {
  const figures = columns.slice(1);
  if ([1, 2].includes(figures.length) && figures.every(({ numeric }) => numeric))
    return [TEXT_WIDTH - figures.length * FIGURE_WIDTH, ...figures.map(() => FIGURE_WIDTH)];
  const longest = (/** @type {number} */ at) => rows.reduce((most, row) => Math.max(most, row[at].length), 0);
  const needs = columns.length ? columns.map((_, at) => 5 + Math.min(45, longest(at))) : [2, 3];
  const whole = needs.reduce((sum, need) => sum + need);
  return needs.map((need) => Math.floor((TEXT_WIDTH * need) / whole));
}

/**
 * Makes a table. In a column of sentences, the first line is a verdict and stands out.
 * @param {string[][]} rows
 * @param {{numeric?: boolean, sentences?: boolean}[]} columns If there are any, the first row is their heading.
 * @param {{borders: object, bold?: number[], keepsNext?: boolean}} look
 */
function grid(rows, columns, { borders, bold = [], keepsNext = false }) {
  const widths = widthsOf(rows, columns);
  const rowOf = (/** @type {string[]} */ texts, /** @type {number} */ number) => {
    const keepNext = number < rows.length - 1 ? rows.length <= MOST_ROWS_KEPT_TOGETHER : keepsNext;
    const cells = texts.map((text, at) => {
      const alignment = columns[at]?.numeric ? "right" : "left";
      const hasVerdict = Boolean(columns[at]?.sentences);
      const children = (hasVerdict ? text.split("\n") : [text]).map((line, place) =>
        paragraph(line, { style: "cell", alignment, keepNext }, bold.includes(number) || (hasVerdict && !place)),
      );
      return new TableCell({ children, width: { size: widths[at], type: "dxa" }, margins: { right: 120 } });
    });
    return new TableRow({ children: cells, cantSplit: true, ...(columns.length && !number && { tableHeader: true }) });
  };
  return new Table({ rows: rows.map(rowOf), columnWidths: widths, width: { size: TEXT_WIDTH, type: "dxa" }, borders });
}
