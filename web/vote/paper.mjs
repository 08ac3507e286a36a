// One voter's ballot, from the first mark to the verified receipt: what the booth and a meeting's page share.

import { NoAnswer } from "../lib/client/nodes.mjs";
import { api, explain, isMissingModule, isSignedOut, recoverFrom } from "../ui/api.mjs";
import { t } from "../ui/i18n.mjs";
import { loadChoices, orderSeedOf, removeChoices, saveChoices } from "./choices.mjs";

/** @import { SchemeVoting } from "../schemes/interface.mjs" */

const WAITS_S = [1, 2, 4, 8, 15];

/** What is needed only once somebody signs in: it comes while they type. */
export const loadProtocol = () => import("./protocol.mjs");

/** The log index of an election's newest correction, or 0. */
export const newestCorrection = (shown) => shown?.corrections?.at(-1)?.index ?? 0;

/** @typedef {"loading" | "welcome" | "whose" | "represented" | "choose" | "review" | "sending" | "recorded" | "counted" | "inclusion" | "elsewhere" | "voted" | "stopped" | "lost" | "unchecked" | "stranded"} Screen */

export class Paper {
  /** @type {Screen} */
  screen = "loading";
  /** What the API shows of the election; null until somebody may see it. */
  shown = null;
  /** @type {import("../lib/client/voter.mjs").Election | null} Once it is proven. */
  election = null;
  /** @type {import("../lib/client/voter.mjs").Election["corrected"]} The notice and withdrawals, as the log proves them. */
  corrected = undefined;
  /** Whether the notice came or changed while the voter had the ballot. */
  isNoticeNew = false;
  /** The definition, as the voter's ballot goes by it. */
  definition = null;
  /** The numbers of the questions that are for this voter. */
  asked = [];
  /** @type {import("./answers.mjs").Marks[]} */
  marks = [];
  /** The secret behind the order of shuffled options. */
  orderSeed = "";
  /** @type {Record<number, string>} By question. */
  errors = {};
  /** @type {Record<number, string[]>} Those who were last said to stand again, by question. */
  #reinstated = {};
  /** What went wrong, in words. */
  problem = "";
  /** @type {{signers: number, servers: number} | null} */
  recorded = null;
  /** Whether another tab had sent a vote before this one could. */
  wasSealed = false;
  /** Whether this page has tried to send the ballot. */
  hasSent = false;
  isOffline = false;
  isBusy = false;
  /** Whether the nodes keep a copy of the secrets, to which a link can lead. */
  hasKeepsake = false;
  /** Whose vote this is, if the login has several: the id of one. */
  member = "";
  /** @type {import("../lib/client/store.mjs").Store} */
  store;
  /** What `protocol.mjs` gives, from the first screen on that shows a ballot. */
  kit = null;
  /** @type {SchemeVoting | null} The election's, once it is loaded. */
  scheme = null;

  /**
   * @param {{update: () => void, turn: () => void}} page
   * @param {string} id The election's.
   * @param {() => void} startOver Asks anew who is there.
   */
  constructor(page, id, startOver) {
    this.page = page;
    this.id = id;
    this.startOver = startOver;
  }

  /** @abstract @returns {Promise<any>} The `Voter` of the scheme. */
  voter() {
    throw new TypeError("a paper of nobody");
  }

  /** The same for this member's ballot in this vote after a reload or another sign-in. */
  get name() {
    return `${this.id} ${this.member}`;
  }

  /** Who is marking the ballot. Nobody else gets the choices back after a reload. */
  get marker() {
    return api.user?.id ?? "";
  }

  /** Whether the scheme lets another device finish a vote that was begun here. */
  get canHandOver() {
    return Boolean(this.scheme?.votingFile);
  }

  /** Until the scheme is known, the voter is warned. */
  get receiptShowsVote() {
    return !this.scheme?.isCounted;
  }

  /** Takes the questions that are for this group. What is marked stays. */
  read(definition, group) {
    const { questions } = definition;
    this.definition = definition;
    this.asked = [...questions.keys()].filter((number) => this.kit.isFor(questions[number], group));
    if (questions.some(({ shuffle }) => shuffle)) this.orderSeed = orderSeedOf(this.name);
    if (!this.marks.length) this.marks = loadChoices(this.name, this.marker) ?? questions.map(this.kit.emptyMarks);
  }

  mark(number, marks) {
    this.marks[number] = marks;
    delete this.errors[number];
    this.unmarkWithdrawn();
    saveChoices(this.name, this.marker, this.marks);
    this.page.update();
  }

  /** The names of those who have withdrawn from this question, as the log proves it. @returns {string[]} */
  withdrawnFrom(number) {
    return this.corrected?.withdrawn?.[number] ?? [];
  }

  get notice() {
    return this.corrected?.notice ?? "";
  }

  /** Whether the voter is filling in the ballot or reviewing it. */
  get isMarking() {
    return ["choose", "review"].includes(this.screen);
  }

  /** Whether leaving the page now could lose the vote. */
  get isUnderWay() {
    return this.screen === "sending";
  }

  /** Whether the vote was reserved on an earlier visit, which ended before the ballot was sealed. */
  get wasInterrupted() {
    return false;
  }

  /** Shows corrections that came while the voter had the ballot. @param {Paper["corrected"]} corrected */
  correct(corrected) {
    this.isNoticeNew ||= this.notice !== (corrected?.notice ?? "");
    const withdrawnBefore = this.corrected?.withdrawn ?? {};
    this.corrected = corrected;
    this.#retractReinstated();
    const hasReinstated = this.#pointOutReinstated(withdrawnBefore);
    if (this.unmarkWithdrawn() || hasReinstated) this.change(Number(Object.keys(this.errors)[0]));
    else this.page.update();
  }

  /**
   * Names the candidates who stand again at their questions, since the voter was not offered them. Returns whether there are any.
   * @param {Record<number, string[]>} withdrawnBefore
   */
  #pointOutReinstated(withdrawnBefore) {
    let hasAny = false;
    for (const number of this.asked) {
      const names = (withdrawnBefore[number] ?? []).filter((name) => !this.withdrawnFrom(number).includes(name));
      if (!names.length) continue;
      this.#showReinstated(number, names);
      hasAny = true;
    }
    return hasAny;
  }

  /** Takes those who have withdrawn once more out of the message that they stand again. */
  #retractReinstated() {
    for (const number of this.asked) {
      const names = this.#reinstated[number] ?? [];
      const standing = names.filter((name) => !this.withdrawnFrom(number).includes(name));
      if (standing.length < names.length) this.#showReinstated(number, standing);
    }
  }

  /** @param {number} number @param {string[]} names */
  #showReinstated(number, names) {
    this.#reinstated[number] = names;
    if (names.length) this.errors[number] = t("vote.reinstated", { names: names.join(", ") });
    else delete this.errors[number];
  }

  /** Whether a notice has come since the voter saw this one. Then the review shows it, and nothing is cast yet. */
  stopsForNotice(seen) {
    if (!this.notice || this.notice === seen) return false;
    this.show("review");
    return true;
  }

  /**
   * Leads back to the ballot if a candidate stands again whom the voter saw as withdrawn, and tells whether it did.
   * @param {Record<number, string[]>} withdrawnSeen
   */
  stopsForReinstated(withdrawnSeen) {
    if (!this.#pointOutReinstated(withdrawnSeen)) return false;
    this.change(Number(Object.keys(this.errors)[0]));
    return true;
  }

  /** Takes the marks off candidates who have withdrawn, and says so at their questions. Returns whether there were any. */
  unmarkWithdrawn() {
    const changed = this.asked.filter((number) => {
      const { withoutCandidates, normalForm } = this.kit;
      const [question, names] = [this.definition.questions[number], this.withdrawnFrom(number)];
      const rest = names.length ? withoutCandidates(question, this.marks[number], names, normalForm) : null;
      if (rest) [this.marks[number], this.errors[number]] = [rest, t("vote.withdrawn.marked")];
      return rest;
    });
    return changed.length > 0;
  }

  /** From now on a reload does not bring the marks back. */
  forgetChoices() {
    removeChoices(this.name);
  }

  /** Takes a name written in; false where there is no room for it. */
  write(number, name) {
    const { withWrittenName, normalForm } = this.kit;
    const marks = withWrittenName(this.definition.questions[number], this.marks[number], name, normalForm);
    if (marks) this.mark(number, marks);
    else this.errors[number] = t("vote.add.full");
    this.page.update();
    return marks !== null;
  }

  /** Back to a question that was answered. */
  change(number) {
    this.show("choose");
    document.getElementById(`question-${number}`)?.scrollIntoView();
  }

  /** On to the review, or to the first question that is not answered. No node hears of it. */
  review() {
    const errors = this.asked.map((number) => [number, this.#wrongWith(this.marks[number])]).filter(([, text]) => text);
    this.errors = Object.fromEntries(errors);
    if (!errors.length) return this.show("review");
    this.page.update();
    document.getElementById(`question-${errors[0][0]}`).focus();
  }

  /** Whether every question has an answer that can be reviewed. */
  get isComplete() {
    return !this.asked.some((number) => this.#wrongWith(this.marks[number]));
  }

  #wrongWith(marks) {
    if (!this.kit.isAnswered(marks)) return t("vote.unanswered");
    return this.kit.hasValidPoints(marks) ? "" : t("vote.points.wrong");
  }

  /** What is marked, as the ballot will have it. */
  get answers() {
    return this.definition.questions.map((question, number) =>
      this.asked.includes(number) ? this.kit.answerOf(question, this.marks[number], this.kit.normalForm) : [],
    );
  }

  /** Reserves the vote and seals what is marked. False if only another device can finish it. */
  async seal(voter, election, answers = this.answers) {
    const outcome = await this.kit.sealBallot(voter, this.id, election, answers);
    if (outcome === "elsewhere") return false;
    this.wasSealed = outcome === "earlier";
    this.forgetChoices();
    return true;
  }

  /** Whether the member is ticked off as having voted on paper or by hand. */
  isOnPaper = false;

  /** That may have happened while this page was open. */
  async #showVoted() {
    const { voters = [] } = await api.get(`/api/elections/${this.id}`).catch(() => ({}));
    this.isOnPaper = voters.some(
      ({ id, on_paper: isTicked }) => isTicked && (voters.length === 1 || id === this.member),
    );
    this.show("voted");
  }

  /** Sends the same bytes to one node after the other, until one says for good what became of them. */
  async send() {
    this.hasSent = true;
    this.show("sending");
    for (let attempt = 0; this.screen === "sending"; attempt++) {
      try {
        return await this.deliver();
      } catch (error) {
        if (error.refusal === "AlreadyCast") return this.show("voted"); // A request with the login would link the two.
        if (error.refusal === "AlreadyIssued") return this.#showVoted();
        if (!mayPass(error)) return this.stop(error);
        if (this.store.lasts) recoverFrom(error); // Otherwise the ballot would end with the page.
        this.isOffline = true;
        this.page.update();
        // Not all at once, if a whole hall waits.
        const seconds = WAITS_S[Math.min(attempt, WAITS_S.length - 1)] * (0.5 + Math.random() / 2);
        await online(Math.max(error.waitS ?? 0, seconds));
      }
    }
  }

  /** One attempt of `send`. */
  async deliver() {
    this.kit = await loadProtocol();
    const kept = await this.store.load(this.id);
    if (kept?.isCast) return this.show("voted"); // In another tab.
    this.hasKeepsake = Boolean(kept?.code);
    this.isRecorded(await (await this.voter()).cast(this.id));
  }

  /** What a button does: one thing at a time, and what goes wrong is said. */
  async try(work) {
    if (this.isBusy) return;
    [this.isBusy, this.problem] = [true, ""];
    this.page.update();
    try {
      await work();
    } catch (error) {
      this.problem = explain(error).text;
      if (isSignedOut(error)) this.startOver(); // What was chosen stays.
    }
    this.isBusy = false;
    this.page.update();
  }

  async saveReceipt() {
    const [{ loadVoting, saveFile }, kept] = [await loadProtocol(), await this.store.load(this.id)];
    saveFile(`receipt-${this.id}.json`, (await loadVoting(null, kept)).receiptFile(kept));
  }

  isRecorded(recorded) {
    [this.recorded, this.problem] = [recorded, ""];
    this.marks = [];
    this.show("recorded");
  }

  stop(error) {
    this.problem = explain(error).text;
    this.show("stopped");
  }

  /** @param {Screen} screen */
  show(screen) {
    this.screen = screen;
    if (["recorded", "voted", "elsewhere"].includes(screen)) this.forgetChoices(); // Another tab may have cast the ballot.
    this.turnPage();
  }

  turnPage() {
    this.page.turn();
  }
}

/**
 * Whether the same bytes may still get through: no answer, or a module of the page that did not load.
 * @returns {error is NoAnswer}
 */
export const mayPass = (error) => error instanceof NoAnswer || isMissingModule(error);

/** After some seconds, or as soon as the browser finds the network again. */
export const online = (seconds) =>
  new Promise((resolve) => {
    setTimeout(resolve, 1000 * seconds);
    addEventListener("online", resolve, { once: true });
  });
