"""What `ballot trustee join` and `count` do: a trustee's part in a mix-net, as on the trustee's page."""

import asyncio
import time
from collections.abc import Mapping, Sequence
from contextlib import aclosing
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import click

from ....client.account import Account
from ....client.chair import Chair
from ....client.live import listen
from ....client.log import Log
from ....client.organiser import Organiser
from ....client.trustee import Annulled
from ....client.voter import NotReady
from ....client.wallet import Store
from ....ledger.format.base64url import b64, unb64
from ....people.key_advice import advise_on_key
from ....people.prompts import confirm, tell
from ....voting.anonymity import WARNINGS
from ..client.key import Fingerprint
from ..client.key_file import TrusteeFile, make_trustee_file, read_trustee_file
from ..client.trustee import CountApproval, MixTrustee, SecondInput
from ..voting.ceremony import TrusteeSecrets

POLL_S, READ_AHEAD_S = 1.0, 2.0
ACTIVITIES = {
    "verify": "checking the earlier steps",
    "shuffle": "shuffling the ballots",
    "shares": "opening the shuffled ballots",
    "wait": "waiting for the others",
}


@dataclass(frozen=True)
class Visit:
    """One run of a command. `records` is the folder beside the key. Without `waits` it ends when others must act."""

    account: Account
    log: Log
    records: Store
    election: bytes
    key: Path
    passphrase: str
    yes: bool
    waits: bool
    _voting: list[MixTrustee] = field(default_factory=list)
    """The trustee in the meeting's latest vote, whose ballots it reads ahead."""

    async def join(self) -> dict[str, Any]:
        """Makes the key file if there is none, enrols, and takes part in each round."""
        shown, status = await self._shown(), await self._get("/mixnet")
        own = next((trustee for trustee in status["trustees"] if trustee["own"]), None)
        if own is None:
            raise NotReady("this account is not invited as a trustee of this election")
        if own["enrolment"] and not self.key.exists():
            raise NotReady(
                f"you have enrolled a key, and {self.key} is not there. If it is lost: `ballot trustee lost`"
            )
        if not own["enrolment"]:
            names = ", ".join(trustee["name"] for trustee in status["trustees"])
            tell(
                f"election     {shown['title']}\ntrustees     any {status['k']} of: {names}\nyou          {own['name']}"
            )
            await asyncio.to_thread(confirm, self.yes, "Take part as this trustee?")
        if not self.key.exists():
            await asyncio.to_thread(make_trustee_file, self.key, status["scope"], self.passphrase)
            tell(f"key made in {self.key}: keep it and its passphrase until a mail says to destroy them")
        key = await self._read_key(status["scope"])
        trustee = self._trustee(self.election, key)
        if not own["enrolment"]:
            await trustee.enrol()
        elif not unb64(own["enrolment"]).startswith(TrusteeSecrets(key.seed, unb64(key.scope)).public_keys):
            raise NotReady(f"{self.key} is not the key that you enrolled: look for another file")
        if waiting := await self._make_key(trustee):
            tell("Run this again when the others have had their turn. It then prints the fingerprint.")
            return {"fingerprint": None, "waiting_for": waiting}
        fingerprint = await trustee.fingerprint()
        tell(f"Read this to the organiser, who must see the same:\n  {fingerprint}")
        await self._require_compared(status["scope"], [fingerprint], self.yes, remember=True)
        return {"fingerprint": fingerprint.text, "waiting_for": []}

    async def _require_compared(self, scope: str, shown: Sequence[Fingerprint], yes: bool, *, remember: bool) -> None:
        """Stops unless the key is one whose fingerprint `join` printed, or the trustee has compared the new one."""
        record = f"fingerprints-{unb64(scope).hex()}"
        compared, texts = (self.records.load(record) or b"").decode().split(), [key.text for key in shown]
        if not set(texts).isdisjoint(compared):
            return
        if compared:
            tell(f"WARNING      the key has changed: the fingerprint that you compared was {compared[-1]}")
            question = "Do the organiser and all other trustees see the new one, and did you expect the change?"
            await asyncio.to_thread(confirm, yes, question)
        elif not remember:
            tell("this computer has no record of the key's fingerprint: check that it is the one that you compared")
            return
        self.records.save(record, " ".join([*compared, *texts]).encode())

    async def _make_key(self, trustee: MixTrustee) -> list[str]:
        """Returns the trustees who have yet to act before there is a fingerprint."""
        told: list[str] = []
        while await trustee.advance_key() in ("enrol", "deal", "confirm"):
            status = await trustee.status()
            if status["k"] == len(status["trustees"]):
                break
            if waiting := status["waiting_for"]:
                if not self.waits:
                    return list(waiting)
                if waiting != told:
                    tell(f"waiting for: {', '.join(told := waiting)}")
            await asyncio.sleep(POLL_S)
        return []

    async def count(self) -> dict[str, Any]:
        """Counts the election, or each vote of the meeting until it ends."""
        shown, status = await self._shown(), await self._get("/mixnet")
        key = await self._read_key(status["scope"])
        if shown["meeting"] == shown["id"]:
            return {"counted": await self._attend(key)}
        is_done = await self._count(self.election, key)
        if is_done:
            await advise_on_key(Organiser(self.account.api), self.election)
        else:
            tell("Another trustee is next. A mail tells you if you are needed again.")
        return {"done": is_done}

    async def _attend(self, key: TrusteeFile) -> int:
        """Returns how many votes it counted. It also helps to make a new key if the trustees change."""
        counted, read_at = set[str](), 0.0
        async with aclosing(listen(self.account.api, self.election)) as events:
            async for name, _ in events:
                if name == "turnout" and self._voting and time.monotonic() > read_at + READ_AHEAD_S:
                    await self._voting[0].read_ahead()
                    read_at = time.monotonic()
                if name in ("turnout", "presence", "opening"):
                    continue
                meeting = await Chair(self.account.api, self.election).show()
                for vote in (vote for vote in meeting["votes"] if vote["scheme"] == "mixnet"):
                    if vote["status"] == "open":
                        self._voting[:] = [self._trustee(unb64(vote["id"]), key)]
                    if (
                        _awaits_trustees(vote)
                        and vote["id"] not in counted
                        and await self._count(unb64(vote["id"]), key)
                    ):
                        counted.add(vote["id"])
                if meeting["state"] == "ended" and all(vote["status"] != "closed" for vote in meeting["votes"]):
                    await advise_on_key(Organiser(self.account.api), self.election)
                    break
                await self._trustee(self.election, key).advance_key()
                if not self.waits:
                    break
        return len(counted)

    async def _count(self, election: bytes, key: TrusteeFile) -> bool:
        """Returns whether nothing more is needed of this trustee."""
        try:
            return await self._approve_and_count(election, key)
        except Annulled as annulled:
            if election == self.election:
                raise
            tell(str(annulled))
            return False

    async def _approve_and_count(self, election: bytes, key: TrusteeFile) -> bool:
        trustee, record = self._trustee(election, key), f"input-{election.hex()}"
        tell("checking the election and every ballot")
        approval, approved = await trustee.inspect(), self.records.load(record)
        if approved not in (None, approval.input):
            raise SecondInput("you have counted other ballots in this election, and a second count could show a vote")
        tell(_show(approval))
        if approved is None:
            await self._require_compared(key.scope, approval.key, False, remember=False)
            await asyncio.to_thread(self._ask, approval)
            self.records.save(record, approval.input)
        return await trustee.count(approval.input, wait=self.waits, report=lambda name: tell(ACTIVITIES[name]))

    def _ask(self, approval: CountApproval) -> None:
        if approval.is_resumed and not self.yes and click.confirm("Was it ever counted before the restore?", err=True):
            raise SecondInput("a second count could show a vote: do not count, and tell the organiser")
        if approval.unproven:
            confirm(self.yes, "Only an admin's audit of the full log shows that nothing is hidden. Go on without it?")
        if not self.yes and click.confirm("Have you counted this election before, on another device?", err=True):
            confirm(False, "Two counts of different ballots can show a vote. Was the check code exactly the same?")
        confirm(self.yes, "Count these ballots?")

    def _trustee(self, election: bytes, key: TrusteeFile) -> MixTrustee:
        reading = next((trustee for trustee in self._voting if trustee.election == election), None)
        return reading or MixTrustee(self.account, self.log, election, key.seed, unb64(key.scope))

    async def _read_key(self, scope: str) -> TrusteeFile:
        key = await asyncio.to_thread(read_trustee_file, self.key, self.passphrase)
        if key.scope != scope:
            raise NotReady(f"{self.key} was made for another election")
        return key

    async def _shown(self) -> dict[str, Any]:
        shown = await self._get("")
        if shown["scheme"] != "mixnet":
            raise NotReady("this election does not use the mix-net: see `ballot trustee enrol` and `release`")
        return shown

    async def _get(self, route: str) -> dict[str, Any]:
        found: dict[str, Any] = (
            await self.account.api.ask("GET", f"/api/elections/{b64(self.election)}{route}")
        ).json()
        return found


def _awaits_trustees(vote: Mapping[str, Any]) -> bool:
    is_annulled = any(correction["kind"] == "annulled" for correction in vote["corrections"])
    return vote["status"] == "published" and not is_annulled


def _show(approval: CountApproval) -> str:
    lines = [f"election     {approval.title}"]
    lines += [f"ballots      {sum(approval.ballots.values())} online, of {approval.roll_size} voters"]
    if len(approval.ballots) > 1:
        lines += [f"             {count} of {franchise}" for franchise, count in approval.ballots.items()]
    lines += [f"key          {key}" for key in approval.key]
    for franchise, ballots, _, cause, _ in approval.exposed:
        whose = f" of {franchise}" if len(approval.ballots) > 1 else ""
        why = f"{ballots}, and {WARNINGS[cause][0]}" if cause else ""
        lines += [f"WARNING      with so few ballots{whose}, the count may show how somebody voted: {why}"]
    if approval.closed_early:
        closes = datetime.fromtimestamp(approval.closes_us / 1e6, UTC)
        lines += [f"WARNING      it was closed early, and was to end on {closes:%Y-%m-%d %H:%M} UTC"]
    if approval.is_resumed:
        lines += ["WARNING      it went on after the server was restored: count only if it was never counted before"]
    if approval.unproven:
        lines += [f"WARNING      older withheld entries that may belong to this election: {approval.unproven}"]
    if approval.counted_early:
        lines += ["WARNING      the organiser started the count before the time that was announced"]
    if approval.late_voters:
        lines += [f"WARNING      voters added after the opening: {approval.late_voters}"]
    if approval.new_codes:
        lines += [f"WARNING      voting codes replaced after the opening: {approval.new_codes}"]
    lines += [f"WARNING      {warning}" for warning in approval.warnings]
    return "\n".join([*lines, f"check code   {approval.fingerprint}"])
