"""What a voter believes of an election."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from ballot.client.trust import Untrusted
from ballot.client.vote import TrustedElection, for_member, recorded_us
from ballot.ledger.decision import NewEvent
from ballot.ledger.format.base64url import b64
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


def test_a_deadline_is_not_moved_unless_that_is_known() -> None:
    election = replace(ELECTION, definition=SimpleNamespace(opens_us=10, closes_us=20))
    assert (election.moved_to_us, election.closes_us) == (0, 20)
    assert [election.takes_ballots_at(time_us) for time_us in (9, 10, 19, 20)] == [False, True, True, False]
    assert replace(election, moved_to_us=30).closes_us == 30


def test_an_election_is_the_same_whoever_votes_in_it() -> None:
    assert replace(ELECTION, voter=b"voter", holder=b"holder", alike=3) == ELECTION


@pytest.mark.parametrize(
    ("voters", "member", "voter", "holder"),
    [
        ([], b"", b"", b""),
        ([b"own", b"proxy"], b"", b"own", b""),
        ([b"own", b"second"], b"", b"", b""),
        ([b"own", b"proxy"], b"own", b"own", b""),
        ([b"own", b"proxy"], b"proxy", b"proxy", b"own"),
    ],
)
def test_a_ballot_is_for_the_chosen_member_or_the_only_one_and_a_proxy_names_its_holder(
    voters: list[bytes], member: bytes, voter: bytes, holder: bytes
) -> None:
    fields = {"voters": [{"id": b64(name), "as_proxy": name == b"proxy"} for name in voters]}
    election = for_member(ELECTION, fields, b64(member))
    assert (election.voter, election.holder) == (voter, holder)


def test_a_proxy_may_be_held_by_one_of_a_logins_several_members() -> None:
    voters = [{"id": b64(b"first")}, {"id": b64(b"second")}]
    proxy = {"id": b64(b"proxy"), "as_proxy": True, "holder": b64(b"second")}
    assert for_member(ELECTION, {"voters": [*voters, proxy]}, b64(b"proxy")).holder == b"second"
