// @ts-check
// The chair appoints tellers, who enter raised hands and paper slips on a page of their own.

import { api } from "../../ui/api.mjs";
import { asWritten, button } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { rowButton } from "./controls.mjs";

/** @typedef {import("#api").Schemas["PersonView"]} Teller */

export class Tellers extends Component {
  /** @type {Teller[]} */
  #tellers = [];
  form = new Form(this.desk, "teller-", this.desk.election.id, { email: "", name: "" }, IN_TAB);
  dialog = new Dialog(this.desk, "tellers");

  async load() {
    this.#tellers = (await api.get(`${this.desk.path}/committee`)).tellers ?? [];
  }

  get label() {
    const count = this.#tellers.length;
    return count ? t("tellers.count", { count }) : t("tellers");
  }

  view() {
    const { desk, form } = this;
    const path = `${desk.meetingPath}/tellers`;
    /** @param {Teller} teller */
    const row = ({ user, email }) => {
      const name = email ?? t("committee.erased");
      const dismiss = () => desk.try(() => api.delete(`${path}/${user}`).then(() => this.load()));
      return html`<li><div>${asWritten(name)}</div>${desk.isObserver ? nothing : rowButton(t("remove"), name, dismiss)}</li>`;
    };
    const appoint = async () => {
      await api.post(path, { email: form.values.email.trim(), name: form.values.name.trim() || undefined });
      form.clear();
      await this.load();
    };
    const fields = html`${form.field("email", { label: t("tellers.email"), type: "email", inputmode: "email" })}
      ${form.field("name", { label: t("tellers.name"), maxlength: 200 })}
      ${button(t("tellers.add"), { kind: "main", type: "submit" })}`;
    const link = new URL(`/teller/#${desk.election.id}`, document.baseURI).href;
    const list = html`<ul class="people">${this.#tellers.map(row)}</ul>
      <p class="addresses">${t("tellers.address")}<br /><a href=${link} target="_blank" translate="no">${link}</a></p>`;
    const content = html`<p class="soft">${t("tellers.about")} ${desk.election.way === "mail" ? "" : t("tellers.file")}</p>
      ${this.#tellers.length ? list : nothing}
      ${desk.isObserver ? nothing : form.view(fields, () => desk.tryAt("teller-email", appoint))}`;
    return this.dialog.view(this.label, content);
  }
}
