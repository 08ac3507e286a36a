"""What every drill needs: people with accounts, an election, and connections to all nodes."""

import asyncio
import secrets
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from redis.asyncio import Redis

from ..client.account import Account
from ..client.api import Api, Connections, NoAnswer, Public, Refused, Reply
from ..client.log import Log
from ..client.organiser import Organiser
from ..client.trust import Trust
from ..client.vote import TrustedElection
from ..client.voter import Voter, make_key
from ..client.waiting import until
from ..client.wallet import MemoryStore, Secrets, decode_secrets
from ..ledger.client import LedgerClient
from ..ledger.format import rsa
from ..ledger.format.base64url import b64
from ..ledger.format.entry import Entry
from ..schemes.blind.client import board
from ..schemes.blind.client.ballot import begin, seal_ballot
from ..voting import commands as c
from ..voting.definitions.question import Question
from .mailbox import DOMAIN, DrillMailbox
from .record import Recorder, expect

TITLE = "Drill: "
QUESTION = Question("Does everything work?", "plurality", ["Yes", "No"], 1)
TALLY_S, PATIENCE_S = 60.0, 30.0


@dataclass(frozen=True)
class Parts:
    """`node` runs the drill. `urls`: each node's API. `gently`: ask a leader to hand over instead of killing it.

    `entries_from` reads this node's log from an index on. The API would withhold some of it from a drill's accounts.
    """

    node: int
    urls: Mapping[int, str]
    ledger: LedgerClient
    redis: Redis
    genesis: Entry
    entries_from: Callable[[int], Awaitable[Sequence[Entry]]]
    gently: bool = False


class DrillCluster:
    def __init__(self, parts: Parts, connections: Connections) -> None:
        self.parts, self.connections, self.ledger, self.redis = parts, connections, parts.ledger, parts.redis
        self.numbers = list(parts.urls)
        self.public = Public(connections)
        self._mailbox = DrillMailbox(parts.redis)
        self._organiser: Account | None = None
        self._stores: dict[bytes, MemoryStore] = {}

    # -- people

    async def account(self, role: str) -> Account:
        """A new person, registered and confirmed."""
        address = f"{role}-{secrets.token_hex(6)}{DOMAIN}"
        account = Account(Api(self.connections), address, secrets.token_urlsafe(24), self._mailbox.code)
        await account.register()
        return account

    async def organiser(self) -> Organiser:
        return Organiser(await self.organiser_api())

    async def organiser_api(self) -> Api:
        """Returns the login of the drill's organiser, who is appointed at the first call."""
        if self._organiser is None:
            account = self._organiser = await self.account("organiser")
            grant = c.GrantRole(secrets.token_bytes(16), account.id, "organiser", b"")
            answer = await self.ledger.submit(c.encode_command(grant))
            account.api.index = max(account.api.index, answer.index)
        return self._organiser.api

    async def dismiss_organiser(self, record: Recorder) -> None:
        """Takes the role back, so that the drill's account is not listed among the real organisers."""
        if self._organiser is None:
            return
        with record.step("the drill's organiser gives up the role"):
            withdrawal = c.WithdrawRole(secrets.token_bytes(16), self._organiser.id, "organiser", b"")
            await self.ledger.submit(c.encode_command(withdrawal))

    async def voters(self, count: int) -> list[Voter]:
        return list(await asyncio.gather(*(self._voter() for _ in range(count))))

    async def _voter(self) -> Voter:
        account, store, genesis = await self.account("voter"), MemoryStore(), self.parts.genesis
        # A closed log is read with the voter's login, so voters cannot share a `Public`.
        log = Log(Public(self.connections), Trust.in_genesis(genesis.header, genesis.public), store)
        self._stores[account.id] = store
        return Voter(account, log, store)

    # -- an election

    async def opened(self, count: int) -> tuple[list[Voter], TrustedElection]:
        """An open election, and its voters, who have a credential and a sealed ballot that is not cast yet."""
        voters, organiser = await self.voters(count), await self.organiser()
        draft = await organiser.draft(f"{TITLE}{secrets.token_hex(4)}", [QUESTION])
        await organiser.upload_roll(draft, [voter.account.email for voter in voters])
        opened = await organiser.open(draft)
        for voter in voters:
            voter.account.api.index = max(voter.account.api.index, int(opened["opened_at"]))
        election = await voters[0].fetch_election(draft)
        for voter in voters:
            await voter.ask_credential(election)
            voter.fill_in(election, [[0]])
        return voters, election

    def secrets(self, voter: Voter, election: TrustedElection) -> Secrets:
        """The voter's secrets, which an honest client would never show."""
        data = self._stores[voter.account.id].load(election.eid.hex())
        assert data is not None
        return decode_secrets(data)

    def rivals(self, voter: Voter, election: TrustedElection, count: int) -> list[bytes]:
        """So many different ballots with one credential."""
        secrets = self.secrets(voter, election)
        key = rsa.load_private(secrets.ballot_key)
        return [seal_ballot(election, key, secrets, [[number % 2]]) for number in range(count)]

    async def ask_second_credential(self, voter: Voter, election: TrustedElection, refresh_token: str) -> Reply:
        """Asks for another credential with the voter's access token. It must raise Refused."""
        fields = {"blinded": b64(begin(election, await make_key()).blinded), "refresh_token": refresh_token}
        return await voter.account.api.ask("POST", f"/api/elections/{b64(election.id)}/credential", fields)

    async def cast_count(self, election: TrustedElection) -> int:
        """The number of recorded ballots, confirmed by a majority."""
        assert self._organiser is not None
        path = f"/api/elections/{b64(election.id)}?consistency=linearizable"
        return int((await self._organiser.api.ask("GET", path)).json()["cast"])

    async def close(self, election: TrustedElection) -> dict[str, Any]:
        """Closes the election and waits for the result."""
        organiser = await self.organiser()
        await organiser.close(election.id)
        await organiser.wait_for(election.id, ("tallied",), TALLY_S)
        return await organiser.results(election.id)

    async def finish(self, record: Recorder, election: TrustedElection, valid: int) -> None:
        """The last step of a drill: the election is closed, and has so many valid ballots."""
        with record.step("close and count") as step:
            counted = (await self.close(election))["tally"]["ballots"]["valid"]
            step.saw = f"{counted} counted"
            expect(counted == valid, step.saw)

    async def download(self, election: TrustedElection) -> set[bytes]:
        """The names of all ballots on the board."""
        assert self._organiser is not None
        return await board.names(self._organiser.api, election.id)

    # -- requests

    async def ask(self, method: str, path: str, fields: dict[str, str] | None = None, bearer: str = "") -> Reply:
        """Sends a request, perhaps with this access token. Raises Refused, NoAnswer."""
        api = Api(self.connections)
        api.bearer = bearer
        return await api.ask(method, path, fields)

    async def outcome(self, body: bytes, place: int) -> tuple[str, Reply | None]:
        """Casts a ballot at one node. Returns `recorded`, `known`, the name of a refusal, or `no answer`."""
        try:
            reply = await self.public.cast(body, place % len(self.numbers))
        except Refused as error:
            return error.refusal, None
        except NoAnswer as error:
            return f"no answer ({error})", None
        return ("recorded" if reply.status == 201 else "known"), reply

    # -- nodes

    async def leader(self, other_than: int = 0) -> int:
        """The number of the node that leads. Raises NoAnswer."""

        async def look() -> int | None:
            leader = (await self.ledger.status()).leader
            if leader in (0, other_than) or (await self.ledger.status_of(leader)).role != "leader":
                return None
            return leader

        return await until(look, PATIENCE_S, f"node {other_than} still leads" if other_than else "no node leads")
