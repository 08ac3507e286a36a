// @ts-check
// A substitute takes a member's place on the list, and is present from then on.

import { api } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { loadCodeTools } from "../codes/loading.mjs";
import { savedNote } from "../codes/notes.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB, keep } from "../parts/keep.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { nameOf } from "../roll/member-list.mjs";
import { linesOf } from "../roll/roll-sending.mjs";

/** @typedef {import("#api").Schemas["VoterView"]} Voter */

export class SubstituteForm {
  #confirmation = "";

  /** @param {import("../desk.mjs").Desk} desk @param {(id: string, name: string) => Promise<void>} onSeated */
  constructor(desk, onSeated) {
    this.desk = desk;
    this.onSeated = onSeated;
    this.form = new Form(desk, "substitute-", desk.election.id, { member: "", name: "", email: "" }, IN_TAB);
  }

  /** @param {Voter} member */
  open({ id }) {
    this.form.set({ member: id });
    document.getElementById("substitute-name")?.focus();
  }

  /** @param {Voter[]} roll */
  view(roll) {
    const { desk, form } = this;
    const member = roll.find(({ id }) => id === form.values.member);
    if (!member)
      return this.#confirmation ? [notice({ kind: "good", text: this.#confirmation }), savedNote(desk)] : nothing;
    const cancel = desk.updating(() => form.clear());
    const content = html`<div class="card" id="substitute"><h3>${t("chair.substitute.for", { name: nameOf(member) })}</h3>
      <p class="hint">${t("chair.substitute.about")}</p>
      ${form.field("name", { label: t("chair.substitute.name"), maxlength: 200 })}
      ${desk.mails ? form.field("email", { label: t("chair.substitute.email"), inputmode: "email" }) : nothing}
      <p>${button(t("chair.substitute.save"), { type: "submit" })}
        ${button(t("cancel"), { onClick: cancel })}</p></div>`;
    return form.view(content, ({ name, email }) =>
      desk.tryAt("substitute-name", () => this.#seat(member, name.trim(), email.trim())),
    );
  }

  /** Throws Stopped, Refused, NoAnswer. @param {Voter} member @param {string} name @param {string} written */
  async #seat(member, name, written) {
    const { desk } = this;
    if (!name) throw new Stopped(t("chair.substitute.missing"));
    const franchise = { weight: member.weight, group: member.group ?? "" };
    const listed = [
      { line: 1, number: "", name, email: written.toLowerCase(), written, postal: [], also: [], ...franchise },
    ];
    const coded = desk.election.way === "mail" ? listed : await (await loadCodeTools()).withCodes(desk, listed);
    const [line] = linesOf(desk, coded);
    if (!line) throw new Stopped(t("person.AlreadyOnRoll"));
    const { id } = await api.post(`${desk.meetingPath}/members/${member.id}/substitute`, line);
    keep(`replaced:${desk.election.id}:${member.id}`, true);
    this.form.clear();
    this.#confirmation = t("chair.substitute.done", { name, other: nameOf(member) });
    await this.onSeated(id, name);
  }
}
