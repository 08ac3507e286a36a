"""An election with voting codes on a town's cluster, request by request as docs/reference/api-codes.md has them."""

import secrets
import time
from datetime import UTC, datetime, timedelta
from typing import Any, Self

from ballot.client.api import Api
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes, orders
from ballot.voting.cryptography.ed25519 import SigningKey
from ballot.voting.definitions.definition import election_id
from tests.support.town import FRUIT, Town

BLINDED = b"\1" * 384


def in_days(days: int) -> datetime:
    return datetime.now(UTC).replace(microsecond=0) + timedelta(days=days)


async def signed_challenge(town: Town, key: SigningKey) -> dict[str, str]:
    challenge = (await Api(town.line).ask("POST", "/api/auth/voting-code/challenge", {})).json()["challenge"]
    signature = key.sign(codes.sign_in_message(unb64(challenge)))
    return {"key": b64(key.public), "challenge": challenge, "signature": b64(signature)}


async def signed_in(town: Town, key: SigningKey, election: bytes = b"") -> Api:
    api, wanted = Api(town.line), {"election": b64(election)} if election else {}
    api.index = town.organiser_account.api.index
    reply = await api.ask("POST", "/api/auth/voting-code", await signed_challenge(town, key) | wanted)
    api.bearer = reply.json()["access_token"]
    return api


class Coded:
    """Its organiser holds `seed`."""

    def __init__(self, town: Town, election: bytes, seed: bytes) -> None:
        self.town, self.id, self.seed, self.key = town, election, seed, codes.organiser_key(seed)
        self.path, self.eid = f"/api/elections/{b64(election)}", b""
        self.voters = [secrets.token_bytes(16) for _ in range(3)]

    @classmethod
    async def drafted(cls, town: Town, way: str = "code", emails: tuple[str, ...] = (), **more: Any) -> Self:
        """With three voters, of whom the first have these addresses."""
        seed = secrets.token_bytes(32)
        fields = {"way": way, "organiser_key": codes.organiser_key(seed).public.hex(), "late_voters": True}
        fields |= {"closes_at": in_days(2).isoformat(), **more}
        made = cls(town, await town.organiser.draft(f"Election {next(town.numbers)}", [FRUIT], **fields), seed)
        lines = [made.line(voter) for voter in made.voters]
        for line, email in zip(lines, emails, strict=False):
            line["email"] = email
        await made.ask("POST", "/roll", {"voters": lines})
        return made

    @classmethod
    async def opened(cls, town: Town, way: str = "code", emails: tuple[str, ...] = (), **more: Any) -> Self:
        made = await cls.drafted(town, way, emails, **more)
        await made.open()
        return made

    def voter_key(self, voter: bytes, issue: int = 1) -> SigningKey:
        return codes.voter_key(codes.make_code(self.seed, self.id, voter, issue, bytes(32)))

    def line(self, voter: bytes, issue: int = 1) -> dict[str, str]:
        return {"id": b64(voter), "key": b64(self.voter_key(voter, issue).public)}

    async def ask(self, method: str, what: str = "", fields: Any = None) -> Any:
        reply = await self.town.organiser_account.api.ask(method, self.path + what, fields)
        return reply.json() if reply.body else None

    async def newest(self) -> orders.Newest:
        shown = (await self.ask("GET"))["orders"]
        return orders.Newest(shown["number"], unb64(shown["hash"]))

    async def order(self, act: orders.Act, after: orders.Newest | None = None) -> bytes:
        after = after or await self.newest()
        return orders.sign_order(self.key, self.id, act, after=after, now_us=time.time_ns() // 1000)

    async def act(self, act: orders.Act, what: str, fields: Any = None, method: str = "POST") -> Any:
        return await self.ask(method, f"{what}?order={b64(await self.order(act))}", fields)

    async def open(self) -> None:
        self.eid = election_id(unb64((await self.ask("POST", "/opening", {}))["definition"]))
        await self.act(orders.opening(self.eid), "/open", {"eid": b64(self.eid)})
        await self.town.caught_up()

    async def replace_code(self, voter: bytes, issue: int = 2) -> Any:
        key = self.voter_key(voter, issue).public
        given = {"codes": [{"voter": b64(voter), "key": b64(key)}]}
        return await self.act(orders.giving_codes([(voter, key)]), "/codes", given)

    def request(self, voter: bytes, issue: int = 1, blinded: bytes = BLINDED) -> dict[str, str]:
        signature = self.voter_key(voter, issue).sign(codes.request_message(self.id, self.eid, voter, blinded))
        return {"blinded": b64(blinded), "signature": b64(signature)}

    async def take_credential(self, voter: bytes, issue: int = 1, blinded: bytes = BLINDED) -> None:
        api = await signed_in(self.town, self.voter_key(voter, issue), self.id)
        await api.ask("POST", f"{self.path}/credential", self.request(voter, issue, blinded))
