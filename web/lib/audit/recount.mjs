// @ts-check
// The count made again, and held against the published one and against what the nodes found.

import { isFor } from "../counting/conditions.mjs";
import { ballotsOf, countQuestions } from "../counting/index.mjs";
import { couldChange } from "../counting/stability.mjs";
import { traitsOf } from "../counting/traits.mjs";
import { sha256 } from "../cryptography/sha256.mjs";
import { encode } from "../definitions/document.mjs";
import { equal, hex, u64, xor } from "../format/bytes.mjs";
import { frameHash } from "../format/frame.mjs";
import { readPaper, votesOf } from "../format/paper.mjs";
import { allMembers } from "./roll.mjs";

/**
 * @import { Definition } from "../../schemes/interface.mjs"
 * @import { Batch } from "../format/paper.mjs"
 * @import { Run } from "./checks.mjs"
 * @import { AuditState } from "./state.mjs"
 * @import { Election } from "./tables.mjs"
 * @typedef {{answers: (number | string)[][], weight: number, group: string}} Vote A valid ballot, opened.
 * @typedef {ReturnType<typeof countVotes>} CountDocument
 */

/**
 * The document of a count, to which a scheme may add members.
 * @param {Definition} definition @param {Uint8Array} eid @param {Vote[]} votes
 * @param {number} published The number of ballots, valid or not.
 * @param {Uint8Array} lot The seed that breaks ties.
 * @param {any} roll See `electorates`.
 * @param {Election} [election] For what the committee has added to the scheme's ballots.
 */
export function countVotes(definition, eid, votes, published, lot, roll, election) {
  /** @type {Record<string, number>} */
  const weights = {};
  for (const { weight } of votes) weights[weight] = (weights[weight] ?? 0) + 1;
  const entered = election?.paper.isFinal ? election.paper.entered : null;
  const batches = (entered && readPaper(entered.document)) ?? [];
  const seed = entered && batches.length ? xor(lot, frameHash("paper-lot", eid, u64(entered.timeUs))) : lot;
  /** @param {Vote[]} counted */
  const results = (counted) =>
    countQuestions(
      definition.questions,
      counted,
      seed,
      roll,
      definition.decimals,
      allMembers(definition),
      election?.withdrawals,
    );
  const all = votes.concat(batches.flatMap(votesOf));
  const questions = results(all);
  if (election) election.count.again = { tally: { lot: hex(seed), questions }, ballots: answersOf(definition, all) };
  return {
    version: 1,
    election: hex(eid),
    ballots: { published, valid: votes.length, invalid: published - votes.length },
    weights,
    lot: hex(seed),
    questions,
    ...(batches.length > 0 && { paper: paperShares(definition, batches, results(votes), questions) }),
  };
}

/** For each question, its answers with their votes. @param {Definition} definition @param {Vote[]} votes */
const answersOf = ({ questions }, votes) => questions.map((question, number) => ballotsOf(question, votes, number));

/**
 * The count with the valid ballots of every class, also of those that have none.
 * @param {CountDocument} count @param {{weight: number, group?: string}[]} classes @param {Vote[]} votes
 */
export function withClasses(count, classes, votes) {
  const valid = new Map(classes.map(({ weight, group = "" }) => [`${weight} ${group}`, 0]));
  for (const { weight, group } of votes) valid.set(`${weight} ${group}`, (valid.get(`${weight} ${group}`) ?? 0) + 1);
  return {
    ...count,
    weights: { ...Object.fromEntries(classes.map(({ weight }) => [weight, 0])), ...count.weights },
    ...(classes.some(({ group }) => group) && { registrars: [...valid.values()] }),
  };
}

/** @param {Definition} definition @param {Batch[]} batches @param {any[]} online @param {any[]} final The results. */
function paperShares(definition, batches, online, final) {
  /** @param {Batch[]} some */
  const shareOf = (some) => ({
    ballots: some.reduce((sum, { voters }) => sum + voters.length, 0),
    votes: some.reduce((sum, { voters, weight }) => sum + voters.length * weight, 0),
  });
  const questions = definition.questions.map((question, at) => {
    const share = shareOf(batches.filter(({ group }) => isFor(question, group)));
    const spoilt = batches.reduce((sum, batch) => sum + batch.questions[at].spoilt, 0);
    // With one office each, the seat may go to a runner-up, about whom nothing is proven.
    const mayMoveUp = Boolean(definition.one_office) && !traitsOf(question.method).isMotion && share.votes > 0;
    const matters = mayMoveUp || couldChange(question, online[at], final[at], share.votes, share.ballots);
    return { ...share, spoilt, could_change: matters };
  });
  return { ...shareOf(batches), questions };
}

/** What rests on the committee's word, or null. @param {Election} election @param {CountDocument | null} count */
export function paperReport({ definition, paper }, count) {
  if (!count?.paper) return null;
  const { ballots, votes, questions } = count.paper;
  return {
    ballots,
    votes: votes / 10 ** (definition?.decimals ?? 0),
    confirmed: paper.isConfirmedBySecond,
    could_change: questions.flatMap((share, at) => (share.could_change ? [at] : [])),
  };
}

/**
 * Makes the count of one election again, if the log has all that it takes.
 * @param {AuditState} state @param {Election} election @param {Run} run
 * @param {(done: number) => void} tell Hears how many ballots are open.
 */
export async function recount(state, election, run, tell) {
  const count = (await election.scheme?.recount(state, election, run, tell)) ?? null;
  const { at, document } = election.count;
  if (count && at && !equal(encode(count), document)) state.find("count", "TallyDiffers", at, "another count");
  return { recounted: count !== null, valid: count?.ballots.valid ?? 0, invalid: count?.ballots.invalid ?? 0, count };
}

/**
 * The nodes that attest another count than the published one, each with a finding.
 * @param {AuditState} state @param {Election} election
 */
export function checkAttestations(state, { count, isAttested }) {
  if (isAttested && !count.at) return []; // Nodes speak first: there is no count yet that they could dispute.
  const published = sha256(count.document);
  const dissenting = [...count.attestations].filter(([, { digest }]) => !equal(digest, published));
  for (const [node, { index }] of dissenting.sort(([a], [b]) => a - b)) {
    state.find("count", "TallyDisputed", index, `node ${node} attests another count`);
  }
  return dissenting.map(([node]) => node);
}

/** The nodes that never said what they found of the count, or of the ballots. @param {Election} election */
export const unheard = (election) =>
  election.count.judges.filter(
    (node) => !election.count.attestations.has(node) || election.scheme?.awaits?.(election, node),
  );
