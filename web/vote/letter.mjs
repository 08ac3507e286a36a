// The way into the booth with a letter. It is loaded only for elections with voting codes, and at the short address.

import { Account } from "../lib/client/account.mjs";
import { partOf } from "../lib/client/store.mjs";
import { api, isSingleFile, shortForm } from "../ui/api.mjs";
import { CodeSignIn, WORDS } from "../ui/code-signin.mjs";
import { asWritten, button, notice } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { offer, offered } from "../ui/provider.mjs";

export { WORDS };

/**
 * @typedef {Pick<import("./booth.mjs").Booth, "page" | "id" | "shown" | "letter" | "problem" | "show" | "try" | "useLetter">} Booth
 *   Or the entrance of a meeting.
 * @typedef {import("../lib/client/store.mjs").Store} Store
 *
 * @typedef {object} Letter What the booth needs of a code that has signed in.
 * @property {string} code
 * @property {string} voter
 * @property {(device: Store) => Store} partOf The page looks there only with the code, so the next at this device sees nothing of it.
 * @property {() => void} putAway This tab needs the code no more.
 */

const HELD = "voting code of ";

/** What this tab holds of the letter while its page is loaded anew: phones do that, and so does the provider's sign-in. */
export function held(id, text) {
  try {
    if (text) sessionStorage.setItem(HELD + id, text);
    else if (text === "") sessionStorage.removeItem(HELD + id);
    return sessionStorage.getItem(HELD + id) ?? "";
  } catch {
    return text ?? "";
  }
}

/** Asks for the code, and with the way "both" for the mailbox after it. It stands where the booth has a `SignIn`. */
export class LetterDoor {
  /** @type {CodeSignIn} */
  #code;
  /** @type {Choice | null} */
  #choice = null;

  /**
   * @param {Booth} booth
   * @param {() => import("../ui/signin.mjs").SignIn} newMail
   * @param {string} given A code or a link that came with the page; "" for none.
   * @param {(id: string, code: string) => unknown} open Turns to another election.
   */
  constructor(booth, newMail, given, open) {
    this.booth = booth;
    this.newMail = newMail;
    this.open = open;
    this.given = held(booth.id, given || undefined);
  }

  /** Asks anew who is there. A code that was right stays, if the mailbox is needed too. */
  startOver() {
    const { booth } = this;
    const { way, fingerprint } = booth.shown ?? {};
    this.mail = this.newMail();
    this.#code = new CodeSignIn(booth.page, (entered) => this.#entered(entered), {
      election: { id: booth.id, fingerprint },
      mail: way === "mail" ? this.mail : undefined,
      account: way === "both" ? new Account(api.nodes) : api,
    });
  }

  /** The mailbox is not enough without a code, or is not that of the code's member. */
  askAgain(problem) {
    this.startOver();
    this.#code.isChosen = true;
    Object.assign(this.booth, { problem, member: "" });
    this.booth.show("welcome");
  }

  /** The definition in the log is not the one that the code was made for. */
  distrust() {
    this.booth.letter = null;
    Object.assign(this.#code, { isChosen: true, isForged: true });
    this.booth.show("welcome");
  }

  /** Goes on with what was `given`. Before the opening that is of no use, and the page says so at once. */
  async enter() {
    const { booth, given } = this;
    if (["draft", "scheduled"].includes(booth.shown?.status)) return booth.show("stopped");
    if (booth.shown?.way === "both" && (await this.#goesToProvidersSite())) return;
    booth.show("welcome");
    if (booth.shown && !(await this.#code.enter(given))) held(booth.id, "");
  }

  /** The provider leads back only to some of the nodes, and what a tab holds for one, another cannot read. */
  async #goesToProvidersSite() {
    await offered;
    const isAway = offer.sites.length && !isSingleFile && !offer.sites.includes(location.origin);
    if (!isAway || !this.given.includes("/")) return false;
    held(this.booth.id, "");
    location.replace(`${offer.sites[0]}/vote/#${this.given}`);
    return true;
  }

  /** @param {import("../ui/code-signin.mjs").Entered} entered */
  async #entered({ code, places, account }) {
    const { booth } = this;
    const { voter } = places.find(({ election }) => election === booth.id);
    const putAway = () => held(booth.id, "");
    const letter = { code, voter, partOf: (device) => partOf(device, `with the code of ${voter}`), putAway };
    held(booth.id, code);
    booth.problem = "";
    // The letter of a first round leads to the second too.
    const votes = booth.shown.status === "open" || booth.shown.state ? [] : await votesOf(account);
    if (!votes.some(isOpen)) return booth.useLetter(letter);
    const go = (id) => (id === booth.id ? booth.try(() => booth.useLetter(letter)) : this.open(id, code));
    this.#choice = { votes, go };
    putAway();
  }

  get #asksMail() {
    return this.booth.letter !== null && this.booth.shown.way === "both";
  }

  get isWaiting() {
    return this.#choice !== null || (this.#asksMail ? this.mail : this.#code).isWaiting;
  }

  get asksAddress() {
    return !this.#asksMail && this.#code.asksAddress;
  }

  view() {
    if (!this.booth.shown) return unreachable();
    if (this.#choice) return html`<h2>${t("code.which")}</h2>${choiceView(this.#choice)}`;
    if (this.#asksMail)
      return html`${this.mail.isWaiting ? nothing : notice({ text: t("code.both.next") })}${this.mail.view()}`;
    return html`${this.booth.shown.way === "both" && !api.link ? html`<p>${t("code.both")}</p>` : nothing}${this.#code.view()}`;
  }
}

/** No node told of the election. This tab holds the code meanwhile. */
const unreachable = () => html`${notice({ kind: "bad", text: t("error.unanswered") })}
  <div class="actions">${button(t("vote.stopped.again"), { kind: "main", onClick: () => location.reload() })}</div>`;

/** The short address of a letter names no election: the code finds it. */
export class ShortAddress {
  /** @type {Choice | null} */
  #choice = null;

  /** @param {(id: string, code: string) => unknown} open */
  constructor(page, open) {
    this.open = open;
    this.code = new CodeSignIn(page, (entered) => this.#entered(entered), { account: new Account(api.nodes) });
  }

  async #entered({ code, places, account }) {
    const votes = await votesOf(account);
    const wanted = votes.some(isOpen) ? votes.filter(isOpen) : votes;
    const ids = new Set(wanted.map(({ id, meeting }) => meeting ?? id));
    if (ids.size > 1) this.#choice = { votes, go: (id) => this.open(id, code) };
    else await this.open([...ids][0] ?? places[0].election, code);
  }

  view() {
    if (this.#choice) return html`<h1>${t("code.which")}</h1>${choiceView(this.#choice)}`;
    return html`<h1>${t("code.title")}</h1>
      <div class="card">${this.code.view()}</div>
      <h2>${t("code.none")}</h2><p>${t("vote.link.text")}</p>`;
  }
}

/** @typedef {{votes: any[], go: (id: string) => unknown}} Choice Among the elections that one code is for. */

const isOpen = ({ status }) => status === "open";

/** The elections of the code with which this account signed in, the open ones first. */
async function votesOf(account) {
  const { elections } = await shortForm("/api/elections?role=voter", "brief=1", account.get);
  return [...elections.filter(isOpen), ...elections.filter((vote) => !isOpen(vote))];
}

/** @param {Choice} choice */
function choiceView({ votes, go }) {
  const state = ({ status }) => t(`vote.stopped.${["scheduled", "cancelled"].includes(status) ? status : "closed"}`);
  const line = (vote, at) => html`<li>
    ${button(asWritten(vote.title), { kind: at ? "plain" : "main", onClick: () => go(vote.id) })}
    ${isOpen(vote) ? nothing : html`<span class="soft">${state(vote)}</span>`}</li>`;
  return html`<ul class="members">${votes.map(line)}</ul>`;
}
