"""What an organiser reads before the opening: the whole ballot, as `ballot voter` shows it, and what is amiss."""

from collections.abc import Iterator, Mapping
from typing import Any

import msgspec

from ..client.answers import show_question
from ..client.organiser import Organiser
from ..ledger.format.base64url import unb64
from ..voting.contests.rule_coverage import coverage_in_words
from ..voting.counting.conditions import can_pass_outvoted
from ..voting.counting.words import amount
from ..voting.definitions.question import Question
from .named_votes import NAMED, is_named


def whole_ballot(election: Mapping[str, Any]) -> Iterator[str]:
    yield from (text for name in ("organised_by", "title", "description") if (text := election[name]))
    yield from (f"Attached: {attachment['name']}" for attachment in election.get("attachments", ()))
    yield from [NAMED] if is_named(election) else []
    yield from ["Members may vote on paper."] if election.get("paper") else []
    questions = msgspec.convert(election["questions"], list[Question])
    for number, question in enumerate(questions, 1):
        yield f"\nQuestion {number} of {len(questions)}: " + "\n".join(show_question(question))
        if question.groups:
            yield f"Only for {', '.join(question.groups)}"
    yield ""


def rule_readings(election: Mapping[str, Any]) -> Iterator[str]:
    """Says whom the rules of a saved draft cover, because a file may name candidates by outdated ids."""
    for contest in election.get("contests") or ():
        names = {candidate["id"]: candidate.get("name", "") for candidate in contest.get("candidates", ())}
        yield from (f"{contest['text']}: {line}" for line in coverage_in_words(contest.get("rules", {}), names))
    yield from (f"warning: {warning}" for warning in election.get("warnings", ()))


async def obstacles(at: Organiser, election: Mapping[str, Any]) -> list[str]:
    """Why this draft cannot open as it is, and what to do. A vote in a meeting gets its roll and deadline later."""
    if election["status"] != "draft" or election["meeting"]:
        return []
    has_quorum = any("quorum" in question["rules"] for question in election["questions"])
    quorums = (await at.quorum(unb64(election["id"])))["quorums"] if has_quorum else []
    found = [_out_of_reach(one) for one in quorums if 0 < one["roll"] < one["needed"]]
    if election["way"] != "mail" and not election["closes_at"]:
        found.append("with voting codes it needs a deadline: `ballot organiser deadline ELECTION TIME`")
    return found


async def without_address(at: Organiser, election: bytes) -> list[dict[str, Any]]:
    """The members on the roll whom no mail reaches."""
    return [voter async for voter in at.voters(election, has_email="no")]


async def cannot_vote(at: Organiser, election: Mapping[str, Any]) -> list[str]:
    """A warning if members of this draft have neither an address nor a code."""
    if election["status"] != "draft" or election["way"] != "mail":
        return []
    count = sum(not voter["key"] for voter in await without_address(at, unb64(election["id"])))
    how = "`ballot organiser codes make ELECTION FILE --way mail` before the opening"
    fate = "can vote only on paper" if election["paper"] else "cannot vote"
    return [f"warning: {amount(count, 'voters')} without an address {fate}. For letters: {how}"] if count else []


def low_majorities(election: Mapping[str, Any], registrars: Mapping[str, Any]) -> Iterator[str]:
    groups = [group["name"] for group in registrars["groups"]]
    for number, question in enumerate(msgspec.convert(election["questions"], list[Question]), 1):
        if can_pass_outvoted(question, groups):
            yield f"warning: question {number} could pass with more No than Yes votes"


def _out_of_reach(quorum: Mapping[str, Any]) -> str:
    needed = amount(quorum["needed"], "voters" if quorum["by"] == "heads" else "votes")
    said = f"question {quorum['question'] + 1} has a quorum of {needed}, and the roll has only {quorum['roll']} for it"
    return f'{said}: add voters, or lower its rule "quorum" with `ballot organiser draft FILE --change ELECTION`'
