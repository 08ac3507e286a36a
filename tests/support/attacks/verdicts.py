"""Attacks by insiders on verdicts: every node signs a count that ignores a rule of the question."""

from collections.abc import Callable
from functools import cache
from typing import Any

import msgspec
from msgspec.structs import replace

from ballot.replay.export.records import Record
from ballot.schemes.blind.voting.definition import BlindDefinition, pad_length
from ballot.voting.counting.conditions import Electorate
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import About, Question
from ballot.voting.tally import count_document
from tests.support.attacks.base import Attack, another, defined
from tests.support.attacks.count import tally_of, told
from tests.world.election import ELECTION, ElectionLog, open_board
from tests.world.keys import trustee_key
from tests.world.log import seal_drafts
from tests.world.meeting import MeetingLog

ASKED = {
    "not_carried": Question("Statutes?", "motion", ["Yes", "No"], 1, {"needs": ">=2/3", "of": "roll"}),
    "no_quorum": Question("Chair?", "plurality", ["Ada", "Bo"], 1, {"quorum": ">1/2"}),
    "no_majority": Question("Deputy?", "plurality", ["Ada", "Bo"], 1, {"needs": ">1/2"}),
    "tied": Question("Treasurer?", "irv", ["Ada", "Bo"], 2, {"ties": "open"}),
    "none_of_these": Question("Secretary?", "stv", ["Ada", "None of these"], 2, {"none_of_these": 1}),
}
"""The questions by the verdict that two valid ballots give them."""


class VerdictLog(ElectionLog):
    answers = ([[0], [0], [0], [0], [1]], [[0], [0], [1], [1], [1, 0]])

    def _definition(self, root: bytes) -> BlindDefinition:
        questions = list(ASKED.values())
        return replace(super()._definition(root), questions=questions, pad_len=pad_length(questions))


@cache
def verdict_log() -> VerdictLog:
    return VerdictLog()


def ignored(verdict: str) -> Attack:
    """The question is counted as if it had no rule of its own."""

    def make(_: ElectionLog) -> list[Record]:
        log, number = verdict_log(), list(ASKED).index(verdict)
        bare = [replace(one, rules={}) for one in ASKED.values()]
        votes = open_board(log.definition, log.eid, log.board, {1: trustee_key(1)})
        wrong = document.decode(count_document(replace(log.definition, questions=bare), log.eid, votes))
        value = tally_of(log)
        value["questions"][number] = wrong["questions"][number]
        return seal_drafts(told(log, value))

    return Attack("TallyDiffers", make)


def smaller_roll(_: ElectionLog) -> list[Record]:
    """Majority and quorum are worked out from a roll of those who voted."""
    log = verdict_log()
    votes = open_board(log.definition, log.eid, log.board, {1: trustee_key(1)})
    return seal_drafts(told(log, document.decode(count_document(log.definition, log.eid, votes, Electorate(2, 2)))))


class MethodLog(ElectionLog):
    """The same votes say yes and no. Ada has more points than Bo, and as many voters prefer each."""

    answers = ([[0], [0], [0, 1], [5, 0]], [[1], [0], [0, 2], [3, 4]])

    def _definition(self, root: bytes) -> BlindDefinition:
        questions = [
            Question("Dues?", "motion", ["Yes", "No"], 1, {"needs": ">=1/2"}),
            Question("Merger?", "motion", ["Yes", "No"], 1, {"quorum": 3}),
            Question("Board?", "meek", ["Ada", "Bo", "Cy"], 3, {"seats": 2}),
            Question("Chair?", "star", ["Ada", "Bo"], 2),
        ]
        return replace(super()._definition(root), questions=questions, pad_len=pad_length(questions))


@cache
def method_log() -> MethodLog:
    return MethodLog()


def counted_as(number: int, honest: Callable[[], ElectionLog] = method_log, **changes: Any) -> Attack:
    """One question is counted as if it said something else, and keeps the name of its method."""

    def make(_: ElectionLog) -> list[Record]:
        log, value = honest(), tally_of(honest())
        asked = list(log.definition.questions)
        method, asked[number] = asked[number].method, replace(asked[number], **changes)
        votes = open_board(log.definition, log.eid, log.board, {1: trustee_key(1)})
        wrong = document.decode(count_document(replace(log.definition, questions=asked), log.eid, votes, log.roll))
        value["questions"][number] = wrong["questions"][number] | {"method": method}
        return seal_drafts(told(log, value))

    return Attack("TallyDiffers", make)


def second_round(log: ElectionLog, after: str = "TallyPublished") -> list[Record]:
    return seal_drafts([*log.drafts[: log.find(after) + 1], *another(log, first_round=ELECTION.hex())])


class UndecidedMeetingLog(MeetingLog):
    answers = ([[0]], [[1]])

    def _definition(self, root: bytes) -> BlindDefinition:
        questions = [ASKED["no_majority"]]
        return replace(super()._definition(root), questions=questions, pad_len=pad_length(questions))


def round_outside_its_meeting(log: ElectionLog) -> list[Record]:
    return seal_drafts([*UndecidedMeetingLog().drafts, *another(log, first_round=ELECTION.hex())])


def asking(method: str, rules: dict[str, Any], **more: Any) -> Attack:
    question = msgspec.to_builtins(Question("Who?", method, ["Ada", "Bo"], 1, rules, **more))
    return Attack("MalformedDefinition", defined(questions=[question]))


VERDICT_ATTACKS: dict[str, Attack] = {
    "a motion is carried without its majority": ignored("not_carried"),
    "somebody is elected without the quorum": ignored("no_quorum"),
    "somebody is elected without the majority": ignored("no_majority"),
    "a lot fills a seat that stays open": ignored("tied"),
    "none of these is given a seat": ignored("none_of_these"),
    "a verdict goes by a smaller roll": Attack("TallyDiffers", smaller_roll),
    "a tie carries a motion": counted_as(0, rules={"needs": ">=1/3"}),
    "a motion is carried without its quorum": counted_as(1, rules={}),
    "Meek is counted by another STV": counted_as(2, method="stv"),
    "STAR is counted without its final": counted_as(3, method="score"),
    "a quorum is more than all": asking("irv", {"quorum": "3/2"}),
    "a majority is asked of a method that has none": asking("stv", {"needs": ">1/2"}),
    "none of these is no option": asking("irv", {"none_of_these": 2}),
    "a photo is fetched from elsewhere": asking("irv", {}, about=[About(photo="https://example.org/a.jpg"), About()]),
    "yes and no are shuffled": asking("motion", {}, shuffle=True),
    "a first round is no election's id": Attack("MalformedDefinition", defined(first_round="00")),
    "a first round is not in the log": Attack("FirstRoundWrongly", defined(first_round="00" * 16)),
    "a first round is not counted yet": Attack(
        "FirstRoundWrongly", lambda _: second_round(verdict_log(), "ElectionClosed")
    ),
    "a first round left no seat open": Attack("FirstRoundWrongly", second_round),
    "a second round leaves its meeting": Attack("FirstRoundWrongly", round_outside_its_meeting),
}
