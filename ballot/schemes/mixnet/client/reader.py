"""Follows one mix-net election through the log, by the same rules as a node. It trusts no server."""

import asyncio
from collections import defaultdict
from collections.abc import Iterator, Mapping
from hashlib import sha256
from typing import Any, Literal

from ....client.api import Api, NoAnswer
from ....client.chair import Chair
from ....client.cursor import Cursor
from ....client.log import Log
from ....client.organiser import Organiser
from ....client.trust import Untrusted, UpdateNeeded, doubting
from ....ledger.format.base64url import unb64
from ....ledger.format.entry import Entry
from ....ledger.format.newer import NEWER
from ....ledger.format.withheld import Withheld
from ....voting import events as e
from ....voting import tables as t
from ....voting.anonymity import AnonymitySet, Ballots, Candidacy, EarlierVote, anonymity_sets
from ....voting.completeness import Completeness
from ....voting.election.book import Violation, definition_of, election_of, enforce, objections
from ....voting.election.roll import franchise_of
from ....voting.fold import fold
from ....voting.life_cycle import TALLIED
from ....voting.readable import named_election
from ....voting.state import MemoryTables, Scope
from ....voting.unreadable import NOT_SKIPPABLE, Unreadable, is_marked_wrongly
from ....voting.vote_links import Lineage
from ..voting.casting import MixBallotCast
from ..voting.record import DecidedStep, MixRecord
from ..voting.turns import opened_election

MOST_READINGS = 3


class _ExtractChanged(Exception):
    """The election's family has grown, so entries that were withheld may be needed now."""


class ElectionReader:
    """`tables` has the state of the election, its meeting and its earlier rounds. `names` has the SHA-256 of each
    ballot in the input, `decided` the steps as they were decided, and `warnings` the election's entries that are
    void or that an audit would object to.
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
        self._unreadable = Unreadable()
        self._followed: set[bytes] = set()
        self._earlier: list[tuple[bytes, Literal["repeat", "second_round"]]] = []
        self._voters: dict[bytes, set[bytes]] = defaultdict(set)  # Everybody who was ever on each roll.
        self._candidacies: list[Candidacy] = []
        self._cursor = Cursor(1, self._election)
        self._completeness = Completeness()

    @property
    def election(self) -> t.Election:
        """Raises Untrusted if the log does not have it."""
        row = self.tables.get(t.Election, self._election)
        if row is None:
            raise Untrusted("the log does not have this election")
        return row

    @property
    def unproven(self) -> int:
        """How many withheld entries are older than labels, and could belong to this election."""
        return self._completeness.unproven(self._followed)

    def anonymity_sets(self) -> list[AnonymitySet]:
        """Those of the online ballots so far."""
        return anonymity_sets(list(self._cast(self._election)), self._candidacies, self._counted_before(), by_hand=True)

    def _counted_before(self) -> EarlierVote | None:
        for name, cause in self._earlier:
            if (row := self.tables.get(t.Election, name)) and row.status is TALLIED:
                return EarlierVote(cause, {part.voter: part.franchise for part in self._cast(name) if not part.offline})
        return None

    def _cast(self, election: bytes) -> Iterator[Ballots]:
        eid = election_of(self.tables, election).eid
        for voter in self._voters[election]:
            if (voted := self.tables.get(t.Participation, eid, voter)) and voted.issued_at:
                proxy = self.tables.get(t.Proxy, election, voter) or t.Proxy(election, voter)
                franchise = franchise_of(self.tables.get(t.Voter, election, voter))
                yield Ballots(franchise, 1, voted.issued_at, voted.offline, voter, proxy.used_by)

    async def catch_up(self) -> None:
        """Reads at least as far as the nodes' answers have reached. Raises Untrusted, Refused, NoAnswer."""
        for _ in range(MOST_READINGS):
            try:
                return await self._read()
            except BaseException as error:
                self._reset()  # A page may be applied only in part.
                if not isinstance(error, _ExtractChanged):
                    raise
        raise NoAnswer("the election's meeting or rounds keep changing: try again")

    async def _read(self) -> None:
        cursor = self._cursor
        if cursor.position == 1:
            self._followed = await self._related()
        last = (await self._log.checkpoint(max(self._api.index, cursor.position - 1, 1))).size
        while cursor.position <= last:
            extract = cursor.extract if cursor.position > 1 else None
            page = await cursor.read(self._log, last)
            if extract not in (None, cursor.extract):
                raise _ExtractChanged
            await asyncio.to_thread(self._apply, page)
        if affecting := self._unreadable.affecting(self._election):
            raise UpdateNeeded(affecting[0].detail)

    async def _related(self) -> set[bytes]:
        """The elections whose state the rules read. If a node names too few, the opening is void here."""
        related, waiting = set[bytes](), [self._election]
        while waiting:
            if (name := waiting.pop()) not in related:
                related.add(name)
                shown = await Organiser(self._api).election(name)
                with doubting("the election shown does not parse"):
                    waiting += [unb64(shown["first_round"])] if shown["first_round"] else []
                    related |= {unb64(shown["meeting"])} if shown["meeting"] else set()
                if name == self._election and shown["meeting"]:
                    self._earlier = await self._earlier_votes(shown)
                    waiting += [vote for vote, _ in self._earlier]
        return related

    async def _earlier_votes(self, shown: Mapping[str, Any]) -> list[tuple[bytes, Literal["repeat", "second_round"]]]:
        """The votes of the meeting that this one repeats, the newest first, and then its first round."""
        votes = (await Chair(self._api, unb64(shown["meeting"])).show())["votes"]
        with doubting("the meeting shown does not parse"):
            attempts = Lineage([unb64(vote["id"]) for vote in votes]).earlier_attempts(self._election)
        found: list[tuple[bytes, Literal["repeat", "second_round"]]] = [(attempt, "repeat") for attempt in attempts]
        if shown["first_round"]:
            found.append((unb64(shown["first_round"]), "second_round"))
        return found

    def _shown(self, page: list[Entry | Withheld]) -> Iterator[Entry]:
        """Yields the entries that are shown. Raises Untrusted if one is withheld that should not be."""
        completeness = self._completeness
        for entry in page:
            if gap := completeness.show(entry) if isinstance(entry, Entry) else completeness.withhold(entry):
                raise Untrusted(str(gap))
            if isinstance(entry, Entry):
                yield entry

    def _apply(self, page: list[Entry | Withheld]) -> None:
        for entry in self._shown(page):
            if self._unreadable.skips(entry):
                continue
            try:
                event = e.read_event(entry)
                name = getattr(event, "election", None)
                if name and name not in self._followed:
                    continue
                enforce(self.tables, event, entry.time_us)
            except (Violation, e.EventError) as error:
                if isinstance(error, Violation) and error.detail.startswith(NEWER):
                    self._unreadable.add(entry, error.finding, error.detail)
                elif named_election(entry) == self._election:
                    self.warnings.append(f"entry {entry.index} is void: {getattr(error, 'detail', error)}")
                continue
            except e.UnknownKind as error:
                self._unreadable.add(entry, "UnknownKind", str(error))
                continue
            if name == self._election:
                self.warnings += [f"entry {entry.index}: {NOT_SKIPPABLE}"] if is_marked_wrongly(entry) else []
                self.warnings += [
                    f"entry {entry.index}: {o.detail}" for o in objections(self.tables, event, entry.time_us)
                ]
            self.tables.merge(entry.index, fold(entry))
            if isinstance(event, e.VotersAdded):
                self._voters[event.election].update(voter for voter, _ in event.voters)
            if name == self._election:
                self._note(event, entry.index)

    def _note(self, event: e.Event, index: int) -> None:
        if isinstance(event, e.ElectionOpened):
            is_mixnet = self.election.scheme == "mixnet"
            self.record = MixRecord(opened_election(self.election)) if is_mixnet else None
            self.late_voters = self.new_codes = 0
            self._candidacies = []
        elif isinstance(event, e.CandidateWithdrawn | e.CandidateReinstated):
            groups = definition_of(self.election.definition).questions[event.question].groups
            self._candidacies.append(Candidacy(index, (event.question, event.option), groups))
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
    """The SHA-256 of every ballot that counts so far. It reads them all, so nobody learns which one is ours."""
    reader = ElectionReader(api, log, election)
    await reader.catch_up()
    return reader.names
