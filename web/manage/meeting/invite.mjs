// The mail that members get: their invitation to the meeting, and the same again with its newest date and place.

import { button } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Report } from "../parts/mail.mjs";
import { meetingScreens } from "../parts/tabs.mjs";
import { comingSitting, isAnnounced, noteAnnounced } from "./sittings.mjs";

export class Screen extends Component {
  mail = new Report(this.desk);
  /** The kind of mail that was just ordered. */
  #ordered = "";

  async load() {
    this.end = await this.mail.follow();
  }

  /** Asks before it mails. An "invitation" reaches only those who have had none. @param {"invitation" | "meeting"} kind */
  #confirm(kind, yes, text) {
    const { desk } = this;
    const order = async () => {
      await this.mail.order(kind);
      this.#ordered = kind;
      if (kind === "meeting") noteAnnounced(desk.meeting);
    };
    return confirmStep(desk, { yes, text, mail: { kind }, onYes: () => desk.try(order) });
  }

  view() {
    const { desk, mail } = this;
    const { meeting } = desk;
    const isSent = mail.count({ kind: ["invitation", "meeting"] }) > 0;
    const isComing = Boolean(comingSitting(meeting));
    const isDue = !isSent || (isComing && !isAnnounced(meeting));
    const kind = isSent || meeting.sitting > 1 ? "meeting" : "invitation";
    const label = t(isSent ? "chair.invite.again" : "chair.invite");
    const send = () => this.#confirm(kind, label, t("chair.invite.text"));
    const report = mail.view();
    return html`
      <h1>${t("stage.invite")}</h1>
      <p class="lead">${t(isComing ? "sitting.invite" : "chair.invite.why")}</p>
      ${this.#ordered === "meeting" ? mail.outcomeNotice("meeting") : nothing}
      ${report === nothing ? nothing : html`<section class="card column">${report}</section>`}
      ${this.#letters()} ${desk.problems()}
      <div class="actions">
        ${button(label, { kind: isDue ? "main" : "plain", onClick: send })}
        ${button(t("onward"), { kind: isDue ? "plain" : "main", onClick: () => desk.go(isComing ? "room" : "summary") })}
        ${this.#newcomers()}
      </div>
    `;
  }

  #newcomers() {
    const label = t("chair.invite.new");
    const isOffered = this.mail.count({ kind: "invitation" }) > 0;
    return isOffered
      ? linkButton(label, () => this.#confirm("invitation", label, t("chair.invite.new.text")))
      : nothing;
  }

  #letters() {
    const { desk } = this;
    if (!this.mail.unaddressed.length || !meetingScreens(desk).includes("letters")) return nothing;
    return html`<p><a href=${desk.addressOf("letters")}>${t("chair.invite.letters")}</a></p>`;
  }
}
