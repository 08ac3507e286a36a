// @ts-check
// A count that waits after the close, and the button that starts it.

import { button, notice } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { holdsTheOnlyKey } from "../parts/next.mjs";

/** @import { Desk } from "../desk.mjs" */

/** Whether a closed vote waits for its time or for the organiser. @param {{count_waits_for?: string | null}} election */
export const isCountHeld = ({ count_waits_for: reason }) => reason === "time" || reason === "organiser";

/** What the count waits for, and the button that ends the wait. @param {Desk} desk */
export function heldCount(desk) {
  const { counts_at: time, trustees } = desk.election;
  const title = time ? t("next.count.time", { time: moment(time) }) : t("next.count.organiser");
  const status = notice({ title, text: t("count.sealed") });
  if (desk.isObserver) return status;
  const hasTrustees = trustees.some((/** @type {{node: number | null}} */ { node }) => !node);
  const others = hasTrustees ? "count.start.trustees" : "count.start.servers";
  const counting = holdsTheOnlyKey(desk.election) ? "own.count.start" : others;
  const text = [t(desk.election.awaits_paper ? "paper.count.next" : counting), time ? t("count.start.early") : ""];
  const onYes = () => desk.try(async () => desk.take(await act(desk, "count")));
  const onClick = () =>
    confirmStep(desk, { title: t("count.start.title"), text: text.join(" "), yes: t("count.start"), onYes });
  return html`${status}<p>${button(t("count.start"), { kind: time ? "plain" : "main", onClick })}</p>`;
}
