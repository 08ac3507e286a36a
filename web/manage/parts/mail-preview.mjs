// @ts-check
// A mail as the voters will get it, and a test mail to the organiser.

import { api } from "../../ui/api.mjs";
import { notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Work } from "../../ui/work.mjs";

/** @import { Schemas } from "#api" */

/** @param {Schemas["MailPreview"]} letter */
export function letterView({ name, sender, reply_to: replyTo, subject, text }) {
  /** @param {string} key @param {string} value */
  const line = (key, value) => html`<dt>${t(key)}</dt><dd dir="auto">${value}</dd>`;
  return html`<div class="letter" tabindex="0" role="region" aria-label=${subject}>
    <dl>
      ${line("mail.from", name ? `${name} <${sender}>` : sender)}
      ${line("mail.replies", replyTo ?? t("mail.replies.none"))} ${line("mail.subject", subject)}
    </dl>
    <p dir="auto" translate="no">${text}</p>
  </div>`;
}

export class MailPreview extends Work {
  /** @type {Schemas["MailPreview"] | null} */
  #letter = null;
  /** @type {Schemas["TrialMail"] | null} */
  #test = null;

  /** @param {import("../desk.mjs").Desk} desk @param {Schemas["TrialBody"]} mail */
  constructor(desk, mail) {
    super(desk.page);
    this.path = desk.path;
    this.mail = mail;
  }

  /** Throws Refused, NoAnswer. */
  async load() {
    this.#letter = await api.post(`${this.path}/mail/preview`, this.mail);
  }

  view() {
    if (!this.#letter) return this.problems();
    const sendTest = () => this.try(async () => (this.#test = await api.post(`${this.path}/mail/test`, this.mail)));
    return html`${letterView(this.#letter)}
      ${linkButton(t("mail.test"), sendTest)} ${this.#outcome()} ${this.problems()}`;
  }

  #outcome() {
    if (!this.#test) return nothing;
    const { to: email, state, reason } = this.#test;
    return state === "sent"
      ? notice({ text: t("mail.test.sent", { email }) })
      : notice({ kind: "bad", title: t("mail.test.failed"), text: reason });
  }
}
