// The way into a meeting: what anybody may know of it, and the one sign-in, by mail, provider, letter or both.

import { api, explain, isStranger, readStatus, shortForm } from "../ui/api.mjs";
import { asWritten, button, notice } from "../ui/components.mjs";
import { parts, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { SignIn } from "../ui/signin.mjs";
import { signInProblem } from "../vote/screens.mjs";
import { phaseOf, stateNotice, strangerText } from "./state.mjs";

/** All that a member needs after the sign-in: it comes while they type. */
const loadSeat = () => import("./seat.mjs");
const loadLetter = () => import("../vote/letter.mjs");

export class Entrance {
  /** The meeting's status. */
  shown = null;
  problem = "";
  /** @type {import("../vote/letter.mjs").Letter | null} */
  letter = null;
  /** @type {import("../vote/letter.mjs").LetterDoor | null} Only in a meeting with voting codes. */
  #door = null;
  /** @type {SignIn | import("../vote/letter.mjs").LetterDoor | null} */
  #signIn = null;
  /** @type {import("./seat.mjs").Seat | null} */
  #seat = null;
  #given = "";
  /** While a login that the page already has is taken up, nobody is asked to sign in. */
  #isResuming = false;
  /** What the member had marked when their login ended. Only the same user gets it back. */
  #left = { user: "", choices: new Map() };

  constructor(page, id) {
    this.page = page;
    this.id = id;
    api.onEnded = () => this.#seat?.startOver(t("refused.InvalidToken"));
  }

  /** `given`: the link of the letter that the member came with. */
  start(given) {
    this.#given = given;
    return this.try(async () => {
      this.shown = await readStatus(`/api/meetings/${this.id}`, api);
      this.page.help = { name: this.shown.organised_by ?? "", contact: this.shown.contact ?? "" };
      if (given || this.shown.fingerprint) {
        const { LetterDoor, WORDS } = await loadLetter();
        await this.page.learn(WORDS);
        this.#door = new LetterDoor(
          this,
          () => this.#byMail(),
          given,
          () => {},
        );
      }
      loadSeat().catch(() => {}); // Whoever needs it tries again, and tells.
      this.#signIn = this.#newDoor();
      if (this.#door?.given) await this.#door.enter();
      else if (api.link && this.shown.way === "both") this.show();
      else if (api.user?.email) await this.#resume();
    });
  }

  async #resume() {
    this.#isResuming = true;
    await this.#signedIn().finally(() => (this.#isResuming = false));
  }

  #byMail() {
    return new SignIn(this.page, () => this.#signedIn());
  }

  #newDoor() {
    this.#door?.startOver();
    return this.#door ?? this.#byMail();
  }

  /** A voting code has signed in. @param {import("../vote/letter.mjs").Letter} letter */
  async useLetter(letter) {
    this.letter = letter;
    if (this.shown.way === "both" && !api.user?.email) this.show();
    else await this.#signedIn();
  }

  /** Throws what `explain` has words for. */
  async #signedIn() {
    this.problem = "";
    const readAt = api.seenIndex;
    const meeting = await shortForm(`/api/meetings/${this.id}`, "votes=titles").catch((error) => {
      if (!isStranger(error) && error.refusal !== "NotOnRoll") throw error;
    });
    const voters = meeting?.list.voters ?? [];
    const holder = voters.find(({ id }) => id === this.letter?.voter);
    if (this.letter && !holder) return this.#door.askAgain(t("code.both.other", { email: api.user.email }));
    if (!voters.length) return this.#startOver(strangerText());
    if (!holder && voters.every(({ key }) => key)) return this.#door.askAgain(t("code.needed"));
    this.page.help = { name: meeting.organised_by, contact: this.shown.contact ?? meeting.contact };
    const { Seat } = await loadSeat();
    this.#seat?.end();
    const { user } = api;
    const choices = user.id === this.#left.user ? this.#left.choices : new Map();
    const onEnded = (seat, problem) => seat === this.#seat && this.#signedOut(user, problem);
    this.#seat = await Seat.take(this.page, { meeting, readAt }, this.letter, onEnded, choices);
    this.#left = { user: "", choices: new Map() };
    this.page.turn();
  }

  /** @param {import("../lib/client/account.mjs").User} user @param {string} problem */
  #signedOut(user, problem) {
    this.shown = this.#seat.known.meeting;
    this.#left = { user: user.id, choices: this.#seat.choices() };
    if (this.shown.way !== "both") this.letter = null;
    this.#startOver(this.#left.choices.size ? `${problem} ${t("meeting.kept")}` : problem);
    (this.#door?.mail ?? /** @type {SignIn} */ (this.#signIn)).email = user.email;
    this.page.update();
  }

  /** The login is of no use, or has ended. */
  #startOver(problem) {
    this.#seat?.end();
    [this.#seat, this.problem, this.#signIn] = [null, problem, this.#newDoor()];
    this.show();
  }

  show() {
    this.page.turn();
  }

  async try(work) {
    this.problem = "";
    try {
      await work();
    } catch (error) {
      this.problem = explain(error).text;
    }
    this.page.update();
  }

  /** Whether leaving the page now could lose a vote. */
  get isCasting() {
    const round = this.#seat?.round;
    return Boolean(round?.isOpen && (round.batch || round.slips.some((slip) => slip.isUnderWay)));
  }

  announcements() {
    return this.#seat?.announcements() ?? [];
  }

  view() {
    const unsent = this.#seat?.round?.slip?.definition.title;
    this.page.title = unsent ? `${t("vote.unsent")} · ${unsent}` : "";
    if (this.#seat) return this.#seat.view();
    const { title = t("meeting.title"), organised_by: name } = this.shown ?? {};
    const again = button(t("vote.stopped.again"), { kind: "main", onClick: () => this.start(this.#given) });
    const isWelcome = phaseOf(this.shown) === "running" && !this.problem && !api.hasLinkEnded;
    const facts = html`
      ${name ? html`<p class="soft">${parts("vote.by", { name: asWritten(name) })}</p>` : nothing}
      ${isWelcome ? notice({ text: t("meeting.once") }) : stateNotice(this.shown)}`;
    return html`<h1><bdi>${title}</bdi></h1>
      ${this.#signIn?.isWaiting ? nothing : facts} ${signInProblem(this.problem)}
      ${this.#signIn && !this.#isResuming ? html`<div class="card">${this.#signIn.view()}</div>` : this.problem ? again : nothing}`;
  }
}
