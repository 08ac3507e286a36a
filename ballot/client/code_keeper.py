"""What an organiser does with the code file: gives members codes, replaces one, and signs the opening."""

from collections.abc import Callable, Collection, Mapping, Sequence
from decimal import Decimal
from typing import Any, NamedTuple

import msgspec

from ..ledger.format.base64url import b64, unb64
from ..ledger.format.proof import HASH_SIZE, root_of
from ..lists.members import RollMember
from ..voting.codes import organiser_key
from ..voting.definitions.definition import Definition, Roll, decode_definition, election_id
from ..voting.definitions.meeting import Excluded, Guest, InMeeting, census
from ..voting.definitions.way import Way
from ..voting.franchise import Franchise, decimals_of
from ..voting.merging import class_for, group_for
from ..voting.orders import MOST_ORDERED
from ..voting.roll_leaf import roll_leaf
from ..voting.weight import Weight, in_units, normal_weight, split
from .api import Refused
from .code_file import CodeFile, CodeFileError, CodeHolder
from .issuing import Difference, Followed, Issuer, OnRoll
from .organiser import Organiser
from .scheme import voting_named
from .trust import Untrusted, doubting


class ComparedRoll(NamedTuple):
    """An election and its roll as a node shows them, beside the code file."""

    id: bytes
    election: Mapping[str, Any]
    issuer: Issuer
    roll: list[OnRoll]
    followed: Followed

    def needs_code(self, member: CodeHolder) -> bool:
        return self.election["way"] != "mail" or not member.email

    @property
    def differences(self) -> list[Difference]:
        """With the way `mail`, those who have no code are not the file's concern."""
        is_whole = self.election["way"] != "mail"
        return [one for one in self.followed.differences if is_whole or one.member.issues or one.kind == "foreign"]

    def without_other_keys(self) -> ComparedRoll:
        """As if those had no code whose key comes from an earlier code file. So `enrol` gives them one."""
        roll = [one if one.id in self.followed.codes else msgspec.structs.replace(one, key=None) for one in self.roll]
        return self._replace(roll=roll, followed=self.issuer.follow(roll))


class ComparedOpening(NamedTuple):
    """A definition with the code file's key and way, and with exactly the roll that was compared."""

    eid: bytes
    definition: Definition


class CodeKeeper:
    """From now on `organiser` signs its acts. `save` stores the file after a change.

    All methods raise Refused, NoAnswer, and CodeFileError if the file is not that of the election.
    """

    def __init__(self, organiser: Organiser, file: CodeFile, save: Callable[[], None] = lambda: None) -> None:
        self.organiser, self.file, self._save = organiser, file, save
        self._key = organiser.key = organiser_key(file.seed)

    async def adopt(self, election: bytes, way: Way, *, replacing: bool = False) -> None:
        """Gives a draft the file's key and this way, perhaps `replacing` another file's. The file is saved first."""
        shown = await self.organiser.election(election)
        if (shown["organiser_key"] and not replacing) or self.file.election != b64(election):
            self.organiser.check_key(shown)
        before, self.file.way = self.file.way, way
        if before != way:
            self._save()
        if (shown["organiser_key"], shown["way"]) == (self._key.public.hex(), way):
            return
        try:
            await self.organiser.amend(election, {"organiser_key": self._key.public.hex(), "way": way})
        except Refused:
            self.file.way = before
            self._save()
            raise

    async def compare(self, election: bytes) -> ComparedRoll:
        shown = await self.organiser.election(election)
        self.organiser.check_key(shown)
        if self.file.way not in (msgspec.UNSET, shown["way"]):
            raise CodeFileError(
                f"the code file is for the way {self.file.way}, and the server says {shown['way']}. If you changed"
                f" that yourself: `ballot organiser codes make --way {shown['way']}`"
            )
        lines = [line async for line in self.organiser.voters(election)]
        with doubting("the roll shown does not parse"):
            roll = msgspec.convert(lines, list[OnRoll])
        issuer = Issuer(self.file, election, shown["way"])
        return ComparedRoll(election, shown, issuer, roll, issuer.follow(roll))

    async def enrol(
        self,
        compared: ComparedRoll,
        members: Sequence[CodeHolder],
        told: Callable[[int], None] = lambda sent: None,
        distinct: Collection[str] = (),
    ) -> dict[str, Any]:
        """Puts members of the file on the roll, and gives a code to all who need one, also to those who are there.

        The file is saved before any node hears of it, so this can be repeated. Returns what `upload_roll` does, and
        how many `codes` are new. `distinct`: the ids of those who are other persons than they resemble.
        """
        issuer, known = compared.issuer, {id(member) for member in self.file.members}
        there = ((line, compared.followed.members[line.id]) for line in compared.roll if not line.key)
        waiting = [(line, one) for line, one in there if id(one) in known and line.status != "began"]
        keys = sorted((unb64(line.id), _key_of(issuer, one)) for line, one in waiting if compared.needs_code(one))
        new = [_line(one, _key_of(issuer, one) if compared.needs_code(one) else b"", compared) for one in members]
        for line in new:
            line.distinct = b64(line.id) in distinct
        self._save()
        for first in range(0, len(keys), MOST_ORDERED):
            await self.organiser.give_codes(compared.id, keys[first : first + MOST_ORDERED])
        answer: dict[str, Any] = {"accepted": 0, "refused": [], "roll_size": len(compared.roll)}
        if new:
            answer = await self.organiser.upload_roll(compared.id, new, told)
        refused = {one["line"] for one in answer["refused"]}
        return answer | {"codes": len(keys) + sum(bool(one.key) for n, one in enumerate(new, 1) if n not in refused)}

    async def replace(self, compared: ComparedRoll, line: OnRoll) -> None:
        """Ends this voter's code, and makes the next. The file is saved afterwards: the log knows the key anyway."""
        member = compared.followed.members[line.id]
        key = compared.issuer.issue(member, line.key).key
        await self.organiser.give_codes(compared.id, [(unb64(line.id), key)])
        if member not in self.file.members:
            self.file.members.append(member)
        self._save()

    async def remove(self, compared: ComparedRoll, line: OnRoll) -> None:
        """Takes a voter off the roll, which ends their code."""
        await self.organiser.remove_voter(compared.id, unb64(line.id))
        self.note(compared.election, [], [compared.followed.members[line.id]])

    def note(
        self,
        shown: Mapping[str, Any],
        corrected: Sequence[tuple[CodeHolder, Mapping[str, str | Weight]]],
        removed: Sequence[CodeHolder],
    ) -> None:
        """Writes into the file what has changed on the roll of this election."""
        for member, fields in corrected:
            for name, value in fields.items():
                setattr(member, name, value if isinstance(value, str) else f"{Decimal(value):f}")
        # A server that knows the member would give them the same place again, and an earlier round needs the name.
        gone = {id(one) for one in removed} if (shown["way"], self.file.election) == ("code", shown["id"]) else set()
        self.file.members[:] = [one for one in self.file.members if id(one) not in gone]
        if corrected or gone:
            self._save()

    async def prepare_opening(self, compared: ComparedRoll, vote: bytes = b"") -> ComparedOpening:
        """Show its definition to a person before `Organiser.open` signs it. Raises Untrusted.

        If a meeting's list was compared, name the `vote` to open.
        """
        prepared = await self.organiser.prepare_opening(vote or compared.id)
        present = {line["id"] async for line in self.organiser.voters(vote)} if vote else None
        with doubting("the opening shown does not parse"):
            document, digests = unb64(prepared["definition"]), unb64(prepared["digests"])
            definition = decode_definition(document)
        if (definition.organiser_key, definition.way or "mail") != (self._key.public.hex(), compared.election["way"]):
            raise Untrusted("the opening names another key or way than the code file")
        compared = compared._replace(roll=(_regrouped if vote else _as_merged)(compared.roll, definition))
        roll = compared.roll
        if definition.meeting and definition.meeting.entitled is not msgspec.UNSET:
            roll = [msgspec.structs.replace(line, weight=Decimal(1)) for line in roll]
        if definition.roll != _frozen([line for line in roll if present is None or line.id in present], digests):
            raise Untrusted("the opening has another roll than was compared with the code file")
        if definition.meeting != (_meeting(compared, definition, present or set()) if vote else msgspec.UNSET):
            raise Untrusted("the opening names another meeting or other members than were compared with the code file")
        if not _has_classes_for([line for line in roll if not line.guest], definition):
            raise Untrusted("the opening has other weights or groups than were compared with the code file")
        return ComparedOpening(election_id(document), definition)


def _key_of(issuer: Issuer, member: CodeHolder) -> bytes:
    return issuer.newest_key(member) or issuer.issue(member).key


def _line(member: CodeHolder, key: bytes, compared: ComparedRoll) -> RollMember:
    """With the way `code`, nothing in it says who the member is."""
    line = RollMember(id=unb64(member.voter), weight=normal_weight(Decimal(member.weight)), group=member.group, key=key)
    if compared.election["way"] != "code":
        line.number, line.name, line.email = member.number, member.name, member.email
    return line


def _meeting(compared: ComparedRoll, definition: Definition, present: set[str]) -> InMeeting:
    """Who is a guest, and who is excluded, no code file knows: a person must confirm that."""
    barred = {person.id for person in (definition.meeting and definition.meeting.excluded) or ()}
    people = sorted(
        (unb64(line.id).hex(), line) for line in compared.roll if line.guest or unb64(line.id).hex() in barred
    )

    def terms(line: OnRoll) -> tuple[str, int, int]:
        return ("", 0, 0) if line.guest else (line.group or "", *split(line.weight))

    is_by_heads = definition.meeting and definition.meeting.entitled is not msgspec.UNSET
    return InMeeting(
        compared.id.hex(),
        census(terms(line) for line in compared.roll if not line.guest),
        [Guest(name, unb64(line.key or "").hex()) for name, line in people if line.guest] or msgspec.UNSET,
        [Excluded(name, *terms(line)) for name, line in people if name in barred] or msgspec.UNSET,
        census(terms(line) for line in compared.roll if line.id in present) if is_by_heads else msgspec.UNSET,
    )


def _as_merged(roll: Sequence[OnRoll], definition: Definition) -> list[OnRoll]:
    """A voter may be in another class only if every question counts its ballots in the same way."""
    classes, listed = definition.franchises(), [Franchise(line.weight, line.group or "") for line in roll]
    moves = {franchise: class_for(definition.questions, classes, franchise) for franchise in set(listed)}
    return [
        msgspec.structs.replace(line, weight=Decimal(moves[franchise].weight), group=moves[franchise].group)
        for line, franchise in zip(roll, listed, strict=True)
    ]


def _regrouped(roll: Sequence[OnRoll], definition: Definition) -> list[OnRoll]:
    """In a meeting, a member may be in another group only if that gets the same questions. Weights stay."""
    groups = [line.group for line in definition.meeting.members] if definition.meeting else []
    moves = {group: group_for(definition.questions, groups, group or "") for group in {line.group for line in roll}}
    return [msgspec.structs.replace(line, group=moves[line.group]) for line in roll]


def _has_classes_for(roll: Sequence[OnRoll], definition: Definition) -> bool:
    """A voter outside the weight classes cannot vote. A meeting's vote has them for its absent members too."""
    franchises = {Franchise(one.weight, one.group or "") for one in roll}
    decimals = decimals_of(franchises)
    wanted = {(in_units(weight, decimals), group) for weight, group in franchises}
    are_same = (set(definition.weight_classes()), definition.decimals or 0) == (wanted, decimals)
    return are_same and voting_named(definition.scheme).has_sound_classes(definition)


def _frozen(roll: Sequence[OnRoll], digests: bytes) -> Roll:
    """Size and root of these voters' leaves. `digests` are their last fields, which only the servers can make."""
    with doubting("the roll shown does not parse"):
        heads = [
            roll_leaf(unb64(one.id), normal_weight(one.weight), bytes(HASH_SIZE), one.group or "", unb64(one.key or ""))
            for one in roll
        ]
    places = zip(sorted(heads), range(0, len(digests), HASH_SIZE), strict=False)
    return Roll(len(roll), root_of(leaf[:-HASH_SIZE] + digests[at : at + HASH_SIZE] for leaf, at in places).hex())
