"""Committees: who has a seat, and who did what."""

from dataclasses import dataclass
from typing import Any

import msgspec

from ...ledger.format.entry import parse
from ...voting.election.archiving import Archived
from ...voting.election.concluding import Concluded
from ...voting.election.nominations import NominationChanged
from ...voting.events import KINDS, Cause
from ..db.private import PrivateReader
from ..db.rows import Connection, column, select
from .interruptions import RESTORE_TERMS

COMMITTEE = "committee"
"""The role of whoever has a seat or is a teller. Nobody grants it, but it too needs the password, if any."""


def _seated(user: str) -> str:
    return f"""(elections.organisers is not null and {user} <> ''::bytea
                and position({user} in elections.organisers || elections.observers) > 0)"""


def _telling(user: str) -> str:
    return f"(elections.tellers is not null and {user} <> ''::bytea and position({user} in elections.tellers) > 0)"


def has_seat(user: str) -> str:
    """Builds the condition that somebody is on an election's committee, or is its teller. `user` is SQL for the id."""
    is_organiser = f"exists (select from roles where user_id = {user} and role = 'organiser' and withdrawn_at is null)"
    return f"(elections.organiser = {user} and {is_organiser} or {_seated(user)} or {_telling(user)})"


def roles_of(user: str) -> str:
    """The roles that somebody holds now. `user` is SQL for the id."""
    return f"""array(select role from roles where user_id = {user} and withdrawn_at is null
                     union select '{COMMITTEE}' from elections where {_seated(user)} or {_telling(user)}
                     order by role)"""


SEATED = _seated("%(user)b")
"""A condition: the user is a further organiser or an observer."""
ROLES = roles_of("%(user)b")

ACTS = [kind for kind, event in KINDS.items() if event.cause in (Cause.ORGANISER, Cause.ADMIN)]
"""The kinds of entries that organisers and admins cause."""
NOMINATION_ACTS = {
    "propose": "NominationMatched",
    "enter": "NominationEntered",
    "accept": "NominationAccepted",
    "reject": "NominationRejected",
    "erase": "NominationErased",
}
"""The committee's steps in nominations. In public, their entries look like those of members."""

# The election stands before all long fields.
_ACTS = f"""
select header, public, term = any({RESTORE_TERMS}) from ledger_entry
where index between %s and (select index from ledger_applied) and kind = any(%s)
  and exists (select from unnest(%b::bytea[]) as election where position(election in substring(public for 500)) > 0)
order by index"""
# The votes of a meeting follow its list.
_UNFINISHED = """
select election from elections where status <> all('{tallied,cancelled}') and coalesce(meeting, election) = election
order by drafted_at desc"""


@dataclass(slots=True)
class Act:
    """`count` entries of one kind by one user, with no other act between them. The first is entry `index`.

    `api_key`: the id of the key with which a script did it, if any.
    """

    index: int
    time_us: int
    kind: str
    user: bytes
    api_key: bytes = b""
    count: int = 1


class _Doers(msgspec.Struct):
    """What an act says about who did it, and who organises from then on."""

    election: bytes
    command: bytes | None = None
    actor: bytes | None = None
    by: bytes | None = None
    admin: bytes | None = None
    organiser: bytes | None = None
    key: bytes = b""  # Of `ApiKeyUsed`, like the next.
    entries: int = 0
    listed: Any = None  # Of a `VoterChanged` that merges classes.


async def acts(
    connection: Connection,
    election: bytes,
    drafted_at: int,
    replaces: bytes | None = None,
    private: PrivateReader | None = None,
) -> list[Act]:
    """What people did to an election, oldest first. With `private`, also what the committee did to nominations.

    If it `replaces` another, the key that corrected that one was recorded there.
    """
    found: list[Act] = []
    organiser, key, key_until = b"", b"", 0
    elections = [election, replaces] if replaces else [election]
    kinds = [*ACTS, "ApiKeyUsed", "NominationChanged"]
    for header, public, is_by_restore in await select(connection, _ACTS, (drafted_at - 1, kinds, elections)):
        try:
            said = msgspec.msgpack.decode(public, type=_Doers)
        except msgspec.MsgspecError:
            continue  # It is void.
        entry = parse(header, public)
        if entry.kind == "ApiKeyUsed":
            key, key_until = said.key, entry.index + said.entries
            continue
        if said.election != election or said.by == b"":  # The clock did it.
            continue
        organiser = said.organiser or organiser
        if is_by_restore:  # It was done in the organiser's name, but is not her act.
            continue
        api_key = key if entry.index <= key_until else b""
        kind, user = entry.kind, said.actor or said.by or said.admin or organiser
        if kind == "NominationChanged":
            changed = await private.read(connection, entry.index, NominationChanged.Private) if private else None
            if changed is None or not changed.organiser:
                continue
            kind, user = NOMINATION_ACTS[changed.step], changed.organiser
        if kind == "RecordsKept" and private and (state := await private.read(connection, entry.index, Archived)):
            kind = "Archived" if state.archived else "Unarchived"
        if kind == "ElectionCancelled" and private and await private.read(connection, entry.index, Concluded):
            kind = "Concluded"
        if entry.kind == "VoterChanged" and said.listed and said.command is None:  # It is part of the opening.
            continue
        if entry.kind in ("CommitteeChanged", "PaperVotersTicked", "ElectionAmended") and said.command is None:
            # It is part of the hand-over, the slips or the opening that follow.
            continue
        if found and (found[-1].kind, found[-1].user, found[-1].api_key) == (kind, user, api_key):
            found[-1].count += 1
        else:
            found.append(Act(entry.index, entry.time_us, kind, user, api_key))
    return found


async def paper_acts(connection: Connection, vote: bytes, opened_at: int) -> list[Act]:
    """Who ticked off hands and slips in a meeting's vote, and who entered them."""
    return [act for act in await acts(connection, vote, opened_at) if act.kind.startswith("Paper")]


async def unfinished(connection: Connection) -> list[bytes]:
    """The elections that still need an organiser, newest first."""
    return await column(connection, _UNFINISHED)


async def owned_by(connection: Connection, user: bytes) -> list[bytes]:
    """All elections and meetings whose own organiser this is, oldest first."""
    return await column(connection, "select election from elections where organiser = %b order by drafted_at", (user,))
