// @ts-check
// Checks every shuffle and all shares, decrypts the ballots, and counts them again.

import { countVotes, withClasses } from "../../../lib/audit/recount.mjs";
import { electorates } from "../../../lib/audit/roll.mjs";
import { stage } from "../../../lib/parallel/work.mjs";
import { faultOf } from "../group.mjs";
import { decodePlaintext } from "../plaintext.mjs";
import { levelOf } from "./faults.mjs";
import { countOf, definitionOf, openingOf } from "./tables.mjs";

/**
 * @import { Run } from "../../../lib/audit/checks.mjs"
 * @import { AuditState } from "../../../lib/audit/state.mjs"
 * @import { Election } from "../../../lib/audit/tables.mjs"
 * @import { SignedStep } from "../count.mjs"
 * @import { Work } from "../../../lib/parallel/work.mjs"
 */

/** Roughly how long each takes, for the progress. */
const COSTS = { shuffle: 5, shares: 1 };

/**
 * Checks the steps that the nodes decided, each at most once. Returns the first that they accepted although it is wrong,
 * after which nothing can be checked. Without one, `countOf(election)` is right.
 * @param {Election} election @param {Work} work
 * @param {(step: SignedStep, isAccepted: boolean) => boolean} [isNeeded] A trustee need not check all of them.
 */
export async function checkSteps(election, work, isNeeded = () => true) {
  const needed = openingOf(election).decided.filter(({ step, rejectedFor }) => isNeeded(step, !rejectedFor));
  const total = needed.reduce((sum, { step, fault }) => sum + (fault === undefined ? COSTS[step.kind] : 0), 0);
  let done = 0;
  for (const decided of needed) {
    const { step, before } = decided;
    if (decided.fault === undefined) {
      const part = stage(work, done / total, (done + COSTS[step.kind]) / total);
      decided.fault = await faultOf(() => before.checkProof(step, part));
      done += COSTS[step.kind];
    }
    if (decided.fault && !decided.rejectedFor) return { ...decided, fault: decided.fault };
  }
  return null;
}

/** @param {AuditState} state @param {Election} election */
function noNodeDisputesARightStep(state, election) {
  for (const { index: step, attestations } of openingOf(election).decided.filter(({ fault }) => fault === "")) {
    for (const [node, { fault, index }] of attestations) {
      if (fault)
        state.find("count", "StepDisputed", index, `node ${node} attests ${fault}, but entry ${step} is right`);
    }
  }
}

/** @param {AuditState} state @param {Election} election @param {Run} _run @param {(done: number) => void} tell */
export async function recount(state, election, _run, tell) {
  /** @type {Work} */
  const work = { ...state.workFor("mixnet"), onProgress: (fraction) => tell(Math.floor(fraction * election.casts)) };
  const wrong = await checkSteps(election, stage(work, 0, 0.9));
  noNodeDisputesARightStep(state, election);
  if (wrong) {
    const { fault, index, step } = wrong;
    state.find(levelOf(fault), fault, index, `the nodes accepted a wrong step of key holder ${step.author}`);
    if (election.count.at) state.find("count", "CannotRecount", election.count.at, "it rests on a wrong step");
  }
  if (wrong || !openingOf(election).isDecrypted) return null;

  const definition = definitionOf(election);
  const { classes } = definition.mixnet;
  const { plaintexts, lot } = await countOf(election).decrypt(stage(work, 0.9, 1));
  const votes = classes.map(({ weight, group = "" }, weightClass) =>
    plaintexts[weightClass].flatMap((plaintext) => {
      const answers = decodePlaintext(definition.questions, plaintext);
      return answers ? [{ answers, weight, group }] : [];
    }),
  );
  const roll = electorates(definition, election.roll);
  const count = countVotes(definition, election.eid, votes.flat(), election.casts, lot, roll, election);
  return withClasses(count, classes, votes.flat());
}

/** The wrong steps that the nodes rejected. They changed nothing, and are no finding. @param {Election} election */
export const rejectedSteps = (election) =>
  openingOf(election).decided.flatMap(({ index, step: { kind, author }, rejectedFor, fault }) =>
    rejectedFor && fault ? [{ index, kind, author, fault }] : [],
  );
