// @ts-check
// Passes a text on, through the device's own sharing where it has that, or through the clipboard.

import { button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { copyText, html, nothing } from "../../ui/page.mjs";
import { Component } from "./component.mjs";

export class Sharing extends Component {
  /** The last attempt to copy. @type {{text: string, isCopied: boolean} | null} */
  #attempt = null;

  /** @param {() => string} write Returns the text. @param {{share: string, copy: string}} labels */
  view(write, labels) {
    const share = "share" in navigator ? button(labels.share, { onClick: () => this.#share(write()) }) : nothing;
    return html`<div class="sharing">
      <div class="buttons">${share} ${button(labels.copy, { onClick: () => this.#copy(write()) })}</div>
      <div role="status">${this.#outcome()}</div>
    </div>`;
  }

  #outcome() {
    if (!this.#attempt) return nothing;
    if (this.#attempt.isCopied) return html`<p class="hint">${t("dashboard.copied")}</p>`;
    return html`<p class="hint">${t("dashboard.copy.refused")}</p><p class="lines to-copy" dir="auto">${this.#attempt.text}</p>`;
  }

  /** Copies the text instead if sharing fails, but not if the user has called it off. @param {string} text */
  #share(text) {
    return navigator.share({ text }).catch(({ name }) => (name === "AbortError" ? undefined : this.#copy(text)));
  }

  /** @param {string} text */
  async #copy(text) {
    this.#attempt = { text, isCopied: await copyText(text) };
    this.desk.page.update();
  }
}
