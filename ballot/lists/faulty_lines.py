"""Whom the lines of a list may name that could not be read. `web/lists/faulty-lines.mjs` does the same."""

import re
from collections import defaultdict
from collections.abc import Iterable

from .members import Named, folded


def _words(text: str) -> list[str]:
    """The last word before an "@" keeps that sign."""
    return re.findall(r"[^\W_]+@?", folded(text))


class FaultyLines:
    def __init__(self, lines: Iterable[str]) -> None:
        self._lines = defaultdict[str, set[int]](set)
        for place, line in enumerate(lines):
            for word in _words(line):
                self._lines[word].add(place)
                self._lines[word.removesuffix("@")].add(place)

    def may_name(self, member: Named) -> bool:
        """By the number, the name, or the address without its domain. Without a name, even its "@" may be missing."""
        mailbox = member.email.partition("@")[0]
        clues = member.number, member.name, f"{mailbox}@" if member.name else mailbox
        return bool(self._lines) and any(words and self._have(words) for words in map(_words, clues))

    def _have(self, words: list[str]) -> bool:
        return bool(set.intersection(*(self._lines.get(word, set()) for word in words)))
