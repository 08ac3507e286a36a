// @ts-check
// What can happen after a count, and the decision that follows from it.

import { except, setKey } from "./ties.mjs";

/**
 * @import { Contest } from "./contest.mjs"
 * @import { Result } from "./finishing-order.mjs"
 * @typedef {{question: number, kind: string, candidates: string[], chosen: string[], new_vote: boolean}} Ruling
 * @typedef {{question: number, contest: Contest}} LaterRound
 * @typedef {{question: number, name: string}} Withdrawal From a further round that was never counted.
 * @typedef {{contest: Contest}} NewContest A later vote of the same meeting. Its question gets the next number.
 * @typedef {Ruling | LaterRound | Withdrawal | NewContest} Step
 * @typedef {{name: string, term: string | null, round: number, accepted: boolean, replaces: string | null}} Seat
 * @typedef {{name: string, reason: string, detail: string}} PassedOver
 * @typedef {{candidates: string[], seats: number, decidable: boolean, round: number, about: string}} OpenTie
 * @typedef {{seats: number, reason: string, next_step: string, detail: string}} Unfilled
 * @typedef {{without: string[], candidates: string[], votes: (number | string)[], decimals: number, round: number,
 *   result: Result | null}} FurtherCount
 * @typedef {{name: string, seats: number, holders: string[], reserves: string[]}} ListSeats
 * @typedef {{verdict: string, seats: Seat[], open_seats: number, passed_over: PassedOver[], reserves: string[],
 *   recounts: FurtherCount[], order: string[][], tie: OpenTie | null, by_lot: boolean, by_ruling: boolean,
 *   differs: boolean, rounds: {election: string, question: number}[], ties: OpenTie[], unfilled: Unfilled[],
 *   eligible: string[], runoff: string[], released: string[], seat_names: string[], untried_ties: boolean,
 *   lists?: ListSeats[]}} Decision As the API shows it.
 */

/** A decision whose other fields are empty. @param {Partial<Decision> & {verdict: string}} fields @returns {Decision} */
export const decisionWith = (fields) => ({
  seats: [],
  open_seats: 0,
  passed_over: [],
  recounts: [],
  reserves: [],
  order: [],
  tie: null,
  by_lot: false,
  by_ruling: false,
  differs: false,
  rounds: [],
  ties: fields.tie ? [fields.tie] : [],
  unfilled: [],
  eligible: [],
  runoff: [],
  released: [],
  seat_names: [],
  untried_ties: false,
  ...fields,
});

/** Whether a ruling may decide this tie, names exactly the tied, and chooses some. @param {Ruling} ruling @param {OpenTie} tie */
export const decides = ({ candidates, chosen }, tie) =>
  tie.decidable &&
  setKey(candidates) === setKey(tie.candidates) &&
  chosen.length > 0 &&
  !except(chosen, candidates).length &&
  except(candidates, chosen).length > 0;

/** These rulings neither give nor take a seat, so they may be made while a further round is running. */
export const SEAT_KEEPING = ["accepted", "conceded"];
