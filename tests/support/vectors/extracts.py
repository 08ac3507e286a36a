"""Labelled entries, and extracts that withhold some."""

import io
from collections.abc import Iterator
from typing import Any

from ballot.ledger.decision import NewEvent
from ballot.ledger.format.entry import EntryError, encode_map, leaf_hash_of, leaf_of, parse
from ballot.replay.audit.run import audit
from ballot.replay.export.records import EntryRecord, Record, WithheldRecord, read_export
from ballot.voting.events import EventError, read_event
from ballot.voting.labels import label_of
from tests.support.exporting import as_bytes
from tests.support.extracts import FOREIGN, FOREIGN_DRAFT, with_labels, withholding
from tests.support.vectors.fixed import accepts
from tests.world.log import Draft, follow, founded, members, seal_drafts

OWN = bytes(range(16))
USER = b"u" * 16


def labels() -> dict[str, Any]:
    cases = []
    for name, kind, fields, written in _labelled_events():
        entry = follow(None, NewEvent(kind, encode_map(fields), labels=written))
        valid = accepts((EntryError, EventError), _read, entry.header, entry.public)
        leaves = {"leaf": leaf_of(entry.header), "leaf_hash": leaf_hash_of(entry.header)}
        cases.append({"name": name, "header": entry.header, "public": entry.public, **leaves, "valid": valid})
    about = "whether an entry parses and has the right labels; `leaf` stands for its `header` in the tree"
    return {"about": about, "cases": cases}


def _read(header: bytes, public: bytes) -> None:
    read_event(parse(header, public))


def _labelled_events() -> Iterator[tuple[str, str, dict[str, Any], bytes]]:
    own, foreign, accounts = label_of(OWN), label_of(FOREIGN), label_of(b"")
    cast = {"election": OWN, "eid": bytes(32)}
    yield "an election's label", "BallotCast", cast, own
    yield "no label", "BallotCast", cast, b""
    yield "another election's label", "BallotCast", cast, foreign
    yield "a label too many", "BallotCast", cast, own + foreign
    yield "a label of 15 bytes", "BallotCast", cast, own[:15]
    yield "three labels", "BallotCast", cast, own * 3
    vote = {"election": OWN, "vote": FOREIGN}
    yield "a meeting and its vote", "VoteAdded", vote, own + foreign
    yield "a vote before its meeting", "VoteAdded", vote, foreign + own
    yield "a meeting without its vote", "VoteAdded", vote, own
    further_round = cast | {"definition": b'{"first_round":"%b"}' % FOREIGN.hex().encode()}
    yield "a further round", "ElectionOpened", further_round, own + foreign
    yield "a further round without its first", "ElectionOpened", further_round, own
    yield "a first round that is no id", "ElectionOpened", cast | {"definition": b'{"first_round":"66"}'}, own
    yield "an account", "UserRegistered", {"user": USER}, accounts
    yield "an account with an election's label", "UserRegistered", {"user": USER}, own
    yield "an entry for all readers with a label", "TermOpened", {"node": 1}, accounts
    yield "a list of members with a label", "Genesis", members().to_fields(), accounts


def extracts() -> dict[str, Any]:
    cases = []
    for name, records in _extracts():
        data = as_bytes(records)
        report = audit(read_export(io.BytesIO(data)), workers=1)
        findings = [[finding.name, finding.index] for finding in report.findings]
        numbers = {"withheld": report.withheld, "unproven": report.unproven}
        cases.append({"name": name, "export": data, "findings": findings, **numbers, "valid": report.passed})
    return {"about": "whether an `export` passes the audit, and the name and entry of each finding", "cases": cases}


def _extracts() -> Iterator[tuple[str, list[Record]]]:
    """Entries 3 and 6 are the reader's, 4 is another election's, and 5 is about an account."""
    drafted = Draft("ElectionDrafted", {"election": OWN, "organiser": USER}, b"sealed")
    cancelled = Draft("ElectionCancelled", {"election": OWN, "by": USER})
    older = seal_drafts([*founded(), drafted, FOREIGN_DRAFT, Draft("UserRegistered", {"user": USER}), cancelled])
    log = with_labels(older)
    yield "the whole log", log
    yield "an honest extract", withholding(log, 4, 5)
    yield "an election's last entry is withheld", withholding(log, 4, 6)
    yield "an entry for all readers is withheld", withholding(log, 2, 4)
    yield "an entry without a label is withheld after labels began", withholding(with_labels(older, {4: b""}), 4)
    yield "an entry with a wrong label is shown", with_labels(older, {6: label_of(FOREIGN)})
    yield "an entry with a wrong label is withheld", withholding(with_labels(older, {6: label_of(FOREIGN)}), 4, 6)
    yield "an election's entry from before labels is withheld", withholding(older, 4, 5)
    yield "an account's entry from before labels is withheld", withholding(older, 5)
    foreign = [record for record in log if isinstance(record, EntryRecord)][3]
    as_leaf = WithheldRecord(foreign.header)
    yield "a labelled header stands for its leaf", [as_leaf if record is foreign else record for record in log]
