"""Basic queries about elections, users and the position of this node's tables in the log, in plain SQL.

To say how new an answer is, call `applied` after all other queries: nothing that was read is newer.
"""

from collections.abc import Sequence
from dataclasses import Field, dataclass, fields, replace
from typing import Any

import msgspec
from psycopg import sql

from ...ledger.clock import system_time_us
from ...ledger.format.entry import decode_map
from ...ledger.format.members import CONF_KINDS, NodeRecord, membership_of
from ...ledger.raft.quorum import majority
from ...voting.drafts.draft import Audience, ElectionDraft
from ...voting.election.committee import Seat
from ...voting.election.count_gate import WaitReason, count_waits_for, starts_by_itself
from ...voting.election.interruptions import AfterRestore
from ...voting.life_cycle import UNCOUNTED, Status
from ...voting.scheme import DEFAULT_SCHEME, import_from_scheme, schemes, schemes_with_trustees
from ...voting.tables import Election, ids_in
from ..db.rows import Connection, column, fetch, first, select
from ..roll.electors import OF_LOGIN, TAG
from .committee import ROLES, SEATED
from .interruptions import AFTER_RESTORE


@dataclass(frozen=True, slots=True)
class AccountRow:
    """A row of `accounts`. The private parts of the entries that it names have the address and the secrets."""

    tag: bytes
    user_id: bytes
    address_at: int
    password_at: int
    second_step_at: int
    recovery_codes_at: int
    used_recovery_codes: int


@dataclass(frozen=True, slots=True)
class ElectionRow:
    """A row of `elections`. Empty counters are 0 here.

    `draft` is None before the opening. It is in the private part of entry `draft_at` then.
    """

    election: bytes
    organiser: bytes
    status: Status
    draft: bytes | None
    draft_at: int | None
    draft_changes: int
    eid: bytes | None
    definition: bytes | None
    trustee_count: int
    roll_size: int
    roll_root: bytes | None
    issued: int
    cast_count: int
    unused: int
    published: int
    drafted_at: int
    opened_at: int | None
    closed_at: int | None
    published_at: int | None
    trustee_changes: int
    tally: bytes | None
    tally_digest: bytes | None
    disputed: bool
    claims_until_us: int | None
    seed_chunks: int = 0
    opens_us: int = 0
    closes_us: int = 0
    organisers: bytes | None = None
    observers: bytes | None = None
    kept_until_us: int = 0
    started_at: int | None = None
    meeting: bytes | None = None
    count_held: bool | None = None
    counts_us: int = 0
    count_allowed_at: int | None = None
    waited_until_us: int = 0
    voted_offline: int = 0
    paper_changed_at: int = 0
    paper_final: bool | None = None
    tally_at: int = 0
    rulings: int = 0
    ruled_at: int = 0
    replaces: bytes | None = None
    replaced_by: bytes | None = None
    tellers: bytes | None = None
    declared_us: int = 0
    paused_at: int = 0
    pause: bytes | None = None
    resumed_at: int = 0
    resumed_us: int = 0
    held_withdrawals: int = 0
    awaited_since_us: int | None = None  # Since when its trustees' part is due, if the scheme says so.
    archived: bool = False
    concluded: bool = False  # It has ended with a result that needed no vote.
    after_restore: AfterRestore | None = None
    audience: Audience = "signed-in"  # That of its family.

    def __post_init__(self) -> None:
        object.__setattr__(self, "status", Status(self.status))  # The database gives the word.

    @property
    def is_meeting(self) -> bool:
        """Whether it is a meeting's list of members."""
        return self.meeting == self.election

    @property
    def is_public(self) -> bool:
        """Whether its family is published, so that anybody may read it."""
        return self.audience != "signed-in"

    @property
    def is_paused(self) -> bool:
        """As in `tables.Election`."""
        return self.paused_at > self.resumed_at

    @property
    def awaits_paper(self) -> bool:
        """As in `tables.Election`."""
        return not self.paper_final and (self.voted_offline > 0 or 0 < (self.closed_at or 0) < self.paper_changed_at)

    @property
    def count_waits_for(self) -> WaitReason | None:
        """What holds the count of a closed election back."""
        row = Election(
            self.election,
            closed_at=self.closed_at or 0,
            count_held=bool(self.count_held),
            counts_us=self.counts_us,
            voted_offline=self.voted_offline,
            paper_changed_at=self.paper_changed_at,
            paper_final=bool(self.paper_final),
        )
        reason = count_waits_for(row) if self.status in UNCOUNTED else None
        is_overdue = reason == "time" and self.counts_us <= system_time_us()
        return "organiser" if is_overdue and not starts_by_itself(self.definition or b"") else reason

    def seat_of(self, user: bytes) -> Seat | None:
        if user == self.organiser or user in ids_in(self.organisers or b""):
            return "organiser"
        return "observer" if user in ids_in(self.observers or b"") else None

    def has_teller(self, user: bytes) -> bool:
        return user in ids_in(self.tellers or b"")

    def with_dates(self, draft: ElectionDraft) -> ElectionDraft:
        """Its draft with the dates that are in force, which may have been corrected."""
        if self.eid is None:
            return draft
        return msgspec.structs.replace(draft, opens_us=self.opens_us, closes_us=self.closes_us)


@dataclass(frozen=True, slots=True)
class UserElection:
    """`weight`: None if the user is not on the roll. `trustee`: the user's id as a trustee, or None."""

    election: ElectionRow
    weight: int | float | None
    credential_issued: bool
    trustee: bytes | None
    seat: Seat | None = None

    @property
    def on_roll(self) -> bool:
        return self.weight is not None


@dataclass(frozen=True, slots=True)
class Attestation:
    node: int
    digest: bytes


@dataclass(frozen=True, slots=True)
class LogEntry:
    index: int
    header: bytes
    public: bytes


DISPUTED = """exists (
    select from attestations as said where said.election = elections.election and said.digest <> tally_digest)"""
"""Whether a node found another count than the published one."""

_AWAITED_SINCE = " ".join(
    f"when '{name}' then {import_from_scheme(name, 'projections.trustees').AWAITED_SINCE}"
    for name in schemes_with_trustees()
)
_ARCHIVED = """coalesce(
    (select archived from archive where archive.election = coalesce(elections.meeting, elections.election)), false)"""
CONCLUDED = """(elections.status = 'cancelled' and elections.eid is null and elections.meeting is null and coalesce(
    (select true from conclusions where conclusions.election = elections.election), elections.rulings > 0, false))"""
NOT_DELETED = f"""(elections.status <> 'cancelled' or elections.eid is not null or {CONCLUDED}
                  or exists (select from meetings where election = elections.election and began_us > 0))"""
"""A condition: it is more than a deleted draft. A meeting's list is cancelled when it ends."""
_OTHERS = {
    "concluded": CONCLUDED,
    "after_restore": AFTER_RESTORE,
    "archived": _ARCHIVED,
    "audience": "audience_of(elections.election)",
    "claims_until_us": "(select until_us from claim_windows as claims where claims.eid = elections.eid)",
    "disputed": DISPUTED,
    "awaited_since_us": f"case coalesce(elections.scheme, '{DEFAULT_SCHEME}') {_AWAITED_SINCE} end",
}


def _column_of(field: Field[Any]) -> str:
    if field.type is int:
        return f"coalesce(elections.{field.name}, 0) as {field.name}"
    return f"{_OTHERS.get(field.name, f'elections.{field.name}')} as {field.name}"


_COLUMNS = ", ".join(map(_column_of, fields(ElectionRow)))
_LISTED = "(elections.status <> 'cancelled' and audience_of(elections.election) = 'listed')"
_RUNS_IT = f"(elections.organiser = %(user)b or {SEATED})"
_TAKES_PART = f"{_RUNS_IT} or roll.weight is not null or invited.user_id is not null"
_SEEN = f"""
select {_COLUMNS}, (roll.weight / 10::numeric ^ coalesce(roll.decimals, 0))::float8,
       coalesce(roll.began, false), invited.user_id
from elections
left join lateral ({OF_LOGIN} order by began, listed.voter limit 1) as roll on true
left join trustee_tags as asked on asked.election = elections.election and asked.tag = {TAG}
left join invited_trustees as invited
  on invited.election = elections.election and invited.user_id = asked.user_id and invited.invited_at is not null
"""


async def applied(connection: Connection) -> int:
    """The newest entry that the tables include."""
    index: int = (await column(connection, "select index from ledger_applied"))[0]
    return index


# -- people


_ACCOUNTS = """
select tag, user_id, address_at, password_at, coalesce(second_step_at, 0) as second_step_at,
       coalesce(recovery_codes_at, 0) as recovery_codes_at, coalesce(used_recovery_codes, 0) as used_recovery_codes
from accounts"""


async def account_by_tag(connection: Connection, tag: bytes) -> AccountRow | None:
    return await first(connection, AccountRow, f"{_ACCOUNTS} where tag = %b", (tag,))


async def account_by_user(connection: Connection, user: bytes) -> AccountRow | None:
    return await first(connection, AccountRow, f"{_ACCOUNTS} where user_id = %b", (user,))


async def tag_of(connection: Connection, anyone: bytes) -> bytes | None:
    """The tag of the address or the member behind this id, which is an account's, a voter's or a trustee's."""
    query = """select tag from accounts where user_id = %b union all select tag from roll_tags where voter = %b
               union all select tag from trustee_tags where user_id = %b limit 1"""
    return next(iter(await column(connection, query, (anyone, anyone, anyone))), None)


async def roles(connection: Connection, user: bytes) -> list[str]:
    return await column(connection, f"select unnest({ROLES})", {"user": user})


# -- elections


async def election(connection: Connection, election: bytes) -> ElectionRow | None:
    return await first(connection, ElectionRow, f"select {_COLUMNS} from elections where election = %b", (election,))


async def election_by_eid(connection: Connection, eid: bytes) -> ElectionRow | None:
    return await first(connection, ElectionRow, f"select {_COLUMNS} from elections where eid = %b", (eid,))


async def seen(connection: Connection, election: bytes, user: bytes) -> UserElection | None:
    found = await _seen(connection, "where elections.election = %(election)b", {"election": election, "user": user})
    return found[0] if found else None


async def list_seen(
    connection: Connection,
    user: bytes,
    *,
    status: str | None,
    before: int,
    limit: int,
    role: str | None = None,
    archived: bool = False,
) -> list[UserElection]:
    """Elections drafted before entry `before`, newest first. Drafts are shown only to their committee and trustees.

    Whoever has no part in an election finds it only if it is listed, and not cancelled. `role` (organiser, voter or
    trustee) selects those in which the user has this role. Of a meeting it has only the votes that were opened.
    """
    shown = f"({_TAKES_PART} or {_LISTED})" if user else _LISTED
    where = f"""where {shown} and elections.drafted_at < %(before)s and {_ARCHIVED} = %(archived)s
               and (elections.meeting is null or elections.eid is not null)
               and (%(status)t::text is null or elections.status = %(status)t)
               and (elections.eid is not null or {_RUNS_IT} or invited.user_id is not null)
               and (%(role)t::text is distinct from 'organiser' or {_RUNS_IT})
               and (%(role)t::text is distinct from 'voter' or roll.weight is not null)
               and (%(role)t::text is distinct from 'trustee' or invited.user_id is not null)
               order by elections.drafted_at desc limit %(limit)s"""
    values = {"user": user, "before": before, "status": status, "role": role, "limit": limit, "archived": archived}
    return await _seen(connection, where, values)


_VOTES = """where elections.meeting = %(meeting)b and elections.election <> elections.meeting
            order by elections.opened_at nulls last, elections.position"""


async def votes_of(connection: Connection, meeting: bytes) -> list[ElectionRow]:
    """First those that were opened, in that order, then the agenda."""
    return await fetch(connection, ElectionRow, f"select {_COLUMNS} from elections {_VOTES}", {"meeting": meeting})


async def vote_ids(connection: Connection, meeting: bytes) -> list[bytes]:
    """In the order of `votes_of`."""
    return await column(connection, f"select elections.election from elections {_VOTES}", {"meeting": meeting})


async def previous_rounds(connection: Connection, meeting: bytes) -> dict[bytes, bytes | None]:
    """Returns all votes in the order of `votes_of`, and for each opened further round the vote that it continues."""
    query = f"select election, rounds.first_round from elections left join rounds using (election) {_VOTES}"
    return dict(await select(connection, query, {"meeting": meeting}))


async def votes_seen(connection: Connection, meeting: bytes, user: bytes) -> list[UserElection]:
    return await _seen(connection, _VOTES, {"meeting": meeting, "user": user})


async def meetings_seen(connection: Connection, user: bytes) -> list[UserElection]:
    """The lists of the meetings in which the user has a part, newest first."""
    where = f"where elections.meeting = elections.election and ({_TAKES_PART}) order by elections.drafted_at desc"
    return await _seen(connection, where, {"user": user})


async def _seen(connection: Connection, where: str, values: dict[str, Any]) -> list[UserElection]:
    rows = await select(connection, _SEEN + where, values)
    found = [UserElection(ElectionRow(*row[:-3]), *row[-3:]) for row in rows]
    return [replace(one, seat=one.election.seat_of(values["user"])) for one in found]


# -- the nodes


async def voting_nodes(connection: Connection) -> list[NodeRecord]:
    """The present members that vote, in their order."""
    [listed] = await column(connection, "select listed from cluster_members")
    return [node for node in membership_of(decode_map(listed)).nodes if node.voter]


async def majority_of_nodes(connection: Connection) -> int:
    """How many nodes are more than half of the present members."""
    return majority([node.id for node in await voting_nodes(connection)])


async def attestations(connection: Connection, election: bytes) -> list[Attestation]:
    query = "select node, digest from attestations where election = %b order by node"
    return await fetch(connection, Attestation, query, (election,))


# -- the pages


@dataclass(frozen=True, slots=True)
class PagesInForce:
    """`digest` is the SHA-256 of the manifest, `version` the number of versions so far."""

    digest: bytes
    published_at: int
    version: int


async def pages(connection: Connection) -> PagesInForce | None:
    return await first(connection, PagesInForce, "select digest, published_at, version from pages")


@dataclass(frozen=True, slots=True)
class CastSoFar:
    """So many ballots were recorded up to the entry with this header."""

    header: bytes
    cast: int


async def turnout(connection: Connection, election: bytes, opened_at: int, closed_at: int | None) -> list[CastSoFar]:
    """The ballots between the entries of the opening and the close: some sixty points for a diagram."""
    query = """
with counted as (
    select index, header, count(*) filter (where kind = any(%(kinds)s)) over (order by index) as cast, kind,
           count(*) over () as entries
    from ledger_entry
    where index between %(first)s and coalesce(%(last)s, (select index from ledger_applied))
      and (kind = any(%(kinds)s) and position(%(election)b in public) > 0 or index in (%(first)s, %(last)s))
)
select header, "cast" from counted
where kind <> all(%(kinds)s) or "cast" %% (entries / 60 + 1) = 0 or index = (select max(index) from counted)
order by index"""
    kinds = [scheme.cast_kind for scheme in schemes().values()]
    values = {"election": election, "first": opened_at, "last": closed_at, "kinds": kinds}
    return await fetch(connection, CastSoFar, query, values)


# -- the log


async def entry(connection: Connection, index: int) -> LogEntry | None:
    query = "select index, header, public from ledger_entry where index = %s"
    return await first(connection, LogEntry, query, (index,))


# The kinds are constants here. As parameters they would not use the small index for these entries.
_KINDS = sql.SQL(", ").join(map(sql.Literal, sorted(CONF_KINDS)))
MEMBERSHIP_ENTRIES = sql.SQL("""
select index, header, public from ledger_entry
where kind in ({}) and index between %s and (select index from ledger_applied) order by index limit %s
""").format(_KINDS)
NEWEST_MEMBERS = sql.SQL("""
select index from ledger_entry where kind in ({}) and index <= %s order by index desc limit 1
""").format(_KINDS)


async def membership_entries(connection: Connection, first: int, most: int) -> list[LogEntry]:
    """Applied entries with a list of members, from `first` on, in order, at most `most`."""
    return await fetch(connection, LogEntry, MEMBERSHIP_ENTRIES, (first, most))


async def newest_members(connection: Connection, size: int) -> int:
    """The newest entry with a list of members, among the first `size` entries."""
    return int((await column(connection, NEWEST_MEMBERS, (size,)))[0])


async def checkpoint_note(connection: Connection, size: int) -> bytes | None:
    """The checkpoint of exactly `size` entries, or None if this node does not have it."""
    found = await column(connection, "select note from ledger_checkpoint where size = %s", (size,))
    return bytes(found[0]) if found else None


async def newest_witnessed(connection: Connection) -> int:
    """The largest checkpoint that a witness signed, or 0."""
    return int((await column(connection, "select coalesce(max(size), 0) from ledger_witness", ()))[0])


async def witness_lines(connection: Connection, size: int, keys: Sequence[str]) -> list[str]:
    """The signature lines of these witnesses for the checkpoint of `size` entries."""
    query = "select line from ledger_witness where size = %s and key = any(%s) order by key"
    return await column(connection, query, (size, list(keys)))


async def entries(connection: Connection, first: int, last: int, most_bytes: int) -> list[LogEntry]:
    """Applied entries from `first` to `last`, in order. At least one, and no more than `most_bytes` together."""
    query = """select index, header, public from (
                   select index, header, public,
                          sum(octet_length(header) + octet_length(public)) over (order by index) as bytes
                   from ledger_entry
                   where index between %s and least(%s, (select index from ledger_applied))) as entries
               where bytes <= %s or index = %s order by index"""
    return await fetch(connection, LogEntry, query, (first, last, most_bytes, first))
