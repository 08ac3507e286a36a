"""Decisions on publishing ballots: when an epoch ends, and which ballots come with it, in which order.

An epoch has all ballots before its end that no earlier epoch has. It is published only after as many new ballots have
come in. So the last group, which is published after the close, is never smaller. If the close comes first, the epoch is
published together with the rest.
"""

import hashlib
from collections.abc import Sequence
from typing import NamedTuple

from msgspec.structs import asdict

from ...ledger.decision import Decision, Refusal
from .. import commands as c
from .. import events as e
from ..ballot import BallotError, parse_ballot
from ..tables import Key, Row
from .base import View, decides, happens
from .casting import places_of


class _Batch(NamedTuple):
    """What to publish now: the ballots before the entry `before`, until `total` are on the board."""

    epoch: int
    total: int
    before: int
    final: bool


@decides(lambda cmd: [("epochs", (cmd.election,))])
def end_epoch(view: View, cmd: c.EndEpoch, now_us: int) -> Decision:
    election, epochs = view.get("elections", cmd.election), view.get("epochs", cmd.election)
    if election is None or election["status"] != "open":
        return Refusal("NotOpen", "epochs end while the election is open")
    if epochs is None or not epochs.get("interval_us"):
        return Refusal("NoEpochs", "this election's ballots are published after the close")
    number = epochs.get("number") or 0
    if cmd.epoch != number:
        return Refusal("OutOfOrder", f"epoch {number} comes next")
    if epochs.get("ended_at"):
        return Refusal("OutOfOrder", f"epoch {number} has ended and is still to be published")
    if now_us < epochs["since_us"] + epochs["interval_us"]:
        return Refusal("EpochTooEarly", "the last epoch, or the opening, is not long enough ago")
    casts = election.get("cast_count") or 0
    if casts - (election.get("published") or 0) < epochs["ballots"]:
        return Refusal("EpochTooSmall", f"an epoch of this election has at least {epochs['ballots']} ballots")
    return happens(e.EpochEnded(**asdict(cmd), command=c.content_key(cmd), eid=election["eid"], casts=casts))


def _board_reads(cmd: c.PublishBallots) -> list[tuple[str, Key]]:
    casts = (c.CastBallot(cmd.election, body) for body in cmd.ballots)
    return [("epochs", (cmd.election,)), *(place for cast in casts for place in places_of(cast))]


@decides(_board_reads)
def publish(view: View, cmd: c.PublishBallots, now_us: int) -> Decision:
    election, epochs = view.get("elections", cmd.election) or {}, view.get("epochs", cmd.election) or {}
    batch = _batch(election, epochs)
    if isinstance(batch, Refusal):
        return batch
    chunk = election.get("chunks") or 0
    if (cmd.epoch, cmd.chunk) != (batch.epoch, chunk):
        return Refusal("OutOfOrder", f"chunk {chunk}, of epoch {batch.epoch}, comes next")
    total = (election.get("published") or 0) + len(cmd.ballots)
    # If the nodes check the board, numbers need not be right: a dishonest leader may have recorded casts that are no
    # ballots, or published ballots that nobody cast.
    attested, is_whole = bool(election.get("attested")), total == batch.total
    end = cmd.last if attested and batch.final else is_whole or (attested and not cmd.ballots)
    if (total > batch.total and not attested) or cmd.last != (end and batch.final):
        return Refusal("BoardIncomplete", f"{total} of {batch.total} ballots, last: {cmd.last}")
    if not cmd.ballots and not end:
        return Refusal("BoardIncomplete", "there are no ballots in this chunk")
    if refusal := _refuse_ballots(view, election["eid"], cmd.ballots, batch.before, epochs.get("last_name") or b""):
        return refusal
    return happens(e.BallotsPublished(**asdict(cmd), command=c.content_key(cmd), eid=election["eid"], end=end))


def _batch(election: Row, epochs: Row) -> _Batch | Refusal:
    status = election.get("status")
    if status not in ("open", "closed"):
        return Refusal("NotClosed", "ballots are published after the close, once")
    number, ended_at = epochs.get("number") or 0, epochs.get("ended_at")
    # An epoch that is half published is finished, even if the close came meanwhile.
    if ended_at and (status == "open" or epochs.get("begun")):
        behind = (election.get("cast_count") or 0) - epochs["casts"]
        if not epochs.get("begun") and behind < epochs["ballots"]:
            return Refusal("EpochHeldBack", f"{behind} ballots came after this epoch, {epochs['ballots']} must")
        return _Batch(number, epochs["casts"], ended_at, final=False)
    if status == "open":
        return Refusal("NotClosed", "no epoch has ended that is not published")
    return _Batch(number, election["closed_count"], election["closed_at"], final=True)


def _refuse_ballots(view: View, eid: bytes, bodies: Sequence[bytes], before: int, last_name: bytes) -> Refusal | None:
    """Refuses ballots that were not cast here before `before`, are published already, or unsorted."""
    for body in bodies:
        name = hashlib.sha256(body).digest()
        try:
            ballot = parse_ballot(body)
        except BallotError as error:
            return Refusal(error.name, str(error))
        if ballot.eid != eid:
            return Refusal("WrongElection", f"ballot {name.hex()} is for another election")
        if view.get("spent", eid, ballot.bid) is not None:
            return Refusal("AlreadyPublished", f"ballot {name.hex()}, or another with its key, is on the board")
        cast = view.get("casts", eid, ballot.bid)
        if cast is None or cast["name"] != name or cast["cast_at"] >= before:
            return Refusal("NotInEpoch", f"ballot {name.hex()} was not cast, or not before entry {before}")
        if name <= last_name:
            return Refusal("BoardUnsorted", f"ballot {name.hex()} is out of order, or there twice")
        last_name = name
    return None
