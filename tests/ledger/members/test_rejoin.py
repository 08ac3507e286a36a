"""What an emptied node believes of its peers' answers."""

import asyncio
import random
from contextlib import asynccontextmanager
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from ballot.ledger.decision import NewEvent
from ballot.ledger.format.entry import encode_map
from ballot.ledger.format.recovery import KIND, plan
from ballot.ledger.members import rejoin
from ballot.ledger.members.orders import add_learner, promote, remove
from ballot.ledger.raft.config import Config
from ballot.ledger.raft.core import RaftCore
from tests.support.disk import Disk
from tests.support.membership import MEMBERS, NEW, Bench
from tests.support.waiting import until
from tests.world.log import follow, genesis

STATUS = {"role": "follower", "term": 5, "last": 50, "voters": [1, 2, 3], "abstains": False, "members_since": 1}


@asynccontextmanager
async def emptied(statuses, changes=()):
    """Runs node 1 of three. It reaches those peers in `statuses` whose address it knows."""

    async def ask(peer, topic, body, timeout_s):
        return statuses[peer] if topic == "status" else [(entry.header, entry.public) for entry in changes]

    bench = Bench()
    core = RaftCore(Config(1), Disk([genesis(MEMBERS)]).read(), seal=Mock(), check=Mock(), rng=random.Random(1))
    transport = SimpleNamespace(peers=(2, 3), connected=lambda: statuses.keys() & bench.peers.keys(), ask=ask)
    joining = rejoin.Rejoin(core, bench.members, transport, Mock(), lambda: bench.members.follow(core.log, 1))
    task = asyncio.ensure_future(joining.run())
    try:
        yield core, joining
    finally:
        task.cancel()


async def test_it_abstains_while_it_copies_the_log():
    async with emptied({2: STATUS, 3: STATUS}) as (core, joining):
        await until(lambda: core.abstains)
        assert core.term == 6
        assert "is copying the log" in joining.alert()
        assert not joining.done.is_set()


async def test_two_of_three_founders_begin_after_waiting(monkeypatch):
    async with emptied({2: STATUS | {"term": 0, "last": 1}}) as (core, joining):
        await until(lambda: joining.alert().endswith("an answer from node 3"))
        monkeypatch.setattr(rejoin, "FOUNDING_S", 0)
        await until(joining.done.is_set)
        assert (core.is_surveying, core.abstains, joining.alert()) == (False, False, "")


async def test_it_finds_the_voters_of_today_through_a_founder():
    bench = Bench()
    for order in (add_learner(NEW), promote(4), remove(3)):
        bench.change(order)
    changes = [bench.log.entry(index) for index in bench.log.conf_indexes[1:]]
    status = STATUS | {"voters": [1, 2, 4], "members_since": changes[-1].index}
    async with emptied({2: status, 4: status | {"term": 8}}, changes) as (core, _):
        await until(lambda: core.abstains)
        assert core.term == 9


def unsigned_change(kind, survivor):
    fields = plan(MEMBERS, survivor, last=1, committed=1, checkpoint=0, evidence=b"").to_fields()
    return follow(genesis(MEMBERS), NewEvent(kind, encode_map(fields)))


@pytest.mark.parametrize("survivor", [1, 2])
async def test_one_peer_cannot_invent_a_recovery(survivor, caplog):
    status = STATUS | {"role": "leader", "voters": [survivor], "members_since": 2}
    async with emptied({2: status}, [unsigned_change(KIND, survivor)]) as (core, joining):
        await until(lambda: "a second node" in caplog.text or not core.is_surveying)
        assert joining.alert().endswith("an answer from node 3")


async def test_one_peer_cannot_say_that_another_was_removed(caplog):
    forgery = unsigned_change("NodeRemoved", 2)
    status = STATUS | {"role": "leader", "voters": [2], "members_since": 2}
    async with emptied({2: status}, [forgery]) as (core, joining):
        await until(lambda: "cannot be verified" in caplog.text)
        assert core.is_surveying
        assert joining.alert().endswith("an answer from node 3")


@pytest.mark.parametrize("status", [None, {}, STATUS | {"term": -1}, STATUS | {"voters": "all"}])
async def test_a_malformed_status_is_no_answer(status, caplog):
    async with emptied({2: STATUS, 3: status}) as (_, joining):
        await until(lambda: "cannot be verified" in caplog.text)
        assert joining.alert().endswith("an answer from node 3")
