// @ts-check
// The member who holds the proxies of those who cannot come to a meeting: choosing her, her agreement, and the cap.

import { api } from "../../ui/api.mjs";
import { asWritten, button, notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { radioButtons } from "../parts/choices.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { awaitsNames } from "../parts/names.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { MemberList, nameOf } from "./member-list.mjs";
import { CAP_REFUSALS, saveCap, typedCap } from "./proxy-cap.mjs";
import { heldBy, isAtCap, nameIn } from "./proxy-list.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Change, ProxyList } from "./proxy-list.mjs"
 */

/** A cap is called low if the holder can stand for less than this share of the members. */
const LOW_SHARE = 1 / 4;
const SHORT_LIST = 6;
const REFUSALS = { ...CAP_REFUSALS, ProxyChain: "proxies.named_holder.gave" };

export class NamedHolder {
  /** Read when the dialog is opened. @type {Schemas["VoterView"][]} */
  #roll = [];
  /** Those of all votes of the meeting. @type {Schemas["ExclusionView"][]} */
  #exclusions = [];

  /** @param {import("../desk.mjs").Desk} desk @param {Change} change */
  constructor(desk, change) {
    this.desk = desk;
    this.change = change;
    this.dialog = new Dialog(desk, "naming");
    this.members = new MemberList(desk, "naming-member");
    this.form = new Form(desk, "naming-", desk.election.id, { member: "", cap: "" }, IN_TAB);
  }

  async load() {
    if (this.desk.meeting) this.#exclusions = (await api.get(`${this.desk.meetingPath}/exclusions`)).exclusions;
  }

  get #path() {
    return `${this.desk.meetingPath}/proxy-holder`;
  }

  /** @param {ProxyList} list @param {boolean} mayChange */
  view(list, mayChange) {
    const { named_holder: holder } = list;
    if (!this.desk.meeting || !(holder || mayChange)) return nothing;
    const kind = list.most ? "plain" : "main";
    const offer = html`<p>${t("proxies.named_holder.why")}</p>
      ${button(t("proxies.named_holder.choose"), { id: "open-naming", kind, onClick: () => this.#open(list) })}`;
    return html`<section class="card" id="named-holder"><h2>${t(holder ? "proxies.named_holder.title" : "proxies.named_holder")}</h2>
      ${holder ? this.#holderView(list, holder, mayChange) : offer}
      ${this.dialog.view(t("proxies.named_holder.choose"), () => this.#formView(list))}</section>`;
  }

  /** @param {ProxyList} list @param {Schemas["NamedHolderView"]} holder @param {boolean} mayChange */
  #holderView(list, holder, mayChange) {
    const name = nameIn(this.desk.codes.file, holder.member);
    const release = () => this.change("proxies.named_holder.removed", () => api.delete(this.#path));
    const tools = html`<span class="tools">
      ${linkButton(t("proxies.named_holder.change"), () => this.#open(list), { id: "open-naming" })}
      ${linkButton(t("proxies.named_holder.remove"), release)}</span>`;
    const state = t(holder.agreed ? "proxies.named_holder.agreed" : "proxies.named_holder.asked");
    return html`<ul class="people"><li><div><strong>${asWritten(name)}</strong></div>
        <span class="tag ${holder.agreed ? "good" : "warn"}">${state}</span>${mayChange ? tools : nothing}</li></ul>
      ${mayChange ? [this.#exclusionWarning(holder.member, name), this.#nextStep(holder, name), this.#capView(list, holder, name)] : nothing}`;
  }

  /** Names the coming votes from which this member is excluded. @param {{id: string}} holder @param {string} name */
  #exclusionWarning(holder, name) {
    const ids = this.#exclusions.filter(({ member }) => member.id === holder.id).map(({ vote }) => vote);
    const votes = this.desk.meeting?.votes.filter(({ id, status }) => status === "draft" && ids.includes(id)) ?? [];
    if (!votes.length) return nothing;
    const title = t("proxies.named_holder.excluded", { name, votes: votes.map((vote) => vote.title).join(" · ") });
    return notice({ kind: "warn", title, text: t("proxies.named_holder.excluded.text") });
  }

  /** Says how the holder agrees, or what members can do once she has. @param {Schemas["NamedHolderView"]} holder @param {string} name */
  #nextStep({ agreed, is_own: isOwn }, name) {
    if (agreed) return html`<p>${t("proxies.named_holder.ready", { name })}</p>`;
    if (!isOwn) {
      const how = t(
        this.desk.election.way === "code" ? "proxies.named_holder.by_letter" : "proxies.named_holder.by_link",
        { name },
      );
      return html`<p>${t("proxies.named_holder.waits", { name })} ${how}</p>`;
    }
    const onClick = () => this.change("proxies.saved", () => api.post(`${this.#path}/agreement`, {}));
    return html`<p>${t("proxies.named_holder.own")}</p>
      <p>${button(t("proxies.named_holder.agree"), { kind: "main", onClick })}</p>`;
  }

  /** @param {ProxyList} list @param {Schemas["NamedHolderView"]} holder @param {string} name */
  #capView(list, holder, name) {
    const count = list.most;
    const members = this.desk.meeting?.presence.members ?? 0;
    const raise = linkButton(t("proxies.cap.raise"), () => document.getElementById("cap")?.focus());
    if (isAtCap(list))
      return notice({ kind: "warn", text: html`${t("proxies.cap.reached", { name, count })} ${raise}` });
    if (!holder.has_room) return notice({ kind: "warn", text: t("proxies.named_holder.gave") });
    const usage = t("proxies.cap.binds", { name, count, given: heldBy(list, holder.member).length });
    if (count >= members * LOW_SHARE) return html`<p>${usage}</p>`;
    return notice({ kind: "warn", text: html`${usage} ${t("proxies.cap.low", { members })} ${raise}` });
  }

  /** @param {ProxyList} list */
  async #open({ most, named_holder: holder }) {
    const { desk } = this;
    const isRead = await desk.try(async () => {
      if (awaitsNames(desk)) await desk.codes.need();
      this.#roll = await wholeRoll(desk);
      await this.load();
    });
    if (!isRead) return;
    this.form.set({ member: holder?.member.id ?? "", cap: most ? String(most) : "" });
    this.dialog.open();
  }

  /** @param {ProxyList} list */
  #formView(list) {
    const { desk, form, members } = this;
    if (!this.#roll.length)
      return html`<p><a href=${desk.addressOf("voters")}>${t("proxies.named_holder.no_list")}</a></p>`;
    /** @param {Schemas["VoterView"]} member */
    const row = (member) =>
      radioButtons("named", [[member.id, asWritten(nameOf(member))]], form.values.member, (id) =>
        form.set({ member: id }),
      );
    const chosen = this.#roll.find(({ id }) => id === form.values.member);
    // A short list is shown whole, so that nobody has to type.
    const isListed = (/** @type {Schemas["VoterView"]} */ member) =>
      member === chosen || this.#roll.length <= SHORT_LIST;
    const content = html`${members.searchField(t("proxies.named_holder.who"), t("proxies.named_holder.who.hint"))}
      ${members.rows(this.#roll, row, isListed)}
      ${chosen ? this.#exclusionWarning(chosen, nameOf(chosen)) : nothing}
      ${form.field("cap", { label: t("proxies.cap"), hint: t("proxies.named_holder.cap.hint"), inputmode: "numeric" })}
      ${button(t("proxies.named_holder.save"), { kind: "main", type: "submit" })}`;
    return form.view(content, () => this.#save(list, chosen));
  }

  /** @param {ProxyList} list @param {{id: string} | undefined} chosen */
  async #save({ most }, chosen) {
    const { desk, form } = this;
    const cap = typedCap(form.values.cap);
    if (!chosen) return form.refuse("member", t("proxies.named_holder.missing"));
    if (!cap) return form.refuse("cap", t("proxies.named_holder.cap.wrong"));
    const name = async () => {
      if (cap !== most) await saveCap(desk, cap);
      await api.put(this.#path, { member: chosen.id });
    };
    if (!(await this.change("proxies.saved", name, REFUSALS))) return;
    form.clear();
    this.members.query = "";
    this.dialog.close();
  }
}
