// Prints what the holder's phone shows for each member, from the routes' answers on its input.

import { readFileSync } from "node:fs";
import { ballotAnswer } from "../../../web/lib/answer-state.mjs";
import { readDefinition } from "../../../web/lib/definitions/definition.mjs";
import { fillIn, handTotals, proxyBallots } from "../../../web/lib/directed-ballots.mjs";
import { unbase64url } from "../../../web/lib/format/bytes.mjs";

const { vote, motions, contests, proxies, members } = JSON.parse(readFileSync(0, "utf8"));
const definition = readDefinition(unbase64url(vote.definition));
const { questions } = definition;
const withdrawn = vote.withdrawn.map((options, number) => options.map((option) => questions[number].options[option]));
const proxyOf = (member) => proxies.find((proxy) => proxy.member.id === member);
const ballots = proxyBallots({ id: vote.id, definition, withdrawn }, motions, members, proxyOf, contests);

/** Returns the marks that the holder announces for a member, or null. In a named vote, each has a pile of her own. */
function announced(member, number) {
  const pile = handTotals(definition, ballots, number).find((pile) => pile.members[0].id === member.id);
  const hands = Object.keys(pile?.hands ?? {}).filter((hand) => pile.hands[hand]);
  const marks = hands.flatMap((hand) => (hand[0] === "[" ? JSON.parse(hand) : ballotAnswer(questions[number], hand)));
  return pile ? marks : null;
}

const lines = (ballot) =>
  ballot.directions.map(({ question, given }) => ({
    shown: given.length > 0,
    phone: fillIn(definition, ballot)[question],
    hand: announced(ballot.member, question),
  }));

console.log(JSON.stringify(Object.fromEntries(ballots.map((ballot) => [ballot.member.id, lines(ballot)]))));
