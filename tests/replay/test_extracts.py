"""Labels, and extracts that withhold other people's elections: what they show, and what their readers make of them."""

import json

import pytest

from ballot.ledger.format.base64url import b64
from ballot.ledger.format.checkpoint import latest_cosignature_s, read_note
from ballot.ledger.format.entry import ZERO_HASH, EntryError, encode_map, leaf_of, parse, seal
from ballot.ledger.format.frame import frame
from ballot.ledger.format.receipt import ReceiptError
from ballot.ledger.format.withheld import parse_leaf
from ballot.replay.audit.report import Level
from ballot.replay.audit.run import NoSuchElection
from ballot.replay.export import withholding as withholding_module
from ballot.replay.export.download import PART, Downloaded, ExtractChanged, download, records_of
from ballot.replay.export.records import MAGIC, CheckpointRecord, EndRecord, WithheldRecord
from ballot.replay.export.withholding import Withholding
from ballot.replay.receipt import check_in_export
from ballot.voting.events import EventError, read_event
from ballot.voting.extracts import SHARED_KINDS, Extract, labels_for
from ballot.voting.labels import first_round_in, label_of
from tests.support.auditing import audited, found, run
from tests.support.exporting import Exporting, as_bytes, serving
from tests.support.extracts import FOREIGN, FOREIGN_DRAFT, beside_another, extract_of, withholding
from tests.world.election import ELECTION
from tests.world.log import STEP_US, Draft, Log, founded, members, sign

ACCOUNT = Draft("UserRegistered", {"user": bytes(16)})


def sealed(kind, fields, labels):
    return seal(prev_hash=ZERO_HASH, index=1, term=1, time_us=1, kind=kind, public=encode_map(fields), labels=labels)


def labelled_log(drafts):
    log = Log()
    log.is_labelled = True
    log.extend(drafts)
    return log


def saved(records, tmp_path):
    (file := tmp_path / "log.ballots").write_bytes(as_bytes(records))
    return file


@pytest.fixture(scope="module")
def shared_log(log):
    """The election, and then somebody else's draft and an account."""
    return labelled_log([*log.drafts, FOREIGN_DRAFT, ACCOUNT])


@pytest.fixture(scope="module")
def extract(shared_log):
    return extract_of(shared_log.records(), ELECTION)


# -- labels


def test_a_labelled_entry_is_read_back_and_its_leaf_shows_only_labels_and_hash():
    entry = sealed("Note", {}, label_of(ELECTION))
    assert parse(entry.header, entry.public) == entry
    assert leaf_of(entry.header) == entry.leaf == frame("leaf", label_of(ELECTION), entry.hash)
    withheld = parse_leaf(7, entry.leaf)
    assert (withheld.index, withheld.hash, withheld.labels) == (7, entry.hash, label_of(ELECTION))


@pytest.mark.parametrize("size", [1, 15, 17, 48])
def test_a_header_has_one_label_or_two(size):
    entry = sealed("Note", {}, bytes(size))
    with pytest.raises(EntryError, match="wrong length"):
        parse(entry.header, entry.public)


@pytest.mark.parametrize("kind", ["Genesis", "MembersAnnounced"])
def test_a_list_of_members_has_no_labels_so_that_nobody_can_withhold_it(kind):
    entry = sealed(kind, members().to_fields(), label_of(ELECTION))
    with pytest.raises(EntryError, match="has no labels"):
        parse(entry.header, entry.public)


NO_LEAVES = {
    "a labelled header": sealed("Note", {}, bytes(16)).header,
    "no labels": frame("leaf", b"", bytes(32)),
    "a short hash": frame("leaf", bytes(16), bytes(31)),
    "garbage": b"leaf",
}


@pytest.mark.parametrize("leaf", NO_LEAVES.values(), ids=NO_LEAVES)
def test_only_a_leaf_stands_for_a_withheld_entry(extract, leaf):
    place = next(place for place, record in enumerate(extract) if isinstance(record, WithheldRecord))
    forged = [*extract[:place], WithheldRecord(leaf), *extract[place + 1 :]]
    assert "MalformedEntry" in found(audited(forged, level=Level.CHAIN))


OPENING = {"election": ELECTION, "eid": bytes(32)}
LABELS = {
    "an election's entry": ("ElectionStarted", OPENING, [ELECTION]),
    "a vote that is added": ("VoteAdded", {"election": ELECTION, "vote": FOREIGN}, [ELECTION, FOREIGN]),
    "an opening": ("ElectionOpened", OPENING | {"definition": b"{}"}, [ELECTION]),
    "a further round": (
        "ElectionOpened",
        OPENING | {"definition": json.dumps({"first_round": FOREIGN.hex()}).encode()},
        [ELECTION, FOREIGN],
    ),
    "an account": ("UserRegistered", {"user": bytes(16)}, [b""]),
    "a person's erasure": ("PrivateErased", {"kind": "", "first": 0, "last": 0, "reason": "person"}, [b""]),
    "a node's entry": ("TermOpened", {"node": 1}, []),
}


@pytest.mark.parametrize(("kind", "fields", "elections"), LABELS.values(), ids=LABELS)
def test_an_entry_is_void_with_any_labels_but_its_own(kind, fields, elections):
    labels = b"".join(map(label_of, elections))
    assert labels_for(sealed(kind, fields, b"")) == read_event(sealed(kind, fields, labels)).labels() == labels
    for wrong in {label_of(b"x"), labels[:16], labels[16:], labels[:16] + label_of(b"x")} - {b"", labels}:
        with pytest.raises(EventError, match="wrong labels"):
            read_event(sealed(kind, fields, wrong))


@pytest.mark.parametrize("definition", [b"", b"[]", b'{"first_round":1}', b'{"first_round":"abcd"}'])
def test_a_malformed_definition_names_no_first_round(definition):
    assert first_round_in(definition) == b""


def test_an_earlier_entry_that_is_malformed_or_unknown_still_goes_only_to_its_people():
    assert labels_for(sealed("ElectionClosed", {"election": FOREIGN}, b"")) == label_of(FOREIGN)
    assert labels_for(sealed("Future", {"election": FOREIGN}, b"")) == label_of(FOREIGN)
    assert labels_for(sealed("UserRegistered", {}, b"")) == label_of(b"")


def test_these_kinds_go_to_every_reader():
    """A new kind that names no election belongs here, or among `ACCOUNT_KINDS`."""
    kinds = """Genesis MembersAnnounced NodeAdded NodeRemoved NodeKeyRotated ClusterRecovered TermOpened ClockSetBack
        LabelsBegan PagesPublished ForkRecorded ForkAcknowledged RoleGranted RoleWithdrawn IdentityKeyEnrolled
        ApiKeyCreated LimitedApiKeyCreated ApiKeyRevoked TrusteeKeyOffered"""
    assert sorted(SHARED_KINDS) == sorted(kinds.split())


# -- what an extract has


def test_an_extract_reports_its_election_as_the_whole_log_does_and_names_no_other(shared_log, extract):
    whole, report = audited(shared_log.records(), election=ELECTION), audited(extract)
    assert report.passed and (report.to_json()["elections"], report.root) == (whole.to_json()["elections"], whole.root)
    assert (report.to_json()["withheld"], report.unproven) == (sum(isinstance(r, WithheldRecord) for r in extract), 0)
    assert FOREIGN in as_bytes(shared_log.records()) and FOREIGN not in as_bytes(extract)


def checkpoint_sizes(records):
    return [read_note(record.note).size for record in records if isinstance(record, CheckpointRecord)]


def test_it_keeps_only_the_checkpoints_beside_its_entries_and_the_last():
    log = labelled_log([*founded(), *[ACCOUNT] * 15, FOREIGN_DRAFT, *[ACCOUNT] * 14])
    assert checkpoint_sizes(log.records()) == [4, 8, 12, 16, 20, 24, 28, 32]
    assert checkpoint_sizes(extract_of(log.records(), FOREIGN)) == [4, 16, 20, 32]


def test_a_garbled_checkpoint_among_foreign_entries_is_left_out_like_any_other():
    records = labelled_log([*founded(), *[ACCOUNT] * 14]).records()
    place = next(place for place, record in enumerate(records) if checkpoint_sizes([record]) == [8])
    records[place] = CheckpointRecord(b"garbage")
    assert checkpoint_sizes(extract_of(records, FOREIGN)) == [4, 16]


def test_it_keeps_the_checkpoint_that_explains_why_later_entries_are_dated_ahead():
    log = labelled_log([*founded(), *[ACCOUNT] * 6])
    log.late_us = 10_000 * STEP_US
    log.extend([*[ACCOUNT] * 9, FOREIGN_DRAFT])
    log.late_us = 0
    honest_times = labelled_log([*founded(), ACCOUNT]).note()
    records = [
        CheckpointRecord(signed_like(record.note, honest_times))
        if isinstance(record, CheckpointRecord) and read_note(record.note).size > 12
        else record
        for record in log.records()
    ]
    assert audited(records).passed
    assert checkpoint_sizes(extract := extract_of(records, FOREIGN)) == [4, 12, 16, 18]
    assert audited(extract).passed


def signed_like(note, other):
    """Signs a note again, at the time of another."""
    return sign(read_note(note), time_us=latest_cosignature_s(other) * STEP_US)


def test_it_holds_back_few_records_however_rare_checkpoints_are(monkeypatch):
    monkeypatch.setattr(withholding_module, "MOST_PENDING", 5)
    records = labelled_log([*founded(), *[ACCOUNT] * 38]).records()
    records = [record for place, record in enumerate(records) if place < 10 or not isinstance(record, CheckpointRecord)]
    assert len(list(Withholding(Extract(frozenset())).select(records[:-1]))) == len(records) - 1


# -- the audit


@pytest.mark.parametrize("kind", ["TermOpened", "ElectionDrafted", "BallotCast", "TallyPublished"])
def test_a_withheld_entry_of_the_election_or_for_all_readers_is_found(shared_log, extract, kind):
    index = shared_log.find(kind) + 1
    report = audited(withholding(extract, index), level=Level.CHAIN)
    assert [(finding.name, finding.index) for finding in report.findings] == [("EntryWithheld", index)]


def test_a_meeting_cannot_be_shown_without_one_of_its_votes():
    added = Draft("VoteAdded", {"election": ELECTION, "vote": FOREIGN})
    for drafts, hidden in (([FOREIGN_DRAFT, added], 3), ([added, FOREIGN_DRAFT], 4), ([FOREIGN_DRAFT, added], 4)):
        report = audited(withholding(labelled_log([*founded(), *drafts]).records(), hidden), level=Level.CHAIN)
        assert found(report) == {"EntryWithheld"}


@pytest.mark.parametrize("first_label", [ACCOUNT, FOREIGN_DRAFT], ids=["withheld", "shown"])
def test_once_labels_have_begun_no_entry_without_one_is_withheld(first_label):
    log = labelled_log([*founded(), first_label])
    log.is_labelled = False
    log.add(ACCOUNT)
    assert found(audited(extract_of(log.records(), FOREIGN), level=Level.CHAIN)) == {"EntryWithheld"}


def test_the_chain_goes_through_a_withheld_entry(shared_log, extract):
    drafted = shared_log.find("ElectionDrafted")
    other = labelled_log([*founded(), ACCOUNT, *shared_log.drafts[2:]]).records()
    spliced = [*withholding(other, 3)[:3], *shared_log.records()[3:]]
    assert drafted and "ChainBroken" in found(audited(spliced, level=Level.CHAIN))
    assert "GenesisMissing" in found(audited(withholding(extract, 1), level=Level.CHAIN))


def test_an_election_from_before_labels_is_incomplete_if_another_of_that_time_is_withheld(log, tmp_path):
    extract = extract_of(beside_another(log), ELECTION)
    for options in ({}, {"election": ELECTION}):
        report = audited(extract, level=Level.CHAIN, **options)
        assert (report.findings, report.passed, report.unproven) == ([], False, 1)
    result = run("audit", saved(extract, tmp_path), "--workers", 1)
    assert result.exit_code == 4 and result.output.endswith("audit: incomplete\n") and "admin" in result.output


def test_earlier_accounts_and_later_elections_leave_an_earlier_election_complete(log):
    upgraded = Log([*log.drafts, ACCOUNT])
    upgraded.is_labelled = True
    upgraded.add(FOREIGN_DRAFT)
    for election in (ELECTION, FOREIGN):
        assert audited(extract_of(upgraded.records(), election), level=Level.CHAIN).passed


def test_an_extract_without_the_election_gives_no_verdict(shared_log, extract, tmp_path):
    with pytest.raises(NoSuchElection, match="does not show"):
        audited(extract, election=FOREIGN, level=Level.CHAIN)
    result = run("audit", saved(extract_of(shared_log.records(), b"x" * 16), tmp_path))
    assert result.exit_code == 3 and "withholds every election" in result.output and "--email" in result.output


# -- the other commands


def test_log_and_show_verify_an_extract_and_rebuild_needs_the_whole_log(shared_log, extract, tmp_path):
    file, foreign_index = saved(extract, tmp_path), len(shared_log.entries) - 1
    lines = run("log", file).output
    assert b64(ELECTION) in lines and "TallyPublished" in lines and b64(FOREIGN) not in lines
    for words, text in ((("show", file, foreign_index), "is withheld"), (("rebuild", file), "needs the whole log")):
        result = run(*words)
        assert result.exit_code == 3 and text in result.output
    for kind in ("ElectionDrafted", "BallotCast"):
        result = run("log", saved(withholding(extract, shared_log.find(kind) + 1), tmp_path))
        assert result.exit_code == 1 and "is withheld, although" in result.output


def test_a_receipt_holds_in_an_extract_even_if_its_election_is_withheld(log, shared_log, extract):
    receipt, ballot = shared_log.receipt(shared_log.find("BallotCast") + 1), log.bodies[0]
    assert check_in_export(receipt, extract, ballot).on_board is True
    assert check_in_export(receipt, extract_of(shared_log.records(), FOREIGN), ballot).on_board is None
    with pytest.raises(ReceiptError, match="withholds entry"):
        check_in_export(receipt, withholding(extract, shared_log.find("BallotsPublished") + 1), ballot)
    with pytest.raises(ReceiptError, match="another one than the receipt's"):
        check_in_export(log.receipt(log.find("BallotCast") + 1), extract_of(shared_log.records(), FOREIGN), ballot)


def test_a_broken_download_of_an_extract_continues(shared_log, tmp_path):
    extract = extract_of(shared_log.records(), FOREIGN)
    exporting = Exporting(extract, cuts=[len(as_bytes(extract)) // 2])
    exporting.extract = "foreign"
    with serving(exporting) as url:
        download(url, tmp_path / "file")
    assert exporting.asked[1] > 1 and (tmp_path / "file").read_bytes() == as_bytes(extract)


def test_a_download_does_not_continue_with_other_elections(shared_log, extract):
    exporting, progress = Exporting(extract), Downloaded()
    exporting.extract = "before"
    with serving(exporting) as url:
        assert isinstance(list(records_of(url, progress))[-1], EndRecord)
        exporting.extract = "after"
        with pytest.raises(ExtractChanged):
            list(records_of(url, progress))


@pytest.mark.parametrize("is_part_whole", [False, True])
def test_a_part_of_another_selection_is_downloaded_anew(shared_log, extract, tmp_path, is_part_whole):
    whole = shared_log.records()
    earlier, later = (whole, extract) if is_part_whole else (extract_of(whole, FOREIGN), whole)
    (tmp_path / f"file{PART}").write_bytes(as_bytes(earlier[:-3]))
    exporting = Exporting(later)
    exporting.extract = "own" if is_part_whole else ""
    with serving(exporting) as url:
        download(url, tmp_path / "file")
    assert (tmp_path / "file").read_bytes() == as_bytes(later)


def test_an_export_of_version_1_still_opens(log):
    assert audited(as_bytes(log.records()).replace(MAGIC, b"ballot-export/v1\n"), level=Level.CHAIN).passed
