"""The pages' messages in one language, with its plural forms, numbers and lists. See `web/ui/i18n.mjs`."""

import json
import re
from collections.abc import Iterable
from decimal import Decimal
from fractions import Fraction
from functools import cache
from math import floor
from pathlib import Path

from babel import Locale
from babel.lists import format_list
from babel.numbers import format_decimal, format_percent

MESSAGES = Path(__file__).parents[1] / "web" / "ui" / "messages"
AREAS = ("common", "election", "charts", "corrections", "minutes")
LOCALES = {"en": "en_GB", "pt": "pt_PT"}
HALF = Fraction(1, 2)

Number = int | float | Decimal


class Catalogue:
    """
    >>> words = catalogue("de")
    >>> words("charts.counted", count=1200), words.percent(1, 8), words.join(["Ada", "Bo"])
    ('1.200 Stimmen gezählt.', '12,5\\xa0%', 'Ada und Bo')
    """

    def __init__(self, language: str) -> None:
        self.language, self.locale = language, Locale.parse(LOCALES.get(language, language))
        paths = [MESSAGES / language / f"{area}.json" for area in AREAS]
        areas = [json.loads(path.read_text("utf-8")) for path in paths if path.exists()]
        self._messages: dict[str, str | dict[str, str]] = {key: text for area in areas for key, text in area.items()}

    def __call__(self, key: str, /, **values: str | Number) -> str:
        """The message with its values filled in. `count` chooses among plural forms."""
        message = self._messages[key]
        if not isinstance(message, str):
            message = message.get(self.locale.plural_form(Decimal(str(values["count"]))), message["other"])
        shown = {name: value if isinstance(value, str) else self.number(value) for name, value in values.items()}
        return re.sub(r"\{(\w+)\}", lambda found: shown[found[1]], message)

    def __contains__(self, key: str) -> bool:
        return key in self._messages

    def number(self, number: Number | str) -> str:
        """With all its decimals, except trailing zeros."""
        return format_decimal(Decimal(str(number)).normalize(), locale=self.locale, decimal_quantization=False)

    def percent(self, part: Number | str, whole: Number, limits: Iterable[Fraction] = ()) -> str:
        """
        >>> words = catalogue("en")
        >>> words.percent(2, 3), words.percent(4997, 10000), words.percent(1333, 2000, [Fraction(2, 3)])
        ('66.7%', '49.97%', '66.65%')
        """
        return self.percentage(rounded_percent(part, whole, limits))

    def percentage(self, percent: float) -> str:
        return format_percent(Decimal(str(percent)) / 100, locale=self.locale, decimal_quantization=False)

    def join(self, names: Iterable[str]) -> str:
        return format_list(list(names), locale=self.locale)


@cache
def catalogue(language: str) -> Catalogue:
    return Catalogue(language)


def fraction(part: Number | str, whole: Number) -> Fraction:
    return Fraction(str(part)) / Fraction(str(whole)) if whole else Fraction(0)


def rounded_percent(part: Number | str, whole: Number, limits: Iterable[Fraction] = ()) -> float:
    """To one decimal, or to as many as it takes to tell it from none, half, all, and each of the `limits`."""
    share = fraction(part, whole)
    others = {Fraction(0), HALF, Fraction(1), *limits} - {share}
    scale = 1000
    while floor(scale * share + HALF) in {floor(scale * limit + HALF) for limit in others}:
        scale *= 10
    return 100 * floor(scale * share + HALF) / scale
