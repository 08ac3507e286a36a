// @ts-check
// Whether the next vote would have the meeting's quorum. Those who are excluded from it do not count.

import { api } from "../../ui/api.mjs";
import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";

export class VoteQuorum extends Component {
  /** @type {{vote: string, presence: import("#api").Schemas["Presence"]} | null} */
  #read = null;

  /** @param {string} [vote] The next or the running one, if somebody may be excluded from it. */
  async load(vote) {
    this.#read = vote ? { vote, presence: await api.get(`/api/elections/${vote}/presence`) } : null;
  }

  /** Counts those who are entitled in this vote. @param {string} vote */
  presence(vote) {
    return this.#read?.vote === vote ? this.#read.presence : this.desk.meeting?.presence;
  }

  /** States the figures of a vote that has exclusions and reaches its quorum. @param {string} vote */
  figures(vote) {
    if (this.#read?.vote !== vote || !this.#read.presence.has_quorum) return "";
    const { present, present_weight: weight, needed } = this.#read.presence;
    const by = this.desk.meeting?.quorum_by;
    return t(`chair.vote_quorum.${by}`, { reached: by === "weight" ? weight : present, needed: needed ?? 0 });
  }

  /**
   * Draws the figures of an opened vote that has exclusions, unless attendance has changed since the opening.
   * @param {{id: string, roll_size: number}} vote
   */
  running({ id, roll_size: entitled }) {
    const { members = 0, present } = this.presence(id) ?? {};
    const hasExclusions = members < (this.desk.meeting?.presence.members ?? 0);
    const figures = hasExclusions && present === entitled && this.figures(id);
    return figures ? html`<p class="soft">${figures}</p>` : nothing;
  }

  /** @param {string} vote */
  view(vote) {
    const { meeting, election } = this.desk;
    if (!meeting?.presence.present) return nothing;
    const presence = this.presence(vote);
    if (presence?.has_quorum !== false) return nothing;
    if (!meeting.presence.has_quorum)
      return notice({ kind: "warn", text: t(election.needs_quorum ? "chair.inquorate.binding" : "chair.inquorate") });
    const reached = meeting.quorum_by === "weight" ? presence.present_weight : presence.present;
    return notice({
      kind: "warn",
      title: t(election.needs_quorum ? "chair.inquorate.vote.binding" : "chair.inquorate.vote"),
      text: t("chair.inquorate.excluded", { reached, needed: presence.needed ?? 0 }),
    });
  }
}
