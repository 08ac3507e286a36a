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

/** False if the browser stores nothing. @param {Place} place @param {string} key @param {Login | true | null} value */
function write(place, key, value) {
  try {
    if (value) window[place].setItem(key, JSON.stringify(value));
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
  /** A login that is not in the tab's storage, and so lasts until the page is left. @type {Login | null} */
  #unstored = null;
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
    if (read("localStorage", this.#blockKey(this.load()))) this.#hold(null);
    // Only now: if a page took a later login from the disk, it would show one person and act as another.
    if (needsRole && !this.load()) this.#unstored = this.#lasting();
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
    return this.mayShare ? read("localStorage", this.key) : null;
  }

  /** @returns {Login | null} */
  load() {
    const own = this.#unstored ?? read("sessionStorage", this.key);
    if (!own || (this.needsRole && own.voting)) return null;
    const lasting = this.#lasting();
    return lasting && isSame(own, lasting) && lasting.until > own.until ? lasting : own;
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
    // Other tabs may have begun a new login while this one was away.
    if (hasExpired && this.#onChange) this.#channel?.postMessage({ wanted: true });
  }

  /**
   * Keeps tabs that missed a sign-out from using its login, for as long as the nodes have not ended it.
   * @param {Login} login @param {boolean} isBlocked
   */
  setBlocked(login, isBlocked) {
    if (this.mayShare) write("localStorage", this.#blockKey(login), isBlocked || null);
  }

  /** @param {Login | null} login */
  #blockKey(login) {
    return `${this.key} ended ${familyOf(login)}`;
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
    if (own && found && isSame(own, found) && own.until > found.until) this.#channel?.postMessage({ renewed: own });
    if (own && told && isSame(own, told) && told.until > own.until) this.#hold(told);
    if (isSame(own, ended) || (offered && !own && this.#onChange)) {
      this.#hold(offered ?? null, hasExpired);
      this.#onChange?.();
    }
  }
}
