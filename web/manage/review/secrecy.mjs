// @ts-check
// Whom the vote has to trust, as a row of the review. A vote from the short form can be made more secret from here.

import { trustSentence } from "../../e/trust.mjs";
import { button } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { changeLink } from "../draft/summary-rows.mjs";
import { Component } from "../parts/component.mjs";
import { holdsTheOnlyKey } from "../parts/next.mjs";
import { NEW } from "../parts/route.mjs";

/** @typedef {import("./opening.mjs").Opening | import("./correcting.mjs").Correcting} Sending */

export class Secrecy extends Component {
  #showsChoices = false;

  /** @param {import("../desk.mjs").Desk} desk @param {Sending} sending */
  constructor(desk, sending) {
    super(desk);
    this.sending = sending;
  }

  text() {
    const { election } = this.desk;
    const { ownKey, scheme } = this.sending;
    return html`${trustSentence({ ...election, scheme }, ownKey.isChosen || holdsTheOnlyKey(election))}
      <a href="/help/guide/limits" target="_blank" hreflang="en">${t("e.way.more")}</a>`;
  }

  link() {
    const { desk } = this;
    const name = t("summary.secrecy");
    if (desk.isCorrecting) return nothing;
    if (desk.election.id !== NEW && !this.sending.offersKey) return changeLink(desk, "trustees", name);
    const toggle = () => {
      this.#showsChoices = !this.#showsChoices;
      desk.page.update();
      document.getElementById("secrecy-choices")?.focus();
    };
    return linkButton(t("open.change"), toggle, { id: "change-secrecy", name: t("open.change.of", { name }) });
  }

  /** Shows the choices once they are asked for, and the passphrase of a key that will be made. */
  choices() {
    const { desk } = this;
    const { ownKey, offersKey } = this.sending;
    if (desk.isCorrecting || !(this.#showsChoices || ownKey.isChosen)) return nothing;
    /** @param {string} part @param {string} screen */
    const offer = (part, screen) => {
      const onClick = async () => (await desk.try(() => desk.save())) && desk.go(screen);
      return html`<p>${t(`simple.trust.${part}`)}</p><p>${button(t(`simple.trust.${part}.choose`), { onClick })}</p>`;
    };
    const others = html`<div class="stack">${offer("keys", "trustees")} ${offer("codes", "voters/codes")}</div>`;
    return html`<section class="panel secrecy-choices">
      <h2 id="secrecy-choices" tabindex="-1">${t("simple.trust.title")}</h2>
      <div>
        ${this.#showsChoices ? html`<p>${t("simple.trust.server")}</p>` : nothing}
        ${offersKey || ownKey.isChosen ? ownKey.view() : nothing}
      </div>
      ${this.#showsChoices && desk.election.id === NEW ? others : nothing}
    </section>`;
  }
}
