// What the weights and groups of a roll mean before the opening: the keys, secrecy, and who is asked nothing.

import { api } from "../../ui/api.mjs";
import { notice, progress } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { secrecyLine, secrecyNotice } from "../parts/secrecy.mjs";
import { outvotedWarning } from "../questions/groups.mjs";
import { namingSuggestion } from "../questions/naming.mjs";

/** The opening itself waits for so few keys. */
const FEW_KEYS = 5;

export class WeightClasses extends Component {
  #shown = { keys_wanted: 0, keys_ready: 0, classes: 0, exposed: 0, warnings: [], groups: [], unknown_groups: [] };
  /** @type {unknown} */
  #doubleVotes;
  /** The decimal places of the weights, once they are loaded. @type {number | undefined} */
  decimals;

  /** @param {{id: string}} [vote] A meeting's next vote, which may exclude members or go by heads. */
  async load(vote = this.desk.election) {
    const shown = await api.get(`/api/elections/${vote.id}/registrars`);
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

  /** Explains whose votes are not secret, while an election or a meeting is prepared. */
  secrecy() {
    const { election, meeting } = this.desk;
    if (election.named) return nothing;
    const warning = secrecyNotice(this.#shown.warnings, { isOpened: false, inMeeting: Boolean(meeting) });
    return html`${warning}${this.#exposesMost(false) ? namingSuggestion(this.desk, election) : nothing}`;
  }

  /** Says it in one line, for a meeting's next vote or for all. @param {string} [remark] Another risk, which shares that line. */
  secrecyLine(vote = this.desk.election, remark = "") {
    const { warnings } = this.#shown;
    if (vote.named) return nothing;
    if (!warnings.length) return remark ? notice({ kind: "warn", text: remark }) : nothing;
    const isRunning = this.desk.meeting.state === "running";
    const suggestion = this.#exposesMost(isRunning) ? namingSuggestion(this.desk, vote) : nothing;
    return secrecyLine(warnings, { more: [remark ? html`<p>${remark}</p>` : nothing, suggestion] });
  }

  /** Whether weights or groups give most votes away. */
  #exposesMost(present) {
    const { exposed, groups, classes } = this.#shown;
    const voters = present ? this.desk.meeting.presence.present : groups.reduce((sum, { voters }) => sum + voters, 0);
    return classes > 1 && 2 * exposed > voters;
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
