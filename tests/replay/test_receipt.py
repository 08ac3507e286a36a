"""Receipts, checked with nothing but a genesis file or an export. Other ways to fail are among the attacks."""

import asyncio
import json
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import msgspec
import pytest

from ballot.keys.make import dump_genesis
from ballot.ledger.decision import NewEvent
from ballot.ledger.format import receipt as receipts
from ballot.ledger.format.base64url import b64
from ballot.ledger.format.checkpoint import read_note
from ballot.ledger.format.frame import frame
from ballot.ledger.format.receipt import ReceiptError
from ballot.replay.consistency import Older, read_older, read_proof
from ballot.replay.receipt import check_in_export, check_receipt, pinned
from tests.support.attacks.base import amended, by_name
from tests.support.attacks.members import changed, with_node
from tests.support.auditing import run
from tests.world.cluster import ANSWERS, MemoryCluster, Scene
from tests.world.election import ElectionLog
from tests.world.log import Log, follow, seal_drafts

SIZE = 24


@pytest.fixture(scope="module")
def receipt(log: ElectionLog, cast: int) -> bytes:
    return log.receipt(cast, SIZE)


@pytest.fixture(scope="module")
def other(log: ElectionLog) -> Log:
    """What the same majority signed for others to see: another role early on, the rest alike."""
    return Log(amended(log.drafts, "RoleGranted", role="admin"))


def consistency(log: ElectionLog, old: int, new: int) -> tuple[bytes, ...]:
    return tuple(log.tree.consistency_proof(old, new))


def failure(check: Callable[..., object], *arguments: Any, **options: Any) -> str:
    with pytest.raises(ReceiptError) as caught:
        check(*arguments, **options)
    assert str(caught.value)
    return caught.value.name


def test_a_receipt_proves_place_and_ballot(log: ElectionLog, cast: int, receipt: bytes) -> None:
    confirmed = check_receipt(receipt, log.entries[0], log.bodies[0])
    assert (confirmed.index, confirmed.kind, confirmed.size) == (cast, "BallotCast", SIZE)
    assert confirmed.time_us == log.entries[cast - 1].time_us
    assert confirmed.committed and not confirmed.published
    assert check_receipt(receipt, log.entries[0]).committed is None
    assert check_in_export(receipt, log.records(), log.bodies[0], log.entries[0].hash).published
    assert failure(check_in_export, receipt, log.records(), genesis_hash=bytes(32)) == "OtherLog"


def test_a_genesis_file_is_read(log: ElectionLog) -> None:
    assert pinned(dump_genesis(log.entries[0])).hash == log.entries[0].hash
    for data in (b"", frame("genesis-file", log.entries[0].header, b""), dump_genesis(log.entries[1])):
        assert failure(pinned, data) == "BadGenesis"


def test_a_genesis_file_must_hold_the_first_entry_and_that_must_be_a_genesis(log: ElectionLog) -> None:
    first = log.entries[0]
    for entry in (follow(first, NewEvent("Genesis", first.public)), follow(None, NewEvent("Note", first.public))):
        assert failure(pinned, dump_genesis(entry)) == "BadGenesis"


def test_an_export_with_another_entry_in_the_receipts_place_is_refused_with_that_place(
    other: Log, cast: int, receipt: bytes
) -> None:
    with pytest.raises(ReceiptError, match=f"^entry {cast} of the export is another one"):
        check_in_export(receipt, other.records())


def test_a_good_receipt_says_whether_its_ballot_is_on_the_board(log: ElectionLog, cast: int, receipt: bytes) -> None:
    others = amended(log.drafts, "BallotsPublished", ballots=by_name(log.bodies[1:]))
    others = amended(others, "BallotsPublished", 1, ballots=[])
    assert check_in_export(receipt, log.records(), log.bodies[0]).on_board is True
    assert check_in_export(log.receipt(cast, cast), seal_drafts(others), log.bodies[0]).on_board is False
    assert check_in_export(log.receipt(cast, cast), log.records(cast + 1), log.bodies[0]).on_board is None
    assert check_in_export(receipt, log.records()).on_board is None


def test_a_header_of_another_place_is_refused(log: ElectionLog) -> None:
    """A log whose nodes put an entry where its header does not say it is."""
    made = Log(log.drafts[:6])
    made.take(log.entries[8])
    assert failure(check_receipt, made.receipt(7, 7), log.entries[0]) == "WrongPlace"


def test_receipts_of_later_members_need_an_export(log: ElectionLog) -> None:
    made = changed(log, with_node(4))
    cast = made.find("BallotCast") + 1
    assert check_in_export(made.receipt(cast, cast + 1), made.records()).index == cast
    cluster = MemoryCluster()
    for old, new in ((1, 4), (2, 5)):
        cluster.replace(old, new)
    receipt = cluster.receipt(cluster.append("BallotCast", {}, b"a ballot").index)
    assert failure(check_receipt, receipt, cluster.genesis) == "CheckpointNotSigned"


# -- beside another checkpoint


@pytest.mark.parametrize(("old", "new"), [(5, 24), (24, 24), (28, 24), (1, 30)])
def test_an_older_or_newer_checkpoint_is_of_the_same_log(log: ElectionLog, cast: int, old: int, new: int) -> None:
    receipt, older = log.receipt(cast, new), read_older(log.note(old))
    proven = older.proven_by(consistency(log, *sorted((old, new))))
    assert check_receipt(receipt, log.entries[0], older=proven).consistent == old
    assert check_in_export(receipt, log.records(), older=older).consistent == old


def test_another_receipt_or_ones_own_record_of_a_checkpoint_will_do(
    log: ElectionLog, cast: int, receipt: bytes
) -> None:
    """The record that a voter's program keeps has no signatures: three lines that it believed once."""
    for size, kept in ((23, log.receipt(cast + 1, 23)), (5, read_note(log.note(5)).body())):
        older = read_older(kept).proven_by(consistency(log, size, SIZE))
        assert check_receipt(receipt, log.entries[0], older=older).consistent == size


def test_every_way_in_which_another_checkpoint_does_not_fit_has_its_name(
    log: ElectionLog, other: Log, cast: int, receipt: bytes
) -> None:
    older, theirs = read_older(log.note(5)), receipts.parse(other.receipt(cast, SIZE))
    proof = consistency(log, 5, SIZE)
    wrong = (proof[:-1], (*proof, bytes(32)), (bytes(32), *proof[1:]), consistency(log, 6, SIZE), ())
    # Else anybody could accuse the nodes with a receipt of their own making.
    forged = replace(theirs, note=other.note(SIZE, (3,))), replace(theirs, header=log.entries[cast - 2].header)
    cases = [
        ("ProofMissing", older),
        *(("ConsistencyNotProven", older.proven_by(one)) for one in wrong),
        ("ConsistencyNotProven", read_older(other.note(5)).proven_by(proof)),
        ("TwoLogs", read_older(other.note(SIZE))),
        ("OtherLog", Older(replace(older.checkpoint, origin="ballot.example/other"))),
        ("OlderNotSigned", read_older(log.note(SIZE, (1,)))),
        ("OlderNotSigned", read_older(receipts.encode(forged[0]))),
        ("NotIncluded", read_older(receipts.encode(forged[1]))),
        *(("ReceiptsClash", read_older(other.receipt(cast, size))) for size in (23, 24, 28)),
    ]
    assert [failure(check_receipt, receipt, log.entries[0], older=one) for _, one in cases] == [
        name for name, _ in cases
    ]
    assert failure(check_in_export, receipt, log.records(), older=read_older(other.note(5))) == "TwoLogs"
    assert failure(check_in_export, receipt, log.records(26), older=read_older(log.note(30))) == "ExportTooShort"


def test_what_cannot_be_read_is_refused_by_name(log: ElectionLog) -> None:
    assert failure(check_receipt, b"nothing", log.entries[0]) == "MalformedReceipt"
    for data in (b"", b"no\nnote\n", b"c2sp.org/tlog-proof@v1\n", b"a\n\nb"):
        assert failure(read_older, data) == "MalformedCheckpoint"
    for data in (b"", b"[]", b'{"proof": 1}', b'{"proof": ["!"]}', b'{"proof": ["AAAA"]}', b'{"a": []}'):
        assert failure(read_proof, data) == "MalformedProof"


# -- as it is typed


def test_the_command_says_what_is_proven_or_what_failed(
    log: ElectionLog, other: Log, cast: int, receipt: bytes, good: Path, genesis: Path, tmp_path: Path
) -> None:
    def put(name: str, data: bytes) -> Path:
        (tmp_path / name).write_bytes(data)
        return tmp_path / name

    file, older = put("receipt", receipt), put("older", log.note(5))
    proof = put("proof", json.dumps({"proof": list(map(b64, consistency(log, 5, SIZE))), "members": 1}).encode())
    known = run("receipt", file, "--genesis", genesis, "--ballot", put("ballot", log.bodies[0]))
    assert known.exit_code == 0 and "the ballot is the one recorded" in known.output
    offline = run("receipt", file, "--genesis", genesis, "--checkpoint", older, "--consistency", proof)
    assert offline.exit_code == 0 and "same as that of the other checkpoint, of 5 entries" in offline.output
    online = json.loads(run("receipt", file, "--export", good, "--checkpoint", older, "--json").output)
    assert (online["published"], online["consistent"]) == (True, 5)
    failed = run("receipt", file, "--genesis", genesis, "--checkpoint", older)
    assert failed.exit_code == 1 and failed.output.startswith("Error: ProofMissing: ")
    clash = put("clash", other.receipt(cast, 28))
    failed = run("receipt", file, "--genesis", genesis, "--checkpoint", clash, "--json")
    assert failed.exit_code == 1
    assert (json.loads(failed.output)["valid"], json.loads(failed.output)["name"]) == (False, "ReceiptsClash")


def test_a_voters_own_record_is_checked_in_full_without_anybody(tmp_path: Path) -> None:
    """Ballot, inclusion, signatures, and that the log continues what was seen before: all in one file."""
    scene = Scene()
    scene.cluster.open()

    async def vote() -> str:
        election = await scene.ready()
        scene.cluster.append("PasswordChanged", {"user": bytes(16)})
        scene.voter.fill_in(election, ANSWERS)
        await scene.voter.accept(election, await scene.cast(election))
        return election.eid.hex()

    record = msgspec.json.decode(scene.store.load(asyncio.run(vote())) or b"")
    genesis, wallet = tmp_path / "genesis", tmp_path / "wallet.json"
    genesis.write_bytes(dump_genesis(scene.cluster.genesis))

    def checked(**changes: Any) -> dict[str, Any]:
        wallet.write_text(json.dumps(record | changes))
        result: dict[str, Any] = json.loads(run("receipt", wallet, "--genesis", genesis, "--json").output)
        return result

    confirmed = checked()
    assert (confirmed["committed"], confirmed["size"], confirmed["consistent"]) == (True, 4, 2)
    assert checked(consistency=record["consistency"][1:])["name"] == "ConsistencyNotProven"
    wallet.write_text('{"body": 1}')
    assert run("receipt", wallet, "--genesis", genesis).exit_code == 2
