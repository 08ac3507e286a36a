// @ts-check
// The account's logins on other devices, and ending them.

import { api } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { mayDraft } from "../parts/stages.mjs";

/** @import { Screen } from "./screen.mjs" */

const SECTION = "logins";

/** @param {Screen} screen */
export function loginsSection(screen) {
  const lines = screen.otherLogins.map(({ began_at: began, used_at: used }) =>
    t("account.logins.line", { began: moment(began), used: moment(used) }),
  );
  const list = html`<ul class="soft">${lines.map((line) => html`<li>${line}</li>`)}</ul>`;
  return html`<section>
    <h2>${t("account.logins")}</h2>
    ${screen.outcomeIn(SECTION)} ${lines.length ? list : html`<p class="soft">${t("account.logins.none")}</p>`}
    <div class="actions">${button(t("account.logins.end"), { onClick: () => askToEnd(screen) })}</div>
  </section>`;
}

/** It offers to revoke keys even if the page knows none, because a thief may have made one since. @param {Screen} screen */
function askToEnd(screen) {
  /** @param {boolean} revokesKeys */
  const end = async (revokesKeys) => {
    const answer = await api.post("/api/auth/sessions/end-others", { revoke_api_keys: revokesKeys });
    const names = answer.revoked_api_keys.join(", ");
    await screen.finish(SECTION, `${t("account.logins.ended")} ${names && t("signout.keys.done", { names })}`);
  };
  return confirmStep(screen.desk, {
    yes: t("account.logins.end"),
    no: t("account.not_now"),
    text: t("account.logins.end.text"),
    option: mayDraft() ? { label: t("signout.keys"), about: t("signout.keys.about") } : undefined,
    onYes: (_, revokesKeys) => screen.desk.try(() => end(revokesKeys)),
  });
}
