// @ts-check
// Words the warnings that the nodes attach to open business.

import { asWritten, notice } from "../../../ui/components.mjs";
import { linkButton } from "../../../ui/controls.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";

/**
 * @import { Entry } from "../business.mjs"
 * @import { Steps } from "./steps.mjs"
 */

/** @param {Entry[]} entries @param {string} code */
export const warningsOf = (entries, code) =>
  entries.flatMap(({ warnings = [] }) => warnings).filter((warning) => warning.code === code);

/** @param {Entry[]} entries */
export const obstaclesIn = (entries) => warningsOf(entries, "obstacle").flatMap(({ obstacle }) => obstacle ?? []);

/** @param {Entry[]} entries */
export const lotNotice = (entries) =>
  warningsOf(entries, "lot").length ? notice({ kind: "warn", text: t("desk.lot") }) : nothing;

/** Tells whether a binding quorum is missing for these entries. @param {Steps} steps @param {Entry[]} entries */
export const lacksBindingQuorum = ({ desk }, entries) =>
  desk.election.needs_quorum && warningsOf(entries, "no_quorum").length > 0;

/** @param {Steps} steps @param {Entry[]} entries */
export function quorumNotice({ desk }, entries) {
  const text = t(desk.election.needs_quorum ? "chair.inquorate.binding" : "chair.inquorate");
  return warningsOf(entries, "no_quorum").length ? notice({ kind: "warn", text }) : nothing;
}

/** Quotes the annulled amendments for which a motion was reworded. @param {Steps} steps @param {Entry[]} entries @param {() => unknown} onReword */
export function undoneAmendmentsNotice({ business, desk }, entries, onReword) {
  const amendments = warningsOf(entries, "amendment_undone").flatMap(({ vote }) => business.vote(vote) ?? []);
  if (!amendments.length) return nothing;
  const quotes = amendments.map(({ title, questions }) => html`${asWritten(questions[0]?.text || title)}<br />`);
  const link = desk.isObserver ? nothing : linkButton(t("desk.undone.reword"), onReword);
  return notice({ kind: "warn", title: t("desk.undone"), text: html`${quotes}${link}` });
}

/** Names each earlier vote whose office is still open, and leads to it. @param {Steps} steps @param {Entry[]} entries */
export function openOfficeNotices(steps, entries) {
  const ids = new Set(warningsOf(entries, "office_open").map(({ vote }) => vote));
  return [...ids].map((id) => {
    const earlier = steps.business.item(id);
    if (!earlier) return nothing;
    const link = linkButton(t("desk.office_open.go"), () => steps.goTo(earlier.id));
    const title = t("desk.office_open", { title: earlier.title });
    return notice({ kind: "warn", title, text: html`${t("desk.office_open.text")} ${link}` });
  });
}

/** Names each vote with which a motion or an amendment is out of step, and leads to it. @param {Steps} steps @param {Entry[]} entries */
export function orderNotices(steps, entries) {
  return ["amendment_waiting", "motion_held", "exclusions_differ"].flatMap((code) =>
    warningsOf(entries, code).map(({ vote }) => {
      const other = steps.business.item(vote);
      if (!other) return nothing;
      const link = linkButton(t("desk.go"), () => steps.goTo(other.id));
      const title = t(`desk.${code}`, { title: other.title });
      return notice({ kind: "warn", title, text: html`${t(`desk.${code}.text`)} ${link}` });
    }),
  );
}
