"""The accounting at every checkpoint, the end of claims, and the proof that a registrar minted."""

import json
from pathlib import Path

from hypothesis import given
from hypothesis import strategies as st

from ballot.replay.audit.series import BLOCK_ROWS, COLUMNS, Row, Series
from ballot.replay.export.records import EntryRecord
from tests.support.attacks.ballots import minted
from tests.support.attacks.base import flipped, without
from tests.support.auditing import audited, found, only, run
from tests.support.exporting import as_bytes
from tests.world.election import ElectionLog
from tests.world.log import seal_drafts

# -- at each checkpoint


def test_the_accounting_is_there_at_every_checkpoint_where_it_changed(log: ElectionLog) -> None:
    rows = [dict(zip(COLUMNS, row, strict=True)) for row in only(audited(log.records())).series]
    kinds = [draft.kind for draft in log.drafts]
    assert [row["size"] for row in rows] == [12, 16, 20, 24, 28]
    for row in rows:
        seen = kinds[: row["size"]]
        assert row["roll"] == 5
        assert row["issued"] == seen.count("CredentialIssued")
        assert row["cast"] == seen.count("BallotCast")
        boards = [draft.public.get("ballots", []) for draft in log.drafts[: row["size"]]]
        assert row["published"] == sum(map(len, boards))
        assert row["unused"] == seen.count("CredentialUnused")
        assert row["silent"] == row["issued"] - row["cast"] - row["unused"]
        assert (row["valid"], row["invalid"]) == ((2, 1) if "TallyPublished" in seen else (0, 0))


def test_the_json_has_the_series(good: Path) -> None:
    value = json.loads(run("audit", good, "--workers", 1, "--json").output)
    assert value["series"]["columns"] == list(COLUMNS)
    (election,) = value["elections"]
    rows = value["series"]["elections"][election["election"]]
    assert len(rows) == 5
    assert rows[-1][1:] == [election["accounting"][name] for name in COLUMNS[1:]]


rows = st.lists(st.tuples(*[st.integers(-(2**40), 2**40)] * 8), max_size=20)


@given(rows, st.integers(1, 300))
def test_a_series_gives_back_what_changed(numbers: list[tuple[int, ...]], times: int) -> None:
    series, expected, last = Series(), list[Row](), None
    for size, row in enumerate(numbers * times, 1):
        series.note((size, *row))
        if row != last:
            expected.append((size, *row))
        last = row
    assert list(series) == expected
    assert list(series) == expected, "and again"


def test_the_series_of_a_million_checkpoints_takes_a_few_megabytes() -> None:
    series = Series()
    for size in range(100_000):
        series.note((3 * size, 100_000, size, size // 2, 0, 0, 0, 0, size - size // 2))
    assert sum(map(len, series._blocks)) < 400_000 and len(series._rows) < BLOCK_ROWS


def test_a_log_with_an_end_of_claims_passes() -> None:
    made = ElectionLog(claims_s=6)
    close = made.entries[made.find("ElectionClosed")]
    assert close.fields["claims_until_us"] == close.time_us + 6_000_000
    assert audited(made.records()).findings == []


# -- minting


def test_ballots_and_claims_above_what_was_issued_prove_that_the_registrar_minted(log: ElectionLog) -> None:
    """The registrar's own key signs a fifth credential, and a ballot is cast with it; then a silent voter claims."""
    report = audited(minted(log))
    (finding,) = [finding for finding in report.findings if finding.name == "CredentialsMinted"]
    assert finding.detail == "4 ballots and 1 unused credentials, 4 were issued: the registrar minted 1"
    assert only(report).accounting.silent == -1
    minting = only(report).minting
    assert minting is not None and minting.index == finding.index
    assert (minting.ballots, minting.unused, minting.issued, minting.excess) == (4, 1, 4, 1)
    # Whoever doubts the numbers finds the entries that make them.
    first, last, count = minting.entries["CredentialIssued"]
    assert count == minting.issued == last - first + 1
    assert minting.entries["BallotCast"][2] == minting.ballots
    assert minting.entries["CredentialUnused"] == (minting.index, minting.index, 1)


def test_the_command_names_minting_with_its_evidence_and_fails(log: ElectionLog, tmp_path: Path) -> None:
    (tmp_path / "export").write_bytes(as_bytes(minted(log)))
    result = run("audit", tmp_path / "export", "--workers", 1)
    assert result.exit_code == 1
    assert "MINTED 1: 4 ballots + 1 unused > 4 issued" in result.output
    assert "    CredentialIssued: 4 entries, from " in result.output


def test_a_cast_before_its_credential_was_issued_shows_at_that_entry(log: ElectionLog) -> None:
    """Later issues to others bring the sums in order again: the proof is in the moment."""
    drafts = list(log.drafts)
    cast, place = drafts.pop(log.find("BallotCast")), log.find("CredentialIssued")
    report = audited(seal_drafts([*drafts[:place], cast, *drafts[place:]]))
    minting = only(report).minting
    assert minting is not None and (minting.ballots, minting.unused, minting.issued) == (1, 0, 0)
    assert minting.index == place + 1


def test_a_log_that_was_damaged_on_its_way_accuses_nobody(log: ElectionLog) -> None:
    """An issue that cannot be read is one too few: no proof against the registrar."""
    issued = log.entries[log.find("CredentialIssued")]
    damaged = EntryRecord(issued.header, flipped(issued.public))
    whole = EntryRecord(issued.header, issued.public)
    report = audited(damaged if record == whole else record for record in log.records())
    assert "CredentialsMinted" not in found(report) and only(report).minting is None
    assert report.first is not None and report.first.name == "MalformedEntry"
    assert report.first.detail == "public payload does not match its header"


def test_the_silent_are_shown_beside_the_margin(log: ElectionLog, tmp_path: Path) -> None:
    """One of four credentials is silent, as much as the margin of one question and less than the other's."""
    (tmp_path / "export").write_bytes(as_bytes(without("CredentialUnused")(log)))
    text = run("audit", tmp_path / "export", "--workers", 1).output
    assert "margin: 2" in text and "margin: 1" in text
    other, parks = text.split("Parks?")
    warning = "NOTICE: Votes that were begun but not finished (1) could have changed this result."
    assert "silent_votes 1" in text and warning in parks and warning not in other
    assert "only claims expose that" in text
