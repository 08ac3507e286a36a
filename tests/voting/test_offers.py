"""Where nobody is invited all nodes are the trustees, each with its own key: nobody opens an election otherwise."""

import msgspec
import pytest

from ballot.ledger.format import rsa
from ballot.ledger.format.entry import parse
from ballot.replay.export.records import EntryRecord, Record
from ballot.replay.rebuild.memory import PublicState
from ballot.schemes.blind.projections.node_keys import make_offer, open_offered
from ballot.voting import commands as c
from ballot.voting.definitions.definition import decode_definition, encode_definition
from ballot.voting.rules import check
from tests.support.attacks import ATTACKS
from tests.support.attacks.attested import ATTESTED_ATTACKS, attested_log
from tests.support.attacks.page import place_of
from tests.world.election import election_log
from tests.world.keys import key, long_key, offered
from tests.world.life import Ledger, Life, accepted, refused

ALONE = Life("alone", trustees=0)


def judged(records: list[Record] | bytes) -> list[tuple[str, str]]:
    """(kind, rule) of every entry of an export that a node takes for void."""
    assert isinstance(records, list)
    state, found = PublicState(), []
    for record in records:
        if isinstance(record, EntryRecord):
            entry = parse(record.header, record.public)
            if rule := check(state.view, entry):
                found.append((entry.kind, rule))
            state.apply(entry)
    return found


def test_an_election_with_the_nodes_as_trustees_breaks_no_rule() -> None:
    assert judged(attested_log().records()) == []


OPENED_WRONGLY = [
    name for name, attack in ATTESTED_ATTACKS.items() if attack.name in ("KeysNotOffered", "OfferSignature")
]


@pytest.mark.parametrize("name", OPENED_WRONGLY)
def test_what_an_audit_finds_every_node_finds_first(name: str) -> None:
    attack = ATTESTED_ATTACKS[name]
    assert judged(attack.make(attested_log()))[0] == (place_of(attack), attack.name)


def test_nobody_opens_an_election_with_keys_that_its_trustees_did_not_enrol() -> None:
    """Whoever takes the organiser's request, or leads, could otherwise open the ballots alone."""
    exchanged = ATTACKS["the trustees are exchanged"]
    assert judged(exchanged.make(election_log()))[0] == (place_of(exchanged), exchanged.name)
    life = Life("changed")
    others = decode_definition(Life("another").definition).trustees
    own = msgspec.structs.replace(decode_definition(life.definition), trustees=others)
    refused(life.until("draft"), life.open(definition=encode_definition(own)), "TrusteesChanged")


def test_once_a_node_offered_a_key_nobody_opens_an_election_with_a_key_for_all() -> None:
    refused(ALONE.until("draft", offered(1, long_key(4))), ALONE.open(), "NodeKeysMissing")


@pytest.mark.parametrize(
    ("offer", "refusal"),
    [
        (offered(4, long_key(4)), "UnknownNode"),
        (offered(1, long_key(4), key("node2")), "AttestationSignature"),
        (offered(1, key("node1")), "KeyReused"),
    ],
)
def test_a_node_offers_new_keys_in_its_own_name_alone(offer: c.OfferTrusteeKey, refusal: str) -> None:
    refused(Ledger(), offer, refusal)


def test_an_offered_key_is_opened_by_its_node_alone() -> None:
    own, other = key("node1"), key("node2")
    offer = make_offer(1, own)
    accepted(Ledger(), offer)
    opened = open_offered([other, own], offer.n, offer.sealed)
    assert opened is not None and rsa.modulus(opened) == offer.n
    assert open_offered([other], offer.n, offer.sealed) is None
    assert open_offered([own], rsa.modulus(other), offer.sealed) is None
