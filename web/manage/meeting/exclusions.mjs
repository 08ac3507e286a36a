// @ts-check
// Who may not take part in one vote of a meeting, and why.

import { api } from "../../ui/api.mjs";
import { asWritten, button, notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { annulment } from "../../ui/corrections.mjs";
import { t } from "../../ui/i18n.mjs";
import { keyed } from "../../ui/keyed.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { checkboxes } from "../parts/choices.mjs";
import { Component } from "../parts/component.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { Form } from "../parts/form.mjs";
import { awaitsNames } from "../parts/names.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { MemberList, nameOf } from "../roll/member-list.mjs";
import { byHolder, nameIn, readProxies } from "../roll/proxy-list.mjs";
import { newestSitting } from "./sittings.mjs";
import { VoteQuorum } from "./vote-quorum.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {{form: Form<{members: string[], reason: string}>, list: MemberList, dialog: Dialog}} Entry
 */

export class Exclusions extends Component {
  /** Of all votes. @type {Schemas["ExclusionView"][]} */
  #all = [];
  /** @type {Schemas["ProxyView"][]} */
  #proxies = [];
  /** @type {Schemas["MemberView"] | undefined} */
  #namedHolder;
  /** Read when a form is opened. @type {Schemas["VoterView"][]} */
  #roll = [];
  /** By vote. @type {Record<string, Entry>} */
  #entries = {};
  /** @type {string | undefined} */
  #vote;
  quorum = new VoteQuorum(this.desk);

  /** @param {string} [vote] The one that is about to open. */
  async load(vote) {
    const { exclusions } = await api.get(`${this.desk.meetingPath}/exclusions`);
    if (exclusions.length) await this.#readProxies();
    this.#all = exclusions;
    this.#vote = vote;
    await this.quorum.load(exclusions.find((exclusion) => exclusion.vote === vote)?.vote);
  }

  /** @param {string} vote */
  from(vote) {
    return this.#all.filter((exclusion) => exclusion.vote === vote);
  }

  /** @param {{id: string}} vote One that is not opened yet. */
  view(vote) {
    return html`${this.notices(vote)} ${this.form(vote)}`;
  }

  /** Draws the link to the form. @param {{id: string}} vote */
  form({ id }) {
    return this.desk.isObserver ? nothing : keyed(id, this.#form(id));
  }

  /** Names who is excluded, and who loses a vote by that. @param {{id: string}} vote */
  notices({ id: vote }) {
    const excluded = this.from(vote).map(({ member }) => member.id);
    const lost = this.#lostProxies(excluded, excluded).map(([{ member, holder }, ...others]) =>
      others.length
        ? t("agenda.excluded.givers", { count: others.length + 1, holder: this.#name(holder) })
        : t("agenda.excluded.giver", { name: this.#name(member), holder: this.#name(holder) }),
    );
    return html`${excluded.length ? this.#notice(vote) : nothing}
      ${lost.length ? notice({ kind: "warn", text: lost.join(" ") }) : nothing} ${this.#namedHolderWarning(excluded)}`;
  }

  /** Lists, by holder, the proxies of absent members who are not excluded themselves. @param {string[]} holders @param {string[]} excluded */
  #lostProxies(holders, excluded) {
    const isLost = (/** @type {Schemas["ProxyView"]} */ { member, holder, present }) =>
      holders.includes(holder.id) && !excluded.includes(member.id) && !present;
    return byHolder(this.#proxies.filter(isLost));
  }

  /** Says beforehand whose proxies go with the ticked members. @param {string} vote @param {string[]} ticked */
  #holdersWarning(vote, ticked) {
    const excluded = [...ticked, ...this.from(vote).map(({ member }) => member.id)];
    const sentences = this.#lostProxies(ticked, excluded).map((proxies) =>
      t("agenda.exclude.holder", { holder: this.#name(proxies[0].holder), count: proxies.length }),
    );
    return sentences.length ? notice({ kind: "warn", text: sentences.join(" ") }) : nothing;
  }

  /** Warns while there is still time to name another holder. @param {string[]} excluded */
  #namedHolderWarning(excluded) {
    const holder = this.#namedHolder;
    if (!holder || !excluded.includes(holder.id) || this.desk.meeting?.state !== "planned") return nothing;
    const title = t("proxies.named_holder.excluding", { name: this.#name(holder) });
    return notice({ kind: "warn", title, text: t("proxies.named_holder.excluded.text") });
  }

  /** @param {{id: string}} member */
  #name(member) {
    return nameIn(this.desk.codes.file, member);
  }

  /** Draws all exclusions from a vote as one notice, with each reason once. @param {string} vote */
  #notice(vote) {
    const excluded = this.from(vote);
    const reasons = [...new Set(excluded.map(({ reason }) => reason))];
    /** @param {string} reason */
    const withNames = (reason) =>
      `${this.#names(excluded.filter((exclusion) => exclusion.reason === reason))}: ${reason}`;
    const figures = this.quorum.figures(vote);
    const text = html`${asWritten(reasons.length > 1 ? reasons.map(withNames).join(" · ") : reasons[0])}
      ${excluded.some(({ inherited }) => inherited) ? html`<span class="next-line">${t("agenda.excluded.inherited")}</span>` : nothing}
      ${this.desk.isObserver ? nothing : this.#liftLinks(vote)} ${figures ? html`<span class="next-line">${figures}</span>` : nothing}`;
    return notice({ title: t("agenda.excluded", { name: this.#names(excluded), count: excluded.length }), text });
  }

  /** @param {Schemas["ExclusionView"][]} exclusions */
  #names(exclusions) {
    return exclusions.map(({ member }) => this.#name(member)).join(", ");
  }

  /** @param {string} vote */
  #liftLinks(vote) {
    const excluded = this.from(vote);
    const liftable = excluded.filter(({ inherited }) => !inherited);
    if (!liftable.length) return nothing;
    const label = t("agenda.exclude.lift");
    /** @param {Schemas["ExclusionView"]} exclusion */
    const lifting = (exclusion) => () =>
      this.desk.try(async () => {
        await api.delete(`/api/elections/${vote}/exclusions/${exclusion.member.id}`);
        await this.load(this.#vote);
      });
    if (excluded.length === 1) return linkButton(label, lifting(excluded[0]));
    const links = liftable.map((exclusion, position) => {
      const name = this.#names([exclusion]);
      const link = linkButton(asWritten(name), lifting(exclusion), { name: `${label}: ${name}` });
      return html`${position ? " · " : nothing}${link}`;
    });
    return html`<span class="next-line">${label}: ${links}</span>`;
  }

  /** @param {string} vote */
  #form(vote) {
    const { desk } = this;
    this.#entries[vote] ??= {
      form: new Form(desk, `exclude-${vote}-`, vote, { members: /** @type {string[]} */ ([]), reason: "" }),
      list: new MemberList(desk, `exclude-${vote}-members`),
      dialog: new Dialog(desk, `exclude-${vote}`),
    };
    const { form, list, dialog } = this.#entries[vote];
    const { members: ticked } = form.values;
    /** @param {Schemas["VoterView"]} member */
    const row = (member) =>
      checkboxes("excluded", [[member.id, asWritten(nameOf(member))]], ticked, (members) => form.set({ members }));
    const chosen = this.#roll.filter(({ id }) => ticked.includes(id));
    const content = html`${list.searchField(t("agenda.exclude.who"), t("agenda.exclude.who.hint"))}
      ${list.rows(this.#roll, row, (member) => chosen.includes(member))}
      ${chosen.length && list.query ? html`<p>${t("agenda.sign.excluded")} ${asWritten(chosen.map(nameOf).join(", "))}</p>` : nothing}
      ${this.#holdersWarning(vote, ticked)} ${this.#namedHolderWarning(ticked)}
      ${this.#hasOpenedAmendment(vote) ? notice({ kind: "warn", text: t("agenda.exclude.late") }) : nothing}
      ${form.field("reason", { label: t("agenda.exclude.why"), hint: t("agenda.exclude.why.hint"), maxlength: 1000 })}
      ${desk.meeting && newestSitting(desk.meeting).quorum ? html`<p>${t("agenda.exclude.quorum")}</p>` : nothing}
      ${button(t("agenda.exclude.save"), { kind: "main", type: "submit" })}`;
    const exclude = form.view(content, ({ reason }) => {
      if (!chosen.length) return form.refuse("members", t("agenda.exclude.tick"));
      if (!reason.trim()) return form.refuse("reason", t("agenda.reason.missing"));
      return desk.try(async () => {
        for (const id of chosen.map((member) => member.id).sort())
          await api.put(`/api/elections/${vote}/exclusions/${id}`, { reason });
        form.clear();
        list.query = "";
        dialog.close();
        await this.load(this.#vote);
      });
    });
    const open = () => this.#readRoll().then(() => desk.problem || dialog.open());
    return html`<div class="aside">${linkButton(t("agenda.exclude"), open)}${dialog.view(t("agenda.exclude"), exclude)}</div>`;
  }

  /** @param {string} motion */
  #hasOpenedAmendment(motion) {
    const { meeting } = this.desk;
    const amendments = meeting?.agenda?.items.filter(({ amends }) => amends === motion) ?? [];
    return amendments.some((item) =>
      meeting?.votes.some((vote) => vote.id === item.id && vote.eid && !annulment(vote)),
    );
  }

  async #readRoll() {
    const { desk } = this;
    desk.problem = null;
    if (awaitsNames(desk)) await desk.try(() => desk.codes.need());
    await wholeRoll(desk).then((roll) => (this.#roll = roll), desk.report);
    await this.#readProxies().catch(desk.report);
    desk.page.update();
  }

  async #readProxies() {
    const list = await readProxies(this.desk);
    this.#proxies = list?.proxies ?? [];
    this.#namedHolder = list?.named_holder?.member;
  }
}
