// A trustee whose key or passphrase is lost says so, and sees what follows.

import { api } from "../ui/api.mjs";
import { ask, dialog, notice } from "../ui/components.mjs";
import { linkButton } from "../ui/controls.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";

/** @param {{own: any, election: any, lose: () => unknown}} office */
export function lostView(office) {
  const { own, election } = office;
  if (own.status !== "enrolled" || ["tallied", "cancelled"].includes(election.status)) return nothing;
  const isDraft = election.status === "draft";
  if (own.lost && !isDraft) {
    const text = `${t(election.countable ? "trustee.lost.enough" : "trustee.lost.few")} ${t("trustee.lost.found")}`;
    return notice({ kind: "warn", title: t("trustee.lost.said"), text });
  }
  const text = t(isDraft ? "trustee.lost.draft" : "trustee.lost.text");
  const report = {
    text,
    yes: t("trustee.lost.yes"),
    onYes: () => office.lose(),
  };
  // No key signs this report, so the link in a mail is not enough for it.
  const signIn = () => api.leave().then(() => location.reload());
  const signInFirst = { text: t("trustee.lost.signin"), yes: t("trustee.lost.signin.go"), onYes: signIn };
  return html`
    <p>${linkButton(t("trustee.lost"), () => ask("lost"))}</p>
    ${dialog({ id: "lost", title: t("trustee.lost.title"), no: t("trustee.lost.no"), ...(api.link ? signInFirst : report) })}
  `;
}
