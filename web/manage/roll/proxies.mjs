// Who votes for whom, in an election or a meeting: the cap, the list, and recording one more.

import { instructionsFor } from "../../lib/client/instructions.mjs";
import { base64url, unbase64url } from "../../lib/format/bytes.mjs";
import { giving, takingBack } from "../../lib/format/proxy.mjs";
import { called } from "../../lists/naming.mjs";
import { api } from "../../ui/api.mjs";
import { asWritten, button, notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { has, plainDigits, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { shortId } from "../../ui/short-id.mjs";
import { lacksNames, openFirst } from "../codes/names.mjs";
import { Stopped } from "../codes/prompt.mjs";
import { Component } from "../component.mjs";
import { IN_TAB } from "../draft/keep.mjs";
import { Form } from "../form.mjs";
import { screenTitle } from "../frame.mjs";
import { Guests, onlyMatch } from "./guests.mjs";
import { nameIn } from "./proxy-list.mjs";

const MOST = 1000;

export class Screen extends Component {
  /** As GET …/proxies answers. */
  #shown;
  #said = "";
  #asksInstructions = false;
  guests = new Guests(this.desk);
  /** @type {Form<Record<string, string>>} */
  form = new Form(
    this.desk,
    "",
    `proxies:${this.desk.election.id}`,
    { member: "", holder: "", instructions: "" },
    IN_TAB,
  );

  async load() {
    this.#shown = await this.#read();
    await this.guests.load();
    this.end = this.desk.watch(this.#read, (shown) => (this.#shown = shown));
  }

  #read = () => api.get(`${this.desk.path}/proxies`);

  get #mayChange() {
    return !this.desk.isObserver && ["draft", "scheduled", "open"].includes(this.desk.election.status);
  }

  view() {
    const { desk } = this;
    const { most, proxies, offers } = this.#shown;
    const rule = html`<p>${most ? t("proxies.most", { count: most }) : t("proxies.off")}</p>`;
    return html`
      ${screenTitle(desk, t("stage.proxies"))}
      <p class="lead">${t(desk.election.meeting ? "proxies.why.meeting" : "proxies.why")}</p>
      ${this.#mayChange && desk.election.status === "draft" ? this.#cap() : rule}
      ${this.#said ? notice({ kind: "good", text: this.#said }) : nothing} ${desk.problems()}
      ${this.guests.view(most > 0 && this.#mayChange)}
      ${most && this.#mayChange ? this.#form() : nothing}
      ${most ? html`<h2>${t("proxies.count", { count: proxies.length })}</h2>` : nothing}
      ${proxies.length && lacksNames(desk) ? openFirst(desk, async () => {}) : nothing}
      <ul class="people">${proxies.map(this.#line)}</ul>
      ${offers.length ? html`<h2>${t("proxies.offers")}</h2><p>${t("proxies.offers.text")}</p><ul class="people">${offers.map(this.#line)}</ul>` : nothing}
    `;
  }

  #cap() {
    const { desk, form } = this;
    const value = form.values.cap ?? String(this.#shown.most);
    const save = () => {
      const typed = plainDigits(value).trim();
      if (!/^\d+$/.test(typed) || Number(typed) > MOST) return desk.refuse("cap", t("proxies.cap.wrong"));
      const patch = async () => desk.take(await api.patch(desk.path, { proxies: Number(typed) }));
      return this.#change("proxies.saved", patch, { ProxyGiven: "proxies.cap.held" });
    };
    const content = html`${form.field("cap", { label: t("proxies.cap"), hint: t("proxies.cap.hint"), inputmode: "numeric", value })}
      ${button(t("proxies.save"), { kind: this.#shown.most ? "plain" : "main", type: "submit", busy: desk.busy })}`;
    return html`<div class="card">${form.view(content, save)}</div>`;
  }

  #form() {
    const { desk, form } = this;
    const record = async () => {
      if (await this.#change("proxies.added", () => this.#record().then(() => form.clear())))
        document.getElementById("member").focus();
    };
    const content = html`<h2>${t("proxies.add.title")}</h2>
      ${form.field("member", { label: t("proxies.member"), hint: t("proxies.named") })} ${form.field("holder", { label: t("proxies.holder") })}
      ${this.#instructions()}
      ${button(t("proxies.add"), { kind: "main", type: "submit", busy: desk.busy })}`;
    return html`<div class="card">${form.view(content, record)}</div>`;
  }

  #instructions() {
    const { desk, form } = this;
    const show = () => {
      this.#asksInstructions = true;
      desk.page.update();
      document.getElementById("instructions").focus();
    };
    if (!this.#asksInstructions && !form.values.instructions)
      return html`<p>${linkButton(t("agenda.instructions"), show)}</p>`;
    const words = { label: t("agenda.instructions.label"), hint: t("agenda.instructions.hint") };
    return form.field("instructions", { ...words, lines: true, maxlength: 1000 });
  }

  /** A proxy that counts, or without `by` one that its holder has not accepted yet. */
  #line = (proxy) => {
    const { desk } = this;
    const [member, holder] = [proxy.member, proxy.holder].map((person) => asWritten(nameIn(desk.codes.file, person)));
    const isFixed = !this.#mayChange || (proxy.used && !desk.election.meeting);
    const confirm = () => api.post(`${desk.path}/proxies`, { member: proxy.member.id, holder: proxy.holder.id });
    const onClick = () =>
      proxy.by ? this.#change("proxies.removed", () => this.#takeBack(proxy)) : this.#change("proxies.added", confirm);
    const tags = [
      ...(proxy.by ? [`by.${proxy.by}`] : []),
      ...["represented", "used", "instructed"].filter((tag) => proxy[tag]),
    ];
    return html`<li>
      <div><strong>${member}</strong><br /><span class="soft">${t("proxies.through")} ${holder}</span>
        ${desk.election.way === "code" && desk.codes.file ? html`<br /><span class="soft">${t("proxies.id", { id: shortId(proxy.member.id) })}</span>` : nothing}</div>
      ${tags.map((tag) => html`<span class="tag">${t(`proxies.${tag}`)}</span>`)}
      ${isFixed ? nothing : html`<span class="tools">${linkButton(t(proxy.by ? "proxies.remove" : "proxies.confirm"), onClick)}</span>`}
    </li>`;
  };

  /** `words`: the keys for refusals that mean something else here. */
  #change(said, work, words = {}) {
    this.#said = "";
    return this.desk.try(async () => {
      await work().catch((error) => {
        const key = words[error.refusal] ?? `proxies.refused.${error.refusal}`;
        throw has(key) ? new Stopped(t(key)) : error;
      });
      [this.#shown, this.#said] = [await this.#read(), t(said)];
    });
  }

  /** Whom the code file signs for is found in that file, and not by a node. */
  async #record() {
    const { desk } = this;
    const path = `${desk.path}/proxies`;
    let named = { member: this.form.text("member"), holder: this.form.text("holder") };
    if (desk.election.way !== "mail") {
      const file = await desk.codes.need();
      named = { member: idIn(file, named.member, "member"), holder: idIn(file, named.holder, "holder") };
    }
    const terms = await api.post(`${path}?check=1`, named);
    const { member, holder } = desk.election.way === "mail" ? { ...terms, member: terms.voter } : named;
    await api.post(path + (terms.signer ? await this.#signed(giving, member, holder, terms.turn) : ""), named);
    if (!this.form.text("instructions")) return;
    const proxy = (await this.#read()).proxies.find((given) => given.member.id === member);
    const key = terms.signer ? await desk.codes.key() : null;
    const { query, body } = await instructionsFor(desk.election.id, proxy, this.form.text("instructions"), key);
    await api.put(`${path}/${member}/instructions${query}`, body);
  }

  async #takeBack({ member, holder, turn }) {
    const path = `${this.desk.path}/proxies/${member.id}`;
    await api.delete(path).catch(async (error) => {
      if (error.refusal !== "OrderMissing") throw error;
      await api.delete(path + (await this.#signed(takingBack, member.id, holder.id, turn)));
    });
  }

  async #signed(words, member, holder, turn) {
    const message = words(...[this.desk.election.id, member, holder].map(unbase64url), turn);
    return `?signature=${base64url(await (await this.desk.codes.key()).sign(message))}`;
  }
}

/** Of the one member of a code file with this number, name, address or id. Throws Stopped, at the field. */
function idIn(file, typed, fieldName) {
  const byId = file.members.filter(({ voter }) => voter === typed.trim());
  return onlyMatch(byId.length ? byId : called(file.members, typed), fieldName).voter;
}
