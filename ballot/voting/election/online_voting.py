"""What holds whenever a signed-in voter votes, in every ballot scheme. A scheme's own topic calls these functions."""

from typing import Any

from msgspec import UNSET

from ...ledger.format.entry import Entry
from .. import tables as t
from ..life_cycle import CASTING
from ..state import Place, Plus, View, put
from .book import Changes, Denied, Violation, definition_of, election_of
from .participation import VoteCommand, VoteRequest, require_first_vote
from .proxies import holder_rows, proxy_used, require_proxy_in_force
from .roll import has_key, weight_of
from .topic import Topic
from .voting_codes import require_code_signature, signers_key

Topic(
    findings={"ballots": "IssuedTwice NotOnRoll CastOutsideElection ActedWhilePaused"},
    refusals={
        "CodeEnded": (410, "This voting code has ended"),
        "ElectionPaused": (409, "The election is paused after a restore"),
        "NotOnRoll": (403, "This voter is not on the roll"),
    },
)


def request_rows(request: VoteRequest) -> list[Place]:
    """The rows that `require_right_to_vote` reads."""
    voter = request.voter
    return [t.Voter.place(request.election, voter), t.Participation.place(request.eid, voter), *holder_rows(request)]


def list_rows(cmd: VoteCommand) -> list[Place]:
    """The rows that `admit_request` reads besides the `request_rows`."""
    return [t.Voter.place(cmd.meeting, _listed_signer(cmd))] if cmd.meeting else []


def _listed_signer(cmd: VoteCommand) -> bytes:
    return cmd.listed_as or cmd.holder or cmd.voter


def admit_request(view: View, cmd: VoteCommand) -> dict[str, Any]:
    """Returns the fields of the event's `VoteRequest`. Refuses a code that has ended on the meeting's list, whose key
    the vote's roll still has. That is no rule and no objection, because honest logs of earlier versions may break it.
    """
    vote = election_of(view, cmd.election)
    if vote.meeting and vote.meeting == cmd.meeting and vote.definition:
        key = signers_key(view, cmd, definition_of(vote.definition))
        if key and not has_key(view, vote.meeting, _listed_signer(cmd), key):
            raise Denied("CodeEnded", "this code has ended on the meeting's list: a new one counts from the next vote")
    proxy = {"holder": cmd.holder, "meeting": cmd.meeting or UNSET} if cmd.holder else {}
    return {"election": cmd.election, "eid": cmd.eid, "voter": cmd.voter, "signature": cmd.signature or UNSET, **proxy}


def require_right_to_vote(view: View, event: VoteRequest, message: bytes, now_us: int) -> None:
    """The voter is in time, is on the roll and has not voted. `message` is what a voting code must have signed."""
    require_voting_time(election_of(view, event.election), event, now_us)
    if not weight_of(view, event.election, event.voter):
        raise Violation("NotOnRoll", "the voter is not on the roll of this election", refusal="NotOnRoll")
    require_first_vote(view, event.eid, event.voter)
    require_code_signature(view, event, message)
    require_proxy_in_force(view, event)


def require_unpaused(election: t.Election) -> None:
    if election.is_paused:
        detail = "the server was restored from a backup, and the organiser has not yet decided whether voting goes on"
        raise Violation("ActedWhilePaused", detail, refusal="ElectionPaused")


def require_voting_time(election: t.Election, event: object, now_us: int) -> None:
    """Refuses a vote during a pause, or after the closing time, since a leader could put off the close.

    The finding for a late vote is the one that the event has in a wrong state.
    """
    require_unpaused(election)
    if election.is_past_closing_time(now_us):
        finding = getattr(event, "when", CASTING).finding
        raise Violation(finding, "the closing time has passed", refusal="ElectionClosed")


def voted_online(event: VoteRequest, entry: Entry, digest: bytes, *, with_ballot: bool) -> Changes:
    """`digest` identifies the request, for when it is repeated. `with_ballot`: the same entry has the ballot."""
    yield put(t.Participation, event.eid, event.voter, blinded=digest, issued_at=entry.index)
    voters = put(t.Election, event.election, issued=Plus(1))
    yield voters | put(t.Election, event.election, cast_count=Plus(1)) if with_ballot else voters
    yield from proxy_used(event)
