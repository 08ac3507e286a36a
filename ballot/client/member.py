"""A member in a meeting: says that they are present, waits, and votes in each vote as any voter does."""

from collections.abc import AsyncGenerator
from contextlib import aclosing
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from ..ledger.format.base64url import b64, unb64
from ..voting.codes import attendance_message
from ..voting.counting import Choice
from ..voting.cryptography.ed25519 import SigningKey
from ..voting.definitions.definition import Definition, decode_definition, election_id
from ..voting.life_cycle import FINISHED
from .api import Refused
from .corrections import corrected
from .live import Renew, is_over, listen
from .trust import Untrusted, doubting, number_in
from .voter import Voter


@dataclass(frozen=True)
class OpenVote:
    """A majority of the nodes has signed that this vote was opened. `entry` shows entry `opened_at`, not yet proven."""

    id: bytes
    eid: bytes
    definition: Definition
    opened_at: int
    entry: Any = field(compare=False, repr=False)


class VoteEnded(NamedTuple):
    """How a vote ended, as a node says. `outcome` has one item for each question, and none if it was cancelled."""

    id: bytes
    title: str
    outcome: list[dict[str, Any]]


class Attendee:
    """All methods raise Refused, NoAnswer, Untrusted, and may be called again. With a voter who has signed in:

    await member.arrive()
    async for news in member.follow():
        if isinstance(news, OpenVote):
            await member.vote(news, [[0]])
    """

    def __init__(self, voter: Voter, meeting: bytes) -> None:
        self.voter, self.meeting = voter, meeting

    async def arrive(self) -> int:
        """The member takes part in every vote that opens after the entry that this returns."""
        return await self._say(present=True)

    async def leave(self) -> int:
        return await self._say(present=False)

    async def _say(self, *, present: bool) -> int:
        path = f"/api/meetings/{b64(self.meeting)}/attendance"
        fields = {"present": present} | ({"voter": self.voter.member} if self.voter.member else {})
        fields |= await self._signed(key, present=present) if (key := self.voter.code_key) else {}
        return number_in((await self.voter.account.api.ask("POST", path, fields)).json(), "index")

    async def _signed(self, key: SigningKey, *, present: bool) -> dict[str, str]:
        """The fields which show that the login has the member's code. None if the code is not that of its member."""
        for member in (await self.voter.view(self.meeting))["voters"]:
            if member["key"] == b64(key.public) and self.voter.member in ("", member["id"]):
                message = attendance_message(self.meeting, unb64(member["id"]), present=present)
                return {"voter": member["id"], "signature": b64(key.sign(message))}
        return {}

    async def is_code_file_lost(self) -> bool:
        """Whether a node says so. Tell the member, and set `voter.accepts_unsigned` if they want to go on."""
        status = await self.voter.account.api.ask("GET", f"/api/meetings/{b64(self.meeting)}/status")
        return bool(status.json().get("code_file_lost_at"))

    async def follow(self, renew: Renew | None = None) -> AsyncGenerator[OpenVote | VoteEnded]:
        """Each vote when it is open, and when it is decided. It ends with the meeting and its last count.

        A meeting outlasts an access token: give `renew`, or run `Account.stay` beside it.
        """
        known: dict[str, dict[str, Any]] = {}
        told: set[tuple[str, str]] = set()
        async with aclosing(listen(self.voter.account.api, self.meeting, renew, seldom=True)) as events:
            async for name, fields in events:
                known[name] = fields
                if name == "vote" and (step := (fields["id"], fields["status"])) not in told:
                    told.add(step)
                    if fields["status"] == "open":
                        yield await self._believe(known["opening"])
                    elif fields["status"] in FINISHED:
                        yield VoteEnded(unb64(fields["id"]), fields["title"], fields["outcome"] or [])
                if is_over(known):
                    return

    async def _believe(self, opening: dict[str, Any]) -> OpenVote:
        """Verifies the event `opening`. Mostly that needs no request."""
        with doubting("the opening shown does not parse"):
            vote, document = unb64(opening["id"]), unb64(opening["definition"])
            definition, eid = decode_definition(document), election_id(document)
        if not definition.meeting or definition.meeting.id != self.meeting.hex():
            raise Untrusted("the vote shown is not of this meeting")
        await self.voter.log.require_confirmed(vote, eid, opening["opening"])
        return OpenVote(vote, eid, definition, number_in(opening, "opened_at"), opening.get("entry"))

    async def vote(self, vote: OpenVote, answers: Choice) -> int:
        """Returns the ballot's entry, once the receipt is verified. Refused as NotOnRoll after a late arrival."""
        voter = self.voter
        voter.account.api.index = max(voter.account.api.index, vote.opened_at)
        fields = await voter.view(vote.id)
        election = voter.believe(vote.id, fields, await voter.log.proven(vote.opened_at, vote.entry))
        if election.eid != vote.eid:
            raise Untrusted("the log has another vote than the one that was shown")
        if len(election.definition.franchises()) > 1 and not fields["voters"]:
            # Without a weight there is no registrar key, and so no request that the node could refuse.
            raise Refused(403, "NotOnRoll", "the voter is not on the roll of this election")
        election = await corrected(voter.log, election, fields)
        await voter.ask_credential(election)
        voter.fill_in(election, answers)
        reply = await voter.log.public.persist(lambda node: voter.cast(election, node))
        return await voter.accept(election, reply.json())
