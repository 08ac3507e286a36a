// @ts-check
// The order of the rules, and how one event is taken through them.

import { LIFE_CYCLE, SCHEME_OF } from "../../schemes/events.mjs";
import { equal } from "../format/bytes.mjs";
import { loadAudit } from "../scheme/audit.mjs";
import { schemeOf } from "../scheme/name.mjs";
import { ensure, holds } from "./book.mjs";
import { ACCOUNTS } from "./election/accounts.mjs";
import { API_KEYS } from "./election/api-keys.mjs";
import { ATTESTATION } from "./election/attestation.mjs";
import { CLOSING } from "./election/closing.mjs";
import { COMMITTEE, TELLERS, theActorIsAnOrganiser } from "./election/committee.mjs";
import { CORRECTIONS } from "./election/corrections.mjs";
import { COUNT } from "./election/count.mjs";
import { COUNT_GATE } from "./election/count-gate.mjs";
import { DRAFTS } from "./election/drafts.mjs";
import { ERASING } from "./election/erasing.mjs";
import { FORKS } from "./election/forks.mjs";
import { GIVING_UP } from "./election/giving-up.mjs";
import { GUESTS } from "./election/guests.mjs";
import { HELD_WITHDRAWALS } from "./election/held-withdrawals.mjs";
import { CORRECTION_LIST, HISTORY } from "./election/history.mjs";
import { LISTING } from "./election/listing.mjs";
import { LOST_CODE_FILE } from "./election/lost-code-file.mjs";
import { MEETINGS } from "./election/meetings.mjs";
import { MOTIONS } from "./election/motions.mjs";
import { NODES } from "./election/nodes.mjs";
import { definitionIn, OPENING, SECOND_ROUND } from "./election/opening.mjs";
import { ORDERING } from "./election/ordering.mjs";
import { PAPER } from "./election/paper.mjs";
import { PAUSING } from "./election/pausing.mjs";
import { PROXIES } from "./election/proxies.mjs";
import { REISSUING } from "./election/reissuing.mjs";
import { RETENTION } from "./election/retention.mjs";
import { ROLL } from "./election/roll.mjs";
import { ROLL_CALL } from "./election/roll-call.mjs";
import { ROUNDS } from "./election/rounds.mjs";
import { RULINGS } from "./election/rulings.mjs";
import { SITTINGS } from "./election/sittings.mjs";
import { STATEMENTS } from "./election/statements.mjs";
import { SUCCESSION } from "./election/succession.mjs";
import { TRUSTEES } from "./election/trustees.mjs";
import { VOTING_CODES } from "./election/voting-codes.mjs";
import { WITHDRAWALS } from "./election/withdrawals.mjs";

/**
 * @import { Chapter, Step, Topic } from "./book.mjs"
 * @import { Kind } from "./events.mjs"
 * @import { When } from "./life-cycle.mjs"
 */

// The first rule that an event breaks names the finding, so both verifiers must keep to the same order. The topics of
// the election's ballot scheme stand between these two lists. tests/web/test_rule_book.py compares the order for each
// event with Python's.

export const BEFORE_SCHEME = [
  // The cluster and its people
  NODES,
  FORKS,
  ACCOUNTS,
  API_KEYS,
  COMMITTEE,
  TELLERS,
  RETENTION,
  // The course of an election
  ROLL,
  OPENING,
  TRUSTEES,
  CLOSING,
  CORRECTIONS,
  WITHDRAWALS,
  HELD_WITHDRAWALS,
  STATEMENTS,
  REISSUING,
  SUCCESSION,
  COUNT,
  COUNT_GATE,
  GIVING_UP,
  ERASING,
  PAUSING,
];

export const AFTER_SCHEME = [
  ATTESTATION,
  DRAFTS,
  ROLL_CALL,
  MEETINGS,
  SITTINGS,
  SECOND_ROUND,
  VOTING_CODES,
  LOST_CODE_FILE,
  PROXIES,
  PAPER,
  LISTING,
  GUESTS,
  MOTIONS,
  ROUNDS,
  RULINGS,
  // The organiser's order is the last rule of every act.
  ORDERING,
  HISTORY,
  CORRECTION_LIST,
];

/** @type {Partial<Record<Kind, When>>} */
const WHEN = LIFE_CYCLE;

/** Checks an event and, unless it is void, applies it. @param {Step<Kind>} step */
export async function take(step) {
  /** @type {Chapter<Step<Kind>>[]} */
  const chapters = [];
  /** @param {Topic[]} topics */
  const enforce = async (topics) => {
    for (const topic of topics) {
      const chapter = /** @type {Chapter<Step<Kind>> | undefined} */ (topic[step.kind]);
      if (chapter) chapters.push(chapter);
      for (const rule of chapter?.rules ?? []) await rule(step);
    }
  };
  const counts = await holds(step, async () => {
    theActorIsAnOrganiser(step);
    theLifeCycleAllowsIt(step);
    await enforce(BEFORE_SCHEME);
    await enforce((await schemeFor(step))?.topics ?? []);
    await enforce(AFTER_SCHEME);
  });
  if (!counts) return;
  for (const { objections = [] } of chapters)
    for (const objection of objections) await holds(step, () => objection(step));
  for (const { changes = [] } of chapters) for (const change of changes) await change(step);
  for (const { checks = [] } of chapters) for (const check of checks) await check(step);
}

/** @param {Step<Kind>} step */
function theLifeCycleAllowsIt({ kind, event, election }) {
  const when = WHEN[kind];
  if (!when) return;
  ensure(election, "ballots", "UnknownElection", "it was never drafted");
  // The opening brings the eid. Every later event names it.
  const eid = "eid" in event && kind !== "ElectionOpened" ? event.eid : undefined;
  ensure(!eid || equal(eid, election.eid), "ballots", "WrongElection", "eid is not that of the election");
  ensure(when.during.includes(election.status), when.level, when.finding, `the election is ${election.status}`);
  const fits = !SCHEME_OF[kind] || !election.definition || SCHEME_OF[kind] === schemeOf(election.definition);
  ensure(fits, "ballots", "WrongElection", "the election has another ballot scheme");
}

/** That of the election. Until it is opened, only a scheme's own events have one. @param {Step<Kind>} step */
function schemeFor(step) {
  if (step.kind === "ElectionOpened") return loadAudit(schemeOf(definitionIn(step.event)));
  const owner = SCHEME_OF[step.kind];
  return step.election?.scheme ?? (owner ? loadAudit(owner) : null);
}
