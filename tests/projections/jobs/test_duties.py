"""Duties: what goes wrong with one election, or takes long, keeps no other waiting and never ends the node."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from typing import Any, LiteralString, cast
from unittest.mock import AsyncMock

import pytest
from prometheus_client import Counter, Gauge

from ballot.ledger.commands.queue import Verdict
from ballot.ledger.decision import NewEvent
from ballot.ledger.errors import Unavailable
from ballot.ledger.format import rsa
from ballot.ledger.format.entry import encode_map
from ballot.ledger.node import Node
from ballot.projections.db.rows import Connection
from ballot.projections.jobs import duty
from ballot.projections.jobs.duty import DueWork, Duty
from ballot.projections.jobs.tallying import ToCount
from ballot.schemes.blind.projections import publishing, trustee_keys
from ballot.schemes.blind.projections.tallying import BlindTallying
from ballot.schemes.blind.voting.trustee import product
from ballot.voting.life_cycle import PUBLISHED
from tests.support.waiting import beside, until
from tests.world.election import ELECTION, trustee_election_log
from tests.world.keys import factors_of, trustee_key
from tests.world.log import chain, members


async def _never(size: int) -> bytes:
    await asyncio.Event().wait()
    return b""


async def test_the_key_waits_for_a_checkpoint_that_no_majority_signs_yet(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(trustee_keys, "SUBMIT_TIMEOUT_S", 0.01)
    cut_off = SimpleNamespace(cosigner=SimpleNamespace(want=int), notes=SimpleNamespace(covering=_never))
    with pytest.raises(Unavailable, match="no majority"):
        await trustee_keys.Releasing(cast(Node, cut_off), "")._covering(7)


def test_the_erasure_gives_a_running_node_a_moment_to_compare_the_board(monkeypatch: pytest.MonkeyPatch) -> None:
    def waits(heard: int, connected: list[int]) -> bool:
        node = cast(Node, SimpleNamespace(transport=SimpleNamespace(connected=lambda: connected)))
        row = publishing.ToErase(election=ELECTION, applied=0, attested=True, status=PUBLISHED, heard=heard)
        return publishing.Erasing(node, "").waits_for_a_node(row)

    assert (waits(2, [2, 3]), waits(3, [2, 3]), waits(2, [2])) == (True, False, False)
    monkeypatch.setattr(publishing, "LAST_NODE_S", 0)
    assert not waits(2, [2, 3])


def test_a_node_that_is_no_member_yet_offers_no_key_and_asks_for_none_of_its_own() -> None:
    node = SimpleNamespace(settings=SimpleNamespace(node=4), membership=members(3))
    with closing(trustee_keys.Offering(cast(Node, node), "", 2)) as offering:
        assert offering.due()[1][-1] == 0


async def test_a_node_has_its_key_whatever_the_leader_recorded_with_the_offer(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """Else the leader could spoil the keys of all others, and nobody could ever count."""
    keys, offered = SimpleNamespace(rsa=trustee_key(1), all_rsa=[trustee_key(1)]), trustee_key(2)
    monkeypatch.setattr(rsa, "generate", lambda bits: offered)
    node = AsyncMock(settings=SimpleNamespace(node=1, keys=keys, state_file=tmp_path / "state"))
    node.cosigner.keys, node.forwarder.forward.return_value = keys, Verdict(1, 2)
    node.parts.read.return_value = chain([NewEvent("TrusteeKeyOffered", b"", encode_map({"sealed": b"spoiled"}))])[1:]
    with closing(trustee_keys.Offering(node, "", 1)) as offering:
        await offering.work(cast(Any, None), DueWork(election=b""))
    found = await trustee_keys.Releasing(node, "")._own(2, rsa.modulus(offered))
    assert rsa.modulus(found) == rsa.modulus(offered)


async def test_a_released_key_that_is_none_counts_as_withheld(monkeypatch: pytest.MonkeyPatch) -> None:
    log = trustee_election_log()
    keys = [(number, rsa.modulus(trustee_key(number)), *factors_of(number)) for number in (1, 2)]
    (_, n, p, q), bad = keys[0], (2, keys[1][1], *factors_of(3))
    composite = (3, product(q, q), q, q)

    async def used(*released: tuple[int, bytes, bytes, bytes]) -> list[int] | None:
        async def found(connection: object, election: bytes) -> list[tuple[int, bytes, bytes, bytes]]:
            return list(released)

        monkeypatch.setattr("ballot.schemes.blind.projections.tallying.released_keys", found)
        row = ToCount(election=ELECTION, applied=0, status=PUBLISHED, eid=log.eid, definition=log.document)
        primes = await BlindTallying(cast(Node, SimpleNamespace()), "")._keys(cast(Any, None), row)
        return None if primes is None else sorted(primes)

    assert log.definition.k == 2
    for released in ([], keys[:1], [keys[0], bad], [keys[0], composite], [(1, n, q, p), keys[1]]):
        assert await used(*released) is None
    assert await used(*keys) == [1, 2]
    assert await used(keys[0], bad, keys[1]) == [1, 2]


class Some(Duty[DueWork]):
    """Elections 1 to 4: the first has to wait, the second fails, the third takes for ever."""

    name = "some"
    row = DueWork

    def __init__(self) -> None:
        failures = Counter("failures", "", ["duty"], registry=None)
        metrics = SimpleNamespace(duty_failures=failures, duty_failed_at=Gauge("failed_at", "", registry=None))
        super().__init__(cast(Node, SimpleNamespace(metrics=metrics, applier=SimpleNamespace(applied=7))), "")
        self.served: list[int] = []

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        return "", ()

    async def work(self, connection: Connection, election: DueWork) -> None:
        number = election.election[0]
        self.served.append(number)
        if number == 1:
            raise Unavailable("refused")
        if number == 2:
            raise RuntimeError("our bug")
        if number == 3:
            await asyncio.Event().wait()


class Database:
    """The same elections are always due: four unless others are given. Counts how often it is asked."""

    def __init__(self, due: Sequence[int] = range(1, 5)) -> None:
        self.due = due
        self.asked = 0
        self.closed = 0

    async def execute(self, query: str, values: object) -> Database:
        self.asked += 1
        return self

    async def fetchall(self) -> list[dict[str, bytes]]:
        return [{"election": bytes([number])} for number in self.due]

    async def close(self) -> None:
        self.closed += 1


def connect(monkeypatch: pytest.MonkeyPatch, database: Database) -> Database:
    """Makes this the connection that a duty opens for its work."""
    monkeypatch.setattr(duty, "AsyncConnection", SimpleNamespace(connect=AsyncMock(return_value=database)))
    return database


async def test_an_election_that_waits_fails_or_takes_long_keeps_no_other_waiting(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(duty, "POLL_S", 0.01)
    monkeypatch.setattr(duty, "FIRST_REST_S", 1000.0)
    database = connect(monkeypatch, Database())
    some = Some()
    served = some.served
    async with beside(some.run(database)):
        await until(lambda: min(served.count(1), served.count(4)) > 3)
    assert served[:4] == [1, 2, 3, 4]
    assert served.count(3) == 1, "what is being served is not begun again"
    assert served.count(2) == 1, "what failed rests"


async def test_an_entry_that_may_bring_work_ends_the_pause(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(duty, "POLL_S", 1000.0)
    monkeypatch.setattr(Some, "after", ("ElectionClosed",))
    database = connect(monkeypatch, Database(due=[4]))
    some = Some()
    async with beside(some.run(database)):
        some.notice(chain([NewEvent("BallotCast", encode_map({})), NewEvent("ElectionClosed", encode_map({}))]))
        await until(lambda: some.served == [4])


async def test_a_duty_keeps_a_connection_of_its_own_only_while_it_has_work(monkeypatch):
    for name in ("POLL_S", "IDLE_S", "KEEP_CONNECTION_S"):
        monkeypatch.setattr(duty, name, 0.001)
    shared = Database(due=())
    own = connect(monkeypatch, Database(due=()))
    some = Some()
    async with beside(some.run(shared)):
        await until(lambda: shared.asked > 3)
        assert (own.asked, own.closed) == (0, 0)

        shared.due = [4]
        await until(lambda: own.closed > 1)

        shared.due = [3]
        await until(lambda: 3 in some.served)
        closed_before = own.closed
        asked_before = own.asked
        await until(lambda: own.asked > asked_before + 20)
        assert own.closed == closed_before, "long work keeps its connection"
    assert (own.closed, shared.closed) == (closed_before + 1, 0)


async def test_nobody_asks_the_database_while_the_log_stands_still_and_nothing_is_due(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    database = Database(due=())

    class Applier:
        """Its log stands still. It is asked fifty times."""

        asked = 0

        @property
        def applied(self) -> int:
            self.asked += 1
            if self.asked == 50:
                raise InterruptedError
            return 7

    monkeypatch.setattr(duty, "POLL_S", 0.001)
    monkeypatch.setattr(duty, "IDLE_S", 1000.0)
    some = Some()
    some._node = cast(Node, SimpleNamespace(applier=Applier()))
    with pytest.raises(InterruptedError):
        await some.run(database)
    assert database.asked == 1


@pytest.mark.parametrize(("kind", "is_idle"), [("BallotCast", True), ("ElectionClosed", False)])
def test_votes_alone_are_no_reason_to_look_again(monkeypatch: pytest.MonkeyPatch, kind: str, is_idle: bool) -> None:
    monkeypatch.setattr(duty, "IDLE_S", 1000.0)
    some, applier = Some(), SimpleNamespace(applied=7)
    some._node = cast(Node, SimpleNamespace(applier=applier))
    assert not some._is_idle()
    applier.applied += 2
    some.notice(chain([NewEvent(one, encode_map({})) for one in ("CredentialIssued", kind)])[-2:])
    assert some._is_idle() == is_idle
