// @ts-check
// What the chair can do from any item: move on, show an item to the room, and end or adjourn the meeting.

import { api } from "../../../ui/api.mjs";
import { asWritten, button, notice } from "../../../ui/components.mjs";
import { linkButton } from "../../../ui/controls.mjs";
import { parts, t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { Stopped } from "../../parts/prompt.mjs";
import { ENDING, subjectOf } from "../business.mjs";
import { showForDebate } from "../items.mjs";
import { putFirst, waiting } from "../votes.mjs";

/** @import { Kind } from "../controls.mjs" */

/** Sums up what an ending would leave open. Warnings are left out, because they change with the attendance. @param {import("../business.mjs").OpenBusiness} open */
const outlineOf = ({ entries, vacancies }) =>
  JSON.stringify([entries.map(({ kind, item, vote, question }) => [kind, item, vote, question]), vacancies]);

/** Sums up what is due on one vote, and which other votes bear on that. @param {import("../business.mjs").Entry[]} entries */
function dueIn(entries) {
  const warnings = entries.flatMap((entry) => entry.warnings ?? []).filter(({ vote }) => vote);
  return JSON.stringify([entries.map(({ kind, question, amendments }) => [kind, question, amendments]), warnings]);
}

export class Steps {
  /**
   * @param {import("../controls.mjs").Controls} controls @param {import("../business.mjs").Business} business
   * @param {() => void} onMove Called when the user goes to another item.
   */
  constructor(controls, business, onMove) {
    this.onMove = onMove;
    this.controls = controls;
    this.desk = controls.desk;
    this.business = business;
  }

  /** Puts an item in focus. @param {string} id */
  goTo = async (id) => {
    this.business.choose(id);
    this.onMove();
    this.desk.problem = null;
    this.desk.page.update();
    document.getElementById("now-title")?.focus();
    await this.controls.refresh().catch(this.desk.report);
    this.desk.page.update();
  };

  /** Draws the button that leaves this item for the next business. @param {string} id @param {Kind} kind */
  onward(id, kind = "main") {
    const { business, desk } = this;
    const next = business.item(business.runningVote?.id ?? business.after(id));
    if (desk.isObserver) return nothing;
    if (!next) return business.subjects.length || business.open.vacancies.length ? this.toEnding(kind) : this.end(kind);
    const label = html`<span>${parts("desk.next", { title: asWritten(next.title) })}</span>`;
    return button(label, { kind, id: "onward", onClick: () => this.goTo(next.id) });
  }

  /** Draws the button that leaves this item open and goes on. @param {string} id */
  later(id) {
    const next = this.business.after(id);
    if (!next || this.desk.isObserver) return nothing;
    return button(t("desk.later"), { id: "onward", onClick: () => this.goTo(next) });
  }

  /** @param {Kind} kind */
  toEnding(kind) {
    return button(t("desk.ending.see"), { kind, onClick: () => this.goTo(ENDING) });
  }

  /** Draws the button that ends the meeting, which asks first. @param {Kind} kind */
  end(kind) {
    const { open, openCount: count } = this.business;
    const text = html`<p>${t("chair.end.text")} ${count ? t("chair.end.left", { count }) : nothing}</p>`;
    return this.controls.confirmed("chair.end", text, () => this.#endIfUnchanged(open), kind);
  }

  /** The end elects unopposed officers, so the chair must have seen them all. @param {import("../business.mjs").OpenBusiness} shown */
  async #endIfUnchanged(shown) {
    const current = await api.get(`${this.desk.meetingPath}/open-business?consistency=linearizable`);
    if (outlineOf(current) === outlineOf(shown)) return this.post("end")();
    await this.controls.refresh();
    if (this.business.meeting.state === "ended") return;
    this.business.choose(ENDING);
    throw new Stopped(t("desk.ending.changed"));
  }

  /**
   * Stops a step that the chair chose on an outdated card. Throws Stopped, Refused, NoAnswer.
   * @param {string} id @param {import("../business.mjs").Entry[]} shown The entries of that vote.
   */
  async requireUnchanged(id, shown) {
    const { entries } = await api.get(`${this.desk.meetingPath}/open-business?consistency=linearizable`);
    if (dueIn(entries.filter((entry) => subjectOf(entry) === id)) !== dueIn(shown))
      throw new Stopped(t("desk.changed"));
  }

  /** Adjourns, and leaves the desk at the business with which the meeting will resume. Throws Refused, NoAnswer. */
  adjourn = async () => {
    const { business } = this;
    await this.post("adjourn")();
    business.choose(business.meeting.agenda?.debated ?? business.subjects[0] ?? ENDING);
  };

  /** @param {string} name As in the meeting's routes. */
  post = (name) => () => api.post(`${this.desk.meetingPath}/${name}`, {});

  /** Makes a waiting vote the next one, so that phones list it there too. Throws Refused, NoAnswer. @param {string} id */
  async bringForward(id) {
    const position = waiting(this.business.meeting).findIndex((/** @type {{id: string}} */ vote) => vote.id === id);
    if (position > 0) await putFirst(this.desk, [{ id }]);
  }

  /** Shows an item to the room. Throws Refused, NoAnswer. @param {string} id */
  async show(id) {
    this.business.choose(id);
    await this.bringForward(id);
    await showForDebate(this.desk, id);
  }

  /** Draws the link that shows an item to the room, or stops that. @param {string} id */
  showing(id) {
    const { business, controls, desk } = this;
    if (desk.isObserver || business.runningVote) return nothing;
    if (business.meeting.agenda?.debated !== id)
      return linkButton(t("agenda.show"), () => controls.run(() => this.show(id)));
    const hide = () => {
      business.choose(id);
      return showForDebate(desk, null);
    };
    return linkButton(t("agenda.hide"), () => controls.run(hide));
  }

  /** Says why nothing else can be put to the room now. */
  runningNotice() {
    const vote = this.business.runningVote;
    return vote ? notice({ text: t("desk.running", { title: vote.title }) }) : nothing;
  }
}
