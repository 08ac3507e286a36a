// @ts-check
// A dialog whose content exists only while it is open, so that a closed one costs nothing and repeats nothing.

import { closeDialog, formDialog, openDialog } from "../../ui/controls.mjs";
import { nothing } from "../../ui/page.mjs";

export class Dialog {
  isOpen = false;

  /** @param {import("../desk.mjs").Desk} desk @param {string} id */
  constructor(desk, id) {
    this.desk = desk;
    this.id = id;
  }

  open = () => {
    this.isOpen = true;
    this.desk.page.update();
    openDialog(this.id);
  };

  close = () => closeDialog(this.id);

  /** @param {unknown} title @param {() => unknown} content */
  view(title, content) {
    const onClose = this.desk.updating(() => (this.isOpen = Boolean(document.querySelector(`#${this.id}[open]`))));
    return formDialog({ id: this.id, title, content: this.isOpen ? content() : nothing, onClose });
  }
}
