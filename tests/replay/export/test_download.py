"""A download that breaks off goes on where it broke: at the same node, at another, in a log that has grown since."""

from pathlib import Path

import pytest

from ballot.replay.export import download as module
from ballot.replay.export.answer import SourceError
from ballot.replay.export.download import Downloaded, download, records_of
from ballot.replay.export.records import CheckpointRecord
from ballot.replay.export.source import open_source
from tests.support.attacks.base import amended
from tests.support.auditing import run
from tests.support.exporting import Exporting, as_bytes, serving
from tests.world.election import ElectionLog
from tests.world.log import seal_drafts


@pytest.fixture(autouse=True)
def hasty(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "PAUSES_S", (0.0,))


def test_a_download_that_breaks_off_again_and_again_is_whole_in_the_end(
    log: ElectionLog, good: Path, tmp_path: Path
) -> None:
    exporting = Exporting(log.records(), [10, 5000, 7000, 3, 4000, 6000])
    with serving(exporting) as node:
        result = run("export", node, tmp_path / "copy")
    assert result.exit_code == 0 and result.output.endswith(f"{len(log.entries)} entries\n")
    assert (tmp_path / "copy").read_bytes() == good.read_bytes() and not (tmp_path / "copy.part").exists()
    assert len(exporting.asked) == 7 and exporting.asked == sorted(exporting.asked)


def test_every_place_to_break_off_is_a_place_to_go_on_from(log: ElectionLog, good: Path, tmp_path: Path) -> None:
    data = good.read_bytes()
    with serving(Exporting(log.records())) as node:
        for end in range(0, len(data), 997):
            (tmp_path / "copy.part").write_bytes(data[:end])
            download(node, tmp_path / "copy")
            assert (tmp_path / "copy").read_bytes() == data


def test_a_node_that_goes_away_leaves_a_part_that_the_next_command_goes_on_from(
    log: ElectionLog, good: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(module, "PATIENCE_S", 0.0)
    first, second = Exporting(log.records(), [30000]), Exporting(log.records())
    with serving(first) as node, pytest.raises(SourceError, match="entries so far: "):
        download(node, tmp_path / "copy")
    assert not (tmp_path / "copy").exists()
    with serving(second) as node:
        download(node, tmp_path / "copy")
    assert (tmp_path / "copy").read_bytes() == good.read_bytes()
    assert second.asked[0] > 1


def test_it_goes_on_in_a_log_that_has_grown_and_at_a_node_with_other_checkpoints(
    log: ElectionLog, tmp_path: Path
) -> None:
    (tmp_path / "copy.part").write_bytes(as_bytes(log.records(12)))
    records = log.records()
    fewer = [one for place, one in enumerate(records) if not isinstance(one, CheckpointRecord) or place > 30]
    with serving(Exporting(fewer)) as node:
        download(node, tmp_path / "copy")
    # The checkpoints of the part stay, and the entries are those of everybody.
    expected = [*log.records(12)[:-1], *fewer[12:]]
    assert list(open_source(tmp_path / "copy")) == expected


def test_a_node_that_is_behind_is_waited_for(log: ElectionLog) -> None:
    class Behind(Exporting):
        """Falls back to entry 8 when the connection breaks, and is as far as before two answers later."""

        def answer(self, first: int) -> bytes | None:
            self.records = log.records(8) if len(self.asked) in (1, 2) else log.records()
            return super().answer(first)

    behind, progress = Behind([], [15000]), Downloaded()
    with serving(behind) as node:
        assert list(records_of(node, progress)) == log.records()
    assert len(behind.asked) == 4
    with serving(Exporting(log.records(8))) as node, pytest.raises(SourceError, match="422"):
        list(records_of(node, progress))


def test_another_log_is_not_put_behind_what_there_is(log: ElectionLog, tmp_path: Path) -> None:
    (tmp_path / "copy.part").write_bytes(as_bytes(log.records(12)))
    other = seal_drafts(amended(log.drafts, "RoleGranted", role="admin"))
    with serving(Exporting(other)) as node, pytest.raises(SourceError, match="not the log that was downloaded"):
        download(node, tmp_path / "copy")
    assert not (tmp_path / "copy").exists() and (tmp_path / "copy.part").exists()


def test_a_tail_that_does_not_continue_is_refused(log: ElectionLog, tmp_path: Path) -> None:
    gap = [one for place, one in enumerate(log.records()) if place != 20]
    with serving(Exporting(gap)) as node, pytest.raises(SourceError, match="does not continue the log"):
        download(node, tmp_path / "copy")


def test_an_audit_over_a_broken_line_sees_every_record_once(log: ElectionLog) -> None:
    told: list[tuple[int, int]] = []
    with serving(Exporting(log.records(), [15000, 15000])) as node:
        assert list(open_source(node, lambda *values: told.append(values))) == log.records()
    assert told[-1] == (len(log.entries), len(log.entries))
