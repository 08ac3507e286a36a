// @ts-check
// The card of the vote that is open: its turnout, the raised hands, and the button that closes it.

import { progress } from "../../../ui/components.mjs";
import { parts, t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { Withdrawals } from "../../dashboard/withdrawals.mjs";
import { hasQuorumRule, Quorums } from "../../roll/quorum.mjs";
import { Closing, unfinishedNote } from "../closing.mjs";
import { largeFigure } from "../room-side.mjs";
import { ballotView } from "./ballot-facts.mjs";

/** @import { Vote } from "../business.mjs" */

export class OpenVote {
  /** The newest that the stream has told. */
  turnout = { id: "", cast: 0, issued: 0 };
  /** Those of the vote, if it has any of its own. @type {Quorums | null} */
  quorums = null;

  /** @param {import("./focus.mjs").Focus} focus */
  constructor(focus) {
    const { desk, steps, hands } = focus;
    this.focus = focus;
    this.closing = new Closing(desk, hands);
    this.withdrawals = new Withdrawals(
      desk,
      steps.controls.refresh,
      () => /** @type {Vote} */ (steps.business.lastVote),
    );
  }

  /** Throws Refused, NoAnswer. @param {Vote | undefined} vote The one that was opened last. */
  async load(vote) {
    const isWatched = vote?.status === "open" && hasQuorumRule(vote);
    const quorums = isWatched ? new Quorums({ election: vote, path: `/api/elections/${vote.id}` }) : null;
    await quorums?.load();
    this.quorums = quorums;
  }

  /** @param {Vote} vote @returns {import("./focus.mjs").Content} */
  card(vote) {
    const { desk, hands, annulling } = this.focus;
    const told = this.turnout.id === vote.id ? this.turnout : vote;
    const cast = Math.max(vote.cast, told.cast);
    const issued = Math.max(vote.issued, told.issued);
    const voted = cast + hands.count;
    const label = parts("chair.turnout", { cast: largeFigure(voted), count: vote.roll_size });
    return {
      tag: { text: t("chair.running"), kind: "good" },
      body: html`${ballotView(vote, { hasFacts: false })} ${progress({ label, value: voted, max: vote.roll_size })}
        ${this.quorums?.view()} ${hands.view(this.closing.button(vote, true))}`,
      warnings: unfinishedNote(issued - cast),
      tools: [desk.meeting?.code_file_lost_at ? nothing : this.withdrawals.view(), annulling.view(vote, [])],
      buttons: desk.isObserver ? nothing : [this.closing.button(vote, false), this.closing.dialog],
    };
  }
}
