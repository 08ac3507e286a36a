"""The projector: PostgreSQL holds what the fold says, however the log was cut into batches."""

import asyncio
import os
import random
from collections.abc import Sequence
from decimal import Decimal
from functools import cache

import psycopg
import pytest
from msgspec import structs

import ballot.voting.fold as fold_module
from ballot.ledger.format.entry import Entry
from ballot.ledger.format.recovery import KIND as RECOVERED
from ballot.ledger.format.recovery import plan
from ballot.ledger.format.rsa import modulus
from ballot.schemes.blind.voting.definition import ListedTrustee
from ballot.voting import commands as c
from ballot.voting import events as e
from ballot.voting.definitions.definition import decode_definition, election_id, encode_definition
from ballot.voting.definitions.meeting import Census, Guest, InMeeting
from ballot.voting.election.book import happens
from ballot.voting.election.idempotency import with_fingerprint
from ballot.voting.election.merging import MergedUnasked
from ballot.voting.election.replacements import Replaced
from ballot.voting.events import UserRegistered
from ballot.voting.orders import ORDER_BYTES
from ballot.voting.state import Key
from ballot.voting.tables import TABLES
from tests.support.views import connect, project, rows
from tests.world.courses import everything, identity_enrolled, in_epochs, random_ledger, until_judged
from tests.world.keys import long_key, offered
from tests.world.life import EPOCHS, Ledger, Life, stuff
from tests.world.log import chain, members
from tests.world.mixnet import MixVote
from tests.world.nominations import Nominating
from tests.world.paused import resumed_log
from tests.world.rounds import runoff_log

pytestmark = pytest.mark.cluster

Rows = dict[str, dict[Key, dict]]


def projected(dsn: str, batches: Sequence[Sequence[Entry]]) -> Rows:
    async def work() -> Rows:
        connection = await connect(dsn)
        async with connection:
            for batch in batches:
                await project(connection, batch)
            return await rows(connection)

    return asyncio.run(work())


def batches(entries: Sequence[Entry], sizes: Sequence[int], rng: random.Random) -> list[Sequence[Entry]]:
    cut: list[Sequence[Entry]] = []
    start = 0
    while start < len(entries):
        size = rng.choice(sizes)
        cut.append(entries[start : start + size])
        start += size
    return cut


@pytest.mark.parametrize(
    ("seed", "sizes"),
    [(1, (1,)), (2, (2, 3, 5)), (3, (1, 7, 40)), (4, (10_000,)), (5, (1, 2, 100)), (6, (20,))],
    ids=["one by one", "a few", "mixed", "all at once", "bursts", "twenty"],
)
def test_the_tables_are_the_fold_of_a_random_log_in_batches_of_any_size(
    dsn: str, seed: int, sizes: Sequence[int]
) -> None:
    made = random_ledger(seed)
    assert len(made.entries) > 40
    assert projected(dsn, batches(made.entries, sizes, random.Random(seed))) == made.state.rows()


def of_a_meeting(meeting: bytes, vote: bytes) -> list[e.Event]:
    member, holder = b"m" * 16, b"h" * 16
    asked = {"voter": member, "blinded": stuff(384), "blind_sig": stuff(384)}
    return [
        e.MeetingCalled(election=meeting, quorum="1/2", quorum_by="heads"),
        e.VoteAdded(election=meeting, vote=vote),
        e.MeetingBegan(election=meeting, title="General meeting"),
        e.AttendanceChanged(election=meeting, voter=holder, present=True, by=b""),
        e.ProxyGiven(election=meeting, eid=b"", by=b"", voter=member, holder=holder),
        e.HolderInstructed(election=meeting, by=b"", voter=member, holder=holder, digest=bytes(32)),
        e.RollCalled(election=vote, meeting=meeting, members=[member, holder], census=b"[]"),
        e.CredentialIssued(election=vote, eid=bytes(32), holder=holder, meeting=meeting, **asked),
        e.MeetingEnded(election=meeting),
    ]


def of_a_committee(election: bytes, organiser: bytes) -> list[e.Event]:
    named = {"election": election, "eid": bytes(32)}
    return [
        e.CommitteeChanged(election=election, organisers=[organiser], observers=[b"o" * 16]),
        e.RecordsKept(election=election, until_us=3),
        e.RemindersPlanned(election=election, times_us=[1, 2]),
        e.DeadlineMoved(**named, by=organiser, before_us=1, closes_us=2, order=bytes(ORDER_BYTES)),
        e.TrusteeKeyLost(**named, user=b"t" * 16, name="Tess", n=stuff(384)),
    ]


@cache
def rare_events() -> Ledger:
    made = Ledger()
    for life in (Life(), Life("other", trustees=0, claims_s=60)):
        made.record_all(life.whole())
    [registration] = happens(UserRegistered(user=stuff(16, "keyed")))
    made.record([with_fingerprint(registration, stuff(16, "key"), stuff(16, "fingerprint"))])
    other = Life("third")
    made.record_all([*other.people(), *other.drafting(), *other.opening(), *other.voting(), other.withdraw()])
    done, begun = (in_epochs(Life(label, trustees=0, epochs=EPOCHS)) for label in ("done", "begun"))
    made.record_all([*done, *begun[: next(n for n, one in enumerate(begun) if isinstance(one, c.PublishBallots)) + 1]])
    until_judged(Life("attested", attested=True), made)
    made.record_all([c.PublishPages(bytes(16), bytes(32))])
    made.record(identity_enrolled(other.organiser, stuff(384)))
    flat = c.NewVoter(b"f" * 16, b"f" * 32, "", b"", Decimal("0.5"), group="North", key=b"k" * 32)
    flat = structs.replace(flat, number="7", number_tag=b"7" * 32)
    made.record(happens(e.VotersAdded.of(b"flat", other.election, [flat]), e.PrivateAddresses([flat.private])))
    taken_off, _ = Replaced(flat.voter, b"g" * 16).keys(bytes(16))
    made.record(happens(e.VoterChanged(command=taken_off, election=other.election, voter=flat.voter, weight=5, step=0)))
    merged = e.VoterChanged(election=other.election, voter=flat.voter, weight=5, step=0)
    made.record(happens(merged, MergedUnasked(unasked=True)))
    keys = [(flat.voter, b"K" * 32)]
    made.record(happens(e.CodesGiven(election=other.election, eid=b"", keys=keys, replaced=1, meeting_key=b"m" * 32)))
    made.record(happens(e.RollListed(election=other.election, first=0, leaves=[b"leaf"], peaks=bytes(32))))
    made.record_all([offered(1, long_key(4))])
    named = [ListedTrustee("node 1", modulus(long_key(4)).hex())]
    opened = structs.replace(decode_definition(Life("nodes").definition), trustees=named, k=1, node_trustees=True)
    guests = [Guest((b"g" * 16).hex(), "")]
    opened = structs.replace(opened, meeting=InMeeting((b"l" * 16).hex(), [Census("", 1, 0, 3)], guests))
    document = encode_definition(opened)
    made.record(happens(e.ElectionOpened(election=b"n" * 16, eid=election_id(document), definition=document)))
    for event in (*of_a_meeting(b"l" * 16, b"v" * 16), *of_a_committee(other.election, other.organiser)):
        made.record(happens(event))
    made.record(happens(e.CodeFileLost(election=b"l" * 16)))
    made.record(happens(e.ErasureAsked(), e.ErasureAsked.Private(other.organiser, 3)))
    size = len(made.entries)
    recovery = plan(members(), 1, last=size, committed=size, checkpoint=0, evidence=b"")
    made.append(RECOVERED, recovery.to_fields())
    return made


@cache
def every_command() -> Ledger:
    return Ledger(*everything())


@cache
def rejected_shuffle() -> Ledger:
    vote = MixVote(made := Ledger()).open().vote().close().begin()
    vote.decide(vote.send(vote.step("shuffle", 0)), "ShuffleProof")
    return made


@cache
def open_nominations() -> Ledger:
    nominations = Nominating(life := Life("nominating"), supporters=1)
    roll = life.register("organiser"), life.draft(), life.add("ada", "bo")
    return Ledger(*roll, nominations.call(), nominations.step("bo", "propose", "ada"))


@cache
def restored() -> Ledger:
    vote = MixVote(Ledger(), k=1, n=1).open().recover()
    vote.do(c.CancelInterrupted(vote.election, restored=True))
    return vote.log


LOGS = (rare_events, every_command, rejected_shuffle, open_nominations, restored, resumed_log, runoff_log)


@pytest.mark.parametrize("log", LOGS)
def test_the_tables_are_the_fold_of_these_logs(dsn: str, log) -> None:
    assert projected(dsn, [log().entries]) == log().state.rows()


def test_every_table_has_rows_in_these_logs_so_that_all_columns_are_compared() -> None:
    states = [log().state.rows() for log in LOGS]
    empty = [
        f"{name}.{column}"
        for name, table in TABLES.items()
        for column in set(table.columns) - {"name_tag", "unpadded_tag", "likeness_tags"}  # Those need a node's key.
        if all(row[column] is None for state in states for row in state[name].values())
    ]
    assert not empty, empty


async def test_a_batch_that_fails_leaves_nothing(dsn: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(fold_module, "fits", lambda change: True)
    made = random_ledger(8)
    broken = chain(
        happens(UserRegistered(user=bytes(16)), UserRegistered.Private(os.urandom(9000), "", b"")),
        after=made.entries[-1],
    )
    connection = await connect(dsn)
    async with connection:
        await project(connection, made.entries[:30])
        before = await rows(connection)
        with pytest.raises(psycopg.Error):
            await project(connection, [*made.entries[30:], *broken])
        assert await rows(connection) == before


def test_the_migrated_columns_are_those_of_the_tables(dsn: str) -> None:
    query = "select table_name, column_name, data_type from information_schema.columns where table_schema = 'public'"
    with psycopg.connect(dsn) as connection:
        found = connection.execute(query).fetchall()
    others = ("schema_migration", "mail_counts", "franchises", "registrar_keys", "untagged_entries", "history_backfill")
    others += ("derived", "event_index", "skipped_entries", "participation")  # The last is a view.
    own = {row for row in found if not row[0].startswith("ledger_") and row[0] not in others}
    types = {name: {**table.types, "at": "bigint"} for name, table in TABLES.items()}
    assert own == {(name, column, kind) for name, columns in types.items() for column, kind in columns.items()}
