// What the trustee's page has in every scheme: a list of steps, and the forms that make and open a key file.

import { isSingleFile } from "../ui/api.mjs";
import { button, field } from "../ui/components.mjs";
import { linkButton } from "../ui/controls.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";

/**
 * One step in the list. `at` and `current` count from 0.
 * @param {string} title @param {number} at @param {number} current
 * @param {(state: "done" | "now" | "later") => unknown} content
 */
export function duty(title, at, current, content) {
  const state = at < current ? "done" : at === current ? "now" : "later";
  return html`
    <li class=${state} aria-current=${state === "now" ? "step" : nothing}>
      <span class="duty-mark" aria-hidden="true">${state === "done" ? "✓" : at + 1}</span>
      <div><h2>${title}${state === "done" ? html`<span class="unseen"> (${t("trustee.is.done")})</span>` : nothing}</h2>
        ${content(state)}
      </div>
    </li>
  `;
}

export function making(office, text = t("trustee.make.text")) {
  const secret = (name, label, hint) =>
    field({
      name,
      label,
      hint,
      type: "password",
      autocomplete: "new-password",
      value: office[name],
      error: office.errorAt(name),
      onInput: (value) => (office[name] = value),
    });
  return html`
    <p>${text}</p>
    <form novalidate @submit=${submit(() => office.make())}>
      ${secret("passphrase", t("trustee.passphrase"), t("trustee.passphrase.hint"))} ${secret("again", t("trustee.again"), "")}
      <div class="actions">${button(t("trustee.make"), { kind: "main", type: "submit", busy: office.busy })}
        ${linkButton(t("trustee.have"), () => have(office))}</div>
    </form>
  `;
}

function have(office) {
  office.isMade = true;
  office.made = null;
  office.page.update();
}

/** The way back from the first test, for a file that is missing or does not open. */
export function startOver(office) {
  const onClick = () =>
    office.try(async () => Object.assign(office, { isMade: false, file: null, passphrase: "", again: "" }));
  return html`<p>${linkButton(t("trustee.anew"), onClick)}</p>`;
}

/** The file and its passphrase. Any kind of file may be picked: iOS greys out the kinds that it does not know. */
export function keyForm(office, name, onSubmit, asksFile = true) {
  const choose = ({ target }) => {
    office.file = target.files[0] ?? null;
    office.page.update();
  };
  const error = office.errorAt("file");
  const passphrase = field({
    ...{ name: "passphrase", label: t("trustee.passphrase"), type: "password", autocomplete: "current-password" },
    ...{ value: office.passphrase, error: office.errorAt("passphrase") },
    onInput: (value) => (office.passphrase = value),
  });
  return html`
    <form novalidate @submit=${submit(onSubmit)}>
      <div class="field" ?hidden=${!asksFile}><label for="file">${t("trustee.file")}</label>
        <input class="input" type="file" id="file" @change=${choose} aria-describedby=${error ? "file-error" : nothing} />
        ${error ? html`<p class="error" id="file-error">${error}</p>` : nothing}</div>
      ${passphrase}
      <div class="actions">${button(t(`trustee.${name}`), { kind: "main", type: "submit", busy: office.busy })}</div>
    </form>
  `;
}

const submit = (act) => (event) => {
  event.preventDefault();
  act();
};

/** What a key from a page is worth, and how to have a better one. */
export function honest(election, commands) {
  const name = election.organised_by || new URL(document.baseURI).host;
  const worth = isSingleFile
    ? t("trustee.safer.saved")
    : `${t("trustee.safer.page", { name })} ${t("trustee.safer.file")}`;
  return html`
    <details class="honest"><summary>${t("trustee.safer")}</summary>
      <p>${worth}</p>
      <p>${t("trustee.safer.command")}</p>
      <pre tabindex="0" translate="no">${commands.join("\n")}</pre>
    </details>
  `;
}
