"""No query compares every voter with every other, also while PostgreSQL has no statistics of a new election."""

import inspect
from collections.abc import Awaitable, Callable, Iterator
from hashlib import sha256
from types import ModuleType
from typing import Any

import psycopg
import pytest
from msgspec.structs import replace

from ballot.projections.db.private import PrivateReader
from ballot.projections.elections import queries, readers, trustees
from ballot.projections.erasure import erasing, identities, listings, personal, retention
from ballot.projections.jobs import duties, mail_due, tallying
from ballot.projections.jobs.mail_due import START, MailRound
from ballot.projections.mail import mail_views
from ballot.projections.roll import franchises, paper, roll_views, rolls
from ballot.projections.roll.electors import electors
from ballot.projections.roll.roll_views import Wanted
from ballot.schemes.blind.projections import attesting, boards, publishing
from ballot.schemes.blind.projections.tallying import _CHUNKS, _SEEDS, BlindTallying
from ballot.voting.election.addresses import NOBODY, ListedAddress, Tags
from tests.support.plans import Explained
from tests.support.postgres import running_postgres
from tests.support.stores import VAULT

pytestmark = pytest.mark.cluster

VOTERS = 20_000
MOST_LOOKS = 50
"""For each voter. A query that compares all with all looks at thousands."""
FOR_ONE = {
    *("account_by_tag", "account_by_user", "seen", "list_seen", "electors", "user_reads"),
    *("ballot_status", "is_spent", "line", "lines", "former", "version", "place"),
    *("counts", "page of the lost", "queued_elsewhere", "ticked"),
}
MOST_LOOKS_FOR_ONE = 100
"""Every voter asks these: if each looked at the whole roll, all of them together would compare all with all."""

FILL = """
create function id(number int, length int) returns bytea immutable language sql
    return substring(sha256(int4send(number)) for length);
insert into elections (election, organiser, status, draft, eid, definition, roll_size, issued, cast_count, drafted_at,
                       opened_at, closed_at, closed_count, published_at, at)
select id(number, 16), 'o', 'open', '{}', id(number, 32), '{}', VOTERS, VOTERS, VOTERS, number, 1, 9999, VOTERS, 1, 1
from generate_series(1, 5) as number;
insert into roll select id(1, 16), id(number, 16), 1 + number % 3, number / 500, 1
from generate_series(1, VOTERS) as number;
insert into roll_tags select id(1, 16), id(number, 32), id(number, 16), 1, number / 500, id(number, 32)
from generate_series(1, VOTERS) as number;
insert into accounts select id(number, 32), id(number, 16), 1, 1, 1
from generate_series(1, VOTERS) as number;
insert into credentials select id(1, 32), id(number, 16), '', number, 1
from generate_series(1, VOTERS) as number;
insert into casts select id(1, 32), id(number, 31), id(number, 32), number, 1
from generate_series(1, VOTERS) as number;
insert into board select id(2, 32), id(number, 32), number % 300, number / 300, 1
from generate_series(1, VOTERS) as number;
insert into ledger_entry select number, 1, 'BallotCast', '', ''
from generate_series(1, VOTERS) as number;
insert into ledger_private select number, '' from generate_series(1, VOTERS) as number;
insert into mail (election, kind, voter, claim, round, attempt, retry_us, state, reason, at)
select id(1, 16), kind, id(number, 16), 'c', 1, 1, 0, 'sent', '', 1
from generate_series(1, VOTERS / 2) as number, unnest(array['invitation', 'reminder', 'issued']) as kind;
insert into mail_orders select id(1, 16), kind, 2, 1, 1, 0, 1 from unnest(array['invitation', 'reminder']) as kind;
update ledger_applied set index = VOTERS;
""".replace("VOTERS", str(VOTERS))


@pytest.fixture(scope="module")
def dsn() -> Iterator[str]:
    """A server that has just been filled, and gathers no statistics."""
    with running_postgres() as server:
        with psycopg.connect(server.dsn) as connection:
            tables = connection.execute("select tablename from pg_tables where schemaname = 'public'").fetchall()
            for (table,) in tables:
                connection.execute(f"alter table {table} set (autovacuum_enabled = off)".encode())
            connection.execute(FILL.encode())
        yield server.dsn


TAGS = [sha256(number.to_bytes(4, "big")).digest() for number in range(1, VOTERS + 1)]
Connection = Any


def due(kind: str) -> MailRound:
    return MailRound(TAGS[0][:16], kind, 2, TAGS[0], "open", b"{}", None)


async def everybody(connection: Connection) -> None:
    async for _ in rolls.everybody(connection, TAGS[0][:16]):
        pass


class Everybody(PrivateReader):
    """All voters have the same name."""

    async def rolls(self, connection: Connection, indexes: Any) -> Any:
        yield 1, [ListedAddress(tag[:16], tag, "", b"", name="Ada") for tag in TAGS]


async def publish(connection: Connection) -> None:
    await connection.execute(publishing._BOARD, (TAGS[0], VOTERS + 1))
    await connection.execute(publishing._BROKEN, (TAGS[0], TAGS[0], TAGS[0], VOTERS + 1, TAGS[1]))
    await connection.execute(publishing._CASTS, (TAGS[0],))
    await connection.execute(publishing._COUNTED, (1, VOTERS))


async def attest(connection: Connection) -> None:
    await connection.execute(attesting._COMPLETE, (1, VOTERS, b""))
    await connection.execute(attesting._COMPARED, (TAGS[0], VOTERS + 1, TAGS[1], TAGS[1], TAGS[1]))
    await connection.execute(_SEEDS, (1, VOTERS))


async def erase_a_person(connection: Connection) -> None:
    await connection.execute(identities._MEMBER, {"person": TAGS[5][:16]})
    for query in (listings._WITH_TAG, listings._WITH_MAILBOX, listings._WITH_NUMBER, listings._WITH_NAME):
        await connection.execute(query, {"election": TAGS[0][:16], "value": TAGS[5]})
    await connection.execute(listings._WITH_IDS, {"election": TAGS[0][:16], "value": [TAGS[5][:16]]})
    await connection.execute(listings._CHANGES, (TAGS[0][:16], 1, VOTERS, TAGS[5][:16]))
    await retention.kept_until_us(connection, TAGS[5])
    for query in (erasing._ORGANISED, erasing._PART_IN, erasing._HOLDERS, erasing._NEEDED):
        await connection.execute(query, [[TAGS[5][:16]]] * query.count("%b"))
    parts = (personal._PEOPLE, personal._INVITED, personal._DRAFTS)
    for query in (*parts, personal._ROLLS, personal._INVITATIONS, erasing._IDS):
        await connection.execute(query, [TAGS[5]] * query.count("%b"))
    await connection.execute(erasing._KEPT, (VOTERS, VOTERS))


async def look_for_duties(connection: Connection) -> None:
    await connection.execute(duties._SCHEDULED, (1, 1, 1))
    await connection.execute(publishing._TO_PUBLISH, (1, []))
    await connection.execute(publishing._TO_ERASE, (1,))
    await connection.execute(tallying._DUE.format(ready=BlindTallying.ready), ("blind", 1))
    await connection.execute(_CHUNKS, (TAGS[1],))


QUESTIONS: dict[str, Callable[[Connection], Awaitable[object]]] = {
    "account_by_tag": lambda line: queries.account_by_tag(line, TAGS[5]),
    "account_by_user": lambda line: queries.account_by_user(line, TAGS[5][:16]),
    "seen": lambda line: queries.seen(line, TAGS[0][:16], TAGS[5][:16]),
    "list_seen": lambda line: queries.list_seen(line, TAGS[5][:16], status=None, before=9, limit=5),
    "user_reads": lambda line: readers.user_reads(line, TAGS[0][:16], TAGS[5][:16]),
    "everybody": everybody,
    "groups": lambda line: franchises.groups(line, TAGS[0][:16]),
    "franchises": lambda line: franchises.on_roll(line, TAGS[0][:16]),
    "with credentials": lambda line: franchises.voted(line, TAGS[0][:16]),
    "known": lambda line: rolls.known(line, TAGS[0][:16], [Tags(tag, tag, tag) for tag in TAGS], []),
    "foreign": lambda line: rolls.foreign(line, TAGS[1][:16], TAGS[5][:16], {tag[:16]: tag for tag in TAGS}),
    "to_come": lambda line: franchises.to_come(line, TAGS[0][:16]),
    "line": lambda line: roll_views.line(line, TAGS[0][:16], TAGS[5][:16]),
    "lines": lambda line: roll_views.lines(line, TAGS[0][:16], [TAGS[5][:16], TAGS[6][:16]]),
    "former": lambda line: roll_views.former(line, Everybody(VAULT), TAGS[0][:16], [TAGS[5][:16]]),
    "members": lambda line: roll_views.members(line, Everybody(VAULT), TAGS[0][:16]),
    "holders": lambda line: mail_due.holders(line, TAGS[0][:16], [TAGS[5][:16]]),
    "having_voted": lambda line: rolls.having_voted(line, TAGS[0][:16], [tag[:16] for tag in TAGS]),
    "version": lambda line: rolls.version(line, TAGS[0][:16]),
    "is_unedited": lambda line: rolls.is_unedited(line, TAGS[0][:16], 0, VOTERS),
    "a page of the roll": lambda line: roll_views.page(line, TAGS[0][:16], Wanted(), START, 100),
    "search": lambda line: roll_views.search(
        line, Everybody(VAULT), TAGS[0][:16], "ada", Wanted(began=False), START, 9
    ),
    "a page of nobody": lambda line: roll_views.page(
        line, TAGS[0][:16], Wanted("", "unreachable", True, True), START, 9
    ),
    "electors": lambda line: electors(line, TAGS[0][:16], TAGS[5][:16]),
    "ticked": lambda line: paper.ticked(line, TAGS[0][:16], TAGS[0]),
    "votes_seen": lambda line: queries.votes_seen(line, TAGS[0][:16], TAGS[5][:16]),
    "meetings_seen": lambda line: queries.meetings_seen(line, TAGS[5][:16]),
    "ballot_status": lambda line: boards.ballot_status(line, TAGS[5]),
    "is_spent": lambda line: boards.is_spent(line, TAGS[0], TAGS[5]),
    "place": lambda line: boards.place(line, TAGS[1], TAGS[5]),
    "chunks": lambda line: boards.chunks(line, TAGS[1]),
    "names": lambda line: boards.names(line, TAGS[1], boards.Place(50, 7), 1000),
    "turnout": lambda line: queries.turnout(line, TAGS[0][:16], 1, VOTERS),
    "entries": lambda line: queries.entries(line, 1, VOTERS, 1 << 20),
    "counts": lambda line: mail_views.counts(line, TAGS[0][:16]),
    "sent_earlier": lambda line: mail_views.sent_earlier(line, TAGS[0][:16]),
    "page": lambda line: mail_views.page(line, TAGS[0][:16], None, None, (b"", ""), 100),
    "page of the lost": lambda line: mail_views.page(line, TAGS[0][:16], None, "bounced", (b"", ""), 50),
    "failed": lambda line: mail_views.failed(line, TAGS[0][:16], "reminder"),
    "result_ordered_us": lambda line: mail_views.result_ordered_us(line, TAGS[0][:16]),
    "result_mail_choice": lambda line: mail_views.result_mail_choice(line, TAGS[0][:16]),
    "addressed": lambda line: mail_views.addressed(line, TAGS[0][:16]),
    "queued_elsewhere": lambda line: mail_views.queued_elsewhere(line, TAGS[1][:16]),
    "sent_since": lambda line: mail_due.sent_since(line, 0),
    "ordered": mail_due.ordered,
    "issued": mail_due.issued,
    "deferred": lambda line: mail_due.deferred(line, 1),
    "lost": lambda line: mail_due.lost(line, 1),
    "claimed": lambda line: mail_due.claimed(line, b"c"),
    "retries": lambda line: mail_due.retries(line, due("invitation"), 1, 200),
    "voters": lambda line: mail_due.voters(line, due("reminder"), START, 200),
    "news": lambda line: mail_due.news(line, 1),
    "news_retries": lambda line: mail_due.news_retries(line, TAGS[0][:16], 1, 200),
    "sharing": lambda line: mail_due.sharing(line, TAGS[0][:16], [replace(NOBODY, mailbox=tag) for tag in TAGS]),
    "not_noted": lambda line: mail_due.not_noted(line, due("issued"), 0, 200),
    "keys": lambda line: mail_due.keys(line, 1),
    "trustees": lambda line: mail_due.trustees(line, due("release"), 1),
    "invitations": lambda line: mail_due.invitations(line, TAGS[0][:16], [tag[:16] for tag in TAGS]),
    "places": lambda line: mail_due.places(line, TAGS[0][:16], [tag[:16] for tag in TAGS]),
    "publishing": publish,
    "attesting a board": attest,
    "erasing a person": erase_a_person,
    "duties": look_for_duties,
}
FEW_ROWS = {
    *("applied", "roles", "tag_of", "invited_as", "election", "election_by_eid", "attestations", "entry", "votes_of"),
    *("membership_entries", "newest_members", "checkpoint_note", "newest_witnessed", "witness_lines"),
    *("voting_nodes", "majority_of_nodes", "has_voting_begun", "sole_holder", "vote_ids", "previous_rounds"),
    *("of", "bucket", "attesting", "pages", "is_known_to_voters"),
}
"""Queries on one table, by its key, or on tables that do not grow with the voters."""


def asked_by(module: ModuleType) -> set[str]:
    found = inspect.getmembers(module, inspect.iscoroutinefunction)
    return {name for name, work in found if work.__module__ == module.__name__ and not name.startswith("_")}


def test_every_question_is_asked_here() -> None:
    """A new one is put among those that grow with the voters, or among the others."""
    modules = (queries, boards, rolls, roll_views, mail_views, mail_due, trustees)
    assert set().union(*map(asked_by, modules)) <= QUESTIONS.keys() | FEW_ROWS


@pytest.mark.parametrize("question", QUESTIONS)
async def test_a_query_looks_at_each_voter_a_few_times_at_most(dsn: str, question: str) -> None:
    async def run() -> int:
        plans = mail_due.PLANS if question in asked_by(mail_due) else ""
        connection = await Explained.connect(dsn, autocommit=True, options=f"-c statement_timeout=60s {plans}")
        async with connection:
            await QUESTIONS[question](connection)
            return connection.looked_at

    assert await run() < (MOST_LOOKS_FOR_ONE if question in FOR_ONE else MOST_LOOKS * VOTERS)


async def test_a_page_of_invitations_does_not_read_the_whole_roll(dsn: str) -> None:
    async with await Explained.connect(dsn, autocommit=True) as connection:
        assert len(await mail_views.page(connection, TAGS[0][:16], "invitation", None, (b"", ""), 100)) == 100
        assert connection.looked_at < VOTERS
