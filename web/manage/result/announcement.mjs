// @ts-check
// The result for those whom no email reaches: a text to share, and a sheet to post.

import { paperStatements } from "../../lib/statements/count.mjs";
import { positionsOf } from "../../lib/statements/index.mjs";
import { only, withInlineHeadings, without } from "../../lib/statements/model.mjs";
import { branding, logo } from "../../ui/branding.mjs";
import { textOf } from "../../ui/charts/wording.mjs";
import { questionResult, storiesOf, summary, uncertaintyNotice, uncertaintyText } from "../../ui/charts.mjs";
import { button } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { isPublished, Readers } from "../parts/readers.mjs";
import { Sharing } from "../parts/sharing.mjs";

/**
 * @import { Statement } from "../../lib/statements/model.mjs"
 * @typedef {import("#api").Schemas["ResultsView"]} Results
 */

export class Announcement {
  /** Set while paper gets the sheet in the place of the minutes. @type {typeof import("../../ui/qr.mjs") | null} */
  #qr = null;

  /**
   * @param {import("../desk.mjs").Desk} desk @param {import("../parts/mail.mjs").Report} mail
   * @param {import("../minutes/minutes.mjs").Minutes} minutes
   * @param {() => Promise<unknown>} [refresh] Reads the results again if they have changed.
   */
  constructor(desk, mail, minutes, refresh = async () => {}) {
    this.desk = desk;
    this.mail = mail;
    this.minutes = minutes;
    this.refresh = refresh;
    this.sharing = new Sharing(desk);
    this.readers = new Readers(desk);
    // The sheet cannot be put away once it is printed, because phones report that too early.
    minutes.onPrint = () => (this.#qr = null);
  }

  /** Whether some voters cannot get the result by email. */
  get #needsSheet() {
    return !this.desk.mails || this.mail.unaddressed.length > 0;
  }

  /** Offers the sheet where the panel does not. */
  get menuItem() {
    return !this.#needsSheet && { label: t("results.sheet"), onClick: this.#print };
  }

  /** Only the committee can see the page of an election that needed no vote. @param {Results} results */
  #link({ tally }) {
    return tally ? new URL(`/e/#${this.desk.election.id}`, document.baseURI).href : "";
  }

  /**
   * Says whom the result has reached, and offers ways to tell the others.
   * @param {Results} results @param {string} kind Of the mail that has told the voters; "" if none has.
   */
  panel(results, kind) {
    const byMail = kind && t("results.mailed", { outcome: this.mail.outcome(kind) });
    const outcome = this.desk.mails ? byMail : t("results.unmailed");
    const write = () => resultText(this.desk.election.title, results, this.#link(results));
    return html`<div class="panel next" id="announcement">
      ${outcome ? html`<p class="soft" role="status">${outcome}</p>` : nothing}
      ${this.#needsSheet ? button(t("results.sheet"), { onClick: this.#print }) : nothing}
      ${this.sharing.view(write, { share: t("results.share"), copy: t("results.copy") })}
      ${this.#readersNote(results)}
    </div>${this.readers.dialogView()}`;
  }

  /** Says who can open the link in the text and on the sheet. @param {Results} results */
  #readersNote(results) {
    if (isPublished(this.desk.election)) return this.readers.view();
    return this.#link(results) ? this.readers.view(t("readers.link")) : nothing;
  }

  #print = async () => {
    const prepare = async () => {
      await this.refresh();
      this.#qr = await import("../../ui/qr.mjs");
    };
    if (await this.desk.try(prepare)) setTimeout(print);
  };

  /** Draws what only paper shows: the minutes, or the sheet if that was printed last. @param {Results} results */
  paper(results) {
    if (!this.#qr) return this.minutes.view();
    const { election } = this.desk;
    const link = this.#link(results);
    const positions = positionsOf(results);
    const stories = results.tally ? storiesOf(results) : [];
    const [turnout] = stories.flatMap(({ statements }) => only(statements, "turnout"));
    const caption = t(isPublished(election) ? "results.sheet.link" : "results.sheet.link.voters");
    const details = html`${this.#qr.qrCode(link, link)}<p>${caption}<br /><span translate="no">${link}</span></p>`;
    return html`<section class="result-sheet">
      <header><bdi>${election.organised_by || branding.name}</bdi>${logo()}</header>
      <h1>${t("results.of", { title: election.title })}</h1>
      <p>${results.ended ? t("results.sheet.ended", { time: moment(results.ended, election) }) : nothing}
        ${stories.length === 1 && turnout ? textOf(turnout) : nothing}</p>
      ${results.tally ? uncertaintyNotice(results) : nothing}
      ${stories.map((story) => questionResult(story, { brief: true }))}
      ${positions.length ? summary([], positions) : nothing}
      <p>${paperSentences(results)}</p>
      ${link ? html`<footer>${details}</footer>` : nothing}
    </section>`;
  }
}

/** @param {Results} results */
const paperSentences = (results) => (results.tally ? textOf(...paperStatements(results)) : "");

/** Writes a question or position with what the result's email says of it. @param {string} subject @param {Statement[]} statements */
function decisionLines(subject, statements) {
  const brief = without(statements, "verdict", "lead", "history", "method", "trust");
  const details = only(brief, "votes").length ? brief : without(brief, "caption");
  return [subject, ...[...only(statements, "verdict"), ...withInlineHeadings(details)].map((one) => textOf(one))];
}

/** Writes the result for a chat or a newsletter. @param {string} title @param {Results} results @param {string} link */
function resultText(title, results, link) {
  const stories = results.tally ? storiesOf(results) : [];
  const questions = stories.map(({ question, statements }) => decisionLines(question.text, statements));
  const positions = positionsOf(results).map(({ position, statements }) => decisionLines(position, statements));
  const heading = [t("results.of", { title }), results.tally ? uncertaintyText(results) : ""];
  const paragraphs = [heading, ...questions, ...positions, [paperSentences(results)], [link]].map((lines) =>
    lines.filter(Boolean).join("\n"),
  );
  return paragraphs.filter(Boolean).join("\n\n");
}
