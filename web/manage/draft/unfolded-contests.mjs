// @ts-check
// The list of contests on a correction's page. Its words are shown as fields, so that a typo is mended in one tap.

import { button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Screen as ContestList } from "../contests/list.mjs";
import { proposedTitle } from "../contests/starting-points.mjs";
import { discardedVotesNotice } from "../dashboard/discarded-votes.mjs";
import { textField } from "./about.mjs";

export class UnfoldedContests extends ContestList {
  /** @override */
  isUnfolded = true;
  #hasOwnTitle = this.draft.contests.length > 1 || this.desk.draft.title !== proposedTitle(this.draft.contests);

  /** @param {import("../desk.mjs").Desk} desk @param {() => unknown} rows The rest of the summary. */
  constructor(desk, rows) {
    super(desk);
    this.settings = rows;
  }

  /** @override */
  introduction() {
    const { desk } = this;
    const description = textField(desk, "description", { hint: "", lines: true, maxlength: 5000 });
    const noticeLink = html`<a href=${desk.addressOf("live/notice")}>${t("correct.notice")}</a>`;
    return html`<p class="lead">${t(desk.election.status === "cancelled" ? "reissue.links" : "reissue.runs")}</p>
      ${discardedVotesNotice(desk.election, noticeLink)}
      ${this.#hasOwnTitle ? textField(desk, "title", { hint: "" }) : nothing} ${desk.election.description ? description : nothing}`;
  }

  /** @override */
  actions() {
    const { desk } = this;
    return html`${button(t("simple.review"), { kind: "main", type: "submit" })}
      <a href=${desk.addressOf("live")} @click=${() => desk.discard()}>${t("reissue.back")}</a>`;
  }

  /** @override */
  async save() {
    const { desk } = this;
    if (!desk.draft.title.trim()) return desk.refuse("title", t("about.title.missing"));
    if (await desk.try(() => desk.review())) desk.go("review");
  }
}
