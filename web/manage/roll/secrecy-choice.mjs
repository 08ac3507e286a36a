// @ts-check
// Asks how to go on with a secret vote whose weights or groups would show how its voters voted.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { api } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { radioButtons } from "../parts/choices.mjs";
import { Component } from "../parts/component.mjs";
import { submitting } from "../parts/form.mjs";
import { Stopped } from "../parts/prompt.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["ElectionView"]} Vote
 */

/** Whether one rule makes each of its questions count by heads. @param {Vote} vote */
const canGoByHeads = ({ questions, nominees, first_round: firstRound }) =>
  !(firstRound || nominees?.some(Boolean)) &&
  questions.every(({ method, rules }) => traitsOf(method).isMotion && !rules?.conditions);

/** @param {Vote} vote */
const isByWeight = ({ questions }) => questions.some(({ rules }) => rules?.count_by !== "heads");

/** Throws Refused, NoAnswer. @param {Vote} vote */
async function countByHeads({ id }) {
  const { contests, version } = await api.get(`/api/elections/${id}?consistency=linearizable`);
  const changed = (contests ?? []).map((contest) => ({ ...contest, rules: { ...contest.rules, count_by: "heads" } }));
  await api.patch(`/api/elections/${id}`, { contests: changed, version });
}

export class SecrecyChoice extends Component {
  #chosen = "";

  /**
   * Explains the exposure, and offers the ways to go on.
   * @param {Vote} vote An election, a meeting's list, or one of its votes.
   * @param {Schemas["ClassExposureView"]} exposure
   * @param {{explanation: string, isWeighted: boolean, isStillOpen: () => Promise<boolean>,
   *   onChanged: () => Promise<unknown>}} setting
   */
  view(vote, exposure, { explanation, isWeighted, isStillOpen, onChanged }) {
    const { desk } = this;
    const votes = this.#secretVotes(vote);
    /** @type {Record<string, () => Promise<unknown>>} */
    const actions = {
      named: () => api.patch(`/api/elections/${vote.id}`, { named: true }),
      heads: () => Promise.all(votes.filter(isByWeight).map(countByHeads)),
      except: () => api.patch(`/api/elections/${desk.election.id}`, { exposed_voters: exposure.voters }),
    };
    const count = exposure.voters;
    /** @type {import("../parts/choices.mjs").Option[]} */
    const options = [["named", t("naming.choose"), t("naming.hint")]];
    if (isWeighted && votes.every(canGoByHeads) && votes.some(isByWeight))
      options.push(["heads", t("secrecy.choice.heads"), t("secrecy.choice.heads.about")]);
    options.push(["list", t("secrecy.choice.list"), t("secrecy.choice.list.about")]);
    if (exposure.allows_exception)
      options.push(["except", t("secrecy.choice.except", { count }), t("secrecy.choice.except.about")]);
    const apply = async () => {
      if (!options.some(([value]) => value === this.#chosen)) return desk.refuse("", t("secrecy.choice"));
      if (this.#chosen === "list") return desk.go("voters");
      const change = async () => {
        const hasNoAnswer = await isStillOpen();
        if (hasNoAnswer) await actions[this.#chosen]();
        await onChanged();
        if (!hasNoAnswer) throw new Stopped(t("open.changed"));
      };
      if (await desk.try(change)) this.#chosen = "";
    };
    const choose = desk.updating((value) => (this.#chosen = value));
    const form = html`<form novalidate @submit=${submitting(apply)}>
      <fieldset><legend>${t("secrecy.choice")}</legend>${radioButtons("secrecy", options, this.#chosen, choose)}</fieldset>
      ${button(t("onward"), { kind: "main", type: "submit" })}</form>`;
    return html`<div class="secrecy-choice"><p>${explanation}</p>${desk.isObserver ? nothing : form}</div>`;
  }

  /** Lists the votes that a choice for this one concerns. @param {Vote} vote @returns {Vote[]} */
  #secretVotes(vote) {
    const { meeting, election } = this.desk;
    if (!meeting || vote.id !== election.id) return [vote];
    return meeting.votes.filter((/** @type {Vote} */ { status, named }) => status === "draft" && !named);
  }
}
