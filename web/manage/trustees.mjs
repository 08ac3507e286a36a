// @ts-check
// Who holds the keys: the servers, the organiser alone, or trustees whom she invites.

import { DEFAULT_SCHEME, isNamed, TRUSTEE_SCHEME } from "../lib/scheme/name.mjs";
import { api } from "../ui/api.mjs";
import { button, field, notice } from "../ui/components.mjs";
import { linkButton } from "../ui/controls.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { Component } from "./parts/component.mjs";
import { confirmStep } from "./parts/confirmation.mjs";
import { Form } from "./parts/form.mjs";
import { screenTitle } from "./parts/frame.mjs";
import { IN_TAB } from "./parts/keep.mjs";
import { holdsTheOnlyKey, trusteesWithoutKey } from "./parts/next.mjs";
import { loadOwnKey } from "./parts/scheme.mjs";
import { takesTurns } from "./parts/trustee-keys.mjs";
import { electionNamingField } from "./questions/naming.mjs";
import { lostKeys } from "./result/giving-up.mjs";
import { isOneServer } from "./servers.mjs";
import { OwnKey } from "./simple/own-key.mjs";

/** @typedef {import("#api").Schemas["InvitedView"]} Invited */

const MAX_TRUSTEES = 9;

export class Screen extends Component {
  /** @type {import("#api").Schemas["InvitedList"]} */
  #list = { invited: [], keys_needed: 0 };
  #isOneServer = false;
  /** @type {import("#api").Schemas["RemindedList"] | null} */
  #reminded = null;
  #whyNoShuffling = "";
  /** Whether she has chosen to hold the only key. Until she chooses, the draft decides. @type {boolean | undefined} */
  #isAlone;
  form = new Form(this.desk, "", `trustee:${this.desk.election.id}`, { name: "", email: "" }, IN_TAB);
  ownKey = new OwnKey(this.desk);

  async load() {
    const { desk } = this;
    if (holdsTheOnlyKey(desk.election) && desk.election.status !== "draft") return desk.redirect("results");
    [this.#isOneServer] = await Promise.all([isOneServer(), this.#read(), this.#isDraft && this.ownKey.require()]);
    this.end = desk.watch(this.#ask, (/** @type {any} */ list) => (this.#list = list));
  }

  #ask = () => api.get(`${this.desk.path}/trustees`);

  async #read() {
    await this.desk.reload();
    [this.#list] = await Promise.all([this.#ask(), this.desk.trusteeKeys.load(this.desk.election)]);
  }

  /** Sends a change, and shows what follows from it. @param {() => Promise<unknown>} send */
  #change(send) {
    return this.desk.try(() => send().then(() => this.#read()));
  }

  get #isDraft() {
    return this.desk.election.status === "draft";
  }

  /** A further round has the key of the first, and so its trustees. */
  get #isEditable() {
    const { id } = this.desk.election;
    return this.#isDraft && (this.#progress?.scope ?? id) === id;
  }

  /** How far a mix-net's trustees are. */
  get #progress() {
    return this.desk.trusteeKeys.of(this.desk.election)?.progress;
  }

  get #showsOwnKey() {
    return this.#isAlone ?? holdsTheOnlyKey(this.desk.election);
  }

  view() {
    return this.#showsOwnKey ? this.#ownKey() : this.#trustees();
  }

  #ownKey() {
    const { desk } = this;
    const [own] = this.#list.invited;
    const isMade = own && !trusteesWithoutKey(desk.election);
    const others = html`${own ? this.#link("own.drop", () => this.#askToWithdraw(own)) : nothing}
      ${this.#link(own ? "own.share" : "cancel", () => this.#choose(false))}`;
    const content = html`
      ${isMade ? notice({ kind: "good", title: t("own.only"), text: t("own.made") }) : this.ownKey.view()} ${desk.problems()}
      <div class="actions">
        ${isMade ? this.#onward("main") : button(t("own.make"), { kind: "main", type: "submit" })}
        ${this.#isEditable ? others : nothing}
      </div>`;
    const make = () => this.ownKey.isReady() && this.#change(() => this.#makeOwnKey());
    return html`${screenTitle(this.desk, t("own"))}${this.form.view(content, make)}`;
  }

  #trustees() {
    const { election, meeting, trusteeKeys } = this.desk;
    const count = this.#list.invited.length;
    const mayBeAlone = !meeting && !isNamed(election) && (!count || holdsTheOnlyKey(election));
    const alone = button(t("own.choose"), { onClick: () => this.#choose(true) });
    return html`
      ${screenTitle(this.desk, t("trustees"))}
      <p class="lead">${t(count && !takesTurns(election) ? "trustees.blind" : "trustees.why")}</p>
      ${this.#isDraft ? nothing : lostKeys(election)}
      ${count ? html`<ul class="people card">${this.#list.invited.map((invited) => this.#line(invited))}</ul>` : this.#nobody()}
      ${count ? this.#threshold() : nothing} ${count && this.#isEditable ? this.#advice() : nothing}
      ${trusteeKeys.waiting(election)} ${this.#reminder()} ${this.#isDraft ? trusteeKeys.comparison(election) : nothing}
      ${this.#isEditable && count < MAX_TRUSTEES && (meeting || !isNamed(election)) ? this.#invitation() : nothing}
      ${this.#isDraft ? electionNamingField(this.desk) : nothing} ${this.desk.problems()}
      ${this.#isDraft ? html`<div class="actions">${mayBeAlone ? alone : nothing} ${this.#onward("plain")}</div>` : nothing}
    `;
  }

  /** @param {string} label @param {() => unknown} onClick */
  #link(label, onClick) {
    return linkButton(t(label), onClick);
  }

  /** @param {boolean} isAlone */
  #choose(isAlone) {
    [this.#isAlone, this.desk.problem] = [isAlone, null];
    this.desk.page.turn();
  }

  #nobody() {
    const { election, meeting } = this.desk;
    if (isNamed(election)) return html`<p>${t(meeting ? "naming.some_trustees" : "naming.no_trustees")}</p>`;
    if (!this.#isDraft) return html`<p>${t("trustees.nodes")}</p>`;
    return notice({ kind: "warn", text: t(this.#isOneServer ? "trustees.urged" : "trustees.none") });
  }

  /** @param {Invited} invited */
  #line(invited) {
    const { email, trustee } = invited;
    const print = trustee.fingerprint && !this.#progress ? trustee.fingerprint.slice(0, 16) : "";
    const again = () => this.#invite(email ?? "", trustee.name);
    const tools = html`<span class="tools">${trustee.status === "invited" ? this.#link("trustees.again", again) : nothing}
      ${this.#link("remove", () => this.#askToWithdraw(invited))}</span>`;
    const [kind, label] = this.#standing(trustee);
    return html`<li>
      <div><strong>${trustee.name}</strong> <span class="soft">${email}</span>
        ${print ? html`<span class="print">${t("trustees.print")} <code>${print}</code></span>` : nothing}</div>
      <span class="tag ${kind}">${t(label)}</span> ${this.#isEditable ? tools : nothing}
    </li>`;
  }

  /** @param {Invited["trustee"]} trustee */
  #standing({ name, status, lost }) {
    const progress = this.#progress;
    if (lost) return ["warn", "lost.tag"];
    if (status === "invited" && progress?.stage !== "ready") return ["warn", "trustees.invited"];
    if (progress?.waiting_for.includes(name)) return ["warn", "turns.due"];
    return ["good", status !== "released" ? "trustees.enrolled" : progress ? "turns.released" : "trustees.released"];
  }

  #threshold() {
    const [count, needed] = [this.#list.invited.length, this.#list.keys_needed];
    const label = (/** @type {number} */ needed) => t("trustees.needed", { needed, count });
    if (!this.#isEditable || Math.max(count, needed) === 1) return html`<p>${label(needed)}</p>`;
    const majority = Math.floor(count / 2) + 1;
    /** @type {[string, string][]} */
    const options = needed > count ? [["", t("voters.choose")]] : [];
    for (let k = this.#progress ? majority : 1; k <= count; k++) options.push([String(k), label(k)]);
    const onInput = (/** @type {string} */ k) =>
      this.#change(() => api.patch(this.desk.path, { k: Number(k) === majority ? 0 : Number(k) }));
    const hint = t(this.#progress ? "trustees.k.majority" : "trustees.k.hint");
    return field({ name: "k", label: t("trustees.k"), hint, value: String(needed), options, onInput });
  }

  /** What is risky about these trustees, and what they should expect. */
  #advice() {
    const { election, meeting } = this.desk;
    const { invited, keys_needed: needed } = this.#list;
    const warning = (/** @type {string} */ text, title = "") => notice({ kind: "warn", title, text });
    const mayShuffle = invited.every(({ trustee }) => trustee.status === "invited") && (meeting || !isNamed(election));
    const shuffle = button(t("trustees.shuffle"), { onClick: () => this.#change(() => this.#letShuffle()) });
    const visits = [
      needed < invited.length ? "visits.rounds" : "visits.once",
      meeting ? "visits.meeting" : "visits.count",
    ];
    return [
      needed > invited.length && warning(t("next.threshold", { needed })),
      needed === invited.length && warning(t("trustees.all"), t("trustees.all.title")),
      needed === 1 && invited.length > 1 && warning(t("trustees.alone")),
      this.#whyNoShuffling && warning(this.#whyNoShuffling, t("trustees.shuffle.not")),
      mayShuffle && !takesTurns(election) && !this.#whyNoShuffling && html`<p>${shuffle}</p>`,
      this.#progress && html`<p class="soft">${visits.map((key) => t(key)).join(" ")}</p>`,
    ].filter(Boolean);
  }

  /** For those whom a mail could call. Those without a key are invited again instead. */
  #reminder() {
    const [{ desk }, progress] = [this, this.#progress];
    const isWaiting = progress ? progress.stage !== "enrol" && progress.waiting_for.length : desk.election.keys_missing;
    if (!isWaiting) return nothing;
    const onClick = () => desk.try(async () => (this.#reminded = await api.post(`${desk.path}/trustees/remind`, {})));
    return html`${this.#reminded ? reminderNotice(this.#reminded) : nothing}
      <p>${t("trustees.asked")} ${linkButton(t("trustees.remind"), onClick)}</p>`;
  }

  /** @param {"main" | "plain"} kind */
  #onward(kind) {
    const { desk } = this;
    const onClick = async () => (await desk.try(() => this.#fitTrustees())) && desk.go("summary");
    return button(t(this.#list.invited.length ? "onward" : "trustees.skip"), { kind, onClick });
  }

  #invitation() {
    const { form } = this;
    const fields = html`<div class="card"><h2>${t("trustees.invite.title")}</h2>
      <div class="two">
        ${form.field("name", { label: t("trustees.name"), hint: t("trustees.name.hint"), maxlength: 200 })}
        ${form.field("email", { label: t("trustees.email"), type: "email", inputmode: "email" })}
      </div>
      ${button(t("trustees.invite"), { kind: "main", type: "submit" })}</div>`;
    return form.view(fields, ({ name, email }) => {
      if (!name.trim()) return form.refuse("name", t("trustees.name.missing"));
      this.#isAlone = false; // She may be the first of several.
      this.#invite(email.trim(), name.trim());
    });
  }

  /** Invites a trustee. If the mix-net cannot serve the ballot, it asks first. @param {string} email @param {string} name */
  async #invite(email, name) {
    const { desk, form } = this;
    const invite = async () => {
      await api.post(`${desk.path}/trustees/invite`, { email, name });
      if (form.text("email") === email) form.clear();
      await this.#fitTrustees();
    };
    let obstacle = "";
    /** @param {any} error */
    const noteObstacle = (error) => {
      if (error.field !== "/scheme") throw error;
      obstacle = desk.explain(error).text;
    };
    await this.#change(() => invite().catch(noteObstacle));
    if (!obstacle) return;
    const onYes = () => this.#change(() => api.patch(desk.path, { scheme: DEFAULT_SCHEME }).then(invite));
    const text = `${obstacle} ${t("trustees.blind")}`;
    await confirmStep(desk, { title: t("trustees.shuffle.not"), text, yes: t("trustees.invite"), onYes });
  }

  async #makeOwnKey() {
    await this.ownKey.enrol(await api.patch(this.desk.path, { scheme: TRUSTEE_SCHEME, k: 0 }));
    this.#isAlone = undefined;
  }

  /** @param {Invited} invited */
  #askToWithdraw({ email, trustee }) {
    const { election, path } = this.desk;
    const withdraw = async () => {
      await api.post(`${path}/trustees/withdraw`, { email });
      if (holdsTheOnlyKey(election)) await (await loadOwnKey()).forget(election.id);
      await this.#fitTrustees();
      this.#isAlone &&= undefined;
    };
    const title = this.#showsOwnKey ? t("own.drop.title") : t("trustees.withdraw", { name: trustee.name });
    const text = t(this.#showsOwnKey ? "own.drop.text" : "trustees.withdraw.text");
    confirmStep(this.desk, { title, text, yes: t("remove"), onYes: () => this.#change(withdraw) });
  }

  /** Gives the mix-net to a draft whose trustees do not shuffle. */
  async #letShuffle() {
    const { desk } = this;
    try {
      await api.patch(desk.path, { scheme: TRUSTEE_SCHEME, ...(desk.meeting && { named: desk.election.named }) });
    } catch (/** @type {any} */ error) {
      if (error.refusal !== "BadDefinition") throw error;
      this.#whyNoShuffling = desk.explain(error).text;
    }
    await this.#fitTrustees();
  }

  /** Drops the choices that no longer fit: the mix-net needs trustees, and more than half of them to count. */
  async #fitTrustees() {
    const { desk } = this;
    await desk.reload();
    const { scheme, k, trustees } = desk.election;
    if (scheme !== TRUSTEE_SCHEME) return;
    if (!trustees.length) await api.patch(desk.path, { scheme: null });
    else if (k > 0 && 2 * k <= trustees.length) await api.patch(desk.path, { k: 0 });
  }
}

/** Says who is mailed, and who is not. @param {import("#api").Schemas["RemindedList"]} reminded */
function reminderNotice({ mailed, without_address: missed }) {
  const sent = mailed.length
    ? t("trustees.reminded", { count: mailed.length, names: mailed.join(", ") })
    : t("mail.none");
  if (!missed.length) return notice({ kind: "good", text: sent });
  return notice({ kind: "warn", text: `${sent} ${t("trustees.unreminded", { names: missed.join(", ") })}` });
}
