"""Drafts: kept as canonical documents, refused as early as their definition would be."""

from datetime import UTC, datetime
from typing import Any

import msgspec
import pytest

from ballot.http.plumbing.parse import decode
from ballot.http.plumbing.problems import Refused
from ballot.voting.definitions.definition import DefinitionError
from ballot.voting.definitions.question import Question
from ballot.voting.drafts.documents import decode_draft, encode_draft
from ballot.voting.drafts.draft import ElectionDraft
from ballot.voting.drafts.editing import amended, draft_of
from ballot.voting.drafts.requests import DraftBody, DraftChange

QUESTION = Question("Who?", "plurality", ["A", "B"], 1)
DRAFT = ElectionDraft("Board", [QUESTION], 0, 1_900_000_000_000_000)


def changed(**changes: Any) -> ElectionDraft:
    return amended(DRAFT, msgspec.convert(changes, DraftChange))


def test_a_draft_keeps_grades_lines_for_names_and_declared_names() -> None:
    text = b'{"title":"T","questions":[{"text":"Who?","method":"stv","options":["A","B"],"max_choices":2,"write_ins":1,'
    text += b'"declared":["C"]},{"text":"What?","method":"majority_judgement","options":["X","Y"],"max_choices":2,'
    text += b'"grades":["Good","Bad"]}]}'
    draft = decode_draft(encode_draft(draft_of(decode(DraftBody, text))))
    assert (draft.questions[0].write_ins, draft.questions[0].declared) == (1, ["C"])
    assert draft.questions[1].grades == ["Good", "Bad"]


def test_what_is_left_out_is_none_and_claims_are_taken_for_a_week() -> None:
    body = decode(DraftBody, b'{"title":"T","questions":[]}')
    assert draft_of(body) == ElectionDraft("T", [], 0, 0, claims_s=7 * 86_400)
    with pytest.raises(Refused):
        decode(DraftBody, b'{"title":"T","questions":[],"closes_at":"2030-01-01T00:00:00"}')  # Without a zone.


def test_an_amendment_changes_what_it_names_and_nothing_else() -> None:
    assert changed(title="Other", claims_s=90) == msgspec.structs.replace(DRAFT, title="Other", claims_s=90)
    assert changed(opens_at=datetime(1970, 1, 1, 0, 0, 1, tzinfo=UTC)).opens_us == 1_000_000
    assert changed(closes_at=None).closes_us == 0
    assert changed() == DRAFT


@pytest.mark.parametrize(
    "draft",
    [
        ElectionDraft("", [QUESTION], 0, 0),
        ElectionDraft("T", [Question("Who?", "plurality", ["Anna Berg", "Anna  Berg"], 1)], 0, 0),
        ElectionDraft("T", [], 0, 0),
        ElectionDraft("T", [QUESTION], 2_000_000, 1_000_000),
        ElectionDraft("T", [QUESTION], 0, 0, claims_s=0),
    ],
)
def test_a_draft_that_could_never_be_opened_is_refused(draft: ElectionDraft) -> None:
    with pytest.raises(DefinitionError):
        encode_draft(draft)


def test_the_way_is_chosen_before_there_is_a_key_and_mail_leaves_no_trace() -> None:
    chosen = changed(way="code", closes_at=None)
    assert decode_draft(encode_draft(chosen)).way == "code"
    assert b"way" not in encode_draft(amended(chosen, DraftChange(way="mail", organiser_key="")))
    for key in ("01" + "00" * 31, "AB" * 32, "ab"):
        with pytest.raises(DefinitionError, match="organiser's key"):
            encode_draft(changed(organiser_key=key))
