"""An event is declared once, in full, and whatever is derived from the declarations is current."""

import json
import re

import pytest

from ballot.projections.elections.committee import ACTS, NOMINATION_ACTS
from ballot.replay.audit.report import FINDINGS as ALL_FINDINGS
from ballot.voting.election.book import rule
from ballot.voting.election.messages import OrderedEvent
from ballot.voting.election.topic import Topic
from ballot.voting.events import CORRECTIONS, FINDINGS, KINDS, Cause, Event
from ballot.voting.life_cycle import IN_DRAFT
from ballot.voting.readable import MEANINGS
from scripts import declarations, event_groups, method_traits

ROOT = declarations.ROOT


def test_the_generated_files_are_current():
    for path, text in (declarations.files() | {method_traits.SCRIPT: method_traits.script()}).items():
        assert path.read_text() == text, "run `make generate`"


def test_the_pages_have_words_for_every_act_and_correction():
    def keys(name):
        return json.loads((ROOT / f"web/ui/messages/en/{name}.json").read_text()).keys()

    acts = {f"act.{kind}" for kind in ACTS if "election" in KINDS[kind].__struct_fields__}
    acts |= {f"act.{kind}" for kind in NOMINATION_ACTS.values()}
    assert acts - keys("committee") == set()
    assert {f"corrected.{kind}" for kind in CORRECTIONS} - keys("corrections") == set()


@pytest.mark.parametrize("language", ["en", "de", "fr"])
def test_every_kind_and_meaning_has_a_caption(language):
    captions = json.loads((ROOT / f"web/ui/messages/{language}/events.json").read_text())
    assert captions.keys() == {f"log.kind.{name}" for name in [*KINDS, *MEANINGS.values()]}
    assert all(captions.values())


def test_every_kind_and_meaning_is_in_one_group_that_has_a_name():
    groups = event_groups.grouped_events()
    assert sorted(name for names in groups.values() for name in names) == sorted([*KINDS, *MEANINGS.values()])
    words = json.loads((ROOT / "web/ui/messages/en/public.json").read_text())
    assert {f"log.filter.{group}" for group in groups} <= words.keys()


def test_the_groups_name_only_what_exists_and_nothing_twice():
    names = " ".join(event_groups.GROUPS.values()).split()
    topics = set(map(event_groups.topic_of, KINDS))
    assert len(names) == len(set(names))
    assert set(names) <= {*topics, *KINDS, *MEANINGS.values()}


def test_who_did_what_lists_every_act_that_an_organiser_signs():
    assert {kind for kind, event in KINDS.items() if issubclass(event, OrderedEvent)} <= set(ACTS)


def test_every_finding_that_a_rule_raises_is_declared():
    sources = [*ROOT.glob("ballot/voting/election/*.py"), *ROOT.glob("ballot/schemes/*/voting/*.py")]
    raised = {name for path in sources for name in re.findall(r'Violation\(\s*"(\w+)"', path.read_text())}
    assert len(raised & FINDINGS.keys()) > 50
    assert raised - ALL_FINDINGS.keys() == set()


def test_an_incomplete_declaration_is_refused():
    topic, known = Topic(findings={}, refusals={}), dict(KINDS)

    class Unsigned(OrderedEvent, frozen=True, kw_only=True):
        election: bytes

    class Homeless(Event, frozen=True, kw_only=True):
        pass

    def check(view, event: Unsigned, now_us):
        pass

    with pytest.raises(TypeError, match="'correction' and 'since'"):
        topic.event(Cause.NODE, None)
    with pytest.raises(TypeError, match="what its order signs"):
        topic.event(Cause.ORGANISER, IN_DRAFT, correction=None, since=5)(Unsigned)
    with pytest.raises(TypeError, match="needs the field `election`"):
        topic.event(Cause.NODE, IN_DRAFT, correction=None, since=5)(Homeless)
    with pytest.raises(TypeError, match="is not declared"):
        rule()(check)
    assert known == KINDS
