"""The roll. A draft's changes freely. That of a running election changes only if its definition takes late voters."""

from collections.abc import Collection, Iterable, Set
from contextlib import suppress
from decimal import Decimal
from typing import Annotated, Any

import msgspec
from msgspec import UNSET, UnsetType
from msgspec.structs import replace

from ...ledger.format.entry import Entry
from ...ledger.format.frame import FrameError
from .. import orders
from .. import tables as t
from ..franchise import Franchise, normal_group, why_not_addable
from ..life_cycle import DRAFT, IN_DRAFT, RUNNING, Status, When
from ..merging import class_for
from ..roll_leaf import voter_in
from ..scheme import is_named_vote
from ..state import Place, Plus, View, put
from ..weight import joined, normal_weight, split
from .addresses import ListedAddress, PrivateAddresses, addresses_stored
from .book import (
    Changes,
    Decided,
    Denied,
    Happening,
    Violation,
    change,
    decision,
    definition_of,
    election_of,
    enforce,
    happens,
    objection,
    organised_by,
    require_draft_version,
    rule,
)
from .lookalikes import Matches as Matches
from .lookalikes import needs_answer
from .messages import (
    Cause,
    Command,
    Count,
    Decimals,
    Event,
    Id,
    Name,
    Number,
    OrderBytes,
    OrderedEvent,
    Text,
    Weight,
    WeightOrZero,
)
from .participation import has_voted
from .topic import Topic

TOPIC = Topic(
    findings={"ballots": "VoterChangedWrongly VoterTwiceOnRoll NoRegistrar"},
    refusals={
        "NewWeight": (409, "No voter had this weight when the election was opened"),
        "RollTooLarge": (409, "There would be too many voters on the roll"),
        "AlreadyIssued": (409, "The voter has already voted, or begun to"),
    },
)

MOST_VOTERS = 1_000_000
"""The worker that opens the election needs 60 bytes of memory for each voter, and more for a group or a key."""
MOST_MEMBERS = 10_000
"""Of a meeting. Every node reads all of them at each opening."""
KEY_BYTES = 32


def weight_of(view: View, election: bytes, voter: bytes) -> int:
    """Without its point. 0 if the voter is not on the roll."""
    row = view.get(t.Voter, election, voter)
    return (row.weight or 0) if row else 0


def roll_version(view: View, election: bytes) -> int:
    """The entry that changed the roll last. 0 if none has."""
    row = view.get(t.RollVersion, election)
    return row.at if row else 0


def franchise_of(voter: t.Voter | None) -> Franchise:
    """Its weight is 0 if the voter is not on the roll."""
    return Franchise(joined(voter.weight or 0, voter.decimals), voter.group) if voter else Franchise(0)


def listed_franchise_of(voter: t.Voter) -> Franchise:
    """What the organiser's list has, whatever class the opening merged that into."""
    if voter.weight and voter.listed_weight:
        return Franchise(joined(voter.listed_weight, voter.listed_decimals or 0), voter.listed_group or "")
    return franchise_of(voter)


ListedClass = tuple[tuple[Weight, Decimals], Name]


def as_listed(franchise: Franchise) -> ListedClass:
    return split(franchise.weight), franchise.group


def listed_columns(listed: ListedClass | UnsetType) -> dict[str, Any]:
    (weight, decimals), group = listed or ((None, None), None)
    return {"listed_weight": weight, "listed_decimals": decimals, "listed_group": group}


def late_class(election: t.Election, listed: Franchise) -> Franchise:
    """The class of a voter who comes onto this roll now. An order signs that one, and not the listed one."""
    if election.status not in RUNNING or not listed.weight:
        return listed
    definition = definition_of(election.definition)
    if is_named_vote(definition.scheme):
        return listed
    return class_for(definition.questions, definition.franchises(), listed)


# -- adding and changing voters


class NewVoter(msgspec.Struct, frozen=True, forbid_unknown_fields=True, array_like=True, omit_defaults=True):
    """`voter` is an id only for this election. `salt` (32 bytes) hides the address in the roll's leaf.

    `weight`, `group` and `key`, the Ed25519 key of a voting code, become public. A voter without address, number and
    name has no `Tags`, and nothing private is kept.
    """

    voter: bytes
    tag: bytes
    address: str
    salt: bytes
    weight: Weight | Decimal
    number: Text = ""
    name: Text = ""
    group: Name = ""
    key: bytes = b""
    mailbox: bytes = b""
    number_tag: bytes = b""

    @property
    def franchise(self) -> Franchise:
        return Franchise(self.weight, self.group)

    @property
    def private(self) -> ListedAddress:
        named = self.number, self.name, self.mailbox, self.number_tag
        return ListedAddress(self.voter, self.tag, self.address, self.salt, *named)

    def __post_init__(self) -> None:
        _check_franchise(self.weight, self.group)
        _check_key(self.key)


def _check_franchise(weight: int | Decimal, group: str) -> None:
    """Raises ValueError for what would keep the election from being opened."""
    if isinstance(weight, Decimal):
        normal_weight(weight)
    if group and group != normal_group(group):
        raise ValueError("the name of a group is not in its normal form")


def _check_key(key: bytes) -> None:
    if len(key) not in (0, KEY_BYTES):
        raise ValueError(f"a voter's key has {KEY_BYTES} bytes")


def _check_decimals(weight: int, decimals: int) -> None:
    if decimals and weight % 10 == 0:
        raise ValueError("the last decimal of a weight is 0")


class AddVoters(Command, frozen=True):
    command: bytes
    election: bytes
    organiser: bytes
    voters: list[NewVoter]
    order: OrderBytes | None = None
    matches: dict[bytes, Matches] = msgspec.field(default_factory=dict)
    draft_version: int | None = None  # It allows names on the servers.
    key_holders: list[Id] | None = None  # See `require_free_keys`.
    distinct: list[Id] | None = None  # They are other persons than those whom they resemble.

    @property
    def is_copy(self) -> bool:
        """The voters come from another roll, where every doubt about them was answered."""
        return self.draft_version is None and self.order is None


@TOPIC.event(Cause.ORGANISER, When({DRAFT, *RUNNING}, "ChangedAfterFreeze", "NotADraft"), correction=None, since=1)
class VotersAdded(OrderedEvent, frozen=True, kw_only=True):
    """The last three have one item for each voter, and are left out if no voter needs them. The private part has the
    `PrivateAddresses`.
    """

    election: Id
    voters: list[tuple[Id, Weight]]
    decimals: list[Decimals] | UnsetType = UNSET
    groups: list[Name] | UnsetType = UNSET
    keys: list[bytes] | UnsetType = UNSET
    listed: list[ListedClass] | UnsetType = UNSET  # See `merging.py`.

    def __post_init__(self) -> None:
        if any(len(items) != len(self.voters) for items in self.columns().values()):
            raise ValueError("a list has not one item for each voter")
        for key in self.keys or ():
            _check_key(key)
        for (_, weight), decimals in zip(self.voters, self.decimals or (), strict=False):
            _check_decimals(weight, decimals)

    def columns(self) -> dict[str, list[Any]]:
        """Those of the three lists that are there, by the columns of `t.Voter`."""
        lists: dict[str, list[Any] | UnsetType] = {"decimals": self.decimals, "group": self.groups, "key": self.keys}
        return {column: items for column, items in lists.items() if items is not UNSET}

    def rows(self) -> list[t.Voter]:
        columns = self.columns().items()
        return [
            t.Voter(self.election, voter, weight, **{column: items[place] for column, items in columns})
            for place, (voter, weight) in enumerate(self.voters)
        ]

    @classmethod
    def of(cls, command: bytes, election: bytes, added: list[NewVoter]) -> VotersAdded:
        weights = [split(new.weight) for new in added]
        decimals, groups, keys = [one for _, one in weights], [new.group for new in added], [new.key for new in added]
        return cls(
            command=command,
            election=election,
            voters=[(new.voter, digits) for new, (digits, _) in zip(added, weights, strict=True)],
            decimals=decimals if any(decimals) else UNSET,
            groups=groups if any(groups) else UNSET,
            keys=keys if any(keys) else UNSET,
        )

    def act(self, view: View) -> orders.Act:
        return orders.adding(map(_as_added, self.rows()))


class ChangeVoter(Command, frozen=True):
    """Takes a voter off the roll (`weight` 0), puts one back, or changes weight and group. `eid` is empty in a draft.
    Without `group` that stays as it is.
    """

    command: bytes
    election: bytes
    organiser: bytes
    voter: bytes
    weight: WeightOrZero | Decimal
    eid: bytes = b""
    group: Name | None = None
    order: OrderBytes | None = None

    def __post_init__(self) -> None:
        _check_franchise(self.weight, self.group or "")


@TOPIC.event(Cause.ORGANISER, When({DRAFT, *RUNNING}, "ChangedAfterFreeze", "NotADraft"), correction=None, since=2)
class VoterChanged(OrderedEvent, frozen=True, kw_only=True):
    """`step` is how the number of voters changes. `decimals` and `group` are left out if they stay as they are."""

    election: Id
    voter: Id
    weight: WeightOrZero
    step: Annotated[int, msgspec.Meta(ge=-1, le=1)]
    decimals: Decimals | UnsetType = UNSET
    group: Name | UnsetType = UNSET
    listed: ListedClass | UnsetType = UNSET  # See `merging.py`.

    def act(self, view: View) -> orders.Act:
        """Putting a voter back is adding that voter, so that the signer need not know who was on the roll before."""
        before = view.get(t.Voter, self.election, self.voter)
        if before is None or not self.weight:
            return orders.removing(self.voter)
        decimals = before.decimals if self.decimals is UNSET else self.decimals
        group = before.group if self.group is UNSET else self.group
        return orders.adding([(self.voter, joined(self.weight, decimals), group, before.key)])


def _as_added(voter: t.Voter) -> orders.LateVoter:
    return voter.voter, joined(voter.weight or 0, voter.decimals), voter.group, voter.key


def require_free_keys(
    view: View, election: bytes, keys: Iterable[tuple[bytes, bytes]], holders: Collection[bytes] | None
) -> None:
    """No two voters on a roll have the same code. `keys` has (voter, key).

    In a draft a key may move to another voter, so this depends on the row of the voter who got it last. Rows are loaded
    before the decision, so the command names these `holders`. If it is somebody else by now, another request has just
    taken the key. Nothing is checked without `holders`, as for the copy of a roll.
    """
    if holders is None:
        return
    for voter, key in keys:
        last = view.get(t.CodeKey, election, key)
        if last and last.voter != voter and (last.voter not in holders or has_key(view, election, last.voter, key)):
            raise Denied("KeyReused", "a code's key is that of another voter on this roll")


def has_key(view: View, election: bytes, voter: bytes, key: bytes) -> bool:
    row = view.get(t.Voter, election, voter)
    return bool(row and row.weight and row.key == key)


def _addition_rows(cmd: AddVoters) -> list[Place]:
    tags = [t.VoterTag.place(cmd.election, new.tag) for new in cmd.voters]
    keys = [t.CodeKey.place(cmd.election, new.key) for new in cmd.voters if new.key]
    voters = [*(new.voter for new in cmd.voters), *(cmd.key_holders or ())]
    return tags + keys + [t.Voter.place(cmd.election, voter) for voter in voters]


@decision(_addition_rows)
def add_voters(view: View, cmd: AddVoters, now_us: int, leaving: int = 0) -> list[Happening]:
    """Leaves out whoever is on the roll already, in whatever spelling, or listed twice, or in doubt.

    `leaving` is the number of voters whom the same request takes off the roll.
    """
    election = organised_by(view, cmd.election, cmd.organiser)
    require_draft_version(election, cmd.draft_version)
    added: list[NewVoter] = []
    seen: set[bytes] = set()

    def is_listed(voter: bytes) -> bool:
        return voter in seen or bool(weight_of(view, cmd.election, voter))

    for new in cmd.voters:
        if found := cmd.matches.get(new.voter):
            is_answered = cmd.is_copy or new.voter in (cmd.distinct or ())
            if any(map(is_listed, found.same | found.corrected)):
                continue
            if not is_answered and needs_answer(view, cmd.election, found, is_listed):
                continue
        is_known = view.get(t.VoterTag, cmd.election, new.tag) or view.get(t.Voter, cmd.election, new.voter)
        if not is_known and seen.isdisjoint((new.tag, new.voter)):
            seen.update(filter(None, (new.tag, new.voter)))
            added.append(new)
    event = replace(VotersAdded.of(cmd.command, cmd.election, added), order=cmd.order or UNSET)
    if election.status is Status.DRAFT and election.roll_size + len(cmd.voters) > MOST_VOTERS:
        raise Denied("RollTooLarge", f"an election opens with at most {MOST_VOTERS} voters")
    if election.meeting == cmd.election and len(added) - leaving > max(0, MOST_MEMBERS - election.roll_size):
        raise Denied("RollTooLarge", f"a meeting has at most {MOST_MEMBERS} members")
    if election.status in RUNNING:
        classes = {listed: late_class(election, listed) for listed in {new.franchise for new in cmd.voters}}
        if any(classes[new.franchise] != new.franchise for new in added):
            merged = [replace(new, **classes[new.franchise]._asdict()) for new in added]
            listed = [as_listed(new.franchise) for new in added]
            event = replace(VotersAdded.of(cmd.command, cmd.election, merged), listed=listed, order=event.order)
        enforce(view, event, now_us)
        _require_able_to_vote(election, set(classes.values()), now_us)
    require_free_keys(view, cmd.election, ((new.voter, new.key) for new in added if new.key), cmd.key_holders)
    return happens(event, PrivateAddresses([new.private for new in added if new.tag]))


def _change_rows(cmd: ChangeVoter) -> list[Place]:
    return [
        *(row.place(cmd.election, cmd.voter) for row in (t.Voter, t.Proxy)),
        t.Participation.place(cmd.eid, cmd.voter),
    ]


@decision(_change_rows)
def change_voter(view: View, cmd: ChangeVoter, now_us: int) -> list[Happening]:
    election = organised_by(view, cmd.election, cmd.organiser)
    before = view.get(t.Voter, cmd.election, cmd.voter) or t.Voter(cmd.election, cmd.voter)
    listed = Franchise(cmd.weight, before.group if cmd.group is None else cmd.group)
    after = late_class(election, listed)
    weight, decimals = split(after.weight)
    event = VoterChanged(
        command=cmd.command,
        election=cmd.election,
        voter=cmd.voter,
        weight=weight,
        step=bool(weight) - bool(before.weight),
        decimals=UNSET if decimals == before.decimals else decimals,
        group=UNSET if after.group == before.group else after.group,
        listed=UNSET if after == listed else as_listed(listed),
        order=cmd.order or UNSET,
    )
    if election.status in RUNNING:
        enforce(view, event, now_us)
        _require_able_to_vote(election, {after} if weight else set(), now_us)
        if cmd.eid != election.eid:
            raise Denied("WrongElection", "the request names another election")
    return happens(event)


def _require_able_to_vote(election: t.Election, franchises: Set[Franchise], now_us: int) -> None:
    """A late voter needs time, and one of the weight classes that were fixed at the opening."""
    if election.is_past_closing_time(now_us):
        raise Denied("ElectionClosed", "the election is closed")
    if reason := why_not_addable(franchises, definition_of(election.definition).franchises()):
        raise Denied("NewWeight", reason)


@rule()
def late_voters_are_in_the_definition(view: View, event: VotersAdded | VoterChanged, now_us: int) -> None:
    election = election_of(view, event.election)
    if election.status in RUNNING and definition_of(election.definition).late_voters is not True:
        detail = f"the election is {election.status}, and takes no new voters"
        raise Violation("ChangedAfterFreeze", detail, refusal="NotADraft")


@rule(lambda event: [t.Voter.place(event.election, voter) for voter, _ in event.voters])
def added_voters_are_new(view: View, event: VotersAdded, now_us: int) -> None:
    """With a wrong number of voters the election could never open."""
    new = {voter for voter, _ in event.voters if view.get(t.Voter, event.election, voter) is None}
    if len(new) < len(event.voters):
        raise Violation("VoterTwiceOnRoll", "a voter is added a second time")


@rule(lambda event: [t.Voter.place(event.election, event.voter)])
def weights_change_only_in_a_draft(view: View, event: VoterChanged, now_us: int) -> None:
    voter = view.get(t.Voter, event.election, event.voter)
    if voter is None:
        raise Violation("VoterChangedWrongly", "there is no such voter on the roll", refusal="NotOnRoll")
    if event.step != bool(event.weight) - bool(voter.weight):
        raise Violation("VoterChangedWrongly", "the number of voters does not change like this")
    if event.weight % 10 == 0 and (voter.decimals if event.decimals is UNSET else event.decimals):
        raise Violation("VoterChangedWrongly", "the last decimal of the weight is 0")
    if event.weight and voter.weight and election_of(view, event.election).status is not Status.DRAFT:
        detail = "weights are fixed once an election is opened, and so are groups"
        raise Violation("VoterChangedWrongly", detail, refusal="NotADraft")


@objection
def who_began_to_vote_stays(view: View, event: VoterChanged, now_us: int) -> None:
    eid = election_of(view, event.election).eid
    if eid and has_voted(view, eid, event.voter):
        detail = "the voter has begun to vote, and so cannot be removed"
        raise Violation("VoterChangedWrongly", detail, refusal="AlreadyIssued")


@change
def voters_added(event: VotersAdded, entry: Entry) -> Changes:
    columns = event.columns().items()
    for place, (voter, weight) in enumerate(event.voters):
        more = {column: items[place] for column, items in columns}
        if event.listed and place < len(event.listed):
            more |= listed_columns(event.listed[place])
        yield put(t.Voter, event.election, voter, weight=weight, added_at=entry.index, **more)
    yield put(t.Election, event.election, roll_listed=None, roll_size=Plus(len(event.voters)))
    yield from addresses_stored(entry, event.election)


@change
def voter_changed(event: VoterChanged, entry: Entry) -> Changes:
    voter = put(t.Voter, event.election, event.voter, weight=event.weight or None)
    if event.decimals is not UNSET:
        voter |= put(t.Voter, event.election, event.voter, decimals=event.decimals)
    if event.group is not UNSET:
        voter |= put(t.Voter, event.election, event.voter, group=event.group)
    if event.weight:
        voter |= put(t.Voter, event.election, event.voter, **listed_columns(event.listed))
    yield voter
    yield put(t.Election, event.election, roll_listed=None, roll_size=Plus(event.step))


# -- listing the leaves of a large roll, right before the opening


class ListRoll(Command, frozen=True):
    command: bytes
    election: bytes
    organiser: bytes
    first: Number
    leaves: list[bytes]
    peaks: bytes = b""


@TOPIC.event(Cause.NODE, IN_DRAFT, correction=None, since=2)
class RollListed(Event, frozen=True, kw_only=True):
    """A part of the leaves, from number `first` on. 0 begins again. With `peaks`, those of the tree up to here, the
    nodes check it: see `listing.py`.
    """

    election: Id
    first: Count
    leaves: list[bytes]
    peaks: bytes | UnsetType = UNSET


def leaf_rows(said: Any) -> list[Place]:
    """The voters whose leaves are to be checked."""
    voters = []
    for leaf in said.leaves if said.peaks else ():
        with suppress(FrameError):
            voters.append(t.Voter.place(said.election, voter_in(leaf)))
    return voters


@decision(leaf_rows)
def list_roll(view: View, cmd: ListRoll, now_us: int) -> Decided:
    election = organised_by(view, cmd.election, cmd.organiser)
    event = RollListed(
        command=cmd.command, election=cmd.election, first=cmd.first, leaves=cmd.leaves, peaks=cmd.peaks or UNSET
    )
    enforce(view, event, now_us)
    if cmd.first and cmd.first != election.roll_listed:
        raise Denied("RollChanged", "the roll was changed meanwhile: look at it, and open the election again")
    return happens(event)


@change
def roll_listed(event: RollListed, entry: Entry) -> Changes:
    yield put(t.Election, event.election, roll_listed=event.first + len(event.leaves), roll_peaks=event.peaks or None)
