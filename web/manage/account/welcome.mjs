// @ts-check
// The link in the mail to a new organiser, which signs her in once. It is used only when she leaves the first form, so
// a mail scanner that opens it neither uses it up nor gets a login.

import { api, NoAnswer } from "../../ui/api.mjs";
import { IN_TAB } from "../parts/keep.mjs";

const KEY = "welcome";

export class WelcomeLink {
  /** @type {string} */
  #secret = IN_TAB.kept(KEY) ?? "";

  /** Whether it can stand in for a login. */
  get isWaiting() {
    return this.#secret !== "" && !api.user;
  }

  /** @param {string} secret A challenge and its code, with a dot between them; "" to forget it. */
  hold(secret) {
    this.#secret = secret;
    if (secret) IN_TAB.keep(KEY, secret);
    else IN_TAB.forget(KEY);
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
