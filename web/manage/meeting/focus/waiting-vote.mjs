// @ts-check
// The card of a vote that is not opened yet: its ballot, all that the chair should know first, and the ways to open it.

import { isNamed } from "../../../lib/scheme/name.mjs";
import { api, causeText } from "../../../ui/api.mjs";
import { roundChangeNotices } from "../../../ui/charts/rounds.mjs";
import { asWritten, button, notice } from "../../../ui/components.mjs";
import { linkButton } from "../../../ui/controls.mjs";
import { annulment } from "../../../ui/corrections.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { act } from "../../codes/acts.mjs";
import { openByHand, openVote, prepareOpening } from "../../draft/opening.mjs";
import { ballotPaper, sheetWords } from "../../paper/sheet.mjs";
import { Dialog } from "../../parts/dialog.mjs";
import { takesTurns } from "../../parts/trustee-keys.mjs";
import { withdrawalButton } from "../../result/next-round.mjs";
import { restoreWarning } from "../../review/after-restore.mjs";
import { WeightClasses } from "../../roll/weight-classes.mjs";
import { Exclusions } from "../exclusions.mjs";
import { Obstacles } from "../obstacles.mjs";
import { hasCandidates } from "../votes.mjs";
import { ballotView, soleFacts } from "./ballot-facts.mjs";
import { capWarning, proxyWarning } from "./proxy-warnings.mjs";
import { Rewording } from "./rewording.mjs";
import { TieRule } from "./tie-rule.mjs";
import { lotNotice, obstaclesIn, openOfficeNotices, orderNotices, undoneAmendmentsNotice } from "./warnings.mjs";
import { withoutRivals } from "./without-rivals.mjs";

/**
 * @import { Entry, Vote } from "../business.mjs"
 * @import { Focus } from "./focus.mjs"
 */

/** The card says these in its own words. */
const SAID_OTHERWISE = ["RollEmpty", "TrusteeMissing", "NotSecret"];

export class WaitingVote {
  /** The vote whose warnings are loaded. No other can be opened. */
  #loaded = "";
  /** That vote if it is a further round, with the changes that the agenda leaves out. @type {Vote | null} */
  #round = null;
  /** Only a vote on candidates needs it. @type {import("../../review/meeting-vote.mjs").MeetingVoteReview | undefined} */
  #review;
  /** The paper slip, while the browser prints it. @type {unknown} */
  slip = nothing;

  /** @param {Focus} focus */
  constructor(focus) {
    const { desk, steps } = focus;
    this.focus = focus;
    this.desk = desk;
    this.steps = steps;
    this.classes = new WeightClasses(desk);
    this.secrecyDialog = new Dialog(desk, "secrecy");
    this.exclusions = new Exclusions(desk);
    this.obstacles = new Obstacles(desk);
    this.rewording = new Rewording(steps);
    this.tieRule = new TieRule(steps.controls);
  }

  /** Throws Refused, NoAnswer. @param {Vote} vote */
  async load(vote) {
    const [round] = await Promise.all([
      vote.first_round ? api.get(`/api/elections/${vote.id}`) : null,
      this.classes.load(vote),
      this.exclusions.load(vote.id),
      this.#loadReview(vote),
      prepareOpening(this.desk, vote),
    ]);
    this.#round = round;
    this.#loaded = vote.id;
  }

  /** @param {Vote} vote */
  async #loadReview(vote) {
    if (vote.first_round || !hasCandidates(vote)) return;
    const { MeetingVoteReview } = await import("../../review/meeting-vote.mjs");
    this.#review ??= new MeetingVoteReview(this.desk);
    await this.#review.load(vote);
  }

  /** @param {Vote} vote @returns {import("./focus.mjs").Content} */
  card(vote) {
    const { desk, steps } = this;
    const entries = steps.business.entriesOf(vote.id);
    const reword = entries.find(({ kind }) => kind === "reword");
    const tag = { text: t("desk.tag.waiting") };
    const amending = this.focus.amendLink(vote);
    const links = this.focus.motionLinks(vote);
    const undone = undoneAmendmentsNotice(steps, entries, () => this.focus.editing.amend(vote));
    if (reword && this.rewording.isAsked(vote, reword)) {
      const { body: form, buttons } = this.rewording.card(vote, reword);
      return { tag, body: [form, links], warnings: undone, tools: [steps.showing(vote.id), amending], buttons };
    }
    const exposesSome = this.#loaded === vote.id && this.classes.exposesSome;
    const facts = soleFacts(vote, exposesSome);
    const body = [this.#annulled(vote), ballotView(vote, { hasFacts: facts === nothing, exposesSome }), links];
    if (steps.business.runningVote)
      return { tag, body, facts, warnings: steps.runningNotice(), tools: amending, buttons: steps.onward(vote.id) };
    if (this.#loaded !== vote.id || !entries.length) return { tag, body, facts };
    const outdated = vote.first_round && obstaclesIn(entries).find(({ cause }) => cause);
    if (outdated) return { tag, body, facts, tools: amending, ...this.#outdatedRound(vote, outdated) };
    const exclusions = this.exclusions.from(vote.id);
    const withoutPhone = this.focus.hands.withoutPhone(this.focus.members.roll, !isNamed(vote), exclusions);
    const slips = withoutPhone === nothing || isNamed(vote) ? nothing : this.#printSlips(vote);
    const tools = [steps.showing(vote.id), amending, this.tieRule.view(vote), this.exclusions.form(vote)];
    const oldWording = reword ? this.rewording.keptNotice(reword) : this.rewording.checkNotice(vote);
    const { action, reason } = withoutRivals(steps, this.#review?.findingsFor(vote));
    return {
      tag,
      body: [...body, this.#review?.effects(vote)],
      facts,
      warnings: [restoreWarning(vote), undone, oldWording, reason, this.#warnings(vote, entries), withoutPhone],
      tools: desk.isObserver ? nothing : [tools, slips, this.#withdrawal(vote)],
      buttons: [this.#buttons(vote, entries), action],
    };
  }

  /** Says why this vote is a repeat. @param {Vote} vote */
  #annulled({ id }) {
    const { business } = this.steps;
    const earlier = business.vote(business.item(id)?.repeats);
    const reason = earlier && annulment(earlier);
    return reason ? html`<p class="soft">${t("desk.annulled")} ${asWritten(reason)}</p>` : nothing;
  }

  /** @param {Vote} vote @param {Entry[]} entries */
  #warnings(vote, entries) {
    const { steps } = this;
    const { present } = steps.business.meeting.presence;
    const entitled = this.exclusions.quorum.presence(vote.id)?.present ?? 0;
    const fewPhones = this.focus.hands.fewPhones(entitled, this.exclusions.from(vote.id));
    const obstacles = obstaclesIn(entries).filter(({ refusal }) => !SAID_OTHERWISE.includes(refusal));
    return html`${obstacles.map((obstacle) => this.obstacles.notice(obstacle, vote))}
      ${this.#round ? roundChangeNotices(this.#round) : nothing}
      ${present ? nothing : notice({ text: t("chair.nobody") })} ${vote.procedural ? nothing : this.exclusions.quorum.view(vote.id)}
      ${openOfficeNotices(steps, entries)} ${orderNotices(steps, entries)} ${lotNotice(entries)}
      ${vote.first_round || !hasCandidates(vote) ? nothing : this.#review?.warnings(vote, steps.controls.refresh)}
      ${this.#keys(vote)} ${this.exclusions.notices(vote)} ${this.focus.members.warnings()}
      ${proxyWarning(entries, "holder_absent")} ${capWarning(this.desk, this.focus.members.proxyList)}
      ${present && this.classes.needsChoice ? this.#secrecyChoice(vote) : nothing}
      ${present && !isNamed(vote) ? this.classes.secrecyLine(vote, fewPhones) : nothing}`;
  }

  /** Says that the vote cannot open as a secret one. The choices need more room than the desk has. @param {Vote} vote */
  #secrecyChoice(vote) {
    const { secrecyDialog: dialog } = this;
    const onChanged = async () => {
      dialog.close();
      await this.steps.controls.refresh();
    };
    const title = t("secrecy.choice.title");
    return [
      notice({ kind: "warn", title, text: t("refused.NotSecret") }),
      dialog.view(title, () => this.classes.choiceForm(vote, onChanged)),
    ];
  }

  /** @param {Vote} vote */
  #keys(vote) {
    const { trusteeKeys, isObserver } = this.desk;
    const keyless = takesTurns(vote) ? [] : vote.trustees.filter(({ status }) => status === "invited");
    const title = t("chair.keys.make", { names: keyless.map(({ name }) => name).join(", ") });
    return html`${keyless.length ? notice({ kind: "warn", title, text: t("chair.keys.make.text") }) : nothing}
      ${trusteeKeys.waiting(vote)} ${isObserver || trusteeKeys.isCompared(vote) ? nothing : trusteeKeys.comparison(vote)}`;
  }

  /** @param {Vote} vote @param {Entry[]} entries */
  #buttons(vote, entries) {
    const { desk, steps } = this;
    const { presence, code_file_lost_at: isFrozen } = steps.business.meeting;
    const isUnconfirmed = obstaclesIn(entries).some(({ refusal }) => refusal === "NominationsPending");
    if (!presence.present || isUnconfirmed || this.#review?.nearMatchIn(vote)) return nothing;
    /** @param {(desk: import("../../desk.mjs").Desk, vote: Vote) => Promise<unknown>} open */
    const opening = (open) => async () => {
      await steps.requireUnchanged(vote.id, entries);
      await desk.trusteeKeys.requireCompared(vote);
      await steps.bringForward(vote.id);
      await open(desk, vote);
    };
    const hasExclusions = this.exclusions.from(vote.id).length > 0;
    const label = hasExclusions ? t("agenda.open") : t("chair.open", { count: presence.present });
    const choose = button(t("secrecy.choice.open"), { kind: "main", onClick: this.secrecyDialog.open });
    return [
      this.classes.needsChoice ? choose : steps.controls.button(label, opening(openVote), "main"),
      isFrozen ? nothing : steps.controls.button(t("desk.hands"), opening(openByHand)),
    ];
  }

  /** A withdrawal before a further round is a ruling on the round before. @param {Vote} round */
  #withdrawal(round) {
    const earlier = this.steps.business.vote(round.first_round);
    const results = earlier && this.steps.business.results.get(earlier.id);
    return results ? [withdrawalButton(results), this.focus.rulings.dialogView(results, earlier)] : nothing;
  }

  /** The decision has changed since the round was prepared. @param {Vote} round @param {import("#api").Schemas["Obstacle"]} obstacle */
  #outdatedRound(round, obstacle) {
    const { business, controls } = this.steps;
    const earlier = round.first_round ?? "";
    const isNeeded = obstacle.cause !== "round_not_due";
    const discard = async () => {
      await act(this.desk, "cancel", {}, round);
      business.choose(earlier);
    };
    const prepare = async () => {
      await discard();
      await controls.refresh();
      if (business.entriesOf(earlier).some(({ kind }) => kind !== "ruling")) await this.focus.held.addRound(earlier);
    };
    const results = business.results.get(earlier);
    const cause = causeText(obstacle) || obstacle.detail;
    const reason = notice(isNeeded ? { kind: "warn", title: cause, text: t("desk.round.lost") } : { text: cause });
    return {
      warnings: [results ? this.focus.rulings.status(results) : nothing, reason],
      buttons: controls.button(
        t(isNeeded ? "chair.round.again" : "desk.round.discard"),
        isNeeded ? prepare : discard,
        "main",
      ),
    };
  }

  /** @param {Vote} vote */
  #printSlips(vote) {
    const { desk } = this;
    const { roll } = this.focus.members;
    const prepare = async () => (this.slip = ballotPaper(vote, await sheetWords(vote.language), roll));
    const putAway = desk.updating(() => (this.slip = nothing));
    const onClick = async () => {
      if (!(await desk.try(prepare))) return;
      addEventListener("afterprint", putAway, { once: true });
      print();
    };
    return linkButton(t("slips.print"), onClick);
  }
}
