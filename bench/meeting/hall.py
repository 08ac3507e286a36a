"""A hall of phones, all in this process and behind one address, and its chair."""

import asyncio
import os
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from time import monotonic

from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ballot.client.member import Attendee, OpenVote, VoteEnded
from ballot.client.organiser import Organiser
from ballot.client.voter import Voter
from ballot.client.waiting import POLL_S
from ballot.client.wallet import MemoryStore
from ballot.demo.crowd import Crowd, each
from ballot.demo.trustees import NEEDED, appoint_trustees, take_part
from ballot.node.collector import relax_collector
from ballot.schemes.mixnet.client.trustee import MixTrustee
from bench.processes import cpu_s

MOTION = {"text": "Are the accounts approved?", "method": "motion", "options": ["Yes", "No"], "max_choices": 1}
AT_THE_DOOR = 50
READ_AHEAD_S = 2.0
WELCOME_S = 3.0
"""Between the last arrival and the first vote."""
Mishap = Callable[[], Awaitable[None]]


@dataclass
class Phone:
    """It listens all the time, as a page does."""

    member: Attendee
    answer: int

    def __post_init__(self) -> None:
        self.news: asyncio.Queue[OpenVote | VoteEnded] = asyncio.Queue()

    async def listen(self) -> None:
        async for news in self.member.follow():
            self.news.put_nowait(news)


async def phone_of(crowd: Crowd, meeting: bytes, number: int, key: RSAPrivateKey, nodes: int) -> Phone:
    """A member who has signed in and arrived. The ballot key was made while waiting."""

    async def made() -> RSAPrivateKey:
        return key

    signed_in = await crowd.voter(address_of(number), number % nodes)
    member = Attendee(Voter(signed_in.account, signed_in.log, MemoryStore(), made), meeting)
    await member.arrive()
    return Phone(member, answer=int(number % 3 == 0))


def address_of(number: int) -> str:
    return f"member{number}@example.org"


async def hold(
    crowd: Crowd,
    organiser: Organiser,
    keys: Sequence[RSAPrivateKey],
    nodes: int,
    mishap: Mishap | None,
    scheme: str = "blind",
    connect: Callable[[int], Awaitable[None]] | None = None,
) -> dict[str, float]:
    """A meeting with one vote. The `mishap` happens when a third have voted. `connect` is called before the vote, with
    the number of phones.
    """
    chair, phones = await organiser.call_meeting("General meeting", quorum="1/2", scheme=scheme), list[Phone]()
    await organiser.upload_roll(chair.meeting, map(address_of, range(len(keys))))
    trustees = await appoint_trustees(crowd, organiser, chair.meeting) if scheme == "mixnet" else []
    vote = await chair.add_vote({"questions": [MOTION]})
    counting = [trustee.in_election(vote) for trustee in trustees[:NEEDED]]
    await chair.begin()
    async with asyncio.TaskGroup() as listening:

        async def come(number: int) -> None:
            phones.append(phone := await phone_of(crowd, chair.meeting, number, keys[number], nodes))
            listening.create_task(phone.listen())

        await each(range(len(keys)), come, AT_THE_DOOR)
        if connect:
            await connect(len(phones))
        relax_collector()  # No phone has to collect the garbage of a whole hall.
        await asyncio.sleep(WELCOME_S)
        figures = await _vote(organiser, vote, phones, counting, mishap)
        await chair.end()
    return figures


async def _vote(
    organiser: Organiser, vote: bytes, phones: list[Phone], trustees: list[MixTrustee], mishap: Mishap | None
) -> dict[str, float]:
    """Times run from the chair's request until the last phone has the news."""

    async def cast(phone: Phone, ballot: OpenVote) -> None:
        await phone.member.vote(ballot, [[phone.answer]])

    async def disturb() -> None:
        if mishap:
            while (await organiser.election(vote))["cast"] < len(phones) // 3:  # noqa: ASYNC110
                await asyncio.sleep(POLL_S)
            await mishap()

    async def read_ahead(trustee: MixTrustee) -> None:
        """As `ballot trustee count` and the trustee's page do. Then it takes part in the count."""
        while not has_all_voted.is_set():
            await trustee.read_ahead()
            with suppress(TimeoutError):
                await asyncio.wait_for(has_all_voted.wait(), READ_AHEAD_S)
        await take_part(trustee)

    began, has_all_voted = monotonic(), asyncio.Event()
    _, *ballots = await asyncio.gather(organiser.open(vote), *(phone.news.get() for phone in phones))
    shown = monotonic()
    counting = [asyncio.create_task(read_ahead(trustee)) for trustee in trustees]
    await asyncio.gather(disturb(), *map(cast, phones, ballots))
    has_all_voted.set()
    cpu_before, voted = cpu_s([os.getpid()]), monotonic()
    await asyncio.gather(organiser.close(vote), *counting, *(phone.news.get() for phone in phones))
    decided, cpu_after = monotonic(), cpu_s([os.getpid()])
    counted = (await organiser.results(vote))["tally"]["questions"][0]["rounds"][0]["votes"]
    lost = sum(abs(sum(phone.answer == option for phone in phones) - counted[str(option)]) for option in (0, 1))
    times = {"open_s": shown - began, "voting_s": voted - began, "verdict_s": decided - voted}
    times["verdict_cpu_s"] = cpu_after - cpu_before
    return {"voters": len(phones), "lost": lost} | {name: round(seconds, 2) for name, seconds in times.items()}
