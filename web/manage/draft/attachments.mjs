// @ts-check
// Attaches PDFs to a draft or a meeting, and removes them.

import { api } from "../../ui/api.mjs";
import { attachmentList } from "../../ui/attachments.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Stopped } from "../parts/prompt.mjs";

/**
 * @import { Desk } from "../desk.mjs"
 * @import { Attachment } from "../../ui/attachments.mjs"
 */

const FIELD = "attachment";
const MAX_BYTES = 20_000_000;

/** What can be told without sending the file. @param {File} file @param {Attachment[]} attached */
async function fault(file, attached) {
  if (file.size > MAX_BYTES) return "attach.large";
  if (!(await file.slice(0, 1024).text()).includes("%PDF-")) return "attach.wrong";
  return attached.some(({ name, size }) => name === file.name && size !== file.size) ? "attach.taken" : "";
}

/** @param {Desk} desk @param {File} file */
async function attach(desk, file) {
  const wrong = await fault(file, desk.election.attachments ?? []);
  if (wrong) return desk.refuse(FIELD, t(wrong, { name: file.name }));
  const send = async () => {
    const path = `${desk.path}/attachments?name=${encodeURIComponent(file.name)}`;
    const headers = { "Content-Type": "application/pdf" };
    desk.take(await (await api.ask("POST", path, undefined, headers, { body: file, signal: null })).json());
  };
  await desk.try(async () => {
    await desk.showing(t("attach.sending"), send).catch((error) => {
      throw error.refusal === "BadDefinition" ? new Stopped(desk.explain(error).text, FIELD) : error;
    });
  });
}

/** @param {Desk} desk */
export function attachmentFields(desk) {
  const { id, attachments = [], private_attachments: hidden = [] } = desk.election;
  const error = desk.errorAt(FIELD);
  /** @param {string} key @param {() => Promise<any>} request */
  const tool = (key, request) => linkButton(t(key), () => desk.try(async () => desk.take(await request())));
  /** @param {Attachment} attachment */
  const tools = ({ sha256 }) => {
    const [path, isPrivate] = [`${desk.path}/attachments?sha256=${sha256}`, hidden.includes(sha256)];
    return html`<span class="tag ${isPrivate ? "" : "warn"}">${t(isPrivate ? "attach.private" : "attach.public")}</span>
      ${tool(isPrivate ? "attach.publish" : "attach.unpublish", () => api.patch(`${path}&private=${isPrivate ? 0 : 1}`))}
      ${tool("attach.remove", () => api.delete(path))}`;
  };
  /** @param {{target: HTMLInputElement}} event */
  const picked = async ({ target }) => {
    const [file] = target.files ?? [];
    if (file) await attach(desk, file);
    target.value = "";
  };
  return html`${attachmentList(desk.page, id, attachments, tools)}
    <div class="field">
      <label for=${FIELD}>${t("attach.file")}</label>
      <p class="hint" id="${FIELD}-hint">${t("attach.hint")}</p>
      <input class="input" id=${FIELD} type="file" accept="application/pdf,.pdf" aria-describedby="${FIELD}-hint"
        ?disabled=${desk.busy} @change=${picked} />
      ${error ? html`<p class="error" id="${FIELD}-error" role="alert">${error}</p>` : nothing}
    </div>`;
}
