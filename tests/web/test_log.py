"""What the page believes of the log, shown by nodes that change, lie or forget. It runs in Node.js here."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest

from ballot.keys.make import dump_genesis
from ballot.ledger.format.base64url import b64
from tests.support import node
from tests.support.changed_members import BODY, deceive, receipt, replace_all
from tests.web.memory_nodes import run_page
from tests.world.cluster import MemoryCluster, TrusteeCluster
from tests.world.election import ELECTION
from tests.world.keys import modulus


@pytest.fixture
def cluster() -> MemoryCluster:
    cluster = MemoryCluster()
    cluster.append("TermOpened", {"node": 1})
    return cluster


def shown(folder: Path, cluster: MemoryCluster, receipts: Sequence[bytes], genesis: bytes = b"", **how) -> list[Any]:
    """What the page says to each of these receipts, of nodes that show this log: an index or an error."""
    pinned = genesis or dump_genesis(cluster.genesis)
    told = {"genesis": pinned.hex(), "body": BODY.hex(), "receipts": [one.hex() for one in receipts]}
    return run_page("log_receipts", folder, cluster, told | how)


def test_it_believes_receipts_of_nodes_that_joined_since_the_genesis_and_remembers_them(
    cluster: MemoryCluster, tmp_path: Path
) -> None:
    receipts = [receipt(cluster)]
    replace_all(cluster)
    receipts += [receipt(cluster), receipt(cluster)]
    cluster.replace(4, 7)
    receipts.append(receipt(cluster))
    indexes = [entry.index for entry in cluster.entries if entry.kind == "BallotCast"]
    assert shown(tmp_path, cluster, receipts) == indexes


def test_it_refuses_members_that_a_lying_node_made_up(cluster: MemoryCluster, tmp_path: Path) -> None:
    liar = deceive(cluster)
    [error] = shown(tmp_path, liar, [receipt(liar)])
    assert error == "MembersError: no majority"


def test_it_refuses_members_that_were_put_in_force_in_another_log(cluster: MemoryCluster, tmp_path: Path) -> None:
    """A majority signed for them, but over a log that this one does not lead on from."""
    other = MemoryCluster()
    other.append("TermOpened", {"node": 2})
    after = other.members.without(1)
    signed = other.announce(after).index
    note = other.note()
    announced = cluster.announce(after).index
    assert announced == signed
    cluster.enforce("NodeRemoved", after, {"before": 1, "announced": announced, "note": note})
    assert shown(tmp_path, cluster, [receipt(cluster)]) == ["Untrusted: the nodes show two different logs"]


def test_it_does_not_follow_a_single_node_that_calls_the_others_lost(cluster: MemoryCluster, tmp_path: Path) -> None:
    cluster.recover(1)
    [error] = shown(tmp_path, cluster, [receipt(cluster)])
    assert error.startswith("UnconfirmedRecovery: ")


def test_it_notices_another_log_than_the_one_it_was_shown_before(cluster: MemoryCluster, tmp_path: Path) -> None:
    fork = MemoryCluster()
    fork.append("TermOpened", {"node": 2})
    first = receipt(fork)
    cluster.append("TermOpened", {"node": 2})
    told = shown(tmp_path, cluster, [receipt(cluster), first])
    assert told[0] == len(cluster.entries) and told[1] == "Untrusted: the nodes show two different logs"


def test_it_accuses_no_honest_node_of_receipts_that_it_checks_at_once(cluster: MemoryCluster, tmp_path: Path) -> None:
    first = receipt(cluster)
    replace_all(cluster)
    second, third = receipt(cluster), receipt(cluster)
    told = shown(tmp_path, cluster, [second, third, first], at_once=True)
    assert sorted(told) == [entry.index for entry in cluster.entries if entry.kind == "BallotCast"]


def test_it_starts_from_the_genesis_that_came_with_it(cluster: MemoryCluster, tmp_path: Path) -> None:
    other = MemoryCluster()
    other.entries.clear()
    pinned = dump_genesis(other.append("Genesis", cluster.members.to_fields() | {"of": "another log"}))
    [error] = shown(tmp_path, cluster, [receipt(cluster)], pinned)
    assert error == "Untrusted: the nodes show two different logs"


def test_it_believes_no_receipt_of_another_ballot(cluster: MemoryCluster, tmp_path: Path) -> None:
    other = cluster.receipt(cluster.append("BallotCast", {}, b"another ballot").index)
    assert shown(tmp_path, cluster, [other]) == ["ReceiptError: the recorded ballot is not this one"]


def test_it_believes_no_receipt_for_another_election(cluster: MemoryCluster, tmp_path: Path) -> None:
    other = cluster.receipt(cluster.append("BallotCast", {"election": b"e" * 16, "eid": bytes(32)}, BODY).index)
    assert shown(tmp_path, cluster, [other]) == [
        "ReceiptError: the ballot is recorded for another election, or not as it was sent"
    ]


def test_it_believes_no_receipt_that_is_dated_after_the_closing_time(cluster: MemoryCluster, tmp_path: Path) -> None:
    cluster.late_us = 10**15
    [error] = shown(tmp_path, cluster, [receipt(cluster)])
    assert error == "OutOfTime: the ballot is recorded outside the time of the election"


@pytest.mark.parametrize("is_void", [False, True])
def test_neither_a_voter_nor_a_trustee_believes_a_void_opening(is_void: bool, tmp_path: Path) -> None:
    cluster = TrusteeCluster()
    cluster.opening_is_void = is_void
    cluster.hold(modulus("trustee"))
    cluster.replace(1, 4)
    told = {"shown": cluster.view | {"id": b64(ELECTION)}, "n": modulus("trustee").hex()}
    said = "no majority of the nodes confirms this opening" if is_void else "believed"
    assert run_page("opening", tmp_path, cluster, told) == [said, said]


def test_it_asks_the_next_node_when_one_has_fallen_behind():
    assert node.evaluate("""
        import { Reader } from "./web/lib/client/reader.mjs";
        globalThis.fetch = async (url) => {
          const last = url.startsWith("behind") ? 3 : 9;
          if (url.includes("/members")) return Response.json({ entries: [], next: null, last });
          if (last < 9) return Response.json({ refusal: "BadRange" }, { status: 422 });
          return Response.json({ proof: ["AAAA"] });
        };
        const reader = new Reader(["behind", "current"]);
        const answers = [reader.membershipEntries(2, 9), reader.consistency(3, 9), reader.inclusion(4, 9)];
        for (const answer of await Promise.all(answers)) console.log(answer.length);
    """) == [0, 1, 1]
