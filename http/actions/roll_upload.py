"""Adds the members of an upload. The leader decides who is new; this finds the words for those whom it left out."""

import secrets
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from msgspec.structs import replace

from ...ledger.format.entry import decode_map
from ...lists.members import RollMember
from ...lists.upload import RefusedLine
from ...projections.elections import queries
from ...projections.roll import rolls
from ...projections.roll.member_index import MemberIndex
from ...projections.roll.rolls import KnownVoter
from ...voting import commands as c
from ...voting.election.addresses import NOBODY
from ...voting.identity import are_different
from ..plumbing.idempotency import ListContent
from ..plumbing.problems import Refused
from ..services import Services
from .new_voters import FOREIGN_ID, WAS_ANOTHER, content_without_names, record_voters, terms_of

Line = tuple[RollMember, c.NewVoter]

_CHANGED_MEANWHILE = "the roll or this line has changed meanwhile: send this line again, with a new Idempotency-Key"


@dataclass(frozen=True)
class Standing:
    """What the roll has of one line. `own`: the voter with its id or its exact spelling, on the roll or off it.
    `refused`: why the line cannot be added.
    """

    own: KnownVoter | None
    refused: RefusedLine | None


class RollUpload:
    """All methods raise Refused and Unavailable."""

    def __init__(self, services: Services, row: queries.ElectionRow, user: bytes) -> None:
        self._services, self._row, self._election, self._user = services, row, row.election, user

    async def add(self, command: bytes | None, lines: Sequence[Line], content: ListContent) -> list[RefusedLine]:
        """Returns the lines that were left out. Without a `command` it only looks.

        The same command again adds nothing, so a repeated request continues where it stopped.
        """
        foreign = await self._foreign(lines)
        left_out = [_differs(member, FOREIGN_ID) for member, _ in lines if member.id in foreign]
        lines, added_at = [line for line in lines if line[0].id not in foreign], None
        if command is not None and lines:
            voters = [new for _, new in lines]
            addition = c.AddVoters(command, self._election, self._user, voters, distinct=_distinct(lines))
            recorded = await record_voters(self._services, self._row, addition, _with_terms(content, lines))
            if len(decode_map(recorded.public)["voters"]) == len(lines):
                return left_out
            added_at = recorded.index
        for (member, new), found in zip(lines, await self._standings(lines), strict=True):
            if found.own and found.own.added_at == added_at:
                continue
            if found.refused:
                left_out.append(found.refused)
            elif added_at is None:
                continue
            elif found.own is None:
                left_out.append(_differs(member, _CHANGED_MEANWHILE))
            elif found.own.changed_at > added_at:
                left_out.append(_differs(member, "this voter was taken off the roll after the list was first sent"))
            elif not await self._put_back(member, replace(new, voter=found.own.voter)):
                left_out.append(_already(member))
        return left_out

    async def add_by_order(self, command: bytes, lines: Sequence[Line], order: bytes | None) -> None:
        """The entry must be exactly what was signed, so nobody can be left out."""
        if foreign := await self._foreign(lines):
            line = next(member.line for member, _ in lines if member.id in foreign)
            raise Refused("AlreadyOnRoll", f"voter {line}: {FOREIGN_ID}")
        voters, standings = [new for _, new in lines], await self._standings(lines)
        content = content_without_names(member for member, _ in lines)
        record = partial(self._services.record, content=_with_terms(content, lines))
        try:
            if len(lines) == 1 and (own := standings[0].own) and own.voter == voters[0].voter:
                edits, eid = [c.VoterEdit(None, voters[0], distinct=lines[0][0].distinct)], self._row.eid or b""
                await record(c.EditRoll(command, self._election, self._user, edits, eid, order=order))
            else:
                addition = c.AddVoters(command, self._election, self._user, voters, order, distinct=_distinct(lines))
                await record(addition)
        except Refused as error:  # A repeated request is not refused, although its voters are known.
            if error.refusal not in ("BadOrder", "RollChanged"):
                raise
            if refused := next(filter(None, (found.refused for found in standings)), None):
                raise Refused("AlreadyOnRoll", f"voter {refused.line}: {refused.reason}") from error
            if len(lines) > 1 and any(found.own for found in standings):
                raise Refused("AlreadyOnRoll", "one of them was on the roll: put such a voter back alone") from error
            raise

    async def _foreign(self, lines: Sequence[Line]) -> set[bytes]:
        chosen = {new.voter: new.tag for member, new in lines if member.id}
        return await self._services.ask(rolls.foreign, self._election, self._user, chosen) if chosen else set()

    async def _put_back(self, member: RollMember, new: c.NewVoter) -> bool:
        """The voter was taken off the roll before. False if somebody else was faster."""
        edits, eid = [c.VoterEdit(None, new, distinct=member.distinct)], self._row.eid or b""
        try:
            await self._services.record(c.EditRoll(secrets.token_bytes(16), self._election, self._user, edits, eid))
        except Refused as error:
            if error.refusal not in ("AlreadyOnRoll", "WasCorrected", "MayBeOnRoll"):
                raise
            return False
        return True

    async def _standings(self, lines: Sequence[Line]) -> list[Standing]:
        voters = [new for _, new in lines]
        async with self._services.reading() as connection:
            has_begun = await rolls.has_voting_begun(connection, self._election)
            index = MemberIndex(self._services.deps.vault, self._election, has_begun=has_begun)
            ids = await index.load(connection, voters) | {new.voter for new in voters}
            known = {one.voter: one for one in await rolls.known(connection, self._election, [], ids)}
            by_tag = {one.tag: one for one in known.values() if one.tag}
            owns = [by_tag.get(new.tag) or known.get(new.voter) for new in voters]
            exact = {own.voter for own, new in zip(owns, voters, strict=True) if own and own.tag == new.tag}
            listed = {voter for voter, one in known.items() if one.is_on_roll}
            voted = await rolls.having_voted(connection, self._election, ids) if has_begun else set()
            # Mostly a list is sent again as it was, and no private part needs to be opened.
            wanted = listed | voted if len(exact & listed) < len(voters) else set()
            hidden = await self._services.private.members(connection, {(known[one].address_at, one) for one in wanted})
        labels = {voter: hidden.get(voter, NOBODY).label for voter in listed}
        standings, matches = [], index.matches(voters)
        for (member, new), own in zip(lines, owns, strict=True):
            refused = _why_not(index, (member, new), own, labels)
            if not (refused or member.distinct) and (found := matches.get(new.voter)):
                if others := (found.sharing & voted) or (found.alike & listed):
                    refused = _alike(member, hidden.get(min(others), NOBODY).label, has_voted=min(others) in voted)
                elif earlier := next((other for other, line in lines if line.voter in found.alike), None):
                    refused = _alike(member, f"line {earlier.line}", has_voted=False)
            standings.append(Standing(own, refused))
        return standings


def _with_terms(content: ListContent, lines: Sequence[Line]) -> ListContent:
    terms = [terms_of(new, distinct=member.distinct, chosen_id=member.id) for member, new in lines]
    return content._replace(voter_terms=terms)


def _distinct(lines: Sequence[Line]) -> list[bytes] | None:
    return [new.voter for member, new in lines if member.distinct] or None


def _alike(member: RollMember, other: str, *, has_voted: bool) -> RefusedLine:
    reason = f"this may be {other}{', who has voted' if has_voted else ''}: if it is another person, say `distinct`"
    return RefusedLine(member.line, str(member), reason, "alike")


def _why_not(index: MemberIndex, line: Line, own: KnownVoter | None, listed: Mapping[bytes, str]) -> RefusedLine | None:
    """`listed` has the labels of those who are on the roll."""
    member, new = line
    if own and own.is_on_roll:
        return _already(member)
    if same := next((record for record in index.records(new) if record.voter in listed), None):
        if not any(map(are_different, same.identity, index.identity(new))):
            return _already(member)
        return _differs(member, f"the number is on the roll with another name or address: {listed[same.voter]}")
    if corrected := index.corrected(new) & listed.keys():
        reason = f"the {member.kind} was corrected, and is on the roll already: {listed[min(corrected)]}"
        return RefusedLine(member.line, str(member), reason.removesuffix(": "), "already")
    return _differs(member, WAS_ANOTHER) if own and (own.tag or b"") != new.tag else None


def _already(member: RollMember) -> RefusedLine:
    return RefusedLine(member.line, str(member), f"the {member.kind} is on the roll already", "already")


def _differs(member: RollMember, reason: str) -> RefusedLine:
    return RefusedLine(member.line, str(member), reason, "differs")
