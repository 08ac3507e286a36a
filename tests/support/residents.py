"""A meeting of three, in which one member directs the holder of her proxy."""

from dataclasses import dataclass

from psycopg import AsyncConnection

from ballot.projections.db.rows import column
from tests.support.directions import answer_to, asking, direct, motions
from tests.support.drafting import Committee, Vote
from tests.support.meetings import open_business


@dataclass
class Residents:
    """Ada cannot come, Bo can, and Margaret chairs. Each has an `ask` and an id."""

    committee: Committee
    meeting: str
    ids: dict

    def __post_init__(self):
        self.ada, self.bo, self.margaret = (asking(account.api) for account in self.committee.voters)
        self.holder_path = f"/meetings/{self.meeting}/proxy-holder"

    @classmethod
    async def called(cls, town, **fields):
        committee = await Committee.of(town)
        meeting = await committee.meeting(**{"proxies": 2} | fields)
        ids = dict(zip(("ada", "bo", "margaret"), await Vote(committee, meeting).voter_ids(), strict=True))
        residents = cls(committee, meeting, ids)
        await residents.mark("ada", False)
        await town.all_applied()
        return residents

    async def mark(self, member, present):
        await self.committee.ask("PUT", f"/meetings/{self.meeting}/attendance/{self.ids[member]}", {"present": present})

    async def name(self, member):
        await self.committee.ask("PUT", self.holder_path, {"member": self.ids[member]})
        await self.committee.town.all_applied()

    async def with_adas_proxy(self):
        await self.name("margaret")
        await self.margaret("POST", f"{self.holder_path}/agreement", {"name": "Margaret Hale"})
        await self.ada("POST", f"/elections/{self.meeting}/proxy", {"holder": self.ids["margaret"]})
        return self

    async def proxies(self, ask):
        return await ask("GET", f"/elections/{self.meeting}/proxy")

    async def answer(self, *answers, text=""):
        pairs = zip(await motions(self.ada, self.meeting), answers, strict=True)
        await direct(self.ada, self.meeting, self.ids["ada"], [answer_to(*pair) for pair in pairs if pair[1]], text)
        await self.committee.town.all_applied()

    async def warnings(self):
        [entry, *_] = (await open_business(self.committee, self.meeting))["entries"]
        return {warning["code"]: warning.get("members") for warning in entry["warnings"]}


async def stored_among(town, indexes):
    async with await AsyncConnection.connect(town.cluster.nodes[0].settings.dsn) as connection:
        return await column(connection, "select index from ledger_private where index = any(%s) order by 1", (indexes,))
