// @ts-check
// The telephone number on the letters. It is kept in the code file, so that no server has it.

import { lengthError } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { Stopped } from "../parts/prompt.mjs";

const MAX_LENGTH = 60;

export class PhoneField {
  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.form = new Form(desk, "", `${desk.election.id}:phone`, { phone: desk.codes.file?.phone ?? "" }, IN_TAB);
  }

  /** As the code file has it, which is not at all if it is empty. */
  get value() {
    return this.form.text("phone") || undefined;
  }

  view() {
    const words = { label: t("codes.phone"), hint: t("codes.phone.hint") };
    return this.form.field("phone", { ...words, type: "tel", autocomplete: "tel", maxlength: MAX_LENGTH });
  }

  /** Saves the code file again if it has another number. Throws Stopped. */
  async save() {
    const { codes } = this.desk;
    const file = await codes.need();
    const fault = lengthError(this.value ?? "", MAX_LENGTH);
    if (fault) throw new Stopped(fault, "phone");
    if (this.value !== file.phone) await codes.replace({ ...file, phone: this.value });
    this.form.initial.phone = this.value ?? "";
    this.form.clear();
  }
}
