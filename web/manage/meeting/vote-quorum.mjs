// @ts-check
// Whether the next vote would have the meeting's quorum. Those who are excluded from it do not count.

import { api } from "../../ui/api.mjs";
import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { nothing } from "../../ui/page.mjs";
import { Component } from "../component.mjs";

export class VoteQuorum extends Component {
  /** @type {{vote: string, presence: import("#api").Schemas["Presence"]} | null} */
  #read = null;

  /** @param {string} [vote] The next one, if somebody is excluded from it. */
  async load(vote) {
    this.#read = vote ? { vote, presence: await api.get(`/api/elections/${vote}/presence`) } : null;
  }

  /** @param {string} vote */
  view(vote) {
    const { meeting, election } = this.desk;
    if (!meeting?.presence.present) return nothing;
    const presence = this.#read?.vote === vote ? this.#read.presence : meeting.presence;
    if (presence.has_quorum !== false) return nothing;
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
