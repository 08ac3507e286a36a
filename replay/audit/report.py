"""The result of an audit: what is wrong, by level, and the numbers of every election."""

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass, replace
from decimal import Decimal
from enum import StrEnum
from operator import itemgetter
from typing import Any, Literal, NamedTuple

from msgspec import to_builtins

from ...ledger.format.newer import NEWER
from ...reports.record import ResultRecord
from ...voting import events
from ...voting.franchise import Franchise
from ...voting.further_rounds.standing import RoundSummary
from ...voting.seating.decision import Decision
from ...voting.seating.unopposed import UnopposedResult
from ...voting.unreadable import SkippedKind
from ..export.records import NO_EXPORT

# How many findings with the same name are kept. A log without its first entry would otherwise fill the memory.
KEPT_OF_A_NAME = 20


class Level(StrEnum):
    """The levels of an audit."""

    STRUCTURE = "structure"
    CHAIN = "chain"
    SIGNATURES = "signatures"
    BALLOTS = "ballots"
    COUNT = "count"


LEVELS = tuple(Level)
_FOUND_BY_THE_AUDIT = {
    Level.STRUCTURE: """
        MalformedExport ExportGoesOn ExportBreaksOff EndDiffers MalformedEntry UnknownKind MalformedEvent
        MalformedCheckpoint MalformedDefinition NotSkippable""",
    Level.CHAIN: """
        GenesisMissing GenesisDiffers GenesisRepeated ChainBroken CheckpointRolledBack CheckpointMisplaced
        RootDiffers EndNotCovered RecoveryMisstated EntryWithheld""",
    Level.SIGNATURES: """
        CheckpointSignature NotHandedOver KeySuperseded IdentityKeySignature OrganiserKeyDiffers DatedAhead
        DatedBack""",
    Level.BALLOTS: """
        WrongClass UnknownElection WrongElection RollUnsorted TrusteeNotInvited TrusteeMisnumbered TrusteesDiffer
        ThresholdDiffers WrongLedger PagesUnknown MalformedBallot OpenDuringFork""",
    Level.COUNT: "CannotRecount TallyDiffers AttestationMisstated TallyDisputed",
}
FINDINGS = {name: Level(level) for name, level in events.FINDINGS.items()} | {
    name: level for level, names in _FOUND_BY_THE_AUDIT.items() for name in names.split()
}
"""The level of everything that an audit can find. docs/protocol/audit.md says when it does."""

CAVEAT = (
    "silent: credentials that were issued and neither cast nor claimed as unused. A dishonest registrar could have"
    " voted for their holders; only claims expose that. Compare it with the margin."
)
CAVEAT_AFTER_RESUMPTION = (
    "silent: credentials that were issued and not cast. After the restore, nobody could claim one as unused, which"
    " would expose a dishonest registrar who voted for its holder. Compare it with the margin."
)
INCOMPLETE = (
    "withheld entries are older than labels, so nothing proves that they belong to other elections. Only the whole"
    " log settles that, and it has everybody's votes. So ask an admin to audit it:"
    " `ballot replay audit URL --email ADDRESS --admin`"
)
"""It follows their number."""


def reaches(stop: Level, level: Level) -> bool:
    """Whether an audit that ends after the level `stop` includes `level`."""
    return LEVELS.index(level) <= LEVELS.index(stop)


class Flaw(NamedTuple):
    """Something that a check found wrong. An empty list means that all is well."""

    name: str
    detail: str


@dataclass(frozen=True, slots=True)
class Finding:
    """Something is wrong at entry `index`, which node `led_by` appended (0 if the log does not say)."""

    level: Level
    name: str
    index: int
    detail: str
    led_by: int = 0


@dataclass(frozen=True, slots=True)
class RecoveryReport:
    """A recovery: at entry `index` with this `hash` (hex), the cluster went on from node `survivor` alone. It is not
    wrong, but nobody must overlook it.

    The numbers come from the survivor, see `ledger.format.recovery.Recovery`. Only `proven` is certain: so many entries
    are in a checkpoint of the old members in this export. `detail` has sentences for people.
    """

    index: int
    hash: str
    time_us: int
    survivor: int
    lost: list[int]
    last: int
    committed: int
    checkpoint: int
    missing: int
    proven: int
    detail: list[str]


@dataclass(frozen=True, slots=True)
class ForkReport:
    """Signed entries were lost from `lost_at` on. Of the audited elections, these were open. Ids are hex."""

    fork: str
    lost_at: int
    recorded_at: int
    elections: list[str]


@dataclass(frozen=True, slots=True)
class AccountingReport:
    """The numbers of one election. `silent` = issued - ballots - unused: credentials that nobody has heard of.

    A dishonest registrar could have voted for these people, and only claims of unused credentials would show it.
    `silent_votes` is the most that these votes could have been worth; with weights, invalid ballots count as silent
    too, because their weights are not known. `cast` counts the ballots between opening and close, `published`, `valid`
    and `invalid` those that were published. Numbers that need a count are None if there is none.
    """

    roll: int = 0
    issued: int = 0
    cast: int = 0
    published: int = 0
    valid: int | None = None
    invalid: int | None = None
    unused: int = 0
    silent: int = 0
    silent_votes: int | float | None = None


@dataclass(frozen=True, slots=True)
class Minting:
    """Proof that the registrar made false credentials: at entry `index`, ballots + unused > issued. With `weight`, only
    credentials of this weight and `group` are counted.

    `entries` has for each kind [first index, last index, number], so that anybody can count again.
    """

    index: int
    weight: int | float
    issued: int
    ballots: int
    unused: int
    entries: dict[str, tuple[int, int, int]]
    group: str = ""

    @property
    def which(self) -> str:
        """Words that follow "ballots"."""
        return f" of {Franchise(Decimal(str(self.weight)), self.group)}" if self.weight else ""

    @property
    def excess(self) -> int:
        return self.ballots + self.unused - self.issued


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of one question: the winners by number and name, the margin in the count, and the outcome in words."""

    text: str
    method: str
    rounds: int
    winners: list[int]
    names: list[str]
    margin: int | float
    headline: str = ""


@dataclass(frozen=True, slots=True)
class RulingReport:
    """The ruling of entry `index`, as in `counting.decision.Ruling`. `taken_back` is the reason, if it was."""

    index: int
    question: int
    kind: str
    candidates: list[str]
    chosen: list[str]
    new_vote: bool
    reason: str
    taken_back: str


@dataclass(frozen=True, slots=True)
class CorrectionReport:
    """What was corrected with entry `index`, and `by` whom (an id in hex). The others are as in `tables.Correction`
    and `voting.history.Correction`. For an early close, `before_us` is the deadline.
    """

    index: int
    kind: str
    time_us: int
    by: str
    text: str
    before_us: int
    closes_us: int
    count: int = 0
    on_list: bool = False
    last_us: int = 0


@dataclass(frozen=True, slots=True)
class OtherVerdictReport:
    """With the roll of the opening, the `question` with this number from 0 would have another verdict: see
    `voting.counting.at_opening.OtherVerdict`.
    """

    question: int
    verdict: str
    of: str
    voters: int


@dataclass(frozen=True, slots=True)
class PaperReport:
    """So many paper `ballots` or hands, with so many `votes`, rest on the committee's word. `confirmed`: by a second
    organiser. They `could_change` the outcome of the questions with these numbers, from 0.
    """

    ballots: int
    votes: int | float
    confirmed: bool
    could_change: list[int]


@dataclass(frozen=True, slots=True)
class RejectedStep:
    """A wrong shuffle or wrong shares that the nodes rejected. `author` is a trustee's number, or 0 for the servers."""

    index: int
    kind: str
    author: int
    fault: str


Ending = Literal["concluded", "unopened"]
"""How an election that was never opened came to the status `cancelled`, although its result may stand.

It was `concluded` without a vote, or it is an `unopened` vote of a meeting, of which the log does not say whether it
was unopposed or dropped.
"""


@dataclass(frozen=True, slots=True)
class ElectionReport:
    """Everything about one election.

    `recounted`: it was counted again here, with so many ballots opened `by_seed` and `by_keys`. `disputed`: a node
    found another count than the published one. `attested`, `dissenting`: which nodes found the same, and which did not.
    `unheard`: members that said nothing. `series`: the numbers at every checkpoint where they changed, see
    `series.COLUMNS`; there `valid` and `invalid` come from the published count.

    `way`: how voters signed in. `fingerprint`: of the organiser's key in hex, or empty. `confirmed`: the auditor knows
    it from elsewhere. `codes_added` and `codes_replaced` are those after the opening, and for a meeting's vote also
    those since the meeting began. `codes_unsigned` of the replaced ones have no order of this election's key.

    `proxies_given` are in force; those of a meeting stand on its list. `proxies_used`: credentials of holders.

    In the mix-net, `verified_steps` counts the accepted shuffles and shares whose proofs were checked here.

    `decision`: what each question has come to, derived here from the count, the `rulings` and the further `rounds`.
    `corrected_decision`: what the current seating rules would make of an earlier election, if that differs.
    """

    election: str
    eid: str
    title: str
    status: str
    accounting: AccountingReport
    recounted: bool
    by_seed: int
    by_keys: int
    disputed: bool
    attested: list[int]
    dissenting: list[int]
    unheard: list[int]
    minting: Minting | None
    outcomes: list[Outcome]
    series: Iterable[tuple[int, ...]]
    corrections: Sequence[CorrectionReport] = ()
    way: str = "mail"
    fingerprint: str = ""
    confirmed: bool = False
    codes_added: int = 0
    codes_replaced: int = 0
    proxies_given: int = 0
    proxies_used: int = 0
    codes_unsigned: int = 0
    at_opening: Sequence[OtherVerdictReport] = ()
    paper: PaperReport | None = None
    rejected_steps: Sequence[RejectedStep] = ()
    verified_steps: int = 0
    named: bool = False
    fingerprints: Sequence[str] = ()  # Of the trustees' key, with their names and how many are needed.
    rulings: Sequence[RulingReport] = ()
    decision: Sequence[Decision] | None = None
    unopposed: Sequence[UnopposedResult] = ()
    rounds: Sequence[Sequence[RoundSummary]] = ()
    corrected_decision: Sequence[Decision] | None = None
    result: ResultRecord | None = None  # What the statements are made from. It is not part of the JSON.
    ending: Ending | None = None
    is_repeat_after_restore: bool = False  # This and the following are not part of the JSON.
    is_paused: bool = False
    recoveries: Sequence[int] = ()  # The entries of those at which it was running, unless it is cancelled.


@dataclass(frozen=True, slots=True)
class SittingReport:
    """A later sitting, whose `quorum` is in force from entry `index` on. If that is empty, those present suffice."""

    number: int
    index: int
    quorum: str
    quorum_by: str


@dataclass(frozen=True, slots=True)
class MeetingReport:
    """`state` is planned, running or ended. `votes` names all its elections that were opened, in that order.
    `corrections` are those of its list. Once the code file was declared lost, the `unsigned` votes needed no order.
    """

    meeting: str
    title: str
    state: str
    members: int
    votes: list[str]
    corrections: Sequence[CorrectionReport] = ()
    code_file_lost: bool = False
    unsigned: Sequence[str] = ()
    sittings: Sequence[SittingReport] = ()


@dataclass(frozen=True)
class SkippedElection:
    """An unrelated election that was not checked from entry `index` on, because a newer version wrote that entry."""

    election: str
    index: int


@dataclass(frozen=True)
class Report:
    """The whole report. `findings` are in the order of their entries, and `more` counts those that were not kept, by
    level and name. `level` is the last one that was checked. An extract has `withheld` entries, of which the `unproven`
    ones are older than labels, and may belong to an audited election.
    """

    findings: list[Finding]
    more: dict[str, int]
    recoveries: list[RecoveryReport]
    elections: list[ElectionReport]
    entries: int
    checkpoints: int
    genesis: str
    root: str
    level: Level = Level.COUNT
    meetings: Sequence[MeetingReport] = ()
    skipped: Sequence[SkippedElection] = ()
    forks: Sequence[ForkReport] = ()
    skipped_kinds: Sequence[SkippedKind] = ()
    withheld: int = 0
    unproven: int = 0

    @property
    def passed(self) -> bool:
        return not self.findings and not self.unproven

    @property
    def is_incomplete(self) -> bool:
        """Tells whether all that was shown is right, but nothing proves that it is all."""
        return bool(self.unproven) and not self.findings

    @property
    def first(self) -> Finding | None:
        """The finding to look at first."""
        return next(iter(self.findings), None)

    @property
    def newer(self) -> bool:
        """Whether there is no verdict: the log is whole and right up to something that only a later version reads."""
        is_forged = self.at(Level.CHAIN) or any(finding.name == "CheckpointSignature" for finding in self.findings)
        return self.first is not None and self.first.detail.startswith(NEWER) and not is_forged

    @property
    def is_no_export(self) -> bool:
        """Tells whether the source was something else than a record, so that there is no verdict on any."""
        return not self.entries and self.first is not None and self.first.detail.endswith(NO_EXPORT)

    def at(self, level: Level) -> list[Finding]:
        return [finding for finding in self.findings if finding.level is level]

    def verdict(self, level: Level) -> str:
        """`pass`, `fail`, or `not checked`."""
        if self.newer:
            return "not checked"
        if self.at(level):
            return "fail"
        return "pass" if reaches(self.level, level) and self.entries else "not checked"

    def to_json(self) -> dict[str, Any]:
        """The report as values for JSON, without the series, which may be long: see `show.json_parts`."""
        elections = [asdict(replace(election, series=(), result=None)) for election in self.elections]
        for election in elections:
            del election["series"], election["verified_steps"], election["named"], election["fingerprints"]
            del election["result"], election["is_repeat_after_restore"], election["is_paused"], election["recoveries"]
            election["decision"] = to_builtins(election["decision"])
            for name in ("unopposed", "rounds", "corrected_decision"):
                if any((value := election.pop(name)) or ()):
                    election[name] = to_builtins(value)
            for name in ("rejected_steps", "ending"):
                if not election[name]:
                    del election[name]
        return {
            "passed": self.passed,
            "newer": self.newer,
            "entries": self.entries,
            **({"withheld": self.withheld, "unproven": self.unproven} if self.withheld else {}),
            "checkpoints": self.checkpoints,
            "genesis": self.genesis,
            "root": self.root,
            "level": self.level.value,
            "levels": {level.value: self.verdict(level) for level in LEVELS},
            "first": self.first and asdict(self.first),
            "findings": [asdict(finding) for finding in self.findings],
            "more": self.more,
            "recoveries": [asdict(recovery) for recovery in self.recoveries],
            "elections": elections,
            "meetings": [asdict(meeting) for meeting in self.meetings],
            **({"forks": [asdict(fork) for fork in self.forks]} if self.forks else {}),
            **({"skipped_kinds": [kind._asdict() for kind in self.skipped_kinds]} if self.skipped_kinds else {}),
        } | ({"skipped": [asdict(election) for election in self.skipped]} if self.skipped else {})


class Findings:
    """Collects findings up to the level `stop`, and a limited number of each name."""

    def __init__(self, stop: Level = Level.COUNT) -> None:
        self._stop = stop
        self._kept: list[Finding] = []
        self.seen: Counter[str] = Counter()
        self.leaders: list[tuple[int, int]] = []
        """(first entry, node) of each term."""

    def add(self, name: str, index: int, detail: str) -> None:
        if reaches(self._stop, FINDINGS[name]):
            self.seen[name] += 1
            if self.seen[name] <= KEPT_OF_A_NAME:
                self._kept.append(Finding(FINDINGS[name], name, index, detail))

    def report(self, index: int, flaw: Flaw) -> None:
        self.add(flaw.name, index, flaw.detail)

    @property
    def damaged(self) -> bool:
        """Whether entries are missing or changed. Then the rest must not be used to accuse anybody."""
        return any(FINDINGS[name] in (Level.STRUCTURE, Level.CHAIN) for name in self.seen)

    def sorted(self) -> list[Finding]:
        """Sorted by entry, then by level. No node is named for what this version cannot read."""
        found = [
            finding if finding.detail.startswith(NEWER) else replace(finding, led_by=self.leader(finding.index))
            for finding in self._kept
        ]
        return sorted(found, key=lambda finding: (finding.index, LEVELS.index(finding.level)))

    def leader(self, index: int) -> int:
        """The node that appended this entry. 0 if the log does not say."""
        term = bisect_right(self.leaders, index, key=itemgetter(0))
        return self.leaders[term - 1][1] if term else 0

    def more(self) -> dict[str, int]:
        surplus = {name: count - KEPT_OF_A_NAME for name, count in self.seen.items()}
        return {f"{FINDINGS[name].value}.{name}": count for name, count in surplus.items() if count > 0}
