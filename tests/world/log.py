"""A log in memory: what its leader seals, the tree over it, the tables it folds to, and what its nodes sign.

`Draft`s are what a log says. An attack by insiders, who can sign again, is a change of drafts; one by whoever holds the
file is a change of `records()`.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from typing import Any

import msgspec

from ballot.ledger.decision import Decision, Known, NewEvent, Refusal
from ballot.ledger.format import rsa
from ballot.ledger.format.checkpoint import Checkpoint, assemble, cosign, rsa_line
from ballot.ledger.format.entry import ZERO_HASH, Entry, decode_map, encode_map, seal
from ballot.ledger.format.frame import frame, u64
from ballot.ledger.format.members import Membership, NodeRecord
from ballot.ledger.format.merkle import Tree, leaf_hash
from ballot.ledger.format.receipt import Receipt, encode
from ballot.replay.export.records import CheckpointRecord, EndRecord, EntryRecord, Record
from ballot.voting import commands as c
from ballot.voting.decide import decide, reads
from ballot.voting.extracts import labelled
from ballot.voting.fold import fold
from ballot.voting.state import Key, MemoryTables, Place, Scope, TableRow
from ballot.voting.tables import TABLES
from tests.world.keys import key, modulus, node_key, trustee_key

ORIGIN = "ballot.example/log"
START_US = 1_700_000_000_000_000
STEP_US = 1_000_000
CHECKPOINT_EVERY = 4
SALT = bytes(range(32))
OPENS_US = 1_800_000_000_000_000
VOTING_US = OPENS_US + 1
"""When a command comes, unless a test says otherwise: just after the elections of `life` open."""


@cache
def node_record(number: int, *, voter: bool = True) -> NodeRecord:
    """A node with the keys `node_key(number)` and `key("node...")`."""
    public = node_key(number).public_key().public_bytes_raw()
    return NodeRecord(number, f"{ORIGIN}/node{number}", public, modulus(f"node{number}"), voter)


def members(voters: int = 3, learners: int = 0) -> Membership:
    """Nodes 1, 2 and so on. Every log here is founded by three."""
    return Membership(ORIGIN, tuple(node_record(n, voter=n <= voters) for n in range(1, voters + learners + 1)))


def salt_of(index: int) -> bytes:
    return hashlib.sha256(b"salt %d" % index).digest()


def follow(before: Entry | None, event: NewEvent, term: int = 1, time_us: int = 0, salt: bytes = SALT) -> Entry:
    """The entry that comes after `before`, a microsecond later unless told."""
    return seal(
        prev_hash=before.hash if before else ZERO_HASH,
        index=before.index + 1 if before else 1,
        term=term,
        time_us=time_us or (before.time_us + 1 if before else START_US),
        kind=event.kind,
        public=event.public,
        private=event.private,
        salt=b"" if event.private is None else event.salt or salt,
        labels=event.labels,
    )


def genesis(founders: Membership | None = None) -> Entry:
    return follow(None, NewEvent("Genesis", encode_map((founders or members()).to_fields())), term=0)


def chain(events: Iterable[NewEvent], after: Entry | None = None, term: int = 1) -> list[Entry]:
    """The genesis, unless `after` is given, and an entry for each event."""
    entries = [after or genesis()]
    for event in events:
        entries.append(follow(entries[-1], event, term))
    return entries[1:] if after else entries


def notes(texts: Iterable[str]) -> list[NewEvent]:
    """Events of a kind that nobody folds."""
    return [NewEvent("Note", encode_map({"text": text})) for text in texts]


# Many tests sign the same tree.
@cache
def sign(point: Checkpoint, signers: Sequence[int] = (1, 2), leader: int = 1, time_us: int = START_US) -> bytes:
    """The checkpoint with the lines of these nodes, and the leader's."""
    lines = [cosign(node_key(node), node_record(node).name, point, time_us // STEP_US) for node in signers]
    return assemble(point, [rsa_line(key(f"node{leader}"), node_record(leader).name, point), *lines])


@dataclass(frozen=True)
class Draft:
    """What an entry says. A release is signed again for the log as it then is, unless it is `pinned`."""

    kind: str
    public: dict[str, Any]
    private: bytes | None = None
    pinned: bool = False

    def but(self, **changes: Any) -> Draft:
        return replace(self, public={**self.public, **changes}, pinned=True)


def founded(leader: int = 1) -> list[Draft]:
    """How every log begins: with its members, and a node that leads them."""
    return [Draft("Genesis", members().to_fields()), Draft("TermOpened", {"node": leader})]


Row = dict[str, Any]


class State(MemoryTables):
    """What a log folds to, whether its entries are void or not."""

    def __init__(self) -> None:
        super().__init__(*Scope)

    def apply(self, entry: Entry) -> None:
        self.merge(entry.index, fold(entry))

    def rows(self) -> dict[str, dict[Key, Row]]:
        """Every row with every column, None where it was never set, as PostgreSQL has it."""
        return {
            name: {
                key: {column: row.get(column) for column in (*TABLES[name].columns, "at")} for key, row in rows.items()
            }
            for name, rows in self.tables.items()
        }


class OnlyWhatWasRead:
    """The state, where a decision may look only at the rows that it said it would read."""

    def __init__(self, state: State, places: Collection[Place]) -> None:
        self._state, self._places = state, set(places)

    def get[R: TableRow](self, row: type[R], /, *key: Any) -> R | None:
        if row.place(*key) not in self._places:
            raise KeyError(f"{row.table} {key!r} was not to be read")
        return self._state.get(row, *key)


class Log:
    """Entries with these drafts. Later ones get `term`, are `late_us` later than usual, and may be labelled.

    `wrong_labels` has other labels for some entries, by their indexes.

    >>> log = Log(founded())
    >>> log.append("UserRegistered", {"user": bytes(16)}).index
    3
    """

    def __init__(self, drafts: Iterable[Draft] = ()) -> None:
        self.drafts: list[Draft] = []
        self.entries: list[Entry] = []
        self.tree = Tree()
        self.term, self.late_us = 1, 0
        self.is_labelled = False
        self.wrong_labels: dict[int, bytes] = {}
        self._state, self._folded = State(), 0
        self.extend(drafts)

    def extend(self, drafts: Iterable[Draft]) -> None:
        for draft in drafts:
            self.add(draft)

    def add(self, draft: Draft) -> Entry:
        public = draft.public
        if draft.kind == "TrusteeKeyReleased" and not draft.pinned:
            size, root = self.tree.size, self.tree.root()
            message = frame("release", public["eid"], u64(size), root)
            signature = rsa.sign(trustee_key(public["number"]), message)
            public = public | {"size": size, "root": root, "signature": signature}
        return self.append(draft.kind, public, draft.private)

    def append(self, kind: str, public: Mapping[str, Any], private: bytes | None = None) -> Entry:
        index = len(self.entries) + 1
        # That of a draft is shown at the opening: it stays, whatever an attack puts in front.
        salt = salt_of(0 if kind == "ElectionDrafted" else index)
        event = NewEvent(kind, encode_map(dict(public)), private)
        if self.is_labelled:
            event = msgspec.structs.replace(event, labels=self.wrong_labels.get(index, labelled(event).labels))
        term, time_us = (self.term if index > 1 else 0), START_US + index * STEP_US + self.late_us
        self.drafts.append(Draft(kind, dict(public), private))
        return self.take(follow(self.entries[-1] if self.entries else None, event, term, time_us, salt))

    def take(self, entry: Entry) -> Entry:
        """An entry as it is, wherever it was sealed."""
        self.entries.append(entry)
        self.tree.append(leaf_hash(entry.leaf))
        return entry

    # -- decisions

    @property
    def state(self) -> State:
        """The tables that the entries fold to."""
        for entry in self.entries[self._folded :]:
            self._state.apply(entry)
        self._folded = len(self.entries)
        return self._state

    def get(self, table: str, *key: Any) -> Row | None:
        """The columns of a row, as they are stored."""
        return self.state.tables[table].get(key)

    def row(self, table: str, *key: Any) -> Row:
        row = self.get(table, *key)
        assert row is not None, (table, key)
        return row

    def rewind(self, index: int) -> None:
        """Forgets every entry after `index`."""
        kept, self.entries = self.entries[:index], []
        self.tree, self._state, self._folded = Tree(), State(), 0
        for entry in kept:
            self.take(entry)

    def carry_out(self, command: c.Command) -> Entry:
        """Carries a command out, which must be accepted; the last entry it became."""
        events = decide(self.state, command, START_US + (len(self.entries) + 1) * STEP_US)
        assert isinstance(events, list), events
        return [self.add(Draft(event.kind, decode_map(event.public), event.private)) for event in events][-1]

    # -- what others get

    def note(self, size: int | None = None, signers: Sequence[int] | None = None) -> bytes:
        """The checkpoint of the first `size` entries, or of all. It is signed at the start, as in the published
        vectors, unless its last entry came minutes later.
        """
        count = len(self.entries) if size is None else size
        last_us = self.entries[count - 1].time_us if count else START_US
        signed_us = START_US if 0 <= last_us - START_US < 120 * STEP_US else last_us
        return sign(Checkpoint(ORIGIN, count, self.tree.root(count)), tuple(signers or (1, 2)), time_us=signed_us)

    def receipt(self, index: int, size: int | None = None, signers: Sequence[int] | None = None) -> bytes:
        """The receipt of entry `index`, under the checkpoint of `size` entries."""
        count, entry = len(self.entries) if size is None else size, self.entries[index - 1]
        proof = tuple(self.tree.inclusion_proof(index - 1, count))
        return encode(Receipt(index - 1, entry.header, entry.salt, proof, self.note(count, signers)))

    def records(self, last: int | None = None) -> list[Record]:
        """The export up to entry `last`: a checkpoint every few entries and at the end."""
        count = len(self.entries) if last is None else last
        records: list[Record] = []
        for entry in self.entries[:count]:
            records.append(EntryRecord(entry.header, entry.public))
            if entry.index % CHECKPOINT_EVERY == 0 or entry.index == count:
                records.append(CheckpointRecord(self.note(entry.index)))
        return [*records, EndRecord(count, count)]

    def find(self, kind: str, number: int = 0) -> int:
        """The place in `drafts` (the log index is one more) of the number-th entry of this kind."""
        return [place for place, draft in enumerate(self.drafts) if draft.kind == kind][number]


class Ledger(Log):
    """A log on which these commands were carried out. What is in flight looks the same to a decision."""

    def __init__(self, *commands: c.Command, term: int = 1) -> None:
        super().__init__(founded()[:1])
        self.term = term
        self.record_all(commands)

    def submit(self, command: c.Command, now_us: int = VOTING_US) -> Decision:
        """Decides on the bytes of the command, as the leader does, and records what comes of it."""
        received = c.decode_command(c.encode_command(command))
        decision = decide(OnlyWhatWasRead(self.state, reads(received)), received, now_us)
        if not isinstance(decision, Refusal | Known):
            self.record(decision, self._due_us(command, now_us))
        return decision

    def _due_us(self, command: c.Command, now_us: int) -> int:
        """Entries are a microsecond apart, unless a rule asks for a later time."""
        if isinstance(command, c.EndEpoch):
            return self.entries[-1].time_us + int(self.row("epochs", command.election)["interval_us"])
        return now_us if isinstance(command, c.StartElection) else 0

    def record(self, events: Iterable[NewEvent], time_us: int = 0) -> None:
        for event in events:
            self.take(follow(self.entries[-1], event, self.term, time_us))

    def record_all(self, commands: Iterable[c.Command]) -> None:
        for command in commands:
            accepted(self, command)


def accepted(made: Ledger, command: c.Command, now_us: int = VOTING_US) -> list[NewEvent]:
    """What the command becomes; it must not be refused."""
    decision = made.submit(command, now_us)
    assert isinstance(decision, list), (type(command).__name__, decision)
    return decision


def refused(made: Ledger, command: c.Command, name: str, now_us: int = VOTING_US) -> str:
    """The command is refused by this name; what is said to whoever asked."""
    before, decision = len(made.entries), made.submit(command, now_us)
    assert isinstance(decision, Refusal), decision
    assert (decision.name, len(made.entries)) == (name, before)
    assert decision.detail
    return decision.detail


def seal_drafts(drafts: Iterable[Draft]) -> list[Record]:
    """What a majority of dishonest nodes could publish: anything, in a log that is in order."""
    return Log(drafts).records()
