// Whoever is signed in: their tokens, and requests that are never answered from a state older than one they saw.

import { NoAnswer, Refused, send, sendPatiently } from "./nodes.mjs";
import { alone } from "./store.mjs";

/**
 * @typedef {{id: string, email: string, roles: string[]}} User
 * @typedef {{election: string, sharesMailbox?: boolean, isTrustees?: boolean}} PersonalLink
 * @typedef {{access: string, refresh: string, user: User, until: number, voting?: boolean, code?: string, link?: PersonalLink, recoveryCodesLeft?: number}} Login
 *   `until`: when `access` ends, in ms. `voting`: it has none of the roles that its user may have. `code`: the voting code
 *   that signed in, and does so again in the place of a `refresh` token. `link`: a personal link signed in, and
 *   `refresh` is its secret. `recoveryCodesLeft`: it has just begun with a recovery code.
 * @typedef {(path: string, body?: unknown) => Promise<any>} Send A request with JSON in and out.
 */

/**
 * @typedef {object} Keep Where a login outlives its page.
 * @property {() => Login | null} load
 * @property {(login: Login | null, hasExpired?: boolean) => void} save `hasExpired`: it ends without a sign-out.
 * @property {Promise<unknown>} [caughtUp] Other tabs have had time to tell of their renewals.
 * @property {(login: Login, isBlocked: boolean) => void} [setBlocked] Keeps other tabs from using it.
 */

const EARLY_MS = 30_000;

/** @returns {Keep} */
export function memory() {
  let login = null;
  return { load: () => login, save: (newer) => (login = newer) };
}

export class Account {
  #index = 0;
  /** @type {string | undefined} */
  #codeKey;
  /** What the last reset gave in return for its second step. */
  #secondStepPass = "";
  /** Whom the mail with the last code is from. */
  sender = "";
  /** Whether this network has asked for so many codes that they go only to people on a roll or with a role. */
  onlyMembers = false;
  /** Whether the nodes have refused the personal link that was to sign in. */
  hasLinkEnded = false;
  /** Whether it goes on when a restore has lost entries that it saw. Our pages reload instead. */
  followsRollbacks = false;
  /** What mails go by: the `election` that a code is for, and the reader's `language`. @type {() => {election?: string, language?: string}} */
  occasion = () => ({});
  /** Called when the nodes no longer renew the login. @type {(user: User) => void} */
  onEnded = () => {};
  /**
   * Gives a code from the account's authenticator app, or a recovery code, when a request needs one. After a wrong one,
   * it is called with the refusal. An empty answer, or the same again, gives up.
   * @type {(error?: Refused, label?: string) => Promise<string> | string}
   */
  askSecondStep = () => "";

  /**
   * @param {string[]} nodes Their addresses; the first that answers is asked.
   * @param {Keep} keep
   */
  constructor(nodes, keep = memory()) {
    this.nodes = nodes;
    this.keep = keep;
  }

  /** Who is signed in, or null. */
  get user() {
    return this.keep.load()?.user ?? null;
  }

  /** Every answer from now on reflects at least this entry of the log. */
  get seenIndex() {
    return this.#index;
  }

  /** @param {number} index An entry that a node has told of. */
  noteIndex(index) {
    this.#index = Math.max(this.#index, index || 0);
  }

  /** The personal link that this login comes from, or null. */
  get link() {
    return this.keep.load()?.link ?? null;
  }

  /** Signs in with a personal link at the next request, and again whenever the token is old. */
  useLink(election, secret, isTrustees = false) {
    const link = isTrustees ? { election, isTrustees } : { election };
    this.keep.save({ access: "", refresh: secret, user: null, until: 0, voting: true, link });
  }

  /** Drops a login by a personal link, unless it is for this election, and a voter's or a trustee's as wanted. */
  dropOtherLink(election = "", isTrustees = false) {
    const { link } = this;
    if (link && (link.election !== election || Boolean(link.isTrustees) !== isTrustees)) this.keep.save(null);
  }

  /** Of the newest login: with it a credential is asked for, since access tokens travel with every request. */
  get refreshToken() {
    return this.keep.load()?.refresh ?? "";
  }

  /** Has a code mailed to this address. Its challenge, which `enter` wants. */
  askCode(email) {
    return this.#challenge("/api/auth/code", { email, election: this.occasion().election });
  }

  /** As `askCode`, if the password is right. @param {string} email @param {string} password */
  askCodeWithPassword(email, password) {
    return this.#challenge("/api/auth/login", { email, password });
  }

  /** Has a code mailed to this address, if it has an account. Its challenge, which `resetPassword` wants. */
  forgotPassword(email) {
    return this.#challenge("/api/auth/password/forgot", { email });
  }

  /** Mails the same code again. */
  async resend(challenge) {
    await this.#challenge("/api/auth/otp/send", { challenge, election: this.occasion().election });
  }

  /**
   * Signs in with the code that was mailed. Throws Refused (WrongCode, CodeExpired; PasswordNeeded where a role asks for
   * the password too: send it with the same code).
   */
  enter(challenge, code, password = "") {
    return this.#enter(password ? { challenge, code, password } : { challenge, code });
  }

  /** As `enter`, but no password is ever needed, and the login has none of the account's roles. */
  enterToVote(challenge, code) {
    return this.#enter({ challenge, code, voting: true });
  }

  /** Signs in with the ticket and the answer of the organisation's provider. Throws Refused; PasswordNeeded as `enter`. */
  async enterByProvider(returned) {
    return this.#signedIn(await this.#inTurn("/api/auth/provider/finish", returned));
  }

  /**
   * Signs in with a voting code, as `readCode` gives it. Its `places`: {election, voter, used} wherever it is on a roll.
   * Throws Refused (UnknownCode, CodeEnded, CodeOfAnotherElection).
   * @param {string} code
   * @param {string} [election] Where it must be one of them.
   */
  async signInWithCode(code, election) {
    const { signIn } = await import("./voting-code.mjs");
    const { access_token: access, expires_in: seconds, places } = await signIn(this.nodes, code, election);
    const user = { id: places.at(-1).voter, email: "", roles: [] };
    this.keep.save({ access, refresh: "", user, voting: true, code, until: Date.now() + 1000 * seconds - EARLY_MS });
    return { places };
  }

  /** Sets a new password, and ends every login. Throws Refused (WrongCode, CodeExpired, WeakPassword). */
  async resetPassword(challenge, code, password) {
    const answer = await this.#inTurn("/api/auth/password/reset", { challenge, code, password });
    this.#secondStepPass = answer.second_step_pass ?? "";
  }

  async #challenge(path, body) {
    const { challenge, sender, only_members: onlyMembers = false } = await this.#inTurn(path, body);
    Object.assign(this, { sender, onlyMembers });
    return challenge;
  }

  async #enter(proof) {
    const headers = this.#secondStepPass ? { "Second-Step": this.#secondStepPass } : {};
    const tokens = await this.#inTurn("/api/auth/otp/verify", proof, headers);
    this.#secondStepPass = "";
    return this.#signedIn(tokens);
  }

  /** A code works once. With the same key it may be sent again when the answer was lost, but by nobody else. */
  async #inTurn(path, body, more = {}) {
    this.#codeKey ??= crypto.randomUUID();
    const headers = body.code ? { "Idempotency-Key": `${body.challenge}.${this.#codeKey}` } : {};
    return (await this.ask("POST", path, body, { ...headers, ...more })).json();
  }

  /** On a newcomer's own cluster: becomes its first organiser by the link printed there. Throws Refused (LinkUsed). */
  async enterByLink(token, email) {
    return this.#signedIn(await this.post("/api/local/organiser", { token, email }));
  }

  /** Takes the login that the nodes began in place of this one. Other tabs follow, and keep what is typed there. */
  replaceLogin(tokens) {
    this.keep.save(null, true);
    this.#signedIn(tokens);
  }

  /** Ends the login, here and at the nodes. @param {boolean} [comesBack] Its user is about to sign in again. */
  async leave(comesBack = false) {
    const login = this.keep.load();
    this.keep.save(null, comesBack);
    if (!login?.refresh || login.link) return;
    const body = JSON.stringify({ refresh_token: login.refresh });
    const headers = { "Content-Type": "application/json" };
    this.keep.setBlocked?.(login, true);
    await send(this.nodes, "/api/auth/logout", { method: "POST", headers, body });
    this.keep.setBlocked?.(login, false);
  }

  /** @type {<Path extends string>(path: Path) => Promise<import("#api").Answer<Path>>} */
  get = (path) => this.#json("GET", path);
  /** @type {Send} */
  post = (path, body) => this.#json("POST", path, body);
  /** @type {Send} */
  put = (path, body) => this.#json("PUT", path, body);
  /** @type {Send} */
  patch = (path, body) => this.#json("PATCH", path, body);
  /** @type {(path: string) => Promise<any>} */
  delete = (path) => this.#json("DELETE", path);

  async #json(method, path, body) {
    const response = await this.ask(method, path, body);
    return response.json();
  }

  /**
   * One request, with the token where somebody is signed in. Throws Refused, NoAnswer.
   * @param {string} method
   * @param {string} path
   * @param {any} [body] Sent as JSON, or as it is when it is a text.
   * @param {Record<string, string>} [more] Further headers.
   * @param {RequestInit} [options] Such as a `signal` for what takes long.
   */
  async ask(method, path, body, more = {}, options = {}) {
    let code = "";
    for (;;) {
      try {
        return await this.#sendSignedIn(method, path, body, code ? { ...more, "Second-Step": code } : more, options);
      } catch (error) {
        if (!["SecondStepNeeded", "WrongSecondStep"].includes(error.refusal)) throw error;
        const answer = encodeURI((await this.askSecondStep(code ? error : undefined))?.replace(/\s/g, "") ?? "");
        if (!answer || answer === code) throw error;
        code = answer;
        this.#forgetCodesLeft();
      }
    }
  }

  /** Another code may make the sign-in's count of recovery codes untrue. @returns {void} */
  #forgetCodesLeft() {
    const login = this.keep.load();
    if (login?.recoveryCodesLeft !== undefined) this.keep.save({ ...login, recoveryCodesLeft: undefined });
  }

  async #sendSignedIn(method, path, body, more, options) {
    try {
      return await this.#send(method, path, body, more, options);
    } catch (error) {
      if (error.isRollback && this.followsRollbacks) {
        this.#index = 0;
        return this.#sendSignedIn(method, path, body, more, options);
      }
      if (!this.link || !isSignedOut(error)) throw error;
      await this.confirm(); // A personal link outlasts the key that signed its token.
      return this.#send(method, path, body, more, options);
    }
  }

  async #send(method, path, body, more, options) {
    /** @type {Record<string, string>} */
    const headers = { ...more };
    if (body !== undefined) headers["Content-Type"] ??= "application/json";
    // The same key at the next node: what was asked is done once.
    if (method === "POST" || method === "PATCH") headers["Idempotency-Key"] ??= crypto.randomUUID();
    const token = path.startsWith("/api/auth/otp") ? "" : await this.accessToken();
    if (token) headers.Authorization = `Bearer ${token}`;
    const { language } = this.occasion();
    if (language) headers["Accept-Language"] = language;
    if (this.#index) headers["Ledger-Index"] = String(this.#index);
    const content = typeof body === "string" ? body : JSON.stringify(body);
    const response = await sendPatiently(this.nodes, path, { method, headers, body: content, ...options });
    this.noteIndex(Number(response.headers.get("Ledger-Index")));
    return response;
  }

  /** Renewed if it is old; nothing where nobody is signed in. */
  async accessToken() {
    const login = this.keep.load();
    if (!login || login.until > Date.now()) return login?.access;
    await this.keep.caughtUp;
    return alone("login", async () => {
      const newest = this.keep.load(); // Another tab may have been quicker; a refresh token counts once.
      return !newest || newest.until > Date.now() ? newest?.access : await this.#refresh(newest);
    });
  }

  /** Finds out now whether the login has ended, which its access token does not show. Never throws. */
  async confirm() {
    const renew = async () => {
      const login = this.keep.load();
      if (login) await this.#refresh(login);
    };
    await this.keep.caughtUp;
    await alone("login", renew).catch(() => {}); // Without an answer the login stays.
  }

  /** @param {Login} login */
  async #refresh({ refresh, code, link, user }) {
    try {
      if (code) await this.signInWithCode(code);
      else if (link) await this.#signInWithLink(link, refresh);
      else this.#signedIn(await this.#postWithoutToken("/api/auth/refresh", { refresh_token: refresh }));
    } catch (error) {
      if (error instanceof NoAnswer) throw error;
      this.keep.save(null, true);
      this.hasLinkEnded = Boolean(link);
      this.onEnded(user);
    }
    return this.keep.load()?.access;
  }

  /** @type {Send} */
  async #postWithoutToken(path, body) {
    const request = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
    return (await sendPatiently(this.nodes, path, request)).json();
  }

  async #signInWithLink({ election, isTrustees = false }, secret) {
    const {
      access_token: access,
      expires_in: seconds,
      voter,
      user: id = voter,
      email,
      shares_mailbox: sharesMailbox,
    } = await this.#postWithoutToken(`/api/auth/${isTrustees ? "trustee" : "personal"}-link`, { election, secret });
    const [user, until] = [{ id, email, roles: [] }, Date.now() + 1000 * seconds - EARLY_MS];
    const link = isTrustees ? { election, isTrustees } : { election, sharesMailbox };
    this.keep.save({ access, refresh: secret, user, until, voting: true, link });
  }

  #signedIn({ access_token: access, refresh_token: refresh, expires_in: seconds, user, voting, ...more }) {
    this.hasLinkEnded = false;
    const until = Date.now() + 1000 * seconds - EARLY_MS;
    this.keep.save({ access, refresh, user, voting, until, recoveryCodesLeft: more.recovery_codes_left });
    return user;
  }
}

/** Whether nobody is signed in any more, for whoever asked. */
export const isSignedOut = (error) =>
  error instanceof Refused && ["NotAuthenticated", "InvalidToken"].includes(error.refusal);

/** Whether somebody is signed in who has no part in the vote or meeting, which is not published. */
export const isStranger = (error) => error?.refusal === "NotAReader";

/** Whether only another sign-in can help: nobody is signed in, or this login may not read the vote or the log. */
export const isOutsider = (error) => isSignedOut(error) || isStranger(error);

/**
 * The status of the election or meeting at `path`. Unless it is published, outsiders get only what a sign-in needs.
 * @param {string} path @param {Pick<Account, "get">} account @returns {Promise<any>}
 */
export const readStatus = (path, { get }) =>
  get(`${path}/status`).catch((error) => (isOutsider(error) ? get(`${path}/sign-in`) : Promise.reject(error)));

/** Reads without anything that could link the request to a login. @param {string[]} nodes @returns {Pick<Account, "get">} */
export const anonymous = (nodes) => ({ get: async (path) => (await send(nodes, path)).json() });
