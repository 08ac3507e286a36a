// @ts-check
// Where a page keeps its login: in its tab, and on the disk only if its user asks for that.
// A refresh token works once, so tabs with the same login tell each other when they renew or end it.

/**
 * @typedef {import("./account.mjs").Login} Login
 * @typedef {"sessionStorage" | "localStorage"} Place
 * @typedef {{wanted?: boolean, found?: Login, offered?: Login, renewed?: Login, ended?: Login, hasExpired?: boolean}} Message
 */

/** All refresh tokens of one login begin with the same characters. */
const FAMILY = 21;
/** How long other tabs have to answer that they have renewed a login. */
const ANSWER_MS = 600;

/** @param {Place} place @param {string} key @returns {Login | null} */
function read(place, key) {
  try {
    return JSON.parse(window[place].getItem(key) ?? "null");
  } catch {
    return null;
  }
}

/** False if the browser stores nothing. @param {Place} place @param {string} key @param {Login | null} login */
function write(place, key, login) {
  try {
    if (login) window[place].setItem(key, JSON.stringify(login));
    else window[place].removeItem(key);
    return true;
  } catch {
    return false;
  }
}

/** @param {Login | null} [login] */
const familyOf = (login) => (login?.refresh && !login.link ? login.refresh.slice(0, FAMILY) : "");
/** @param {Login | null} [one] @param {Login | null} [other] */
const isSame = (one, other) => familyOf(one) !== "" && familyOf(one) === familyOf(other);

export class LoginStore {
  /** Where the browser stores nothing, a login lasts until the page is left. @type {Login | null} */
  #unstored = null;
  /** The login that another tab ended last. `localStorage` may show it a moment longer. @type {Login | undefined} */
  #ended;
  /** @type {BroadcastChannel | undefined} */
  #channel;
  /** @type {(() => void) | undefined} */
  #onChange;
  /** Whether the login ended, in any tab, because the nodes would not renew it. */
  hasExpired = false;
  /** Wait for it before a renewal: an old refresh token would end the login in all tabs. @type {Promise<unknown>} */
  caughtUp = Promise.resolve();

  /**
   * @param {boolean} needsRole @param {boolean} mayShare Not in a file: other files could read its storage.
   * @param {string} [key] The name of the stored login and of the tabs' channel.
   */
  constructor(needsRole, mayShare, key = "login") {
    this.key = key;
    this.needsRole = needsRole;
    this.mayShare = mayShare;
    try {
      if (mayShare) this.#channel = new BroadcastChannel(key);
    } catch {
      // Then each tab signs in by itself.
    }
    this.#channel?.addEventListener("message", ({ data }) => this.#hear(data));
    this.#catchUp();
  }

  /** A tab hears of no renewal while it shows another site, so each new page asks for what it has missed. */
  #catchUp() {
    const found = this.load();
    if (!(this.#channel && found && familyOf(found))) return;
    this.#channel.postMessage({ found });
    this.caughtUp = new Promise((done) => setTimeout(done, ANSWER_MS));
  }

  #lasting() {
    const login = this.mayShare ? read("localStorage", this.key) : null;
    return isSame(login, this.#ended) ? null : login;
  }

  /** Returns this tab's own login, if the page can use it. */
  #own() {
    const login = this.#unstored ?? read("sessionStorage", this.key);
    return this.needsRole && login?.voting ? null : login;
  }

  /** @returns {Login | null} */
  load() {
    const own = this.#own();
    const lasting = this.#lasting();
    if (own && lasting && isSame(own, lasting)) return lasting.until > own.until ? lasting : own;
    return own ?? (this.needsRole ? lasting : null);
  }

  /** @param {Login | null} login */
  save(login, hasExpired = false) {
    const before = this.load();
    const goesOn = !login || isSame(before, login);
    if (goesOn && this.isLasting) write("localStorage", this.key, login);
    this.#hold(login, hasExpired);
    if (goesOn && familyOf(before))
      this.#channel?.postMessage(login ? { renewed: login } : { ended: before, hasExpired });
    else this.#offer();
  }

  /** @param {Login | null} login */
  #hold(login, hasExpired = false) {
    this.hasExpired = hasExpired;
    this.#unstored = write("sessionStorage", this.key, login) ? null : login;
  }

  /** Whether the login outlives its tabs. */
  get isLasting() {
    return isSame(this.load(), this.#lasting());
  }

  set isLasting(isWanted) {
    if (this.mayShare) write("localStorage", this.key, isWanted ? this.load() : null);
  }

  /** Shares one login with the other tabs that call this. @param {() => void} onChange Another has signed in or out. */
  share(onChange) {
    this.#onChange = onChange;
    if (this.isLasting) this.#hold(this.load());
    this.#channel?.postMessage({ wanted: true });
  }

  /** A login for voting stays in its tab. */
  #offer() {
    const login = this.load();
    if (this.#onChange && familyOf(login) && !login?.voting) this.#channel?.postMessage({ offered: login });
  }

  /** @param {Message} message */
  #hear({ wanted, found, offered, renewed, ended, hasExpired }) {
    const [own, told] = [this.load(), renewed ?? offered];
    if (wanted) this.#offer();
    if (ended) this.#ended = ended;
    if (own && found && isSame(own, found) && own.until > found.until) this.#channel?.postMessage({ renewed: own });
    if (own && told && isSame(own, told) && told.until > own.until) this.#hold(told);
    // `localStorage` may change before or after the offer arrives, so only the tab's own login counts here.
    if (isSame(own, ended) || (offered && !this.#own() && this.#onChange)) {
      this.#hold(offered ?? null, hasExpired);
      this.#onChange?.();
    }
  }
}
