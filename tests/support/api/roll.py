"""Fills, reads and changes a roll through the API."""

from typing import Any

from ballot.ledger.format.base64url import b64
from ballot.lists.members import RollMember
from tests.support.town import FRUIT, Town


async def roll(town: Town, election: bytes, **wanted: str) -> list[dict[str, Any]]:
    found = [one async for one in town.organiser.voters(election, **wanted)]
    return sorted(found, key=lambda one: (one["number"] or "", one["name"] or ""))


async def change(town: Town, election: bytes, voter: dict[str, Any], **fields: Any) -> None:
    await town.organiser_account.api.ask("PATCH", f"/api/elections/{b64(election)}/roll/{voter['id']}", fields)


class Roll:
    def __init__(self, town: Town, election: bytes) -> None:
        self.town, self.election = town, election

    @classmethod
    async def of(cls, town: Town, *members: RollMember | str) -> Roll:
        made = cls(town, await town.organiser.draft("One vote each", [FRUIT], late_voters=True))
        await made.upload(*members)
        return made

    async def upload(self, *members: RollMember | str) -> dict[str, Any]:
        return await self.town.organiser.upload_roll(self.election, members)

    async def ask(self, method: str, path: str = "", body: Any = None) -> Any:
        reply = await self.town.organiser_account.api.ask(
            method, f"/api/elections/{b64(self.election)}/roll{path}", body
        )
        return reply.json() if reply.body else None

    async def rows(self) -> list[dict[str, Any]]:
        rows = [one async for one in self.town.organiser.voters(self.election)]
        return sorted(rows, key=lambda row: (row["name"] or "", row["email"] or ""))

    async def column(self, name: str) -> list[Any]:
        return [row[name] for row in await self.rows()]

    async def change(self, row: dict[str, Any], **fields: Any) -> None:
        await self.ask("PATCH", f"/{row['id']}", fields)


async def enrolled(town, terms):
    """Voters with these weights and groups, and their roll."""
    voters = [await town.voter() for _ in terms]
    pairs = zip(voters, terms, strict=True)
    return voters, [
        RollMember(email=voter.account.email, weight=weight, group=group) for voter, (weight, group) in pairs
    ]
