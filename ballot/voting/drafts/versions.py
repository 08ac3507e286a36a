"""Says which cluster version a draft or a definition needs, so that every node can read and count it.

Both come as documents that nobody has checked yet, so any bytes get an answer. Fields and methods are found by a search
of these bytes. An organiser's text cannot match, because its quotation marks are escaped.

>>> draft_version(b'{"title":"contests"}'), draft_version(b'{"contests":[]}')
(1, 6)
"""

import re

import msgspec

from ..contests.model import DraftContest, as_question
from ..counting.traits import traits_of
from ..definitions.decision_rules import has_decision_rules, has_rules_of_version_6, has_rules_of_version_7
from ..definitions.question import DefinitionError, Question
from ..definitions.size import LONG_LISTS_SINCE, exceeds_legacy_limits

FIELDS = {
    "named_votes": 5,
    "private_attachments": 5,
    "unopposed": 5,
    "across_meeting": 6,
    "contests": 6,
    "continues": 6,
    "derived_from": 6,
    "nominees": 6,
    "vacancies": 6,
    "if_unopposed": 7,
    "unstated_limits": 7,
    "procedural": 10,
}
"""The version that added each field to a draft or its contests. A draft that does not use one must leave it out."""

_RULES = {has_decision_rules: 5, has_rules_of_version_6: 6, has_rules_of_version_7: 7}
_METHOD = re.compile(rb'"method":\s*"([\w-]+)"')


class _Contests(msgspec.Struct):
    contests: list[DraftContest] = []


class _Ballot(_Contests):
    questions: list[Question] = []


def draft_version(draft: bytes) -> int:
    """Returns the oldest version that knows the draft's fields, and all that it would put into a definition."""
    field_versions = [version for name, version in FIELDS.items() if f'"{name}":'.encode() in draft]
    cap_version = 7 if _has_cap_without_members(draft) else 1
    return max(definition_version(draft), cap_version, *field_versions)


def definition_version(definition: bytes) -> int:
    """Returns the oldest version that knows the definition's counting methods and decision rules."""
    method_versions = [traits_of(method.decode()).since for method in _METHOD.findall(definition)]
    rule_versions = [version for has_rules, version in _RULES.items() if has_rules(definition)]
    size_version = LONG_LISTS_SINCE if _has_long_lists(definition) else 1
    return max([size_version, *method_versions, *rule_versions])


def _has_long_lists(document: bytes) -> bool:
    if f'"rules_version":{LONG_LISTS_SINCE}'.encode() in document:
        return True
    if b'"lists":' not in document:
        return False
    try:
        ballot = msgspec.json.decode(document, type=_Ballot)
    except msgspec.DecodeError, UnicodeDecodeError, RecursionError:
        return False
    sizes = [
        len(contest.candidates) + bool(contest.write_ins) + len(as_question(contest.rules).list_names)
        for contest in ballot.contests
    ]
    return exceeds_legacy_limits(sizes or [len(question.candidates) for question in ballot.questions])


def _has_cap_without_members(draft: bytes) -> bool:
    """Finds an empty cap that version 6 would put on the ballot, because its contest has no nominations or details."""
    if b'"candidates":[]' not in draft:
        return False
    try:
        contests = msgspec.json.decode(draft, type=_Contests).contests
        return any(contest.has_empty_cap for contest in contests if not (contest.nominations or contest.details))
    except msgspec.DecodeError, DefinitionError, UnicodeDecodeError, RecursionError:
        return False
