// Who holds the keys: invited by name and address, each with what they have done so far.

import { DEFAULT_SCHEME, isNamed, TRUSTEE_SCHEME } from "../lib/scheme/name.mjs";
import { api } from "../ui/api.mjs";
import { ask, button, dialog, field, notice } from "../ui/components.mjs";
import { parts, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { needsEveryTrustee } from "./questions/doubts.mjs";
import { lostKeys } from "./result/giving-up.mjs";
import { isOneServer } from "./servers.mjs";
import { takesTurns } from "./trustee-keys.mjs";

const MOST = 9;

export class Screen {
  #invited = [];
  #needed = 0;
  #isOneServer = false;
  #name = "";
  #email = "";
  #said = "";
  #whyNoShuffling = "";
  #leaving = { name: "", email: "" };

  constructor(desk) {
    this.desk = desk;
  }

  async load() {
    this.#isOneServer = await isOneServer();
    await this.#read();
    this.end = this.desk.watch(this.#ask, (found) => this.#take(found));
  }

  #ask = () => api.get(`${this.desk.path}/trustees`);

  async #read() {
    this.#take(await this.#ask());
    await this.desk.trusteeKeys.load(this.desk.election);
  }

  #take({ invited, keys_needed: needed }) {
    [this.#invited, this.#needed] = [invited, needed];
  }

  view() {
    const { desk } = this;
    const isDraft = desk.election.status === "draft";
    // A second round has the key of the first, and so its trustees.
    const isEditable = isDraft && (this.#progress?.scope ?? desk.election.id) === desk.election.id;
    return html`
      <h1>${t("trustees")}</h1>
      <p class="lead">${t(this.#invited.length && !takesTurns(desk.election) ? "trustees.blind" : "trustees.why")}</p>
      ${isEditable ? this.#shuffling() : nothing} ${isDraft ? nothing : lostKeys(desk.election)}
      ${this.#invited.length ? this.#list(isEditable) : this.#nobody()}
      ${desk.trusteeKeys.waiting(desk.election)} ${this.#isWaiting ? this.#reminding() : nothing}
      ${isDraft ? [desk.trusteeKeys.comparison(desk.election), isEditable ? this.#visits() : nothing] : nothing}
      ${isEditable && this.#invited.length < MOST ? this.#form() : nothing} ${desk.problems()}
      ${isDraft ? html`<div class="actions">${this.#onward()}</div>` : nothing}
      ${this.#withdrawing()}
    `;
  }

  /** For trustees who would only lock the votes, while none of them has a key. */
  #shuffling() {
    const { desk } = this;
    const mayChange = this.#invited.length && this.#invited.every(({ trustee }) => trustee.status === "invited");
    if (!mayChange || takesTurns(desk.election) || (isNamed(desk.election) && !desk.meeting)) return nothing;
    if (this.#whyNoShuffling)
      return notice({ kind: "warn", title: t("trustees.shuffle.not"), text: this.#whyNoShuffling });
    const onClick = () => desk.try(() => this.#settleScheme(true));
    return html`<p>${button(t("trustees.shuffle"), { busy: desk.busy, onClick })}</p>`;
  }

  /** How far a mix-net's trustees are. */
  get #progress() {
    return this.desk.trusteeKeys.of(this.desk.election)?.progress;
  }

  /** Whether there is somebody whom a mail could call. Those without a key are invited again instead. */
  get #isWaiting() {
    const progress = this.#progress;
    return progress ? progress.stage !== "enrol" && progress.waiting_for.length > 0 : this.desk.election.keys_missing;
  }

  /** What the organiser should tell the trustees to expect. */
  #visits() {
    const [count, needed] = [this.#invited.length, this.#needed];
    if (!count || !this.#progress) return nothing;
    const after = this.desk.meeting ? "visits.meeting" : needed > 1 ? "visits.count" : "visits.count.alone";
    return html`<section class="under"><h2>${t("visits")}</h2>
      <p>${t(needed < count ? "visits.rounds" : "visits.once")}</p><p>${t(after, { needed })}</p></section>`;
  }

  /** Nobody is invited: once the vote is open, the servers hold the keys. */
  #nobody() {
    const { trustees } = this.desk.election;
    if (isNamed(this.desk.election))
      return html`<p>${t(this.desk.meeting ? "naming.some_trustees" : "naming.no_trustees")}</p>`;
    if (trustees.some(({ node }) => node)) return html`<p>${t("trustees.nodes")}</p>`;
    if (this.#isOneServer) return notice({ kind: "warn", title: t("trustees.urged"), text: t("trustees.urged.text") });
    return notice({ kind: "warn", title: t("trustees.none"), text: t("trustees.none.text") });
  }

  #reminding() {
    const texts = this.#progress ? "turns" : "trustees";
    const remind = () =>
      this.desk.try(async () => {
        await api.post(`${this.desk.path}/trustees/remind`, {});
        this.#said = t(`${texts}.reminded`);
      });
    const said = this.#said ? notice({ kind: "good", text: this.#said }) : nothing;
    return html`<p>${t(`${texts}.asked`)}</p>${said}
      <div class="actions">${button(t("trustees.remind"), { busy: this.desk.busy, onClick: remind })}</div>`;
  }

  #onward() {
    const label = t(this.#invited.length ? "onward" : "trustees.skip");
    const onClick = async () => {
      const isSettled = await this.desk.try(() => this.#settleScheme());
      if (isSettled) this.desk.go(this.desk.meeting ? "agenda" : "dates");
    };
    return button(label, { busy: this.desk.busy, onClick });
  }

  #list(isDraft) {
    const line = ({ email, trustee }) => html`
      <li>
        <div><strong>${trustee.name}</strong> <span class="soft">${email ?? ""}</span>
          ${trustee.fingerprint && !this.#progress ? html`<span class="print">${t("trustees.print")} <code>${trustee.fingerprint.slice(0, 16)}</code></span>` : nothing}
        </div>
        ${this.#tag(trustee)}
        ${isDraft ? this.#tools(email, trustee) : nothing}
      </li>
    `;
    const needed = parts("trustees.needed", { needed: this.#needed, count: this.#invited.length });
    return html`<ul class="people">${this.#invited.map(line)}</ul>
      ${isDraft && Math.max(this.#invited.length, this.#needed) > 1 ? this.#threshold() : html`<p>${needed}</p>`}
      ${isDraft ? this.#doubt() : nothing}`;
  }

  #tag({ name, status: listed, lost }) {
    // A second round uses the key of the first.
    const status = listed === "invited" && this.#progress?.stage === "ready" ? "enrolled" : listed;
    const tag = (kind, key) => html`<span class="tag ${kind}">${t(key)}</span>`;
    if (lost) return tag("warn", "lost.tag");
    if (status !== "invited" && this.#progress?.waiting_for.includes(name)) return tag("warn", "turns.due");
    return tag(TAGS[status], this.#progress && status === "released" ? "turns.released" : `trustees.${status}`);
  }

  #doubt() {
    if (this.#needed > this.#invited.length) {
      return notice({ kind: "warn", text: t("next.threshold", { needed: this.#needed }) });
    }
    if (needsEveryTrustee(this.#needed, this.#invited.length)) {
      return notice({ kind: "warn", title: t("trustees.all.title"), text: t("trustees.all") });
    }
    return this.#needed === 1 && !this.#progress ? notice({ kind: "warn", text: t("trustees.alone") }) : nothing;
  }

  #tools(email, { name, status }) {
    const again = () => this.desk.try(() => this.#invite(email, name));
    const withdraw = () => {
      this.#leaving = { name, email };
      this.desk.page.update();
      ask("withdraw");
    };
    return html`<span class="tools">
      ${status === "invited" ? button(t("trustees.again"), { kind: "quiet", onClick: again }) : nothing}
      ${button(t("remove"), { kind: "quiet", onClick: withdraw })}</span>`;
  }

  /** How many of them open the ballots. */
  #threshold() {
    const count = this.#invited.length;
    const half = Math.floor(count / 2) + 1;
    const numbers = Array.from({ length: count }, (_, at) => at + 1).slice(this.#progress ? half - 1 : 0);
    const label = (needed) => t("trustees.needed", { needed, count });
    const options = /** @type {[string, string][]} */ (numbers.map((needed) => [String(needed), label(needed)]));
    const onInput = (value) =>
      this.desk.try(async () => {
        this.desk.type({ k: Number(value) === half ? 0 : Number(value) });
        await this.desk.save();
        await this.#read();
      });
    return field({
      name: "k",
      label: t("trustees.k"),
      hint: t(this.#progress ? "trustees.k.majority" : "trustees.k.hint"),
      value: String(this.#needed),
      options: this.#needed > count ? [["", t("voters.choose")], ...options] : options,
      onInput,
    });
  }

  #form() {
    const name = field({
      ...{ name: "name", label: t("trustees.name"), hint: t("trustees.name.hint"), value: this.#name, maxlength: 200 },
      ...{ error: this.desk.errorAt("name"), onInput: (value) => (this.#name = value) },
    });
    const email = field({
      ...{ name: "email", label: t("trustees.email"), value: this.#email, type: "email", inputmode: "email" },
      ...{ error: this.desk.errorAt("email"), onInput: (value) => (this.#email = value) },
    });
    return html`
      <form class="card" novalidate @submit=${(event) => this.#submit(event)}>
        <h2>${t("trustees.invite.title")}</h2>
        <div class="two">${name}${email}</div>
        ${button(t("trustees.invite"), { kind: "main", type: "submit", busy: this.desk.busy })}
      </form>
    `;
  }

  async #submit(event) {
    event.preventDefault();
    if (!this.#name.trim()) return this.desk.refuse("name", t("trustees.name.missing"));
    const done = await this.desk.try(() => this.#invite(this.#email.trim(), this.#name.trim()));
    if (!done) return;
    this.#name = this.#email = "";
    this.desk.page.update();
  }

  async #invite(email, name) {
    const isFirst = !this.#invited.length;
    this.#take(await api.post(`${this.desk.path}/trustees/invite`, { email, name }));
    await this.#settleScheme(isFirst);
  }

  /**
   * The first trustee brings the mix-net, and it goes with the last one. A draft that already has trustees keeps its
   * scheme, and so does one that the mix-net cannot serve, such as one whose ballots are too long. A meeting of named
   * votes gets the mix-net for its secret ones.
   */
  async #settleScheme(isFirst = false) {
    const { desk } = this;
    await desk.reload();
    const [{ scheme, k }, count] = [desk.election, this.#invited.length];
    const gains = isFirst && (scheme === DEFAULT_SCHEME || Boolean(desk.meeting));
    const loses = scheme === TRUSTEE_SCHEME && !count;
    const wanted = gains ? TRUSTEE_SCHEME : loses ? DEFAULT_SCHEME : scheme;
    const isTooFew = wanted === TRUSTEE_SCHEME && k > 0 && 2 * k <= count;
    if (wanted === scheme && !isTooFew) return;
    try {
      const naming = desk.meeting && { named: desk.election.named };
      await api.patch(desk.path, { scheme: wanted, ...naming, ...(isTooFew && { k: 0 }) });
    } catch (error) {
      if (error.refusal !== "BadDefinition") throw error;
      this.#whyNoShuffling = desk.explain(error).text;
    }
    await desk.reload();
    this.#take(await api.get(`${desk.path}/trustees`));
    await desk.trusteeKeys.load(desk.election);
  }

  #withdrawing() {
    const onYes = () =>
      this.desk.try(async () => {
        this.#take(await api.post(`${this.desk.path}/trustees/withdraw`, { email: this.#leaving.email }));
        await this.#settleScheme();
      });
    return dialog({
      ...{ id: "withdraw", title: t("trustees.withdraw", { name: this.#leaving.name }), kind: "danger" },
      ...{ text: t("trustees.withdraw.text"), yes: t("remove"), no: t("cancel"), onYes },
    });
  }
}

const TAGS = { invited: "warn", enrolled: "good", released: "good" };
