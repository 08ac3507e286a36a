// @ts-check
// The mail that a review's button will send. It follows what is typed there.

import { api } from "../../ui/api.mjs";
import { nothing } from "../../ui/page.mjs";
import { bodyOf } from "../contests/draft.mjs";
import { letterView, MailPreview } from "../parts/mail-preview.mjs";
import { NEW } from "../parts/route.mjs";

const TYPING_MS = 300;

export class Invitation {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** What the mail was last asked for with. A late answer about anything else is dropped. */
  #asked = "";
  /** @type {() => unknown} */
  view = () => nothing;

  /**
   * @param {import("../desk.mjs").Desk} desk
   * @param {{mail: import("#api").Schemas["TrialBody"], sender?: string | null}} sending
   */
  constructor(desk, sending) {
    this.desk = desk;
    this.sending = sending;
  }

  /** The vote can be sent without it. */
  async load() {
    const { desk, sending } = this;
    const asked = JSON.stringify([sending.mail, sending.sender, desk.election.version, desk.draft.closes_at]);
    if (!desk.mails || asked === this.#asked) return;
    this.#asked = asked;
    const isSaved = desk.election.id !== NEW && !sending.sender;
    const view = await (isSaved ? this.#ofSavedVote() : this.#ofTypedVote()).catch(() => () => nothing);
    if (asked === this.#asked) this.view = view;
  }

  async #ofSavedVote() {
    const preview = new MailPreview(this.desk, this.sending.mail);
    await preview.load();
    return () => preview.view();
  }

  async #ofTypedVote() {
    const { contests: _, ...body } = bodyOf({ ...this.desk.draft, organised_by: this.sending.sender });
    const letter = await api.post("/api/mail/preview", { ...body, questions: [] });
    return () => letterView(letter);
  }

  /** Reads it again at the next pause in the typing. */
  follow() {
    this.end();
    this.#timer = setTimeout(() => this.load().then(() => this.desk.page.update()), TYPING_MS);
  }

  end() {
    clearTimeout(this.#timer);
  }
}
