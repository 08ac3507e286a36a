"""The codes of a code file, for the roll of one election (docs/protocol/elections.md, "The code file"). No input or
output."""

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Any, Literal, NamedTuple

import msgspec

from ..ledger.format.base64url import b64, unb64
from ..voting.codes import fingerprint, make_code, organiser_key, voter_key
from ..voting.definitions.way import Way
from .code_file import MOST_ISSUES, CodeFile, CodeFileError, CodeHolder, IdText

MOST_SEARCHES = 20
"""After so many searches in vain, the keys that the file does not know are taken for foreign."""

DifferenceKind = Literal["added", "unknown", "missing", "changed", "foreign", "ended"]
DIFFERENCES: dict[DifferenceKind, str] = {
    "added": "added with another copy of the code file",
    "unknown": "on the roll, but not in the code file",
    "missing": "in the code file, but not on the roll",
    "changed": "on the roll with another weight or group than in the code file",
    "foreign": "on the roll with a key that the code file did not make",
    "ended": "on the roll without the key of their newest code",
}


class OnRoll(msgspec.Struct, frozen=True):
    """A voter as the API shows one, with ids and keys in base64url."""

    id: IdText
    weight: Decimal
    group: str | None = None
    key: str | None = None
    number: str | None = None
    name: str | None = None
    email: str | None = None
    status: str = ""
    guest: bool = False

    def as_member(self) -> CodeHolder:
        known: dict[str, Any] = {name: getattr(self, name) or "" for name in ("number", "name", "email", "group")}
        return CodeHolder(voter=self.id, weight=f"{self.weight:f}", **known)


class Issue(NamedTuple):
    code: str
    key: bytes


class Difference(NamedTuple):
    kind: DifferenceKind
    member: CodeHolder


class Followed(NamedTuple):
    """By the ids on the roll: who each voter is, and the code of each whose key there is the file's newest."""

    members: dict[str, CodeHolder]
    codes: dict[str, str]
    differences: list[Difference]


class Issuer:
    """What it makes or finds, it notes in the members' `issues`."""

    def __init__(self, file: CodeFile, election: bytes, way: Way) -> None:
        self.file, self._election = file, b64(election)
        self.key = organiser_key(file.seed)
        self.fingerprint = fingerprint(self.key.public, way)

    def issue(self, member: CodeHolder, on_roll: str | None = None) -> Issue:
        """The member's next code. `on_roll`: their key now, which may come from another copy. Raises CodeFileError."""
        if on_roll:
            self._find(member, on_roll)
        number = member.issues.get(self._election, 0) + 1
        if number > MOST_ISSUES:
            raise CodeFileError(f"{member.label} has had {MOST_ISSUES} codes, and gets no more")
        member.issues[self._election] = number
        return self._derive(member, self._election, number)

    def newest_key(self, member: CodeHolder) -> bytes:
        """Empty if the member has no code."""
        made_in = self._election if self._election in member.issues else next(reversed(member.issues), None)
        return self._derive(member, made_in, member.issues[made_in]).key if made_in else b""

    def follow(self, roll: Sequence[OnRoll]) -> Followed:
        """Finds the codes of the keys on the roll, and where it differs from the file."""
        left = {member.voter: member for member in self.file.members}
        ids = {line.id for line in roll}
        # Whose name or address was corrected has a new id on the roll, and the old key.
        moved = {b64(self.newest_key(member)): voter for voter, member in left.items() if voter not in ids}
        followed, in_vain = Followed({}, {}, []), 0
        for line in roll:
            known = left.pop(moved.get(line.key, line.id) if line.key else line.id, None)
            member = followed.members[line.id] = known or line.as_member()
            code, is_ended = self._find(member, line.key, in_vain < MOST_SEARCHES) if line.key else ("", False)
            if code and not is_ended:
                followed.codes[line.id] = code
            if line.key and not code:
                in_vain += 1
                followed.differences.append(Difference("foreign", member))
            elif known is None:
                followed.differences.append(Difference("added" if line.key else "unknown", member))
            elif is_ended or (member.issues and not line.key):
                followed.differences.append(Difference("ended", member))
            elif (line.weight, line.group or "") != (Decimal(member.weight), member.group):
                followed.differences.append(Difference("changed", member))
        followed.differences.extend(Difference("missing", member) for member in left.values())
        return followed

    def _find(self, member: CodeHolder, key: str, searches: bool = True) -> tuple[str, bool]:
        """The code of this key, or "", and whether the member has a newer one."""
        issues = member.issues
        for made_in, number in self._candidates(member, searches):
            code, own = self._derive(member, made_in, number)
            if b64(own) == key:
                issues[made_in] = max(number, issues.get(made_in, 0))
                return code, number < issues[made_in] or (made_in != self._election and self._election in issues)
        return "", False

    def _candidates(self, member: CodeHolder, searches: bool) -> Iterator[tuple[str, int]]:
        """The likeliest first."""
        yield from member.issues.items()
        elections = dict.fromkeys((self._election, self.file.election, *member.issues))
        for number in range(1, (MOST_ISSUES if searches else 1) + 1):
            yield from ((made_in, number) for made_in in elections)

    def _derive(self, member: CodeHolder, made_in: str, number: int) -> Issue:
        code = make_code(self.file.seed, unb64(made_in), unb64(member.voter), number, self.fingerprint)
        return Issue(code, voter_key(code).public)
