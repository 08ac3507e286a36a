// @ts-check
// The question before voters are taken off the roll: what that does to each quorum, and why they leave.

import { api } from "../../ui/api.mjs";
import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { hasQuorumRule } from "./quorum.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Desk } from "../desk.mjs"
 * @typedef {{id: string}[]} Voters
 * @typedef {Form<{reason: string}>} ReasonForm
 */

const MAX_REASON = 1000;
/** The nodes preview the removal of no more voters than this. */
const MAX_PREVIEWED = 100;

/** Returns a notice for each quorum that the removal would lower. @param {Desk} desk @param {Voters} voters @param {boolean} addsOthers */
async function quorumNotices({ election, path }, voters, addsOthers) {
  if (election.status === "draft" || !hasQuorumRule(election) || !voters.length) return nothing;
  if (voters.length > MAX_PREVIEWED) return notice({ kind: "warn", text: t("quorum.may_fall") });
  const ids = voters.map(({ id }) => id).join();
  /** @type {Schemas["QuorumList"][]} */
  const [now, later] = await Promise.all([api.get(`${path}/quorum`), api.get(`${path}/quorum?without=${ids}`)]);
  return now.quorums.flatMap(({ question, by, needed: before }) => {
    const after = later.quorums.find((quorum) => quorum.question === question)?.needed ?? before;
    const title = election.questions[question].text;
    const fall = t(`quorum.falls.${by}`, { before, after });
    const text = addsOthers ? `${fall} ${t("quorum.before_additions")}` : fall;
    return after === before ? [] : notice({ kind: "warn", title, text });
  });
}

/**
 * Asks before a step that takes these voters off the roll. A reason is offered once the vote is open or the meeting has
 * begun. `onYes` returns those whom it has taken off.
 * @param {Desk} desk @param {Voters} voters
 * @param {{title: string, text: string, yes: string, addsOthers?: boolean, onYes: () => Promise<Voters>}} step
 */
export function confirmRemoval(desk, voters, { title, text, yes, addsOthers = false, onYes }) {
  const subject = `${desk.election.id}:${voters[0]?.id}:${voters.length}`;
  const form = new Form(desk, "removal-", subject, { reason: "" }, IN_TAB);
  const takesReason = voters.length > 0 && (desk.election.status !== "draft" || Boolean(desk.meeting?.began_at));
  const agree = async () => {
    const reason = takesReason ? form.text("reason") : "";
    if (reason.length > MAX_REASON) return desk.refuse("", t("roll.reason.long", { count: MAX_REASON }));
    const removed = await onYes();
    if (reason && removed.length) await recordReason(desk, removed, form);
  };
  return confirmStep(desk, {
    title,
    text: async () => html`<p>${text}</p>${await quorumNotices(desk, voters, addsOthers)}`,
    fields: () => (takesReason ? reasonField(form) : nothing),
    yes,
    no: t("cancel"),
    onYes: agree,
  });
}

/** @param {ReasonForm} form */
const reasonField = (form) => form.field("reason", { label: t("roll.reason"), hint: t("roll.reason.hint") });

/**
 * Records why these voters were taken off. If that fails it asks again, since their rows have left the page.
 * @param {Desk} desk @param {Voters} removed @param {ReasonForm} form
 */
async function recordReason(desk, removed, form) {
  const reason = form.text("reason");
  try {
    for (const { id } of reason ? removed : []) await api.put(`${desk.path}/roll/${id}/reason`, { reason });
    form.clear();
  } catch (error) {
    await confirmStep(desk, {
      title: t("roll.reason.unsaved"),
      text: desk.explain(error).text,
      fields: () => reasonField(form),
      yes: t("save"),
      no: t("cancel"),
      onYes: () => recordReason(desk, removed, form),
    });
  }
}
