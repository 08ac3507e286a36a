"""How nodes compare their checkpoints, with real trees and signatures."""

import random
from functools import partial
from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

import pytest
from msgspec.structs import replace

from ballot.ledger.forks import watch
from ballot.ledger.format.checkpoint import read_note
from ballot.ledger.format.fork import ForkError, verify_fork
from ballot.ledger.raft.config import Config
from ballot.ledger.raft.core import FOLLOWER, LEADER, RaftCore
from ballot.ledger.store.applier import Applier
from ballot.ledger.store.damage import StorageDamaged
from ballot.projections.jobs.fork_reporting import ForkReporting
from tests.support.disk import Disk
from tests.support.guards import always, fails_without, never, without
from tests.world.log import ORIGIN, Log, founded, members


@pytest.fixture(autouse=True)
def no_pause(monkeypatch):
    monkeypatch.setattr(watch, "CATCH_UP_S", 0)


class Replica:
    """A node whose log has `size` entries. From `fork_at` on, they are not those of other replicas."""

    def __init__(self, size, fork_at=1000, signers=(1, 2), voters=3):
        self.log = Log(founded())
        for index in range(3, size + 1):
            self.log.append("Note", {"is_lost": index >= fork_at})
        disk = Disk(self.log.entries, size)
        self.core = RaftCore(Config(1), disk.read(), seal=Mock(), check=Mock(), rng=random.Random(1))
        self.store = AsyncMock(header=AsyncMock(side_effect=lambda index: disk.item(index).header))
        self.transport = SimpleNamespace()
        self.reasons = []
        self.distrust_tables = self.report_damage = self.reasons.append
        self.applier = AsyncMock(tree=self.log.tree)
        self.applier.inclusion_proof = partial(Applier.inclusion_proof, self.applier)
        self.membership = members(voters)
        self.forks = watch.ForkWatch(self, self.store)
        self.adopt(self.log.note(signers=signers))

    def adopt(self, note):
        self.forks.on_checkpoint(read_note(note), note)

    async def hear(self, number, peer, answer=None):
        self.transport.ask = lambda _peer, _topic, index, _timeout_s: (answer or peer.forks.answer)(index)
        await self.forks.hear(number, *peer.forks.announcement())


@pytest.mark.parametrize(("size", "fork_at"), [(9, 3), (9, 9), (20, 20), (30, 11), (30, 20)])
async def test_the_first_lost_entry_is_found_whichever_branch_is_longer(size, fork_at):
    survivor = Replica(20)
    await survivor.hear(3, Replica(size, fork_at))
    [fork] = survivor.forks.evidence
    assert verify_fork(fork, survivor.log.entries[fork_at - 1].header, ORIGIN, members().members).size == size
    survivor.store.keep.assert_awaited_once_with(fork)
    assert survivor.core.branches.diverged == {3}
    assert survivor.core.branches.signed_size == 20
    assert not survivor.forks.is_stranded

    await survivor.forks.hear(3, b"", 0)
    assert survivor.core.branches.diverged == set(), "the witness was emptied"


@pytest.mark.parametrize("size", [5, 20, 30])
async def test_a_peer_that_is_behind_or_ahead_is_no_fork(size):
    node = Replica(20)
    await node.hear(3, Replica(size))
    assert node.forks.evidence == []
    assert node.core.branches.is_too_short(20, 1) == (size > 20)


@pytest.mark.parametrize(("term", "is_alarming"), [(1, True), (2, False)], ids=["of its own term", "of a successor"])
async def test_a_leader_steps_down_for_a_checkpoint_beyond_its_log(term, is_alarming, caplog):
    node = Replica(20)
    node.core.term = 1
    node.core.role = LEADER
    node.transport.ask = lambda _peer, _topic, index, _timeout_s: Replica(30).forks.answer(index)
    await node.forks.hear(3, Replica(20).log.note(), 1)
    await node.forks.hear(3, Replica(30).log.note(signers=(1,)), 1)
    assert node.core.role == LEADER, "only a majority's signatures count"
    for _ in range(2):
        await node.forks.hear(3, Replica(30).log.note(), term)
    assert node.core.role == FOLLOWER
    assert ("has stepped down" in node.forks.rollback_alert()) == is_alarming
    assert caplog.text.count("has stepped down") == is_alarming


async def test_a_node_is_stranded_once_a_majority_is_on_another_branch():
    witness = Replica(20, fork_at=7)
    for number in (2, 3, 3):
        await witness.hear(number, Replica(9))
    [reason] = witness.reasons
    assert "has from 7 on" in reason
    assert len(witness.forks.evidence) == 1


@fails_without(watch.ForkWatch._catch_up, never("_contradicts_tree"))
def test_a_later_checkpoint_does_not_hide_that_of_a_lost_branch():
    node = Replica(10)
    survivor = Replica(20)
    node.adopt(Replica(15, fork_at=12).log.note())
    node.adopt(survivor.log.note())
    for entry in survivor.log.entries[10:]:
        node.log.take(entry)
    assert read_note(node.forks.announcement()[0]).size == 20
    [damage] = node.reasons
    assert "another log of 15 entries" in str(damage)


@pytest.mark.parametrize("voters", [1, 3])
async def test_the_signature_of_a_founder_that_was_once_alone_proves_nothing(voters):
    node = Replica(20, voters=voters)
    await node.hear(3, Replica(30, fork_at=5, signers=(1,)))
    assert node.forks.evidence == []
    assert node.core.branches.signed_size == 20


@fails_without(watch.ForkWatch._fetch, without("verify_signed"))
async def test_a_peer_cannot_invent_the_entries_of_a_true_checkpoint():
    node = Replica(20)
    await node.hear(3, Replica(30), Replica(30, fork_at=5, signers=(1,)).forks.answer)
    assert node.forks.evidence == []


@pytest.mark.parametrize("answer", [None, {}, {"header": b"", "proof": [], "note": b""}])
async def test_a_malformed_answer_is_logged(answer, caplog):
    await Replica(20).hear(3, Replica(30), AsyncMock(return_value=answer))
    assert "could not be compared" in caplog.text


async def test_a_damaged_tile_is_reported_and_is_no_fork():
    node = Replica(20)
    damage = StorageDamaged("tile 0/0 is not stored")
    node.applier.fetch_tiles.side_effect = damage
    await node.hear(3, Replica(30))
    assert node.reasons == [damage]
    assert node.forks.evidence == []


async def test_a_damaged_tile_only_postpones_the_record_of_a_fork():
    damage = StorageDamaged("tile 0/0 is not stored")
    node = Mock(forks=Mock(answer=AsyncMock(side_effect=damage)))
    assert await ForkReporting(node, "")._record(Mock()) == "StorageDamaged"
    node.notice_error.assert_called_once_with(damage)


@fails_without(watch.ForkWatch._is_in_tree, always("root"))
@fails_without(watch.ForkWatch.admits, never("signed_size"))
def test_a_checkpoint_is_adopted_only_if_it_is_known_to_be_of_this_branch():
    node = Replica(20)
    assert node.forks.admits(3, node.log.note(15))
    assert not node.forks.admits(3, Replica(15, fork_at=9).log.note())
    assert not node.forks.admits(3, Replica(30).log.note())
    assert not node.forks.admits(3, b"no checkpoint")
    assert node.core.branches.signed_size == 30


async def test_evidence_holds_only_at_the_place_where_the_logs_part():
    node = Replica(20)
    witness = Replica(20, fork_at=7)
    await node.hear(3, witness)
    [fork] = node.forks.evidence
    for index, reason in ((6, "is the same"), (8, "does not follow")):
        entry = replace(fork, **await witness.forks.answer(index))
        with pytest.raises(ForkError, match=reason):
            verify_fork(entry, node.log.entries[index - 1].header, ORIGIN, members().members)
