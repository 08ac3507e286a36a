// @ts-check
// The bands across the table. All but the first name a doubt, and have the one choice that settles it.

import { ANY_DATE } from "../../../lists/checking/marks.mjs";
import { OF_ONE_PERSON } from "../../../lists/checking/outcomes.mjs";
import { MOST_COLUMNS } from "../../../lists/columns.mjs";
import { MARKS } from "../../../lists/weights.mjs";
import { asWritten } from "../../../ui/components.mjs";
import { linkButton } from "../../../ui/controls.mjs";
import { has, t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { columnName, rowCount, shortened } from "./words.mjs";

/**
 * @import { CheckedList } from "../../../lists/checking/check.mjs"
 * @import { Value } from "../../../lists/checking/marks.mjs"
 * @import { Answer } from "../../../lists/checking/outcomes.mjs"
 * @import { Tally, UnusedColumn } from "../../../lists/checking/uses.mjs"
 * @import { UnsentList } from "../unsent-list.mjs"
 * @typedef {{label: unknown, isChecked: boolean, onChange: (isChecked: boolean) => void}} Option
 * @typedef {{id: string, title: string, text?: unknown, isOpen: boolean, options: unknown[], rows?: unknown}} Band
 */

/** A column with more values than this is hardly one that says who may vote. */
const MAX_VALUES = 100;
/** The answers of the causes whose rows are not simply "left out" or given "a vote each". @type {Record<string, string[]>} */
const ANSWERS = {
  sameName: ["person", "rows"],
  namesake: ["person", "rows"],
  namesakes: ["person", "people"],
  unnamed: ["person", "rows"],
  repeated: ["person", "rows"],
  sameNumber: ["shared", "each"],
  sameAddress: ["shared", "each"],
  twoAddresses: ["first", "each"],
  groups: ["ballot", "ballots"],
  noAddress: ["out", "paper"],
  badAddress: ["out", "paper"],
  faulty: [],
  plain: [],
};

/** @param {"radio" | "checkbox"} type @param {string} name @param {Option} option @param {{label?: string, isDisabled?: boolean}} [more] */
export function tick(type, name, { label, isChecked, onChange }, more = {}) {
  /** @param {{target: HTMLInputElement}} event */
  const change = ({ target }) => {
    const isWanted = target.checked;
    if (type === "checkbox") target.checked = isChecked; // The outcome decides what it shows next.
    onChange(isWanted);
  };
  return html`<label class="list-tick"><input type=${type} name=${name} aria-label=${more.label ?? nothing} .checked=${isChecked}
    ?disabled=${more.isDisabled} @change=${change} /><span>${label}</span></label>`;
}

/** @param {UnsentList} list @param {Band} band */
function band({ result }, { id, title, text, isOpen, options, rows }) {
  return html`<tbody id="list-${id}" class=${isOpen ? "asks" : ""}>
    <tr class="band"><td colspan=${result.grid.columns.length + 2}><div role="group" aria-labelledby="list-${id}-title">
      <p><b id="list-${id}-title">${title}</b> <span>${isOpen ? t("list.choose") : text}</span></p>
      <div class="list-ticks ${options.length === 2 && id !== "values" ? "two-answers" : ""}">${options}</div>
    </div></td></tr>
    ${rows}
  </tbody>`;
}

/** Draws the rows of one cause below their band. @param {UnsentList} list @param {CheckedList["problems"][number]} problem @param {unknown} rows */
export function problemBand(list, { cause, outcomes, answer }, rows) {
  const words = ANSWERS[cause] ?? ["out", "each"];
  const maySum = list.result.hasWeights && OF_ONE_PERSON.includes(cause);
  /** @param {string} word @param {Answer} value */
  const option = (word, value) =>
    tick("radio", `list-${cause}`, {
      label: t(`list.answer.${word}`),
      isChecked: answer === value,
      onChange: () => list.answer(cause, value),
    });
  const options = maySum
    ? [option("once", "once"), option("summed", false), option(words[1], true)]
    : words.map((word, place) => option(word, place === 1));
  const isOpen = outcomes.some((outcome) => outcome.kind === "undecided" && outcome.cause === cause);
  const isExplained = has(`list.about.${cause}`) && (cause !== "sameAddress" || answer);
  const text = isExplained ? t(`list.about.${cause}`) : t("list.rows", { count: rowCount(outcomes) });
  return band(list, { id: cause, title: t(`list.cause.${cause}`), text, isOpen, options, rows });
}

/** Asks which column has a use that the reader could not place. @param {UnsentList} list @param {CheckedList["doubts"][number]} doubt @param {number} place */
export function doubtBand(list, { use, why, columns, isOpen }, place) {
  const { uses } = list;
  const { grid } = list.result;
  const id = `doubt-${place}`;
  /** @param {number} [chosenNumber] */
  const choose = (chosenNumber) =>
    list.chooseUses(
      columns
        .filter(({ number }) => number === chosenNumber || [use, "none"].includes(uses[number]))
        .map(({ number }) => [number, number === chosenNumber ? use : "none"]),
    );
  const isSingle = columns.length === 1;
  /** @type {Option[]} */
  const options = columns.map((column) => ({
    label: isSingle ? t("list.yes") : asWritten(columnName(column)),
    isChecked: uses[column.number] === use,
    onChange: () => choose(column.number),
  }));
  const isDeclined = !isOpen && !options.some(({ isChecked }) => isChecked);
  options.unshift({ label: t(isSingle ? "list.no" : "list.none"), isChecked: isDeclined, onChange: () => choose() });
  if (use === "email" && !grid.headingLine)
    options.push({
      label: t("list.every"),
      isChecked: false,
      onChange: () => list.chooseLayout({ isEveryAddress: true }),
    });
  const title = isSingle
    ? t(`list.doubt.${why || "weight"}`, { name: columnName(columns[0]), use: t(`list.use.${use}`) })
    : t("list.doubt.several", { use: t(`list.use.${use}`) });
  return band(list, { id, title, isOpen, options: options.map((option) => tick("radio", `list-${id}`, option)) });
}

/** @param {UnsentList} list */
export function decimalBand(list) {
  const { doubtfulWeight } = list.result;
  if (!doubtfulWeight) return nothing;
  const { decimal } = list.kept.choices;
  const options = Object.entries(MARKS).map(([name, mark]) => {
    const label = t(doubtfulWeight.at(-4) === mark ? "list.decimal.fraction" : "list.decimal.thousands");
    return tick("radio", "list-decimal", {
      label,
      isChecked: decimal === name,
      onChange: () => list.choose({ decimal: name }),
    });
  });
  return band(list, { id: "decimal", title: t("list.decimal", { weight: doubtfulWeight }), isOpen: !decimal, options });
}

/** Lists the values under "May vote". Once one is ticked or unticked, those without a tick give no vote. @param {UnsentList} list */
export function valuesBand(list) {
  const { values, markColumn, outcomes } = list.result;
  if (!values || !markColumn || list.uses[markColumn.number] !== "eligible") return nothing;
  const options = [...values.values()].slice(0, MAX_VALUES).map((value) => {
    const label = html`${valueName(value)} <span class="soft">(${value.count})</span>`;
    const onChange = (/** @type {boolean} */ isChecked) => list.chooseValues({ [value.key]: isChecked });
    const givesVote = list.kept.choices.values?.[value.key] ?? value.givesVote;
    return tick("checkbox", "list-values", { label, isChecked: givesVote === true, onChange });
  });
  const rows = outcomes.filter(({ cause, kind }) => cause === "values" && kind !== "voter");
  const isOpen = rows.some(({ kind }) => kind === "undecided");
  if (values.size > MAX_VALUES)
    options.push(html`<span class="soft">${t("voters.rest", { count: values.size - MAX_VALUES })}</span>`);
  if (isOpen && [...values.values()].some(({ givesVote }) => givesVote))
    options.push(linkButton(t("list.values.only"), () => list.chooseValues()));
  const title = t("list.values", { name: columnName(markColumn) });
  return band(list, {
    id: "values",
    title,
    text: rows.length ? t("list.out", { count: rows.length }) : "",
    isOpen,
    options,
  });
}

/** @param {Value} value */
function valueName({ key, text }) {
  if (key === ANY_DATE) return t("list.value.date");
  return text ? asWritten(text) : t("list.value.empty");
}

/** Sums up what is not used, because in a long list the odd row is off the screen. @param {CheckedList} result */
export function unusedBand({ grid, unused, postalColumns }) {
  const columns = unused.columns.filter(
    ({ column, addresses, values }) => addresses || (values.length && !postalColumns.includes(column)),
  );
  const items = [
    ...unused.titles.map(({ line, text, cells }) =>
      item(`${t("list.row")} ${line}`, asWritten(shortened(cells.filter(Boolean).join(", ") || text))),
    ),
    ...columns.map((summary) => item(linkToChooser(summary.column), contentOf(summary))),
  ];
  if (!items.length && !unused.hasFurtherColumns) return nothing;
  const hint = columns.some(({ values }) => values.length) && t("list.unused.hint", { use: t("list.use.eligible") });
  return html`<tbody id="list-unused"><tr class="band"><td colspan=${grid.columns.length + 2}><div>
    <p><b>${t("list.use.none")}</b> <span>${hint || nothing}</span></p>
    ${items.length ? html`<dl>${items}</dl>` : nothing}
    ${unused.hasFurtherColumns ? html`<p>${t("list.unused.further", { most: MOST_COLUMNS })}</p>` : nothing}
  </div></td></tr></tbody>`;
}

/** In a wide file, the column's chooser may be out of sight. @param {UnusedColumn["column"]} column */
function linkToChooser(column) {
  const show = () => {
    const chooser = document.getElementById(`column-${column.number}`);
    chooser?.focus({ preventScroll: true });
    chooser?.scrollIntoView({ block: "nearest", inline: "center" });
  };
  return linkButton(asWritten(columnName(column)), show);
}

/** @param {unknown} name @param {unknown} content */
const item = (name, content) => html`<dt>${name}</dt><dd>${content}</dd>`;

/** @param {UnusedColumn} summary */
const contentOf = ({ addresses, values }) =>
  addresses ? t("list.unused.addresses", { count: addresses }) : asWritten(values.map(tallyText).join(", "));

/** @param {Tally} tally */
const tallyText = ({ text, count }) =>
  t("list.unused.value", { count, value: shortened(text) || t("list.value.empty") });
