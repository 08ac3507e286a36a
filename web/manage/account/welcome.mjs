// @ts-check
// The link in the mail to a new organiser, which signs her in once. It is used only when she leaves the first form, so
// a mail scanner that opens it neither uses it up nor gets a login.

import { api, NoAnswer } from "../../ui/api.mjs";

const KEY = "welcome";

export class WelcomeLink {
  #secret = "";

  constructor() {
    try {
      this.#secret = sessionStorage.getItem(KEY) ?? "";
    } catch {
      // A window that keeps nothing.
    }
  }

  /** Whether it can stand in for a login. */
  get isWaiting() {
    return this.#secret !== "" && !api.user;
  }

  /** @param {string} secret A challenge and its code, with a dot between them; "" to forget it. */
  hold(secret) {
    this.#secret = secret;
    try {
      if (secret) sessionStorage.setItem(KEY, secret);
      else sessionStorage.removeItem(KEY);
    } catch {
      // It lasts as long as the page.
    }
  }

  /** Signs in. Throws Refused, and NoAnswer, after which it can be tried again. */
  async use() {
    const [challenge, code] = this.#secret.split(".");
    try {
      await api.enter(challenge, code);
      this.hold("");
    } catch (error) {
      if (!(error instanceof NoAnswer)) this.hold("");
      throw error;
    }
  }
}
