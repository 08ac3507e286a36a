// @ts-check
// A form in a dialog. While it is open, refusals are shown in it, and not on the screen behind it.

import { button } from "../../ui/components.mjs";
import { closeDialog, formDialog, linkButton, openDialog } from "../../ui/controls.mjs";
import { nothing } from "../../ui/page.mjs";

export class Dialog {
  /** @param {import("../desk.mjs").Desk} desk @param {string} id The control that opens it has the id `open-ID`. */
  constructor(desk, id) {
    this.desk = desk;
    this.id = id;
  }

  /** A screen that stops drawing the dialog closes it without an event. */
  get isOpen() {
    return this.desk.dialog === this && Boolean(document.getElementById(this.id)?.hasAttribute("open"));
  }

  open = () => {
    this.desk.dialog = this;
    this.desk.problem = null;
    this.desk.page.update();
    openDialog(this.id);
  };

  close = () => {
    if (this.desk.dialog !== this) return;
    this.desk.dialog = null;
    closeDialog(this.id);
    this.desk.page.update();
  };

  /** @param {unknown} label */
  menuItem(label) {
    return { id: `open-${this.id}`, label, onClick: this.open };
  }

  /** @param {unknown} label */
  button(label) {
    return button(label, { id: `open-${this.id}`, onClick: this.open });
  }

  /** @param {unknown} label */
  link(label) {
    return linkButton(label, this.open, { id: `open-${this.id}` });
  }

  /** @param {unknown} title @param {unknown} content It may be a function, which is called only while the dialog is open. */
  view(title, content) {
    if (this.desk.dialog !== this) return nothing;
    const parts = [typeof content === "function" ? content() : content, this.desk.problems({ isInDialog: true })];
    return formDialog({ id: this.id, title, content: parts, onClose: this.close });
  }
}
