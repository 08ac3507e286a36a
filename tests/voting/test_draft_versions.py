"""A draft or an opening waits until every node knows its fields and its counting methods."""

import dataclasses

import pytest
from msgspec.structs import fields

from ballot.ledger.format.newer import VERSION
from ballot.voting import commands as c
from ballot.voting.contests.model import DraftContest
from ballot.voting.counting.traits import TRAITS
from ballot.voting.definitions.question import Question
from ballot.voting.drafts.documents import encode_draft
from ballot.voting.drafts.draft import ElectionDraft, with_contests
from ballot.voting.drafts.questions.as_contests import contests_of
from ballot.voting.drafts.versions import FIELDS, definition_version, draft_version
from ballot.voting.election.book import DECISIONS
from ballot.voting.versions import version_needed

ID = bytes(16)
DRAFT = ElectionDraft("Board", [Question("Who?", "approval", ["Ada", "Bo"], 2)], 0, 0)
AMENDING = [kind for kind in DECISIONS if {"amendment", "amendments"} & {*kind.__struct_fields__}]


@pytest.mark.parametrize("since", range(1, VERSION + 3))
def test_a_method_needs_the_version_in_its_traits(monkeypatch, since):
    monkeypatch.setitem(TRAITS, "approval", dataclasses.replace(TRAITS["approval"], since=since))
    document = encode_draft(DRAFT)  # A definition has its questions in the same form.
    opening = c.OpenElection(ID, ID, b"", document, [], b"", [])
    in_meeting = c.OpenMeetingVote(ID, ID, 1, None, opening)
    for command in (c.DraftElection(ID, ID, document), c.AmendElection(ID, ID, ID, document), opening, in_meeting):
        assert version_needed(command) == since
    assert version_needed(c.OpenByHand(ID, ID, b"", in_meeting, [])) == max(since, c.OpenByHand.since)
    assert draft_version(encode_draft(with_contests(DRAFT, contests_of(DRAFT)))) == max(since, FIELDS["contests"])


def test_a_text_that_quotes_a_field_or_a_method_needs_nothing():
    draft = ElectionDraft('"contests": "method":"cumulative"', DRAFT.questions, 0, 0)
    assert draft_version(encode_draft(draft)) == 1


@pytest.mark.parametrize("document", [b"", b'{"method":"\xff"}', b'{"method":"unknown"}', b'"candidates":[]'])
def test_a_malformed_document_needs_nothing(document):
    assert draft_version(document) == definition_version(document) == 1


def test_the_table_names_only_real_fields():
    assert FIELDS.keys() <= {*ElectionDraft.__struct_fields__, *DraftContest.__struct_fields__}


def test_no_command_field_or_method_is_newer_than_this_version():
    assert max(*FIELDS.values(), *(kind.since for kind in (*DECISIONS, *TRAITS.values()))) <= VERSION


@pytest.mark.parametrize("since", [1, VERSION + 1])
@pytest.mark.parametrize("kind", AMENDING, ids=lambda kind: kind.__name__)
def test_a_command_needs_what_the_amendment_inside_it_needs(monkeypatch, kind, since):
    monkeypatch.setitem(TRAITS, "approval", dataclasses.replace(TRAITS["approval"], since=since))
    empty = c.AmendElection(ID, ID, ID, b"")
    amendment = c.AmendElection(ID, ID, ID, encode_draft(DRAFT))
    values = {field.name: b"" for field in fields(kind) if field.required}
    has_several = "amendments" in kind.__struct_fields__
    values |= {"amendments": (empty, amendment)} if has_several else {"amendment": amendment}
    assert version_needed(kind(**values)) == max(since, 6 if has_several else kind.since)
