"""Finds the member whom somebody names: by number, by address, by name, or as a list shows them."""

import re
from collections.abc import Iterable

from .members import Named, searchable

_LABELS = "number", "email", "name", "number name", "name email", "number email", "number name email"


def words_of(text: str) -> list[str]:
    """Without case, accents, order, and the marks that stand between the parts of a label.

    >>> words_of("Müller, Gül · 1042")
    ['1042', 'gul', 'muller']
    """
    return sorted(re.findall(r"[^\s·,;<>()]+", searchable(text)))


class Directory[N: Named]:
    """Finds many members without reading all for each."""

    def __init__(self, members: Iterable[N]) -> None:
        self._members = list(members)
        self._by_label: dict[str, dict[tuple[str, ...], list[N]]] = {}

    def called(self, text: str) -> list[N]:
        """All whom the text names. A number or an address comes before a name. A part of a name is not enough."""
        wanted = tuple(words_of(text))
        found = (self._index(fields).get(wanted) for fields in _LABELS) if wanted else ()
        return next(filter(None, found), [])

    def _index(self, fields: str) -> dict[tuple[str, ...], list[N]]:
        if fields not in self._by_label:
            index = self._by_label[fields] = {}
            for member in self._members:
                label = " ".join(getattr(member, field) for field in fields.split())
                index.setdefault(tuple(words_of(label)), []).append(member)
        return self._by_label[fields]


def called[N: Named](members: Iterable[N], text: str) -> list[N]:
    return Directory(members).called(text)
