"""Votes on paper, or by hand in a meeting. The committee ticks off who voted, and enters the ballots after the close.

The count waits meanwhile, so that nobody who enters them knows the online result. A second organiser confirms them, if
the election has one. Until then they are sealed: if the log showed them before and after a late envelope, the
difference would be one member's vote. In a meeting everybody has seen the hands or the ballot box, and the entry of the
chair or of a teller is enough.
"""

from contextlib import suppress
from functools import lru_cache
from typing import Annotated, Any

from msgspec import UNSET, Meta, UnsetType
from msgspec.structs import replace

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import orders
from .. import tables as t
from ..franchise import Franchise
from ..life_cycle import OPEN, UNCOUNTED, Status, When, before_close_or
from ..orders import MOST_ORDERED
from ..paper import MAX_PAPER_VOTERS, PaperBatch, PaperError, check_batch, decode_paper, paper_digest, takes_paper
from ..scheme import is_named_vote
from ..state import Place, Put, View, put
from ..versions import Since
from ..weight import joined
from .book import (
    Changes,
    Decided,
    Denied,
    Violation,
    change,
    decision,
    definition_of,
    election_of,
    enforce,
    happens,
    organised_by,
    rule,
)
from .count_gate import count_waits_for
from .messages import Cause, Command, Event, Hash, Id, Number, OrderBytes, OrderedEvent, PrivatePart
from .participation import has_voted, has_voted_offline, offline_votes_undone, voted_offline
from .roll import franchise_of, weight_of
from .topic import Topic

TOPIC = Topic(
    findings={"ballots": "PaperNotAllowed PaperTooLate TickedWrongly MalformedPaper PaperDiffers PaperNotConfirmed"},
    refusals={
        "NoPaper": (409, "The election has no paper ballots"),
        "VotedOnline": (409, "The member has voted online"),
        "AlreadyTicked": (409, "The member is ticked off already"),
        "NotTicked": (409, "The member is not ticked off"),
        "BadPaperBallots": (422, "These cannot be ballots of the election"),
        "PaperDiffers": (409, "The ballots do not match the members who are ticked off"),
        "PaperChanged": (409, "The paper ballots were changed meanwhile"),
        "SecondOrganiserNeeded": (403, "Another organiser has to confirm"),
    },
)
TICKING = When({OPEN, *UNCOUNTED}, "PaperTooLate", before_close_or("ElectionNotOpen", "TooLate"))
ENTERING = When(UNCOUNTED, "PaperTooLate", before_close_or("NotClosed", "TooLate"))

Voters = Annotated[list[Id], Meta(min_length=1, max_length=MOST_ORDERED)]


class PaperEvent(OrderedEvent, frozen=True, kw_only=True):
    """`by` is an organiser or a teller."""

    election: Id
    eid: Hash
    by: Id


@TOPIC.event(Cause.ORGANISER, TICKING, correction=None, since=4)
class PaperVotersTicked(PaperEvent, frozen=True, kw_only=True):
    """These voters have voted on paper or by hand, and so cannot vote online."""

    voters: Voters

    def act(self, view: View) -> orders.Act:
        return orders.ticking(self.voters)


@TOPIC.event(Cause.ORGANISER, TICKING, correction=None, since=4)
class PaperVotersUnticked(PaperEvent, frozen=True, kw_only=True):
    """They were ticked off by mistake, and have their vote again."""

    voters: Voters

    def act(self, view: View) -> orders.Act:
        return orders.ticking(self.voters, undo=True)


@TOPIC.event(Cause.ORGANISER, ENTERING, correction=None, since=4)
class PaperBallotsEntered(PaperEvent, frozen=True, kw_only=True):
    """The `document` (see `voting/paper.py`) replaces any earlier one.

    It is `final`, so nobody has to confirm it. Only entries from before format 11 may not be.
    """

    document: bytes
    final: bool

    def act(self, view: View) -> orders.Act:
        return orders.entering_paper(paper_digest(self.document))


@TOPIC.event(Cause.ORGANISER, ENTERING, correction=None, since=11)
class PaperBallotsSealed(PaperEvent, frozen=True, kw_only=True):
    """A document that awaits a second organiser replaces any earlier one. Only its salted digest is public."""

    commitment: Hash

    class Private(PrivatePart, frozen=True):
        document: bytes
        salt: bytes

    def act(self, view: View) -> orders.Act:
        return orders.entering_paper(self.commitment)


@TOPIC.event(Cause.ORGANISER, ENTERING, correction=None, since=4)
class PaperBallotsConfirmed(PaperEvent, frozen=True, kw_only=True):
    """The document with this `digest` counts. If it was sealed, `document` and `salt` publish it."""

    digest: Hash
    document: Annotated[bytes | UnsetType, Since(11)] = UNSET
    salt: Annotated[Hash | UnsetType, Since(11)] = UNSET

    def act(self, view: View) -> orders.Act:
        return orders.confirming_paper(self.digest)


@TOPIC.event(Cause.ORGANISER, TICKING, correction=None, since=5)
class PaperSlipsIssued(Event, frozen=True, kw_only=True):
    """These voters, who were just ticked off in a meeting, vote on a slip and not by hand. It changes no count."""

    election: Id
    eid: Hash
    by: Id
    voters: Voters


BallotsEvent = PaperBallotsEntered | PaperBallotsSealed
AnyPaperEvent = PaperVotersTicked | PaperVotersUnticked | PaperSlipsIssued | BallotsEvent | PaperBallotsConfirmed


def _is_teller(election: t.Election, user: bytes) -> bool:
    return user in t.ids_in(election.tellers)


def _counted_by(view: View, election: bytes, user: bytes) -> t.Election:
    """The election, if this user may tick members off and enter their ballots."""
    found = election_of(view, election)
    return found if _is_teller(found, user) else organised_by(view, election, user)


@rule()
def organisers_record_paper_until_the_count_may_begin(view: View, event: AnyPaperEvent, now_us: int) -> None:
    election = election_of(view, event.election)
    by_teller = _is_teller(election, event.by) and not isinstance(event, PaperBallotsConfirmed)
    if not (election.is_organised_by(event.by) or by_teller):
        raise Violation("NotOnCommittee", "it was done by somebody who is no organiser", refusal="NotOrganiser")
    if not takes_paper(definition_of(election.definition)):
        raise Violation("PaperNotAllowed", "this election was opened without paper ballots", refusal="NoPaper")
    if election.status is not Status.OPEN and not count_waits_for(election):
        raise Violation("PaperTooLate", "the count has begun, so paper ballots cannot change", refusal="TooLate")


# -- ticking off


class TickPaperVoters(Command, frozen=True):
    """`undo` takes the ticks back. With `slips`, the members of a meeting vote on paper slips."""

    command: bytes
    election: bytes
    organiser: bytes
    eid: bytes
    voters: Voters
    undo: bool = False
    order: OrderBytes | None = None
    slips: bool = False


def _rows_of(election: bytes, eid: bytes, voters: list[bytes]) -> list[Place]:
    return [place for voter in voters for place in (t.Voter.place(election, voter), t.Participation.place(eid, voter))]


def _voter_rows(said: TickPaperVoters | PaperVotersTicked | PaperVotersUnticked | PaperSlipsIssued) -> list[Place]:
    return _rows_of(said.election, said.eid, said.voters)


@decision(_voter_rows)
def tick(view: View, cmd: TickPaperVoters, now_us: int) -> Decided:
    election = _counted_by(view, cmd.election, cmd.organiser)
    kind = PaperVotersUnticked if cmd.undo else PaperVotersTicked
    if not cmd.undo and election.voted_offline + len(cmd.voters) > MAX_PAPER_VOTERS:
        raise Denied("RollTooLarge", f"at most {MAX_PAPER_VOTERS} members can vote on paper")
    ticks = kind(election=cmd.election, eid=cmd.eid, by=cmd.organiser, voters=cmd.voters, order=cmd.order or UNSET)
    if cmd.undo or not cmd.slips:
        return happens(replace(ticks, command=cmd.command))
    slips = PaperSlipsIssued(
        command=cmd.command, election=cmd.election, eid=cmd.eid, by=cmd.organiser, voters=cmd.voters
    )
    return [*happens(ticks), *happens(slips)]


@rule(_voter_rows)
def the_first_vote_counts(view: View, event: PaperVotersTicked, now_us: int) -> None:
    """A second tick is refused too, because it may mean that a member has handed in two ballot papers."""
    _require_distinct(event.voters)
    for voter in event.voters:
        if not weight_of(view, event.election, voter):
            raise Violation("NotOnRoll", "the voter is not on the roll of this election", refusal="UnknownVoter")
        if has_voted_offline(view, event.eid, voter):
            raise Violation("IssuedTwice", "the member is ticked off already", refusal="AlreadyTicked")
        if has_voted(view, event.eid, voter):
            raise Violation("IssuedTwice", "the member has already voted online, or begun to", refusal="VotedOnline")


@rule(_voter_rows)
def only_a_tick_is_taken_back(view: View, event: PaperVotersUnticked, now_us: int) -> None:
    _require_distinct(event.voters)
    if not all(has_voted_offline(view, event.eid, voter) for voter in event.voters):
        raise Violation("TickedWrongly", "the member is not ticked off", refusal="NotTicked")


@rule(_voter_rows)
def slips_are_for_those_ticked_off_in_a_secret_vote(view: View, event: PaperSlipsIssued, now_us: int) -> None:
    election = election_of(view, event.election)
    if not election.meeting or is_named_vote(election.scheme):
        raise Violation("PaperNotAllowed", "only a secret vote of a meeting has paper slips", refusal="NoPaper")
    if not all(has_voted_offline(view, event.eid, voter) for voter in event.voters):
        raise Violation("TickedWrongly", "the member is not ticked off", refusal="NotTicked")


def _require_distinct(voters: list[bytes]) -> None:
    if len(set(voters)) < len(voters):
        raise Violation("TickedWrongly", "a member is named twice", refusal="BadRequest")


@change
def ticks_changed(event: PaperVotersTicked | PaperVotersUnticked, entry: Entry) -> Changes:
    changes_of = voted_offline if isinstance(event, PaperVotersTicked) else offline_votes_undone
    *voters, counter = changes_of(event.election, event.eid, event.voters, entry)
    yield from voters
    yield counter | put(t.Election, event.election, paper_changed_at=entry.index, paper_final=False)


@change
def slips_issued(event: PaperSlipsIssued, entry: Entry) -> Changes:
    for voter in event.voters:
        yield put(t.PaperSlip, event.eid, voter, issued_at=entry.index)


# -- entering and confirming the ballots


class EnterPaperBallots(Command, frozen=True):
    """`version` is the election's `paper_changed_at` as the organiser has read it.

    `salt` seals the document, and is needed if a second organiser has to confirm it.
    """

    command: bytes
    election: bytes
    organiser: bytes
    eid: bytes
    document: bytes
    version: Number | None = None
    order: OrderBytes | None = None
    salt: Annotated[Hash | None, Since(11)] = None


class ConfirmPaperBallots(Command, frozen=True):
    """Sealed ballots also need the last three fields, to be checked and published."""

    command: bytes
    election: bytes
    organiser: bytes
    digest: Hash
    order: OrderBytes | None = None
    eid: Annotated[bytes, Since(11)] = b""
    document: Annotated[bytes | None, Since(11)] = None
    salt: Annotated[Hash | None, Since(11)] = None


@lru_cache(maxsize=2)
def _read(document: bytes) -> list[tuple[PaperBatch, list[bytes]]]:
    """Each batch with the ids of its voters."""
    return [(batch, batch.voter_ids()) for batch in decode_paper(document).batches]


def _batch_rows(
    message: EnterPaperBallots | ConfirmPaperBallots | PaperBallotsEntered | PaperBallotsConfirmed,
) -> list[Place]:
    with suppress(PaperError):
        voters = [voter for _, ids in _read(message.document or b"") for voter in ids]
        return _rows_of(message.election, message.eid, voters)
    return []


def needs_confirming(election: t.Election, entered_by: bytes) -> bool:
    return not election.meeting and bool({election.organiser, *t.ids_in(election.organisers)} - {entered_by})


@decision(_batch_rows)
def enter_ballots(view: View, cmd: EnterPaperBallots, now_us: int) -> Decided:
    election = _counted_by(view, cmd.election, cmd.organiser)
    if cmd.version not in (None, election.paper_changed_at):
        raise Denied("PaperChanged", "somebody changed the ticks or entered ballots meanwhile: look at them again")
    fields: dict[str, Any] = {"command": cmd.command, "election": cmd.election, "eid": cmd.eid, "by": cmd.organiser}
    if not needs_confirming(election, cmd.organiser):
        return happens(PaperBallotsEntered(**fields, document=cmd.document, final=True, order=cmd.order or UNSET))
    if cmd.salt is None and cmd.order:
        raise Denied("BadOrder", "another organiser has to confirm these ballots, so sign them with a `salt`")
    if cmd.salt is None:
        raise Denied("PaperChanged", "another organiser now has to confirm these ballots: enter them again")
    sealing = PaperBallotsSealed(**fields, commitment=paper_digest(cmd.document, cmd.salt), order=cmd.order or UNSET)
    enforce(view, sealing, now_us)  # If it is too early for any ballots, the refusal must say that.
    _require_ballots_of_those_ticked_off(view, election, cmd.document)
    return happens(sealing, PaperBallotsSealed.Private(cmd.document, cmd.salt))


@rule()
def paper_ballots_wait_with_the_count(view: View, event: BallotsEvent, now_us: int) -> None:
    """They are public once they are final, and may be most of the result."""
    if election_of(view, event.election).count_held:
        detail = "paper ballots are public once they are final: wait for the count, or start it first"
        raise Violation("CountedTooEarly", detail, refusal="CountWaits")


def _require_ballots_of_those_ticked_off(view: View, election: t.Election, document: bytes) -> None:
    definition = definition_of(election.definition)
    try:
        batches = _read(document)
        for batch, _ in batches:
            check_batch(definition, batch)
    except PaperError as error:
        raise Violation("MalformedPaper", str(error), refusal="BadPaperBallots") from error
    voters = [voter for _, ids in batches for voter in ids]
    are_ticked = all(has_voted_offline(view, election.eid, voter) for voter in voters)
    if not are_ticked or not len(voters) == len(set(voters)) == election.voted_offline:
        detail = f"these are not the ballots of the {election.voted_offline} members who are ticked off"
        raise Violation("PaperDiffers", detail, refusal="PaperDiffers")
    for batch, ids in batches:
        stated = Franchise(joined(batch.weight, definition.decimals or 0), batch.group)
        if any(franchise_of(view.get(t.Voter, election.election, voter)) != stated for voter in ids):
            raise Violation("PaperDiffers", "a member has another weight or group", refusal="PaperDiffers")


def _entered_rows(message: ConfirmPaperBallots | PaperBallotsConfirmed) -> list[Place]:
    return [t.PaperBallots.place(message.election)]


def _digest_of(entered: t.PaperBallots) -> bytes:
    return entered.commitment or paper_digest(entered.document)


@decision(_entered_rows, _batch_rows)
def confirm_ballots(view: View, cmd: ConfirmPaperBallots, now_us: int) -> Decided:
    election, entered = organised_by(view, cmd.election, cmd.organiser), view.get(t.PaperBallots, cmd.election)
    if election.paper_final and entered and _digest_of(entered) == cmd.digest:
        return Known(entered.at)
    return happens(
        PaperBallotsConfirmed(
            command=cmd.command,
            election=cmd.election,
            eid=election.eid,
            by=cmd.organiser,
            digest=cmd.digest,
            document=cmd.document or UNSET,
            salt=cmd.salt or UNSET,
            order=cmd.order or UNSET,
        )
    )


@rule(_entered_rows)
def another_organiser_confirms_the_newest_entry(view: View, event: PaperBallotsConfirmed, now_us: int) -> None:
    """Whoever entered the ballots can confirm them once no other organiser is left."""
    election, entered = election_of(view, event.election), view.get(t.PaperBallots, event.election)
    is_newest = entered and entered.entered_at == election.paper_changed_at and not election.paper_final
    if not (entered and is_newest and _digest_of(entered) == event.digest):
        detail = "these are not the paper ballots that wait to be confirmed: look at them again"
        raise Violation("PaperNotConfirmed", detail, refusal="PaperChanged")
    if event.by == entered.entered_by and needs_confirming(election, event.by):
        detail = "another organiser has to confirm the paper ballots that you entered"
        raise Violation("PaperNotConfirmed", detail, refusal="SecondOrganiserNeeded")
    document = entered.document if event.document is UNSET else event.document
    if not document or paper_digest(document, event.salt or None) != event.digest:
        detail = "these are not the paper ballots that were sealed: enter them again"
        raise Violation("PaperNotConfirmed", detail, refusal="PaperChanged")


@rule(_batch_rows)
def the_ballots_are_those_of_the_members_ticked_off(
    view: View, event: PaperBallotsEntered | PaperBallotsConfirmed, now_us: int
) -> None:
    if event.document is not UNSET:
        _require_ballots_of_those_ticked_off(view, election_of(view, event.election), event.document)


@rule()
def a_second_organiser_has_a_say(view: View, event: PaperBallotsEntered, now_us: int) -> None:
    if event.final and needs_confirming(election_of(view, event.election), event.by):
        raise Violation("PaperNotConfirmed", "a second organiser has to confirm the paper ballots")


@change
def ballots_entered(event: BallotsEvent, entry: Entry) -> Changes:
    if isinstance(event, PaperBallotsSealed):
        content, is_final = {"document": None, "commitment": event.commitment}, False
    else:
        content, is_final = {"document": event.document, "commitment": None}, event.final
    entered = put(t.PaperBallots, event.election, entered_by=event.by, entered_at=entry.index, entered_us=entry.time_us)
    yield entered | Put(t.PaperBallots.table, (event.election,), content | {"confirmed_by": b""})
    changed = put(t.Election, event.election, paper_changed_at=entry.index, paper_final=is_final)
    yield changed | put(t.Election, event.election, waited_until_us=entry.time_us)


@change
def ballots_confirmed(event: PaperBallotsConfirmed, entry: Entry) -> Changes:
    confirmed = put(t.PaperBallots, event.election, confirmed_by=event.by)
    if event.document:
        confirmed |= put(t.PaperBallots, event.election, document=event.document)
    yield confirmed
    yield put(t.Election, event.election, paper_final=True, waited_until_us=entry.time_us)
