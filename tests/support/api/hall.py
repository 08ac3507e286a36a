"""Calls a meeting with the Python client, and lets its members' phones follow it."""

import asyncio
import secrets
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from typing import Any

from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ballot.client.chair import Chair
from ballot.client.member import Attendee
from ballot.ledger.format import rsa
from ballot.voting import codes
from tests.support.coded import Coded
from tests.support.town import Town
from tests.support.waiting import PATIENCE_S

YES, NO = [[0]], [[1]]


def motion(text: str = "Are the accounts approved?", **rules: Any) -> dict[str, Any]:
    return {
        "questions": [{"text": text, "method": "motion", "options": ["Yes", "No"], "max_choices": 1, "rules": rules}]
    }


async def called(town: Town, count: int, **more: Any) -> tuple[Chair, list[Attendee]]:
    chair = await town.organiser.call_meeting(f"Meeting {next(town.numbers)}", **more)
    members = [Attendee(await town.voter(number % 3), chair.meeting) for number in range(count)]
    await town.organiser.upload_roll(chair.meeting, [member.voter.account.email for member in members])
    await town.caught_up()
    return chair, members


class Hall:
    """The phones of these members, which all listen."""

    def __init__(self, members: Sequence[Attendee]) -> None:
        self.phones = [member.follow() for member in members]

    async def news(self) -> Any:
        """What all of them are told next."""
        async with asyncio.timeout(PATIENCE_S):
            first, *others = await asyncio.gather(*(anext(phone, None) for phone in self.phones))
        assert all(other == first for other in others)
        return first


@asynccontextmanager
async def hall_of(members: Sequence[Attendee]) -> AsyncIterator[Hall]:
    hall = Hall(members)
    try:
        yield hall
    finally:
        for phone in hall.phones:
            await phone.aclose()


class KeysInMemory:
    def __init__(self) -> None:
        self.made: dict[bytes, RSAPrivateKey] = {}

    def make(self, vote: bytes) -> RSAPrivateKey:
        return self.made.get(vote) or self.made.setdefault(vote, rsa.generate(3072))

    def find(self, vote: bytes) -> RSAPrivateKey | None:
        return self.made.get(vote)


async def coded_meeting(town: Town, way: str, email: str = "") -> tuple[Chair, Coded]:
    """It has begun, and has one member."""
    seed = secrets.token_bytes(32)
    chair = await town.organiser.call_meeting(f"Meeting {next(town.numbers)}")
    await town.organiser.amend(chair.meeting, {"way": way, "organiser_key": codes.organiser_key(seed).public.hex()})
    listed = Coded(town, chair.meeting, seed)
    await listed.ask("POST", "/roll", {"voters": [listed.line(listed.voters[0]) | ({"email": email} if email else {})]})
    await chair.begin()
    await town.caught_up()
    return chair, listed
