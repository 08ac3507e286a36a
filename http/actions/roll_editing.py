"""Removes, corrects and adds voters. This builds the edits from the rows as they stand, and the leader judges them."""

import asyncio
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Any, NamedTuple

from falcon.asgi import Request
from msgspec.structs import replace

from ...ledger.format.entry import decode_map
from ...ledger.turns import take_turn
from ...lists.members import RollMember
from ...lists.mixing import mixed_parts, packed, related_members
from ...lists.upload import tidy
from ...mail.address import normal_address
from ...projections.elections import queries
from ...projections.roll import roll_views, rolls
from ...projections.roll.proxies import is_recorded
from ...projections.roll.roll_views import RollRow
from ...voting import commands as c
from ...voting.election.addresses import NOBODY, ListedAddress, Tags
from ...voting.election.mail import INVITATION
from ...voting.election.replacements import from_list
from ...voting.election.roll_edits import MAX_EDITS
from ...voting.franchise import Franchise
from ...voting.life_cycle import RUNNING
from ...voting.weight import Weight, joined
from ..plumbing.idempotency import ListContent, content_of
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import own_election
from .new_voters import (
    FOREIGN_ID,
    WAS_ANOTHER,
    check_franchises,
    content_without_names,
    group_speller,
    new_voter,
    record_voters,
    refuse_names,
    terms_of,
)
from .voting_codes import check_keys

ATTEMPTS = 3
"""For a change that names no version, if the row changes between reading and recording."""


class RowChange(NamedTuple):
    """`fields`: those of `RollMember` that change. None takes the voter off the roll. `version`: of the row."""

    voter: bytes
    fields: Mapping[str, Any] | None
    version: int | None = None


@dataclass
class _Plan:
    has_personal_links: bool
    removals: list[c.VoterEdit] = field(default_factory=list)
    corrections: list[c.VoterEdit] = field(default_factory=list)
    spellings: list[RollMember] = field(default_factory=list)  # Two for each correction: before and after.
    additions: list[c.VoterEdit] = field(default_factory=list)
    new_addresses: set[bytes] = field(default_factory=set)  # The tags of the voters whom no invitation has reached.
    franchises: set[Franchise] = field(default_factory=set)

    def parts(self, added: Sequence[RollMember], key: bytes) -> list[list[c.VoterEdit]]:
        """The edits of each command, which do not follow the list. Edits that depend on each other stay together."""
        related = ((first // 2, second // 2) for first, second in related_members(self.spellings))
        groups = [self.removals]
        for places in mixed_parts(len(self.corrections), related, MAX_EDITS, key):
            groups.append([self.corrections[place] for place in places])
        groups = [sorted(edits, key=lambda edit: edit.old or b"") for edits in groups]
        for places in mixed_parts(len(added), related_members(added), MAX_EDITS, key):
            groups.append([self.additions[place] for place in places])
        return packed(groups, MAX_EDITS) or [[]]


def with_fields(member: RollMember, fields: Mapping[str, Any]) -> RollMember:
    """Raises Refused, BadAddress."""
    changed = replace(member, **fields)
    is_needed = changed.email.strip() or not (changed.number or changed.name or changed.id)
    changed.email = changed.written = normal_address(changed.email) if is_needed else ""
    if fault := tidy(changed):
        raise Refused("BadVoter", fault[0])
    return changed


def _content(changes: Sequence[RowChange], additions: Sequence[RollMember]) -> ListContent:
    nameless = [
        (voter, fields and {name: str(fields[name]) for name in fields.keys() & {"weight", "group"}})
        for voter, fields, _ in changes
    ]
    return content_without_names(additions, nameless)


def _with_terms(content: ListContent, edits: Sequence[c.VoterEdit]) -> ListContent:
    return content._replace(voter_terms=[_terms(edit, edit.new) for edit in edits if edit.new])


def _terms(edit: c.VoterEdit, new: c.NewVoter) -> bytes:
    """Hashes an addition. Of a correction it hashes only whom it replaces, since the rest may come from the roll."""
    if edit.old:
        return content_of(edit.old)
    return terms_of(new, distinct=edit.distinct, chosen_id=b"" if new.tag else new.voter)


class RollEditor:
    """`derive_id(part)` gives the same 16 bytes if the request is repeated."""

    def __init__(
        self, services: Services, row: queries.ElectionRow, user: bytes, derive_id: Callable[[str], bytes]
    ) -> None:
        self._services, self._row, self._election, self._user = services, row, row.election, user
        self._derive_id = derive_id

    async def edit(self, change: RowChange, order: bytes | None = None) -> None:
        """Raises Refused, Unavailable."""
        for attempts_left in reversed(range(ATTEMPTS if change.version is None else 1)):
            try:
                await self.apply([change], order=order)
                return
            except Refused as error:
                if error.refusal != "RollChanged" or not attempts_left:
                    raise

    async def apply(
        self,
        changes: Sequence[RowChange],
        additions: Sequence[RollMember] = (),
        version: int | None = None,
        order: bytes | None = None,
        *,
        is_list: bool = False,
    ) -> int:
        """Returns the roll's version afterwards. Raises Refused, Unavailable.

        A long list takes several commands. Each names the version that the one before has made, so that anybody else's
        change stops the rest.
        """
        keys = [(member.id, member.key) for member in additions if member.key]
        await check_keys(self._services, self._user, self._election, keys)
        plan = _Plan(bool((await self._services.ask(self._services.draft, self._row)).personal_links))
        await self._plan_changes(plan, changes)
        await self._plan_additions(plan, additions)
        if plan.franchises:
            await check_franchises(self._services, self._row, plan.franchises)
        newest, eid = version, self._row.eid or b""
        key = self._services.deps.vault.mixing_key(self._derive_id("order"))
        parts = await self._with_earlier_ids(await asyncio.to_thread(plan.parts, additions, key))
        content = await asyncio.to_thread(_content, changes, additions)
        for number, edits in enumerate(parts):
            name = self._derive_id(f"edit {number}")
            expected = None if version is None else newest
            command = c.EditRoll(
                from_list(name) if is_list else name, self._election, self._user, edits, eid, expected, order
            )
            newest = await self._record(command, _with_terms(content, edits), is_last=number == len(parts) - 1)
            await self._invite([edit.new.voter for edit in edits if edit.new and edit.new.tag in plan.new_addresses])
        return newest or 0

    async def _record(self, command: c.EditRoll, content: ListContent, *, is_last: bool) -> int:
        """Records one part, and returns the roll's version afterwards."""
        # The last entry of additions always changes the roll, so the next part need not wait for the tables.
        only_adds = not is_last and all(edit.old is None for edit in command.edits)
        answer = await record_voters(self._services, self._row, command, content, tables=not only_adds)
        if only_adds:
            return answer.index
        return min(answer.index, await self._services.ask(rolls.version, self._election))

    async def was_applied(self) -> bool:
        """Whether this request has changed the roll before."""
        return await self._services.ask(is_recorded, self._derive_id("edit 0"))

    async def _plan_changes(self, plan: _Plan, changes: Sequence[RowChange]) -> None:
        async with self._services.reading() as connection:
            lines = await roll_views.lines(connection, self._election, [change.voter for change in changes])
            edited = {change.voter for change in changes if change.fields is not None}
            places = {(line.address_at, voter) for voter, line in lines.items() if voter in edited}
            hidden = await self._services.private.members(connection, places)
        if any(change.voter not in lines for change in changes):
            raise Refused("UnknownVoter", "there is no such voter on the roll")
        for voter, fields, version in changes:
            await take_turn()
            if fields is None:
                plan.removals.append(c.VoterEdit(voter, None, version))
            else:
                line = lines[voter]
                new = await self._corrected(plan, line, hidden.get(voter, NOBODY), fields)
                plan.corrections.append(c.VoterEdit(voter, new, line.version if version is None else version))

    async def _corrected(
        self, plan: _Plan, line: RollRow, hidden: ListedAddress, fields: Mapping[str, Any]
    ) -> c.NewVoter:
        before = Franchise(await self._weight(line), line.group)
        known = RollMember(number=hidden.number, name=hidden.name, email=hidden.address, key=line.key or b"")
        known.weight, known.group, known.id = before.weight, before.group, b"" if hidden.tag else line.voter
        member = with_fields(known, fields)
        plan.spellings += known, member
        new = new_voter(self._services.deps.vault, member)
        if self._row.eid is None and (franchise := Franchise(member.weight, member.group)) != before:
            plan.franchises.add(franchise)
        has_lost_link = new.tag != hidden.tag or line.weight is None
        if member.email and (member.email != hidden.address or (has_lost_link and plan.has_personal_links)):
            plan.new_addresses.add(new.tag)
        return replace(new, voter=line.voter if new.tag == hidden.tag else self._derive_id(f"id {line.voter.hex()}"))

    async def _weight(self, line: RollRow) -> Weight:
        """Somebody who was taken off the roll comes back with the first weight."""
        if line.weight is not None:
            return joined(line.weight, line.decimals)
        entry = await self._services.ask(queries.entry, line.added_at)
        if entry is None:
            return 1
        added = decode_map(entry.public)
        place = [voter for voter, _ in added["voters"]].index(line.voter)
        return joined(added["voters"][place][1], added["decimals"][place] if "decimals" in added else 0)

    async def _plan_additions(self, plan: _Plan, additions: Sequence[RollMember]) -> None:
        if not additions:
            return
        chosen, spell = {}, await group_speller(self._services, self._election)
        for place, member in enumerate(additions):
            await take_turn()
            # Without the vault's secret, whoever guesses the Idempotency-Key could compute the id of each line.
            voter = member.id or self._services.deps.vault.copied_id(self._election, self._derive_id(f"id {place}"))
            group = member.group if member.key else spell(member.group)
            new = new_voter(self._services.deps.vault, replace(member, id=voter, group=group))
            plan.additions.append(c.VoterEdit(None, new, distinct=member.distinct))
            plan.franchises.add(Franchise(new.weight, new.group))
            if member.email:
                plan.new_addresses.add(new.tag)
            if member.id:
                chosen[member.id] = new.tag
        if not chosen:
            return
        if await self._services.ask(rolls.foreign, self._election, self._user, chosen):
            raise Refused("BadVoter", FOREIGN_ID)
        earlier = await self._services.ask(rolls.known, self._election, [], chosen)
        if any((one.tag or b"") != chosen[one.voter] for one in earlier):
            raise Refused("BadVoter", WAS_ANOTHER)

    async def _with_earlier_ids(self, parts: list[list[c.VoterEdit]]) -> list[list[c.VoterEdit]]:
        """Gives each voter the id that their spelling has had before, because it belongs to one id for ever."""
        tags = [Tags(edit.new.tag) for edits in parts for edit in edits if edit.new and edit.new.tag]
        known = await self._services.ask(rolls.known, self._election, tags, []) if tags else []
        ids = {voter.tag: voter.voter for voter in known}

        def with_earlier_id(edit: c.VoterEdit) -> c.VoterEdit:
            if edit.new and edit.new.tag in ids:
                return replace(edit, new=replace(edit.new, voter=ids[edit.new.tag]))
            return edit

        return [list(map(with_earlier_id, edits)) for edits in parts]

    async def _invite(self, voters: Sequence[bytes]) -> None:
        """Only if the others have their invitation, which the leader knows."""

        async def invite(voter: bytes) -> None:
            command = self._derive_id(f"invite {voter.hex()}")
            try:
                await self._services.record(c.MailAgain(command, self._election, self._user, INVITATION, voter))
            except Refused as error:
                if error.refusal not in ("UnknownMail", "MailInProgress", "NotOnRoll", "NotOpen"):
                    raise

        if self._row.status in RUNNING or self._row.is_meeting:
            await asyncio.gather(*map(invite, voters))


async def roll_editor(
    services: Services, req: Request, user: bytes, election: bytes, *, has_names: bool = False
) -> RollEditor:
    """Raises Refused."""
    row = await services.ask(own_election, election, user)
    if has_names:
        refuse_names(await services.ask(services.draft, row), "correct it in the code file")
    return RollEditor(services, row, user, partial(derive_id, req, user))
