"""How secret a vote was. A meeting's minutes have one paragraph on that, and a sentence for each exception."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ...reports.catalogue import Catalogue
from ...voting.anonymity import Exposure
from ...voting.scheme import is_named_vote
from .record import VoteRecord


def slips_in(vote: VoteRecord) -> int:
    return vote.results.paper.slips if vote.results.paper else 0


def is_show_of_hands(vote: VoteRecord) -> bool:
    """Tells whether it is a vote of a meeting whose ballots were all by hand."""
    accounting = vote.results.accounting
    return bool(vote.election.meeting and accounting.on_paper) and not (accounting.cast or slips_in(vote))


def exposure_of(vote: VoteRecord) -> Exposure:
    """The online ballots that may not be secret, and a meeting's paper slips."""
    results = vote.results
    slips = [warning.ballots for warning in results.secrecy if warning.cause == "paper" and vote.election.meeting]
    return Exposure(results.exposed + sum(slips), results.alone + slips.count(1))


class _SecretBallots(NamedTuple):
    """Of the ballots that were meant to be secret, some are `traceable`, and others are `at_risk`."""

    total: int
    traceable: int
    at_risk: int


def _secret_ballots(vote: VoteRecord) -> _SecretBallots:
    if not vote.results.tally or is_named_vote(vote.election.scheme):
        return _SecretBallots(0, 0, 0)
    total = vote.results.accounting.cast + slips_in(vote)
    few, alone = (min(count, total) for count in exposure_of(vote))  # Those include unfinished votes.
    on_paper = vote.results.paper.exposed if vote.results.paper else 0
    return _SecretBallots(total, alone, min(few + on_paper, total) - alone)


def secrecy_paragraph(words: Catalogue, votes: Sequence[VoteRecord]) -> Iterator[str]:
    """Yields its sentences. There are none if no ballot was meant to be secret."""
    ballots = list(map(_secret_ballots, votes))
    if any(count.total for count in ballots):
        yield words("minutes.secrecy")
    if any(count.traceable or count.at_risk for count in ballots):
        yield words("minutes.secrecy.reason")


def secrecy_sentence(words: Catalogue, vote: VoteRecord) -> str:
    """Says for whom a counted vote was not secret. It is empty if the vote was secret for everybody."""
    if is_show_of_hands(vote):
        return words("minutes.hands")
    if is_named_vote(vote.election.scheme):
        return words("minutes.named")
    ballots = _secret_ballots(vote)
    exceptions = {
        "hands": vote.results.accounting.on_paper - slips_in(vote),
        "traceable": ballots.traceable,
        "at_risk": ballots.at_risk,
    }
    clauses = [words(f"minutes.secrecy.{name}", count=count) for name, count in exceptions.items() if count]
    return words("minutes.secrecy.exceptions", exceptions=words.join(clauses)) if clauses else ""
