// @ts-check
// What organisers and candidates write. It stays text, but its links can be clicked, and a long one folds.

import { t } from "./i18n.mjs";
import { html } from "./vendor/lit-html.js";

const FOLDED_FROM = 400;
const PREVIEW = 200;
/** Chinese, Arabic and Indic punctuation ends a link at once, because no space follows it. So do marks of direction. */
const ENDS = String.raw`\s<>"()«»\u060c\u061b\u061f\u06d4\u0964\u200b\u200e\u200f\u2014\u2018\u201a-\u201f\u2026\u202a-\u202e\u2039\u203a\u2066-\u2069\u3001\u3002\u3008-\u3011\u3014-\u301f\uff01\uff08\uff09\uff0c\uff1a-\uff1f\uff3b\uff3d\uff5b-\uff64`;
/** Punctuation after a link is no part of it, but for a bracket that the link has opened. */
const LINK = new RegExp(String.raw`((?:https?://|\bwww\.)(?:[^${ENDS}]|\([^\s()]*\))+)`, "i");
const TRAILING = /[.,;:!?'’\]]+$/;

/** The text in pieces, each with the address that it links to, if any. @param {string} text */
export function pieces(text) {
  return text.split(LINK).flatMap((piece, at) => {
    if (at % 2 === 0) return [{ text: piece, address: "" }];
    const link = piece.replace(TRAILING, "");
    const address = /^www/i.test(link) ? `https://${link}` : link;
    return [
      { text: link, address },
      { text: piece.slice(link.length), address: "" },
    ];
  });
}

/** A link tells its page nothing of this one. @param {string} text */
export const linked = (text) =>
  pieces(text).map(({ text, address }) =>
    address ? html`<a href=${address} target="_blank" rel="noopener noreferrer" dir="ltr">${text}</a>` : text,
  );

/** A statement or a description. Of a long one, the beginning is shown until the reader asks for all. */
export function prose(text = "") {
  const whole = html`<bdi class="prose">${linked(text)}</bdi>`;
  if (text.length < FOLDED_FROM) return text && whole;
  const beginning = [...text].slice(0, PREVIEW).join("");
  return html`<details class="folded">
    <summary>
      <span class="when-folded"><bdi>${beginning.replace(/\s+\S{0,30}$/, "")}…</bdi> <u>${t("text.more")}</u></span>
      <u class="when-open">${t("text.less")}</u>
    </summary>${whole}</details>`;
}
