// All that a vote needs after its first screen, loaded while the voter types.

import { loadVoting } from "../lib/scheme/voter.mjs";
import { openLog } from "../ui/open-log.mjs";
import { DEVICE_SCREENS } from "./devices.mjs";
import { INCLUSION_SCREENS } from "./inclusion.mjs";
import { BALLOT_SCREENS } from "./marking.mjs";
import { RESTORE_SCREENS } from "./restored.mjs";
import { MEMBER_SCREENS } from "./whose.mjs";

export { provenElection, sealBallot, standingOf } from "../lib/client/casting.mjs";
export { isFor } from "../lib/counting/conditions.mjs";
export { readDefinition } from "../lib/definitions/definition.mjs";
export { normalForm } from "../lib/definitions/names.mjs";
export { loadVoting } from "../lib/scheme/voter.mjs";
export { pickFile, saveFile } from "../ui/files.mjs";
export { answerOf, emptyMarks, hasValidPoints, isAnswered, withoutCandidates, withWrittenName } from "./answers.mjs";
export { PrivateLink, waysOut } from "./devices.mjs";
export { loadForms } from "./question.mjs";
export { lostReceiptOffer } from "./restored.mjs";
export { codeEnding, isHolder, memberLine, nameOf, storeOf, voteOf } from "./whose.mjs";

/** @import { SchemeVoting } from "../schemes/interface.mjs" */

/** By the name that the booth knows a screen by. */
export const SCREENS = {
  ...BALLOT_SCREENS,
  ...DEVICE_SCREENS,
  ...INCLUSION_SCREENS,
  ...MEMBER_SCREENS,
  ...RESTORE_SCREENS,
};

/** @param {SchemeVoting} [scheme] The default one, unless it is given. */
export async function voter(account, store, casting, scheme) {
  const { Voter } = scheme ?? (await loadVoting());
  const log = await openLog(account.nodes, store, account);
  return new Voter(account, log, store, casting);
}
