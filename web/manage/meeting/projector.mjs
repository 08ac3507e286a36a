// @ts-check
// A dialog with the link that shows the meeting's screen on any device, and its revocation.

import { api } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { Sharing } from "../parts/sharing.mjs";

export class Projector extends Component {
  #dialog = new Dialog(this.desk, "projector");
  #sharing = new Sharing(this.desk);
  #secret = "";
  #isRenewed = false;

  view() {
    return this.#dialog.view(t("chair.projector.title"), () => this.#content());
  }

  /** Reads the link anew, because another organiser may have revoked it. Throws Refused, NoAnswer. */
  async open() {
    await this.#readLink();
    this.#isRenewed = false;
    this.#dialog.open();
  }

  get #path() {
    return /** @type {const} */ (`${this.desk.meetingPath}/projector-link`);
  }

  async #readLink() {
    this.#secret = (await api.get(this.#path)).secret;
    this.#sharing = new Sharing(this.desk); // Its "Copied." was about the earlier link.
  }

  #revoke() {
    return this.desk.try(async () => {
      this.#isRenewed = false;
      await api.delete(this.#path);
      await this.#readLink();
      this.#isRenewed = true;
    });
  }

  #content() {
    const link = new URL(`/meeting/screen/#${this.desk.election.id}/${this.#secret}`, document.baseURI).href;
    return html`<p>${t("chair.projector.about")}</p>
      <p><a class="button main" href=${link} target="_blank">${t("chair.projector.here")}</a></p>
      <p class="addresses">${t("chair.projector.elsewhere")}<br />
        <a id="projector-link" href=${link} target="_blank" translate="no">${link}</a></p>
      ${this.#sharing.view(() => link, { share: t("chair.projector.share"), copy: t("dashboard.copy") })}
      <p class="soft revocation">${t("chair.projector.revoke.about")}</p>
      <p>${button(t("chair.projector.revoke"), { onClick: () => this.#revoke() })}</p>
      <div role="status">${this.#isRenewed ? notice({ kind: "good", text: t("chair.projector.revoked") }) : nothing}</div>`;
  }
}
