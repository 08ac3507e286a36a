// @ts-check
// The buttons of the room. Each does its work and then reads the meeting again. An observer gets none.

import { ask, button, dialog } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { nothing } from "../../ui/page.mjs";

/**
 * @typedef {() => Promise<unknown>} Task
 * @typedef {"main" | "plain"} Kind
 */

export class Controls {
  /** @param {import("../desk.mjs").Desk} desk @param {Task} refresh */
  constructor(desk, refresh) {
    this.desk = desk;
    this.refresh = refresh;
  }

  /** What another chair did meanwhile is shown also when this was refused. @param {Task} work */
  run(work) {
    return this.desk.try(() => work().finally(this.refresh));
  }

  /** @param {string} label @param {Task} work @param {Kind} [kind] */
  button(label, work, kind) {
    const { isObserver } = this.desk;
    return isObserver ? nothing : button(label, { kind, onClick: () => this.run(work) });
  }

  /**
   * Draws a button that asks first. Its label is the message `key`.
   * @param {string} key @param {unknown} text @param {Task} work @param {Kind} [kind]
   */
  confirmed(key, text, work, kind) {
    const { isObserver } = this.desk;
    return isObserver ? nothing : [button(t(key), { kind, onClick: () => ask(key) }), this.question(key, text, work)];
  }

  /** Draws the question that `ask(key)` shows. @param {string} key @param {unknown} text @param {Task} work */
  question(key, text, work, yes = t(key)) {
    return dialog({ id: key, title: t(key), text, yes, no: t("chair.back"), onYes: () => this.run(work) });
  }
}

/** Draws a link in a row of a list. Screen readers hear what it is for. @param {string} label @param {string} subject @param {() => unknown} onClick */
export const rowButton = (label, subject, onClick) => linkButton(label, onClick, { name: `${label}: ${subject}` });
