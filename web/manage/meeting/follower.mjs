// @ts-check
// Keeps the chair's desk or a teller's page current: it reads again on the stream's events, and retries until that works.

import { Refused } from "../../ui/api.mjs";
import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { follow, oneAtATime, pauseMs } from "../../ui/live.mjs";
import { nothing } from "../../ui/page.mjs";

/** Any other refusal means that the meeting moved on during the reading, and its event starts another. */
const LOST_ACCESS = [401, 403];

export class Follower {
  #isLive = true;
  /** Whether the newest reading failed. */
  #isBehind = false;
  hasEnded = false;
  #unfollow = () => {};
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #retry;

  /**
   * @param {{update: () => void}} page
   * @param {() => Promise<unknown>} read Reads what the page shows.
   * @param {(refusal: Refused) => void} onRefused The user may no longer follow the meeting.
   */
  constructor(page, read, onRefused) {
    this.page = page;
    this.onRefused = onRefused;
    /** Throws Refused, NoAnswer. */
    this.refresh = oneAtATime(read);
  }

  /**
   * @param {string} meeting
   * @param {(name: string, fields: any) => void} onEvent It also gets "visible" when the user returns to the tab.
   */
  start(meeting, onEvent) {
    const unfollow = follow(meeting, onEvent, (isLive, refusal) => {
      this.#isLive = isLive;
      if (refusal) this.onRefused(refusal);
      this.page.update();
    });
    const onVisible = () => document.hidden || onEvent("visible", {});
    document.addEventListener("visibilitychange", onVisible);
    this.#unfollow = () => {
      document.removeEventListener("visibilitychange", onVisible);
      unfollow();
    };
  }

  end() {
    this.hasEnded = true;
    this.#unfollow();
    clearTimeout(this.#retry);
  }

  /** As `refresh`, in the background. */
  async catchUp() {
    const failure = await this.refresh().then(
      () => null,
      (error) => error,
    );
    clearTimeout(this.#retry);
    if (this.hasEnded) return;
    const [wasBehind, isRefused] = [this.#isBehind, failure instanceof Refused];
    this.#isBehind = Boolean(failure) && !isRefused;
    if (this.#isBehind) this.#retry = setTimeout(() => this.catchUp(), pauseMs(1));
    if (isRefused && LOST_ACCESS.includes(failure.status)) this.onRefused(failure);
    if (isRefused || this.#isBehind !== wasBehind) this.page.update();
  }

  /** Says so while the page may be out of date. */
  warning() {
    return this.#isLive && !this.#isBehind ? nothing : notice({ kind: "warn", text: t("chair.offline") });
  }
}
