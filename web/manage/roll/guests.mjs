// @ts-check
// Proxy holders who are no members of a meeting: they are on its list, and have no vote.

import { called } from "../../lists/naming.mjs";
import { api } from "../../ui/api.mjs";
import { asWritten, button } from "../../ui/components.mjs";
import { closeDialog, formDialog, linkButton, openDialog } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { awaitsNames } from "../parts/names.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { nameIn } from "./proxy-list.mjs";

/**
 * @typedef {import("../desk.mjs").Desk} Desk
 * @typedef {import("#api").Schemas["VoterView"]} Person
 */

const DIALOG = "guests";

/** Those on the list with this number, name, address or id. @param {Desk} desk @param {string} typed @returns {Promise<Person[]>} */
async function peopleNamed(desk, typed) {
  if (awaitsNames(desk)) await desk.codes.need();
  const roll = await wholeRoll(desk);
  const byId = roll.filter((/** @type {Person} */ { id }) => id === typed.trim());
  return byId.length || !typed.trim() ? byId : called(roll, typed);
}

/** Throws Stopped, at the field, if there are more or none. @template T @param {T[]} found @param {string} fieldName */
export function onlyMatch(found, fieldName) {
  if (found.length === 1) return found[0];
  throw new Stopped(t(found.length ? "proxies.refused.AmbiguousMember" : "proxies.refused.UnknownVoter"), fieldName);
}

export class Guests extends Component {
  /** @type {Person[]} */
  #guests = [];
  form = new Form(this.desk, "guest-", this.desk.election.id, { name: "", email: "" }, IN_TAB);

  async load() {
    const { desk } = this;
    const hasGuests = desk.meeting && desk.meeting.presence.members !== desk.election.roll_size;
    this.#guests = hasGuests ? (await wholeRoll(desk)).filter((/** @type {Person} */ { guest }) => guest) : [];
  }

  /** @param {boolean} mayChange */
  view(mayChange) {
    const { desk } = this;
    if (!desk.meeting) return nothing;
    const line = (/** @type {Person} */ guest) => {
      const undo = () => this.#change(() => api.delete(`${desk.meetingPath}/guests/${guest.id}`));
      return html`<li><div>${asWritten(nameIn(desk.codes.file, guest))}</div><span class="tag">${t("agenda.guest")}</span>
        ${mayChange ? html`<span class="tools">${linkButton(t("agenda.guest.undo"), undo)}</span>` : nothing}</li>`;
    };
    return html`${mayChange ? this.#form() : nothing}
      ${this.#guests.length ? html`<ul class="people guests">${this.#guests.map(line)}</ul>` : nothing}`;
  }

  /** Whoever needs a voting code gets it with the list, and is only marked here. */
  #form() {
    const { desk, form } = this;
    const mayAdd = desk.election.way === "mail";
    const content = html`<p>${t("agenda.guest.text")} ${mayAdd ? "" : t("agenda.guest.codes")}</p>
      ${form.field("name", { label: t("agenda.guest.name") })}
      ${mayAdd ? form.field("email", { label: t("agenda.guest.email"), type: "email", hint: t("agenda.guest.email.hint") }) : nothing}
      ${desk.problems()}
      <div class="actions">${button(t("agenda.guest.save"), { kind: "main", type: "submit" })}</div>`;
    const save = async () => (await this.#change(() => this.#add())) && closeDialog(DIALOG);
    const title = t("agenda.guest.add");
    return html`<p>${button(title, { id: "add-guest", onClick: () => openDialog(DIALOG) })}</p>
      ${formDialog({ id: DIALOG, title, content: form.view(content, save) })}`;
  }

  async #add() {
    const { desk } = this;
    const [name, email] = [this.form.text("name"), this.form.text("email")];
    if (!name) throw new Stopped(t("agenda.guest.name.missing"), "guest-name");
    const both = `${name} ${email}`.trim();
    if (email && !(await peopleNamed(desk, both)).length) {
      // A guest gets no vote, and so may share a name or an address with a member who has voted.
      await api.post(`${desk.path}/roll/changes`, { add: [{ name, email, distinct: true }] }).catch((error) => {
        throw error.refusal ? new Stopped(desk.explain(error).text, "guest-email") : error;
      });
    }
    const { id } = onlyMatch(await peopleNamed(desk, both), "guest-name");
    await api.put(`${desk.meetingPath}/guests/${id}`, {}).catch((error) => {
      throw error.refusal === "ProxyGiven" ? new Stopped(t("agenda.guest.gave"), "guest-name") : error;
    });
    this.form.clear();
  }

  /** @param {() => Promise<unknown>} work */
  #change(work) {
    return this.desk.try(async () => {
      await work();
      await this.desk.reload();
      await this.load();
    });
  }
}
