// @ts-check
// A member who cannot come gives her proxy to the named holder, and tells any holder how to vote,
// also one who has yet to accept.

import { answerState, answersIn, answersOn, hasSameSubject, itemFor, itemId, ownText } from "../lib/answer-state.mjs";
import { formRequest, offeredForm } from "../lib/client/directions.mjs";
import { Refused } from "../lib/client/nodes.mjs";
import { voterKey } from "../lib/format/codes.mjs";
import { api } from "../ui/api.mjs";
import { asWritten, button, field, notice } from "../ui/components.mjs";
import { parts, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { namesLine } from "../vote/answers.mjs";
import { isOutgoing, labelOf } from "../vote/proxy.mjs";
import { answerLine, ballotLine } from "./answer-words.mjs";
import {
  adviceNotice,
  answerable,
  applyingAnswer,
  DirectionsForm,
  exclusionNotice,
  loadItems,
} from "./directions-form.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Item } from "../lib/answer-state.mjs"
 * @import { Member, Proxies } from "../vote/proxy.mjs"
 * @typedef {Schemas["ProxyView"] | Schemas["OfferView"]} Mandate What a member's answers are stored with.
 * @typedef {Schemas["OfferedMember"]} Person
 */

/** An offer does not show its holder's id. @param {Person} first @param {Person} second */
const isSamePerson = (first, second) =>
  first.id && second.id ? first.id === second.id : labelOf(first) === labelOf(second);

/** Names a holder within a sentence, where her number would be misread. @param {Person} holder */
const shortLabel = (holder) => holder.name || labelOf(holder);

const STATE_TAGS = { applies: "", advice: "directions.earlier", gone: "directions.gone" };

export class Directing {
  /** @type {Item[]} */
  #items = [];
  /** By member. @type {Map<string, DirectionsForm>} */
  #forms = new Map();
  /** The members whose forms are unfolded. @type {Set<string>} */
  #unfolded = new Set();
  /** By member: the holder for whom her form is. @type {Map<string, Person | undefined>} */
  #holders = new Map();
  /** What the named holder calls herself, if the list has no name for her. */
  #name = "";

  /** @param {Proxies} proxies @param {string} meeting */
  constructor(proxies, meeting) {
    this.proxies = proxies;
    this.meeting = meeting;
  }

  /**
   * Reads the items, but only if they are shown: most phones in a hall need none. Throws Refused, NoAnswer.
   * @param {Schemas["ProxyList"]} list That of this login.
   */
  async load({ proxies, offers }) {
    const hasGiven = proxies.some(({ member }) => this.proxies.owner.members?.some(({ id }) => id === member.id));
    const hasAnswers = proxies.some(({ directed }) => directed);
    if (this.#unfolded.size || hasGiven || hasAnswers || offers.some(isOutgoing)) await this.#loadItems();
  }

  /** Discards unsaved answers whose holder is gone, so that they never reach another. */
  followHolders() {
    for (const { id } of this.proxies.owner.members ?? []) {
      const before = this.#holders.get(id);
      const holder = this.#mandateOf(id)?.holder;
      this.#holders.set(id, holder);
      if (!before || (holder && isSamePerson(before, holder))) continue;
      this.#forms.delete(id);
      this.#unfolded.delete(id);
    }
  }

  /** Unfolds the form of a member who has just named her holder. @param {Member} member */
  askForAnswers({ id }) {
    if (this.#mandateOf(id)) this.#unfolded.add(id);
  }

  /** @param {string} member @returns {Mandate | undefined} */
  #mandateOf(member) {
    return this.proxies.offeredBy(member) ?? this.proxies.givenBy(member);
  }

  async #loadItems() {
    this.#items = await loadItems(this.meeting);
  }

  /** Asks the named holder whether she agrees, or lets her stop. @param {Member} member */
  holderView(member) {
    const { proxies } = this;
    const { namedHolder: naming, busy } = proxies;
    if (naming?.member.id !== member.id) return nothing;
    const path = `/api/meetings/${this.meeting}/proxy-holder/agreement`;
    const needsName = !naming.agreed && !naming.member.name;
    const agree = () =>
      needsName && !naming.member.email && !this.#name.trim()
        ? proxies.refuse("holder-name", t("directions.holder.name.missing"))
        : proxies.act("naming", () => api.post(path, { name: this.#name }), "proxy.accept.refused");
    const nameField = field({
      name: "holder-name",
      label: t("directions.holder.name"),
      value: this.#name,
      autocomplete: "name",
      error: proxies.errorAt("holder-name"),
      onInput: (typed) => (this.#name = typed),
    });
    const decline = () => proxies.act("naming", () => api.delete(path));
    const answers = naming.agreed
      ? button(t("directions.holder.stop"), { kind: "quiet", busy, onClick: decline })
      : html`${button(t("directions.holder.agree"), { kind: "main", busy, onClick: agree })}
          ${button(t("proxy.decline"), { kind: "quiet", busy, onClick: decline })}`;
    return html`<section class="card named-holder">
      ${proxies.whoseLine(member)}
      <p><strong>${t(naming.agreed ? "directions.holder.agreed" : "directions.holder.asked")}</strong></p>
      <p>${t("directions.holder.duty")} ${naming.agreed ? nothing : t("directions.holder.known")}</p>
      ${needsName ? nameField : nothing} ${proxies.problemAt("naming")}
      <div class="actions">${answers}</div>
    </section>`;
  }

  /** Offers the named holder to a member who has given no proxy, and is not in the room. @param {Member} member */
  offerView(member) {
    const { proxies } = this;
    const naming = proxies.namedHolder;
    if (!naming?.agreed || naming.member.id === member.id || proxies.owner.present?.[member.id]) return nothing;
    const holder = { id: naming.member.id, name: shortLabel(naming.member) };
    const name = asWritten(holder.name);
    const title = parts("directions.give", { name });
    /** @param {Event} event */
    const onSubmit = (event) => {
      event.preventDefault();
      return this.#submit(member, () => this.#giveAndSave(member, holder.id));
    };
    const form = () => html`<form novalidate @submit=${onSubmit}>
      <h2>${title}</h2>
      ${proxies.giverLine(member)}
      <p>${t("directions.intro")} ${t("proxy.gave.meeting")}</p>
      ${proxies.exposureNotice(member)} ${this.#form(member).view(this.#items, { member, holder })} ${proxies.problemAt(member.id)}
      <div class="actions">
        ${button(t("proxy.submit"), { kind: "main", type: "submit", busy: proxies.busy })}
        ${button(t("vote.cancel"), { kind: "quiet", onClick: () => this.#fold(member) })}
      </div>
    </form>`;
    const offer = () => html`<h2>${t("directions.absent")}</h2>
      ${proxies.problemAt(member.id)} ${button(html`<span>${title}</span>`, { busy: proxies.busy, onClick: () => this.#unfold(member) })}`;
    const full = () => html`<h2>${t("directions.absent")}</h2><p>${parts("directions.full", { name })}</p>`;
    const content = !naming.has_room ? full : this.#unfolded.has(member.id) ? form : offer;
    return html`<section class="card directing">${content === form ? nothing : proxies.whoseLine(member)} ${content()}</section>`;
  }

  /** Shows what a member has told her holder, and lets her change it. @param {Member} member */
  answersView(member) {
    const { proxies } = this;
    const mandate = this.#mandateOf(member.id);
    if (!mandate) return nothing;
    const form = this.#form(member);
    const parties = { member, holder: { id: mandate.holder.id ?? "", name: shortLabel(mandate.holder) } };
    const isUnfolded = this.#unfolded.has(member.id);
    /** @param {Event} event */
    const onSubmit = (event) => {
      event.preventDefault();
      // Her changes go onto the newest answers, which may be from another device.
      return this.#submit(member, async () => {
        await proxies.load();
        if (this.#forms.get(member.id) === form) await this.#save(member);
      });
    };
    /** @param {Event} event */
    const onToggle = ({ target }) => {
      if (/** @type {HTMLDetailsElement} */ (target).open) this.#unfolded.add(member.id);
      else this.#unfolded.delete(member.id);
      proxies.page.update();
    };
    const isWaiting = !("turn" in mandate);
    const hasAnswers = Boolean(isWaiting ? mandate.directions : mandate.instructions);
    const standing = isWaiting
      ? notice({ kind: "warn", text: parts("directions.waiting", { name: asWritten(parties.holder.name) }) })
      : notice({ kind: "good", text: t("proxy.instructions.saved") });
    return html`
      ${form.isChanged ? notice({ kind: "warn", text: t("directions.unsaved") }) : nothing}
      ${isUnfolded ? nothing : this.#summary(mandate, parties)}
      ${hasAnswers && !form.isChanged ? standing : nothing}
      <details class="instructions" .open=${isUnfolded} @toggle=${onToggle}>
        <summary>${t(hasAnswers ? "directions.change" : "proxy.instructions")}</summary>
        <form novalidate @submit=${onSubmit}>
          <h2 class="unseen">${t("proxy.title")}</h2>
          ${proxies.exposureNotice(member)} ${form.view(this.#items, parties)} ${isUnfolded ? proxies.problemAt(member.id) : nothing}
          ${button(t("proxy.instructions.save"), { kind: "main", type: "submit", busy: proxies.busy })}
        </form>
      </details>
      ${isUnfolded ? nothing : proxies.problemAt(member.id)}`;
  }

  /** Lists a member's answers for her holder. @param {Schemas["ProxyView"]} proxy */
  answersOf({ directions }) {
    const lines = answersIn(directions).map((answer) => {
      const item = itemFor(answer, this.#items);
      const key = STATE_TAGS[answerState([answer], item).state];
      const tag = key ? html` <span class="tag warn">${t(key)}</span>` : nothing;
      const subject = item?.id === itemId(answer) && hasSameSubject(answer, item.text) ? item.text : answer.subject;
      return html`<div><dt>${asWritten(subject)}</dt><dd>${asWritten(answerLine(answer, item?.ballot))}${tag}</dd></div>`;
    });
    return lines.length ? html`<dl class="given-answers">${lines}</dl>` : nothing;
  }

  /** Tells a holder of many proxies which answers no ballot will show her. @param {Schemas["ProxyView"][]} proxies */
  goneNotices(proxies) {
    const goneAnswers = proxies.flatMap((proxy) => this.#goneAnswers(proxy));
    return [...new Set(goneAnswers.map(itemId))].map((id) => {
      const answers = goneAnswers.filter((answer) => itemId(answer) === id);
      const [first] = answers;
      const summary = "motion" in first ? namesLine(answers.map((answer) => answerLine(answer))) : "";
      const text = html`<span class="whose-line">${asWritten(first.subject)}</span>${summary}`;
      return notice({ kind: "warn", title: t("directions.gone.answers", { count: answers.length }), text });
    });
  }

  /** @param {Mandate} mandate */
  #goneAnswers({ directions }) {
    return answersIn(directions).filter(
      (answer) => answerState([answer], itemFor(answer, this.#items)).state === "gone",
    );
  }

  /** @param {Mandate} mandate @param {import("./directions-form.mjs").Parties} parties */
  #summary(mandate, parties) {
    const text = ownText(mandate);
    /** @param {Item} item */
    const line = (item) => {
      const answers = answersOn(item, answersIn(mandate.directions));
      const onBallot = applyingAnswer(item, answers);
      const discretion = parts("directions.free", { name: asWritten(parties.holder.name) });
      return html`<div><dt>${asWritten(item.text)}</dt>
        <dd>${onBallot ? asWritten(ballotLine(item.ballot, onBallot)) : discretion}
          ${adviceNotice(item, answers)} ${exclusionNotice(item, parties)}
          ${item.state === "open" ? html`<span class="hint">${t("directions.open")}</span>` : nothing}</dd></div>`;
    };
    const pending = answerable(this.#items, parties);
    const dropped = this.#goneAnswers(mandate).map(({ subject }) =>
      notice({ kind: "warn", text: parts("directions.dropped", { wording: asWritten(subject) }) }),
    );
    return html`${dropped} ${pending.length ? html`<dl class="given-answers">${pending.map(line)}</dl>` : nothing}
      ${text ? html`<p class="text" dir="auto">${text}</p>` : nothing}`;
  }

  /** @param {Member} member */
  #form({ id }) {
    const form = this.#forms.get(id) ?? new DirectionsForm(this.proxies.page, `instructions-${id}`);
    this.#forms.set(id, form);
    const mandate = this.#mandateOf(id);
    form.stored = { answers: answersIn(mandate?.directions), text: ownText(mandate) };
    return form;
  }

  /** @param {Member} member */
  #unfold({ id }) {
    return this.proxies.tryOn(id, async () => {
      await this.#loadItems();
      this.#unfolded.add(id);
    });
  }

  /** @param {Member} member */
  #fold({ id }) {
    this.#unfolded.delete(id);
    this.proxies.page.update();
  }

  /** Sends a form, or leads to the points that cannot be read. @param {Member} member @param {() => Promise<unknown>} send */
  async #submit(member, send) {
    if (this.#form(member).isReadable) await this.proxies.act(member.id, send);
    else document.querySelector(".directions .error")?.scrollIntoView({ block: "center" });
  }

  /** If only the answers fail, the page shows the proxy as given, with the form still unsaved. @param {Member} member @param {string} holder */
  async #giveAndSave(member, holder) {
    await this.#loadItems(); // An outdated form would leave the holder a free hand.
    if (this.#form(member).forgetOutdated(this.#items)) throw new Refused({ status: 409, refusal: "WordingChanged" });
    await this.proxies.give(member.id, holder);
    await this.proxies.load();
    if (this.#form(member).isEmpty) this.#finish(member);
    else await this.#save(member);
  }

  /** Stores the member's form, and folds it away. @param {Member} member */
  async #save(member) {
    const { proxies } = this;
    const form = this.#form(member);
    const mandate = this.#mandateOf(member.id);
    if (!mandate) return; // It was taken back meanwhile, which the page now shows.
    const { path, body } = await this.#request(mandate, form);
    try {
      await api.put(`${proxies.path}/${path}`, body);
    } catch (error) {
      await proxies.load().catch(() => {}); // The first error is the one to tell.
      form.forgetOutdated(this.#items);
      throw error;
    }
    await proxies.load();
    this.#finish(member);
  }

  /** @param {Mandate} mandate @param {DirectionsForm} form */
  async #request(mandate, form) {
    if (!("turn" in mandate)) return { path: `offers/${mandate.id}/directions`, body: offeredForm(form.directions()) };
    const { letter } = this.proxies.owner;
    const key = letter ? await voterKey(letter.code) : null;
    const { route, body } = await formRequest(this.meeting, mandate, form.directions(), key);
    return { path: `given/${mandate.member.id}/${route}`, body };
  }

  /** @param {Member} member */
  #finish(member) {
    this.#form(member).reset();
    this.#unfolded.delete(member.id);
    this.proxies.page.turn();
  }
}
