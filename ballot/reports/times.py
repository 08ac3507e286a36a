"""Words days and times for results and minutes."""

from datetime import datetime, tzinfo

from babel.dates import format_date, get_timezone_name

from .catalogue import Catalogue


def dated(words: Catalogue, time: datetime | None, zone: tzinfo) -> str:
    """Words a time with its year and zone, because paper is read elsewhere and years later."""
    if time is None:
        return ""
    local = time.astimezone(zone)
    parts = {"day": day_of(words, local), "time": f"{local:%H:%M}", "zone": _zone_name(words, local)}
    # A result is mailed in more languages than the minutes have.
    return words("minutes.time", **parts) if "minutes.time" in words else " ".join(parts.values())


def day_of(words: Catalogue, local: datetime) -> str:
    day = format_date(local.date(), "long", words.locale)
    return day.replace("1 ", "1er ", 1) if (words.language, local.day) == ("fr", 1) else day


def _zone_name(words: Catalogue, local: datetime) -> str:
    """Returns the language's own abbreviation if it has one, such as the German MEZ for CET."""
    name = get_timezone_name(local, "short", locale=words.locale)
    return name if name.isalpha() and name.isupper() else local.tzname() or ""
