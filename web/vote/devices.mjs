// A vote and a second device: the way there, by a private link or a file, and what is said on arriving without either.

import { button } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { copyText, html, nothing } from "../ui/page.mjs";
import { clearing, wrong } from "./screens.mjs";

/** @typedef {import("./booth.mjs").Booth} Booth */

const loadQr = () => import("../ui/qr.mjs");

/** The link with which another device finishes the vote. */
export class PrivateLink {
  isCopied = false;
  /** @type {((text: string, label: string) => unknown) | null} */
  #draw = null;

  /** @param {{update: () => void}} page */
  constructor(page, id, code) {
    this.page = page;
    this.url = new URL(`/vote/#${id}/${code}`, document.baseURI).href;
  }

  /** Without a network there is no QR code, and the link must do. */
  async prepare() {
    this.#draw = (await loadQr().catch(() => null))?.qrCode;
    await this.copy();
  }

  /** Safari allows it only within a tap, and some browsers never: the link is there to be seen in any case. */
  async copy() {
    this.isCopied = await copyText(this.url);
    this.page.update();
  }

  view() {
    const copy = async () => {
      await this.copy();
      if (!this.isCopied) getSelection().selectAllChildren(document.getElementById("link"));
    };
    return html`
      <section class="card onward" id="onward" tabindex="-1" aria-labelledby="onward-text">
        <p id="onward-text">${t("vote.private.text")}</p>
        ${this.#draw?.(this.url, t("vote.private.qr")) ?? nothing}
        <p><code id="link" dir="ltr" translate="no">${this.url}</code></p>
        <div class="actions">${button(t("vote.private.copy"), { onClick: copy })}
          <span role="status">${this.isCopied ? t("vote.private.copied") : ""}</span></div>
      </section>
    `;
  }
}

/** @param {Booth} booth */
export const linkButton = (booth) =>
  booth.link ? nothing : button(t("vote.private"), { kind: "quiet", onClick: () => booth.try(() => booth.showLink()) });

/** @param {Booth} booth */
export const saveButton = (booth) =>
  button(t("vote.file.save"), { onClick: () => booth.try(() => booth.saveVotingFile()) });

/** While a ballot cannot be sent, only this browser can finish the vote, unless it hands it on. @param {Booth} booth */
export const waysOut = (booth) => html`
  <details class="ways"><summary>${t("vote.stuck")}</summary>
    <p>${t("vote.stuck.text")}</p>
    ${wrong(booth.problem)}
    <div class="actions">${saveButton(booth)} ${booth.hasKeepsake ? linkButton(booth) : nothing}</div>
    ${booth.link?.view() ?? nothing}
  </details>
`;

/** A used voting code has words of its own. @param {Booth} booth */
function said(booth, usual) {
  const key = booth.letter ? "code.used" : usual;
  return html`<h1>${t(key)}</h1><p>${t(`${key}.text`)}</p>`;
}

/** The credential went to another browser, and nobody but that knows whether it was used. @param {Booth} booth */
const elsewhere = (booth) => html`
  ${said(booth, "vote.elsewhere")}
  ${wrong(booth.problem)}
  <details class="ways"><summary>${t("vote.elsewhere.not")}</summary>
    <p>${t("vote.elsewhere.there")}</p>
    <p>${t("vote.elsewhere.file")}</p>
    <p>${button(t("vote.file.open"), { onClick: () => booth.openFile() })}</p>
    <p>${t("vote.elsewhere.lost")}</p>
  </details>
`;

/** The servers say that it was used. @param {Booth} booth */
const voted = (booth, { ask, done, next }) => html`
  ${said(booth, booth.isOnPaper ? "vote.onpaper" : "vote.voted")}
  <div class="actions">${button(t(booth.shown?.status === "tallied" ? "vote.result" : "vote.see"), { kind: "main", onClick: done })} ${clearing(booth, { ask, next })}</div>
  <p role="status">${booth.isForgotten ? t("vote.forgotten") : ""}</p>
  ${booth.testing?.recordedPart() ?? nothing}
`;

/** By the name that the booth knows a screen by. */
export const DEVICE_SCREENS = { elsewhere, voted };
