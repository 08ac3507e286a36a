"""When two records are the same person. Lists, code files and the leader all ask here.

Numbers decide, if both have one. Otherwise it is the same person if the address is the same and the names do not
differ; or, without an address, if the name is the same. `web/lists/members.mjs` has the same rule.

>>> is_same(Identity.of(name="Petra Novak"), Identity.of(number="7", name="PETRA NOVAK"))
True
>>> is_same(Identity.of(name="Ada", email="berg@example.org"), Identity.of(name="Joon", email="berg@example.org"))
False
"""

import unicodedata
from collections.abc import Iterable, Iterator
from typing import NamedTuple, Self

Part = str | bytes


def folded(text: str) -> str:
    """The same for all spellings that differ only in case, such as Strauß and STRAUSS. Nodes store tags made of it."""
    if text.isascii():
        return text.lower()
    return unicodedata.normalize("NFKC", text).upper().lower().replace("i\u0307", "i")


class Identity(NamedTuple):
    """Folded texts, or the tags that stand for them on a node. What is not known is empty."""

    number: Part
    name: Part
    email: Part

    @classmethod
    def of(cls, number: str = "", name: str = "", email: str = "") -> Self:
        return cls(folded(number), folded(name), email.lower())


def are_different(one: Part, other: Part) -> bool:
    """Whether both are known, and differ."""
    return bool(one and other and one != other)


def is_same(one: Identity, other: Identity) -> bool:
    if one.number and other.number:
        return one.number == other.number
    if one.email or other.email:
        return one.email == other.email and not are_different(one.name, other.name)
    return bool(one.name) and one.name == other.name


class IdentityIndex[T]:
    """Finds the values of everybody who `is_same`, without comparing all with all, even behind one mailbox."""

    def __init__(self) -> None:
        self._by_number: dict[Part, list[T]] = {}
        self._numbered: dict[Part, dict[Part, list[T]]] = {}
        self._unnumbered: dict[Part, dict[Part, list[T]]] = {}

    def add(self, identity: Identity, value: T) -> None:
        number, name, email = identity
        if number:
            self._by_number.setdefault(number, []).append(value)
        if email or name:
            by_email = self._numbered if number else self._unnumbered
            by_email.setdefault(email, {}).setdefault(name, []).append(value)

    def matches(self, identity: Identity) -> Iterator[T]:
        """The closest first: by number, then by name and address, then by address alone."""
        number, name, email = identity
        yield from self._by_number.get(number, ())
        tables = (self._unnumbered,) if number else (self._unnumbered, self._numbered)
        mailboxes = [table[email] for table in tables if email in table]
        for by_name in mailboxes:
            yield from by_name.get(name, ())
        for by_name in mailboxes if email else ():
            others: Iterable[Part] = [name[:0]] if name else filter(None, by_name)
            for other in others:
                yield from by_name.get(other, ())
