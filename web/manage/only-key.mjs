// @ts-check
// An organiser who holds the only key opens it: to count, and to open the vote in a browser that did not make the key.

import { api } from "../ui/api.mjs";
import { ask, button, dialog, progress } from "../ui/components.mjs";
import { linkButton } from "../ui/controls.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { submitting } from "./parts/form.mjs";
import { LockedFile } from "./parts/passphrase.mjs";
import { prompt, SideWork, Stopped } from "./parts/prompt.mjs";
import { loadOwnCount, loadOwnKey } from "./parts/scheme.mjs";

/** @import { Desk } from "./desk.mjs" */

/** @param {string} election */
async function keyFileOf(election) {
  const [tools, file] = [await loadOwnKey(), new LockedFile("key-file", "own.file")];
  file.kept = await tools.keptFile(election);
  return { file, open: () => file.open((text, passphrase) => tools.open(election, text, passphrase)) };
}

/** Returns its fingerprint, which she then need not compare. Throws Stopped. @param {Desk} desk @param {string} id */
export async function testOwnKey(desk, id) {
  const { file, open } = await keyFileOf(id);
  const content = (/** @type {SideWork} */ work) => html`<p>${t("own.test.text")}</p>${file.view(work)}`;
  const { fingerprint } = await prompt(desk, { title: t("own.test"), content, yes: t("own.test"), onYes: open });
  return fingerprint;
}

/** Returns the view of the form. Throws Refused, NoAnswer. @param {Desk} desk @param {string} id */
export async function countForm(desk, id) {
  const [{ file, open }, counter] = await Promise.all([keyFileOf(id), loadOwnCount()]);
  await /** @type {any} */ (desk.page).learn(counter.messages);
  const work = new SideWork(desk.page);
  /** @type {{label: string, value?: number} | null} */
  let task = null;
  const tell = desk.updating((current) => (task = current));
  const confirm = (/** @type {string[]} */ doubts) =>
    prompt(desk, {
      title: t("own.doubt"),
      content: () => doubts.map((text) => html`<p>${text}</p>`),
      yes: t("own.doubt.yes"),
    });
  const count = async (/** @type {number} */ ballots) => {
    const { key } = await open();
    try {
      await counter.count(id, key, { ballots, confirm, tell });
      file.passphrase = "";
      tell({ label: t("next.counting") });
    } catch (error) {
      const text = counter.explain(error);
      throw text ? new Stopped(text) : error;
    }
  };
  const reportLoss = () => desk.try(() => api.post(`${desk.path}/trustee-key/lost`, {}).then(() => desk.reload()));
  return () => {
    const { cast, countable } = desk.election;
    const submit = submitting(() => work.try(() => count(cast)));
    return html`<form class="card" id="own-count" novalidate @submit=${submit}>
        <h2>${t("own.count.title", { count: cast })}</h2>
        ${file.view(work)} ${file.kept ? nothing : html`<p class="hint">${t("own.count.once")}</p>`}
        ${work.problem ? work.problems() : task ? progress(task) : nothing}
        <div class="actions">${button(t("own.count"), { kind: "main", type: "submit", busy: work.busy })}
          ${countable ? linkButton(t("own.lost"), () => ask("lost")) : nothing}</div>
      </form>
      ${dialog({ id: "lost", title: t("own.lost"), text: t("own.lost.text"), yes: t("own.lost.yes"), no: t("cancel"), onYes: reportLoss })}`;
  };
}
