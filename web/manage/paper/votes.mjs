// @ts-check
// What the nodes have of one vote's paper ballots or hands, and the requests that change it.

import { readDefinition } from "../../lib/definitions/definition.mjs";
import { base64url, unbase64url } from "../../lib/format/bytes.mjs";
import { isNamed } from "../../lib/scheme/name.mjs";
import { weightClassesOf } from "../../schemes/definitions.mjs";
import { api, shortForm } from "../../ui/api.mjs";
import { worded } from "../../ui/rules.mjs";
import { act } from "../codes/acts.mjs";
import { named } from "../parts/names.mjs";
import { inOrder } from "../parts/roll-pages.mjs";

/** @import { Schemas } from "#api" */

/** One order covers at most so many. */
const TICKS_AT_ONCE = 1000;

export class PaperVotes {
  /** @type {Schemas["PaperView"]} */
  state = { voters: [], ticked: 0, entered: null, version: 0, changeable: false, needs_confirming: false };

  /**
   * @param {import("../desk.mjs").Desk} desk
   * @param {Schemas["ElectionView"]} election The one at hand, or a vote of its meeting.
   */
  constructor(desk, election) {
    this.desk = desk;
    this.election = election;
    const definition = readDefinition(unbase64url(election.definition));
    /** @type {any[]} */
    this.questions = definition.questions.map(worded);
    this.isNamed = isNamed(definition);
    this.classes = weightClassesOf(definition).map(({ weight, group = "" }) => ({ weight, group }));
  }

  /** Those who are ticked off, with the names that a code file has. @returns {Schemas["PaperVoterView"][]} */
  get voters() {
    const { voters } = this.state;
    return [...(this.election.way === "code" ? named(voters, this.desk.codes.file) : voters)].sort(inOrder);
  }

  /** @param {{id: string}} member */
  isTicked = ({ id }) => this.state.voters.some((voter) => voter.id === id);

  /** In a meeting, how the member is ticked off. @param {{id: string}} member @returns {"hand" | "slip" | "none"} */
  tickOf({ id }) {
    const ticked = this.state.voters.find((voter) => voter.id === id);
    return ticked ? (ticked.slip ? "slip" : "hand") : "none";
  }

  /** @returns {`/api/elections/${string}/paper`} */
  get #path() {
    return `/api/elections/${this.election.id}/paper`;
  }

  read = () => this.#withChanges((since) => shortForm(this.#path, since));

  /**
   * The state after a request that is answered with only the newer ticks. If the total differs, somebody else has taken
   * a tick back, and the whole list is read again.
   * @param {(since: string) => Promise<PaperVotes["state"]>} request @param {string[]} [undone] The ticks that it takes back.
   */
  async #withChanges(request, undone = []) {
    const before = this.state;
    const changes = await request(`since=${before.version}`);
    const outdated = new Set([...undone, ...changes.voters.map(({ id }) => id)]);
    const voters = [...before.voters.filter(({ id }) => !outdated.has(id)), ...changes.voters];
    return voters.length === changes.ticked ? { ...changes, voters } : api.get(this.#path);
  }

  /** An answer that comes late is dropped. @param {PaperVotes["state"]} state */
  take(state) {
    if (state.version >= this.state.version) this.state = state;
  }

  async load() {
    this.take(await api.get(this.#path));
  }

  /** Also after a refusal, the state is the newest. @param {Promise<PaperVotes["state"]>} answer */
  async #takeAnswer(answer) {
    try {
      this.take(await answer);
    } catch (error) {
      await this.load().catch(() => {});
      throw error;
    }
  }

  /** @param {string} name @param {object} body */
  #send = (name, body) => this.#takeAnswer(act(this.desk, `paper/${name}`, body, this.election));

  /** @param {string[]} ids @param {boolean} [undo] @param {{slips?: boolean}} [how] */
  async tick(ids, undo = false, how = {}) {
    const sorted = [...ids].sort(); // The log must not show the order of names.
    for (let start = 0; start < ids.length; start += TICKS_AT_ONCE) {
      const body = { voters: sorted.slice(start, start + TICKS_AT_ONCE), undo, ...how };
      const send = (/** @type {string} */ since) => act(this.desk, "paper/voters", body, this.election, since);
      await this.#takeAnswer(this.#withChanges(send, undo ? body.voters : []));
    }
  }

  /** @param {import("../../lib/format/paper.mjs").Batch[]} batches @param {number} version The one that they were typed for. */
  enter(batches, version) {
    const sorted = [...batches].sort((first, second) => (first.voters[0] < second.voters[0] ? -1 : 1));
    const salt = this.state.needs_confirming ? base64url(crypto.getRandomValues(new Uint8Array(32))) : undefined;
    return this.#send("ballots", { batches: sorted, version, salt });
  }

  /** @param {Uint8Array} digest Compute it from the ballots that were shown, because it may be signed. */
  confirm = (digest) => this.#send("confirm", { digest: base64url(digest) });
}
