"""What a ballot scheme does. A scheme is the way from a voter's choice to a plain ballot.

Each scheme is a folder in `schemes/`, and an election's definition names the one that it uses. Its `voting` has:

- **Its part of the definition**, such as keys: a subclass of `Definition`.
- **Its own topics in the rule book**, which check a ballot and a trustee's part. Their events name the scheme in
  `Event.scheme`, and are void in an election of any other. Its `scheme.py` imports them all.
- **Its own tables**, in `tables.py`, and its findings and refusals, in `../problems.py`.
- **No list of who has voted.** It uses the common one, through `election/online_voting.py`.
- **The way from the close to plain ballots.** Its events lead from `closed` to `published`. From there on, every node
  and every auditor must be able to derive the same `tally.OpenedBallot`s.

Counting these, attesting the count, the result and its verdicts are the same for all schemes. The class below has the
questions that the common topics ask of a scheme. See "Add a ballot scheme" in docs/develop/contributing.md.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterable
from functools import cache
from importlib import import_module
from types import ModuleType
from typing import TYPE_CHECKING, Any, Literal, Protocol, get_args

from msgspec import UNSET, UnsetType

from .uncast_ballot import BadTest, CheckedTest

if TYPE_CHECKING:
    from ..ledger.format.entry import Entry
    from ..ledger.format.receipt import Receipt
    from . import tables as t
    from .definitions.definition import CommonDefinition, Definition
    from .definitions.epochs import Epochs
    from .state import Change, Place, View

SchemeName = Literal["blind", "mixnet", "open"]
"""Each is also the name of a folder in `schemes/`."""
SCHEME_NAMES: tuple[SchemeName, ...] = get_args(SchemeName)
DEFAULT_SCHEME: SchemeName = "blind"
"""Drafts, definitions and tables leave this one out."""
TRUSTEE_SCHEME: SchemeName = "mixnet"
"""A draft gets this one with its first trustee. Under the default one, trustees hide no vote from the operator."""


class SchemeError(Exception):
    """What somebody sent does not fit the scheme. The API refuses it under this `name`."""

    name: str


class DraftSettings(Protocol):
    """What a scheme reads of a draft."""

    @property
    def claims_s(self) -> int: ...
    @property
    def epochs(self) -> Epochs | UnsetType: ...


class GivingUp(Protocol):
    """What a scheme reads of `ElectionGivenUp`."""

    @property
    def election(self) -> bytes: ...
    @property
    def eid(self) -> bytes: ...
    @property
    def missing(self) -> list[tuple[int, bytes]]: ...
    @property
    def reason(self) -> str: ...


class Scheme[D: "Definition"](ABC):
    """The `require_` methods raise `Violation`. A scheme names the rows that they read with `also_reads`."""

    definition: type[D]
    cast_kind: str
    """The kind of the entry that records a ballot."""
    reserving_kinds: tuple[str, ...] = ()
    """Those of the entries that each voter causes before it."""
    claim_kinds: tuple[str, ...] = ()
    """Those of the entries that anybody may read without a login, so that their authors stay unrecognised."""
    is_named = False
    """Whether the committee and the members see who voted how."""
    has_ballot_tests = False
    """Whether a ballot has a fingerprint, and a voter can test it instead of casting it."""
    trustee_key_bytes = 0
    """The length of a trustee's public key, by which a draft's keys are told apart. 0 if the scheme has no trustees."""
    opening_has_key = False
    """Whether the private part of the opening has a key to the ballots, which is erased after the count."""
    enrols_in_each_election = True
    """False if trustees may use a key that they made for a meeting or a first round. `require_keys` then checks all."""

    # -- the definition

    @abstractmethod
    def example(self, draft: DraftSettings, common: CommonDefinition) -> D:
        """A definition with made-up keys, by which a draft is checked before it has any. Raises DefinitionError."""

    @abstractmethod
    def check_definition(self, definition: D) -> None:
        """Raises DefinitionError if the scheme's own fields are not acceptable."""

    # -- the keys for an opening

    def key_rows(self, definition: D) -> list[Place]:
        """The rows that the next two methods read."""
        return []

    def refuse_used_keys(self, view: View, definition: D) -> None:
        """Only the leader asks, so this may read the nodes' own tables. Raises `Denied`."""

    @abstractmethod
    def require_keys(self, view: View, election: t.Election, definition: D) -> None:
        """The definition has the keys of exactly those who are to hold them."""

    def require_threshold(self, definition: D, asked: int) -> None:
        """It takes as many trustees to open the ballots as the draft `asked` for; 0 means more than half."""

    def opened(self, election: bytes, definition: D, entry: Entry) -> Iterable[Change]:
        """What the opening changes in the scheme's own tables."""
        return ()

    # -- a voter's receipt

    @abstractmethod
    def records_ballot(self, receipt: Receipt, ballot: bytes) -> bool:
        """Whether the receipt's entry, which is of `cast_kind`, commits to this ballot. Raises ValueError."""

    def ballot_fingerprint(self, eid: bytes, ballot: bytes) -> str | None:
        """Returns the fingerprint that the voter was shown before casting, if the scheme `has_ballot_tests`."""
        return None

    def check_test(self, election: bytes, definition: bytes, text: str) -> CheckedTest:
        """Seals the ballot of a test again, with the key that follows from the definition. Raises BadTest."""
        raise BadTest("NoTests", "this election's ballots cannot be tested: only those of the mix-net can")

    # -- after a restore

    def obstacle_to_pause(self, definition: D) -> str:
        """Returns why such an election cannot go on after a restore, or an empty text if it can."""
        return ""

    # -- after the close

    def claims_until(self, definition: D, closed_us: int) -> int | UnsetType:
        """Until when voters can claim that they began to vote and cast no ballot, if the scheme has such a deadline."""
        return UNSET

    @abstractmethod
    def require_erasable(self, view: View, election: t.Election) -> None:
        """The count no longer needs the election's private parts. See `erasing.require_counted` for the usual rule."""

    def require_countable(self, view: View, election: t.Election) -> None:
        """A result may be published. The election is in the state `published` already."""

    @abstractmethod
    def require_uncountable(self, view: View, event: GivingUp, now_us: int) -> None:
        """The ballots cannot be opened, so giving the election up hides no result."""


def import_from_scheme(name: str, module: str) -> ModuleType:
    """Raises LookupError. A scheme is imported on demand, because it builds on the modules that ask for it."""
    if name not in SCHEME_NAMES:
        raise LookupError(f"the ballot scheme {name!r} is not known")
    return import_module(f"..schemes.{name}.{module}", __package__)


def import_from_schemes(module: str) -> None:
    """Imports this module of every scheme, so that it adds its part to a common table."""
    for name in SCHEME_NAMES:
        import_from_scheme(name, f"voting.{module}")


def scheme_part(name: str, layer: str) -> Any:
    """The `SCHEME` with which a scheme serves a layer. It is in the module `layer`, or in that package's `scheme`."""
    module = import_from_scheme(name, layer)
    return (import_from_scheme(name, f"{layer}.scheme") if hasattr(module, "__path__") else module).SCHEME


@cache
def scheme_named(name: str) -> Scheme[Any]:
    """Raises LookupError."""
    scheme: Scheme[Any] = scheme_part(name, "voting")
    return scheme


def schemes() -> dict[SchemeName, Scheme[Any]]:
    """All of them. Importing a scheme writes its topics into the rule book."""
    return {name: scheme_named(name) for name in SCHEME_NAMES}


def schemes_with_trustees() -> dict[SchemeName, Scheme[Any]]:
    return {name: scheme for name, scheme in schemes().items() if scheme.trustee_key_bytes}


def scheme_casting(kind: str) -> SchemeName | None:
    """The scheme whose ballots are recorded in entries of this kind. A receipt comes without its definition."""
    return next((name for name in SCHEME_NAMES if scheme_named(name).cast_kind == kind), None)


def has_trustees(scheme: str | UnsetType) -> bool:
    return bool(scheme_named(scheme or DEFAULT_SCHEME).trustee_key_bytes)


def is_named_vote(scheme: str | UnsetType | None) -> bool:
    """For the scheme of a draft, a definition or an answer of the API, which may be one of a later version."""
    name = scheme or DEFAULT_SCHEME
    return name in SCHEME_NAMES and scheme_named(name).is_named


def named_scheme() -> SchemeName:
    """The one that a vote gets if it is to be named, and no scheme is given."""
    return next(name for name in SCHEME_NAMES if is_named_vote(name))


@cache
def vote_kinds() -> frozenset[str]:
    """The kinds of all entries with which voters vote, in any scheme."""
    return frozenset(kind for scheme in schemes().values() for kind in (*scheme.reserving_kinds, scheme.cast_kind))
