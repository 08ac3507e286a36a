// For a page of your own: sign in, cast a ballot, and know that it is recorded. docs/api.md begins with it.
//
//   const ballot = new Ballot(["https://vote.example.org"]);
//   await ballot.signIn("ada@example.org", async () => prompt("The code from the mail"));
//   const [election] = await ballot.elections();
//   await ballot.vote(election.id, [[0]]);
//
// Everything throws Refused (decide by its `refusal`), NoAnswer (nothing was settled: call it again), and Untrusted (the
// nodes contradict themselves: tell the voter).

import { loadVoting } from "../scheme/voter.mjs";
import { Account } from "./account.mjs";
import { Log } from "./log.mjs";
import { NoAnswer, Refused } from "./nodes.mjs";
import { Untrusted } from "./reader.mjs";
import { bestStore } from "./store.mjs";

export { NoAnswer, Refused, Untrusted };

/**
 * @typedef {() => Promise<string>} AskCode Gives the code that was mailed just now.
 * @typedef {import("./account.mjs").User} User
 * @typedef {{index: number, signers: number, servers: number}} Recorded Entry of the log, and who signed for it.
 * @typedef {(number | string)[][]} Answers One list a question: see docs/counting.md.
 */

export class Ballot {
  #store = bestStore("ballots");
  /** @type {Promise<Log> | null} */
  #log = null;

  /**
   * @param {string[]} nodes Addresses of nodes. The next is asked when one does not answer.
   * @param {{casts?: string[], genesis?: Uint8Array}} [options] `casts`: other names of them, for ballots alone.
   *   `genesis`: the log's first entry as its operator publishes it; without it, the one that the nodes showed first.
   */
  constructor(nodes, { casts = nodes, genesis } = {}) {
    this.account = new Account([...nodes]);
    this.casts = casts;
    this.genesis = genesis;
  }

  /**
   * A new account with a password. Voters need none: `signIn` makes one by itself.
   * @param {string} email
   * @param {string} password
   * @param {AskCode} askCode
   * @returns {Promise<User>}
   */
  async register(email, password, askCode) {
    const { challenge } = await this.account.post("/api/auth/register", { email, password });
    return this.account.enter(challenge, await askCode());
  }

  /**
   * Signs in with a mailed code. No password is needed; an account that has one gets none of its roles this way.
   * @param {string} email
   * @param {AskCode} askCode
   * @returns {Promise<User>}
   */
  async signIn(email, askCode) {
    return this.account.enterToVote(await this.account.askCode(email), await askCode());
  }

  /** The open elections that whoever is signed in may vote in. @returns {Promise<any[]>} */
  async elections() {
    return (await this.account.get("/api/elections?role=voter&status=open")).elections;
  }

  /**
   * Casts a ballot, and comes back once a majority of the servers is proven to have recorded it. After NoAnswer the same
   * ballot is sent again; a vote that was cast stays as it is.
   * @param {string} id
   * @param {Answers} answers
   * @returns {Promise<Recorded>}
   */
  async vote(id, answers) {
    const store = await this.#store;
    const kept = await store.load(id);
    const shown = kept?.body ? null : await this.account.get(`/api/elections/${id}`);
    const { Voter } = await loadVoting(shown, shown ? undefined : kept);
    const voter = new Voter(this.account, await this.#openLog(), store, this.casts);
    if (shown) {
      const isOurs = await voter.reserve(await voter.believe(id, shown));
      if (!isOurs) throw new Refused({ refusal: "AlreadyIssued", status: 409, detail: "begun on another device" });
      await voter.fillIn(id, answers);
    }
    return voter.cast(id);
  }

  /** The receipt of a vote cast here, as the text of a file. With blind signatures, it shows the vote after the count. */
  async receipt(id) {
    const kept = await (await this.#store).load(id);
    return (await loadVoting(null, kept)).receiptFile(kept);
  }

  /** What came out, with every round. @returns {Promise<any>} */
  results(id) {
    return this.account.get(`/api/elections/${id}/results`);
  }

  #openLog() {
    this.#log ??= this.#store
      .then((store) => Log.open(this.account.nodes, this.genesis, store, this.account))
      .catch((error) => {
        this.#log = null;
        throw error;
      });
    return this.#log;
  }
}
