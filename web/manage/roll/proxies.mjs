// Who votes for whom, in an election or a meeting: the cap, the list, and recording one more.

import { takingBack } from "../../lib/format/proxy.mjs";
import { api } from "../../ui/api.mjs";
import { asWritten, button, notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { has, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { shortId } from "../../ui/short-id.mjs";
import { Component } from "../parts/component.mjs";
import { Form } from "../parts/form.mjs";
import { screenTitle } from "../parts/frame.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { lacksNames, openFirst } from "../parts/names.mjs";
import { prompt, Stopped } from "../parts/prompt.mjs";
import { Guests } from "./guests.mjs";
import { NamedHolder } from "./named-holder.mjs";
import { CAP_REFUSALS, saveCap, typedCap } from "./proxy-cap.mjs";
import { ProxyEntry } from "./proxy-entry.mjs";
import { nameIn, signedQuery } from "./proxy-list.mjs";

export class Screen extends Component {
  /** As GET …/proxies answers. */
  #shown;
  #said = "";
  guests = new Guests(this.desk);
  holder = new NamedHolder(this.desk, this.#change.bind(this));
  entry = new ProxyEntry(this.desk, this.#change.bind(this));
  /** @type {Form<Record<string, string>>} */
  capForm = new Form(this.desk, "", `proxy-cap:${this.desk.election.id}`, {}, IN_TAB);

  async load() {
    await Promise.all([this.#reload(), this.guests.load(), this.holder.load()]);
    this.end = this.desk.watch(this.#read, (shown) => (this.#shown = shown));
  }

  #read = () => api.get(`${this.desk.path}/proxies`);

  /** Where a holder is named, paper forms have answers. */
  async #reload() {
    this.#shown = await this.#read();
    if (this.#shown.named_holder && this.#mayChange) await this.entry.loadAnswers();
  }

  get #mayChange() {
    return !this.desk.isObserver && ["draft", "scheduled", "open"].includes(this.desk.election.status);
  }

  view() {
    const { desk } = this;
    const { most, proxies, offers, named_holder: holder } = this.#shown;
    const rule = html`<p>${most ? t("proxies.most", { count: most }) : t("proxies.off")}</p>`;
    return html`
      ${screenTitle(desk, t("stage.proxies"))}
      <p class="lead">${t(desk.election.meeting ? "proxies.why.meeting" : "proxies.why")}</p>
      ${(holder || proxies.length) && lacksNames(desk) ? html`<div class="card">${openFirst(desk, async () => {})}</div>` : nothing}
      ${this.holder.view(this.#shown, this.#mayChange)}
      ${this.#mayChange && desk.election.status === "draft" ? this.#cap() : rule}
      ${this.#said ? notice({ kind: "good", text: this.#said }) : nothing} ${desk.problems()}
      ${this.guests.view(most > 0 && this.#mayChange)}
      ${most && this.#mayChange ? this.entry.view(this.#shown) : nothing}
      ${most ? html`<h2>${t("proxies.count", { count: proxies.length })}</h2>` : nothing}
      <ul class="people" id="proxies">${proxies.map(this.#line)}</ul> ${this.entry.renewalDialog()}
      ${offers.length ? html`<h2>${t("proxies.offers")}</h2><p>${t("proxies.offers.text")}</p><ul class="people">${offers.map(this.#line)}</ul>` : nothing}
    `;
  }

  #cap() {
    const { desk, capForm: form } = this;
    const value = form.values.cap ?? String(this.#shown.most);
    const save = () => {
      const cap = typedCap(value);
      if (cap === null) return desk.refuse("cap", t("proxies.cap.wrong"));
      return this.#change("proxies.saved", () => saveCap(desk, cap).then(() => form.clear()), CAP_REFUSALS);
    };
    const content = html`${form.field("cap", { label: t("proxies.cap"), hint: t("proxies.cap.hint"), inputmode: "numeric", value })}
      ${button(t("proxies.save"), { kind: this.#shown.most || desk.meeting ? "plain" : "main", type: "submit" })}`;
    return html`<div class="card">${form.view(content, save)}</div>`;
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
    const renewal = proxy.by && desk.meeting ? this.entry.renewalLink(proxy) : nothing;
    return html`<li>
      <div><strong>${member}</strong><br /><span class="soft">${t("proxies.through")} ${holder}</span>
        ${desk.election.way === "code" && desk.codes.file ? html`<br /><span class="soft">${t("proxies.id", { id: shortId(proxy.member.id) })}</span>` : nothing}</div>
      ${tags.map((tag) => html`<span class="tag">${t(`proxies.${tag}`)}</span>`)}
      ${isFixed ? nothing : html`<span class="tools">${renewal} ${linkButton(t(proxy.by ? "proxies.remove" : "proxies.confirm"), onClick)}</span>`}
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
      await this.#reload();
      this.#said = t(said);
    });
  }

  async #takeBack({ member, holder, turn, instructed }) {
    if (instructed) {
      const title = t("proxies.remove.of", { name: nameIn(this.desk.codes.file, member) });
      const content = () => html`<p>${t("proxies.remove.text")}</p>`;
      await prompt(this.desk, { title, content, yes: t("proxies.remove") });
    }
    const path = `${this.desk.path}/proxies/${member.id}`;
    await api.delete(path).catch(async (error) => {
      if (error.refusal !== "OrderMissing") throw error;
      await api.delete(path + (await signedQuery(this.desk, takingBack, member.id, holder.id, turn)));
    });
  }
}
