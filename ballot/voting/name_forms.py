"""How a name changes in a sentence, and which words make it somebody else's.

>>> genitive("Anna Kowalska", "pl")
'anny kowalskiej'
"""

from collections.abc import Mapping

from .definitions.language import Language

GIVEN_NAMES = frozenset(
    """
    abdul adam ahmed alexander ali alice amy ana andrea andreas andrew ann anna anne anthony antonio ayse barbara beth
    betty billy bobby carl carlos carmen carol catherine charles charlotte christian christine christopher claire
    daniel david edward elena elisabeth elizabeth ella ellen emily emma eric erik ernst eva fatima fatma francesco
    francisco francois franz friedrich georg george gian giovanni giuseppe hanna hannah hans heinz helen henry isabel
    jacques james jan jane jean jennifer jo joao johann johanna johannes john jorge jose josef joseph juan julia julie
    kai karen karl kate katharina klaus lars laura lea lee leigh lena lily linda lisa louis louise lucy luis manuel marc
    marco margaret maria marie mario martha martin mary matthew mehmet michael michel miguel mohamed mohammed muhammad
    mustafa nancy patricia patrick paul pedro peggy peter philip pier pierre rachel rebecca richard robert rosa rose
    ruth sally sara sarah sofia sophie stefan stephen sue susan thomas tom wilhelm william wolfgang
    """.split()  # noqa: SIM905
)
"""Common first parts of a double name, without accents. A capital alone does not tell them from "Treasurer"."""

# The first ending that fits is replaced. A woman's surname changes only if it has a feminine ending.
_FEMININE = {
    "pl": {"ska": "skiej", "cka": "ckiej", "ka": "ki", "ga": "gi", "ia": "ii", "ja": "ji", "la": "li", "a": "y"},
    "uk": {"ька": "ької", "ова": "ової", "ія": "ії", "я": "і", "а": "и"},  # noqa: RUF001
}
_MASCULINE = {
    "pl": {"i": "iego", "y": "ego", "ek": "ka", "eł": "ła", "": "a"},
    "uk": {"ий": "ого", "й": "я", "ь": "я", "о": "а", "": "а"},  # noqa: RUF001
}


def genitive(name: str, language: Language) -> str:
    """The regular genitive of a full name, or the name itself where an apostrophe or another word forms it.

    A single name is left alone, because "Andreas" is rarely the genitive of "Andrea".
    """
    words = name.lower().split()
    if not words[1:]:
        return name
    if language in ("de", "nl"):
        return name if words[-1].endswith(("s", "ß", "x", "z")) else f"{name}s"
    if language in _FEMININE:
        is_feminine = any(word.endswith(tuple(_FEMININE[language])) for word in words)
        endings = _FEMININE[language] if is_feminine else _MASCULINE[language]
        return " ".join(_declined(word, endings) for word in words)
    return name


def _declined(word: str, endings: Mapping[str, str]) -> str:
    return next((word.removesuffix(old) + new for old, new in endings.items() if word.endswith(old)), word)
