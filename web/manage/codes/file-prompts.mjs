// @ts-check
// Asks for what a new code file needs, or for a file to open. Both throw Stopped.

import { readCodeFile } from "../../lib/client/code-file.mjs";
import { hex } from "../../lib/format/bytes.mjs";
import { organiserKey } from "../../lib/format/codes.mjs";
import { isSingleFile } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { LockedFile, NewPassphrase } from "../parts/passphrase.mjs";
import { prompt, Stopped } from "../parts/prompt.mjs";
import { PhoneField } from "./phone.mjs";

/** @import { Desk } from "../desk.mjs" */

/** Returns the passphrase, and the telephone number for the letters. @param {Desk} desk */
export function askAboutNewFile(desk) {
  const typed = new NewPassphrase();
  const phone = new PhoneField(desk);
  const onYes = () => {
    const answers = { passphrase: typed.read(), phone: phone.value };
    phone.form.clear();
    return answers;
  };
  return prompt(desk, {
    title: t("codes.make"),
    content: (work) => html`<p>${t("codes.make.text")}</p>${typed.view(work)} ${phone.view()} ${safer()}`,
    yes: t("codes.save"),
    onYes,
  });
}

/**
 * @param {Desk} desk @param {string} wanted The organiser's public key, in hex.
 * @param {{passphrase: string, save: () => unknown}} [fresh] For the test of a file that was saved just now.
 */
export function askForFile(desk, wanted, fresh) {
  const locked = new LockedFile("code-file", "codes.file", fresh?.passphrase);
  const message = fresh ? "codes.test" : "codes.open";
  /** @param {string} text @param {string} passphrase */
  const read = async (text, passphrase) => {
    const file = await readCodeFile(text, passphrase);
    const key = await organiserKey(file.seed);
    if (hex(key.public) !== wanted) throw new Stopped(t("codes.file.another"), locked.id);
    return { file, passphrase, key };
  };
  return prompt(desk, {
    title: t(message),
    content: (work) =>
      html`<p>${t(`${message}.text`)}</p>${locked.view(work)} ${fresh ? nothing : [lost(desk), safer()]}`,
    yes: t(message),
    onYes: () => locked.open(read),
    more: fresh && button(t("codes.save.again"), { onClick: fresh.save }),
  });
}

/** @param {Desk} desk */
function lost({ election, meeting }) {
  const text = t(meeting?.state === "running" && election.way !== "mail" ? "chair.lost.where" : "codes.lost.text");
  return html`<details><summary>${t("codes.lost")}</summary><p>${text}</p></details>`;
}

/** What a page from a server is worth, and how to have a better one. */
function safer() {
  if (isSingleFile) return nothing;
  return html`<details><summary>${t("codes.safer")}</summary><p>${t("codes.safer.text")}</p>
    <p><code translate="no">ballot pages file manage ${new URL(document.baseURI).origin}</code></p></details>`;
}
