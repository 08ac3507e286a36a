"""Finds all private data about one person, so that an erasure can name it."""

from msgspec.structs import astuple

from ...ledger.errors import Unavailable
from ...voting import commands as c
from ...voting.election.nominations import TEXT_KIND
from ...voting.election.redaction import REASONS
from ...voting.events import ListedAddress, PrivateAddresses
from ..db.private import IS_READABLE, PrivateReader, named_in
from ..db.rows import Connection, column, select
from ..elections.attachments import unerased_entries
from ..elections.nominations import texts_about
from ..elections.queries import tag_of
from .erasing import ABOUT_A_MEMBER_SQL, needed_by
from .identities import tags_of
from .redacting import notes_of


# The kinds are written out, so that PostgreSQL uses the indexes for these few entries.
def _parts_of(kinds: str) -> str:
    return f"""
select index, kind, public from ledger_entry
where {kinds} and position(%b in public) > 0
  and index <= (select index from ledger_applied) and {IS_READABLE} order by index"""


_PEOPLE = _parts_of("kind in ('UserRegistered', 'PasswordChanged')")
_SECOND_STEPS = _parts_of(
    "kind in ('SecondStepEnabled', 'RecoveryCodesRenewed', 'RecoveryCodeUsed', 'SecondStepDisabled')"
)
_INVITED = _parts_of("kind = 'TrusteeInvited'")
_DRAFTS = _parts_of("kind in ('ElectionDrafted', 'ElectionAmended')")
_CALLS = _parts_of("kind = 'NominationsCalled'")
_ABOUT_A_MEMBER = _parts_of(f"kind in ({ABOUT_A_MEMBER_SQL})")
_ACCOUNT = "select user_id from accounts where tag = %b"
_ROLLS = """
select election, voter, address_at, kind, status = 'draft' and weight is null
from roll_tags join ledger_entry on index = address_at join elections using (election) join roll using (election, voter)
where tag = %b order by election"""
_INVITATIONS = "select election, user_id from trustee_tags where tag = %b order by election"
_ORGANISED = "select election from elections where organiser = %b order by election"
_NEVER_HELD = """
select election from elections where election = any(%b::bytea[]) and eid is null and coalesce(rulings, 0) = 0
  and not exists (select from conclusions where election = elections.election)
  and not exists (select from meetings where election = elections.meeting and began_us > 0) order by election"""
_AT_ADDRESS = """
(select distinct on (tag) voter from roll_tags where mailbox = %(tag)b order by tag)
union all select user_id from accounts where tag = %(tag)b
union all select user_id from trustee_tags where tag = %(tag)b"""
_WAITING_ON = """
select distinct person, due_us from waiting_erasures join roll_tags on voter = person
where election = any(%b::bytea[])"""
_IDS_ELSEWHERE = """
select voter from elections, lateral (select voter from roll_tags
                                      where election = elections.election and tag = %(tag)b offset 0) as listed
where election <> all(%(elections)b::bytea[])
union all select user_id from accounts where tag = %(tag)b
union all select user_id from trustee_tags where tag = %(tag)b limit 1"""


async def requests_to_renew(connection: Connection, private: PrivateReader, elections: list[bytes]) -> dict[bytes, int]:
    """A waiting request knows its person by an id. For those on these rolls: their ids elsewhere, and the due time."""
    renewed = {}
    for person, due_us in await select(connection, _WAITING_ON, (elections,)):
        for tag in await tags_to_erase(connection, private, person):
            for other in await column(connection, _IDS_ELSEWHERE, {"tag": tag, "elections": elections}):
                renewed[other] = due_us
    return renewed


async def people_at(connection: Connection, mailbox: bytes) -> list[bytes]:
    """Ids of the members, the account and the trustees with this address. Several may be of one person."""
    return await column(connection, _AT_ADDRESS, {"tag": mailbox})


async def is_waiting(connection: Connection, ids: set[bytes]) -> bool:
    """Whether a request to erase one of these ids is waiting."""
    return bool(await select(connection, "select from waiting_erasures where person = any(%b::bytea[])", ([*ids],)))


async def tags_to_erase(connection: Connection, private: PrivateReader, person: bytes) -> list[bytes]:
    """All that goes with the id of an account, a voter or a trustee. Nothing if the id is unknown.

    What an election still needs comes first, so that a refusal comes before anything is erased. Otherwise each tag
    comes before the one by which it was found, so that an erasure that was cut off can be asked for again.
    """
    tag = await tag_of(connection, person)
    tags = await tags_of(connection, private, person, tag) if tag else []
    needed = [tag for tag in tags if await needed_by(connection, tag)]
    return needed + [one for one in reversed(tags) if one not in needed]


async def erasure_of(connection: Connection, private: PrivateReader, tag: bytes, command: bytes) -> c.EraseUser:
    """The command that erases the address or the member with this tag. Raises Unavailable, EntryError, VaultError."""
    found = c.EraseUser(command, tag, [], [], [])
    for user in await column(connection, _ACCOUNT, (tag,)):
        found.parts.extend(await _naming(connection, _PEOPLE, "user", user))
        found.parts.extend(await _naming(connection, _SECOND_STEPS, "user", user))
        found.organises.extend(await column(connection, _ORGANISED, (user,)))
    for election in await column(connection, _NEVER_HELD, (found.organises,)):
        found.parts.extend(await _naming(connection, _DRAFTS, "election", election))
        found.parts.extend(await _naming(connection, _CALLS, "election", election))
        found.parts.extend(await notes_of(connection, election))
        found.parts.extend(c.Part(index, "AttachmentStored") for index in await unerased_entries(connection, election))
    for election, user in await select(connection, _INVITATIONS, (tag,)):
        found.trustee_of.append((election, user))
        found.parts.extend(await _naming(connection, _INVITED, "user", user))
    for election, voter, address_at, kind, is_off_a_draft in await select(connection, _ROLLS, (tag,)):
        found.elections.append(election)
        hidden = await private.read(connection, address_at, PrivateAddresses)
        found.rolls.append(_kept(address_at, election, hidden.addresses if hidden else [], voter))
        found.parts.append(c.Part(address_at, kind))
        about = await _naming(connection, _ABOUT_A_MEMBER, "voter", voter)
        found.parts.extend(part for part in about if is_off_a_draft or part.kind not in REASONS)
        texts = await texts_about(connection, election, voter, unmatched=not is_off_a_draft)
        found.parts.extend(c.Part(index, TEXT_KIND) for index in texts)
        if is_off_a_draft:
            found.taken_off.append((election, voter))
    found.parts[:] = dict.fromkeys(found.parts)
    return found


async def _naming(connection: Connection, query: str, field: str, name: bytes) -> list[c.Part]:
    """The private parts that the query finds, if their `field` has this value."""
    rows = await select(connection, query, (name,))
    return [c.Part(index, kind) for index, kind, public in rows if named_in(public, field) == name]


def _kept(source: int, election: bytes, addresses: list[ListedAddress], voter: bytes) -> c.KeptRoll:
    others = [c.Kept(*astuple(one)) for one in addresses if one.voter != voter]
    if len(others) != len(addresses) - 1:
        # Another erasure is being applied.
        raise Unavailable(f"entry {source} does not hold the address that it should")
    return c.KeptRoll(source, election, others)
