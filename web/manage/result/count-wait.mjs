// @ts-check
// A count that waits: the setting in a draft, and the button that starts it after the close.

import { ask, button, choice, dialog, field, notice } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { fromField, inAWeek, isSkipped, toField } from "../clock.mjs";
import { act } from "../codes/acts.mjs";

/** @import { Desk } from "../desk.mjs" */

const DAY_MS = 86_400_000;

/** Whether a closed vote waits for its time or for the organiser. @param {{count_waits_for?: string | null}} election */
export const isCountHeld = ({ count_waits_for: reason }) => reason === "time" || reason === "organiser";

export class CountSetting {
  /** What the field holds while that is no time. The draft does not get it. @type {string | null} */
  #unfinished = null;

  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.wasSet = Boolean(desk.draft.count_waits);
  }

  view() {
    const { draft } = this.desk;
    const chosen = draft.counts_at ? "time" : draft.count_waits ? "organiser" : "close";
    const proposed = new Date(Date.parse(draft.closes_at ?? inAWeek()) + DAY_MS).toISOString();
    /** @param {string} value @param {string | null} time */
    const line = (value, time) =>
      choice({
        ...{ name: "count_waits", value, label: t(`count.${value}`), checked: value === chosen },
        onChange: () => this.#set(value !== "close", time),
      });
    const time = field({
      ...{ name: "counts_at", label: t("count.at"), type: "datetime-local", error: this.desk.errorAt("counts_at") },
      ...{ value: this.#unfinished ?? toField(draft.counts_at), hint: t("count.at.hint") },
      onInput: (/** @type {string} */ value) => this.#typed(value),
    });
    return html`<details id="count-wait" ?open=${this.wasSet}><summary>${t("count.later")}</summary>
      <fieldset class="under"><legend>${t("count.when")}</legend><p class="hint">${t("count.hint")}</p>
        ${line("close", null)} ${line("organiser", null)} ${line("time", proposed)}
        ${chosen === "time" ? html`<div class="under">${time}</div>` : nothing}
      </fieldset>
    </details>`;
  }

  /** Why the time of the count cannot be saved, or "". */
  get problem() {
    const { counts_at: counts, opens_at: opens, closes_at: closes } = this.desk.draft;
    if (!counts) return "";
    if (this.#unfinished !== null) return t(isSkipped(this.#unfinished) ? "dates.skipped" : "count.at.missing");
    const earliest = Math.max(Date.now(), ...[opens, closes].map((time) => (time ? Date.parse(time) : 0)));
    return Date.parse(counts) < earliest ? t("count.at.early") : "";
  }

  /** @param {string} value */
  #typed(value) {
    if (fromField(value) && !isSkipped(value)) this.#set(true, fromField(value));
    else this.#unfinished = value;
  }

  /** @param {boolean} waits @param {string | null} time */
  #set(waits, time) {
    this.#unfinished = null;
    if (this.desk.errorAt("counts_at")) this.desk.problem = null;
    this.desk.type({ count_waits: waits, counts_at: time });
  }
}

/** What the count waits for, and the button that ends the wait. @param {Desk} desk */
export function heldCount(desk) {
  const { counts_at: time, trustees } = desk.election;
  const title = time ? t("next.count.time", { time: moment(time) }) : t("next.count.organiser");
  const status = notice({ title, text: t("count.sealed") });
  if (desk.isObserver) return status;
  const hasTrustees = trustees.some((/** @type {{node: number | null}} */ { node }) => !node);
  const counting = hasTrustees ? "count.start.trustees" : "count.start.servers";
  const text = [t(desk.election.awaits_paper ? "paper.count.next" : counting), time ? t("count.start.early") : ""];
  const start = () => desk.try(async () => desk.take(await act(desk, "count")));
  return html`${status}
    <p>
      ${button(t("count.start"), { kind: time ? "plain" : "main", busy: desk.busy, onClick: () => ask("start-count") })}
    </p>
    ${dialog({
      ...{ id: "start-count", title: t("count.start.title"), text: text.join(" ") },
      ...{ yes: t("count.start"), no: t("cancel"), onYes: start },
    })}`;
}
