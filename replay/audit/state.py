"""What the checks of an audit share: the tables as every node has them, what only an audit keeps, and the findings."""

from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any, ClassVar, Literal, NamedTuple

from ...ledger.format.entry import Entry
from ...ledger.format.members import Membership
from ...ledger.format.proof import CompactRange
from ...voting import tables as t
from ...voting.completeness import Completeness
from ...voting.counting.conditions import Electorates, electorates
from ...voting.definitions.definition import Definition
from ...voting.election.book import definition_of, election_of, kinds_of
from ...voting.election.roll import franchise_of
from ...voting.events import Event
from ...voting.franchise import Franchise
from ...voting.known_keys import key_hash
from ...voting.outages import Outage
from ...voting.seating.decision_types import RoundLink
from ...voting.state import Scope, TableRow, described
from ...voting.tally import OpenedBallot
from ...voting.unreadable import Unreadable
from ..trail import BallotTrail
from .disk_tables import DiskTables
from .logtree import LogTree
from .pool import Check, Pool
from .report import ElectionReport, Findings, RecoveryReport
from .scratch import Scratch, Spool
from .series import Series


class VoterKey(TableRow, frozen=True):
    """Only in earlier versions: who enrolled a key last. Only the audit has this table."""

    key: bytes
    user_id: bytes = b""


_TABLES = [
    *(table for table in t.TABLES.values() if table.scope is not Scope.NODES and table.row.is_read_by_rules),
    described(VoterKey, "voter_keys", Scope.RULES),
]


@dataclass
class ListedRoll:
    """The leaves of a roll so far."""

    voters: Spool  # Of each leaf that is well formed and no repetition: the voter, and then the leaf.
    tree: CompactRange = field(default_factory=CompactRange)
    last_leaf: bytes = b""
    last_voter: bytes = b""


class NotedAct(NamedTuple):
    """The entry `at` opened a further round on this `question`, or made or took back a ruling on it."""

    at: int
    kind: Literal["round", "ruling"]
    question: int
    voted_on: set[RoundLink]  # By the rounds that were running then.


Progress = Callable[[str, int, int], None]
"""`progress(what, done, total)`; `total` is 0 while it is not known."""


class SchemeAudit:
    """What only an audit checks of one election's ballots. Each ballot scheme has a subclass, and registers the checks
    of its own events with `@checks`. This class itself serves an election that has not opened.
    """

    trail: ClassVar[type[BallotTrail]] = BallotTrail
    """Finds out whether the ballot of a receipt went into the count."""
    lot = b""
    """The seed of the lots, if the ballots have no seeds. `plain_ballots` sets it."""

    def applied(self, event: Event, entry: Entry) -> None:
        """An entry of the election kept the rules and has changed the tables. The first one is its opening."""

    def log_ended(self) -> None:
        """Makes the checks that need the whole log."""

    def plain_ballots(self, progress: Progress, *, reopen: bool) -> Iterator[OpenedBallot | None] | None:
        """Every ballot, with None for an invalid one. Returns None if they cannot be opened yet.

        `reopen`: take no shortcut that the log offers.
        """
        return None

    def counted(self, tally: bytes) -> None:
        """Checks the count document that the audit made of these ballots."""

    def complete(self, report: ElectionReport) -> ElectionReport:
        """Adds what only the scheme knows."""
        return report


class AuditedElection:
    """What an audit keeps of an election beside its rows."""

    def __init__(self, election: bytes, tables: DiskTables, scratch: Scratch) -> None:
        self.election, self._tables = election, tables
        self.listed = ListedRoll(Spool(scratch))
        self.first_roll: Counter[Franchise] | None = None  # At the opening or a meeting's beginning, if it can matter.
        self.stated = (0, 0)  # The valid and the invalid ballots, by the published count.
        self.attesting: set[int] = set()  # The nodes that attested a count.
        self.judges: tuple[int, ...] = ()  # The voting members when the count was published.
        self.is_concluded = False  # Whether its `ElectionCancelled` means that it needed no vote.
        self.paper_entries: list[list[list[str]]] = []  # The voters of each batch, in each entry of secret papers.
        self.last_vote = 0  # The newest entry with which somebody voted, or began to.
        self.series = Series()
        self.acts: list[NotedAct] = []
        self.scheme = SchemeAudit()  # The opening puts that of its ballot scheme here.

    @property
    def row(self) -> t.Election:
        return election_of(self._tables, self.election)

    @property
    def definition(self) -> Definition:
        """Only from the opening on."""
        return definition_of(self.row.definition)

    def franchises(self) -> Counter[Franchise]:
        """How many voters each has. It reads every voter."""
        voters = self._tables.under(t.Voter, self.election)
        return Counter(franchise_of(voter) for voter in voters if voter.weight and not voter.guest)

    def electorates(self) -> Electorates:
        """Who is on the roll."""
        return electorates(self.franchises(), self.definition.decimals or 0)

    def spill(self) -> None:
        """Frees memory, because little more can happen."""
        self._tables.spill()


class AuditState:
    def __init__(self, findings: Findings, pool: Pool, *, deep: bool = True) -> None:
        self.findings, self.pool = findings, pool
        self.deep = deep  # Whether events are checked, or only the chain.
        self.scratch, self.tables = Scratch(), DiskTables(_TABLES)
        self.tree = LogTree(self.scratch)
        self.genesis = b""  # The hash of entry 1.
        self.membership: Membership | None = None
        self.recoveries: list[RecoveryReport] = []
        self.outages: list[Outage] = []
        self.forks: list[t.RecordedFork] = []
        self.elections: dict[bytes, AuditedElection] = {}
        self.unreadable = Unreadable()
        self.completeness = Completeness()
        self.further_rounds: set[bytes] = set()  # Those that may still be running.
        self.touched: set[bytes] = set()  # The elections that changed since the last checkpoint.
        self.owners: dict[bytes, str] = {}  # Whose each RSA key is.
        self.pages: set[str] = set()  # The hashes of all published pages, in hex.

    def close(self) -> None:
        self.scratch.close()
        self.tables.close()

    def find(self, name: str, index: int, detail: str) -> None:
        self.findings.add(name, index, detail)

    def check(self, index: int, check: Check, *arguments: Any) -> None:
        """Makes a slow check, now or later, if the audit includes its level."""
        if self.deep:
            self.pool.submit(index, check, *arguments)

    def own(self, index: int, modulus: bytes, owner: str) -> None:
        """Notes an RSA key. Reported if somebody else has it."""
        name = key_hash(modulus)
        known = self.owners.setdefault(name, "a voter" if self.tables.get(VoterKey, name) else owner)
        if known != owner:
            self.find("KeyReused", index, f"the key of {owner} is that of {known}")


HANDLERS: dict[type[Event], Callable[[AuditState, Any, Entry], None]] = {}


def checks[Handler: Callable[[AuditState, Any, Entry], None]](handler: Handler) -> Handler:
    """Registers what only an audit checks of an event that keeps the rules. It sees the tables before the event."""
    for kind in kinds_of(handler, "event"):
        assert kind not in HANDLERS, f"{kind.__name__} has a check already"
        HANDLERS[kind] = handler
    return handler
