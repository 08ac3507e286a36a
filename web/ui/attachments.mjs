// @ts-check
// The PDFs that come with an election. A file is handed to the reader only if it has the hash that the election names.

import { hex } from "../lib/format/bytes.mjs";
import { api, explain, isOutsider, Refused } from "./api.mjs";
import { asWritten } from "./components.mjs";
import { saveFile } from "./files.mjs";
import { locale, t } from "./i18n.mjs";
import { html, nothing } from "./vendor/lit-html.js";

/** @typedef {{name: string, size: number, sha256: string}} Attachment */

/** What is said beside each file, by its hash: that it is loading, or what went wrong. @type {Map<string, string>} */
const notes = new Map();

/** @param {number} bytes */
function sizeOf(bytes) {
  const [unit, value] = bytes < 1e6 ? ["kilobyte", Math.ceil(bytes / 1e3)] : ["megabyte", bytes / 1e6];
  return new Intl.NumberFormat(locale(), { style: "unit", unit, maximumFractionDigits: 1 }).format(value);
}

/** Returns what went wrong, or "". @param {string} election @param {Attachment} attachment */
async function download(election, { name, sha256 }) {
  try {
    const path = `/api/elections/${election}/attachments?sha256=${sha256}`;
    const content = await (await api.ask("GET", path, undefined, {}, { signal: null })).arrayBuffer();
    if (hex(new Uint8Array(await crypto.subtle.digest("SHA-256", content))) !== sha256) return t("attachment.differs");
    saveFile(/\.pdf$/i.test(name) ? name : `${name}.pdf`, new Blob([content]), "application/pdf");
    return "";
  } catch (error) {
    const isPrivate = isOutsider(error) || (error instanceof Refused && error.refusal === "NotOnRoll");
    return isPrivate ? t("attachment.private") : explain(error).text;
  }
}

/**
 * @param {{update: () => void}} page
 * @param {string} election Its id.
 * @param {Attachment[]} [attachments] From the verified definition, where the page has one.
 * @param {(attachment: Attachment) => unknown} [beside]
 */
export function attachmentList(page, election, attachments = [], beside = () => nothing) {
  /** @param {Attachment} attachment */
  const line = (attachment) => {
    /** @param {string} text */
    const note = (text) => {
      notes.set(attachment.sha256, text);
      page.update();
    };
    const open = async () => {
      if (notes.get(attachment.sha256) === t("attachment.loading")) return;
      note(t("attachment.loading"));
      note(await download(election, attachment));
    };
    return html`<li>
      <button type="button" class="attachment" @click=${open}>${asWritten(attachment.name)}
        <span class="soft small">PDF, ${sizeOf(attachment.size)}</span></button>
      ${beside(attachment)} <span class="hint" role="status">${notes.get(attachment.sha256)}</span></li>`;
  };
  return attachments.length ? html`<ul class="attachments">${attachments.map(line)}</ul>` : nothing;
}
