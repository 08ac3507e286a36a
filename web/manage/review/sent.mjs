// @ts-check
// After the review: what became of the invitations, and what happens next.

import { progress } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { Report } from "../parts/mail.mjs";
import { holdsTheOnlyKey } from "../parts/next.mjs";
import { address } from "../parts/route.mjs";
import { mayDraft } from "../parts/stages.mjs";

export class Screen extends Component {
  isAlone = true;
  end = () => {};
  mail = new Report(this.desk);

  async load() {
    this.end = await this.mail.follow();
  }

  view() {
    const { mail } = this;
    const { id, closes_at: closes, trustees, count_waits: waits } = this.desk.election;
    const [sent, total] = [mail.count({ kind: "invitation", state: "sent" }), mail.count({ kind: "invitation" })];
    const isDone = !mail.isMoving && total > 0 && sent === total;
    const isCountedAtOnce = !waits && trustees.every(({ node }) => node);
    const usual = isCountedAtOnce ? "simple.next" : "open.closes";
    const next = holdsTheOnlyKey(this.desk.election) ? "simple.next.key" : usual;
    const heading = mail.isMoving ? t("simple.sending") : t("simple.sent", { count: sent });
    return html`<div class="narrow sent">
      <div class="card">
        ${isDone ? html`<span class="done-mark" aria-hidden="true">✓</span>` : nothing}
        <h1 aria-live="polite">${heading}</h1>
        ${mail.isMoving ? html`${progress({ label: t("simple.sending.count", { sent, total }), value: sent, max: total })}${mail.forecast.during()}` : nothing}
        ${mail.isMoving || isDone ? mail.unaddressedView() : mail.view()} ${this.desk.problems()}
        <p>${closes ? t(next, { time: moment(closes) }) : t("open.byhand")}</p>
        <a class="button main" href=${address(id, "live")}>${t("simple.follow")}</a>
      </div>
      <p ?hidden=${!mayDraft()}>${t("reissue.typo")} <a href=${address(id, "reissue")}>${t("live.again")}</a></p>
    </div>`;
  }
}
