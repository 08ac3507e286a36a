"""Connects the ledger with elections: loads rows, decides on commands, and brings applied entries into the tables."""

import logging
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial

from msgspec.structs import replace
from psycopg import AsyncConnection

from ...ledger.decision import Decision, Known, NewEvent, Refusal
from ...ledger.format.entry import Entry
from ...ledger.format.newer import VERSION
from ...ledger.machine import Erased
from ...ledger.store.applier import note_cleared
from ...ledger.store.lane import Lane, Statement, with_options
from ...ledger.store.vault import Vault
from ...ledger.turns import in_turns, take_turn
from ...voting import commands as c
from ...voting.commands import CommandError, decode_command
from ...voting.contests.checks import Checked
from ...voting.decide import Decide, decide, is_leaders_duty, reads
from ...voting.election.api_keys import WithApiKey
from ...voting.election.book import Happening
from ...voting.election.lookalikes import has_voting_begun, match_rows, voting_rows
from ...voting.election.rounds import RulesFixed
from ...voting.key_scope import decide_with_key
from ...voting.leading_rounds import Family, decide_in_family, family_rows
from ...voting.state import Change, Clear, Place, Put
from ...voting.versions import version_needed
from ..ballot_sources import LeaderCheck, leader_check
from ..erasing import Erasures
from ..event_index import fill_event_index, index_entries
from ..member_index import LeaderIndex, fill_name_tags
from ..private import PrivateReader
from ..rows import Connection
from .applied_view import AppliedView
from .backfill import backfill_history
from .leader_rounds import AboutRounds, LeaderRounds
from .leader_view import LeaderView
from .projector import statements

log = logging.getLogger("ballot.projections")

# All rows are found by their keys. PostgreSQL may plan these queries while a table is nearly empty, and would later
# read the whole table each time.
BY_KEY = "-c enable_seqscan=off -c enable_hashjoin=off -c enable_mergejoin=off -c jit=off"
_NOTE_SKIPPED = "insert into skipped_entries values ($1, $2, $3) on conflict do nothing"


def _unwrapped(data: bytes) -> tuple[c.Command, WithApiKey | None]:
    """The command, and its wrapper if a script sent it. Raises CommandError."""
    command = decode_command(data)
    return (decode_command(command.request), command) if isinstance(command, WithApiKey) else (command, None)


class ElectionMachine:
    """Implements `ledger.machine.StateMachine`."""

    def __init__(self, dsn: str, vault: Vault) -> None:
        self._dsn, self._vault = with_options(dsn, BY_KEY), vault
        self._applied, self._erasures = AppliedView(vault.address_tag), Erasures(vault)
        self._reader: Connection | None = None
        self._lane: Lane | None = None
        self._ahead, self._members = LeaderView(), LeaderIndex(vault)
        self._prepared: dict[bytes, tuple[c.Command, WithApiKey | None]] = {}
        self._rounds, self._families = LeaderRounds(dsn, PrivateReader(vault)), dict[bytes, Family]()
        self.cluster_version = VERSION
        self._taking_others: set[bytes] = set()
        self._ballot_checks: dict[bytes, LeaderCheck | None] = {}
        self._folded: list[tuple[int, list[Change]]] = []

    @property
    def void(self) -> int:
        return self._applied.void

    async def open(self) -> None:
        self._reader = await AsyncConnection.connect(self._dsn, autocommit=True)
        await self._reader.execute("call fill_opening_tables()")
        await self._reader.execute("call fill_rounds()")
        await fill_name_tags(self._reader, PrivateReader(self._vault), self._vault.address_tag)
        self._lane = Lane(await AsyncConnection.connect(self._dsn, autocommit=True))
        await backfill_history(self._reader, self._lane)
        await fill_event_index(self._reader, self._lane)

    async def close(self) -> None:
        await self._rounds.close()
        for connection in (self._lane, self._reader):
            if connection is not None:
                await connection.close()

    async def prepare(self, commands: Sequence[bytes]) -> None:
        assert self._lane is not None and self._reader is not None
        places = []
        self._prepared.clear()
        self._taking_others.clear()
        self._families.clear()
        self._ballot_checks.clear()
        self._members.begin_batch()
        for data in commands:
            await take_turn()
            try:
                command, api_key = self._prepared[data] = _unwrapped(data)
                places += reads(command) + (reads(api_key) if api_key else [])
                if isinstance(command, c.AddVoters | c.EditRoll):
                    places += await self._load_matches(command)
                if isinstance(command, AboutRounds):
                    self._families[data] = Family(standings=None)  # If it cannot be loaded, the command is refused.
                    self._families[data] = await self._rounds.load(self._reader, command)
                    places += family_rows(self._families[data], command)
                if isinstance(command, Checked):
                    places += await self._check_ballot(data, command)
                if isinstance(command, c.EraseUser) and await self._erasures.takes_others(self._reader, command):
                    self._taking_others.add(data)
            except CommandError:
                log.error("a command cannot be read")
            except Exception:
                # `decide` will refuse this command alone. An error here would end this leader, and then the next one.
                log.exception("it is not known which rows a command needs")
        self._ahead.trim()
        await self._ahead.load(self._lane, places)

    async def _check_ballot(self, data: bytes, command: Checked) -> list[Place]:
        """Returns the rows that show whether the check still holds. A command that cannot be checked is refused."""
        assert self._reader is not None
        self._ballot_checks[data] = LeaderCheck(None)
        check = self._ballot_checks[data] = await leader_check(self._reader, PrivateReader(self._vault), command)
        return check.rows if check else []

    async def _load_matches(self, command: c.AddVoters | c.EditRoll) -> list[Place]:
        """Returns the further rows that the decision will read."""
        assert self._lane is not None and self._reader is not None
        await self._ahead.load(self._lane, voting_rows(command.election))
        has_begun = has_voting_begun(self._ahead, command.election)
        matched = await self._members.load(self._reader, command, has_begun=has_begun)
        return match_rows(self._ahead, command.election, matched)

    def _decoded(self, command: bytes) -> c.Command:
        return (self._prepared.get(command) or _unwrapped(command))[0]

    def _decider(self, command: bytes) -> Decide:
        if (family := self._families.get(command)) is None:
            return decide
        return partial(decide_in_family, family, may_fix_rules=self.cluster_version >= RulesFixed.since)

    def decide(self, command: bytes, now_us: int) -> Decision:
        try:
            asked, api_key = self._prepared.get(command) or _unwrapped(command)
        except CommandError as error:
            return Refusal("MalformedCommand", str(error))
        if isinstance(asked, c.AddVoters | c.EditRoll):
            asked = replace(asked, matches=self._members.matches(asked))
        view, decider = self._ahead, self._decider(command)
        decision = decide_with_key(view, asked, api_key, now_us, decider) if api_key else decider(view, asked, now_us)
        if command in self._taking_others and not isinstance(decision, Refusal | Known):
            return Refusal("MalformedCommand", "an erasure takes what others need, or a person whom an election needs")
        if (check := self._ballot_checks.get(command)) and not isinstance(decision, Refusal | Known):
            return check.refusal(self._ahead) or decision
        return decision

    def decide_forwarded(self, command: bytes, now_us: int) -> Decision:
        """What only the leader does by itself is refused, and so is whatever lacks a signature."""
        try:
            asked = self._decoded(command)
        except CommandError as error:
            return Refusal("MalformedCommand", str(error))
        if is_leaders_duty(asked):
            return Refusal("LeadersDuty", "the leader does this by itself")
        decision = self.decide(command, now_us)
        if isinstance(decision, Refusal | Known):
            return decision
        refusals = (check.refusal(self._ahead, asked) for check in self._applied.signature_checks)
        return next(filter(None, refusals), decision)

    def version_needed(self, command: bytes, events: Sequence[NewEvent] = ()) -> int:
        try:
            messages = [self._decoded(command), *(new.event for new in events if isinstance(new, Happening))]
        except CommandError:
            return 1  # Every version refuses it.
        return max([*map(version_needed, messages), *(new.since for new in events)])

    def checked(self, commands: Sequence[bytes]) -> None:
        for command in commands:
            with suppress(CommandError):
                asked = decode_command(command)
                for check in self._applied.signature_checks:
                    check.checked(asked)

    def proposed(self, entries: Sequence[Entry]) -> None:
        self._ahead.proposed(entries)
        for entry in entries:
            self._members.proposed(entry)
            for check in self._applied.signature_checks:
                check.proposed(entry)

    def rewind(self) -> None:
        self._ahead.rewind()
        self._members.rewind()

    def erased(self, entry: Entry) -> Sequence[Erased]:
        is_void = not next(changes for index, changes in self._folded if index == entry.index)
        return () if is_void else self._erasures.of(entry)

    async def apply(self, entries: Sequence[Entry]) -> list[Statement]:
        assert self._reader is not None
        await self._applied.load(self._reader, entries)
        await self._erasures.look(self._reader, entries)
        self._folded = await in_turns(lambda entry: (entry.index, self._fold(entry)), entries)
        await take_turn()
        return [*statements(self._folded), index_entries(entries), *self._bookkeeping()]

    def _bookkeeping(self) -> Iterator[Statement]:
        """Why a row that an entry wrote may be missing (`consistency.py`), and which tables need a purge."""
        for skipped in self._applied.skipped:
            yield _NOTE_SKIPPED, skipped
        cleared = {change.table: at for at, changes in self._folded for change in changes if isinstance(change, Clear)}
        if cleared:
            yield note_cleared(cleared)

    def _fold(self, entry: Entry) -> list[Change]:
        changes = self._applied.fold(entry)
        if not self._erasures.is_refused(entry):
            return changes
        return [change for change in changes if isinstance(change, Put)]

    def applied(self, entries: Sequence[Entry]) -> None:
        for index, changes in self._folded:
            self._ahead.applied(index, changes)
        self._members.applied(entries[-1].index)
        kinds = Counter(entry.kind for entry in entries)
        log.debug("projected", extra={"first": entries[0].index, "last": entries[-1].index, "kinds": dict(kinds)})
