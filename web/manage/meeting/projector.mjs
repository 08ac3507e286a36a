// @ts-check
// "Open the projector": the link that shows the meeting's screen on any device, and its revocation.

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

  /** Draws the button with its dialog. An observer gets no secret, and opens the screen with her own login. */
  view() {
    const label = t("chair.projector");
    if (this.desk.isObserver) return html`<a class="button" href=${this.#screen} target="_blank">${label}</a>`;
    return html`${button(label, { id: "open-projector", onClick: () => this.#open() })}
      ${this.#dialog.view(t("chair.projector.title"), () => this.#content())}`;
  }

  get #screen() {
    return new URL(`/meeting/screen/#${this.desk.election.id}`, document.baseURI).href;
  }

  get #path() {
    return `${this.desk.meetingPath}/projector-link`;
  }

  /** Reads the link anew each time, because another organiser may have revoked it. */
  #open() {
    return this.desk.try(async () => {
      this.#take(await api.get(this.#path), false);
      this.#dialog.open();
    });
  }

  #revoke() {
    return this.desk.try(async () => this.#take(await api.post(`${this.#path}/revoke`, {}), true));
  }

  /** @param {import("#api").Schemas["ProjectorLinkView"]} link @param {boolean} isRenewed */
  #take({ secret }, isRenewed) {
    this.#secret = secret;
    this.#isRenewed = isRenewed;
    this.#sharing = new Sharing(this.desk); // Its "Copied." was about the earlier link.
  }

  #content() {
    const link = `${this.#screen}/${this.#secret}`;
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
