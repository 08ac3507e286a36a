// @ts-check
// The organiser records a proxy from a paper form: member, holder, and what the member tells the holder.

import { giving } from "../../lib/format/proxy.mjs";
import { called } from "../../lists/naming.mjs";
import { api } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { awaitsNames, named } from "../parts/names.mjs";
import { prompt } from "../parts/prompt.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { onlyMatch } from "./guests.mjs";
import { instructHolder } from "./proxy-instructions.mjs";
import { nameIn, signedQuery } from "./proxy-list.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { CodeFile } from "../../lib/client/code-file.mjs"
 * @import { ProxyAnswers } from "./proxy-answers.mjs"
 * @import { Change, ProxyList } from "./proxy-list.mjs"
 */

const NOBODY = { id: "", group: "" };

export class ProxyEntry {
  /** In a meeting, the answers take the place of the instructions, once they are asked for. @type {ProxyAnswers | null} */
  #answers = null;
  #asksInstructions = false;
  /** The proxy that gets a new form. @type {{proxy: Schemas["ProxyView"], answers: ProxyAnswers} | null} */
  #renewal = null;
  /** A member's group decides which motions she answers. @type {Schemas["VoterView"][]} */
  #roll = [];

  /** @param {import("../desk.mjs").Desk} desk @param {Change} change */
  constructor(desk, change) {
    this.desk = desk;
    this.change = change;
    this.dialog = new Dialog(desk, "new-form");
    /** @type {{member: string, holder: string | null, instructions: string}} The holder is null until one is typed. */
    const initial = { member: "", holder: null, instructions: "" };
    this.form = new Form(desk, "", `proxies:${desk.election.id}`, initial, IN_TAB);
  }

  /** Shows the motions in the form. Throws Refused, NoAnswer. */
  async loadAnswers() {
    this.#answers ??= await this.#newAnswers("answers");
  }

  /** @param {string} name */
  async #newAnswers(name) {
    const { ProxyAnswers } = await import("./proxy-answers.mjs");
    const answers = new ProxyAnswers(this.desk, name);
    const [roll] = await Promise.all([wholeRoll(this.desk), answers.load()]);
    this.#roll = roll;
    return answers;
  }

  /** @param {ProxyList} list */
  view(list) {
    const { desk, form } = this;
    const preset = form.values.holder === null ? list.named_holder?.member : undefined;
    const holder = preset ? nameIn(desk.codes.file, preset) : (form.values.holder ?? "");
    const record = async () => {
      const said = this.#answers && !this.#answers.isEmpty ? "proxies.added.answers" : "proxies.added";
      if (await this.change(said, () => this.#record(preset?.id ?? holder.trim())))
        document.getElementById("member")?.focus();
    };
    const content = html`<h2>${t(desk.meeting ? "proxies.add.paper" : "proxies.add.title")}</h2>
      ${form.field("member", { label: t("proxies.member"), hint: t("proxies.named") })}
      ${form.field("holder", { label: t("proxies.holder"), value: holder })}
      ${this.#instructions(preset?.id ?? holder, holder.trim() || t("proxies.answers.holder"))}
      ${button(t("proxies.add"), { kind: "main", type: "submit" })}`;
    return html`<div class="card">${form.view(content, record)}</div>`;
  }

  /** Finds the member who has this id, or is the only one with this number, name or address. @param {string} text */
  #memberCalled(text) {
    const { election, codes } = this.desk;
    const roll = election.way === "code" ? named(this.#roll, codes.file) : this.#roll;
    const byId = roll.filter((/** @type {{id: string}} */ { id }) => id === text);
    const matches = byId.length ? byId : called(roll, text);
    return matches.length === 1 ? matches[0] : NOBODY;
  }

  /** @param {string} holder An id, or what was typed. @param {string} name */
  #instructions(holder, name) {
    const { desk, form } = this;
    if (this.#answers)
      return this.#answers.view(this.#memberCalled(form.text("member")), { id: this.#memberCalled(holder).id, name });
    const show = () => {
      if (desk.meeting)
        return desk.try(() => Promise.all([awaitsNames(desk) && desk.codes.need(), this.loadAnswers()]));
      this.#asksInstructions = true;
      desk.page.update();
      document.getElementById("instructions")?.focus();
    };
    if (!this.#asksInstructions && !form.values.instructions)
      return html`<p>${linkButton(t("agenda.instructions"), show)}</p>`;
    const words = { label: t("agenda.instructions.label"), hint: t("agenda.instructions.hint") };
    return form.field("instructions", { ...words, lines: true, maxlength: 1000 });
  }

  /** Whom the code file signs for is found in that file, and not by a node. @param {string} typedHolder */
  async #record(typedHolder) {
    const { desk, form } = this;
    const path = /** @type {const} */ (`/api/elections/${desk.election.id}/proxies`);
    const hasCodes = desk.election.way !== "mail";
    let pair = { member: form.text("member"), holder: typedHolder };
    if (hasCodes) {
      const file = await desk.codes.need();
      pair = { member: idIn(file, pair.member, "member"), holder: idIn(file, pair.holder, "holder") };
    }
    const terms = /** @type {Schemas["ProxyTerms"]} */ (await api.post(`${path}?check=1`, pair));
    const { member, holder } = hasCodes ? pair : { member: terms.voter, holder: terms.holder ?? "" };
    const replacesAnswers = this.#answers !== null && (await this.#confirmReplacing(member, holder));
    await api.post(path + (terms.signer ? await signedQuery(desk, giving, member, holder, terms.turn) : ""), pair);
    const text = form.text("instructions");
    if (this.#answers ? replacesAnswers || !this.#answers.isEmpty : text) {
      const { proxies } = await api.get(path);
      const proxy = /** @type {Schemas["ProxyView"]} */ (proxies.find((given) => given.member.id === member));
      await (this.#answers ? this.#answers.save(proxy) : instructHolder(desk, proxy, { answers: [], text }));
    }
    form.clear();
    this.#answers?.clear();
  }

  /**
   * Asks before a form replaces what a member has told this holder, and tells whether it does. Throws Stopped.
   * @param {string} member @param {string} holder
   */
  async #confirmReplacing(member, holder) {
    const { desk } = this;
    const { proxies } = await api.get(`/api/elections/${desk.election.id}/proxies`);
    const proxy = proxies.find((given) => given.member.id === member && given.holder.id === holder);
    if (!proxy?.instructed) return false;
    const title = t("proxies.answers.of", { name: nameIn(desk.codes.file, proxy.member) });
    const content = () => html`<p>${t("proxies.answers.replaces")}</p>`;
    await prompt(desk, { title, content, yes: t("proxies.answers.replace") });
    return true;
  }

  /** Draws the link that gives a meeting's proxy a new form. @param {Schemas["ProxyView"]} proxy */
  renewalLink(proxy) {
    const { desk } = this;
    const load = async () => (this.#renewal = { proxy, answers: await this.#newAnswers("new-answers") });
    const open = async () => (await desk.try(load)) && this.dialog.open();
    const label = t("proxies.answers.new");
    return linkButton(label, open, { name: `${label}: ${nameIn(desk.codes.file, proxy.member)}` });
  }

  renewalDialog() {
    if (!this.#renewal) return nothing;
    const { desk, dialog } = this;
    const { proxy, answers } = this.#renewal;
    const holder = { id: proxy.holder.id, name: nameIn(desk.codes.file, proxy.holder) };
    const onClick = async () =>
      (await this.change("proxies.answers.saved", () => answers.save(proxy))) && dialog.close();
    const warning = proxy.instructed ? notice({ kind: "warn", text: t("proxies.answers.replaces") }) : nothing;
    const content = () => html`${warning} ${answers.view(this.#memberCalled(proxy.member.id), holder)}
      <p>${button(t(proxy.instructed ? "proxies.answers.replace" : "proxies.save"), { kind: "main", onClick })}</p>`;
    return dialog.view(t("proxies.answers.of", { name: nameIn(desk.codes.file, proxy.member) }), content);
  }
}

/**
 * Returns the id of the one member of a code file with this number, name, address or id. Throws Stopped, at the field.
 * @param {CodeFile} file @param {string} typed @param {string} fieldName
 */
function idIn(file, typed, fieldName) {
  const byId = file.members.filter(({ voter }) => voter === typed.trim());
  return onlyMatch(byId.length ? byId : called(file.members, typed), fieldName).voter;
}
