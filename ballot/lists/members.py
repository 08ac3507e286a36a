"""A member as a list names one, and when two lines mean the same member."""

import re
import unicodedata
from collections.abc import Callable
from typing import Protocol

import msgspec

from ..voting.identity import Identity, IdentityIndex
from ..voting.identity import folded as folded
from ..voting.weight import Weight

LONGEST_NUMBER, LONGEST_NAME = 64, 200
_ACCENTS = re.compile("[\u0300-\u036f]")


class RollMember(msgspec.Struct, kw_only=True, gc=False):
    """What is not known is empty. `email` is in its one spelling, and `written` as the list has it.

    `postal`: the lines of the postal address, for letters; no server is told them. `also`: the further lines of this
    member, whose weights are part of `weight`. Only a program gives a member an `id` and a `key`. `distinct`: somebody
    has said that this is another person than those whom it resembles.
    """

    line: int = 0
    number: str = ""
    name: str = ""
    email: str = ""
    written: str = ""
    weight: Weight = 1
    group: str = ""
    postal: tuple[str, ...] = ()
    also: tuple[int, ...] = ()
    id: bytes = b""
    key: bytes = b""
    distinct: bool = False

    @property
    def kind(self) -> str:
        """The word for it in a message."""
        return "member" if self.number or self.name or not self.email else "address"

    def __str__(self) -> str:
        return " ".join(filter(None, (self.number, self.name, self.written or self.email)))


class Named(Protocol):
    @property
    def number(self) -> str: ...
    @property
    def name(self) -> str: ...
    @property
    def email(self) -> str: ...


def identity_of(member: Named) -> Identity:
    return Identity.of(member.number, member.name, member.email)


def searchable(text: str) -> str:
    """As a search compares it: in one case, and without accents."""
    return text.lower() if text.isascii() else _ACCENTS.sub("", unicodedata.normalize("NFKD", text)).casefold()


class Register[N: Named]:
    """Finds a member again, by the rule in `voting/identity.py`."""

    def __init__(self) -> None:
        self._index = IdentityIndex[N]()

    def add(self, member: N) -> None:
        self._index.add(identity_of(member), member)

    def find(self, member: Named, accepts: Callable[[N], bool] = lambda found: True) -> N | None:
        return next(filter(accepts, self._index.matches(identity_of(member))), None)


def differ(one: RollMember, other: RollMember) -> bool:
    """Whether two lines of the same member contradict each other."""
    pairs = (one.name, other.name), (one.email, other.email), (one.group, other.group)
    return any(this and that and folded(this) != folded(that) for this, that in pairs)
