// @ts-check
// What would keep a vote on the agenda from being opened. The chair sees it before the room waits.

import { api, causeText } from "../../ui/api.mjs";
import { asWritten, button, notice } from "../../ui/components.mjs";
import { has, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../component.mjs";
import { address } from "../route.mjs";
import { takesTurns } from "../trustee-keys.mjs";
import { waiting } from "./votes.mjs";

/** @import { Schemas } from "#api" */

/** The screen on which each refusal is mended. @type {Record<string, string>} */
const SCREENS = {
  TrusteeMissing: "trustees",
  TrusteesChanged: "trustees",
  NominationsPending: "nominations",
  RollEmpty: "voters",
  CodesMissing: "voters",
};

export class Obstacles extends Component {
  /** @type {Schemas["Obstacle"][]} */
  #found = [];
  /** The ballot for which they were last looked up in a running meeting. */
  #checked = "";

  /** Throws Refused, NoAnswer. */
  async load() {
    this.#found = (await api.get(`${this.desk.meetingPath}/obstacles`)).obstacles;
  }

  /**
   * In a running meeting. Every arrival refreshes the desk, so this asks only if the answer may have changed.
   * @param {Schemas["ElectionView"] | undefined} next @param {boolean} mayBeRuled
   */
  async loadInSession(next, mayBeRuled) {
    const { election, path } = this.desk;
    const ballot = JSON.stringify([next?.id, next?.questions]);
    if (next && (mayBeRuled || ballot !== this.#checked)) {
      // A meeting's own answer leaves the nominations out.
      if (election.one_office || (await api.get(path)).nominations === "pending") await this.load();
      else this.#found = [];
    }
    this.#checked = ballot;
  }

  /** The votes that wait for the nominations. A change to any nomination takes all nominees off the ballots. */
  get unconfirmed() {
    /** @type {Schemas["ElectionView"][]} */
    const votes = waiting(this.desk.meeting);
    return votes.filter(({ id }) => this.#pending.some(({ vote }) => vote === id));
  }

  get #pending() {
    return this.#found.filter(({ refusal }) => refusal === "NominationsPending");
  }

  /** Names those votes, and leads to the nominations. */
  confirmation() {
    const titles = this.unconfirmed.map(({ title }) => title);
    return titles.length ? this.#reason(this.#pending[0], titles) : nothing;
  }

  /** Names somebody on this ballot who already holds an office. @param {Schemas["ElectionView"] | undefined} next */
  holder(next) {
    const found = this.#found.find(({ vote, cause }) => vote === next?.id && cause === "holds_office");
    return found && this.desk.election.one_office ? notice({ kind: "warn", text: causeText(found) }) : nothing;
  }

  /** For the rows of the summary. @returns {import("../next.mjs").Step[]} */
  steps() {
    const found = this.#found.filter(({ vote }) =>
      waiting(this.desk.meeting).some((/** @type {{id: string}} */ { id }) => id === vote),
    );
    return found.map(({ refusal }) => ({
      screen: SCREENS[refusal] ?? "agenda",
      key: SCREENS[refusal] && has(`refused.${refusal}`) ? `refused.${refusal}` : "chair.obstacle",
      values: { count: found.filter((other) => SCREENS[other.refusal] === SCREENS[refusal]).length },
    }));
  }

  /** One notice for each reason, with the votes that it stops. */
  view() {
    const { desk } = this;
    /** @type {Schemas["ElectionView"][]} */
    const votes = desk.meeting ? waiting(desk.meeting) : [];
    /** @type {Map<string, {obstacle: Schemas["Obstacle"], titles: string[]}>} */
    const reasons = new Map();
    for (const obstacle of this.#found) {
      const vote = votes.find(({ id }) => id === obstacle.vote);
      if (!vote || obstacle.refusal === "RollEmpty" || this.#strays(vote)) continue; // The screens say these otherwise.
      const { titles } = reasons.get(obstacle.detail) ?? { titles: [] };
      reasons.set(obstacle.detail, { obstacle, titles: [...titles, vote.title] });
    }
    const uncompared = votes.some(takesTurns) && !desk.isObserver && !desk.trusteeKeys.isCompared(desk.election);
    return html`${[...reasons.values()].map(({ obstacle, titles }) => this.#reason(obstacle, titles))}
      ${votes.filter((vote) => this.#strays(vote)).map((vote) => this.#stray(vote))}
      ${uncompared ? desk.trusteeKeys.comparison(desk.election) : nothing}`;
  }

  /** @param {Schemas["Obstacle"]} obstacle @param {string[]} titles */
  #reason(obstacle, titles) {
    const { refusal, detail } = obstacle;
    const screen = SCREENS[refusal] ?? "agenda";
    const why = refusal !== "BadDefinition" && has(`refused.${refusal}`) ? t(`refused.${refusal}`) : asWritten(detail);
    const link = html`<a href=${address(this.desk.election.id, screen)}>${t(`stage.${screen}`)}</a>`;
    const text = html`${asWritten(titles.join(" · "))}<br />${causeText(obstacle) || why} ${link}`;
    return notice({ kind: "warn", title: t("chair.obstacle", { count: titles.length }), text });
  }

  /** A secret vote that was given another ballot scheme than the meeting's trustees serve. @param {Schemas["ElectionView"]} vote */
  #strays(vote) {
    const isStopped = this.#found.some((obstacle) => obstacle.vote === vote.id && obstacle.refusal !== "RollEmpty");
    return isStopped && !vote.named && takesTurns(vote) !== takesTurns(this.desk.election);
  }

  /** @param {Schemas["ElectionView"]} vote */
  #stray({ id, title }) {
    const { desk } = this;
    const follow = () => api.patch(`/api/elections/${id}`, { named: false });
    const onClick = () => desk.try(() => follow().then(() => Promise.all([desk.reload(), this.load()])));
    const text = html`${asWritten(title)}<br />${t("chair.obstacle.scheme")}`;
    return html`${notice({ kind: "warn", title: t("chair.obstacle", { count: 1 }), text })}
      ${desk.isObserver ? nothing : html`<p>${button(t("chair.obstacle.follow"), { busy: desk.busy, onClick })}</p>`}`;
  }
}
