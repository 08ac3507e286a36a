"""The seam between the common rule book and a ballot scheme, and the one list of who has voted."""

import subprocess
import sys
from functools import cached_property

import msgspec
import pytest

from ballot.ledger.format.newer import NewerFormat
from ballot.voting import scheme
from ballot.voting import tables as t
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import Definition, DefinitionError, decode_definition, encode_definition
from ballot.voting.drafts.documents import encode_draft
from ballot.voting.drafts.draft import ElectionDraft
from ballot.voting.drafts.editing import amended
from ballot.voting.drafts.requests import DraftChange
from ballot.voting.election import book
from ballot.voting.election.erasing import require_counted
from ballot.voting.election.participation import has_voted, voted_offline
from ballot.voting.tally import OpenedBallot, count_document
from tests.world.life import QUESTION, Life
from tests.world.log import accepted, refused


class PlainDefinition(Definition, frozen=True, kw_only=True, tag_field="scheme", tag="plain"):
    scheme = "plain"

    weights: list[int]

    def weight_classes(self):
        return [(weight, "") for weight in self.weights]


class PlainScheme(scheme.Scheme):
    """The least that a scheme can be. It has no keys."""

    definition = PlainDefinition
    require_erasable = staticmethod(require_counted)

    def example(self, draft, common):
        return PlainDefinition(**msgspec.structs.asdict(common), weights=[1])

    def check_definition(self, definition):
        if definition.weights != sorted(definition.weights):
            raise DefinitionError("the weights are not sorted")

    def require_keys(self, view, election, definition):
        if election.invited_count:
            raise book.Violation("TrusteesDiffer", "this scheme has no trustees")

    def records_ballot(self, receipt, ballot):
        return False

    def require_uncountable(self, view, event, now_us):
        raise book.Violation("GivenUpWrongly", "plain ballots can always be counted")


class PlainLife(Life):
    drafted_as = "plain"

    @cached_property
    def definition(self):
        blind = decode_definition(Life(self.label).definition)
        common = {name: getattr(blind, name) for name in Definition.__struct_fields__}
        return encode_definition(PlainDefinition(**common, weights=[1]))

    def words(self, language="en"):
        named = {"scheme": self.drafted_as} if self.drafted_as else {}
        return document.encode(document.decode(super().words(language)) | named)


@pytest.fixture
def plain(monkeypatch):
    schemes = {"blind": scheme.scheme_named("blind"), "plain": PlainScheme()}
    for name, module in list(sys.modules.items()):
        if name.startswith(("ballot.voting.", "ballot.schemes.")) and "scheme_named" in vars(module):
            monkeypatch.setattr(module, "scheme_named", schemes.__getitem__)
    return PlainLife("plain", trustees=0)


def test_a_blind_election_names_no_scheme():
    draft = ElectionDraft("Board", [QUESTION], 0, 0)
    assert b'"scheme"' not in encode_draft(amended(draft, DraftChange(scheme="blind")))
    assert b"scheme" not in encode_draft(draft) + Life().definition
    assert decode_definition(Life().definition).scheme == "blind"


@pytest.mark.parametrize("name", ["blind", "unheard-of", "..ledger", "", 1, ["blind"]])
def test_a_definition_with_an_unknown_or_needless_scheme_is_refused(name):
    with pytest.raises(NewerFormat):
        decode_definition(document.encode(document.decode(Life().definition) | {"scheme": name}))


def test_another_scheme_opens_closes_and_is_counted_without_any_key(plain):
    ledger = plain.until("open", plain.close())
    election = ledger.state.get(t.Election, plain.election)
    assert (election.scheme, election.status) == ("plain", "closed")
    ballots = [OpenedBallot(bytes(32), [[1]], 1), None]
    tally = document.decode(count_document(decode_definition(plain.definition), plain.eid, ballots))
    assert (tally["ballots"]["valid"], tally["ballots"]["invalid"], tally["questions"][0]["winners"]) == (1, 1, [1])


def test_a_scheme_checks_its_own_part_of_the_definition(plain):
    with pytest.raises(DefinitionError, match="not sorted"):
        encode_definition(msgspec.structs.replace(decode_definition(plain.definition), weights=[2, 1]))


def test_the_events_of_one_scheme_are_void_in_an_election_of_another(plain):
    assert "uses the ballot scheme plain" in refused(plain.until("open"), plain.issue("voter 0"), "WrongElection")


def test_the_leader_cannot_open_with_another_scheme_than_was_drafted(plain):
    plain.drafted_as = ""
    assert "otherwise than its draft: scheme" in refused(plain.until("draft"), plain.open(), "MalformedCommand")


def test_an_offline_vote_counts_as_having_voted():
    life = Life(late_voters=True)
    ledger, voter = life.until("open"), life.listed("voter 0")
    entry = ledger.append("Note", {})
    ledger.state.merge(entry.index, voted_offline(life.election, life.eid, [voter], entry))
    assert has_voted(ledger.state, life.eid, voter)
    assert "on paper" in refused(ledger, life.issue("voter 0"), "AlreadyIssued")
    refused(ledger, life.change_voter("voter 0", 0, life.eid), "AlreadyIssued")
    accepted(ledger, life.issue("voter 1"))
    election = ledger.state.get(t.Election, life.election)
    assert (election.issued, election.voted_offline) == (1, 1)


# -- the order of the rules

PRINT_ORDER = """
import sys
from importlib import import_module
for topic in sys.argv[1:]:
    folder, name = topic.split(".")
    import_module(f"ballot.voting.{topic}" if folder == "election" else f"ballot.schemes.{folder}.voting.{name}")
from ballot.voting import events
from ballot.voting.election.book import OBJECTIONS, RULES
for name, kind in sorted(events.KINDS.items()):
    print(name, *(check.__name__ for check in RULES[kind] + OBJECTIONS[kind]))
"""


def test_the_order_of_the_rules_does_not_depend_on_imports():
    topics = [topic for topic in book.TOPIC_ORDER if topic != "*"]
    forwards, backwards = (
        subprocess.run([sys.executable, "-c", PRINT_ORDER, *order], capture_output=True, text=True, check=True).stdout
        for order in (topics, topics[::-1])
    )
    assert "an_act_has_its_order" in forwards
    assert forwards == backwards


def test_topics_that_share_an_event_are_listed():
    for checks in (*book.RULES.values(), *book.OBJECTIONS.values()):
        topics = set(map(book.topic_of, checks))
        assert len(topics) <= 1 or topics <= set(book.TOPIC_ORDER)
