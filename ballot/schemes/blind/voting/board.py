"""The board: ballots are published, sorted by their names, and the nodes say whether they recorded the same ones.

An epoch has all ballots before its end that no earlier epoch has. It is published only after as many new ballots have
come in. So the last group, which is published after the close, is never smaller. If the close comes first, the epoch is
published together with the rest.
"""

from collections.abc import Sequence
from contextlib import suppress
from hashlib import sha256
from typing import NamedTuple

from msgspec import UNSET, UnsetType
from msgspec.structs import asdict

from ....ledger.decision import Known
from ....ledger.format.entry import Entry
from ....voting import tables as t
from ....voting.attestation import board_message
from ....voting.election.book import (
    Changes,
    Decided,
    Denied,
    Violation,
    change,
    decision,
    election_of,
    enforce,
    happens,
    rule,
)
from ....voting.election.messages import Cause, Command, Count, Epoch, Hash, Id, Node, Number, Rsa3072, content_key
from ....voting.election.nodes import attested_election, is_majority, member_rows, require_word
from ....voting.life_cycle import CLOSED, OPEN, PUBLISHED, Status, When
from ....voting.state import Place, Plus, View, clear, put
from ..problems import TOPIC
from . import tables as own
from .ballot import BallotError, parse_ballot
from .casting import CastBallot, ballot_rows
from .messages import BlindEvent

# -- ending an epoch


class EndEpoch(Command, frozen=True):
    """Ends the epoch with this number, from 0. All unpublished ballots so far belong to it."""

    election: bytes
    epoch: Number

    leaders_duty = known_by_content = True


@TOPIC.event(Cause.NODE, When({OPEN}, "EpochWrongly", "NotOpen"), correction=None, since=1)
class EpochEnded(BlindEvent, frozen=True, kw_only=True):
    election: Id
    eid: Hash
    epoch: Epoch
    casts: Count


def _epoch_rows(said: EndEpoch | EpochEnded) -> list[Place]:
    return [own.Epoch.place(said.election)]


def next_epoch(view: View, election: bytes) -> own.Epoch:
    return view.get(own.Epoch, election) or own.Epoch(election)


@decision(_epoch_rows)
def end_epoch(view: View, cmd: EndEpoch, now_us: int) -> Decided:
    election = election_of(view, cmd.election)
    return happens(EpochEnded(**asdict(cmd), command=content_key(cmd), eid=election.eid, casts=election.cast_count))


@rule(_epoch_rows)
def an_epoch_takes_its_time_and_its_ballots(view: View, event: EpochEnded, now_us: int) -> None:
    election, epoch = election_of(view, event.election), next_epoch(view, event.election)
    if not epoch.interval_us:
        raise Violation("EpochWrongly", "this election's ballots are published after the close", refusal="NoEpochs")
    if epoch.ended_at or event.epoch != epoch.number:
        raise Violation("EpochOutOfOrder", f"epoch {epoch.number} is still to be published", refusal="OutOfOrder")
    if event.casts != election.cast_count:
        raise Violation("EpochCountDiffers", f"{event.casts} casts are stated, {election.cast_count} are in the log")
    if now_us < epoch.since_us + epoch.interval_us:
        detail = "the epoch before, or the opening, is not long enough ago"
        raise Violation("EpochTooEarly", detail, refusal="EpochTooEarly")
    if (size := event.casts - election.published) < epoch.ballots:
        detail = f"the epoch has {size} ballots, {epoch.ballots} are needed"
        raise Violation("EpochTooSmall", detail, refusal="EpochTooSmall")


@change
def epoch_ended(event: EpochEnded, entry: Entry) -> Changes:
    yield put(own.Epoch, event.election, ended_at=entry.index, casts=event.casts, since_us=entry.time_us)


# -- publishing ballots


class PublishBallots(Command, frozen=True):
    """One chunk of ballots, sorted by name, all from one epoch. `last` ends the board."""

    election: bytes
    chunk: Number
    last: bool
    ballots: list[bytes]
    epoch: Number = 0

    leaders_duty = known_by_content = True


@TOPIC.event(
    Cause.NODE, When({OPEN, CLOSED}, "PublishedWrongly", "NotClosed", leads_to={PUBLISHED}), correction=None, since=1
)
class BallotsPublished(BlindEvent, frozen=True, kw_only=True):
    """`end` marks the last chunk of an epoch, `last` the last chunk of all. Earlier versions had no epochs."""

    election: Id
    eid: Hash
    epoch: Epoch | UnsetType = UNSET
    chunk: Count
    end: bool | UnsetType = UNSET
    last: bool
    ballots: list[bytes]


class Batch(NamedTuple):
    """What is published now: the ballots before entry `before`, until `total` are on the board."""

    total: int
    before: int
    is_final: bool


def batch_of(election: t.Election, epoch: own.Epoch) -> Batch:
    """An epoch that is half published is finished, even if the close came meanwhile."""
    if epoch.ended_at and (election.status is Status.OPEN or epoch.begun):
        return Batch(epoch.casts, epoch.ended_at, is_final=False)
    return Batch(election.closed_count, election.closed_at, is_final=True)


def _cast_rows(cmd: PublishBallots) -> list[Place]:
    return [place for body in cmd.ballots for place in ballot_rows(CastBallot(cmd.election, body))]


@decision(_epoch_rows, _cast_rows)
def publish(view: View, cmd: PublishBallots, now_us: int) -> Decided:
    """If the nodes attest the board, numbers need not be right: a dishonest leader may have recorded casts that are no
    ballots, or published ballots that nobody cast.
    """
    election, epoch = election_of(view, cmd.election), next_epoch(view, cmd.election)
    batch, total = batch_of(election, epoch), election.published + len(cmd.ballots)
    end = total == batch.total
    if election.attested:
        end = cmd.last if batch.is_final else end or not cmd.ballots
    event = BallotsPublished(**asdict(cmd), command=content_key(cmd), eid=election.eid, end=end)
    enforce(view, event, now_us)
    if (total > batch.total and not election.attested) or cmd.last != (end and batch.is_final):
        raise Denied("BoardIncomplete", f"{total} of {batch.total} ballots, last: {cmd.last}")
    _require_recorded(view, election.eid, cmd.ballots, batch.before, epoch.last_name or b"")
    return happens(event)


def _require_recorded(view: View, eid: bytes, bodies: Sequence[bytes], before: int, last_name: bytes) -> None:
    """The ballots must have been cast here before entry `before`, be unpublished, and be sorted."""
    for body in bodies:
        try:
            ballot = parse_ballot(body)
        except BallotError as error:
            raise Denied(error.name, str(error)) from error
        name, bid = ballot.name, ballot.bid
        if ballot.eid != eid:
            raise Denied("WrongElection", f"ballot {name.hex()} is for another election")
        if view.get(own.SpentKey, eid, bid):
            raise Denied("AlreadyPublished", f"ballot {name.hex()}, or another with its key, is on the board")
        cast = view.get(own.Cast, eid, bid)
        if cast is None or cast.name != name or cast.cast_at >= before:
            raise Denied("NotInEpoch", f"ballot {name.hex()} was not cast, or not before entry {before}")
        if name <= last_name:
            raise Denied("BoardUnsorted", f"ballot {name.hex()} is out of order, or there twice")
        last_name = name


@rule(_epoch_rows)
def chunks_come_in_order_and_epochs_are_held_back(view: View, event: BallotsPublished, now_us: int) -> None:
    election, epoch = election_of(view, event.election), next_epoch(view, event.election)
    is_final = batch_of(election, epoch).is_final
    if is_final and election.status is Status.OPEN:
        raise Violation("PublishedWrongly", "no epoch has ended that is not published", refusal="NotClosed")
    if event.epoch is UNSET or event.end is UNSET:  # Only in earlier versions.
        is_chunk = event.epoch is event.end and not (election.attested or epoch.interval_us)
    else:  # Nobody could go on after a last or empty chunk that does not end its epoch.
        is_chunk = event.end or (bool(event.ballots) and not event.last)
    if not is_chunk or (event.last and not is_final):
        detail = "the chunk does not name or end its epoch as it must"
        raise Violation("PublishedWrongly", detail, refusal="BoardIncomplete")
    if (event.chunk, event.epoch or 0) != (election.chunks, epoch.number):
        detail = f"chunk {election.chunks}, of epoch {epoch.number}, comes next"
        raise Violation("ChunkOutOfOrder", detail, refusal="OutOfOrder")
    if not is_final and (behind := election.cast_count - epoch.casts) < epoch.ballots:
        detail = f"{behind} ballots came after this epoch, {epoch.ballots} must"
        raise Violation("EpochNotHeldBack", detail, refusal="EpochHeldBack")


@change
def published(event: BallotsPublished, entry: Entry) -> Changes:
    name = None
    for position, body in enumerate(event.ballots):
        name = sha256(body).digest()
        yield put(own.PublishedBallot, event.eid, name, published_at=entry.index, position=position)
        with suppress(BallotError):  # Bytes that are no ballot have no key, and count as an invalid ballot.
            yield put(own.SpentKey, event.eid, parse_ballot(body).bid)
    election = put(t.Election, event.election, chunks=Plus(1), published=Plus(len(event.ballots)))
    if event.last:
        election |= put(t.Election, event.election, status=Status.PUBLISHED, published_at=entry.index)
    yield election
    if event.end:
        yield put(own.Epoch, event.election, begun=False, ended_at=None, last_name=None, number=Plus(1))
    elif event.epoch is not UNSET:
        yield put(own.Epoch, event.election, begun=True, last_name=name)


# -- each node compares the board with the ballots that it recorded


class AttestBoard(Command, frozen=True):
    election: bytes
    board: Number
    node: Number
    agrees: bool
    digest: bytes
    signature: bytes


@TOPIC.event(Cause.NODE, When({PUBLISHED}, "AttestedTooEarly", "AttestedTooEarly"), correction=None, since=2)
class BoardAttested(BlindEvent, frozen=True, kw_only=True):
    """`board` is the entry with the last ballots, `digest` the SHA-256 of all their names in their order. `agrees`:
    these are the ballots that this node recorded. `signature` is PSS(node, `board_message`).
    """

    election: Id
    eid: Hash
    board: Count
    node: Node
    agrees: bool
    digest: Hash
    signature: Rsa3072


def _attestation_rows(said: AttestBoard | BoardAttested) -> list[Place]:
    return [*member_rows(said), own.BoardAttestation.place(said.election, said.board, said.node)]


@decision(_attestation_rows)
def attest_board(view: View, cmd: AttestBoard, now_us: int) -> Decided:
    if known := view.get(own.BoardAttestation, cmd.election, cmd.board, cmd.node):
        return Known(known.at)
    return happens(BoardAttested(**asdict(cmd), eid=attested_election(view, cmd.election).eid))


@rule(_attestation_rows)
def each_node_attests_the_present_board_once(view: View, event: BoardAttested, now_us: int) -> None:
    election = election_of(view, event.election)
    if event.board != election.published_at or election.erased_at:
        detail = "this is not the board that stands, or its casts are erased"
        raise Violation("AttestedTooEarly", detail, refusal="AttestedTooEarly")
    if view.get(own.BoardAttestation, event.election, event.board, event.node):
        raise Violation("AttestedTwice", f"node {event.node} attested already")
    message = board_message(event.eid, event.node, event.board, event.digest, event.agrees)
    require_word(view, event.node, event.signature, message)


@change
def board_attested(event: BoardAttested, entry: Entry) -> Changes:
    yield put(own.BoardAttestation, event.election, event.board, event.node, agrees=event.agrees)
    if event.agrees:
        yield put(own.BoardVerdict, event.election, agree=Plus(1))
    else:
        yield put(own.BoardVerdict, event.election, differ=Plus(1))


def verdict_rows(said: RejectBoard | BoardRejected) -> list[Place]:
    return [*member_rows(said), own.BoardVerdict.place(said.election)]


def _verdict(view: View, election: bytes) -> own.BoardVerdict:
    return view.get(own.BoardVerdict, election) or own.BoardVerdict(election)


def require_confirmed_board(view: View, election: t.Election) -> None:
    """Nothing is erased, opened or counted before a majority agrees with the published board. Once the casts are
    erased, it stays confirmed: nodes that joined since cannot compare.
    """
    if election.attested and not election.erased_at and not is_majority(view, _verdict(view, election.election).agree):
        detail = "a majority of the nodes must check the published ballots first"
        raise Violation("BoardNotAttested", detail, refusal="BoardNotAttested")


# -- a board that a majority did not record is thrown away, and all ballots are published again


class RejectBoard(Command, frozen=True):
    election: bytes
    board: Number

    leaders_duty = known_by_content = True


@TOPIC.event(
    Cause.NODE, When({PUBLISHED}, "RejectedWrongly", "RejectedWrongly", leads_to={CLOSED}), correction=None, since=2
)
class BoardRejected(BlindEvent, frozen=True, kw_only=True):
    election: Id
    eid: Hash
    board: Count


@decision(verdict_rows)
def reject_board(view: View, cmd: RejectBoard, now_us: int) -> Decided:
    eid = attested_election(view, cmd.election).eid
    return happens(BoardRejected(**asdict(cmd), command=content_key(cmd), eid=eid))


@rule(verdict_rows)
def only_a_majority_rejects_a_board(view: View, event: BoardRejected, now_us: int) -> None:
    is_meant = event.board == election_of(view, event.election).published_at
    if not is_meant or not is_majority(view, _verdict(view, event.election).differ):
        raise Violation("RejectedWrongly", "no majority of the nodes recorded other ballots", refusal="RejectedWrongly")


@change
def board_rejected(event: BoardRejected, entry: Entry) -> Changes:
    yield put(t.Election, event.election, status=Status.CLOSED, published_at=None, published=0, chunks=0)
    yield put(own.BoardVerdict, event.election, agree=0, differ=0)
    yield clear(own.PublishedBallot, eid=event.eid)
    yield clear(own.SpentKey, eid=event.eid)
