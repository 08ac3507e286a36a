// @ts-check
// A new voting code for a member whose letter is lost. It can be shown on the screen, since a hall has no printer.

import { ask, asWritten, button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { qrCode } from "../../ui/qr.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { compared } from "./compared.mjs";
import { giveCodes, linkMaker } from "./giving.mjs";

/** @import { Desk } from "../desk.mjs" */

/** Read now: since the list was shown, the member may have voted, or a deputy may have replaced the code. @param {Desk} desk @param {string} id */
async function holderOf(desk, id) {
  const found = (await compared(desk)).holders.find((holder) => holder.id === id);
  if (!found) throw new Stopped(t("refused.409"));
  return found;
}

/** @param {Desk} desk @param {string} id @param {string} name */
export function offerNewCode(desk, id, name, onReplaced = () => showCode(desk, id, name)) {
  const replace = async () => {
    const holder = await holderOf(desk, id);
    if (holder.hasBegun) throw new Stopped(t("letters.used"));
    await giveCodes(desk, [holder]);
    await onReplaced();
  };
  const warning = notice({ kind: "warn", text: t("letters.replace.meeting") });
  const text = html`<p>${t("letters.replace.text")}</p>${desk.meeting?.state === "running" ? warning : nothing}`;
  const [title, yes] = [t("letters.replace.of", { name }), t("letters.replace")];
  return confirmStep(desk, { title, text, yes, onYes: () => desk.try(replace) });
}

/** Puts a member's code on the screen. Throws Stopped, Refused, NoAnswer. @param {Desk} desk @param {string} id @param {string} name */
export async function showCode(desk, id, name) {
  const { code = "" } = await holderOf(desk, id);
  const link = (await linkMaker(desk)).linkFor(code);
  const hide = desk.updating(() => (desk.prompt = null));
  const view = () => html`<dialog id="new-code" aria-labelledby="new-code-title" @close=${hide}>
    <h2 id="new-code-title">${t("letters.replaced", { name })}</h2>
    <p>${t("letters.replaced.scan")}</p>
    ${qrCode(link, t("vote.private.qr"))}
    <p><code dir="ltr">${asWritten(code)}</code></p>
    <div class="actions">${button(t("letters.replaced.hide"), { kind: "main", onClick: hide })}</div>
  </dialog>`;
  desk.prompt = { view, decline: hide };
  desk.page.update();
  ask("new-code");
}
