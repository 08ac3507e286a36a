"""Finds where two recordings of answers differ, apart from ids, times and new fields."""

import json
import re
from typing import Any, NamedTuple

from ballot.ledger.format.base64url import unb64

MISSING = "<missing>"
TIME = re.compile(r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d[\d:.]*(Z|\+00:00)?|\b\d\d?:\d\d(:\d\d)?(\s[AP]M)?\b")
ID = re.compile(r"127\.0\.0\.1:\d+|[\w+-]{22,}=*", re.ASCII)
WORDS = re.compile(r"[a-z_]+|([A-Z][a-z]{2,}|A|In|Is|No|On|To)+")
"""Long names of fields and refusals, which are no ids."""
POSITIONS = re.compile(r"(.*_)?(at|us|index|version)|board_attested|seconds")
"""Numbers under these names are times, or places in the log."""
UNORDERED = {"voters", "mail", "members", "proxies"}
"""Lists of people, which are in the order of their random ids."""
AFTER_CLOSE = {"closed", "published", "tallied"}


class Difference(NamedTuple):
    """`earlier` and `today` are the values of the field, and `answer` is all of today's answer."""

    request: str
    field: str
    earlier: Any
    today: Any
    answer: Any

    def __str__(self):
        if not (isinstance(self.earlier, list) and isinstance(self.today, list)):
            return f"{self.request}: {self.field} was {self.earlier!r:.200}, and is {self.today!r:.200}"
        lost = [old for old in self.earlier if not any(agree(old, new) for new in self.today)]
        added = [new for new in self.today if not any(agree(old, new) for old in self.earlier)]
        sizes = f"{len(self.earlier)} items, and has {len(self.today)}"
        return f"{self.request}: {self.field} had {sizes}: it lost {lost!r:.200}, and gained {added!r:.200}"


def normalised(value, name=""):
    """Ids and times become placeholders, so one that is empty or has another type still differs."""
    if name == "definition" and isinstance(value, str):
        return normalised(json.loads(unb64(value)))
    if name == "receipt" and isinstance(value, str):
        return value.splitlines()[0]  # Its format. The client has verified the rest.
    if isinstance(value, dict) and any(normalised(key) != key for key in value):
        return sorted(([normalised(key), normalised(item)] for key, item in value.items()), key=str)
    if isinstance(value, dict):
        return {key: normalised(item, key) for key, item in _without_chance(value).items()}
    if isinstance(value, list):
        items = [normalised(item, name) for item in value]
        return sorted(items, key=_person) if name in UNORDERED else items
    if isinstance(value, str):
        return TIME.sub("<time>", ID.sub(lambda found: found[0] if WORDS.fullmatch(found[0]) else "<id>", value))
    return "<position>" if value and type(value) is int and POSITIONS.fullmatch(name) else value


def _without_chance(fields):
    """The lot orders candidates who are tied, and a trustee is mailed only if she is slower than the server."""
    if {"order", "reserves"} <= fields.keys():
        return fields | {
            "order": list(map(sorted, fields["order"])),
            "reserves": sorted(fields["reserves"]) if fields.get("tie") else fields["reserves"],
        }
    if {"candidates", "decidable"} <= fields.keys():
        return fields | {"candidates": sorted(fields["candidates"])}
    if {"counts", "mail"} <= fields.keys():
        return fields | {name: [row for row in fields[name] if row["kind"] != "release"] for name in ("counts", "mail")}
    return fields


def _person(item):
    details = ("number", "name", "email", "kind", "weight", "group", "status")
    return [str(item.get(detail)) for detail in details] if isinstance(item, dict) else []


def _fields(earlier, today, path):
    if isinstance(earlier, dict) and isinstance(today, dict):
        for key, value in earlier.items():
            yield from _fields(value, today.get(key, MISSING), f"{path}.{key}")
    elif isinstance(earlier, list) and isinstance(today, list) and len(earlier) == len(today):
        for place, pair in enumerate(zip(earlier, today, strict=True)):
            yield from _fields(*pair, f"{path}.{place}")
    elif (type(earlier), earlier) != (type(today), today):
        yield path.removeprefix("."), earlier, today


def agree(expected, today):
    """Whether the values are equal, apart from fields that only `today` has."""
    return not any(_fields(expected, today, ""))


def _is_overtaken(request, earlier, today):
    """Tells whether the count had got further on one server when it answered a close. Later requests show its end."""
    answers = (earlier, today)
    if "POST /api/elections/{}/close #" not in request or today is MISSING:
        return False
    if any(answer["status"] != 200 for answer in answers):
        return False
    statuses = {answer["body"]["status"] for answer in answers}
    return len(statuses) > 1 and statuses <= AFTER_CLOSE


def _is_needless_retry(request, today):
    """Tells whether a trustee asked again for her turn on one server only. She does if the count moved on meanwhile."""
    return request not in today and "/mixnet/turn #" in request and not request.endswith("#1")


def differences(earlier, today):
    """Both map the names of requests to their answers."""
    for request, answer in earlier.items():
        if _is_overtaken(request, answer, today.get(request, MISSING)) or _is_needless_retry(request, today):
            continue
        todays_answer = normalised(today.get(request, MISSING))
        for field in _fields(normalised(answer), todays_answer, ""):
            yield Difference(request, *field, todays_answer)
