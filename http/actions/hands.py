"""The answers of raised hands, from the tap until they are entered, so that any device of the committee can go on.

The log gets only totals of a secret vote. So these notes are in Redis, sealed, and may be lost.
"""

from contextlib import suppress
from typing import cast

import msgspec
from redis.exceptions import RedisError

from ...ledger.format.base64url import b64
from ...ledger.store.vault import VaultError
from ...projections import paper
from ...voting.definitions.definition import decode_definition
from ...voting.definitions.question import InvalidChoice
from ...voting.life_cycle import OPEN
from ...voting.paper import Answer, check_answer
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import counted_election

LIFETIME_S = 7 * 86_400


class HandNotes:
    """Those of one vote. They are kept with the logins, which outlast a restart of a host."""

    def __init__(self, services: Services, vote: bytes) -> None:
        deps = services.deps
        self._redis, self._vault, self._name = deps.logins or deps.redis, deps.vault, f"hands:{vote.hex()}"

    async def all(self) -> dict[str, Answer]:
        """By the member's id. Empty while Redis is away, because the vote goes on without it."""
        with suppress(RedisError, VaultError):
            notes = cast(list[bytes], await self._redis.hvals(self._name))
            opened = (self._vault.open(sealed, self._name.encode()) for sealed in notes)
            return dict(map(msgspec.msgpack.decode, opened))
        return {}

    async def put(self, voter: bytes, answer: Answer) -> None:
        sealed = self._vault.seal(msgspec.msgpack.encode((b64(voter), answer)), self._name.encode())
        await self._redis.hset(self._name, voter.hex(), sealed)
        await self._redis.expire(self._name, LIFETIME_S)

    async def remove(self, voters: list[bytes]) -> None:
        with suppress(RedisError):
            await self._redis.hdel(self._name, *(voter.hex() for voter in voters))

    async def clear(self) -> None:
        with suppress(RedisError):
            await self._redis.delete(self._name)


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
