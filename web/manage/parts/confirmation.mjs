// @ts-check
// Asks before a step that cannot be undone. If the step mails the voters, the question shows that mail.

import { ask, dialog } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { checkbox } from "./choices.mjs";
import { MailPreview } from "./mail-preview.mjs";

const ID = "confirmation";

/**
 * @typedef {object} Step
 * @property {string} yes The label of the button, and by default the title.
 * @property {string} [title]
 * @property {string} [no]
 * @property {unknown} [text] Or a function that reads it from a node.
 * @property {() => unknown} [fields] Draws fields below the text.
 * @property {import("#api").Schemas["TrialBody"]} [mail] Ignored where voters have no addresses.
 * @property {boolean} [isMailOptional]
 * @property {{label: string, about: string}} [option] A box that is ticked at first.
 * @property {(sendsMail: boolean, hasOption: boolean) => unknown} onYes
 */

/** @param {import("../desk.mjs").Desk} desk @param {Step} step */
export async function confirmStep(desk, step) {
  const { yes, title = yes, no = t("live.keep"), mail, isMailOptional, option, onYes } = step;
  const preview = mail && desk.mails ? new MailPreview(desk, mail) : null;
  const screen = location.hash;
  let { text } = step;
  const load = async () => {
    [text] = await Promise.all([typeof text === "function" ? text() : text, preview?.load()]);
  };
  if (!(await desk.try(load)) || location.hash !== screen) return;
  let sendsMail = Boolean(preview);
  const choose = desk.updating((isChecked) => (sendsMail = isChecked));
  let hasOption = Boolean(option);
  const chooseOption = desk.updating((isChecked) => (hasOption = isChecked));
  const close = desk.updating(() => (desk.prompt = null));
  // The question takes the place of the form that led to it. "No" leads back to that form, and so does a refusal.
  const form = desk.dialog?.isOpen ? desk.dialog : null;
  let isAgreed = false;
  const agree = async () => {
    isAgreed = true;
    close();
    await onYes(sendsMail, hasOption);
    const { problem } = desk;
    if (!form || !problem || location.hash !== screen) return;
    form.open();
    desk.refuse(problem.field, problem.text);
  };
  const view = () => {
    const content = html`${typeof text === "string" ? html`<p>${text}</p>` : text} ${step.fields?.() ?? nothing}
      ${option ? checkbox("option", option.label, hasOption, chooseOption, option.about) : nothing}
      ${preview && isMailOptional ? checkbox("mail", t("correct.mail"), sendsMail, choose) : nothing}
      ${sendsMail ? preview?.view() : nothing}`;
    return dialog({ id: ID, title, text: content, yes, no, onYes: agree });
  };
  close(); // An earlier question leaves its ticks and its scroll position behind.
  form?.close();
  desk.prompt = { view, decline: close };
  desk.page.update();
  ask(ID);
  document.getElementById(ID)?.addEventListener("close", () => isAgreed || form?.open(), { once: true });
}
