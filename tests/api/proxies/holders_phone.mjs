// @ts-check
// Prints what a holder's phone makes of the routes' answers, which it reads from its input.
// `habits` says how she decides: by question, and by the member's advice or "none".

import { readFileSync } from "node:fs";
import { readDefinition } from "../../../web/lib/definitions/definition.mjs";
import {
  ballotAnswer,
  fillIn,
  groupsOf,
  handTotals,
  isFilledIn,
  proxyBallots,
} from "../../../web/lib/directed-ballots.mjs";
import { unbase64url } from "../../../web/lib/format/bytes.mjs";

const { vote, motions, contests, proxies, hands, habits } = JSON.parse(readFileSync(0, "utf8"));
const definition = readDefinition(unbase64url(vote.definition));
/** @param {string} member */
const proxyOf = (member) => proxies.find((/** @type {any} */ proxy) => proxy.member.id === member);
const members = [...vote.voters.filter((/** @type {any} */ voter) => voter.as_proxy), ...hands];
const ballots = proxyBallots({ id: vote.id, definition }, motions, members, proxyOf, contests);
const left = groupsOf(ballots)
  .filter((group) => !isFilledIn(group))
  .map((group) => ({ ...group, decision: habits[group.question]?.[group.answer ?? "none"] }));
const decisions = Object.fromEntries(
  left
    .filter(({ decision }) => decision)
    .map(({ key, question, decision }) => [key, ballotAnswer(definition.questions[question], decision)]),
);
/** @param {(ballot: (typeof ballots)[0]) => unknown} read */
const byMember = (read) => Object.fromEntries(ballots.map((ballot) => [ballot.member.id, read(ballot)]));

console.log(
  JSON.stringify({
    filled: byMember((ballot) => fillIn(definition, ballot)),
    decided: byMember((ballot) => fillIn(definition, ballot, decisions)),
    texts: byMember(({ text }) => text),
    hands: [...definition.questions.keys()].map((question) => handTotals(definition, ballots, question)),
    left,
  }),
);
