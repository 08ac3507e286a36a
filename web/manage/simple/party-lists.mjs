// @ts-check
// An election by lists on the simple form, which loads this only for such an election.

import { html } from "../../ui/page.mjs";
import { seatsField } from "../contests/parts.mjs";
import { listFields } from "../contests/party-lists.mjs";
import { SHARING_RULES } from "../contests/sharing.mjs";
import { methodFields, tieNote } from "./fields.mjs";

/** Asks for the lists, and for all that is needed to share the seats. @param {import("../contests/form.mjs").ContestForm} form */
export function partyListFields(form) {
  const { formula, exhausted } = SHARING_RULES;
  return html`<div class="halves">
    <div>${listFields(form)}</div>
    <div>${seatsField(form)}${methodFields(form)}${formula.fields?.(form)}${exhausted.fields?.(form)}${tieNote(form)}</div>
  </div>`;
}
