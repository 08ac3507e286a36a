// @ts-check
// Ballots whose member has a credential and has not cast it. Nobody knows whose they are, and most are merely on their way.

import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { nothing } from "../../ui/page.mjs";

/** @typedef {{id: string, issued: number, cast: number}} Turnout */

const STALLED_AFTER_MS = 20_000;

export class UnfinishedBallots {
  /** The credentials of the open vote: how many were issued, and how many of them a while ago. */
  #credentials = { vote: "", issued: 0, overdue: 0 };

  /** @param {{update: () => void}} page */
  constructor(page) {
    this.page = page;
  }

  /** Starts the clock for the credentials that are new. @param {Turnout} turnout */
  follow({ id, issued, cast }) {
    if (this.#credentials.vote !== id) this.#credentials = { vote: id, issued: 0, overdue: 0 };
    const credentials = this.#credentials;
    if (issued <= Math.max(credentials.issued, cast)) return;
    credentials.issued = issued;
    setTimeout(() => {
      credentials.overdue = issued;
      this.page.update();
    }, STALLED_AFTER_MS);
  }

  /** Warns of the ballots that have stalled. @param {Turnout} turnout */
  warning({ id, cast }) {
    const count = this.#credentials.vote === id ? this.#credentials.overdue - cast : 0;
    if (count <= 0) return nothing;
    return notice({ kind: "warn", title: t("chair.begun", { count }), text: t("chair.begun.text") });
  }

  /** Counts all that closing would cut off. @param {Turnout} turnout */
  beforeClosing(turnout) {
    const count = turnout.issued - turnout.cast;
    if (count <= 0) return nothing;
    const text = t(this.warning(turnout) === nothing ? "chair.begun.wait" : "chair.begun.text");
    return notice({ kind: "warn", title: t("chair.begun", { count }), text });
  }
}
