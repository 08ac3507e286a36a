"""Follows one mix-net election through the log, by the same rules as a node. It trusts no server."""

import asyncio
from hashlib import sha256

from ....client.api import Api
from ....client.log import Log
from ....client.organiser import Organiser
from ....client.trust import Untrusted, UpdateNeeded, doubting
from ....ledger.format.base64url import unb64
from ....ledger.format.entry import Entry
from ....voting import events as e
from ....voting import tables as t
from ....voting.election.book import Violation, enforce, objections
from ....voting.fold import fold
from ....voting.state import MemoryTables, Scope
from ..voting.casting import MixBallotCast
from ..voting.record import DecidedStep, MixRecord
from ..voting.turns import opened_election

BATCH = 500


class ElectionReader:
    """`tables` has the state of the election, its meeting and its earlier rounds. `names` has the SHA-256 of each
    ballot in the input, `decided` the steps as they were decided, and `warnings` what an audit would object to.
    """

    def __init__(self, api: Api, log: Log, election: bytes) -> None:
        self._api, self._log, self._election = api, log, election
        self._reset()

    def _reset(self) -> None:
        self.tables = MemoryTables(Scope.PUBLIC, Scope.RULES)
        self.record: MixRecord | None = None
        self.names: set[bytes] = set()
        self.decided: list[DecidedStep] = []
        self.warnings: list[str] = []
        self.late_voters = self.new_codes = 0
        self._followed: set[bytes] = set()
        self._newest: Entry | None = None

    @property
    def election(self) -> t.Election:
        """Raises Untrusted if the log does not have it."""
        row = self.tables.get(t.Election, self._election)
        if row is None:
            raise Untrusted("the log does not have this election")
        return row

    async def catch_up(self) -> None:
        """Reads at least as far as the nodes' answers have reached. Raises Untrusted, Refused, NoAnswer."""
        try:
            await self._read()
        except BaseException:
            self._reset()  # Entries are proven only when the last one has come.
            raise

    async def _read(self) -> None:
        batch: list[Entry] = []
        if self._newest is None:
            self._followed = await self._related()
            self._newest = await self._log.entry(1)
            batch.append(self._newest)
        async for entry in self._log.after(self._newest, max(self._api.index, self._newest.index)):
            batch.append(entry)
            if len(batch) == BATCH:
                await asyncio.to_thread(self._apply, batch)
                batch = []
        await asyncio.to_thread(self._apply, batch)

    async def _related(self) -> set[bytes]:
        """The elections whose state the rules read. If a node names too few, the opening is void here."""
        related, waiting = set(), [self._election]
        while waiting:
            if (name := waiting.pop()) not in related:
                related.add(name)
                shown = await Organiser(self._api).election(name)
                with doubting("the election shown does not parse"):
                    waiting += [unb64(shown["first_round"])] if shown["first_round"] else []
                    related |= {unb64(shown["meeting"])} if shown["meeting"] else set()
        return related

    def _apply(self, entries: list[Entry]) -> None:
        for entry in entries:
            self._newest = entry
            try:
                event = e.read_event(entry)
                name = getattr(event, "election", None)
                if name and name not in self._followed:
                    continue
                enforce(self.tables, event, entry.time_us)
            except (Violation, e.EventError):
                continue  # It is void.
            except e.UnknownKind as error:
                raise UpdateNeeded(str(error)) from error
            if name == self._election:
                self.warnings += [
                    f"entry {entry.index}: {o.detail}" for o in objections(self.tables, event, entry.time_us)
                ]
            self.tables.merge(entry.index, fold(entry))
            if name == self._election:
                self._note(event, entry.index)

    def _note(self, event: e.Event, index: int) -> None:
        if isinstance(event, e.ElectionOpened):
            is_mixnet = self.election.scheme == "mixnet"
            self.record = MixRecord(opened_election(self.election)) if is_mixnet else None
            self.late_voters = self.new_codes = 0
        elif isinstance(event, e.CodesGiven):
            self.new_codes += event.replaced
        elif isinstance(event, e.VotersAdded):
            self.late_voters += len(event.voters)
        elif isinstance(event, e.VoterChanged):
            self.late_voters += event.step > 0
        elif isinstance(event, MixBallotCast):
            self.names.add(sha256(event.ballot).digest())
        if self.record is not None and (decided := self.record.add(event, index)):
            self.decided.append(decided)


async def input_names(api: Api, log: Log, election: bytes) -> set[bytes]:
    """The SHA-256 of every ballot that counts so far. It reads the whole log, so nobody learns which one is ours."""
    reader = ElectionReader(api, log, election)
    await reader.catch_up()
    return reader.names
