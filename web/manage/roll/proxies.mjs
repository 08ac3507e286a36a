// Who votes for whom, in an election or a meeting: the cap, the list, and recording one more.

import { instructionsFor } from "../../lib/client/instructions.mjs";
import { base64url, unbase64url } from "../../lib/format/bytes.mjs";
import { giving, takingBack } from "../../lib/format/proxy.mjs";
import { called } from "../../lists/naming.mjs";
import { api } from "../../ui/api.mjs";
import { asWritten, button, field, notice } from "../../ui/components.mjs";
import { has, plainDigits, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { lacksNames, openFirst } from "../codes/names.mjs";
import { Stopped } from "../codes/prompt.mjs";
import { Guests } from "./guests.mjs";
import { nameIn } from "./proxy-list.mjs";

const MOST = 1000;

export class Screen {
  /** As GET …/proxies answers. */
  #shown;
  #typed = { cap: "", member: "", holder: "", instructions: "" };
  #said = "";

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.guests = new Guests(desk);
  }

  async load() {
    this.#shown = await this.#read();
    await this.guests.load();
    this.#typed.cap = String(this.#shown.most);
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
      <h1>${t("stage.proxies")}</h1>
      <p class="lead">${t(desk.election.meeting ? "proxies.why.meeting" : "proxies.why")}</p>
      ${this.#mayChange && desk.election.status === "draft" ? this.#cap() : rule}
      ${this.#said ? notice({ kind: "good", text: this.#said }) : nothing} ${desk.problems()}
      ${this.guests.view(most > 0 && this.#mayChange)}
      ${most && this.#mayChange ? this.#form() : nothing}
      ${most ? html`<h2>${t("proxies.count", { count: proxies.length })}</h2>` : nothing}
      ${proxies.length && lacksNames(desk) ? openFirst(desk, async () => {}) : nothing}
      <ul class="people">${proxies.map((proxy) => this.#line(proxy))}</ul>
      ${offers.length ? this.#offers(offers) : nothing}
    `;
  }

  #field(name, more = {}) {
    const onInput = (value) => (this.#typed[name] = value);
    const error = this.desk.errorAt(name);
    return field({ name, label: t(`proxies.${name}`), value: this.#typed[name], error, onInput, ...more });
  }

  #cap() {
    const save = (event) => {
      event.preventDefault();
      const typed = plainDigits(this.#typed.cap).trim();
      if (!/^\d+$/.test(typed) || Number(typed) > MOST) return this.desk.refuse("cap", t("proxies.cap.wrong"));
      const patch = async () => this.desk.take(await api.patch(this.desk.path, { proxies: Number(typed) }));
      return this.#change("proxies.saved", patch, { ProxyGiven: "proxies.cap.held" });
    };
    return html`<form novalidate @submit=${save}>
      ${this.#field("cap", { hint: t("proxies.cap.hint"), inputmode: "numeric" })}
      <p>${button(t("proxies.save"), { kind: this.#shown.most ? "plain" : "main", type: "submit", busy: this.desk.busy })}</p>
    </form>`;
  }

  #form() {
    const record = async (event) => {
      event.preventDefault();
      if (!(await this.#change("proxies.added", () => this.#record()))) return;
      Object.assign(this.#typed, { member: "", holder: "", instructions: "" });
      this.desk.page.update();
      document.getElementById("member").focus();
    };
    return html`<form class="card" novalidate @submit=${record}>
      <h2>${t("proxies.add.title")}</h2>
      ${this.#field("member", { hint: t("proxies.named") })} ${this.#field("holder")}
      <details class="rare"><summary>${t("agenda.instructions")}</summary>
        ${this.#field("instructions", { label: t("agenda.instructions.label"), hint: t("agenda.instructions.hint"), lines: true, maxlength: 1000 })}
      </details>
      ${button(t("proxies.add"), { kind: "main", type: "submit", busy: this.desk.busy })}
    </form>`;
  }

  #line(proxy) {
    const { desk } = this;
    const [member, holder] = [proxy.member, proxy.holder].map((one) => asWritten(nameIn(desk.codes.file, one)));
    const isFixed = !this.#mayChange || (proxy.used && !desk.election.meeting);
    const remove = () => this.#change("proxies.removed", () => this.#takeBack(proxy));
    const tags = [
      `by.${proxy.by}`,
      proxy.represented && "represented",
      proxy.used && "used",
      proxy.instructed && "instructed",
    ].filter(Boolean);
    return html`<li>
      <div><strong>${member}</strong><br /><span class="soft">${t("proxies.through")} ${holder}</span></div>
      ${tags.map((tag) => html`<span class="tag">${t(`proxies.${tag}`)}</span>`)}
      ${isFixed ? nothing : html`<span class="tools">${button(t("proxies.remove"), { kind: "quiet", onClick: remove })}</span>`}
    </li>`;
  }

  /** @param {{member: any, holder: any}[]} offers */
  #offers(offers) {
    const line = ({ member, holder }) => {
      const [giver, taker] = [member, holder].map((one) => asWritten(nameIn(this.desk.codes.file, one)));
      const named = { member: member.id, holder: holder.id };
      const onClick = () => this.#change("proxies.added", () => api.post(`${this.desk.path}/proxies`, named));
      return html`<li>
        <div><strong>${giver}</strong><br /><span class="soft">${t("proxies.through")} ${taker}</span></div>
        ${this.#mayChange ? html`<span class="tools">${button(t("proxies.confirm"), { kind: "quiet", onClick })}</span>` : nothing}
      </li>`;
    };
    return html`<h2>${t("proxies.offers")}</h2>
      <p>${t("proxies.offers.text")}</p>
      <ul class="people">${offers.map(line)}</ul>`;
  }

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
    let named = { member: this.#typed.member, holder: this.#typed.holder };
    if (desk.election.way !== "mail") {
      const file = await desk.codes.need();
      named = { member: idIn(file, named.member, "member"), holder: idIn(file, named.holder, "holder") };
    }
    const terms = await api.post(`${path}?check=1`, named);
    const { member, holder } = desk.election.way === "mail" ? { ...terms, member: terms.voter } : named;
    await api.post(path + (terms.signer ? await this.#signed(giving, member, holder, terms.turn) : ""), named);
    if (!this.#typed.instructions.trim()) return;
    const proxy = (await this.#read()).proxies.find((given) => given.member.id === member);
    const key = terms.signer ? await desk.codes.key() : null;
    const { query, body } = await instructionsFor(desk.election.id, proxy, this.#typed.instructions, key);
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
  const found = byId.length ? byId : called(file.members, typed);
  if (found.length === 1) return found[0].voter;
  throw new Stopped(t(found.length ? "proxies.refused.AmbiguousMember" : "proxies.refused.UnknownVoter"), fieldName);
}
