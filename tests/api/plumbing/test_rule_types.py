"""The OpenAPI document types the rules as the counting methods check them."""

from random import Random

import msgspec
import pytest

from ballot.http.reference.rule_types import MEANINGS
from ballot.voting.counting import METHODS
from ballot.voting.definitions.question import DefinitionError
from ballot.voting.drafts.documents import encode_draft
from ballot.voting.drafts.editing import draft_of
from ballot.voting.drafts.requests import DraftBody
from tests.support.api.schemas import api_document, violations
from tests.support.decisions import random_contest

RULES = {
    "questions": {"$ref": "#/components/schemas/QuestionRules"},
    "contests": {"$ref": "#/components/schemas/ContestRules"},
}
DRAFT = {"$ref": "#/components/schemas/DraftBody"}


def draft_with(field, rules):
    """Returns a draft with one of `questions` or `contests`."""
    names = ["Ada", "Bo", "Nobody"]
    candidates = [{"id": name.lower(), "name": name} for name in names]
    choices = {"options": names} if field == "questions" else {"candidates": candidates}
    return {"title": "Board", field: [{"text": "Who?", "method": "irv", "max_choices": 3, "rules": rules, **choices}]}


def test_every_rule_has_a_type_and_a_meaning():
    rules = api_document()["components"]["schemas"]["QuestionRules"]["properties"]
    assert rules.keys() == MEANINGS.keys()
    assert [rule for rule, schema in rules.items() if not schema.keys() & {"type", "enum", "anyOf"}] == []
    assert rules["per_candidate"]["description"].endswith("For `cumulative`, `open_list`.")
    assert "`motion`" not in rules["seats"]["description"]


@pytest.mark.parametrize("method", METHODS)
def test_the_document_allows_the_rules_that_a_method_counts_by(method):
    for seed in range(20):
        question = random_contest(Random(seed), method).question
        assert violations(RULES["questions"], msgspec.to_builtins(question.rules)) == []


@pytest.mark.parametrize(
    ("field", "rule", "right", "wrong"),
    [
        ("questions", "ties", "open", "coin"),
        ("questions", "batch_elimination", True, 1),
        ("questions", "quorum", "25%", ["25%"]),
        ("questions", "none_of_these", 2, True),
        ("questions", "none_of_these", "Nobody", ["Nobody"]),
        ("contests", "none_of_these", "nobody", 2),
        ("contests", "terms", ["2 years"], "2 years"),
    ],
)
def test_the_document_and_a_drafts_check_agree(field, rule, right, wrong):
    accepted = draft_with(field, {rule: right})
    assert violations(RULES[field], {rule: right}) == []
    assert rule.encode() in encode_draft(draft_of(msgspec.convert(accepted, DraftBody)))

    refused = draft_with(field, {rule: wrong})
    assert violations(RULES[field], {rule: wrong}) == [f"$.{rule}"]
    with pytest.raises(DefinitionError):
        encode_draft(draft_of(msgspec.convert(refused, DraftBody)))


@pytest.mark.parametrize(
    ("field", "rules"),
    [("questions", {"ratios": []}), ("questions", {"limits": {}}), ("contests", {"half_suffices": 1})],
)
def test_the_document_allows_what_the_server_ignores(field, rules):
    draft = draft_with(field, rules)
    assert encode_draft(draft_of(msgspec.convert(draft, DraftBody)))
    assert violations(DRAFT, draft) == []
