"""No leader gives somebody's address or account to another person, or takes several people away at once."""

from typing import Any

import pytest
from msgspec.structs import replace

from ballot.ledger.decision import NewEvent
from ballot.ledger.format.entry import Entry, encode_map
from ballot.projections.erasure.erasing import Erasures
from ballot.voting import commands as c
from ballot.voting import events as e
from ballot.voting.election.addresses import Tags
from ballot.voting.election.book import happens
from ballot.voting.election.ownership import claims, without_others
from tests.support.stores import VAULT
from tests.support.views import connect, project, store
from tests.world.life import Ledger, Life
from tests.world.log import chain

LIFE = Life()
ANN, BOB, CY = LIFE.voters


def tag_of(address: str) -> bytes:
    who = address.removesuffix("@example.org")
    return LIFE.tag(who.replace("trustee", "trustee "))


def kept(made: Ledger, *events: NewEvent) -> list[Any]:
    """What a node keeps of the private parts of these events."""
    entries = chain(events, after=made.entries[-1])
    return [without_others(made.state, entry, claims(entry), tag_of).private for entry in entries]


def test_what_an_honest_leader_records_is_kept_as_it_is() -> None:
    made, seen = Ledger(*LIFE.whole()), Ledger()
    made.record_all([LIFE.erase_user(ANN, made.state)])
    for entry in made.entries[len(seen.entries) :]:
        assert without_others(seen.state, entry, claims(entry), tag_of) is entry
        seen.take(entry)


def registered(who: str, user: bytes) -> e.UserRegistered.Private:
    return e.UserRegistered.Private(LIFE.tag(who), f"{who}@example.org", b"$2b$known")


def test_nobody_takes_over_an_account() -> None:
    made = LIFE.until("open")
    another = b"a" * 16
    password = e.PasswordChanged.Private(LIFE.tag(ANN), b"$2b$known")
    private = registered(ANN, another)
    assert kept(made, *happens(e.UserRegistered(user=another), private)) == [None]
    assert kept(made, *happens(e.PasswordChanged(user=another), password)) == [None]
    assert kept(made, *happens(e.PasswordChanged(user=LIFE.user(ANN)), password)) == [password.encode()]
    stranger = e.PasswordChanged.Private(LIFE.tag("nobody"), b"$2b$known")
    assert kept(made, *happens(e.PasswordChanged(user=another), stranger)) == [None]


def test_a_member_cannot_be_given_another_mailbox_or_name() -> None:
    made, address = LIFE.until("draft"), f"{ANN}@example.org"
    tag, mailbox, number = Tags.of(tag_of, address, "7", "Ida")
    ida = e.ListedAddress(b"i" * 16, tag, address, b"s" * 32, "7", "Ida", mailbox, number)
    added = e.VotersAdded(election=LIFE.election, voters=[(ida.voter, 1)])
    for one in (ida, replace(ida, mailbox=LIFE.tag(BOB)), replace(ida, name="Eve"), replace(ida, tag=LIFE.tag("new"))):
        left = e.PrivateAddresses([ida] if one == ida else [])
        assert kept(made, *happens(added, e.PrivateAddresses([one]))) == [left.encode()]


def test_an_address_stays_with_its_voter() -> None:
    """Else nobody could get a credential any more, or one voter could get another's."""
    made = LIFE.until("open")
    right = (LIFE.listed(ANN), LIFE.tag(ANN), f"{ANN}@example.org", b"s" * 32)
    for wrong in (
        (LIFE.listed(BOB), *right[1:]),
        (*right[:2], "gone@example.org", b"s" * 32),
        (b"v" * 16, LIFE.tag("new"), "new@example.org", b"s" * 32),
    ):
        hidden = e.AddressesKept.Private([right, wrong], LIFE.election)
        assert kept(made, *happens(e.AddressesKept(), hidden)) == [
            e.AddressesKept.Private([right], LIFE.election).encode()
        ]


def test_an_entry_that_cannot_be_read_asks_for_no_row() -> None:
    """PostgreSQL would refuse the question, and the node would end at each start anew."""
    hidden = e.PrivateAddresses([(LIFE.listed(ANN), LIFE.tag(ANN), "", b"")]).encode()
    entries = chain(
        [NewEvent("VotersAdded", encode_map(said), hidden) for said in ({"election": 7}, {}, {"election": b"e"})]
    )
    assert [claims(entry) for entry in entries] == [[]] * 4


# -- erasures


async def looked_at(dsn: str, made: Ledger, erasure: Entry) -> Erasures:
    """A node that holds this log, and the erasure comes next."""
    erasures = Erasures(VAULT)
    async with await connect(dsn) as connection:
        await project(connection, made.entries)
        await store(connection, made.entries)
        await erasures.look(connection, [erasure])
    return erasures


def erasing(made: Ledger, *people: str) -> Entry:
    parts = [(one.index, one.kind) for one in made.entries if one.kind == "UserRegistered"]
    hidden = e.PrivateErased.Private([LIFE.user(who) for who in people], [], parts)
    return chain(happens(e.PrivateErased(kind="", first=0, last=0, reason="person"), hidden), after=made.entries[-1])[0]


@pytest.mark.cluster
async def test_one_person_is_erased_and_no_more_at_once(dsn: str) -> None:
    made = LIFE.until("tallied")
    one, all_of_them = erasing(made, ANN), erasing(made, *LIFE.voters)
    erasures = await looked_at(dsn, made, one)
    assert not erasures.is_refused(one)
    [gone] = erasures.of(one)
    assert made.entries[gone.first - 1].fields["user"] == LIFE.user(ANN)
    async with await connect(dsn) as connection:
        await erasures.look(connection, [all_of_them])
    assert erasures.is_refused(all_of_them) and erasures.of(all_of_them) == []


@pytest.mark.cluster
async def test_whoever_organises_an_election_that_is_not_over_is_not_erased(dsn: str) -> None:
    made = LIFE.until("open")
    erasure = erasing(made, "organiser")
    erasures = await looked_at(dsn, made, erasure)
    assert erasures.is_refused(erasure)
    unsaid = c.EraseUser(b"c" * 16, LIFE.tag("organiser"), [], [], [])
    async with await connect(dsn) as connection:
        assert await erasures.takes_others(connection, unsaid)
