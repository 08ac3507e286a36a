// @ts-check
// The band at the top of the table that sums up what is not used. In a long list, the odd row is off the screen.

import { MOST_COLUMNS } from "../../../lists/columns.mjs";
import { asWritten } from "../../../ui/components.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { columnName, shortened } from "./words.mjs";

/**
 * @import { CheckedList } from "../../../lists/checking/check.mjs"
 * @import { Tally, UnusedColumn } from "../../../lists/checking/unused.mjs"
 */

/** @param {CheckedList} result */
export function unusedBand({ grid, unused, postalColumns }) {
  const columns = unused.columns.filter(
    ({ column, addresses, values }) => addresses || (values.length && !postalColumns.includes(column)),
  );
  const items = [
    ...unused.titles.map(({ line, text, cells }) =>
      item(`${t("list.row")} ${line}`, asWritten(shortened(cells.filter(Boolean).join(", ") || text))),
    ),
    ...columns.map((summary) => item(asWritten(columnName(summary.column)), contentOf(summary))),
  ];
  if (!items.length && !unused.hasFurtherColumns) return nothing;
  const hint = columns.some(({ values }) => values.length) && t("list.unused.hint", { use: t("list.use.eligible") });
  return html`<tbody id="list-unused"><tr class="band"><td colspan=${grid.columns.length + 2}><div>
    <p><b>${t("list.use.none")}</b> <span>${hint || nothing}</span></p>
    ${items.length ? html`<dl>${items}</dl>` : nothing}
    ${unused.hasFurtherColumns ? html`<p>${t("list.unused.further", { most: MOST_COLUMNS })}</p>` : nothing}
  </div></td></tr></tbody>`;
}

/** @param {unknown} name @param {unknown} content */
const item = (name, content) => html`<dt>${name}</dt><dd>${content}</dd>`;

/** @param {UnusedColumn} summary */
const contentOf = ({ addresses, values }) =>
  addresses ? t("list.unused.addresses", { count: addresses }) : asWritten(values.map(tallyText).join(", "));

/** @param {Tally} tally */
const tallyText = ({ text, count }) =>
  t("list.unused.value", { count, value: shortened(text) || t("list.value.empty") });
