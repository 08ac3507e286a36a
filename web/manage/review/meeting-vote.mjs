// @ts-check
// What the rules of a meeting's next vote will do. The desk shows it below the ballot, and its warnings above the buttons.

import { api } from "../../ui/api.mjs";
import { nothing } from "../../ui/page.mjs";
import { unelectableNotice } from "../contests/unelectable.mjs";
import { Edit } from "../draft/edit.mjs";
import { Component } from "../parts/component.mjs";
import { idleRuleNotices, nearMatchQuestion, nomineeNotices, openNearMatch, ruleEffects } from "./rule-effects.mjs";

/** @import { Election } from "../desk.mjs" */

export class MeetingVoteReview extends Component {
  /** @type {{agenda: string, edit: Edit, review: import("./rule-effects.mjs").Review} | null} */
  #found = null;

  /** It asks again only after a change to the agenda. @param {Election} vote */
  async load(vote) {
    const { meeting, election, isObserver } = this.desk;
    const agenda = JSON.stringify([
      vote.id,
      vote.questions,
      election.version,
      meeting?.votes.map(({ version }) => version),
    ]);
    if (isObserver || agenda === this.#found?.agenda) return;
    try {
      const asked = api.post(`/api/elections/${vote.id}/review`, {});
      const [saved, review] = await Promise.all([api.get(`/api/elections/${vote.id}`), asked]);
      this.#found = { agenda, edit: new Edit(saved), review };
    } catch {
      this.#found = null; // The desk must go on, and the opening explains a ballot that cannot be made.
    }
  }

  /** Returns the vote's draft and its review, once they are loaded. @param {Election} vote */
  findingsFor(vote) {
    return this.#found?.edit.election.id === vote.id ? this.#found : null;
  }

  /** The near match that the chair has to decide before the vote opens. @param {Election} vote */
  nearMatchIn(vote) {
    return this.#found?.edit.election.id === vote.id ? openNearMatch(vote, this.#found.review) : undefined;
  }

  /** Describes what the rules will do, once no spelling is in doubt. @param {Election} vote */
  effects(vote) {
    const findings = this.findingsFor(vote);
    return findings && !this.nearMatchIn(vote)
      ? [idleRuleNotices(findings.review), ruleEffects(findings.review)]
      : nothing;
  }

  /** @param {Election} vote @param {() => Promise<unknown>} onChanged */
  warnings(vote, onChanged) {
    if (this.#found?.edit.election.id !== vote.id) return unelectableNotice(vote.questions);
    const { edit } = this.#found;
    const answer = (/** @type {() => unknown} */ apply) =>
      this.desk.try(async () => {
        apply();
        edit.typed();
        await edit.save().finally(onChanged);
      });
    const match = this.nearMatchIn(vote);
    if (match) return nearMatchQuestion(edit.election, edit.draft.contests, match, answer);
    return [unelectableNotice(vote.questions), nomineeNotices(edit.draft.contests)];
  }
}
