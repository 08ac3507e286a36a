// @ts-check
// The card beside a result that has its one next step, and that card for a further round.

import { asWritten, button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { mayDraft } from "../parts/stages.mjs";
import { draftFrom } from "./copy.mjs";
import {
  hasSeveral,
  nextRoundNumber,
  roundBody,
  roundFields,
  roundKind,
  undecidedQuestions,
  withdrawalButton,
} from "./next-round.mjs";
import { awaitsRuling, isAboutThings } from "./rulings.mjs";

/** @param {string} title @param {unknown} text @param {unknown} controls */
export const nextStep = (title, text, controls) =>
  html`<section class="panel next" id="next">
    <h2>${title}</h2>${text ? html`<p class="soft">${text}</p>` : nothing}${controls}
  </section>`;

/**
 * Offers a further round, or leads to its draft. A tie may be settled by a ruling instead.
 * @param {import("../desk.mjs").Desk} desk @param {import("#api").Schemas["ResultsView"]} results
 * @param {() => void} openRulings
 * @param {() => Promise<void>} reread After a refusal, since somebody else may have settled the seat.
 */
export function furtherRoundStep(desk, results, openRulings, reread) {
  const { id, meeting, second_round: next, second_round_status: status } = desk.election;
  const kind = roundKind(results);
  const hasSeats = !undecidedQuestions(results).every((number) => isAboutThings(results, number));
  const title = t(hasSeats ? `second.title${kind}` : "second.title.repeat");
  const ruling = awaitsRuling(results)
    ? html`<div>${button(t("rulings.tie"), { onClick: openRulings })}</div>`
    : nothing;
  if (status === "draft") {
    const link = html`<a class="button main" href="#${next}">${t("second.open")}</a>`;
    return nextStep(title, t("results.next.drafted"), [withdrawalButton(results), link, ruling]);
  }
  const number = nextRoundNumber(results);
  const label = t(number > 2 ? "second.go.numbered" : "second.go", { number });
  const onClick = async () => {
    if (await desk.try(() => draftFrom(desk, "second-round", roundBody(id)))) return;
    await reread().catch(() => {}); // The refusal is shown already.
    desk.page.update();
  };
  const subjects = undecidedQuestions(results).map((at) => results.questions[at].text);
  return nextStep(title, t(`second.text${kind}`), [
    hasSeveral(results) ? html`<p><strong>${asWritten(subjects.join(" · "))}</strong></p>` : nothing,
    roundFields(desk, id, results),
    meeting || mayDraft() ? button(label, { kind: "main", onClick }) : html`<p>${t("second.ask")}</p>`,
    ruling,
  ]);
}
