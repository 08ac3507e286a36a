// What the weights and groups of a roll mean before the opening: the keys, secrecy, and who is asked nothing.

import { api } from "../../ui/api.mjs";
import { notice, progress } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { classExplanation, secrecyLine, secrecyNotice } from "../parts/secrecy.mjs";
import { outvotedWarning } from "../questions/groups.mjs";

/** The opening itself waits for so few keys. */
const FEW_KEYS = 5;

export class WeightClasses extends Component {
  #shown = { keys_wanted: 0, keys_ready: 0, class_exposure: null, warnings: [], groups: [], unknown_groups: [] };
  /** Most votes need none. @type {import("./secrecy-choice.mjs").SecrecyChoice | undefined} */
  #choice;
  /** @type {unknown} */
  #doubleVotes;
  /** The decimal places of the weights, once they are loaded. @type {number | undefined} */
  decimals;

  /** @param {{id: string}} [vote] A meeting's next vote, which may exclude members or go by heads. */
  async load(vote = this.desk.election) {
    const shown = await api.get(`/api/elections/${vote.id}/registrars`);
    if (shown.class_exposure && !this.#choice) {
      const { SecrecyChoice } = await import("./secrecy-choice.mjs");
      this.#choice = new SecrecyChoice(this.desk);
    }
    this.#shown = shown;
    this.decimals = shown.decimals;
    if (this.desk.meeting || this.#doubleVotes) return;
    const { readDoubleVotes } = await import("./several-groups.mjs");
    const groups = this.#shown.groups.map(({ name }) => name);
    this.#doubleVotes = await readDoubleVotes(this.desk, groups);
  }

  /** @returns {import("../review/electorate.mjs").Electorate} */
  get electorate() {
    return this.#shown;
  }

  get isWaiting() {
    return this.#shown.keys_wanted - this.#shown.keys_ready > FEW_KEYS;
  }

  /** What keeps the election from being opened. @returns {import("../parts/next.mjs").Step[]} */
  get faults() {
    const { unknown_groups: unknown } = this.#shown;
    return unknown.length
      ? [{ screen: "questions", key: "groups.unknown", values: { names: unknown.join(", ") } }]
      : [];
  }

  /** Whether some voters stand out by their weight or group. */
  get exposesSome() {
    return Boolean(this.#shown.class_exposure);
  }

  /** Whether the vote cannot open as a secret one before the organiser has chosen how to go on. */
  get needsChoice() {
    return this.exposesSome && !this.#shown.class_exposure.is_accepted;
  }

  /** Asks in a card how to go on, if that is open. @param {() => Promise<unknown>} [onChanged] As for `choiceForm`. */
  choiceCard(onChanged = async () => {}) {
    if (!this.needsChoice) return nothing;
    const form = this.choiceForm(this.desk.election, onChanged);
    return html`<section class="card"><h2>${t("secrecy.choice.title")}</h2>${form}</section>`;
  }

  /** Offers the ways to go on. @param {() => Promise<unknown>} onChanged Reads what else follows from the choice. */
  choiceForm(vote, onChanged) {
    const { class_exposure: exposure, warnings, groups } = this.#shown;
    return this.#choice.view(vote, exposure, {
      explanation: classExplanation(warnings.filter(({ cause }) => cause === "class" || cause === "turnout")),
      isWeighted: groups.some(({ voters, weight }) => voters !== weight),
      isStillOpen: () => this.load(vote).then(() => this.needsChoice),
      onChanged: () => Promise.all([this.desk.reload(), this.load(vote)]).then(onChanged),
    });
  }

  /** The weights and groups of a meeting's list matter only if one of its secret votes needs them. */
  #warningsFor(vote) {
    const areClassesUnused = this.desk.meeting && vote.id === this.desk.election.id && !this.exposesSome;
    return this.#shown.warnings.filter(({ cause }) => !(areClassesUnused && cause === "class"));
  }

  /** Explains whose votes are not secret, while an election or a meeting is prepared. */
  secrecy() {
    if (this.desk.election.named || this.needsChoice) return nothing;
    return secrecyNotice(this.#warningsFor(this.desk.election), { isOpened: false });
  }

  /** Says it in one line, for a meeting's next vote or for all. @param {string} [remark] Another risk, which shares that line. */
  secrecyLine(vote = this.desk.election, remark = "") {
    const warnings = this.#warningsFor(vote);
    if (vote.named || this.needsChoice) return nothing;
    if (!warnings.length) return remark ? notice({ kind: "warn", text: remark }) : nothing;
    return secrecyLine(warnings, { more: remark ? html`<p>${remark}</p>` : nothing });
  }

  /** Each appears once, however many questions or groups it is about. */
  warnings() {
    const groups = this.#shown.groups.map(({ name }) => name);
    const outvoted = this.desk.election.questions.filter((question) => outvotedWarning(question, groups) !== nothing);
    const titles = outvoted.map(({ text }) => text).join(" · ");
    return html`${outvoted.length ? outvotedWarning(outvoted[0], groups, titles) : nothing}
      ${this.#doubleVotes} ${this.secrecy()} ${this.#unasked()}`;
  }

  #unasked() {
    const unasked = this.#shown.groups.filter(({ questions }) => !questions);
    const [named, others] = [unasked.filter(({ name }) => name), unasked.find(({ name }) => !name)];
    const count = named.reduce((sum, { voters }) => sum + voters, 0);
    const sentences = [
      named.length ? t("groups.unasked", { name: named.map(({ name }) => name).join(", "), count }) : "",
      others ? t("groups.unasked.none", { count: others.voters }) : "",
    ];
    return unasked.length ? notice({ kind: "warn", text: sentences.join(" ") }) : nothing;
  }

  progress() {
    const { keys_ready: ready, keys_wanted: wanted } = this.#shown;
    return html`${progress({ label: t("keys.making", { ready, wanted }), value: ready / wanted })}
      <p class="soft">${t("keys.making.text")}</p>`;
  }
}
