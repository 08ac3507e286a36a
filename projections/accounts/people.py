"""What a person may do: their roles, and whether an election knows them."""

from collections.abc import Iterable
from dataclasses import dataclass

from ..db.private import PrivateReader, address_in
from ..db.rows import Connection, column, first
from ..elections.committee import ROLES, SEATED, roles_of
from ..elections.queries import NOT_DELETED, account_by_user


@dataclass(frozen=True, slots=True)
class Person:
    """`roles` are held now. `has_drafts`: the person organises or observes an election that has not opened."""

    erased: bool
    roles: list[str]
    has_drafts: bool
    second_step_at: int


# A user whom this node does not know yet is not erased: the node may be a moment behind.
_PERSON = f"""
select exists (select from users where user_id = %(user)b)
           and not exists (select from accounts where user_id = %(user)b) as erased,
       {ROLES} as roles,
       exists (select from roles where user_id = %(user)b and role = 'organiser')
           and exists (select from elections where organiser = %(user)b and eid is null)
       or exists (select from elections where {SEATED} and eid is null) as has_drafts,
       coalesce((select max(second_step_at) from accounts where user_id = %(user)b), 0) as second_step_at"""

_USER = "(select user_id from accounts where tag = %(tag)b)"
_HAS_ROLE = f"cardinality({roles_of(_USER)}) > 0"

# No joins: without statistics PostgreSQL would read every roll. This looks into each one by its key.
_IS_MEMBER = f"""
select {_HAS_ROLE}
    or exists (
        select from elections
        where {NOT_DELETED} and (
            (select max((select weight from roll where election = listed.election and voter = listed.voter))
             from roll_tags as listed where election = elections.election and mailbox = %(tag)b
               and not address_is_outdated(election, voter, tag)) is not null
            or (select invited_at from invited_trustees where election = elections.election and user_id =
                  (select user_id from trustee_tags where election = elections.election and tag = %(tag)b)) is not null)
    )"""

_MAILBOXES_ROLLS = f"""from roll_tags as listed where mailbox = asked.tag
    and (select weight from roll where election = listed.election and voter = listed.voter) is not null
    and not address_is_outdated(election, voter, tag)
    and (select {NOT_DELETED} from elections where election = listed.election)"""

_HAS_OFFICE = f"""
select {_HAS_ROLE}
    or exists (select from trustee_tags join invited_trustees using (election, user_id)
               where tag = %(tag)b and invited_at is not null)"""

_ENDING_ACCESS = [
    "VoterChanged",
    "VotersErased",
    "CodesGiven",
    "ElectionCancelled",
    "RoleWithdrawn",
    "TrusteeWithdrawn",
    "ApiKeyRevoked",
    "SecondStepEnabled",
    "SecondStepDisabled",
    "CommitteeChanged",
    "TellersChanged",
    "ElectionHandedOver",
    "ElectionPassedOn",
    "AudienceChanged",
    "ProjectorLinkRevoked",
]
# Of the erasures only those of a person count: the others follow every secret vote.
_NEWEST_LOSS = """
select coalesce(max(index), 0) from (
    select index from unnest(%(kinds)s::text[]) as wanted (kind), lateral (
        select index from event_index
        where election = '' and kind = wanted.kind and index between %(first)s and %(last)s
        order by index desc limit 1) as newest
    union all
    select max(index) from ledger_entry
    where kind = 'PrivateErased' and position('person'::bytea in public) > 0
      and index between %(first)s and %(last)s) as losses"""


async def newest_loss_of_access(connection: Connection, first: int, last: int) -> int:
    """Returns the newest of these entries that may have ended a membership, a role or a way to sign in, or 0."""
    return int((await column(connection, _NEWEST_LOSS, {"kinds": _ENDING_ACCESS, "first": first, "last": last}))[0])


async def person(connection: Connection, user: bytes) -> Person:
    found = await first(connection, Person, _PERSON, {"user": user})
    assert found is not None
    return found


async def is_member(connection: Connection, tag: bytes) -> bool:
    """Whether the address with this tag has a role, is on a roll, or is a trustee. Deleted drafts do not count."""
    return bool((await column(connection, _IS_MEMBER, {"tag": tag}))[0])


async def has_office(connection: Connection, tag: bytes) -> bool:
    """Whether the address with this tag has a role, or is invited as a trustee."""
    return bool((await column(connection, _HAS_OFFICE, {"tag": tag}))[0])


async def role_holders(connection: Connection) -> list[bytes]:
    """Every user who has a role now."""
    query = "select distinct user_id from roles join accounts using (user_id) where withdrawn_at is null"
    return await column(connection, query)


async def admins(connection: Connection) -> list[bytes]:
    """Lists the users who are admins now."""
    return await column(connection, "select user_id from roles where role = 'admin' and withdrawn_at is null")


async def with_second_step(connection: Connection) -> list[bytes]:
    """Lists the users who have turned the second step on."""
    return await column(connection, "select user_id from accounts where second_step_at > 0")


async def addresses_of(connection: Connection, private: PrivateReader, users: Iterable[bytes]) -> list[str]:
    """Returns the users' addresses in order. Those who were erased are left out."""
    addresses = []
    for user in users:
        if account := await account_by_user(connection, user):
            entries = await private.entries(connection, [account.address_at])
            addresses.append(address_in(entries.get(account.address_at), account.tag))
    return sorted(filter(None, addresses))
