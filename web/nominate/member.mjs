// @ts-check
// What a member who is signed in sees and does: stand, propose, support, withdraw.

import { api, Refused } from "../ui/api.mjs";
import { ask, asWritten, button, choice, dialog, field, notice } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { Work } from "../ui/work.mjs";
import { nomineeCard, profileFields, profileOf, seeksSupport, stateKey } from "./profile.mjs";
import { keepTyping, keptTyping } from "./typing.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Nomination, Position } from "./profile.mjs"
 * @typedef {Schemas["NominationList"]} List
 */

export class Member extends Work {
  /** @type {List | null} */
  list = null;
  /** Those behind this login. @type {Schemas["MemberView"][]} */
  #members = [];
  #voter = "";
  #typing = keptTyping("");
  #done = "";

  /** @param {Work["page"]} page @param {string} id @param {string} shared The nomination that the link names, or "". */
  constructor(page, id, shared) {
    super(page);
    this.id = id;
    this.shared = shared;
  }

  /** Throws Refused, NoAnswer. */
  async load() {
    this.#members = (await api.get(`/api/nominations/${this.id}/members`)).members;
    const isKnown = this.#members.some(({ id }) => id === this.#voter);
    if (!isKnown) this.#become(this.#members.length === 1 ? this.#members[0].id : "");
    if (this.#voter || !this.#members.length) await this.#read();
  }

  /** @param {string} voter */
  #become(voter) {
    [this.#voter, this.list, this.#typing] = [voter, null, keptTyping(`${this.id}:${voter}`)];
  }

  /** @param {Partial<import("./typing.mjs").Typing>} change */
  #type(change) {
    keepTyping(`${this.id}:${this.#voter}`, Object.assign(this.#typing, change));
    this.page.update();
  }

  async #read() {
    const query = [this.#voter && `voter=${this.#voter}`, this.shared && `shared=${this.shared}`].filter(Boolean);
    this.list = await api.get(`/api/nominations/${this.id}/own?${query.join("&")}`);
  }

  /** @param {"put" | "post" | "delete"} method @param {string} path @param {object} [body] @param {string} [done] */
  async #send(method, path, body = {}, done = "") {
    this.#done = "";
    const isSent = await this.try(async () => {
      await api[method](`/api/nominations/${this.id}/${path}?voter=${this.#voter}`, body);
      await this.#read();
    });
    if (!isSent) return false;
    this.#done = done;
    this.#type({ form: null });
    if (done) this.page.turn();
    return true;
  }

  /** @param {unknown} error */
  explain(error) {
    const isOwn =
      error instanceof Refused && error.refusal === "BadNomination" && this.#typing.form?.kind === "propose";
    return isOwn ? { field: "nominee", text: t("nominate.propose.self") } : super.explain(error);
  }

  view() {
    const { list } = this;
    if (!list) return this.#members.length ? this.#whose() : nothing;
    // Whoever follows a nominee's link sees that nomination first.
    const linked = list.nominations.find(({ id }) => id === this.shared)?.position;
    const { order } = list.call;
    const numbers = [...order.filter((number) => number === linked), ...order.filter((number) => number !== linked)];
    return html`
      ${this.#done ? notice({ kind: "good", text: this.#done }) : nothing} ${this.problems()}
      ${numbers.map((number) => this.#position(list, list.call.positions[number], number))}
    `;
  }

  #whose() {
    const choose = (/** @type {string} */ id) => {
      this.#become(id);
      return this.try(() => this.#read());
    };
    const line = (/** @type {Schemas["MemberView"]} */ { id, name, number, email }) =>
      button(asWritten(name ?? number ?? email), { onClick: () => choose(id) });
    return html`<h2>${t("nominate.whose")}</h2>${this.problems()}<div class="actions">${this.#members.map(line)}</div>`;
  }

  /** @param {List} list @param {Position} position @param {number} number */
  #position(list, position, number) {
    const all = list.nominations.filter((nomination) => nomination.position === number);
    const own = all.find((nomination) => nomination.own);
    const others = all.filter((nomination) => !nomination.own);
    const isUrged = own || all.some(({ id }) => id === this.shared) || list.call.order.length > 1;
    const stand = button(t("nominate.stand"), {
      kind: isUrged ? "plain" : "main",
      onClick: () => this.#open("stand", number),
    });
    // With codes alone the servers know no names, so a proposal could neither reach its nominee nor count as support.
    const propose =
      list.call.way === "code"
        ? nothing
        : button(t("nominate.propose"), { onClick: () => this.#open("propose", number) });
    const asked = others.filter(({ id }) => id === this.shared);
    const cards = (/** @type {Nomination[]} */ some) => some.map((nomination) => this.#other(list, nomination));
    return html`<section class="position">
      <h2>${asWritten(position.title)}</h2>
      ${(position.seats ?? 1) > 1 ? html`<p class="soft">${t("nominate.seats", { number: position.seats ?? 1 })}</p>` : nothing}
      <ul class="nominees">${cards(asked)} ${own ? this.#own(list, own) : nothing}</ul>
      ${list.call.period === "open" ? html`<div class="actions">${own ? nothing : stand}${propose}</div>` : nothing}
      <ul class="nominees">${cards(others.filter((nomination) => !asked.includes(nomination)))}</ul>
    </section>`;
  }

  /** @param {List} list @param {Nomination} nomination */
  #other(list, nomination) {
    const { id, state, supported } = nomination;
    const toggle = button(t(supported ? "nominate.retract" : "nominate.support"), {
      kind: supported ? "quiet" : id === this.shared ? "main" : "plain",
      busy: this.busy,
      onClick: () => this.#send(supported ? "delete" : "put", `own/${id}/support`),
    });
    const mayChange = state === "consented" && list.call.period === "open" && list.call.supporters > 0;
    const key = state === "consented" ? "nominate.state.consented" : stateKey(nomination, list);
    return nomineeCard(
      nomination,
      t(mayChange ? "nominate.state.seeking" : key),
      html`${supported ? html`<p role="status">${t("nominate.supported")}</p>` : nothing}
        ${mayChange ? html`<div class="actions">${toggle}</div>` : nothing}`,
    );
  }

  /** @param {List} list @param {Nomination} nomination */
  #own(list, nomination) {
    const { id, state, position, version } = nomination;
    const { period, status, supporters: needed } = list.call;
    const isProposed = state === "proposed";
    const stands = ["consented", "accepted"].includes(state);
    const editing = isProposed ? "nominate.agree" : state === "withdrawn" ? "nominate.stand" : "nominate.change";
    const leaving = t(isProposed ? "nominate.decline" : "nominate.withdraw");
    const withdraw = () => this.#send("post", `own/${id}/withdrawal`);
    const actions = [
      period === "open" &&
        button(t(editing), { kind: isProposed ? "main" : "plain", onClick: () => this.#open("stand", position) }),
      status === "draft" &&
        (isProposed || stands) &&
        button(leaving, { kind: "quiet", onClick: () => (isProposed ? withdraw() : ask(`leave-${position}`)) }),
      version > 0 &&
        !stands &&
        button(t("nominate.erase"), { kind: "quiet", onClick: () => this.#send("delete", `own/${id}`) }),
    ].filter(Boolean);
    const link = new URL(`/nominate/#${this.id}/for=${id}`, document.baseURI).href;
    const count = t("nominate.supporters", { number: nomination.supporter_count ?? 0, needed });
    const sharing = html`<p>${t("nominate.share")}<br /><a href=${link} dir="ltr">${link}</a></p>`;
    return nomineeCard(
      { ...nomination, name: nomination.name || ownName(list) },
      t(stateKey(nomination, list)),
      html`${isProposed ? html`<p>${t("nominate.proposed")}</p>` : nothing}
        ${needed && state === "consented" ? html`<p><strong>${count}</strong></p>` : nothing}
        ${seeksSupport(nomination, needed) && period === "open" ? sharing : nothing}
        ${actions.length ? html`<div class="actions">${actions}</div>` : nothing}
        ${dialog({ id: `leave-${position}`, title: leaving, text: t("nominate.withdraw.text"), yes: leaving, no: t("nominate.back"), kind: "danger", onYes: withdraw })}`,
    );
  }

  /** @param {"stand" | "propose"} kind @param {number} position */
  #open(kind, position) {
    [this.#done, this.problem] = ["", null];
    this.#type({ form: { kind, position } });
    this.page.turn();
  }

  /** The form that is open, as a screen of its own. */
  formView() {
    const { form } = this.#typing;
    if (!form || !this.list?.call.positions[form.position]) return null;
    const { kind, position } = form;
    const close = () => {
      this.problem = null;
      this.#type({ form: null });
      this.page.turn();
    };
    const { fields, send } = kind === "stand" ? this.#standing(this.list, position) : this.#proposing(position);
    const submit = (/** @type {Event} */ event) => {
      event.preventDefault();
      return send();
    };
    return html`
      <h1>${t(`nominate.${kind}`)}</h1>
      <p class="lead">${asWritten(this.list.call.positions[position].title)}</p>
      <form novalidate @submit=${submit}>
        ${fields} ${this.problems()}
        <div class="actions">
          ${button(t(`nominate.${kind}.send`), { kind: "main", type: "submit", busy: this.busy })}
          ${button(t("nominate.back"), { kind: "quiet", onClick: close })}
        </div>
      </form>
    `;
  }

  /** @param {List} list @param {number} number */
  #standing(list, number) {
    const position = list.call.positions[number];
    const own = list.nominations.find((nomination) => nomination.own && nomination.position === number);
    const changes = this.#typing.profiles[number];
    const name = own?.name || list.member?.name || "";
    const typed = {
      ...profileOf(position, { ...own, name, ...changes }),
      listed: changes?.listed ?? own?.listed ?? false,
    };
    const keep = (/** @type {typeof changes} */ kept) =>
      this.#type({ profiles: { ...this.#typing.profiles, [number]: kept } });
    const onType = (/** @type {typeof changes} */ change) => keep({ ...this.#typing.profiles[number], ...change });
    const listed = choice({
      name: "listed",
      value: "yes",
      type: "checkbox",
      label: t("nominate.listed"),
      checked: typed.listed,
      onChange: (isListed) => onType({ listed: isListed }),
    });
    const fields = html`${profileFields(position, typed, onType, this, list.nominations)} ${list.call.supporters ? html`<div class="field">${listed}</div>` : nothing}
      <p>${t("nominate.consent")}</p>`;
    const send = async () => {
      if (!typed.name.trim()) return this.refuse("name", t("nominate.empty"));
      if (await this.#send("put", "own", { ...typed, position: number }, t("nominate.saved"))) keep({});
    };
    return { fields, send };
  }

  /** @param {number} position */
  #proposing(position) {
    const fields = html`${field({
      name: "nominee",
      label: t("nominate.nominee"),
      hint: t("nominate.nominee.hint"),
      value: this.#typing.nominee,
      maxlength: 200,
      error: this.errorAt("nominee"),
      onInput: (nominee) => this.#type({ nominee }),
    })}`;
    const send = async () => {
      if (!this.#typing.nominee.trim()) return this.refuse("nominee", t("nominate.empty"));
      const proposal = { position, nominee: this.#typing.nominee };
      if (await this.#send("post", "proposals", proposal, t("nominate.propose.done"))) this.#type({ nominee: "" });
    };
    return { fields, send };
  }
}

/** @param {List} list */
const ownName = ({ member }) => member?.name ?? member?.email ?? member?.number ?? t("nominate.you");
