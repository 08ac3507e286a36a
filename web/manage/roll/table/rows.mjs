// @ts-check
// The rows of the table: the file's own cells, and at the end what becomes of each. Only a page of them is drawn.

import { canVote, readCorrection } from "../../../lists/checking/outcomes.mjs";
import { saysTotal } from "../../../lists/remarks.mjs";
import { asWritten } from "../../../ui/components.mjs";
import { linkButton } from "../../../ui/controls.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { tick } from "./bands.mjs";
import { pinnedColumn } from "./choosers.mjs";
import { columnName, rowCount, shortened } from "./words.mjs";

/**
 * @import { Entry } from "../../../lists/checking/entries.mjs"
 * @import { Cause, Outcome } from "../../../lists/checking/outcomes.mjs"
 * @import { Use } from "../../../lists/checking/uses.mjs"
 * @import { Column } from "../../../lists/columns.mjs"
 * @typedef {Cause | "all"} Part
 */

const PAGE = 100;
const ADDRESS_FIELD = "list-address";
/** The columns that show why a row stands under a cause. @type {Partial<Record<Part, Use[]>>} */
const MARKED = {
  sameName: ["name", "email"],
  namesake: ["name"],
  namesakes: ["name"],
  unnamed: ["email", "number"],
  sameNumber: ["number"],
  groups: ["group"],
  twoAddresses: ["email"],
  sameAddress: ["email"],
  excerpt: ["email"],
  badAddress: ["email"],
  remark: ["name"],
};

export class Rows {
  /** The page that is shown of each part that was unfolded. @type {Map<Part, number>} */
  #pages = new Map();
  /** The address that is being typed. @type {{part: Part, id: string, isWrong?: boolean} | null} */
  #typing = null;

  /** @param {import("../unsent-list.mjs").UnsentList} list */
  constructor(list) {
    this.list = list;
    this.desk = list.desk;
  }

  /** @param {Part} part */
  isUnfolded(part) {
    return this.#pages.has(part);
  }

  /** @param {Part} part */
  turnTo(part, page = 0) {
    this.#pages.set(part, page);
  }

  /** Draws the first few rows with a link to all, or else a page of them. @param {Part} part @param {Outcome[]} outcomes @param {number} few */
  view(part, outcomes, few) {
    const count = outcomes.length;
    const lastPage = Math.max(0, Math.ceil(count / PAGE) - 1);
    const page = Math.min(this.#pages.get(part) ?? 0, lastPage);
    const isFolded = !this.isUnfolded(part) && count > few + 1;
    const rows = isFolded ? outcomes.slice(0, few) : outcomes.slice(page * PAGE, (page + 1) * PAGE);
    /** @param {string} label @param {number} target */
    const link = (label, target) =>
      linkButton(label, () => {
        this.turnTo(part, target);
        this.desk.page.update();
        /** @type {HTMLElement | null} */ (document.querySelector(`#list-${part} .outcome input:enabled`))?.focus();
      });
    const range = t("list.page", { first: page * PAGE + 1, last: page * PAGE + rows.length, count });
    const links = isFolded
      ? link(t("list.all", { count: part === "all" ? this.list.result.grid.rows.length : rowCount(outcomes) }), 0)
      : html`<span class="soft">${range}</span> ${page > 0 ? link(t("list.page.previous"), page - 1) : nothing}
          ${page < lastPage ? link(t("list.page.next"), page + 1) : nothing}`;
    return html`${rows.map((outcome) => this.#row(part, outcome, isFolded))}
      ${rows.length < count ? this.across(links) : nothing}`;
  }

  /** Draws a row across all columns. @param {unknown} content */
  across(content) {
    return html`<tr class="across"><td colspan=${this.list.result.grid.columns.length + 2}><div>${content}</div></td></tr>`;
  }

  /** @param {Part} part @param {Outcome} outcome @param {boolean} isSample */
  #row(part, outcome, isSample) {
    const { entry, kind } = outcome;
    const { columns } = this.list.result.grid;
    const cells =
      entry.row.isFaulty && !entry.context
        ? html`<td colspan=${columns.length}>${asWritten(shortened(entry.row.text))}</td>`
        : columns.map((column) => this.#cell(part, outcome, column));
    const status = this.#status(outcome);
    const onChange = (/** @type {boolean} */ isTicked) => this.list.tick(outcome, isTicked);
    const label = t("list.tick", {
      line: String(entry.row.line),
      name: entry.name || entry.written || entry.number,
      status,
    });
    const newTick = this.list.isChecking ? this.list.kept.choices.ticks?.[outcome.cause]?.[entry.id] : undefined;
    const option = { label: status, isChecked: newTick ?? kind === "voter", onChange };
    return html`<tr class="is-${kind} ${isSample ? "sample" : ""}">
      <th scope="row" class="row-number">${entry.row.line}</th>${cells}
      <td class="outcome" data-hint=${canVote(entry) ? t("list.gets.hint") : nothing}>${tick("checkbox", "list-row", option, { label, isDisabled: !canVote(entry) })}${this.#storedAs(outcome)}</td>
    </tr>`;
  }

  /** @param {Part} part @param {Outcome} outcome @param {Column} column */
  #cell(part, { entry }, { number }) {
    const use = this.list.result.uses[number];
    const { cells } = entry.row;
    const cell = cells[number - 1] ?? "";
    const isOwnAddress = use === "email" && (entry.email || entry.written) && !entry.isRemark;
    const text = shortened(isOwnAddress ? entry.written : cell);
    const isMarked = part === "remark" && cells.some(saysTotal) ? saysTotal(cell) : MARKED[part]?.includes(use);
    const content = text && (isMarked ? html`<mark>${asWritten(text)}</mark>` : asWritten(text));
    const mayType = use === "email" && entry.lack && !entry.fault && part !== "remark" && !entry.isRemark;
    const context =
      use === "email" && entry.context && html`<p class="context">${asWritten(shortened(entry.context))}</p>`;
    const pinned = number === pinnedColumn(this.list.result)?.number ? "pinned" : "";
    return html`<td class="use-${use} ${pinned} ${text || mayType ? "" : "blank"}">${mayType ? this.#address(part, entry, content) : content}${context || nothing}</td>`;
  }

  /** Draws an address that was missing or wrong, with the link or the field that changes it. @param {Part} part @param {Entry} entry @param {unknown} content */
  #address(part, entry, content) {
    const { id, written, row } = entry;
    const line = String(row.line);
    if (this.#typing?.id === id && this.#typing.part === part) {
      /** @param {KeyboardEvent & {target: HTMLInputElement}} event */
      const onKey = (event) => {
        if (event.key === "Escape") this.#endTyping();
        if (event.key !== "Enter") return;
        event.preventDefault(); // Otherwise it presses the button that gets the focus.
        this.#takeAddress(entry, event.target.value);
      };
      /** @param {{target: HTMLInputElement}} event */
      const onChange = ({ target }) => this.#typing && this.#takeAddress(entry, target.value, false);
      const { isWrong } = this.#typing;
      return html`<input class="input" id=${ADDRESS_FIELD} inputmode="email" autocapitalize="none" spellcheck="false" .value=${written}
          aria-label=${t("list.address.of", { line })} aria-invalid=${isWrong ? "true" : nothing} @keydown=${onKey} @change=${onChange} />
        ${isWrong ? html`<p class="error" role="alert">${t("voters.refused.address")}</p>` : nothing}`;
    }
    const label = t(written ? "list.address.correct" : "list.address.add");
    const begin = () => {
      this.#typing = { part, id };
      this.desk.page.update();
      document.getElementById(ADDRESS_FIELD)?.focus();
    };
    return html`${content} ${linkButton(label, begin, { name: `${label}: ${entry.name || `${t("list.row")} ${line}`}` })}`;
  }

  /** @param {Entry} entry @param {string} typed */
  #takeAddress({ id }, typed, movesFocus = true) {
    const address = typed.trim();
    if (this.#typing && address && !readCorrection(address).email) {
      this.#typing.isWrong = true;
      return this.desk.page.update();
    }
    const { addresses } = this.list.kept.choices;
    this.#endTyping(movesFocus, () => this.list.choose({ addresses: { ...addresses, [id]: address } }));
  }

  #endTyping(movesFocus = true, draw = () => this.desk.page.update()) {
    const cell = document.getElementById(ADDRESS_FIELD)?.parentElement;
    this.#typing = null;
    draw();
    if (movesFocus) cell?.querySelector("button")?.focus();
  }

  /** @param {Outcome} outcome */
  #status({ entry, kind, cause, voter, isAdded }) {
    const { markColumn } = this.list.result;
    if (kind === "undecided") return t("list.status.undecided");
    if (voter && kind === "part")
      return voter.line === entry.row.line
        ? t("list.status.unused")
        : t(isAdded ? "list.status.added" : "list.status.same", { line: String(voter.line) });
    if (voter && !this.desk.mails) return t("list.status.letter");
    if (voter) return t(voter.email ? "list.status.mail" : "list.status.paper");
    if (cause === "values" && markColumn) return `${columnName(markColumn)}: ${entry.mark || t("list.value.empty")}`;
    return entry.fault && cause !== "remark" ? t(`voters.refused.${entry.fault}`) : t("list.status.out");
  }

  /** Draws what will be stored where the cells do not show it: a label, a sum of weights, or one of several groups. @param {Outcome} outcome */
  #storedAs({ entry, kind, voter }) {
    if (kind !== "voter" || !voter) return nothing;
    const { hasWeights, places } = this.list.result;
    const isLabelled = voter.name !== entry.name || voter.number !== entry.number;
    const changedNumber = voter.number !== entry.number && voter.number;
    const facts = [
      isLabelled && t("list.stored", { label: [changedNumber, voter.name].filter(Boolean).join(" ") }),
      hasWeights &&
        entry.row.cells[places.weight ?? -1] !== String(voter.weight) &&
        t("roll.votes", { count: voter.weight }),
      !isLabelled && voter.group !== (entry.row.cells[places.group ?? -1] ?? "") && voter.group,
    ].filter(Boolean);
    return facts.length ? html`<p class="stored">${asWritten(facts.join(" · "))}</p>` : nothing;
  }
}
