// Voters who need a code and have none. With the way "mail" those are the members without an address.

import { asWritten, button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { someOf } from "../parts/names.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { loadCodeTools } from "./loading.mjs";

export class MissingCodes extends Component {
  #voters = [];
  /** How many could not vote although they have a code: the way "both" needs an address too. */
  #unreachable = 0;

  async load() {
    const { way, status, roll_size: size, organiser_key: hasFile } = this.desk.election;
    const mayGet = size && !this.desk.isObserver && ["draft", "scheduled", "open"].includes(status);
    const voters = mayGet ? await wholeRoll(this.desk, way === "mail" ? { has_email: "no" } : {}) : [];
    this.#voters = voters.filter(({ key, status }) => !(key && hasFile) && status !== "began");
    this.unaddressed = way === "mail" ? voters.length : 0;
    this.#unreachable = way === "both" ? voters.filter(({ email }) => !email).length : 0;
    if (this.#voters.length) await loadCodeTools();
  }

  /** How many of a draft's voters have no address, where the others are invited by mail. */
  unaddressed = 0;

  get count() {
    return this.#voters.length;
  }

  view() {
    const warning = t("codes.unreachable", { count: this.#unreachable });
    return html`${this.#unreachable ? notice({ kind: "warn", text: warning }) : nothing}
      ${this.#voters.length ? this.#card() : nothing}`;
  }

  #card() {
    const { paper, meeting } = this.desk.election;
    if (paper && !meeting && !this.#canGiveCodes)
      return html`<p id="codeless">${t("codes.missing.on_paper", { names: someOf(this.#voters) })}</p>`;
    const words = this.desk.election.way === "mail" ? "codes.missing.mail" : "codes.missing";
    return html`
      <section class="card" id="codeless"><h2>${t(words, { count: this.count })}</h2>
        <p>${asWritten(someOf(this.#voters))}</p>
        ${this.#canGiveCodes ? this.#offer(words) : this.#otherWays()}
      </section>
    `;
  }

  /** Only a draft can get a code file. A meeting's list stays one, and gives its codes to each vote that opens. */
  get #canGiveCodes() {
    const { election, meeting } = this.desk;
    if (meeting) return Boolean(election.organiser_key) || !meeting.votes.some(({ status }) => status === "open");
    return !election.meeting && (Boolean(election.organiser_key) || election.status === "draft");
  }

  /** A correction is not among them, because it keeps the voters and how they vote. */
  #otherWays() {
    const { meeting, status, late_voters: mayCorrect } = this.desk.election;
    if (meeting) return html`<p>${t("codes.missing.meeting")}</p>`;
    const ways = [mayCorrect && status === "open" && "address", status === "open" ? "copy" : "draft"].filter(Boolean);
    return html`<p>${t("codes.missing.late")}</p><ul>${ways.map((way) => html`<li>${t(`codes.missing.${way}`)}</li>`)}</ul>`;
  }

  /** @param {string} words */
  #offer(words) {
    const { desk, count } = this;
    const give = () =>
      desk.try(async () => {
        await (await loadCodeTools()).giveCodes(desk, this.#voters);
        await this.load();
      });
    const { paper, way, status } = desk.election;
    const hasChoice = way === "mail" && !desk.meeting;
    const allowPaper = () => {
      desk.type({ paper: true });
      return desk.try(() => desk.save());
    };
    const offersPaper = hasChoice && !paper && status === "draft";
    return html`<p>${t(hasChoice && paper ? "codes.missing.paper" : `${words}.text`)}</p>
      <div class="actions">
        ${button(t("codes.missing.go", { count }), { onClick: give })}
        ${offersPaper ? button(t("codes.missing.allow"), { id: "allow-paper", onClick: allowPaper }) : nothing}
      </div>`;
  }
}
