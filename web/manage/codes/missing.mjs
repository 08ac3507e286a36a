// Voters who need a code and have none. With the way "mail" those are the members without an address.

import { asWritten, button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../component.mjs";
import { wholeRoll } from "../roll/roll-pages.mjs";
import { loadCodeTools } from "./loading.mjs";
import { someOf } from "./names.mjs";

export class MissingCodes extends Component {
  #voters = [];
  /** How many could not vote although they have a code: the way "both" needs an address too. */
  #unreachable = 0;

  async load() {
    const { way, status, roll_size: size, organiser_key: hasFile } = this.desk.election;
    const mayGet = size && !this.desk.isObserver && ["draft", "scheduled", "open"].includes(status);
    const voters = mayGet ? await wholeRoll(this.desk, way === "mail" ? { has_email: "no" } : {}) : [];
    this.#voters = voters.filter(({ key, status }) => !(key && hasFile) && status !== "began");
    this.#unreachable = way === "both" ? voters.filter(({ email }) => !email).length : 0;
    if (this.#voters.length) await loadCodeTools();
  }

  get count() {
    return this.#voters.length;
  }

  view() {
    const warning = t("codes.unreachable", { count: this.#unreachable });
    return html`${this.#unreachable ? notice({ kind: "warn", text: warning }) : nothing}
      ${this.#voters.length ? this.#offer() : nothing}`;
  }

  #offer() {
    const { desk } = this;
    const [count, words] = [this.#voters.length, desk.election.way === "mail" ? "codes.missing.mail" : "codes.missing"];
    const give = () =>
      desk.try(async () => {
        await (await loadCodeTools()).giveCodes(desk, this.#voters);
        await this.load();
      });
    const offer = html`<div class="actions">${button(t("codes.missing.go", { count }), { busy: desk.busy, onClick: give })}</div>`;
    const instead = html`<p>${t("codes.missing.paper")}</p>
      <details class="rare"><summary>${t("codes.missing.online")}</summary><p>${t(`${words}.text`)}</p>${offer}</details>`;
    const votesOnPaper = desk.election.paper && desk.election.way === "mail" && !desk.meeting;
    return html`
      <section class="card" id="codeless"><h2>${t(words, { count })}</h2>
        <p>${asWritten(someOf(this.#voters))}</p>
        ${votesOnPaper ? instead : html`<p>${t(`${words}.text`)}</p>${offer}`}
      </section>
    `;
  }
}
