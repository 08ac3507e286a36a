"""A recovered log: the audit passes and says so loudly; what is misstated, or of the lost log, is caught.

The log: ten entries, checkpoints of four and eight by a majority of nodes 1 to 3; node 1 recovers with entry 11 and
goes on to 14. The lost log: the same eight entries, then others, under a checkpoint of twelve.
"""

import json
from collections.abc import Callable
from pathlib import Path

import pytest

from ballot.ledger.format.receipt import ReceiptError
from ballot.replay.receipt import check_in_export
from tests.support.auditing import audited, found, run
from tests.support.exporting import as_bytes
from tests.support.recovered_logs import (
    ALONE,
    CERTAIN,
    END,
    LAST,
    LOST_SIZE,
    before,
    export,
    lost,
    recovered,
)
from tests.world.log import Log


def test_a_recovered_log_passes_and_says_so() -> None:
    report = audited(export(recovered()))
    assert report.passed, report.findings
    [told] = report.recoveries
    assert (told.index, told.survivor, told.lost) == (LAST + 1, 1, [2, 3])
    assert (told.last, told.committed, told.checkpoint, told.missing, told.proven) == (LAST, 9, CERTAIN, 0, CERTAIN)
    assert audited(export(before(), {LAST: before().note()})).recoveries == []


def test_a_checkpoint_of_the_lost_nodes_proves_what_is_missing() -> None:
    report = audited(export(recovered(proof=lost().note())))
    assert report.passed, report.findings
    assert report.recoveries[0].missing == LOST_SIZE
    assert "signed for 12 entries" in "\n".join(report.recoveries[0].detail)


def test_nobody_can_overlook_it(tmp_path: Path) -> None:
    file = tmp_path / "recovered.ballots"
    file.write_bytes(as_bytes(export(recovered())))
    shown = run("audit", file, "--workers", 1)
    assert shown.exit_code == 0
    assert "NOTICE: the cluster was recovered at entry 11 from node 1 alone; nodes 2, 3 of 3 were lost" in shown.output
    assert "node 1 says: entries after 9, up to 10, are kept" in shown.output
    assert "a majority of the nodes before had signed for the first 8 entries" in shown.output
    assert "checkpoints from entry 11 on are signed by ballot.example/log/node1" in shown.output
    last = shown.output.splitlines()[-1]
    assert last.startswith("audit: PASS; but entries may be missing") and "entry 11" in last


@pytest.mark.parametrize(
    ("place", "note", "name"),
    [
        # Node 1 is among those that signed it, so its signatures would do; its root does not.
        (LOST_SIZE, lambda: lost().note(), "RootDiffers"),
        (END, lambda: recovered().note(signers=(2, 3)), "CheckpointSignature"),
        (CERTAIN, lambda: recovered().note(CERTAIN, ALONE), "CheckpointSignature"),
    ],
    ids=["of the lost log", "by the lost nodes", "by the survivor before the recovery"],
)
def test_a_wrong_checkpoint_is_found(place: int, note: Callable[[], bytes], name: str) -> None:
    assert found(audited(export(recovered(), {place: note()}))) == {name}


# -- receipts


def refusal(data: bytes, log: Log) -> str:
    with pytest.raises(ReceiptError) as error:
        check_in_export(data, export(log))
    return str(error.value)


def test_receipts_after_the_recovery_are_good_for_whoever_accepts_it_by_the_hash_that_the_audit_shows(
    tmp_path: Path,
) -> None:
    file, kept, log = tmp_path / "recovered.ballots", tmp_path / "receipt", recovered()
    assert check_in_export(log.receipt(5, CERTAIN), export(log)).published
    file.write_bytes(as_bytes(export(log)))
    kept.write_bytes(log.receipt(13, END, ALONE))
    said = json.loads(run("audit", file, "--json").output)["recoveries"][0]["hash"]
    refused = run("receipt", kept, "--export", file)
    assert refused.exit_code == 1 and f"Accept that entry by its hash, {said}" in refused.output
    for accepted, status in ((said, 0), (log.entries[0].hash.hex(), 1), ("x", 2)):
        assert run("receipt", kept, "--export", file, "--accept-recovery", accepted).exit_code == status


@pytest.mark.parametrize(
    ("index", "fate"),
    [(9, "and the entry with it"), (LOST_SIZE, "and the entry with it"), (5, "but the entry is still there")],
    ids=["replaced", "gone", "kept"],
)
def test_a_receipt_of_what_was_lost_is_not_called_bad(index: int, fate: str) -> None:
    reason = refusal(lost().receipt(index, LOST_SIZE), recovered())
    assert "The receipt is good" in reason and fate in reason and "entry 11" in reason


def test_other_receipts_of_another_log_are_no_better_for_a_recovery() -> None:
    assert "good" not in refusal(lost().receipt(9, LOST_SIZE, ALONE), recovered()), "no majority signed it"
    assert "good" not in refusal(lost().receipt(9, LOST_SIZE), before()), "nothing was recovered"
