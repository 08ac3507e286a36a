// @ts-check
// Changes what a tie does in an election that is about to open.

import { traitsOf } from "../../../lib/counting/traits.mjs";
import { isYesNo } from "../../../lib/definitions/yes-no.mjs";
import { api } from "../../../ui/api.mjs";
import { asWritten, button } from "../../../ui/components.mjs";
import { linkButton } from "../../../ui/controls.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { tieRules, tieSentence, tiesOf } from "../../contests/ties.mjs";
import { Edit } from "../../draft/edit.mjs";
import { radioButtons } from "../../parts/choices.mjs";
import { Dialog } from "../../parts/dialog.mjs";
import { submitting } from "../../parts/form.mjs";

/**
 * @import { Contest } from "../../contests/contest.mjs"
 * @import { Vote } from "../business.mjs"
 */

/** @param {{method: string}} question */
const isElection = ({ method }) => !traitsOf(method).isMotion;

export class TieRule {
  /** @type {Edit | null} */
  #edit = null;

  /** @param {import("../controls.mjs").Controls} controls */
  constructor(controls) {
    this.controls = controls;
    this.desk = controls.desk;
    this.dialog = new Dialog(this.desk, "tie-rule");
  }

  /** Draws the link to the form, if the vote has an election. @param {Vote} vote */
  view(vote) {
    if (this.desk.isObserver || !vote.questions.some((question) => isElection(question) && !isYesNo(question)))
      return nothing;
    const edit = this.#edit;
    const form = edit?.election.id === vote.id ? this.dialog.view(t("desk.tie.change"), this.#form(edit)) : nothing;
    return [linkButton(t("desk.tie.change"), () => this.#open(vote)), form];
  }

  /** @param {Vote} vote */
  async #open({ id }) {
    const read = async () => (this.#edit = new Edit(await api.get(`/api/elections/${id}?consistency=linearizable`)));
    if (await this.desk.try(read)) this.dialog.open();
  }

  /** @param {Edit} edit */
  #form(edit) {
    const save = async () => {
      await edit.save();
      this.dialog.close();
    };
    const choices = edit.draft.contests.map((contest, number) =>
      isElection(contest) ? this.#choice(edit, contest, number) : nothing,
    );
    return html`<form novalidate @submit=${submitting(() => this.controls.run(save))}>${choices}
      ${button(t("desk.tie.save"), { kind: "main", type: "submit" })}</form>`;
  }

  /** @param {Edit} edit @param {Contest} contest @param {number} number */
  #choice(edit, contest, number) {
    /** @type {import("../../parts/choices.mjs").Option[]} */
    const options = tieRules(contest).map((ties) => [
      ties,
      t(`electing.ties.${ties}`),
      tieSentence({ ...contest, rules: { ties } }),
    ]);
    const choose = this.desk.updating((ties) => {
      contest.rules = { ...contest.rules, ties };
      edit.typed();
    });
    return html`<fieldset><legend>${asWritten(contest.text)}</legend>
      ${radioButtons(`tie-rule-${number}`, options, tiesOf(contest), choose)}</fieldset>`;
  }
}
