// @ts-check
// Asks for the code from an authenticator app, above whatever page has sent a request that needs one.

import { explain } from "./api.mjs";
import { button, field } from "./components.mjs";
import { plainDigits, t } from "./i18n.mjs";
import { html, render } from "./vendor/lit-html.js";

/** The client would give up if it got the refused code again. */
let lastCode = "";

/**
 * Returns what is typed, or "" if the reader gives up.
 * @param {import("../lib/client/nodes.mjs").Refused} [refusal] Of the last code.
 * @param {string} [label] Which code is wanted, where the reader has two apps.
 * @returns {Promise<string>}
 */
export function askSecondStep(refusal, label = t("second_step.code")) {
  const dialog = document.createElement("dialog");
  dialog.setAttribute("aria-labelledby", "second-step-title");
  let code = "";
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (!code || (refusal && code === lastCode)) return dialog.querySelector("input")?.select();
    lastCode = code;
    dialog.close(code);
  };
  const input = field({
    name: "second-step",
    label,
    hint: t("second_step.lost"),
    autocomplete: "one-time-code",
    error: refusal ? explain(refusal).text : "",
    onInput: (value) => (code = plainDigits(value).replace(/\s/g, "")),
  });
  const content = html`<h2 id="second-step-title">${t("second_step.title")}</h2>
    <form novalidate @submit=${submit}>
      ${input}
      <div class="actions">${button(t("signin.continue"), { kind: "main", type: "submit" })}
        ${button(t("second_step.cancel"), { onClick: () => dialog.close("") })}</div>
    </form>`;
  render(content, dialog);
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => {
      dialog.remove();
      resolve(dialog.returnValue);
    });
  });
}
