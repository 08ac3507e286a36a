// @ts-check
// A question in the middle of a piece of work, which waits for the answer.

import { ask, button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { Work } from "../../ui/work.mjs";
import { submitting } from "./form.mjs";

/** The work stops, and nothing has changed. The message is for the organiser. */
export class Stopped extends Error {
  /** @param {string} text @param {string} [field] At which it is shown. */
  constructor(text, field = "") {
    super(text);
    this.field = field;
  }
}

/** Work beside the desk's, with errors of its own. */
export class SideWork extends Work {
  /** @param {unknown} error */
  explain(error) {
    return error instanceof Stopped ? { field: error.field, text: error.message } : super.explain(error);
  }
}

/**
 * Shows a form in a dialog until `onYes` succeeds, and returns its result. Throws Stopped if it is cancelled.
 * @template T
 * @param {import("../desk.mjs").Desk} desk
 * @param {{title: string, content: (work: Work) => unknown, yes: string, onYes?: () => T, more?: unknown}} form
 * @returns {Promise<Awaited<T>>}
 */
export function prompt(desk, { title, content, yes, onYes, more }) {
  const work = new SideWork(desk.page);
  const answered = new Promise((resolve, reject) => {
    const decline = () => reject(new Stopped(t("codes.declined")));
    const submit = submitting(() => work.try(async () => resolve(await onYes?.())));
    // A file input's "cancel" bubbles up here when its picker is dismissed, or the same file is chosen again.
    const cancel = (/** @type {Event} */ event) => event.target === event.currentTarget && decline();
    const view = () => html`<dialog id="prompt" aria-labelledby="prompt-title" @cancel=${cancel}>
      <h2 id="prompt-title">${title}</h2>
      <form novalidate @submit=${submit}>
        ${content(work)} ${work.problems()}
        <div class="actions">${button(yes, { kind: "main", type: "submit", busy: work.busy })} ${more}
          ${button(t("cancel"), { onClick: decline })}</div>
      </form>
    </dialog>`;
    desk.prompt = { view, decline };
    desk.page.update();
    ask("prompt");
  });
  return answered.finally(() => {
    /** @type {HTMLDialogElement | null} */ (document.getElementById("prompt"))?.close();
    desk.prompt = null;
    desk.page.update();
  });
}
