"""When two records may be one person, although `voting/identity.py` tells them apart. Then somebody must be asked.

The readers of lists, the comparison with a roll and the leader all ask here. `web/lists/likeness.mjs` does the same.

>>> name_key("Núñez, Dr. José") == name_key("Jose Nunez"), are_alike("Lund, E.", "Eva Lund"), unpadded("A-007")
(True, True, 'a-7')
"""

import re
from collections import defaultdict
from collections.abc import Iterator
from functools import lru_cache
from itertools import combinations, permutations

from ..voting.identity import are_different, folded
from .members import Named, searchable
from .words import NAMES

HOUSEHOLD = 20
"""Behind one address, this many names are compared word by word. The others are compared by their keys."""

_TITLES, _GENERATION = frozenset(NAMES["title"].split("|")), re.compile(NAMES["generation"])
_PLAIN_LETTERS = str.maketrans({"ø": "o", "ł": "l", "đ": "d", "\u0131": "i", "æ": "a", "œ": "o", "'": "", "\u2019": ""})
_UMLAUT, _WORD = re.compile("(?<=[aou])e"), re.compile(r"[^\s!-/:-@\[-`{-~\u00b7\u2010-\u2015\u3001\u30fb]+")
_ZEROS, _DIGIT = re.compile("(?<![0-9])0+(?=[0-9])"), re.compile("[0-9]")


def unpadded(number: str) -> str:
    """The number without the zeros that a spreadsheet drops."""
    return _ZEROS.sub("", folded(number)) if "0" in number else folded(number)


def _words(name: str) -> list[str]:
    """Müller, Mueller and Muller are one word."""
    return _WORD.findall(_UMLAUT.sub("", searchable(name).translate(_PLAIN_LETTERS)))


def _without_titles(words: list[str]) -> list[str]:
    """In "Mrs Berg" the title is all that tells her from "Mr Berg", so it stays."""
    kept = [word for word in words if word not in _TITLES]
    return kept if len(kept) > 1 else words


@lru_cache(4096)
def name_key(name: str) -> str:
    """The same in any order, and with any titles and accents. Nodes store tags made of it."""
    return " ".join(sorted(_without_titles(_words(name)))) or folded(name)


def shorter_keys(name: str) -> list[str]:
    """The keys of the name without one word, which may be a middle name, or a title that we do not know."""
    words = name_key(name).split()
    places = (at for at, word in enumerate(words) if not _GENERATION.fullmatch(word)) if 2 < len(words) < 8 else ()
    return [" ".join(words[:at] + words[at + 1 :]) for at in places]


@lru_cache(4096)
def _joined(name: str) -> list[str]:
    """The name without spaces, beginning at each of its words. So "Lund, Annemarie" meets "Anne-Marie Lund"."""
    words = _without_titles(_words(name))
    return ["".join(words[at:] + words[:at]) for at in range(len(words))] if len(words) < 8 else []


def _parts(name: str) -> list[str]:
    """Full names that are alike have one of these in common: their letters, or a word with the initial of another.
    A name with a number in it, such as "Flat 12", has none.
    """
    words = name_key(name).split()[:8]
    pairs = [f"{word} {other[0]}" for word, other in permutations(words, 2) if len(word) > 1]
    return [] if _DIGIT.search(name) else [*_joined(name), *pairs]


def stored_keys(name: str) -> list[str]:
    """If `Lookalikes.sharing` finds a name by another, these include one whole group of the other's `wanted_keys`, or
    its `name_key` is among the other's `contained_keys`. Nodes store tags made of them.

    >>> [any(map(set(stored_keys("Eva Lund")).issuperset, wanted_keys(name))) for name in ("E. Lund", "Erik Lund")]
    [True, False]
    """
    if _DIGIT.search(name):
        return shorter_keys(name)
    words = name_key(name).split()[:8]
    return [*_common_keys(words), *(f"{word} {other[0]}." for word, other in permutations(words, 2) if len(word) > 1)]


def contained_keys(name: str) -> set[str]:
    """The keys of the name, and of all names that have only some of its words."""
    words = name_key(name).split()
    sizes = range(2, len(words)) if _is_written_out(words) else ()
    return {name_key(name), *shorter_keys(name), *(" ".join(some) for n in sizes for some in combinations(words, n))}


def wanted_keys(name: str) -> list[list[str]]:
    """Groups of keys. Where surnames are few, thousands have two words in common. So a name that is written out finds
    only those that have all its words or letters, an initial, or one of its words twice.
    """
    if _DIGIT.search(name):
        return [[name_key(name)]]
    words = name_key(name).split()[:8]
    pairs = [(word, other) for word, other in permutations(words, 2) if len(word) > 1]
    letters, *word_pairs = _common_keys(words)
    single = [letters, *(" ".join(sorted((word, other[0]))) for word, other in pairs)]
    if _is_written_out(words):
        single += (f"{word} {word}" for word in words)
        return [word_pairs, *([key] for key in single)]
    single += (f"{word} {other}." for word, other in pairs if len(other) == 1)
    return [[key] for key in (*single, *word_pairs)]


def _is_written_out(words: list[str]) -> bool:
    return 2 < len(set(words)) == len(words) < 8 and all(len(word) > 1 for word in words)


def _common_keys(words: list[str]) -> list[str]:
    """All the letters, wherever the spaces are, and each pair of the sorted words."""
    return ["".join(sorted("".join(words))), *map(" ".join, combinations(words, 2))]


def first_name(name: str) -> str:
    """It follows a last name that has a comma after it, or is in capitals. "Mr Berg" has none."""
    after_comma = name.partition(",")[2].split()
    written = [word for word in after_comma or name.split() if "".join(_words(word)) not in _TITLES]
    if len(written) < 2 and not after_comma:
        return ""
    return next(iter(_words(next((word for word in written if not word.isupper()), " ".join(written)))), "")


@lru_cache(16384)
def are_alike(name: str, other: str) -> bool:
    """Whether one name has all words of the other, or their initials, or only other spaces. Both must be of one
    generation.
    """
    these, those = name_key(name).split(), name_key(other).split()
    if set(filter(_GENERATION.fullmatch, these)) != set(filter(_GENERATION.fullmatch, those)):
        return False
    return _is_within(these, those) or _is_within(those, these) or not set(_joined(name)).isdisjoint(_joined(other))


def _is_within(words: list[str], others: list[str]) -> bool:
    initials = {other[0] for other in others if other not in words and other[0] < "\u0600"}
    return all(word in others or word in initials for word in words)


def is_recognised(one: Named, other: Named) -> bool:
    """Whether two records with one number are one person. The number alone proves nothing, because lists are renumbered
    and free numbers are given to others.
    """
    if one.name and other.name:
        return are_alike(one.name, other.name)
    return not are_different(one.email.lower(), other.email.lower())


def may_be_same(one: Named, other: Named) -> bool:
    """Whether they are probably one person: a name is missing, the last name has changed, or a letter was mistyped."""
    if not (one.name and other.name) or is_recognised(one, other):
        return True
    has_moved = are_different(one.email.lower(), other.email.lower())
    is_mistyped = not has_moved and not _with_a_letter_less(one.name).isdisjoint(_with_a_letter_less(other.name))
    return is_mistyped or first_name(one.name) == first_name(other.name) != ""


def _with_a_letter_less(name: str) -> set[str]:
    """The whole name is among them. In a very short one, every letter counts."""
    return {text[:at] + text[at + 1 :] for text in _joined(name) if len(text) > 5 for at in range(len(text) + 1)}


class Lookalikes[T]:
    """Finds the values of those who resemble a person, without comparing all with all."""

    def __init__(self) -> None:
        self._by_number: dict[str, list[tuple[Named, T]]] = defaultdict(list)
        self._by_email: dict[str, list[tuple[Named, T]]] = defaultdict(list)
        self._in_crowd: dict[tuple[str, str], list[tuple[Named, T]]] = defaultdict(list)
        self._by_name: dict[str, list[tuple[Named, T]]] = defaultdict(list)
        self._by_shorter_name: dict[str, list[tuple[Named, T]]] = defaultdict(list)
        self._by_part: dict[str, list[tuple[Named, T]]] = defaultdict(list)
        self._unsorted: list[tuple[Named, T]] = []  # Names are indexed only when `sharing` needs them.

    def add(self, person: Named, value: T) -> None:
        record, email = (person, value), person.email.lower()
        if person.number:
            self._by_number[unpadded(person.number)].append(record)
        if email:
            self._by_email[email].append(record)
        if not email or len(self._by_email[email]) > HOUSEHOLD:
            self._in_crowd[email, name_key(person.name)].append(record)
        self._unsorted.append(record)

    def alike(self, person: Named) -> Iterator[T]:
        """Those who are probably this person: the names are alike, and so are the numbers, or else the addresses."""
        number, email = unpadded(person.number), person.email.lower()
        for other, value in self._by_number.get(number, ()):
            if are_alike(person.name, other.name):
                yield value
        nearby = self._by_email.get(email, [])[:HOUSEHOLD]
        if person.name and (not email or len(nearby) == HOUSEHOLD):
            nearby += self._in_crowd.get((email, name_key(person.name)), [])[:HOUSEHOLD]
        for other, value in nearby:
            if other.name and not (number and other.number) and are_alike(person.name, other.name):
                yield value

    def sharing(self, person: Named) -> Iterator[T]:
        """Those who have this person's number, address or name, or a name that is alike, and no other number."""
        number = unpadded(person.number)
        return (
            value for other, value in self._with_any_detail(person) if not are_different(number, unpadded(other.number))
        )

    def _with_any_detail(self, person: Named) -> Iterator[tuple[Named, T]]:
        for other, value in self._unsorted:
            self._by_name[name_key(other.name)].append((other, value))
            for key in shorter_keys(other.name):
                self._by_shorter_name[key].append((other, value))
            for part in _parts(other.name):
                self._by_part[part].append((other, value))
        self._unsorted.clear()
        yield from self._by_number.get(unpadded(person.number), ())
        yield from self._by_email.get(person.email.lower(), ())
        if person.name:
            for key in (name_key(person.name), *shorter_keys(person.name)):
                yield from self._by_name.get(key, ())
            yield from self._by_shorter_name.get(name_key(person.name), ())
            similar = (record for part in _parts(person.name) for record in self._by_part.get(part, [])[:HOUSEHOLD])
            yield from ((other, value) for other, value in similar if are_alike(person.name, other.name))
