"""What a voter believes of an election."""

from types import SimpleNamespace

import pytest

from ballot.client.trust import Untrusted
from ballot.client.vote import TrustedElection, recorded_us
from ballot.ledger.decision import NewEvent
from ballot.ledger.format.entry import encode_map
from ballot.ledger.format.receipt import Receipt, encode
from ballot.voting import orders
from ballot.voting.codes import organiser_key
from tests.world.log import follow

ELECTION = TrustedElection(b"e" * 16, b"h" * 32, None)


def receipt_for(kind: str, election: bytes = ELECTION.id, eid: bytes = ELECTION.eid, time_us: int = 7) -> bytes:
    """Makes a receipt that carries its entry's public part."""
    entry = follow(None, NewEvent(kind, encode_map({"election": election, "eid": eid})), time_us=time_us)
    return encode(Receipt(0, entry.header, b"", (), b"a checkpoint", entry.public))


def test_an_act_is_ordered_only_by_the_organisers_signature_of_it_in_this_election() -> None:
    key, name = organiser_key(bytes(32)), bytes(16)
    election = TrustedElection(name, bytes(32), SimpleNamespace(organiser_key=key.public.hex()))

    def order(key=key, name=name, act=orders.STARTING) -> bytes:
        return orders.sign_order(key, name, act, after=orders.NO_ORDER, now_us=0)

    def counts(order: object) -> bool:
        return election.is_ordered(orders.STARTING, SimpleNamespace(fields={"order": order}))

    assert counts(order())
    forged = order(key=organiser_key(b"x" * 32)), order(name=b"x" * 16), order(act=orders.CLOSING), order()[1:], None
    assert not any(map(counts, forged))


@pytest.mark.parametrize("kind", ["NamedBallotCast", "MixBallotCast"])
def test_a_receipt_must_name_both_the_election_and_its_definition(kind: str) -> None:
    assert recorded_us(ELECTION, receipt_for(kind)) == 7
    for receipt in (receipt_for(kind, election=b"x" * 16), receipt_for(kind, eid=b"x" * 32)):
        with pytest.raises(Untrusted, match="another election"):
            recorded_us(ELECTION, receipt)
