// @ts-check
// The card of a vote that is over: its count or its result, and the ruling or the round that is due.

import { traitsOf } from "../../../lib/counting/traits.mjs";
import { api } from "../../../ui/api.mjs";
import { verdictsView } from "../../../ui/charts/verdicts.mjs";
import { asWritten, button, notice, progress } from "../../../ui/components.mjs";
import { linkButton } from "../../../ui/controls.mjs";
import { annulment } from "../../../ui/corrections.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { radioButtons } from "../../parts/choices.mjs";
import { address } from "../../parts/route.mjs";
import { takesTurns } from "../../parts/trustee-keys.mjs";
import { roundBody, roundFields, withdrawalButton } from "../../result/next-round.mjs";
import { awaitsHands } from "../business.mjs";
import { itemsOf } from "../items.mjs";
import { hasCandidates, putFirst, waiting } from "../votes.mjs";
import { proxyWarning, totalsReminder } from "./proxy-warnings.mjs";
import { openOfficeNotices, quorumNotice, warningsOf } from "./warnings.mjs";

/**
 * @import { Results, Vote } from "../business.mjs"
 * @import { Content } from "./focus.mjs"
 */

export class HeldVote {
  /** By vote: how the chair means to settle its tie. @type {Record<string, "round" | "ruling">} */
  #ways = {};
  /** The votes for whose vacant seats the chair takes nominations. @type {Set<string>} */
  #nominating = new Set();

  /** @param {import("./focus.mjs").Focus} focus */
  constructor(focus) {
    this.focus = focus;
    this.desk = focus.desk;
    this.steps = focus.steps;
    this.business = focus.steps.business;
  }

  /** @param {Vote} vote @returns {Content} */
  card(vote) {
    const { annulling, hands } = this.focus;
    const results = this.business.results.get(vote.id);
    const annul = annulling.view(vote, results?.rulings ?? []);
    const onward = this.steps.onward(vote.id);
    const reason = annulment(vote);
    if (reason) return { body: this.#annulled(vote, reason), buttons: onward };
    if (vote.status === "cancelled") {
      const text = t(vote.after_restore === "cancelled" ? "restored.cancelled" : "chair.void.done");
      return { body: notice({ text }), tools: annul, buttons: onward };
    }
    const tag = { text: t("desk.state.count") };
    if (awaitsHands(vote) && hands.isFor(vote)) {
      const proxies = this.focus.members.proxyList?.proxies ?? [];
      const byHand = proxies.filter(
        ({ member, directed, represented }) => directed && represented && hands.isTicked(member),
      );
      const body = hands.entering(byHand.map(({ member }) => member.id));
      const warnings = [this.focus.open.meetingQuorum.running(vote), totalsReminder(this.desk, byHand)];
      return { tag, body, warnings, tools: annul, buttons: hands.recordButton() };
    }
    if (!results)
      return { tag, body: this.#uncounted(vote), tools: annul, buttons: this.steps.onward(vote.id, "plain") };
    return this.#counted(vote, results, annul);
  }

  /** @param {Vote} vote @param {string} reason */
  #annulled({ id }, reason) {
    const hasRepeat = itemsOf(this.desk).some(({ repeats }) => repeats === id);
    return html`${notice({ title: t("charts.annulled"), text: asWritten(reason) })}
      ${hasRepeat ? nothing : html`<p>${t("desk.annulled.final")}</p>`}`;
  }

  /** @param {Vote} vote @param {Results} results @param {unknown} annul @returns {Content} */
  #counted(vote, results, annul) {
    const { rulings } = this.focus;
    const isOpen = this.business.entriesOf(vote.id).length > 0;
    const isOwnTitle = results.questions.length === 1 && vote.title.startsWith(results.questions[0].text);
    const { choices, buttons, isRuling } = this.#due(vote, results);
    const ruling = isRuling ? rulings.dialogView(results, vote) : rulings.link(results, vote);
    const hasPreparedRound = waiting(this.business.meeting).some((round) => round.first_round === vote.id);
    const withdrawal = hasPreparedRound && !isOpen && !this.desk.isObserver ? withdrawalButton(results) : nothing;
    const figures = html`<a href=${address(vote.id, "results")}>${t("desk.figures")}</a>`;
    return {
      tag: isOpen ? { text: t("desk.tag.open"), kind: "warn" } : { text: t("status.tallied"), kind: "good" },
      body: html`<div class=${isOwnTitle ? "own-title" : ""}>${verdictsView(results)}</div>`,
      warnings: [rulings.status(results), this.vacancies(vote, results), choices],
      tools: [ruling, withdrawal, annul, figures],
      buttons,
    };
  }

  /** Draws the way to settle what the vote has left open. @param {Vote} vote @param {Results} results */
  #due(vote, results) {
    const { business, desk, steps } = this;
    const entries = business.entriesOf(vote.id);
    const kinds = entries.map(({ kind }) => kind);
    const { adjournment } = this.focus;
    if (adjournment.isDue(vote)) return { choices: nothing, buttons: adjournment.buttons("main") };
    const hasRuling = kinds.includes("ruling");
    const hasRound = kinds.includes("further_round") || kinds.includes("repeat") || this.#isNominating(vote);
    if (desk.isObserver || business.runningVote || !(hasRuling || hasRound))
      return { choices: nothing, buttons: steps.onward(vote.id) };
    // A motion can only be tied if its rules provide for a casting vote.
    const way = this.#ways[vote.id] ?? (hasCandidates(vote) ? "round" : "ruling");
    const ways = hasRuling && hasRound ? this.#waysView(vote, way) : nothing;
    const later = steps.later(vote.id);
    if (hasRuling && (!hasRound || way === "ruling")) {
      const ruling = button(t("chair.tie"), { kind: "main", onClick: this.focus.rulings.open });
      return { choices: ways, buttons: [ruling, later], isRuling: true };
    }
    if (warningsOf(entries, "partial_repeat").length) {
      const onClick = () => this.focus.annulling.propose(vote, t("desk.left.repeat"));
      return {
        choices: [notice({ kind: "warn", text: t("desk.repeat.whole.text") }), quorumNotice(steps, entries)],
        buttons: [button(t("desk.repeat.whole"), { kind: "main", onClick }), later],
      };
    }
    const label = kinds.includes("repeat") ? "desk.repeat" : vote.first_round ? "chair.further" : "chair.second";
    return {
      choices: [
        ways,
        html`<div class="round-plan">${roundFields(desk, vote.id, results)}</div>`,
        quorumNotice(steps, entries),
        openOfficeNotices(steps, entries),
        proxyWarning(entries, "holder_excluded"),
        proxyWarning(entries, "holder_absent"),
      ],
      buttons: [steps.controls.button(t(label), () => this.addRound(vote.id), "main"), later],
    };
  }

  /** @param {Vote} vote @param {string} chosen */
  #waysView({ id }, chosen) {
    /** @type {import("../../parts/choices.mjs").Option[]} */
    const options = ["round", "ruling"].map((way) => [way, t(`desk.way.${way}`), t(`desk.way.${way}.about`)]);
    const choose = this.desk.updating((way) => (this.#ways[id] = way));
    return html`<fieldset class="ways"><legend>${t("desk.way")}</legend>
      <div>${radioButtons("way", options, chosen, choose)}</div></fieldset>`;
  }

  /** @param {Vote} vote */
  #isNominating({ id }) {
    return this.#nominating.has(id) && this.business.vacanciesOf(id).length > 0;
  }

  /** States the seats that only new candidates can fill. @param {Vote} vote @param {Results} results */
  vacancies(vote, results) {
    const { desk } = this;
    const nominate = desk.updating(() => this.#nominating.add(vote.id));
    const isOffered = !(desk.isObserver || this.business.runningVote || this.#isNominating(vote));
    return this.business.vacanciesOf(vote.id).map((vacancy) => {
      const { question, seats, title } = vacancy;
      const text = t("desk.vacant", { count: seats, title });
      // A seat that no further round can fill needs an election of its own.
      const onClick = results.next_round?.includes(question) ? nominate : () => this.focus.editing.elect(vacancy);
      const isByLists = traitsOf(results.questions[question]?.method).hasLists;
      const label = t(isByLists ? "desk.vacant.elect" : "desk.vacant.nominate");
      const offer = isOffered ? linkButton(label, onClick) : nothing;
      return notice({ kind: "warn", text: html`${text} ${offer}` });
    });
  }

  /** Makes the round that follows this vote the next one, and puts it in focus. Throws Refused, NoAnswer. @param {string} id */
  async addRound(id) {
    await this.steps.requireUnchanged(id, this.business.entriesOf(id));
    const round = /** @type {Vote} */ (await api.post(`/api/elections/${id}/second-round`, roundBody(id)));
    await putFirst(this.desk, [round]);
    this.#nominating.delete(id);
    this.business.choose(round.id);
  }

  /** @param {Vote} vote */
  #uncounted(vote) {
    const { id, keys_missing: count, trustees } = vote;
    if (awaitsHands(vote)) return notice({ text: t("hands.waits") });
    if (!count || trustees.some(({ node }) => node)) return this.#counting(vote);
    const never = html`<a href=${address(id, "results")}>${t("chair.keys.never")}</a>`;
    if (takesTurns(vote)) return this.desk.trusteeKeys.waiting(vote, never);
    const late = trustees.filter(({ status }) => status !== "released").map(({ name }) => name);
    const text = html`${t("chair.keys.release", { names: late.join(", ") })} ${never}`;
    return notice({ kind: "warn", title: t("next.keys", { count }), text });
  }

  /** With one office each, results are published in the order of their votes. @param {Vote} vote */
  #counting({ waits_for_vote: id }) {
    const earlier = this.business.vote(id);
    if (!earlier) return progress({ label: t("next.counting") });
    const text = html`${t("chair.waits.text")} ${linkButton(t("chair.waits.link"), () => this.steps.goTo(earlier.id))}`;
    return notice({ kind: "warn", title: t("chair.waits", { title: earlier.title }), text });
  }
}
