// @ts-check
// Adjourning on the desk: the motion to adjourn, a break or another day, a second call, and the card until the meeting resumes.

import { api } from "../../../ui/api.mjs";
import { asWritten, button, notice } from "../../../ui/components.mjs";
import { linkButton } from "../../../ui/controls.mjs";
import { moment, t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { tidyContest } from "../../contests/tidy.mjs";
import { Dialog } from "../../parts/dialog.mjs";
import { Form } from "../../parts/form.mjs";
import { meetingScreens } from "../../parts/tabs.mjs";
import { blankMotion } from "../editor.mjs";
import { SittingForm } from "../sitting-form.mjs";
import { comingSitting, isAnnounced, quorumText } from "../sittings.mjs";
import { held, putFirst, waiting } from "../votes.mjs";

/**
 * @import { Vote } from "../business.mjs"
 * @import { Sitting } from "../sittings.mjs"
 */

/** Nearer to a sitting than this, the chair has come to resume the meeting, and not to announce it. */
const IMMINENT_MS = 6 * 3_600_000;

export class Adjournment {
  /** @param {import("./steps.mjs").Steps} steps @param {import("../members.mjs").Members} members */
  constructor(steps, members) {
    const { desk } = steps;
    this.steps = steps;
    this.desk = desk;
    this.business = steps.business;
    this.members = members;
    this.nextSitting = new SittingForm(steps, "next-sitting");
    this.secondCall = new SittingForm(steps, "second-call");
    this.motionDialog = new Dialog(desk, "adjourning");
    this.motionForm = new Form(desk, "adjourning-", desk.election.id, /** @type {{text?: string}} */ ({}));
  }

  /** Draws the forms. They stand outside the card, which changes while they are sent. */
  dialogs() {
    const motion = this.motionDialog.view(t("sitting.move"), () => this.#motionFields());
    return [motion, this.nextSitting.view(), this.secondCall.view()];
  }

  /** Draws what the chair can do about a missing quorum. */
  remedies() {
    const { meeting, runningVote, lastVote } = this.business;
    const isMissing = meeting.presence.has_quorum === false && meeting.presence.present > 0;
    if (!isMissing || runningVote || meeting.adjourned_at || this.desk.isObserver || this.isDue(lastVote))
      return nothing;
    const secondCall = button(t("sitting.second"), { onClick: this.secondCall.open });
    return html`<div class="remedies">${button(t("sitting.move"), { onClick: this.move })}
      ${held(meeting).length ? nothing : secondCall}</div>`;
  }

  /** Opens the form for the motion, or leads to the one that is waiting. */
  move = () => {
    const motion = waiting(this.business.meeting).find(({ procedural }) => procedural);
    return motion ? this.steps.goTo(motion.id) : this.motionDialog.open();
  };

  #motionFields() {
    const form = this.motionForm;
    const text = form.values.text ?? t("sitting.move.wording");
    const content = html`${form.field("text", { label: t("chair.floor.text"), value: text, maxlength: 2000 })}
      <p>${t("sitting.move.text")}</p>${button(t("chair.floor.add"), { kind: "main", type: "submit" })}`;
    return form.view(content, () => this.#addMotion(text));
  }

  /** @param {string} text */
  #addMotion(text) {
    const { business, desk, motionForm } = this;
    if (!text.trim()) return motionForm.refuse("text", t("chair.floor.missing"));
    return this.steps.controls.run(async () => {
      const body = { contests: [tidyContest({ ...blankMotion(business.meeting), text })], procedural: true };
      const earlier = waiting(business.meeting).find(({ procedural }) => procedural); // Its answer may have been lost.
      const vote = earlier ?? /** @type {Vote} */ (await api.post(`${desk.meetingPath}/votes`, body));
      motionForm.clear();
      this.motionDialog.close();
      business.choose(vote.id);
      await putFirst(desk, [vote]);
    });
  }

  /** Tells whether this is a carried motion to adjourn that was not acted on. Adjourning marks everybody as gone. @param {Vote | undefined} vote */
  isDue(vote) {
    if (!vote?.procedural || vote !== this.business.lastVote) return false;
    const results = this.business.results.get(vote.id);
    return results?.decision?.[0]?.verdict === "carried" && this.members.hasAnybodyStayedSince(results.ended);
  }

  /** Draws the two ways to adjourn. @param {import("../controls.mjs").Kind} [kind] Of the one to another day. */
  buttons(kind) {
    const { steps } = this;
    if (this.desk.isObserver) return nothing;
    return [
      button(t("sitting.adjourn"), { kind, onClick: this.nextSitting.open }),
      steps.controls.confirmed("chair.adjourn", t("chair.adjourn.text"), steps.adjourn),
    ];
  }

  /** @param {string} since @returns {import("./card.mjs").Card} */
  card(since) {
    const { business, desk, nextSitting, steps } = this;
    const sitting = comingSitting(business.meeting);
    const body = html`<p>${t("chair.adjourned", { time: moment(since) })}</p>${sitting ? this.#facts(sitting) : nothing}`;
    const card = { labels: [], title: t("meeting.adjourned"), body };
    if (desk.isObserver) return card;
    if (nextSitting.isUnfinished) {
      const finish = button(t("sitting.finish"), { kind: "main", onClick: nextSitting.open });
      const warnings = notice({ kind: "warn", text: t("sitting.unfinished") });
      return { ...card, warnings, buttons: [finish, this.resume("plain")] };
    }
    const screen = sitting && ["invite", "letters"].find((name) => meetingScreens(desk).includes(name));
    const isImminent = Date.parse(sitting?.opens_at ?? "") - Date.now() < IMMINENT_MS;
    const mustTell = screen && !isImminent && !isAnnounced(business.meeting);
    const tell = screen
      ? button(t("sitting.tell"), { kind: mustTell ? "main" : "plain", onClick: () => desk.go(screen) })
      : nothing;
    return {
      ...card,
      tools: this.sittingLink(),
      buttons: [
        mustTell ? [tell, this.resume("plain")] : [this.resume(), tell],
        business.openCount ? nothing : steps.end("plain"),
      ],
    };
  }

  /** Draws the link to the next sitting's date, place and quorum, for an adjourned meeting. */
  sittingLink() {
    if (this.desk.isObserver) return nothing;
    const label = comingSitting(this.business.meeting) ? "sitting.change" : "sitting.another_day";
    return linkButton(t(label), this.nextSitting.open);
  }

  /** Draws the button that resumes the meeting. It asks first if that is early, since the sitting is then fixed. @param {import("../controls.mjs").Kind} kind */
  resume(kind = "main") {
    const { controls, post } = this.steps;
    const opens = comingSitting(this.business.meeting)?.opens_at;
    const resume = async () => {
      await post("resume")();
      this.nextSitting.form.clear();
    };
    if (!opens || Date.parse(opens) - Date.now() < IMMINENT_MS) return controls.button(t("chair.resume"), resume, kind);
    return controls.confirmed("chair.resume", t("sitting.early", { time: moment(opens) }), resume, kind);
  }

  /** @param {Sitting} sitting */
  #facts({ opens_at: opens, place }) {
    return html`<h3>${t("sitting.next")}</h3>
      <p><strong>${opens ? moment(opens, this.desk.election) : t("chair.when.open")}</strong>
        ${place ? html`<br />${asWritten(place)}` : nothing}</p>
      <p>${t("part.quorum")} · ${quorumText(this.business.meeting)}</p>`;
  }
}
