"""The shades that pages and mails make of the organisation's colour. Text in them, or on them, meets WCAG 2.2 AA.

>>> light_palette("#ffff00").accent
'#707000'
"""

from colorsys import hls_to_rgb, rgb_to_hls
from functools import lru_cache
from typing import Annotated, NamedTuple

import msgspec

from .descriptions import doc

MIN_CONTRAST = 4.5
STEP = 0.005


class Palette(msgspec.Struct, frozen=True):
    """The colours of the pages."""

    accent: Annotated[str, doc("For links and main buttons.")]
    deep: Annotated[str, doc("For links and main buttons under the pointer.")]
    soft: Annotated[str, doc("A background for ordinary text.")]
    on_accent: Annotated[str, doc("The text on a button.")]


class Theme(NamedTuple):
    """The colours of `web/ui/tokens.css` that an accent meets. `direction` is 1 if text is lighter than its ground."""

    paper: str
    other_backgrounds: tuple[str, ...]
    on_accent: str
    tint: float
    direction: int


LIGHT = Theme("#ffffff", ("#f4f5f7", "#e4f3eb", "#fdf2da", "#fcecea"), "#ffffff", 0.1, -1)
DARK = Theme("#1a232e", ("#111820", "#15382a", "#3b2d10", "#46201e"), "#0c1a30", 0.12, 1)


def light_palette(colour: str) -> Palette:
    return _palette(colour, LIGHT)


def dark_palette(colour: str) -> Palette:
    return _palette(colour, DARK)


@lru_cache(maxsize=8)
def _palette(colour: str, theme: Theme) -> Palette:
    """Keeps the hue, and changes the lightness no more than is needed."""
    hue, lightness, saturation = rgb_to_hls(*_channels(colour))
    while True:
        accent = _hex(*hls_to_rgb(hue, lightness, saturation))
        soft = _mix(theme.paper, accent, theme.tint)
        neighbours = theme.paper, *theme.other_backgrounds, theme.on_accent, soft
        if all(contrast(accent, neighbour) >= MIN_CONTRAST for neighbour in neighbours):
            deep = _mix(accent, "#ffffff" if theme.direction > 0 else "#000000", 0.25)
            return Palette(accent, deep, soft, theme.on_accent)
        lightness = min(1, max(0, lightness + theme.direction * STEP))


def contrast(first: str, second: str) -> float:
    """The contrast ratio of WCAG, from 1 to 21."""
    darker, lighter = sorted(map(_luminance, (first, second)))
    return (lighter + 0.05) / (darker + 0.05)


def _luminance(colour: str) -> float:
    red, green, blue = (
        value / 12.92 if value <= 0.04045 else ((value + 0.055) / 1.055) ** 2.4 for value in _channels(colour)
    )
    return float(0.2126 * red + 0.7152 * green + 0.0722 * blue)


def _mix(base: str, added: str, share: float) -> str:
    return _hex(*(old + share * (new - old) for old, new in zip(_channels(base), _channels(added), strict=True)))


def _channels(colour: str) -> list[float]:
    return [value / 255 for value in bytes.fromhex(colour.removeprefix("#"))]


def _hex(*channels: float) -> str:
    return "#" + bytes(round(255 * value) for value in channels).hex()
