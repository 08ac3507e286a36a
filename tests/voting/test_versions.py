"""What is new in an old command or event demands a version, and leaves the bytes alone while it is not used."""

from typing import Annotated

import msgspec
import pytest

from ballot.ledger.format.frame import frame_hash
from ballot.ledger.format.newer import VERSION
from ballot.projections.engine.machine import ElectionMachine
from ballot.voting import commands as c
from ballot.voting import events as e
from ballot.voting.election.book import DECISIONS, happens
from ballot.voting.versions import Since, needs_version, unused_later_fields, version_needed
from tests.support.stores import VAULT

ID = bytes(16)
AMENDING = [kind for kind in DECISIONS if {"amendment", "amendments"} & {*kind.__struct_fields__}]


class Note(msgspec.Struct, array_like=True):
    text: str
    colour: Annotated[str, Since(5)] = ""
    readers: Annotated[list[str], Since(6)] = []


@needs_version(7)
def has_a_picture(message: Note) -> bool:
    return "<img" in message.text


@pytest.mark.parametrize(
    ("note", "version", "unused"),
    [(Note("a"), 1, 2), (Note("a", "red"), 5, 1), (Note("a", readers=["Ada"]), 6, 0), (Note("<img>", "red"), 7, 1)],
)
def test_only_what_is_used_counts(note, version, unused):
    assert (version_needed(note), unused_later_fields(note)) == (version, unused)


def test_a_marked_field_must_come_last():
    class Wrong(msgspec.Struct, array_like=True):
        colour: Annotated[str, Since(5)] = ""
        text: str = ""

    with pytest.raises(TypeError, match="come last"):
        version_needed(Wrong())


def test_a_decision_needs_the_version_of_its_newest_part():
    machine, command = ElectionMachine("", VAULT), c.encode_command(c.PublishPages(bytes(16), bytes(32)))
    events = happens(e.PagesPublished(digest=bytes(32)))
    assert machine.version_needed(command, events) == e.PagesPublished.since
    assert machine.version_needed(command, happens(e.ClockSetBack())) == 4


@pytest.mark.parametrize("kind", AMENDING, ids=lambda kind: kind.__name__)
def test_a_command_needs_what_the_amendment_inside_it_needs(monkeypatch, kind):
    monkeypatch.setattr(c.AmendElection, "since", VERSION + 1)
    amendment = c.AmendElection(ID, ID, ID, b"")
    values = {field.name: b"" for field in msgspec.structs.fields(kind) if field.required}
    values |= {"amendments": (amendment,)} if "amendments" in kind.__struct_fields__ else {"amendment": amendment}
    assert version_needed(kind(**values)) == VERSION + 1


def test_a_cancellation_keeps_the_hash_by_which_stored_logs_know_it():
    stored = msgspec.msgpack.encode(["CancelElection", ID, ID, None, b""])
    assert c.content_key(c.CancelElection(ID, ID)) == frame_hash("command", stored)


def test_no_command_or_event_is_newer_than_this_version():
    assert max(kind.since for kind in (*DECISIONS, *e.KINDS.values())) == VERSION
