// @ts-check
// The head of the table: above each of the file's headings, a chooser for what the column is.

import { USES } from "../../../lists/checking/uses.mjs";
import { asWritten } from "../../../ui/components.mjs";
import { icon } from "../../../ui/controls.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { columnName } from "./words.mjs";

/**
 * @import { CheckedList } from "../../../lists/checking/check.mjs"
 * @import { Use } from "../../../lists/checking/uses.mjs"
 * @import { Column } from "../../../lists/columns.mjs"
 * @import { UnsentList } from "../unsent-list.mjs"
 */

/** Returns the column that stays in sight in a wide table: one that is asked about, or else the addresses. @param {CheckedList} result */
export const pinnedColumn = ({ doubts, grid, uses }) =>
  doubts.find(({ isOpen }) => isOpen)?.columns[0] ?? grid.columns.find(({ number }) => uses[number] === "email");

/** @param {UnsentList} list */
export const tableHead = (list) => html`<thead><tr>
  <th scope="col" class="row-number">${t("list.row")}</th>
  ${list.result.grid.columns.map((column) => chooser(list, column))}
  <th scope="col" class="outcome"><b>${t("list.gets")}</b></th>
</tr></thead>`;

/** @param {UnsentList} list @param {Column} column */
function chooser(list, column) {
  const { uses } = list;
  const { doubts, postalColumns } = list.result;
  const { number, hidden, example } = column;
  const name = columnName(column);
  const isDoubtful = doubts.some(({ isOpen, columns }) => isOpen && columns.includes(column));
  const look = isDoubtful ? "doubtful" : uses[number] !== "none" && "used";
  /** @param {Use} use */
  const option = (use) => {
    const isPostal = use === "none" && postalColumns.includes(column);
    return html`<option value=${use} .selected=${use === uses[number]}>${t(`list.use.${isPostal ? "postal" : use}`)}</option>`;
  };
  /** @param {{target: {value: Use}}} event */
  const onChange = ({ target }) => list.chooseUses([[number, target.value]]);
  return html`<th scope="col" abbr=${name} class=${column === pinnedColumn(list.result) ? "pinned" : ""}>
    <span class="chooser use-${uses[number]} ${look || ""}">
      <select id="column-${number}" aria-label=${t("list.use", { name })} @change=${onChange}>${USES.map(option)}</select>${icon("down")}
    </span>
    <b>${asWritten(name)}${hidden ? html` <span class="soft">${t("list.column.hidden")}</span>` : nothing}</b>
    <span class="first-cell">${asWritten(example)}</span>
  </th>`;
}
