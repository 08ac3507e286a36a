// A trustee whose key or passphrase is lost says so, and sees what follows.

import { api } from "../ui/api.mjs";
import { ask, button, dialog, notice } from "../ui/components.mjs";
import { closeDialog, linkButton } from "../ui/controls.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";

/** @param {{own: any, election: any, lose: () => unknown, saveAgain?: () => void}} office `saveAgain` is given if this browser has the key. */
export function lostView(office) {
  const { own, election, saveAgain } = office;
  if (own.status !== "enrolled" || ["tallied", "cancelled"].includes(election.status)) return nothing;
  const isDraft = election.status === "draft";
  if (own.lost && !isDraft) {
    const text = `${t(election.countable ? "trustee.lost.enough" : "trustee.lost.few")} ${t("trustee.lost.found")}`;
    const said = notice({ kind: "warn", title: t("trustee.lost.said"), text });
    if (!saveAgain) return said;
    return html`${said}<p>${t("trustee.kept.text")}</p><p>${button(t("trustee.kept.save"), { onClick: saveAgain })}</p>`;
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
    <p>${linkButton(t("trustee.lost"), () => ask(saveAgain ? "kept" : "lost"))}</p>
    ${saveAgain ? keptDialog(saveAgain) : nothing}
    ${dialog({ id: "lost", title: t("trustee.lost.title"), no: t("trustee.lost.no"), ...(api.link ? signInFirst : report) })}
  `;
}

/** Offers the browser's copy before a loss is reported. Only a lost passphrase leads on. @param {() => void} saveAgain */
function keptDialog(saveAgain) {
  const goOn = () => {
    closeDialog("kept");
    ask("lost");
  };
  const text = html`<p>${t("trustee.kept.text")}</p><p>${linkButton(t("trustee.kept.locked"), goOn)}</p>`;
  const labels = { title: t("trustee.kept"), yes: t("trustee.kept.save"), no: t("trustee.lost.no") };
  return dialog({ id: "kept", text, ...labels, onYes: saveAgain });
}
