"""Raised hands and the tellers' counts, which the committee's devices share until they are entered.

The log gets only totals of a secret vote. So these notes are in Redis, sealed, and may be lost.
"""

from contextlib import suppress
from typing import Annotated, Any, cast

import msgspec
from msgspec import Meta
from redis.exceptions import RedisError

from ...ledger.format.base64url import b64, unb64
from ...ledger.store.vault import VaultError
from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.meetings.agenda import agenda_at
from ...projections.roll import paper
from ...voting.definitions.definition import decode_definition
from ...voting.definitions.question import InvalidChoice
from ...voting.life_cycle import OPEN
from ...voting.paper import MAX_PAPER_VOTERS, Answer, check_answer
from ...voting.tables import ids_in
from ..plumbing.parse import B64, Input, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import counted_election, meeting_row
from ..views.committee import person_view

LIFETIME_S = 7 * 86_400


Label = Annotated[str, Meta(max_length=2000)]


class PileCount(Input, frozen=True):
    """What a teller has counted of one question in one pile, or in a part of it."""

    totals: Annotated[
        dict[Label, Annotated[int, Meta(ge=0, le=999_999)]],
        doc("By an option's number, `blank`, `spoilt`, or `name-` and one of the `names`."),
    ]
    ballots: Annotated[
        list[Answer | None],
        Meta(max_length=MAX_PAPER_VOTERS),
        doc("Ranked and graded ballots, one by one. A spoilt one is null."),
    ]
    names: Annotated[list[Label], doc("Those that voters wrote in.")]


class TellerReport(msgspec.Struct, frozen=True):
    teller: Annotated[B64, doc("The id of the teller's account.")]
    name: Annotated[str, doc("The teller's name for the minutes, or else the address.")]
    counts: Annotated[dict[str, PileCount], doc("By the labels under which the teller sent them.")]


class _SealedNotes:
    """Those of one vote. They are kept with the logins, which outlast a restart of a host."""

    KIND = ""

    def __init__(self, services: Services, vote: bytes) -> None:
        deps = services.deps
        self._redis, self._vault, self._name = deps.logins or deps.redis, deps.vault, f"{self.KIND}:{vote.hex()}"

    async def all(self) -> dict[str, Any]:
        """By the person's id. Empty while Redis is away, because the vote goes on without it."""
        with suppress(RedisError, VaultError):
            notes = cast(list[bytes], await self._redis.hvals(self._name))
            opened = (self._vault.open(sealed, self._name.encode()) for sealed in notes)
            return dict(map(msgspec.msgpack.decode, opened))
        return {}

    async def put(self, person: bytes, note: object) -> None:
        sealed = self._vault.seal(msgspec.msgpack.encode((b64(person), note)), self._name.encode())
        await self._redis.hset(self._name, person.hex(), sealed)
        await self._redis.expire(self._name, LIFETIME_S)

    async def remove(self, voters: list[bytes]) -> None:
        with suppress(RedisError):
            await self._redis.hdel(self._name, *(voter.hex() for voter in voters))

    async def clear(self) -> None:
        with suppress(RedisError):
            await self._redis.delete(self._name)


class HandNotes(_SealedNotes):
    """The answer of each member."""

    KIND = "hands"


class TellerCounts(_SealedNotes):
    """The newest report of each teller."""

    KIND = "counts"


async def is_show_of_hands(services: Services, connection: Connection, row: queries.ElectionRow) -> bool:
    """Whether the vote is closed, and waits for hands whose answers nobody has noted."""
    if not (row.count_waits_for and row.awaits_paper):
        return False
    noted = await HandNotes(services, row.election).all()
    ticked = await paper.ticked(connection, row.election, row.eid or b"")
    return any(not tick.slip and b64(tick.voter) not in noted for tick in ticked)


async def report_count(services: Services, user: bytes, vote: bytes, counts: dict[str, PileCount]) -> None:
    """Raises Refused, RedisError."""
    row = await services.ask(counted_election, vote, user)
    if not (row.meeting and row.eid):
        raise Refused("NoPaper", "this is no vote of a meeting, or it was not opened yet")
    if row.status is OPEN:
        raise Refused("NotClosed", "hands and slips are counted after the close")
    if not row.count_waits_for:
        raise Refused("TooLate", "the count has begun, so hands and slips cannot change")
    await TellerCounts(services, vote).put(user, counts)


async def teller_reports(services: Services, user: bytes, vote: bytes) -> list[TellerReport]:
    """Tellers count independently, so each gets only their own. That of a dismissed teller is left out."""
    row = await services.ask(counted_election, vote, user)
    if not (row.meeting and row.count_waits_for):
        return []
    written_at = (await services.ask(meeting_row, row.meeting)).written_at
    names = dict((await services.ask(agenda_at, services.private, written_at)).tellers)
    reports = []
    for sender, counts in (await TellerCounts(services, vote).all()).items():
        teller = unb64(sender)
        is_appointed = teller in ids_in(row.tellers or b"") or row.seat_of(teller)
        if counts and is_appointed and (teller == user or row.seat_of(user)):
            name = names.get(teller) or (await person_view(services, teller)).email or "?"
            reports.append(TellerReport(B64(teller), name, msgspec.convert(counts, dict[str, PileCount])))
    return sorted(reports, key=lambda report: (report.name, report.teller))


async def noted_hands(services: Services, user: bytes, vote: bytes) -> dict[str, Answer]:
    row = await services.ask(counted_election, vote, user)
    return await HandNotes(services, vote).all() if row.status is OPEN or row.count_waits_for else {}


async def note_hand(services: Services, user: bytes, vote: bytes, voter: bytes, answer: Answer) -> None:
    """Raises Refused, RedisError."""
    row = await services.ask(counted_election, vote, user)
    questions = decode_definition(row.definition).questions if row.meeting and row.definition else []
    if len(questions) != 1:
        raise Refused("NoPaper", "hands are noted only in a meeting's vote that was opened with one question")
    if row.status is not OPEN and not row.count_waits_for:
        raise Refused("TooLate", "the count has begun, so hands cannot change")
    has_slip = {ticked.voter: ticked.slip for ticked in await services.ask(paper.ticked, vote, row.eid or b"")}
    if voter not in has_slip:
        raise Refused("NotTicked", "the member is not ticked off")
    if has_slip[voter]:
        raise Refused("AlreadyTicked", "the member has voted on a paper slip, whose answer is secret")
    try:
        check_answer(questions[0], answer)
    except InvalidChoice as error:
        raise Refused("BadPaperBallots", error.reason) from error
    await HandNotes(services, vote).put(voter, answer)
