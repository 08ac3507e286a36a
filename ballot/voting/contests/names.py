"""Compares candidates' names, and their answers for limits, where no id says who is who.

This serves drafts only. A count compares exact texts, so that its result never depends on Unicode's tables.
"""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterable, Mapping
from difflib import SequenceMatcher, get_close_matches
from itertools import pairwise
from typing import NamedTuple, Self

from ..definitions.looks import look

_APOSTROPHES = re.compile("['\u2018\u2019\u201b\u02bb\u02bc`\u00b4\u2032]+")
_WITHOUT_STROKES = str.maketrans("øłđ", "old")


def same_key(text: str) -> str:
    """Equal for texts that differ only in case, or in the kind or number of spaces and apostrophes.

    >>> same_key("Pat  O`Neil") == same_key("PAT O'NEIL"), same_key("Ward 1.1") == same_key("Ward 11")
    (True, False)
    """
    return look(_APOSTROPHES.sub("'", text).upper()).replace("i\N{COMBINING DOT ABOVE}", "i")


def is_named_in(text: str, name: str) -> bool:
    """Whether the text has this name, and not just a longer word that contains it. The console has a port.

    >>> is_named_in("Elect ILKA  MOOR?", "Ilka Moor"), is_named_in("Elect Ilka Moorhouse?", "Ilka Moor")
    (True, False)
    """
    parts = re.split(re.escape(same_key(name)), same_key(text))
    neighbours = (before[-1:] + after[:1] for before, after in pairwise(parts))
    return any(letters.lower() == letters.upper() for letters in neighbours)


class Spellings:
    """Finds a person among these names. `people` has the id of each name whose bearer is known.

    >>> spellings = Spellings(["Jan de Vries"], {"Jan de Vries": "one", "Jan De Vries": "another"})
    >>> spellings.find("JAN DE VRIES"), spellings.find("Jan De Vries")
    ('Jan de Vries', None)
    """

    def __init__(self, names: Iterable[str], people: Mapping[str, str]) -> None:
        self._people = people
        self._by_key = defaultdict[str, list[str]](list)
        for name in names:
            self._by_key[same_key(name)].append(name)

    def find(self, name: str) -> str | None:
        """Her spelling among them, and the exact one if there are several."""
        alike = self._by_key.get(same_key(name), []) if self._by_key else []
        if name in alike:
            return name
        person = self._people.get(name)
        return next((other for other in alike if not person or self._people.get(other, person) == person), None)


def _words(text: str) -> list[str]:
    letters = unicodedata.normalize("NFKD", same_key(text)).translate(_WITHOUT_STROKES)
    return re.findall(r"[^\W_]+", "".join(letter for letter in letters if not unicodedata.combining(letter)))


def near_keys(text: str) -> set[str]:
    """Two texts share one of these if they differ at most in accents, punctuation, spaces or the order of words."""
    words = _words(text) or [same_key(text)]
    return {"".join(words), "".join(sorted(words))}


def are_near(text: str, other: str) -> bool:
    """
    >>> are_near("Acme Ltd.", "Acme Ltd"), are_near("Müller, Jo", "Jo Muller"), are_near("Acme", "Acme Ltd")
    (True, True, False)
    """
    return not near_keys(text).isdisjoint(near_keys(other))


def are_similar(name: str, other: str) -> bool:
    """Whether they have more than half of their letters in common."""
    return SequenceMatcher(None, " ".join(_words(name)), " ".join(_words(other))).ratio() > 1 / 2


def is_part_of_name(name: str, other: str) -> bool:
    """Whether one of them has all the words of the other.

    >>> is_part_of_name("Lea Schneider", "Lea"), is_part_of_name("Lea", "Leandra")
    (True, False)
    """
    fewer, more = sorted((set(_words(name)), set(_words(other))), key=len)
    return bool(fewer) and fewer <= more


class Name(NamedTuple):
    """A name that is prepared for comparison with many others."""

    key: str
    words: frozenset[str]

    @classmethod
    def of(cls, text: str) -> Self:
        return cls(same_key(text), frozenset(_words(text) or [same_key(text)]))

    def is_variant_of(self, other: Name) -> bool:
        """Tells whether one only adds words to the other, or differs in a letter or two.

        >>> [Name.of("Prof. Jo Müller").is_variant_of(Name.of(text)) for text in ("Jo Muller", "Al Müller")]
        [True, False]
        """
        if self.words <= other.words or other.words <= self.words:
            return True
        return bool(get_close_matches(self.key, [other.key], cutoff=0.85))


def has_part_of_name(text: str, name: str, *, min_letters: int = 3) -> bool:
    """Whether the text has this name, or one of its words, perhaps inflected. A particle such as "van" is not enough.

    >>> has_part_of_name("Dr Moor's election", "Ilka Moor"), has_part_of_name("Otto van Reed", "Ilka van Moor")
    (True, False)
    """
    without_particles = " ".join(part for part in name.split() if not part.islower()) or name
    parts = [part for part in _words(without_particles) if len(part) >= min_letters]
    return is_named_in(text, name) or any(_is_form_of(word, part) for word in _words(text) for part in parts)


def _is_form_of(word: str, name: str) -> bool:
    """Whether the word is this name, or differs only by a short ending. A name of three letters must be exact."""
    return word == name or (len(name) > 3 and word.startswith(name[:-1]) and len(word) <= len(name) + 3)


def may_be_respelled(name: str, other: str) -> bool:
    """Whether each word of one name has its like in the other.

    >>> may_be_respelled("Ana Berg", "Dr Anna Berg"), may_be_respelled("Anna Berg", "Jonas Berg")
    (True, False)
    """

    def are_alike(word: str, counterpart: str) -> bool:
        return are_similar(word, counterpart) or word == counterpart[0] or counterpart == word[0]

    fewer, more = sorted((_words(name), _words(other)), key=len)
    has_counterparts = all(any(are_alike(word, counterpart) for counterpart in more) for word in fewer)
    return are_near(name, other) or (has_counterparts and are_similar(name, other))
