// @ts-check
// A member's proxies, in an election or a meeting: giving one's own and taking it back, accepting and declining others.

import { instructionsFor } from "../lib/client/instructions.mjs";
import { base64url, unbase64url } from "../lib/format/bytes.mjs";
import { voterKey } from "../lib/format/codes.mjs";
import { giving, takingBack } from "../lib/format/proxy.mjs";
import { api } from "../ui/api.mjs";
import { asWritten, button, field, notice } from "../ui/components.mjs";
import { has, parts, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { shortId } from "../ui/short-id.mjs";
import { Work } from "../ui/work.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Letter } from "./letter.mjs"
 * @typedef {Work["page"]} Page
 * @typedef {{id: string, key: string | null, guest?: boolean, group?: string | null, name?: string | null,
 *   number?: string | null}} Member
 */

const ID = /^[\w-]{21}[AQgw]$/;

/** More held proxies than this are folded away. */
const FEW = 4;

/** @param {Pick<Member, "name" | "number">} member */
const nameAndNumber = ({ name, number }) => [name, number].filter(Boolean).join(" · ");

/** @param {Schemas["OfferedMember"]} member */
export const labelOf = (member) => nameAndNumber(member) || member.email || (member.id ? shortId(member.id) : "");

/** Tells whether one of the login's own members made this offer. @param {Schemas["OfferView"]} offer */
export const isOutgoing = ({ member }) => Boolean(member.id);

/** A member with a voting code needs it to give this one a proxy. @param {{id: string}} member */
function ownId(member) {
  const id = html`<code translate="no" dir="ltr">${member.id}</code>`;
  return html`<details class="small"><summary>${t("proxy.id.show")}</summary><p class="soft">${parts("proxy.id", { id })}</p></details>`;
}

export class Proxies extends Work {
  /** @type {Omit<Schemas["ProxyList"], "most">} */
  #shown = { election: "", proxies: [], offers: [], named_holder: null, ended_offers: [], exposed: [] };
  /** @type {import("../meeting/directing.mjs").Directing | null} Only in a meeting, and once it is needed. */
  #directing = null;
  /** By member: the holder whom she is naming. @type {Record<string, string>} */
  #typed = {};
  /** By member: instructions that are not saved yet. @type {Record<string, string>} */
  #instructions = {};
  /** The card whose button was pressed last, and how the keys for its refusals begin. */
  #acting = "";
  #words = "proxy.refused";
  /** Ends the wait for a holder's answer. @type {(() => void) | null} */
  #unwatch = null;
  #loads = 0;
  #takenLoad = 0;
  #hasEnded = false;

  /**
   * @param {Page} page
   * @param {string} id Of the election, or of the meeting.
   * @param {{letter: Letter | null, members?: Member[], present?: Record<string, boolean>}} owner Only in a meeting
   *   does it have the last two.
   * @param {() => Promise<unknown>} onChange
   */
  constructor(page, id, owner, onChange) {
    super(page);
    this.path = /** @type {const} */ (`/api/elections/${id}/proxy`);
    this.owner = owner;
    this.onChange = onChange;
  }

  /**
   * With its words.
   * @param {Page} page @param {string} id @param {{letter: Letter | null}} owner
   * @param {() => Promise<unknown>} onChange
   */
  static async open(page, id, owner, onChange) {
    await /** @type {Page & {learn: (area: string) => Promise<unknown>}} */ (page).learn("proxy");
    const proxies = new Proxies(page, id, owner, onChange);
    document.addEventListener("visibilitychange", () => proxies.#lookAgain());
    return proxies;
  }

  /** Throws Refused, NoAnswer. */
  async load() {
    const load = ++this.#loads;
    const shown = await api.get(this.path);
    if (this.owner.members && (shown.named_holder || shown.proxies.length || shown.offers.some(isOutgoing))) {
      const { Directing } = await import("../meeting/directing.mjs");
      this.#directing ??= new Directing(this, shown.election);
      await this.#directing.load(shown);
    }
    if (load < this.#takenLoad) return; // A later request was answered first.
    this.#takenLoad = load;
    this.#take(shown);
  }

  get namedHolder() {
    return this.#shown.named_holder;
  }

  /** Whether this login holds a proxy with answers, whose state follows the agenda. */
  get holdsAnswers() {
    return this.#shown.proxies.some(
      ({ holder, directed }) => directed && this.owner.members?.some(({ id }) => id === holder.id),
    );
  }

  end() {
    this.#hasEnded = true;
    this.#unwatch?.();
  }

  get offerIds() {
    return this.#shown.offers.map(({ id }) => id);
  }

  /** A phone that is taken out again shows what was offered meanwhile. */
  async #lookAgain() {
    if (document.hidden || this.#hasEnded || this.busy || !this.#shown.election || !api.user) return;
    await this.load().catch(() => {}); // What is shown stays.
    this.page.update();
  }

  /** While an own offer waits, the page looks for the holder's answer. @param {Schemas["ProxyList"]} shown */
  #take(shown) {
    this.#shown = shown;
    this.#directing?.followHolders();
    const isWaiting = shown.offers.some(isOutgoing);
    if (isWaiting === Boolean(this.#unwatch)) return;
    this.#unwatch?.();
    this.#unwatch = isWaiting ? this.watch(() => api.get(this.path), this.#hear) : null;
  }

  /** @param {Schemas["ProxyList"]} shown */
  #hear = (shown) => {
    const isAccepted = shown.proxies.length > this.#shown.proxies.length;
    this.#take(shown);
    if (isAccepted) this.try(() => this.#changed());
  };

  /** The proxy that this member gave, if any. @param {string} member */
  givenBy(member) {
    return this.#shown.proxies.find((proxy) => proxy.member.id === member);
  }

  /** Whether this member holds somebody's proxy. @param {{id: string}} member */
  isHolder({ id }) {
    return this.#shown.proxies.some(({ holder }) => holder.id === id);
  }

  /** Who holds this member's proxy, in words; "" if nobody does. @param {string} member */
  holderOf(member) {
    const given = this.givenBy(member);
    return given ? labelOf(given.holder) : "";
  }

  /** The proxy that this member offered, while its holder has not accepted it. @param {string} member */
  offeredBy(member) {
    return this.#shown.offers.find((offer) => offer.member.id === member);
  }

  /** Warns a member whose weight or group would show how her holder votes for her. @param {{id: string}} member */
  exposureNotice({ id }) {
    if (!this.#shown.exposed.includes(id)) return nothing;
    return notice({ kind: "warn", title: t("vote.exposed"), text: t("vote.exposed.few") });
  }

  /** What this own member can do, or has done. @param {Member} member */
  view(member, { inMeeting = false } = {}) {
    const given = this.givenBy(member.id);
    const asked = html`${this.#endedOffer(member)} ${inMeeting ? this.requests(member.id) : nothing}`;
    if (given) return html`${asked} ${this.#given(member, given, inMeeting)}`;
    if (this.offeredBy(member.id)) return asked;
    const requests = html`${asked} ${this.#directing?.holderView(member)}`;
    if (this.isHolder(member) || member.guest)
      return html`${requests} ${this.held([member], { inMeeting })} ${ownId(member)}`;
    return html`${requests} ${this.#directing?.offerView(member)} ${this.#form(member)}`;
  }

  get #hasSeveralVotes() {
    return (this.owner.members?.length ?? 0) > 1 || Boolean(api.link?.sharesMailbox);
  }

  /** Names the member whose card this is, if her address has several. @param {Pick<Member, "name" | "number">} member */
  whoseLine(member) {
    return this.#hasSeveralVotes ? html`<p class="soft">${asWritten(nameAndNumber(member))}</p>` : nothing;
  }

  /** Says whose proxy a form gives, and that it leaves out the other votes of her address. @param {Member} member */
  giverLine(member) {
    const name = nameAndNumber(member);
    return html`${name ? html`<p class="giver">${parts("proxy.giver", { name: asWritten(name) })}</p>` : nothing}
      ${this.#hasSeveralVotes ? notice({ text: t("proxy.giver.others") }) : nothing}`;
  }

  /** Says what has become of this member's last offer, if it was not accepted. @param {Member} member */
  #endedOffer(member) {
    const offer = this.#shown.ended_offers.find(({ voter }) => voter === member.id);
    if (!offer) return nothing;
    const text = html`${this.#hasSeveralVotes ? html`<span class="whose-line">${asWritten(nameAndNumber(member))}</span>` : nothing}
      ${parts(`proxy.ended.${offer.cause}`, { name: asWritten(labelOf(offer.holder) || "–") })}
      ${offer.directed ? t("proxy.ended.answers") : nothing}`;
    return notice({ kind: offer.cause === "withdrawn" ? "info" : "warn", text });
  }

  /** The offers that wait for an answer: from and to this own member, or any. A voting page has them on top. */
  requests(member = "") {
    /** @param {Schemas["OfferedMember"]} member */
    const isOwn = ({ id }) => id && [id, ""].includes(member);
    /** @param {Schemas["OfferView"]} offer */
    const either = (offer) =>
      isOwn(offer.holder)
        ? this.#request(offer)
        : isOwn(offer.member) && !offer.confirmed
          ? this.#offered(offer)
          : nothing;
    return this.#shown.offers.map(either);
  }

  /** Asks the holder to accept those of her proxies whose answers she cannot see yet. */
  confirmedRequests() {
    return this.#shown.offers
      .filter(({ confirmed, holder }) => confirmed && holder.id)
      .map((offer) => this.#request(offer));
  }

  /** @param {Schemas["OfferView"]} offer */
  #request({ id, member: giver, confirmed }) {
    const path = `${this.path}/offers/${id}`;
    const accept = () => this.act(id, () => api.post(path, {}), "proxy.accept.refused");
    const decline = () => this.act(id, () => api.delete(path));
    return html`<section class="card proxy-request">
      <p><strong>${parts("proxy.asks", { name: asWritten(labelOf(giver)) })}</strong></p>
      <p>${t(confirmed ? "proxy.asks.answers" : "proxy.asks.text")}</p>
      ${this.problemAt(id)}
      <div class="actions">
        ${button(t("proxy.accept"), { busy: this.busy, onClick: accept })}
        ${confirmed ? nothing : button(t("proxy.decline"), { kind: "quiet", busy: this.busy, onClick: decline })}
      </div>
    </section>`;
  }

  /** The proxies that these members hold and can still decline. @param {{id: string}[]} members */
  held(members, { inMeeting = false } = {}) {
    /** @param {Schemas["ProxyView"]} proxy */
    const card = (proxy) => {
      const name = asWritten(labelOf(proxy.member));
      const decline = () => this.#end(proxy, `${this.path}/held/${proxy.member.id}`, {});
      return html`<section class="card proxy-held">
        <p>${proxy.present ? parts("proxy.lost.present", { name }) : parts("proxy.holds", { names: name })}</p>
        ${this.#directing?.answersOf(proxy)} ${this.instructionsOf(proxy.member.id)}
        ${this.problemAt(proxy.member.id)}
        ${button(t("proxy.decline.held"), { kind: "quiet", busy: this.busy, onClick: decline })}
      </section>`;
    };
    /** @param {Schemas["ProxyView"]} proxy */
    const isHeld = ({ holder, used }) => members.some(({ id }) => id === holder.id) && (inMeeting || !used);
    const proxies = this.#shown.proxies.filter(isHeld);
    const cards = proxies.map(card);
    if (cards.length <= FEW) return cards;
    return [
      ...(this.#directing?.goneNotices(proxies) ?? []),
      html`<details class="proxies-held"><summary>${t("proxy.held", { count: cards.length })}</summary>${cards}</details>`,
    ];
  }

  /** What this member has written to the holder, apart from her answers. @param {string} member */
  instructionsOf(member) {
    const proxy = this.givenBy(member);
    const text = proxy?.directions?.own_text ?? proxy?.instructions;
    return text
      ? notice({ title: t("proxy.instructions"), text: html`<span class="text" dir="auto">${text}</span>` })
      : nothing;
  }

  /** @param {Schemas["ProxyView"]} proxy */
  #instructing(proxy) {
    const { id } = proxy.member;
    const [name, saved] = [`instructions-${id}`, proxy.instructions ?? ""];
    const value = this.#instructions[id] ?? saved;
    const save = async () => {
      const key = this.owner.letter ? await voterKey(this.owner.letter.code) : null;
      const { query, body } = await instructionsFor(this.#shown.election, proxy, value, key);
      await api.put(`${this.path}/given/${id}/instructions${query}`, body);
      await this.load();
      delete this.#instructions[id];
    };
    /** @param {Event} event */
    const onSubmit = (event) => {
      event.preventDefault();
      return this.tryAt(name, save);
    };
    /** @param {string} typed */
    const onInput = (typed) => {
      this.#instructions[id] = typed;
      this.page.update();
    };
    const about = { label: t("proxy.instructions"), hint: t("proxy.instructions.hint"), lines: true, maxlength: 1000 };
    return html`<details class="instructions"><summary>${t("proxy.instructions")}</summary>
      <form novalidate @submit=${onSubmit}>
        ${this.exposureNotice(proxy.member)}
        ${field({ name, value, ...about, error: this.errorAt(name), onInput })}
        ${saved && !(id in this.#instructions) ? notice({ kind: "good", text: t("proxy.instructions.saved") }) : button(t("proxy.instructions.save"), { type: "submit", busy: this.busy })}
      </form>
    </details>`;
  }

  /** @param {Schemas["OfferView"]} offer */
  #offered({ id, member: giver, holder }) {
    const member = this.owner.members?.find((own) => own.id === giver.id);
    const withdraw = () => this.act(id, () => api.delete(`${this.path}/offers/${id}`));
    return html`<section class="card proxy-offered">
      ${this.whoseLine(giver)}
      <div role="status">
        <p><strong>${parts("proxy.offered", { name: asWritten(labelOf(holder)) })}</strong></p>
        <p>${t("proxy.offered.text")}</p>
      </div>
      ${member ? this.#directing?.answersView(member) : nothing}
      ${this.problemAt(id)}
      <div class="actions">${button(t("proxy.back"), { busy: this.busy, onClick: withdraw })}</div>
    </section>`;
  }

  /** @param {string} card */
  problemAt(card) {
    return this.#acting === card ? this.problems() : nothing;
  }

  /** @param {Member} member @param {Schemas["ProxyView"]} proxy @param {boolean} inMeeting */
  #given(member, proxy, inMeeting) {
    const isGone = proxy.used && !inMeeting;
    const takeBack = () => this.#end(proxy, this.path, { voter: proxy.member.id });
    const back = button(t("proxy.back"), { busy: this.busy, onClick: takeBack });
    const instructions = () =>
      this.#directing?.answersView(member) ?? html`${this.problemAt(member.id)} ${this.#instructing(proxy)}`;
    return html`<section class="card">
      ${this.whoseLine(member)}
      <p><strong>${parts("proxy.gave", { name: asWritten(labelOf(proxy.holder)) })}</strong></p>
      <p>${t(isGone ? "proxy.refused.AlreadyIssued" : inMeeting ? "proxy.gave.meeting" : "proxy.gave.text")}</p>
      ${isGone ? this.problemAt(member.id) : html`${instructions()}<div class="actions">${back}</div>`}
    </section>`;
  }

  /** @param {Member} member */
  #form(member) {
    const name = `holder-${member.id}`;
    /** @param {Event} event */
    const give = (event) => {
      event.preventDefault();
      const typed = (this.#typed[member.id] ?? "").trim();
      if (member.key && !ID.test(typed)) return this.refuse(name, t("proxy.holder.id.needed"));
      this.#acting = "";
      this.#words = "proxy.refused";
      return this.tryAt(name, async () => {
        await this.give(member.id, typed);
        delete this.#typed[member.id];
        await this.#changed();
        this.#directing?.askForAnswers(member);
      });
    };
    const holder = field({
      name,
      label: t(member.key ? "proxy.holder.id" : "proxy.holder"),
      hint: member.key ? "" : t("proxy.holder.hint"),
      value: this.#typed[member.id] ?? "",
      error: this.errorAt(name),
      onInput: (typed) => (this.#typed[member.id] = typed),
    });
    return html`<details class="proxy">
      <summary>${t("proxy.give")}${(this.owner.members?.length ?? 0) > 1 ? html` (${asWritten(nameAndNumber(member))})` : nothing}</summary>
      <form novalidate @submit=${give}>
        ${this.giverLine(member)} ${holder}
        <p>${this.owner.members ? t("proxy.about.answers") : `${t("proxy.about")} ${t("proxy.about.instructions")}`}</p>
        ${button(t("proxy.submit"), { type: "submit", busy: this.busy })}
      </form>
      ${ownId(member)}
    </details>`;
  }

  /**
   * Only a holder who is named by id can be signed for, and then by that id, whatever a node says.
   * @param {string} voter @param {string} holder
   */
  async give(voter, holder) {
    /** @type {Schemas["ProxyTerms"] | null} */
    const terms = this.owner.letter && (await api.post(`${this.path}?check=1`, { voter, holder }));
    const signed = terms ? await this.#signed(giving, voter, holder, terms.turn) : {};
    await api.post(`${this.path}?${new URLSearchParams(signed)}`, { voter, holder });
  }

  /**
   * Takes a proxy back, or declines it.
   * @param {Schemas["ProxyView"]} proxy @param {string} path @param {Record<string, string>} query
   */
  #end({ member, holder, turn }, path, query) {
    return this.act(member.id, async () => {
      const signed = this.owner.letter ? await this.#signed(takingBack, member.id, holder.id, turn) : {};
      await api.delete(`${path}?${new URLSearchParams({ ...query, ...signed })}`);
    });
  }

  /**
   * What the other member has ended or accepted meanwhile is simply shown as it is now.
   * @param {string} card Where a problem is shown. @param {() => Promise<unknown>} work
   */
  act(card, work, words = "proxy.refused") {
    const change = async () => {
      await work().catch((error) => {
        if (!["UnknownProxy", "NotNamedHolder"].includes(error.refusal)) throw error;
      });
      await this.#changed();
    };
    return this.tryOn(card, change, words);
  }

  /** As `try`, with any problem shown on this card. @param {string} card @param {() => Promise<unknown>} work */
  tryOn(card, work, words = "proxy.refused") {
    this.#acting = card;
    this.#words = words;
    return this.try(work);
  }

  /**
   * @param {typeof giving} words @param {string} voter @param {string} holder @param {number} turn
   * @returns {Promise<Record<string, string>>}
   */
  async #signed(words, voter, holder, turn) {
    const message = words(unbase64url(this.#shown.election), unbase64url(voter), unbase64url(holder), turn);
    return {
      signature: base64url(await (await voterKey(/** @type {Letter} */ (this.owner.letter).code)).sign(message)),
    };
  }

  async #changed() {
    await this.load();
    await this.onChange();
  }

  /** @param {{refusal?: string}} error */
  explain(error) {
    const key = `${this.#words}.${error.refusal}`;
    return has(key) ? { field: "", text: t(key) } : super.explain(error);
  }
}
