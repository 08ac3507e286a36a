// @ts-check
// Who can read the vote or meeting at hand, and the dialog that publishes it or takes that back.

import { api, isForMembers } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { radioButtons } from "./choices.mjs";
import { Dialog } from "./dialog.mjs";
import { isDeleted } from "./next.mjs";

/**
 * @import { Desk, Election } from "../desk.mjs"
 * @typedef {"signed-in" | "everyone" | "listed"} Audience
 */

const UNPUBLISHED = "signed-in";
const PUBLIC_AUDIENCES = ["everyone", "listed"];

/** @param {{audience?: string}} election A new one has no audience yet. */
export const isPublished = ({ audience = UNPUBLISHED }) => audience !== UNPUBLISHED;

/** Whether it is a draft, which outsiders cannot see even if it is published. @param {Election} election */
const awaitsOpening = ({ eid, meeting }) => !eid && !meeting;

export class Readers {
  /** Whether only members can download the server's log. `load` sets it. */
  isLogForMembers = false;
  /** @type {Audience} */
  #choice = UNPUBLISHED;
  /** As it was when the dialog opened, so that a colleague's change does not swap the question. */
  #wasPublished = false;

  /** @param {Desk} desk @param {() => Promise<Election>} [record] Stores a vote that is so far only in this browser. */
  constructor(desk, record) {
    this.desk = desk;
    this.record = record;
    this.dialog = new Dialog(desk, "readers");
  }

  /** Call it before `logSentence`. Throws Refused, NoAnswer. */
  async load() {
    this.isLogForMembers = await isForMembers();
  }

  /** Says who can open the pages. */
  pagesSentence() {
    const { election, isCorrecting } = this.desk;
    const unpublished = t("readers.signed-in");
    if (isCorrecting) return isPublished(election) ? `${unpublished} ${t("readers.correction")}` : unpublished;
    if (!isPublished(election)) return election.replaced_by ? `${unpublished} ${t("readers.original")}` : unpublished;
    return t(`readers.${election.audience}${awaitsOpening(election) ? ".draft" : ""}`);
  }

  /** Warns that anybody can download the log, if the server is public. */
  logSentence() {
    return this.isLogForMembers ? "" : t(`readers.anybody${this.desk.draft.contact ? ".contact" : ""}`);
  }

  /**
   * Draws the link that opens the dialog. A correction has none, because it would publish the original instead.
   * @param {string} [label] In a draft it is "Change", so that nobody takes publishing for the way to open the vote.
   */
  link(label) {
    if (this.desk.isObserver || this.desk.isCorrecting) return nothing;
    const name = label ?? t("open.change.of", { name: t("readers") });
    return linkButton(label ?? t("open.change"), this.#open, { id: "open-readers", name });
  }

  /** Draws the state and its link, for a panel. @param {string} [sentence] */
  view(sentence = this.pagesSentence()) {
    const link = isPublished(this.desk.election) ? this.link() : this.link(t("readers.publish"));
    return html`<div class="readers"><p class="soft">${sentence}</p>${link}</div>`;
  }

  panel() {
    const { election, meeting } = this.desk;
    if (!meeting && isDeleted(election) && !isPublished(election)) return nothing;
    return html`<div class="panel next">${this.view()}</div>`;
  }

  #open = async () => {
    const { desk } = this;
    const screen = location.hash;
    if (!(await desk.try(() => this.load())) || location.hash !== screen) return;
    this.#wasPublished = isPublished(desk.election);
    this.#choice = this.#wasPublished ? /** @type {Audience} */ (desk.election.audience) : "everyone";
    this.dialog.open();
  };

  /** Put it outside any form. */
  dialogView() {
    const question = this.desk.election.meeting ? "readers.question.meeting" : "readers.question";
    return this.dialog.view(t(this.#wasPublished ? "readers" : question), () => this.#form());
  }

  #form() {
    const audiences = this.#wasPublished ? [UNPUBLISHED, ...PUBLIC_AUDIENCES] : PUBLIC_AUDIENCES;
    /** @type {import("./choices.mjs").Option[]} */
    const options = audiences.map((audience) => [audience, t(`readers.choice.${audience}`)]);
    const choose = this.desk.updating((audience) => (this.#choice = audience));
    const { label, consequences } = this.#step();
    return html`<fieldset>
        <legend>${t("readers.choice")}</legend>${radioButtons("audience", options, this.#choice, choose)}
      </fieldset>
      <div aria-live="polite">${consequences}</div>
      <div class="actions">
        ${button(label, { kind: "main", onClick: () => this.#save() })}
        ${button(t("live.keep"), { onClick: this.dialog.close })}
      </div>`;
  }

  #step() {
    if (!this.#wasPublished) return { label: t("readers.publish"), consequences: this.#disclosures() };
    if (this.#choice !== UNPUBLISHED) return { label: t("save"), consequences: nothing };
    const consequences = html`<p><strong>${t("readers.copies")}</strong> ${this.logSentence()}</p>`;
    return { label: t("readers.unpublish"), consequences };
  }

  #disclosures() {
    const { election } = this.desk;
    const family = election.meeting ? "votes" : "rounds";
    const subjects = ["texts", "ballots", "contact", "documents", family, "original"];
    const draftKind = election.first_round ? "round" : "draft";
    const start = election.meeting ? "meeting" : awaitsOpening(election) && draftKind;
    return html`<p><strong>${t("readers.public")}</strong></p>
      <ul>${subjects.map((subject) => html`<li>${t(`readers.public.${subject}`)}</li>`)}</ul>
      ${start ? html`<p>${t(`readers.start.${start}`)}</p>` : nothing}`;
  }

  async #save() {
    const { desk } = this;
    const audience = this.#choice;
    const save = async () => {
      const { id } = this.record && !desk.isStored ? await this.record() : desk.election;
      await api.put(`/api/elections/${id}/audience`, { audience });
      // Reading the election again would take over changes that the review has not shown.
      if (desk.election?.id === id) desk.election.audience = audience;
    };
    if (await desk.try(save)) this.dialog.close();
  }
}
