// @ts-check
// "Your account": staying signed in, and the way to the keys for other programs.

import { api } from "../../ui/api.mjs";
import { asWritten } from "../../ui/components.mjs";
import { backLink } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../component.mjs";
import { API_KEYS } from "../route.mjs";
import { mayDraft } from "../stages.mjs";
import { staySignedIn } from "./staying.mjs";

export class Screen extends Component {
  view() {
    const programs = html`<section>
      <div class="split"><h2>${t("apikeys.title")}</h2><a href=${API_KEYS}>${t("account.keys")}</a></div>
      <p class="soft">${t("account.keys.text")}</p>
    </section>`;
    return html`<div class="list">
      ${backLink("#", t("manage.elections"))}
      <h1>${t("account")}</h1>
      <div class="panel">
        <section><h2>${asWritten(api.user?.email)}</h2>${staySignedIn()}</section>
        ${mayDraft() ? programs : nothing}
      </div>
    </div>`;
  }
}
