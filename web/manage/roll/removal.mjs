// @ts-check
// The question before a voter is taken off the roll: what that does to each quorum, and why she leaves.

import { api } from "../../ui/api.mjs";
import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { hasQuorumRule } from "./quorum.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Desk } from "../desk.mjs"
 * @import { Voter } from "./roll-list.mjs"
 */

const MAX_REASON = 1000;

/** Returns a notice for each quorum that the removal would lower. @param {Desk} desk @param {Voter} voter */
async function quorumNotices({ election, path }, voter) {
  if (election.status === "draft" || !hasQuorumRule(election)) return nothing;
  /** @type {Schemas["QuorumList"][]} */
  const [now, later] = await Promise.all([api.get(`${path}/quorum`), api.get(`${path}/quorum?without=${voter.id}`)]);
  return now.quorums.flatMap(({ question, by, needed: before }) => {
    const after = later.quorums.find((quorum) => quorum.question === question)?.needed ?? before;
    const title = election.questions[question].text;
    return after === before ? [] : notice({ kind: "warn", title, text: t(`quorum.falls.${by}`, { before, after }) });
  });
}

/**
 * Asks whether to take the voter off the roll. A reason is offered once the vote is open or the meeting has begun.
 * @param {Desk} desk @param {Voter} voter @param {string} label
 * @param {(remove: () => Promise<void>) => unknown} onYes
 */
export function confirmRemoval(desk, voter, label, onYes) {
  const form = new Form(desk, "removal-", `${desk.election.id}:${voter.id}`, { reason: "" }, IN_TAB);
  const takesReason = desk.election.status !== "draft" || Boolean(desk.meeting?.began_at);
  const remove = async () => {
    const reason = takesReason ? form.text("reason") : "";
    if (reason.length > MAX_REASON) throw new Stopped(t("roll.reason.long", { count: MAX_REASON }));
    await act(desk, "remove", { voter: voter.id, version: voter.version });
    if (reason) await api.put(`${desk.path}/roll/${voter.id}/reason`, { reason });
    form.clear();
  };
  return confirmStep(desk, {
    title: t("roll.remove.title"),
    text: async () => html`<p>${label}</p>${await quorumNotices(desk, voter)}`,
    fields: () =>
      takesReason ? form.field("reason", { label: t("roll.reason"), hint: t("roll.reason.hint") }) : nothing,
    yes: t("roll.remove"),
    no: t("cancel"),
    onYes: () => onYes(remove),
  });
}
