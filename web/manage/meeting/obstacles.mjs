// @ts-check
// What would keep a vote on the agenda from being opened. The chair sees it before the room waits.

import { api, causeText } from "../../ui/api.mjs";
import { asWritten, button, notice } from "../../ui/components.mjs";
import { has, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { address } from "../parts/route.mjs";
import { takesTurns } from "../parts/trustee-keys.mjs";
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

  /** Throws Refused, NoAnswer. */
  async load() {
    const { obstacles } = await api.get(`${this.desk.meetingPath}/obstacles`);
    this.#found = obstacles.filter(({ refusal }) => refusal !== "NotSecret"); // That one has a form of its own.
  }

  /** Draws what stops this vote. @param {Schemas["Obstacle"]} obstacle @param {Schemas["ElectionView"]} vote */
  notice(obstacle, vote) {
    return this.#hasOtherScheme(vote) ? this.#stray(vote) : this.#reason(obstacle, [vote.title]);
  }

  /** For the rows of the summary. @returns {import("../parts/next.mjs").Step[]} */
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
    return isStopped && this.#hasOtherScheme(vote);
  }

  /** @param {Schemas["ElectionView"]} vote */
  #hasOtherScheme(vote) {
    return !vote.named && takesTurns(vote) !== takesTurns(this.desk.election);
  }

  /** @param {Schemas["ElectionView"]} vote */
  #stray({ id, title }) {
    const { desk } = this;
    const follow = () => api.patch(`/api/elections/${id}`, { named: false });
    const onClick = () => desk.try(() => follow().then(() => Promise.all([desk.reload(), this.load()])));
    const text = html`${asWritten(title)}<br />${t("chair.obstacle.scheme")}`;
    return html`${notice({ kind: "warn", title: t("chair.obstacle", { count: 1 }), text })}
      ${desk.isObserver ? nothing : html`<p>${button(t("chair.obstacle.follow"), { onClick })}</p>`}`;
  }
}
