"""Encodes a draft as the document that the log keeps of each version, and reads it back.

A draft is encoded only if the definition that follows from it is acceptable.
"""

from collections.abc import Sequence
from typing import Any

import msgspec
from msgspec import UNSET
from msgspec.structs import replace

from ..contests.ballot import check_people, derive_ballot
from ..counting.traits import traits_of
from ..definitions import document
from ..definitions.decision_rules import is_newer, rules_version_of
from ..definitions.definition import (
    CommonDefinition,
    DefinitionError,
    Question,
    Roll,
    check_definition,
    check_questions,
)
from ..definitions.looks import check_looks, check_shown
from ..definitions.moment import zone_of
from ..scheme import DEFAULT_SCHEME, scheme_named
from .draft import DERIVED_FIELDS, ERASED, ElectionDraft, with_contests, without_contests
from .questions.as_contests import with_people_recognised

# The roll comes only at the opening. With these placeholders a draft passes the same checks as its definition later.
_NO_ROLL = Roll(0, "00" * 32)
_NO_QUESTION = Question("?", "plurality", ["1", "2"], 1)
MOST_DRAFT_BYTES = 1_000_000
"""Every voter loads all of it. It holds two hundred statements of the greatest length, in Ukrainian."""


def encode_draft(draft: ElectionDraft, *, unfinished: bool = False, is_entered: bool = True) -> bytes:
    """The draft as a document. Raises DefinitionError if an election could not open like this.

    An `unfinished` one need not have a question yet. Unless it `is_entered`, its questions come from nominations, which
    have said who is who.
    """
    if draft.contests is UNSET:
        encoded = _checked_document(draft, without_contests(draft), unfinished=unfinished)
        if is_entered and (recognised := with_people_recognised(draft).contests):
            check_people(derive_ballot(recognised, one_office=True).candidacies)
        return encoded
    if draft.one_office:
        check_people(derive_ballot(draft.contests, one_office=True).candidacies)
    derived: dict[str, Any] = dict.fromkeys((*DERIVED_FIELDS, "derived_from"), UNSET) | {"continues": draft.continues}
    stored = replace(draft, **derived, questions=[], one_office=bool(draft.one_office) or UNSET)
    typed = with_contests(draft, draft.contests)
    return _checked_document(typed, stored, unfinished=unfinished or bool(draft.contests))


def encode_ballot(draft: ElectionDraft, source: int) -> bytes:
    """The document with which a draft opens whose contests are in the entry `source`. Raises DefinitionError."""
    return _checked_document(draft, replace(draft, contests=UNSET, derived_from=source), unfinished=True)


def is_derived(data: bytes) -> bool:
    """Whether `encode_ballot` made this document. Within a text, the quotation marks would be escaped."""
    return b'"derived_from":' in data


def _check_continues(continues: Sequence[int | None]) -> None:
    if not continues:
        raise DefinitionError("a further round needs a question: delete its draft instead", field="/questions")
    if None in continues:
        at = continues.index(None)
        detail = f"question {at + 1} is new, but a further round only continues earlier ones: give it a vote of its own"
        raise DefinitionError(detail, cause="round_adds_question", field=f"/questions/{at}", values={"number": at + 1})


def _check_procedural(draft: ElectionDraft) -> None:
    elects = draft.nominees or draft.unopposed or draft.vacancies or draft.takes_nominations
    if elects or not all(traits_of(question.method).is_motion for question in draft.questions):
        raise DefinitionError("only a motion can be procedural, and this vote asks something else", field="/procedural")


def _checked_document(draft: ElectionDraft, stored: ElectionDraft, *, unfinished: bool) -> bytes:
    if draft.procedural:
        _check_procedural(draft)
    if draft.first_round and draft.continues is not UNSET:
        _check_continues(draft.continues)
    if draft.first_round and any(traits_of(question.method).has_lists for question in draft.questions):
        detail = "a further round cannot be an election by lists: hold a new election"
        raise DefinitionError(detail, cause="lists_have_no_round", field="/questions")
    whole = msgspec.structs.replace(draft, questions=[_NO_QUESTION]) if unfinished and not draft.questions else draft
    whole = msgspec.structs.replace(whole, way=msgspec.UNSET)  # It is chosen before its key and its closing time.
    common = common_definition(whole, _NO_ROLL, "draft", "00" * 32)
    check_definition(scheme_named(draft.scheme or DEFAULT_SCHEME).example(whole, common))
    check_looks(whole.questions, [])
    try:
        zone_of(draft.time_zone or "UTC")
    except ValueError as error:
        raise DefinitionError(str(error)) from None
    fields = msgspec.to_builtins(stored)
    check_shown(fields)
    try:
        encoded = document.encode(fields)
    except document.DocumentError as error:
        raise DefinitionError(str(error)) from error
    if len(encoded) > MOST_DRAFT_BYTES:
        detail = f"all texts and photos together may have {MOST_DRAFT_BYTES} bytes, and these have {len(encoded)}"
        raise DefinitionError(f"{detail}: shorten the longest, or give links in their place")
    return encoded


def decode_draft(data: bytes) -> ElectionDraft:
    """Reads a draft, without its nominees. No bytes give an empty draft: it was erased with its organiser."""
    draft = msgspec.convert(document.decode(data), ElectionDraft) if data else ERASED
    return draft if draft.contests is UNSET else with_contests(draft, draft.contests)


def common_definition(
    draft: ElectionDraft, roll: Roll, origin: str, genesis: str, decimals: int = 0
) -> CommonDefinition:
    """The part of the definition that every scheme has. Raises DefinitionError if a question is not acceptable."""
    check_questions(draft.questions)
    return CommonDefinition(
        title=draft.title,
        questions=draft.questions,
        opens_us=draft.opens_us,
        closes_us=draft.closes_us,
        roll=roll,
        origin=origin,
        genesis=genesis,
        description=draft.description or msgspec.UNSET,
        organised_by=draft.organised_by or msgspec.UNSET,
        contact=draft.contact or msgspec.UNSET,
        late_voters=draft.late_voters or msgspec.UNSET,
        attested=True,
        decimals=decimals or msgspec.UNSET,
        way=draft.way,
        organiser_key=draft.organiser_key,
        first_round=draft.first_round,
        proxies=draft.proxies,
        attachments=draft.attachments,
        paper=draft.paper,
        counts_us=draft.counts_us,
        one_office=draft.one_office,
        needs_quorum=draft.needs_quorum,
        rules_version=rules_version_of(draft.questions),
        decision_rules=any(map(is_newer, draft.questions)) or msgspec.UNSET,
        unopposed=draft.unopposed,
    )
