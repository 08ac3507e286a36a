"""Finds people's whole names and addresses in free text, and replaces them by a mark.

>>> mentions = Mentions(["Berg, Anna"], ["anna@example.org"], others=["Tom Berg"])
>>> mentions.redact("ANNA BERG (Anna@example.org) thanked Tom Berg.")
'[erased] ([erased]) thanked Tom Berg.'
>>> mentions.doubts("Tom Berg thanked Anna.")
['Anna']
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator, Sequence
from copy import copy
from typing import Self

from .definitions.language import Language
from .name_forms import GIVEN_NAMES, genitive

# In Thai, Japanese, Chinese and Korean, no space ends a name. Each of their characters is a token by itself.
_UNSPACED = r"\u0e00-\u0e7f\u3040-\u30ff\u3400-\u9fff\uac00-\ud7af"
_LETTER = rf"(?:[^\W_{_UNSPACED}]|[\u0300-\u036f])"
_WORD = rf"{_LETTER}+(?:-{_LETTER}+)*"
_ADDRESS = rf"(?:{_LETTER}|_)[\w.+'%&-]{{0,63}}@{_LETTER}+(?:[.-]+{_LETTER}+)*"
_TOKEN = re.compile(rf"{_ADDRESS}|{_WORD}|\S")
_ACCENTS = re.compile(r"[\u0300-\u036f]")
_TITLES = re.compile(r"^(?:\w{2,5}\.\s+)+(?=\S+\s+\S)")
_BRACKETS = re.compile(r" \([^()]*\)$")
_NUMBER_BEFORE = re.compile(r"\d(?:\.|st|nd|rd|th)? $")
_NUMBER_AFTER = re.compile(r" \d")
_WORD_AFTER = re.compile(r"[ \u00a0]\w")
SHORTEST_DOUBT = 3
FEW_WORDS = 50

Phrase = tuple[str, ...]


def _folded(text: str) -> str:
    if text.isascii():
        return text.lower()
    plain = _ACCENTS.sub("", unicodedata.normalize("NFKD", text))
    return plain.casefold().replace("\N{RIGHT SINGLE QUOTATION MARK}", "'")


def _phrase(text: str) -> Phrase:
    return tuple(map(_folded, _TOKEN.findall(text)))


def _spellings(name: str, language: Language) -> set[Phrase]:
    """The name as a list has it, without a group in brackets, surname last, without titles, and in the genitive."""
    bare = _BRACKETS.sub("", name)
    surname, _, given = bare.partition(",")
    spoken = f"{given} {surname}".strip()
    untitled = _TITLES.sub("", spoken)
    forms = {name, bare, spoken, untitled, genitive(untitled, language)}
    return {_phrase(form) for form in forms if sum(map(str.isalpha, form)) > 1}


def _is_beside_number(text: str, start: int, end: int) -> bool:
    return bool(_NUMBER_BEFORE.search(text, max(0, start - 4), start) or _NUMBER_AFTER.match(text, end))


def _is_given_name(token: re.Match[str]) -> bool:
    """Whether it is a given name that the next word may continue."""
    is_name = token[0][0].isupper() and _folded(token[0]) in GIVEN_NAMES
    return is_name and bool(_WORD_AFTER.match(token.string, token.end()))


class Mentions:
    """The names of `others` stay, even if one is the same as an erased name, or contains it.

    So does a name that has another given name before it: Mary Ann Lee may be a guest, and not Ann Lee.
    """

    def __init__(
        self,
        names: Iterable[str],
        addresses: Iterable[str],
        others: Iterable[str] = (),
        mark: str = "[erased]",
        language: Language = "en",
    ) -> None:
        self.mark = mark
        self._as_listed = {*names}
        self._names = {phrase for name in self._as_listed for phrase in _spellings(name, language)}
        self._addresses = {_phrase(address) for address in addresses if address}
        self._others = {_phrase(mark), *(phrase for name in others for phrase in _spellings(name, language))}
        self._lengths = sorted({*map(len, self._names | self._addresses | self._others)}, reverse=True)
        self._words = {word for phrase in self._names | self._addresses for word in phrase}

    def except_in(self, public_text: str) -> Self:
        """Leaves alone whoever is named in this text."""
        narrower = copy(self)
        narrower._others = self._others | {phrase for _, _, phrase in self._phrases(public_text)}
        return narrower

    def redact(self, text: str, *, is_about_them: bool = False) -> str:
        """If the text `is_about_them`, a part of the name and a namesake's name mean them too."""
        pieces = []
        copied = 0
        for start, end, phrase in self._phrases(text):
            may_be_month = len(phrase) == 1 and phrase in self._names and _is_beside_number(text, start, end)
            is_whole = self._is_whole(phrase, text[start:end]) and not may_be_month
            is_certain = is_whole and phrase not in self._others
            if is_certain or (is_about_them and (is_whole or self._is_part(phrase, text[start:end]))):
                pieces += [text[copied:start], self.mark]
                copied = end
        return "".join([*pieces, text[copied:]])

    def occur_in(self, text: str) -> bool:
        return self.redact(text) != text

    def doubts(self, text: str, *, whole_only: bool = False) -> list[str]:
        """The words that a person must judge: a whole name or address that is left, or a part of a name."""
        found = []
        for start, end, phrase in self._phrases(text):
            written = text[start:end]
            has_whole = self._is_whole(phrase, written) or (phrase not in self._others and phrase[1:] in self._names)
            if has_whole or (not whole_only and self._is_part(phrase, written)):
                found.append(written)
        return list(dict.fromkeys(found))

    def _is_part(self, phrase: Phrase, written: str) -> bool:
        word = phrase[-1]
        is_shared = not self._words.isdisjoint([word, word.removesuffix("s"), *word.split("-")])
        return is_shared and phrase not in self._others and len(written) >= SHORTEST_DOUBT and not written.islower()

    def _is_whole(self, phrase: Phrase, written: str) -> bool:
        """A name of one word needs its capital: Will is erased, and "will" stays."""
        is_plain_word = len(phrase) == 1 and written.islower() and written not in self._as_listed
        return phrase in self._addresses or (phrase in self._names and not is_plain_word)

    def _phrases(self, text: str) -> Iterator[tuple[int, int, Phrase]]:
        """Divides the text into known names and single tokens, each with its start and end."""
        if len(self._words) <= FEW_WORDS and not any(map(_folded(text).__contains__, self._words)):
            return
        tokens = list(_TOKEN.finditer(text))
        words = [_folded(token[0]) for token in tokens]
        position = 0
        while position < len(tokens):
            phrase = self._longest(words, position)
            if len(phrase) == 1 and phrase not in self._names and _is_given_name(tokens[position]):
                following = self._longest(words, position + 1)
                if len(following) > 1 and following in self._names:
                    phrase += following
            yield tokens[position].start(), tokens[position + len(phrase) - 1].end(), phrase
            position += len(phrase)

    def _longest(self, words: Sequence[str], position: int) -> Phrase:
        for length in self._lengths:
            phrase = tuple(words[position : position + length])
            if phrase in self._names or phrase in self._addresses or phrase in self._others:
                return phrase
        return (words[position],)
