// @ts-check
// The card of the vote that is open: its turnout, the raised hands, and the button that closes it.

import { progress } from "../../../ui/components.mjs";
import { parts, t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { heldNotice, Withdrawals } from "../../dashboard/withdrawals.mjs";
import { hasEverybodyVoted } from "../../parts/next.mjs";
import { readSecrecy, secrecyLine } from "../../parts/secrecy.mjs";
import { hasQuorumRule, Quorums } from "../../roll/quorum.mjs";
import { Closing } from "../closing.mjs";
import { largeFigure } from "../room-side.mjs";
import { newestSitting } from "../sittings.mjs";
import { UnfinishedBallots } from "../unfinished-ballots.mjs";
import { VoteQuorum } from "../vote-quorum.mjs";
import { ballotView } from "./ballot-facts.mjs";
import { proxyWarning } from "./proxy-warnings.mjs";

/** @import { Vote } from "../business.mjs" */

export class OpenVote {
  /** The newest that the stream has told. */
  turnout = { id: "", cast: 0, issued: 0 };
  /** Those of the vote, if it has any of its own. @type {Quorums | null} */
  quorums = null;
  /**
   * What closing would expose, once all have voted. Until then the question before the close says it.
   * @type {import("../../parts/secrecy.mjs").Warning[]}
   */
  #exposed = [];

  /** @param {import("./focus.mjs").Focus} focus */
  constructor(focus) {
    const { desk, steps, hands } = focus;
    this.focus = focus;
    this.meetingQuorum = new VoteQuorum(desk);
    this.unfinished = new UnfinishedBallots(desk.page);
    this.closing = new Closing(desk, hands, this.unfinished);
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
    const { meeting, runningVote } = this.focus.steps.business;
    await Promise.all([
      quorums?.load(),
      this.meetingQuorum.load(newestSitting(meeting).quorum ? runningVote?.id : undefined),
    ]);
    this.quorums = quorums;
    const isComplete = vote && hasEverybodyVoted(vote);
    this.#exposed = isComplete && !this.focus.desk.isObserver ? await readSecrecy(vote, { after: "close" }) : [];
  }

  /** @param {Vote} vote @returns {import("./focus.mjs").Content} */
  card(vote) {
    const { desk, hands, annulling } = this.focus;
    const told = this.turnout.id === vote.id ? this.turnout : vote;
    const cast = Math.max(vote.cast, told.cast);
    const turnout = { id: vote.id, cast, issued: Math.max(vote.issued, told.issued) };
    this.unfinished.follow(turnout);
    const voted = cast + hands.count;
    const secrecy = voted >= vote.roll_size ? secrecyLine(this.#exposed) : nothing;
    const label = parts("chair.turnout", { cast: largeFigure(voted), count: vote.roll_size });
    const uncast = proxyWarning(this.focus.steps.business.entriesOf(vote.id), "directed_uncast");
    return {
      tag: { text: t("chair.running"), kind: "good" },
      body: html`${ballotView(vote, { hasFacts: false })} ${progress({ label, value: voted, max: vote.roll_size })}
        ${this.quorums?.view()} ${hands.view(this.closing.button(vote, true))}`,
      warnings: [this.meetingQuorum.running(vote), uncast, this.unfinished.warning(turnout), secrecy, heldNotice(vote)],
      tools: [desk.meeting?.code_file_lost_at ? nothing : this.withdrawals.view(), annulling.view(vote, [])],
      buttons: desk.isObserver ? nothing : [this.closing.button(vote, false), this.closing.dialog(voted)],
    };
  }
}
