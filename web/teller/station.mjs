// @ts-check
// Follows the meeting for a teller who is signed in.

import { Desk } from "../manage/desk.mjs";
import { Controls } from "../manage/meeting/controls.mjs";
import { Follower } from "../manage/meeting/follower.mjs";
import { Hands } from "../manage/meeting/hands.mjs";
import { lacksNames, openFirst } from "../manage/parts/names.mjs";
import { api, shortForm } from "../ui/api.mjs";
import { asWritten, notice } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { keyed } from "../ui/keyed.mjs";
import { html } from "../ui/page.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {ConstructorParameters<typeof Desk>[0]} Page
 */

export class Station {
  /** @type {Schemas["MeetingStatus"] | null} */
  #status = null;
  /** The vote that was opened last. @type {Schemas["ElectionView"] | undefined} */
  #vote;
  #follower;

  /** Throws Refused, NoAnswer. @param {Page} page @param {string} id @param {(error?: unknown) => void} onRefused */
  static async open(page, id, onRefused) {
    const station = new Station(page, id, onRefused);
    await station.#refresh();
    station.#follower.start(id, station.#hear);
    return station;
  }

  /** @param {Page} page @param {string} id @param {(error?: unknown) => void} onRefused */
  constructor(page, id, onRefused) {
    this.id = id;
    this.#follower = new Follower(page, () => this.#read(), onRefused);
    this.desk = new Desk(page, onRefused);
    this.hands = new Hands(new Controls(this.desk, this.#refresh), { isTeller: true });
  }

  end() {
    this.#follower.end();
  }

  /** The clock's beat, too, has all read again: noted hands are not in the log. @param {string} name @param {{on_paper?: number}} fields */
  #hear = (name, fields) => {
    if (name !== "presence" && (name !== "turnout" || fields.on_paper !== this.hands.count)) this.#follower.catchUp();
  };

  #refresh = () => this.#follower.refresh();

  async #read() {
    const { desk, id } = this;
    const status = await api.get(`/api/meetings/${id}/status`);
    if (status.began_at) {
      desk.meeting = await shortForm(`/api/meetings/${id}`, "votes=brief");
      desk.take(desk.meeting.list);
      const vote = desk.meeting.votes.findLast(({ eid }) => eid);
      await this.hands.load(vote);
      this.#vote = vote;
    } else {
      await api.get(`/api/meetings/${id}/without-phone`); // It refuses whoever is no teller.
    }
    this.#status = status;
    desk.page.update();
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
    const title = this.#isAtWork ? this.#vote?.title : t("teller.title");
    return html`<p class="soft">${asWritten(this.#status?.title)}</p><h1>${asWritten(title)}</h1>
      ${this.#follower.warning()} ${desk.problems()} ${keyed(this.#vote?.id ?? "", this.#work())} ${desk.meanwhile()}`;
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
