"""Converts times between the log (microseconds since 1970) and JSON, and knows time zones.

>>> to_time(1_000_000)
datetime.datetime(1970, 1, 1, 0, 0, 1, tzinfo=datetime.timezone.utc)
"""

import re
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from functools import cache
from zoneinfo import ZoneInfo, available_timezones

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_MICROSECOND = timedelta(microseconds=1)
LATEST_US = (datetime.max.replace(tzinfo=UTC) - EPOCH) // _MICROSECOND
_OFFSET = re.compile(r"([+-])([01][0-9]|2[0-3]):([0-5][0-9])")
_zone_names = cache(available_timezones)


def to_time(us: int) -> datetime | None:
    """Microseconds since 1970 as a time in UTC. 0 means that there is none. The calendar ends at `LATEST_US`."""
    return EPOCH + timedelta(microseconds=min(us, LATEST_US)) if us else None


def from_time(time: datetime | None) -> int:
    """The reverse of `to_time`. The time must have its offset from UTC."""
    return 0 if time is None else (time - EPOCH) // _MICROSECOND


def zone_of(name: str) -> tzinfo:
    """The time zone with a name like Europe/Berlin, or an offset like +02:00. Raises ValueError."""
    if found := _OFFSET.fullmatch(name):
        offset = timedelta(hours=int(found[2]), minutes=int(found[3]))
        return timezone(-offset if found[1] == "-" else offset)
    if name == "UTC":
        return UTC
    if name not in _zone_names() or name == "localtime":
        raise ValueError(f"time_zone must be like Europe/Berlin or +02:00, not {name!r}")
    return ZoneInfo(name)


def offset_of(time: datetime) -> str:
    """
    >>> offset_of(datetime.fromisoformat("2027-06-19T00:30:00-03:30"))
    '-03:30'
    """
    digits = time.strftime("%z")
    return f"{digits[:3]}:{digits[3:5]}"
