"""Every read query against a real database with the real tables, and private parts as they are stored."""

import asyncio
import hashlib
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from typing import Any

import psycopg
import pytest
from psycopg import AsyncClientCursor, AsyncConnection, sql

from ballot.ledger.decision import NewEvent
from ballot.ledger.format.entry import EntryError, encode_map
from ballot.ledger.format.frame import u64
from ballot.ledger.store.vault import Vault, VaultError
from ballot.projections.db.private import PrivateReader, address_in
from ballot.projections.elections import queries, trustees
from ballot.projections.jobs import mail_due
from ballot.projections.roll import franchises, rolls
from ballot.projections.roll.electors import Elector, electors
from ballot.schemes.blind.projections import boards
from ballot.schemes.blind.projections.boards import Place
from ballot.schemes.blind.projections.tallying import released_keys
from ballot.voting.events import PrivateAddress, PrivateAddresses
from tests.support.postgres import running_postgres
from tests.support.stores import VAULT
from tests.support.views import Connection, connect, store
from tests.world.log import chain

pytestmark = pytest.mark.cluster

ANN, BOB, CY, DI, WIM = (letter * 16 for letter in (b"a", b"b", b"c", b"d", b"w"))
DRAFT, OPEN = b"d" * 16, b"o" * 16
EID, OTHER, NAME, LATE = b"e" * 32, b"f" * 32, b"n" * 32, b"l" * 32
NAMES = {"ann": ANN, "bob": BOB, "draft": DRAFT, "open": OPEN, "eid": EID, "other": OTHER, "name": NAME, "late": LATE}
ROWS = """
insert into roles (user_id, role, at) values (%(ann)s, 'organiser', 2), (%(ann)s, 'admin', 3);
insert into accounts (tag, user_id, address_at, password_at, at) select tag::bytea, repeat(letter, 16)::bytea, 2, 2, 2
    from (values ('tag', 'a'), ('bob', 'b'), ('cy', 'c'), ('di', 'd'), ('wim', 'w')) as people (tag, letter);
insert into elections (election, organiser, status, draft, eid, definition, roll_size, issued, drafted_at, tally_at, at)
    values (%(draft)s, %(ann)s, 'draft', '{}', null, null, null, null, 5, null, 5),
           (%(open)s, %(ann)s, 'open', '{}', %(eid)s, '{}', 2, 1, 4, null, 9),
           ('tttttttttttttttt', %(bob)s, 'tallied', '{}', %(other)s, '{}', 2, 1, 3, 8, 9);
insert into roll (election, voter, weight, added_at, at)
    values (%(open)s, 'bob here', 3, 3, 3), (%(open)s, 'ann here', 1, 2, 2);
insert into roll_tags (election, tag, mailbox, voter, address_at, at)
    values (%(open)s, 'bob', 'bob', 'bob here', 3, 3), (%(open)s, 'tag', 'tag', 'ann here', 2, 2);
insert into credentials (eid, voter, issued_at, at) values (%(eid)s, 'ann here', 4, 4);
insert into trustees (election, number, name, n, at) values (%(open)s, 2, 'two', '2', 4), (%(open)s, 1, 'one', '1', 4);
insert into invited_trustees (election, user_id, name, n, number, invited_at, enrolled_at, at)
    values (%(draft)s, 'cy there', 'Cy', null, null, 4, null, 4), (%(draft)s, 'di there', 'Di', '3', 2, 5, 6, 6),
           (%(draft)s, 'withdrawn', 'Wim', null, null, null, null, 7), (%(open)s, 'di here', 'one', '1', 1, 2, 3, 3);
insert into trustee_tags (election, tag, user_id, at)
    values (%(draft)s, 'cy', 'cy there', 4), (%(draft)s, 'di', 'di there', 5), (%(draft)s, 'wim', 'withdrawn', 6),
           (%(open)s, 'di', 'di here', 2);
insert into released_keys (election, number, n, p, q, released_at, at)
    values (%(open)s, 1, '1', 'p', 'q', 8, 8), (%(open)s, 1, '2', 'x', 'y', 9, 9), (%(open)s, 2, '1', 'p', 'q', 9, 9);
insert into attestations (election, node, digest, at) values (%(open)s, 2, 'y', 4), (%(open)s, 1, 'x', 4);
insert into casts (eid, bid, name, cast_at, at) values (%(eid)s, repeat('1', 32)::bytea, %(late)s, 4, 4);
insert into spent (eid, bid, at) values (%(eid)s, repeat('2', 32)::bytea, 6);
insert into claim_windows (eid, until_us, at) values (%(eid)s, 77, 5);
insert into board (eid, name, position, published_at, at)
    values (%(other)s, %(name)s, 0, 7, 7), (%(other)s, repeat('m', 32)::bytea, 1, 6, 6),
           (%(eid)s, repeat('p', 32)::bytea, 0, 6, 6);
update ledger_applied set index = 3"""
HIDDEN = encode_map({"tag": b"tag", "address": "ann@example.org"})
LOG = chain([NewEvent("UserRegistered", encode_map({}), HIDDEN), NewEvent("UserRegistered", encode_map({}))])


@pytest.fixture(scope="module")
def dsn() -> Iterator[str]:
    with running_postgres() as server:
        with psycopg.connect(server.dsn, cursor_factory=psycopg.ClientCursor) as connection:
            connection.execute(ROWS.encode(), NAMES)
        asyncio.run(fill(server.dsn))
        yield server.dsn


async def fill(dsn: str) -> None:
    async with await connect(dsn) as connection:
        await store(connection, LOG)


@pytest.fixture
@asynccontextmanager
async def connection(dsn: str) -> AsyncIterator[Connection]:
    async with await AsyncConnection.connect(dsn, autocommit=True) as connection:
        yield connection


async def test_the_applied_index_is_told(connection: Connection) -> None:
    assert await queries.applied(connection) == 3


async def test_an_account_is_found_by_its_address_and_by_its_user(connection: Connection) -> None:
    ann = queries.AccountRow(b"tag", ANN, 2, 2, 0, 0, 0)
    assert await queries.account_by_tag(connection, b"tag") == ann
    assert await queries.account_by_user(connection, ANN) == ann
    assert await queries.tag_of(connection, ANN) == await queries.tag_of(connection, b"ann here") == b"tag"
    assert await queries.tag_of(connection, b"di here") == b"di" and await queries.tag_of(connection, b"x") is None
    assert await queries.account_by_tag(connection, b"none") is None


async def test_roles_are_read(connection: Connection) -> None:
    assert await queries.roles(connection, ANN) == ["admin", "organiser"]
    assert await queries.roles(connection, BOB) == []


async def test_an_election_is_found_and_empty_counters_are_zero(connection: Connection) -> None:
    row = await queries.election(connection, OPEN)
    assert row == await queries.election_by_eid(connection, EID)
    assert row is not None and (row.roll_size, row.issued, row.cast_count, row.unused) == (2, 1, 0, 0)
    assert await queries.election(connection, b"x") is None


async def test_an_election_is_seen_with_one_s_own_part_in_it(connection: Connection) -> None:
    ann, bob = await queries.seen(connection, OPEN, ANN), await queries.seen(connection, OPEN, BOB)
    nobody = await queries.seen(connection, OPEN, b"x" * 16)
    assert ann is not None and (ann.on_roll, ann.credential_issued) == (True, True)
    assert bob is not None and (bob.on_roll, bob.credential_issued) == (True, False)
    assert (ann.weight, bob.weight) == (1, 3)
    assert nobody is not None and nobody.weight is None and (nobody.on_roll, nobody.credential_issued) == (False, False)
    assert await queries.seen(connection, b"x", ANN) is None


async def test_elections_are_listed_newest_first_and_drafts_for_their_organiser_and_trustees(
    connection: Connection,
) -> None:
    async def listed(connection: Connection, user: bytes, **options: Any) -> list[int]:
        given = {"status": None, "role": None, "before": 1000, "limit": 10, **options}
        return [seen.election.drafted_at for seen in await queries.list_seen(connection, user, **given)]

    assert await listed(connection, ANN) == [5, 4]
    assert await listed(connection, BOB) == [4, 3]
    assert await listed(connection, ANN, limit=1) == [5]
    assert await listed(connection, BOB, before=4) == [3]
    assert await listed(connection, ANN, status="open") == [4]
    assert await listed(connection, ANN, role="organiser") == [5, 4]
    assert await listed(connection, ANN, role="voter") == [4]
    assert await listed(connection, BOB, role="organiser") == [3]
    assert await listed(connection, BOB, role="organiser", status="open") == []
    assert await listed(connection, DI) == [5, 4]
    assert await listed(connection, DI, role="trustee") == [5, 4]
    assert await listed(connection, WIM) == []


async def test_trustees_come_by_number_with_the_release_that_makes_their_modulus(
    connection: Connection, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert not any(one.released_at for one in (await trustees.of(connection, [OPEN]))[OPEN]), "it is no good key"
    monkeypatch.setattr("ballot.schemes.blind.projections.trustees.key_problem", lambda n, p, q: "")
    found = await trustees.of(connection, [OPEN, DRAFT, b"x" * 16])
    assert [(one.number, one.name, one.user, one.released_at) for one in found[OPEN]] == [
        (1, "one", b"di here", 8),
        (2, "two", None, None),
    ]
    assert [(one.number, one.name, one.n) for one in found[DRAFT]] == [(2, "Di", b"3"), (None, "Cy", None)]
    assert found[b"x" * 16] == []
    assert await released_keys(connection, OPEN) == [(1, b"1", b"p", b"q")]
    seen = await queries.seen(connection, DRAFT, CY)
    assert seen is not None and seen.trustee == b"cy there"
    assert await trustees.invited_as(connection, DRAFT, b"cy") == b"cy there"


async def test_an_offline_vote_counts_as_having_voted(connection: Connection) -> None:
    due = mail_due.MailRound(OPEN, "reminder", 1, EID, "open", b"{}", None)
    assert (await mail_due.voters(connection, due, mail_due.START, 9))[0] == [b"bob here"]
    async with connection.transaction(force_rollback=True):
        query = "insert into credentials (eid, voter, issued_at, offline, at) values (%b, 'bob here', 5, true, 5)"
        await connection.execute(query, (EID,))
        assert await franchises.voted(connection, OPEN) == {(1, ""): 1, (3, ""): 1}
        assert await franchises.voted(connection, OPEN, only_online=True) == {(1, ""): 1}
        assert [elector.began for elector in await electors(connection, OPEN, BOB)] == [True]
        assert (await mail_due.voters(connection, due, mail_due.START, 9))[0] == []
        assert await mail_due.not_noted(connection, due, 0, 9) == {b"ann here": 4}


async def test_the_roll_and_the_attestations_are_read_in_order(connection: Connection) -> None:
    everybody = [voters async for voters in rolls.everybody(connection, OPEN)]
    assert everybody == [[(b"ann here", 1, 2, "", b""), (b"bob here", 3, 3, "", b"")]]
    attested = [queries.Attestation(1, b"x"), queries.Attestation(2, b"y")]
    assert await queries.attestations(connection, OPEN) == attested
    assert await franchises.voted(connection, OPEN) == {(1, ""): 1}
    assert await franchises.on_roll(connection, OPEN) == {(1, ""): 1, (3, ""): 1}
    assert await franchises.voted(connection, DRAFT) == {}
    assert await electors(connection, OPEN, ANN) == [Elector(b"ann here", 1, "", True, None, voted_at=4)]
    assert await electors(connection, OPEN, BOB) == [Elector(b"bob here", 3, "", False, None)]
    assert await electors(connection, DRAFT, ANN) == []


@pytest.mark.parametrize(
    ("name", "status"),
    [(b"x" * 32, "unknown"), (LATE, "recorded"), (b"p" * 32, "published"), (NAME, "counted")],
)
async def test_what_became_of_a_ballot_is_told(connection: Connection, name: bytes, status: str) -> None:
    assert await boards.ballot_status(connection, name) == status


@pytest.mark.parametrize(("eid", "bid", "spent"), [(EID, b"1", True), (EID, b"2", True), (EID, b"3", False)])
async def test_a_key_is_spent_while_its_cast_is_kept_and_once_its_ballot_is_on_the_board(
    connection: Connection, eid: bytes, bid: bytes, spent: bool
) -> None:
    assert await boards.is_spent(connection, eid, bid * 32) is spent
    assert await boards.is_spent(connection, OTHER, bid * 32) is False


async def test_an_election_tells_until_when_claims_are_taken(connection: Connection) -> None:
    with_end = await queries.election_by_eid(connection, EID)
    without = await queries.election_by_eid(connection, OTHER)
    assert with_end is not None and without is not None
    assert (with_end.claims_until_us, without.claims_until_us) == (77, None)


async def test_a_board_is_listed_by_its_entries_and_by_its_names(connection: Connection) -> None:
    chunks = await boards.chunks(connection, OTHER)
    assert [index for index, _ in chunks] == [6, 7]
    assert await boards.chunks(connection, OTHER, 7) == chunks[1:]
    assert await boards.chunks(connection, OTHER, 8) == []
    names = await boards.names(connection, OTHER, Place(0, 0), 100)
    assert len(names) == sum(ballots for _, ballots in chunks)
    assert await boards.names(connection, OTHER, names[1][0], 1) == names[1:2]


async def test_a_ballot_has_a_place_on_the_board_of_its_own_election(connection: Connection) -> None:
    assert await boards.place(connection, OTHER, b"m" * 32) == Place(6, 1)
    assert await boards.place(connection, EID, b"m" * 32) is None


async def test_entries_come_in_order_up_to_a_size_but_always_one(connection: Connection) -> None:
    async def indexes(connection: Connection, *values: int) -> list[int]:
        return [entry.index for entry in await queries.entries(connection, *values)]

    assert await indexes(connection, 1, 1000, 10**6) == [1, 2, 3]
    assert await indexes(connection, 2, 2, 10**6) == [2]
    assert await indexes(connection, 1, 3, 1) == [1]
    assert await indexes(connection, 4, 10, 10**6) == []
    found = await queries.entry(connection, 1)
    assert found == queries.LogEntry(1, LOG[0].header, LOG[0].public)


async def test_membership_entries_that_are_applied_come_in_order(connection: Connection) -> None:
    async with connection.transaction(force_rollback=True):
        for index, kind in ((4, "NodeAdded"), (5, "MembersAnnounced"), (6, "NodeRemoved"), (7, "NodeAdded")):
            await connection.execute("insert into ledger_entry values (%s, 1, %s, '', '')", (index, kind))
        await connection.execute("update ledger_applied set index = 6")
        for first, most, expected in ((1, 9, [1, 4, 6]), (2, 1, [4]), (5, 9, [6]), (7, 9, [])):
            assert [one.index for one in await queries.membership_entries(connection, first, most)] == expected
        assert [await queries.newest_members(connection, size) for size in (4, 5, 6)] == [4, 4, 6]


async def test_membership_entries_are_found_without_reading_the_log(connection: Connection) -> None:
    await connection.execute("set enable_seqscan = off")
    async with AsyncClientCursor(connection) as cursor:
        for query, values in ((queries.MEMBERSHIP_ENTRIES, (1, 9)), (queries.NEWEST_MEMBERS, (9,))):
            await cursor.execute(sql.SQL("explain ") + query, values)
            assert "ledger_entry_members" in str(await cursor.fetchall())


async def test_a_private_part_is_opened_and_checked(connection: Connection) -> None:
    reader = PrivateReader(VAULT)
    found = await reader.entries(connection, [1, 2, 3, 99])
    assert found.keys() == {2}
    assert address_in(found[2], b"tag") == "ann@example.org"
    assert address_in(found[2], b"other") is None
    assert await reader.read(connection, 2, PrivateAddress) == PrivateAddress(b"tag", "ann@example.org")
    assert await reader.read(connection, 1, PrivateAddress) is None


async def test_a_private_part_under_another_key_or_of_another_entry_is_refused(connection: Connection) -> None:
    with pytest.raises(VaultError):
        await PrivateReader(Vault(b"x" * 32)).read(connection, 2, PrivateAddress)
    entry = LOG[1]
    forged = VAULT.seal(b"s" * 32 + encode_map({"tag": b"tag"}), u64(2) + entry.private_digest)
    reader = PrivateReader(VAULT)
    with pytest.raises(EntryError):
        reader._open(2, entry.header, entry.public, forged)
    with pytest.raises(EntryError):
        reader._open(3, entry.header, entry.public, forged)


def test_an_address_is_found_among_a_roll_s() -> None:
    digest = hashlib.sha256(b"tag").digest()
    roll = PrivateAddresses([(ANN, b"x", "other@example.org", b""), (BOB, digest, "bob@example.org", b"")])
    [entry] = chain([NewEvent("VotersAdded", b"", roll.encode())])[1:]
    assert address_in(entry, digest) == "bob@example.org"
