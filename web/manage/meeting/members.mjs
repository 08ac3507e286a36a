// @ts-check
// Who is in the room: the members, marked as present or gone. A search also offers what is seldom needed.

import { api } from "../../ui/api.mjs";
import { asWritten, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { loadCodeTools } from "../codes/loading.mjs";
import { menu } from "../parts/choices.mjs";
import { awaitsNames, openFirst } from "../parts/names.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { address } from "../parts/route.mjs";
import { MemberList, nameOf } from "../roll/member-list.mjs";
import { nameIn, readProxies } from "../roll/proxy-list.mjs";
import { rowButton } from "./controls.mjs";
import { SubstituteForm } from "./substitute.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["VoterView"]} Member
 */

export class Members {
  /** @type {Member[]} */
  roll = [];
  /** The version of the list that was read, and whether the code file was open then. */
  #version = "";
  /** All who ever came, by their ids. @type {Map<string, Schemas["AttendeeView"]>} */
  #came = new Map();
  /** @type {Schemas["CommitteeProxyList"] | null} */
  proxyList = null;
  #filter = "all";
  /** At the door, marks come faster than their answers. Each waits for the one before. @type {Promise<unknown>} */
  #marking = Promise.resolve();

  /** @param {import("./controls.mjs").Controls} controls */
  constructor(controls) {
    const { desk } = controls;
    this.controls = controls;
    this.desk = desk;
    this.list = new MemberList(desk, "find");
    this.substitute = new SubstituteForm(desk, async (id, name) => {
      this.list.query = name;
      await controls.refresh();
      if (desk.election.way !== "mail") await (await loadCodeTools()).showCode(desk, id, name);
    });
  }

  async load() {
    const { desk } = this;
    const [{ attendance }, list, proxies] = await Promise.all([
      api.get(`${desk.meetingPath}/attendance`),
      api.get(`${desk.path}/roll?limit=1`),
      readProxies(desk),
    ]);
    const version = `${list.version} ${Boolean(desk.codes.file)}`;
    if (version !== this.#version) this.roll = await wholeRoll(desk);
    this.#came = new Map(attendance.map((row) => [row.id, row]));
    this.#version = version;
    this.proxyList = proxies;
  }

  /** @param {{id: string}} member */
  #isPresent = ({ id }) => Boolean(this.#came.get(id)?.present);

  /** @param {string | null} time */
  hasAnybodyStayedSince(time) {
    return [...this.#came.values()].some(({ present, since }) => present && !isLater(since, time));
  }

  view() {
    const { desk, list } = this;
    if (awaitsNames(desk)) return openFirst(desk, this.controls.refresh);
    const onInput = desk.updating((value) => (this.#filter = value));
    const options = menu("chair.show", ["all", "present", "absent"]);
    const filter = field({ name: "wanted", label: t("chair.show"), value: this.#filter, options, onInput });
    /** @param {Member} member */
    const isListed = (member) => this.#filter === "all" || this.#isPresent(member) === (this.#filter === "present");
    const hint = t(desk.election.organiser_key ? "chair.find.codes" : "chair.find.hint");
    return html`<div class="two">${list.searchField(t("chair.find"))}${filter}</div>
      ${this.substitute.view(this.roll)} ${list.rows(this.roll, (member) => this.#row(member), isListed)}
      ${desk.isObserver ? nothing : html`<p class="hint">${hint} ${t("chair.mark.order")}</p>`}`;
  }

  /** Proxies that give their holders no ballot, although the members may have gone home. */
  warnings() {
    const { desk } = this;
    const { proxies = [], offers = [] } = this.proxyList ?? {};
    // Whoever arrived after giving a proxy has come after all, and needs no warning.
    const lingering = proxies
      .filter(({ member, since }) => this.#isPresent(member) && !isLater(this.#came.get(member.id)?.since, since))
      .map(({ member }) => ({ id: member.id, name: nameIn(desk.codes.file, member) }));
    const rows = lingering.map(
      (member) => html`<li><div>${asWritten(member.name)}</div>${this.#mark(member, "gone")}</li>`,
    );
    const title = t("chair.lingering", { count: rows.length });
    const names = offers.map(({ member }) => nameIn(desk.codes.file, member)).join(", ");
    const text = html`${asWritten(names)}<span class="next-line"><a href=${address(desk.election.id, "proxies")}>${t("chair.offers.text")}</a></span>`;
    return [
      rows.length
        ? html`${notice({ kind: "warn", title, text: t("chair.lingering.text") })}<ul class="people">${rows}</ul>`
        : nothing,
      offers.length ? notice({ kind: "warn", title: t("chair.offers", { count: offers.length }), text }) : nothing,
    ];
  }

  /** @param {Member} member */
  #row(member) {
    const { desk } = this;
    const { presence, code_file_lost_at: isFrozen } = /** @type {Schemas["MeetingView"]} */ (desk.meeting);
    const [name, isPresent, came] = [nameOf(member), this.#isPresent(member), this.#came.has(member.id)];
    const proxy = this.proxyList?.proxies.find((given) => given.represented && given.member.id === member.id);
    const state = proxy
      ? t("chair.represented", { name: nameIn(desk.codes.file, proxy.holder) })
      : came && t(isPresent ? "chair.present" : "chair.gone");
    const hasWeight = presence.members_weight !== presence.members || member.weight !== 1;
    const detail = member.guest ? t("agenda.guest") : hasWeight && t("chair.weight", { weight: member.weight });
    const replaceCode = async () => (await loadCodeTools()).offerNewCode(desk, member.id, name);
    const rare = [
      came && this.#mark(member, "never"),
      !isFrozen && member.key && desk.election.organiser_key && rowButton(t("chair.code"), name, replaceCode),
      !isFrozen && !member.guest && rowButton(t("chair.substitute"), name, () => this.substitute.open(member)),
    ];
    return html`<div>${asWritten(name)} ${detail ? html`<span class="soft small">${detail}</span>` : nothing}</div>
      ${state ? html`<span class="tag ${proxy || isPresent ? "good" : ""}">${state}</span>` : nothing}
      <span class="tools">${this.#mark(member, isPresent ? "gone" : "present")}
        ${this.list.query.trim() && !desk.isObserver ? rare.filter(Boolean) : nothing}</span>`;
  }

  /** @param {{id: string}} member @param {"present" | "gone" | "never"} mark */
  #mark(member, mark) {
    const path = `${this.desk.meetingPath}/attendance/${member.id}`;
    const send = () => (mark === "never" ? api.delete(path) : api.put(path, { present: mark === "present" }));
    const onClick = () => (this.#marking = this.#marking.then(() => this.controls.run(send)));
    return this.desk.isObserver ? nothing : rowButton(t(`chair.mark.${mark}`), nameOf(member), onClick);
  }
}

/** @param {string | null | undefined} time @param {string | null} other */
const isLater = (time, other) => Date.parse(time ?? "") > Date.parse(other ?? "");
