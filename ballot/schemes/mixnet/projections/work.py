"""The long work of a count. It runs in the processes of a `CountPool`, which read the log for themselves."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

import msgspec
import psycopg

from ....ledger.errors import Unavailable
from ....ledger.format.entry import decode_map
from ....projections.jobs.counting import count_part
from ..voting import tables as own
from ..voting.ballots import MixInput
from ..voting.casting import MixBallotCast
from ..voting.counting import MixPartSent, kind_of
from ..voting.definition import MixnetElection, mixnet_election
from ..voting.errors import MixnetError
from ..voting.mix import Mix, step_bytes
from ..voting.parts import MixStep, StepKind, part_count
from ..voting.record import joined_step, plain_ballots
from ..voting.steps import finish

# Both tables have rows only for entries that are not void.
BALLOTS = """
select public from participation join ledger_entry on index = voted_at where eid = %b and online order by voted_at"""
PARTS = """
select public from ledger_entry where index in (
    select at from mix_parts where election = %b and author = %b and at <= %b order by at desc limit %b)
order by index"""


@dataclass(frozen=True)
class CountSoFar:
    """An election with its `accepted` steps, in the order of the log. Their proofs are not checked again here."""

    dsn: str
    election: bytes
    definition: bytes
    accepted: list[own.MixStep]


def find_fault(count: CountSoFar, step: own.MixStep) -> str:
    """The name of what is wrong with the step that follows, or nothing."""
    with _connect(count) as connection:
        mix = _follow(connection, count)
        sent = _read_step(connection, mix, step)
    try:
        finish(mix.accept(sent))
    except MixnetError as error:
        return error.name
    return ""


def make_servers_step(count: CountSoFar, kind: StepKind, seed: bytes) -> tuple[bytes, list[tuple[bytes, bytes]]]:
    """The step's `previous`, and the data and signature of each part."""
    with _connect(count) as connection:
        mix = _follow(connection, count)
    make = mix.shuffle if kind == "shuffle" else mix.decrypt
    return mix.previous, list(finish(make(mix.keys.servers(seed), mix.input)).parts())


def count_ballots(count: CountSoFar) -> bytes:
    """The count of the decrypted ballots."""
    with _connect(count) as connection:
        mix = _follow(connection, count)
    definition = mixnet_election(count.election, count.definition).definition
    return count_part(count.definition, plain_ballots(definition, mix), mix.lot_seed())


def _connect(count: CountSoFar) -> psycopg.Connection[Any]:
    """Connects, or raises Unavailable, so that the job tries again and the node does not think its database lost."""
    try:
        return psycopg.connect(count.dsn, autocommit=True)
    except psycopg.OperationalError as error:
        raise Unavailable(f"the count got no connection to PostgreSQL: {error}") from error


def _follow(connection: psycopg.Connection[Any], count: CountSoFar) -> Mix:
    opened = mixnet_election(count.election, count.definition)
    rows = connection.cursor().stream(BALLOTS, (opened.context.eid,), binary=True)
    mix = begin_mix(opened, (public for (public,) in rows))
    for step in count.accepted:
        mix = finish(mix.accept_verified(_read_step(connection, mix, step)))
    return mix


def _read_step(connection: psycopg.Connection[Any], mix: Mix, step: own.MixStep) -> MixStep:
    return step_in(public for (public,) in connection.cursor().stream(PARTS, parts_of(mix, step), binary=True))


def begin_mix(opened: MixnetElection, casts: Iterable[bytes]) -> Mix:
    """The count before its first step, from what `BALLOTS` finds."""
    ballots = MixInput(opened.context, len(opened.classes))
    for public in casts:
        cast = _event(public, MixBallotCast)
        ballots.add(cast.voter, cast.weight_class, cast.ballot)
    return Mix.begin(opened.keys, ballots)


def parts_of(mix: Mix, step: own.MixStep) -> tuple[object, ...]:
    """The parameters with which `PARTS` finds this step."""
    return step.election, step.author, step.step, part_count(step_bytes(kind_of(step), mix.context.width, mix.sizes))


def step_in(parts: Iterable[bytes]) -> MixStep:
    return joined_step([_event(public, MixPartSent) for public in parts])


def _event[E: (MixBallotCast, MixPartSent)](public: bytes, kind: type[E]) -> E:
    return msgspec.convert(decode_map(public), kind, builtin_types=(bytes,))
