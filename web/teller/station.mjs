// @ts-check
// Follows the meeting for a teller who is signed in.

import { lacksNames, openFirst } from "../manage/codes/names.mjs";
import { Desk } from "../manage/desk.mjs";
import { Hands } from "../manage/meeting/hands.mjs";
import { api, Refused } from "../ui/api.mjs";
import { asWritten, notice } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { follow, oneAtATime, pauseMs } from "../ui/live.mjs";
import { html, nothing } from "../ui/page.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {ConstructorParameters<typeof Desk>[0]} Page
 */

export class Station {
  /** @type {Schemas["MeetingStatus"] | null} */
  #status = null;
  /** The vote that was opened last. @type {Schemas["ElectionView"] | undefined} */
  #vote;
  #isLive = true;
  #isBehind = false;
  #hasEnded = false;
  #unfollow = () => {};
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #retry;

  /** Throws Refused, NoAnswer. @param {Page} page @param {string} id @param {(error?: unknown) => void} onRefused */
  static async open(page, id, onRefused) {
    const station = new Station(page, id, onRefused);
    await station.#refresh();
    station.#unfollow = follow(id, station.#hear, station.#link);
    return station;
  }

  /** @param {Page} page @param {string} id @param {(error?: unknown) => void} onRefused */
  constructor(page, id, onRefused) {
    this.id = id;
    this.onRefused = onRefused;
    this.desk = new Desk(page, onRefused);
    this.hands = new Hands(this.desk, (work) => this.desk.try(() => work().finally(this.#refresh)), { isTeller: true });
  }

  end() {
    this.#hasEnded = true;
    this.#unfollow();
    clearTimeout(this.#retry);
  }

  /** The clock's beat, too, has all read again: noted hands are not in the log. @param {string} name @param {{on_paper?: number}} fields */
  #hear = (name, fields) => {
    if (name !== "presence" && (name !== "turnout" || fields.on_paper !== this.hands.count)) this.#catchUp();
  };

  /** @param {boolean} isLive @param {unknown} [refusal] */
  #link = (isLive, refusal) => {
    if (refusal) return this.onRefused(refusal);
    this.#isLive = isLive;
    this.desk.page.update();
  };

  #refresh = oneAtATime(async () => {
    const { desk, id } = this;
    const status = await api.get(`/api/meetings/${id}/status`);
    if (status.began_at) {
      desk.meeting = await api.get(`/api/meetings/${id}`);
      desk.take(desk.meeting.list);
      const vote = desk.meeting.votes.findLast(({ eid }) => eid);
      await this.hands.load(vote);
      this.#vote = vote;
    } else {
      await api.get(`/api/meetings/${id}/without-phone`); // It refuses whoever is no teller.
    }
    this.#status = status;
    desk.page.update();
  });

  async #catchUp() {
    const failure = await this.#refresh().catch((error) => error);
    clearTimeout(this.#retry);
    if (this.#hasEnded) return;
    if (failure instanceof Refused) return this.onRefused(failure);
    this.#isBehind = Boolean(failure);
    if (failure) this.#retry = setTimeout(() => this.#catchUp(), pauseMs(1));
    this.desk.page.update();
  }

  /** The key of the message that says how things stand. */
  get #state() {
    if (this.#vote?.status === "open") return "teller.open";
    if (this.#vote?.awaits_paper && this.#vote.status !== "cancelled") return "teller.closed";
    return this.#status?.state === "ended" ? "refused.MeetingEnded" : "teller.waiting";
  }

  get #isAtWork() {
    return ["teller.open", "teller.closed"].includes(this.#state);
  }

  announcements() {
    return [`${this.#isAtWork ? this.#vote?.title : ""} ${t(this.#state)}`.trim()];
  }

  view() {
    const { desk } = this;
    const offline = this.#isLive && !this.#isBehind ? nothing : notice({ kind: "warn", text: t("chair.offline") });
    const title = this.#isAtWork ? this.#vote?.title : t("teller.title");
    return html`<p class="soft">${asWritten(this.#status?.title)}</p><h1>${asWritten(title)}</h1>
      ${offline} ${desk.problems()} ${this.#work()} ${desk.meanwhile()}`;
  }

  #work() {
    const { desk, hands } = this;
    const isOpen = this.#state === "teller.open";
    if (!this.#isAtWork) return html`<p class="lead">${t(this.#state)}</p>`;
    if (desk.meeting?.code_file_lost_at) return isOpen ? notice({ text: t("teller.frozen") }) : hands.entering();
    if (lacksNames(desk)) return openFirst(desk, this.#refresh, t("teller.file"));
    return isOpen ? hands.view() : hands.entering();
  }
}
