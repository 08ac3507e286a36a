"""A meeting in which one member holds the proxies of all others, by mail or with voting codes, in any scheme."""

import asyncio
import json
import secrets
import time
from dataclasses import dataclass, field

from ballot.client.account import Account
from ballot.client.api import Api
from ballot.client.chair import Chair
from ballot.client.organiser import Organiser
from ballot.client.voter import Voter
from ballot.client.voting_code import sign_in_with_code
from ballot.client.wallet import MemoryStore
from ballot.demo.trustees import take_part
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes, orders
from ballot.voting.definitions.definition import election_id
from tests.support import node
from tests.support.directions import answer_to, asking, direct, motions
from tests.support.mix_town import invite_trustees, make_keys
from tests.support.resending import final_answer
from tests.support.town import Town
from tests.support.waiting import PATIENCE_S
from tests.world.keys import quick_ballot_key


@dataclass(eq=False)
class Owner:
    name: str
    weight: int = 1
    group: str = ""
    id: str = ""
    email: str = ""
    code: str = ""
    account: Account | None = None


@dataclass
class Assembly:
    """The committee enters the proxies and their answers, as from paper forms."""

    town: Town
    chair: Chair
    organiser: Organiser
    holder: Owner
    trustees: list = field(default_factory=list)

    @classmethod
    async def planned(cls, town, holder, members, scheme="open", *, has_codes=False):
        """Returns a meeting that has not begun, and in which nobody has given a proxy."""
        seed = secrets.token_bytes(32)
        key = codes.organiser_key(seed) if has_codes else None
        way = {"way": "code", "organiser_key": key.public.hex()} if key else {}
        organiser = Organiser(town.organiser_account.api, key)
        chair = await organiser.call_meeting("Residents' meeting", scheme=scheme, proxies=len(members), **way)
        assembly = cls(town, chair, organiser, holder)
        await assembly._enrol([holder, *members], seed)
        if scheme == "mixnet":
            assembly.trustees = await invite_trustees(town, chair.meeting, 1)
            await make_keys(town, assembly.trustees)
        return assembly

    @classmethod
    async def begun(cls, town, holder, members, scheme="open", *, has_codes=False):
        """Returns a running meeting in which only the holder is present."""
        assembly = await cls.planned(town, holder, members, scheme, has_codes=has_codes)
        for member in members:
            await assembly.organiser.proxies(assembly.chair.meeting).record(member.id, holder.id)
        await assembly.chair.begin()
        await assembly.arrive(holder)
        return assembly

    @property
    def id(self):
        return b64(self.chair.meeting)

    async def ask(self, method, path, body=None):
        return await asking(self.town.organiser_account.api)(method, path, body)

    async def _enrol(self, owners, seed):
        key = self.organiser.key
        lines = []
        for owner in owners:
            line = {"weight": owner.weight, "group": owner.group}
            if key:
                voter = secrets.token_bytes(16)
                owner.id = b64(voter)
                owner.code = codes.make_code(seed, self.chair.meeting, voter, 1, codes.fingerprint(key.public, "code"))
                lines.append(line | {"id": owner.id, "key": b64(codes.voter_key(owner.code).public)})
            else:
                owner.email = f"owner{next(self.town.numbers)}@example.org"
                lines.append(line | {"name": owner.name, "email": owner.email})
        await self.ask("POST", f"/elections/{self.id}/roll", {"voters": lines})
        if not key:
            ids = {line["email"]: line["id"] async for line in self.organiser.voters(self.chair.meeting)}
            for owner in owners:
                owner.id = ids[owner.email]

    async def arrive(self, owner):
        await self.chair.mark(unb64(owner.id), present=True)

    async def motions(self, vote):
        """Returns the motions of one vote, by the number of their question."""
        return {
            motion["question"]: motion for motion in await motions(self.ask, self.id) if motion["vote"] == b64(vote)
        }

    async def direct(self, member, answers, text=""):
        """Replaces a member's form. `answers` has pairs of a motion, as she saw it, and her answer."""
        form = [answer_to(motion, answer) for motion, answer in answers]
        await direct(self.ask, self.id, member.id, form, text, key=self.organiser.key, on_paper=True)

    async def open(self, vote):
        eid = await self._prepared(vote) if self.organiser.key else b""
        await self.organiser.open(vote, eid)

    async def open_by_hand(self, vote, entitled):
        """Holds a show of hands. With codes, the organiser signs the ticks of those who are `entitled`."""
        path = f"/elections/{b64(vote)}/open"
        if not self.organiser.key:
            await self.ask("POST", path, {"by_hand": True})
            return
        eid = await self._prepared(vote)
        acts = [orders.opening(eid), orders.ticking(sorted(unb64(owner.id) for owner in entitled)), orders.CLOSING]
        opening, *later = map(b64, await self._orders(vote, acts))
        await self.ask("POST", f"{path}?order={opening}", {"eid": b64(eid), "by_hand": True, "hand_orders": later})

    async def _prepared(self, vote):
        return election_id(unb64((await self.organiser.prepare_opening(vote))["definition"]))

    async def _orders(self, vote, acts):
        """Signs acts that follow each other."""
        shown = (await self.organiser.election(vote))["orders"]
        newest = orders.Newest(shown["number"], unb64(shown["hash"]))
        signed = []
        for act in acts:
            signed.append(orders.sign_order(self.organiser.key, vote, act, after=newest, now_us=time.time_ns() // 1000))
            newest = orders.as_newest(signed[-1])
        return signed

    async def annul(self, vote):
        """Returns the repeat."""
        reason = "A mistake."
        signed = await self._orders(vote, [orders.annulling(reason)]) if self.organiser.key else []
        return await self.chair.annul(vote, reason, *signed)

    async def login(self, owner):
        """Returns the owner's account, which sees all that the committee has done."""
        if owner.account is None and owner.code:
            owner.account = Account(Api(self.town.line), "", "", self.town.postbox.code)
            owner.account.api.index = self.town.organiser_account.api.index
            await sign_in_with_code(owner.account.api, owner.code, self.chair.meeting)
        owner.account = owner.account or await self.town.account(owner.email)
        owner.account.api.index = max(owner.account.api.index, self.town.organiser_account.api.index)
        return owner.account

    async def phone(self, vote, habits=()):
        """Returns what the holder's phone makes of an open vote. `habits` says how she decides on its motions."""
        ask = asking((await self.login(self.holder)).api)
        routes = await ask("GET", f"/meetings/{self.id}/motions") | {
            "vote": await ask("GET", f"/elections/{b64(vote)}"),
            "hands": (await ask("GET", f"/elections/{b64(vote)}/proxy/hands"))["members"],
            "proxies": (await ask("GET", f"/elections/{self.id}/proxy"))["proxies"],
        }
        data = json.dumps(routes | {"habits": habits})
        [phone] = await asyncio.to_thread(node.run, "tests/api/proxies/holders_phone.mjs", data=data)
        return phone

    async def cast(self, owner, vote, member, answers):
        """Casts the ballot of the member with this id, with the owner's login."""
        store = MemoryStore()
        voter = Voter(await self.login(owner), self.town.log(), store, quick_ballot_key, member, owner.code)
        election = await voter.fetch_election(vote)
        await voter.ask_credential(election)
        voter.fill_in(election, answers)
        await voter.accept(election, (await final_answer(voter.cast, election, 0)).json())

    async def count(self, vote):
        """Closes a vote, and returns what `counted` does."""
        await self.organiser.close(vote)
        return await self.counted(vote)

    async def counted(self, vote):
        """Waits for the count of a closed vote, and returns the tally of each question."""
        if self.trustees:
            await take_part(self.trustees[0].in_election(vote))
        await self.organiser.wait_for(vote, ["tallied"], PATIENCE_S)
        return (await self.organiser.results(vote))["tally"]["questions"]
