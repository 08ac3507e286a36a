// A motion from the floor: its words, its majority, and the motion that it amends. It is voted on next.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { api } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { moreFields } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../component.mjs";
import { firstFault } from "../contests/checks.mjs";
import { ContestForm, NO_ROLL } from "../contests/form.mjs";
import { majorityFields } from "../contests/majority.mjs";
import { answerFields } from "../contests/parts.mjs";
import { tidyContest } from "../contests/tidy.mjs";
import { Dialog } from "../dialog.mjs";
import { Form } from "../form.mjs";
import { blankMotion } from "./editor.mjs";
import { putFirst, waiting } from "./votes.mjs";

export class Floor extends Component {
  /** `amends` is the id of the motion that it amends, or "". */
  form = new Form(this.desk, "", `floor:${this.desk.election.id}`, { motion: null, amends: "" });
  dialog = new Dialog(this.desk, "floor");

  /** @param {import("./focus/steps.mjs").Steps} steps */
  constructor(steps) {
    super(steps.desk);
    this.steps = steps;
  }

  get #motion() {
    return this.form.values.motion ?? blankMotion(this.desk.meeting);
  }

  get #amendable() {
    return waiting(this.desk.meeting).filter(
      ({ questions }) => questions.length === 1 && traitsOf(questions[0].method).isMotion,
    );
  }

  /** It suggests the motion that the room is shown, or the one that the item in focus amends or has to be reworded for. */
  #open() {
    const { business } = this.steps;
    const { focus } = business;
    const amended = business.entriesOf(focus)[0]?.kind === "reword" ? focus : business.item(focus)?.amends;
    if (!this.#motion.text) this.form.set({ amends: this.desk.meeting.agenda?.debated ?? amended });
    this.dialog.open();
  }

  /** @param {number | undefined} decimals The decimal places of the members' weights. */
  view(decimals) {
    const { desk, form } = this;
    const [motion, { members, members_weight: weight }] = [this.#motion, desk.meeting.presence];
    const change = (apply) => {
      apply();
      form.set({ motion });
    };
    const contest = new ContestForm(desk, motion, 0, change, { ...NO_ROLL, voters: members, weight, decimals });
    const onInput = (text) => contest.change({ text });
    const amends = this.#amendable.find(({ id }) => id === form.values.amends)?.id;
    const motions = [{ id: "", title: t("chair.floor.amends.none") }, ...this.#amendable];
    const options = motions.map(({ id, title }) => /** @type {[string, string]} */ ([id, title]));
    const words = motion.candidates.map(({ name }) => name).join(" · ");
    const content = html`
      ${form.field("motion", { label: t("chair.floor.text"), value: motion.text, maxlength: 2000, onInput })}
      ${options.length > 1 ? form.field("amends", { label: t("chair.floor.amends"), value: amends ?? "", options }) : nothing}
      ${majorityFields(contest, motion.rules, (rules) => contest.set(rules))}
      ${moreFields({ id: "floor-answers", label: t("chair.floor.answers", { words }), content: answerFields(contest) })}
      ${button(t("chair.floor.add"), { kind: "main", type: "submit" })}`;
    const fields = form.view(content, () => this.#add(motion, amends));
    return [
      button(t("chair.floor"), { id: "open-floor", onClick: () => this.#open() }),
      this.dialog.view(t("chair.floor"), fields),
    ];
  }

  async #add(motion, amends) {
    const { desk, form } = this;
    if (!motion.text.trim()) return form.refuse("motion", t("chair.floor.missing"));
    const fault = firstFault([motion]);
    if (fault) return desk.refuse(fault.field, fault.text);
    await this.steps.controls.run(async () => {
      const vote = await api.post(`${desk.meetingPath}/votes`, { contests: [tidyContest(motion)], amends });
      form.clear();
      this.dialog.close();
      this.steps.business.choose(vote.id);
      await putFirst(desk, [vote]);
    });
    if (!desk.problem) document.querySelector(".now .main")?.scrollIntoView({ block: "center" });
  }
}
