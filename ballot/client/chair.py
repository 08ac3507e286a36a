"""The chair of a meeting. Its members, trustees and committee are those of a draft with its id: see `Organiser`."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from ..ledger.format.base64url import b64, unb64
from .api import Api

_COPYING_S = 300


class Chair:
    """The requests for one meeting. All raise Refused, NoAnswer, and may be sent again. With an `organiser`:

    chair = await organiser.call_meeting("General meeting", quorum="1/4")
    await organiser.upload_roll(chair.meeting, addresses)
    vote = await chair.add_vote({"questions": [motion]})
    await chair.begin()
    await organiser.open(vote)  # For those who are present.
    await organiser.close(vote)
    await organiser.wait_for(vote, ["tallied"], timeout_s=60)
    """

    def __init__(self, api: Api, meeting: bytes) -> None:
        self._api, self.meeting = api, meeting

    async def show(self) -> dict[str, Any]:
        """{title, state, presence, votes, list, ...}"""
        return await self._ask("GET", "")

    async def open_business(self) -> dict[str, Any]:
        """Returns what is due: {entries: [{kind, item, vote, question, warnings}], vacancies}."""
        return await self._ask("GET", "/open-business")

    async def minutes(self) -> dict[str, Any]:
        """{meeting, attended, held: [{id, presence, by_proxy, results}]}"""
        return await self._ask("GET", "/minutes")

    async def set_quorum(self, quorum: int | str | None, by: str = "heads") -> dict[str, Any]:
        return await self._ask("PUT", "/quorum", {"quorum": quorum, "quorum_by": by})

    async def add_vote(self, fields: Mapping[str, Any]) -> bytes:
        """Puts a vote at the end of the agenda, and returns its id. `fields`: its `questions`, perhaps a `title`."""
        return unb64((await self._ask("POST", "/votes", dict(fields)))["id"])

    async def put_first(self, votes: Sequence[bytes]) -> dict[str, Any]:
        """These come next on the agenda, in this order."""
        return await self._ask("PUT", "/agenda", {"votes": list(map(b64, votes))})

    async def add_item(self, title: str, text: str = "") -> bytes:
        """Puts an item without a vote at the end of the agenda, and returns its id."""
        items = (await self._ask("POST", "/items", {"title": title, "text": text}))["agenda"]["items"]
        return unb64([item for item in items if not item["is_vote"]][-1]["id"])

    async def write_notes(self, item: bytes, text: str) -> None:
        await self._ask("PUT", f"/items/{b64(item)}/notes", {"text": text})

    async def mark_guest(self, voter: bytes, *, guest: bool = True) -> None:
        """Says that somebody on the list is no member, or is one after all."""
        await self._api.ask("PUT" if guest else "DELETE", f"/api/meetings/{b64(self.meeting)}/guests/{b64(voter)}")

    async def exclude(self, vote: bytes, voter: bytes, reason: str) -> None:
        """Says that somebody may not take part in a vote that is not opened yet."""
        await self._api.ask("PUT", f"/api/elections/{b64(vote)}/exclusions/{b64(voter)}", {"reason": reason})

    async def annul(self, vote: bytes, reason: str, order: bytes | None = None) -> bytes:
        """Returns the id of the repeat, or of the vote itself if it is a further round that is no longer due.

        With voting codes, `order` signs `orders.annulling(reason)`.
        """
        path = f"/api/elections/{b64(vote)}/annul" + (f"?order={b64(order)}" if order else "")
        return unb64((await self._api.ask("POST", path, {"reason": reason})).json()["id"])

    async def appoint_teller(self, email: str) -> dict[str, Any]:
        """Returns the committee, like the next."""
        return await self._ask("POST", "/tellers", {"email": email})

    async def dismiss_teller(self, user: bytes) -> dict[str, Any]:
        return await self._ask("DELETE", f"/tellers/{b64(user)}")

    async def begin(self) -> dict[str, Any]:
        return await self._ask("POST", "/begin", {})

    async def adjourn(self) -> dict[str, Any]:
        """Everybody is marked as gone, and nobody can arrive until `resume`."""
        return await self._ask("POST", "/adjourn", {})

    async def resume(self) -> dict[str, Any]:
        return await self._ask("POST", "/resume", {})

    async def call_sitting(
        self, number: int, quorum: int | str | None, *, opens_at: datetime | None = None, place: str = ""
    ) -> dict[str, Any]:
        """Calls or corrects a later sitting, from 2. If `quorum` is None, those present are one."""
        fields = {"quorum": quorum, "opens_at": opens_at and opens_at.isoformat(), "place": place}
        return await self._ask("PUT", f"/sittings/{number}", fields)

    async def notice(self) -> dict[str, Any]:
        """Returns what an invitation says now: {sitting, opens_at, place, chair, needed, items, ...}."""
        return await self._ask("GET", "/notice")

    async def end(self) -> dict[str, Any]:
        return await self._ask("POST", "/end", {})

    async def copy(self, title: str | None = None) -> dict[str, Any]:
        """Plans a new meeting with these settings, members and agenda. Returns it, with what was `left_behind`."""
        path = f"/api/meetings/{b64(self.meeting)}/copy"
        return dict((await self._api.ask("POST", path, {"title": title}, long_s=_COPYING_S)).json())

    async def attendance(self) -> dict[str, Any]:
        """{attendance: [{id, number, name, email, present, since}]}, of all who ever came."""
        return await self._ask("GET", "/attendance")

    async def periods(self) -> dict[str, Any]:
        """{periods: [{id, holder, since, until}]}, in which members were present or represented."""
        return await self._ask("GET", "/attendance/periods")

    async def mark(self, voter: bytes, *, present: bool) -> dict[str, Any]:
        return await self._ask("PUT", f"/attendance/{b64(voter)}", {"present": present})

    async def retract(self, voter: bytes) -> None:
        """Says that a member who was marked as present never came."""
        await self._api.ask("DELETE", f"/api/meetings/{b64(self.meeting)}/attendance/{b64(voter)}")

    async def declare_code_file_lost(self) -> dict[str, Any]:
        """In public and for good. Votes then open and close without an order."""
        return await self._ask("POST", "/code-file-lost", {})

    async def _ask(self, method: str, what: str, fields: Any = None) -> dict[str, Any]:
        answer: dict[str, Any] = (
            await self._api.ask(method, f"/api/meetings/{b64(self.meeting)}{what}", fields)
        ).json()
        return answer
