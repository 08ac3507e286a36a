// The one mail that members get: their invitation to the meeting.

import { button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Report } from "../parts/mail.mjs";

export class Screen extends Component {
  mail = new Report(this.desk);

  async load() {
    this.end = await this.mail.follow();
  }

  view() {
    const { desk, mail } = this;
    const isSent = mail.count({ kind: "invitation" }) > 0;
    const yes = t(isSent ? "chair.invite.again" : "chair.invite");
    const onYes = () => desk.try(() => mail.order("invitation"));
    const onClick = () => confirmStep(desk, { yes, text: t("chair.invite.text"), mail: { kind: "invitation" }, onYes });
    const report = mail.view();
    return html`
      <h1>${t("stage.invite")}</h1>
      <p class="lead">${t("chair.invite.why")}</p>
      ${report === nothing ? nothing : html`<section class="card column">${report}</section>`}
      ${desk.problems()}
      <div class="actions">
        ${button(yes, { kind: isSent ? "plain" : "main", onClick })}
        ${button(t("onward"), { kind: isSent ? "main" : "plain", onClick: () => desk.go("summary") })}
      </div>
    `;
  }
}
