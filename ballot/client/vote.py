"""What a voter checks before and after voting: the election's definition, and the receipt. No input or output."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from decimal import Decimal
from functools import cached_property
from typing import Any

from ..ledger.format import receipt as receipts
from ..ledger.format.base64url import unb64
from ..ledger.format.entry import Entry, encode_map, parse
from ..voting import orders
from ..voting.definitions.definition import Definition, decode_definition, election_id
from ..voting.franchise import Franchise
from ..voting.labels import label_of
from ..voting.scheme import is_named_vote, scheme_named
from .scheme import SchemeVoting, voting_named
from .trust import Trust, Untrusted, doubting


@dataclass(frozen=True)
class TrustedElection:
    """An election that was verified against the log. `id` is the 16-byte id of its draft, `eid` the hash of its
    definition.

    `weight` and `group` are those of our ballot, as the node says. A lie would be noticed: the vote is refused, or
    the audit reports that it does not fit the public roll.
    """

    id: bytes
    eid: bytes
    definition: Definition
    weight: float | None = None
    started_us: int = 0  # When voting began, if that was before its time.
    moved_to_us: int = 0  # The deadline, if it was moved.
    notice: str = ""
    group: str = ""
    alike: int | None = field(default=None, compare=False)  # So many have our weight and group, as a node says.
    withdrawn: frozenset[tuple[int, str]] = frozenset()  # Each candidate's question and name.
    voter: bytes = field(default=b"", compare=False)  # Whose ballot it is, as a node says, if that is clear.
    holder: bytes = field(default=b"", compare=False)  # Our own id, if we cast it as a proxy.
    is_resumed: bool = False  # It went on after a restore.

    @property
    def voting(self) -> SchemeVoting:
        """A voter's steps in its ballot scheme."""
        return voting_named(self.definition.scheme)

    @property
    def casts_signed_in(self) -> bool:
        """Whether the server gets the ballot together with the login."""
        return self.voting.casts_signed_in or self.is_resumed

    @property
    def is_named(self) -> bool:
        """Then the committee and the members will see this vote. Tell the voter first."""
        return is_named_vote(self.definition.scheme)

    @property
    def has_ballot_tests(self) -> bool:
        """Whether its ballots have fingerprints, and can be tested."""
        return scheme_named(self.definition.scheme).has_ballot_tests

    def fingerprint_of(self, ballot: bytes) -> str | None:
        """Returns the ballot's fingerprint, if the scheme has one."""
        return scheme_named(self.definition.scheme).ballot_fingerprint(self.eid, ballot)

    @property
    def closes_us(self) -> int:
        """The deadline that is in force. 0 if the election is closed by hand."""
        return self.definition.closes_us and max(self.definition.closes_us, self.moved_to_us)

    def takes_ballots_at(self, time_us: int) -> bool:
        opens_us = min(self.definition.opens_us, self.started_us or self.definition.opens_us)
        return opens_us <= time_us and not 0 < self.closes_us <= time_us

    def is_ordered(self, act: orders.Act, entry: Entry, field: str = "order") -> bool:
        """Tells whether this field of the entry has the organiser's order for the act."""
        order, key = entry.fields.get(field), bytes.fromhex(self.definition.organiser_key or "")
        if not isinstance(order, bytes) or len(order) != orders.ORDER_BYTES:
            return False
        return orders.read_order(order).is_signed(key, self.id, act)

    @property
    def franchise(self) -> Franchise:
        """Raises Untrusted if the election has no such weight class."""
        known, ours = self._franchises, Franchise(Decimal(str(self.weight or 0)), self.group)
        if len(known) > 1 and ours not in known:
            raise Untrusted("the election has no registrar key for our weight")
        return known[known.index(ours) if len(known) > 1 else 0]

    @cached_property
    def _franchises(self) -> list[Franchise]:
        return self.definition.franchises()


def believe(trust: Trust, election: bytes, fields: Mapping[str, Any], entry: Entry) -> TrustedElection:
    """Checks that the definition which a node showed in `fields` is the one in the log, and returns the election.

    `entry` is proven to be in the log (`Trust.entry`). A node could show one voter other keys, and then
    recognise that voter's ballot. Raises Untrusted.
    """
    with doubting("the election shown does not parse"):
        data, eid = unb64(fields["definition"]), unb64(fields["eid"])
    if election_id(data) != eid:
        raise Untrusted("the election id is not the hash of the definition shown")
    shown = (entry.kind, entry.fields.get("election"), entry.fields.get("eid"), entry.fields.get("definition"))
    if shown != ("ElectionOpened", election, eid, data):
        raise Untrusted("the definition shown is not the one in the log")
    with doubting("its definition"):
        definition = decode_definition(data)
    if (definition.origin, definition.genesis) != (trust.origin, trust.genesis_hash.hex()):
        raise Untrusted("the election belongs to another log")
    with doubting("the election's key"):
        voting_named(definition.scheme).check_keys(election, data)
    group, alike = fields.get("group") or "", fields.get("alike")
    return TrustedElection(election, eid, definition, fields.get("weight"), group=group, alike=alike)


def for_member(election: TrustedElection, fields: Mapping[str, Any], member: str) -> TrustedElection:
    """The election with the id of this `member`, or else of the login's own member, if it has only one."""
    with doubting("the voters shown do not parse"):
        voters = fields.get("voters") or []
        own = [unb64(one["holder"]) for one in voters if one["id"] == member and one.get("holder")]
        own += [unb64(one["id"]) for one in voters if not one.get("as_proxy")]
        is_proxy = any(one["id"] == member and one.get("as_proxy") for one in voters)
        voter = unb64(member) if member else own[0] if len(own) == 1 else b""
    return replace(election, voter=voter, holder=own[0] if is_proxy and own else b"")


def check_recorded_for(election: TrustedElection, receipt: bytes) -> None:
    """Raises Untrusted unless the entry in a verified receipt names this election, in its time. Others are void."""
    if not election.takes_ballots_at(recorded_us(election, receipt)):
        raise Untrusted("the ballot is recorded outside the time of the election")


def recorded_us(election: TrustedElection, receipt: bytes) -> int:
    """The time in a verified receipt. Raises Untrusted if it is for another election."""
    with doubting("the ballot is recorded for another election"):
        named, parsed = {"election": election.id, "eid": election.eid}, receipts.parse(receipt)
        entry = parse(parsed.header, parsed.public or encode_map(named))
        if any(entry.fields[name] != value for name, value in named.items()):
            raise ValueError("its entry names another one")
        if entry.labels not in (b"", label_of(election.id)):
            raise ValueError("its entry has the label of another one")
        return entry.time_us
