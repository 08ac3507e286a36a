"""Turns an error in decoding a request into a refusal that says what the field expects."""

import re
from collections.abc import Iterator
from difflib import get_close_matches
from functools import cache

import msgspec
from msgspec import inspect

from .problems import Refused

_ERROR = re.compile(r"(?P<reason>.*)(?P<place> - at (?P<key>`key` in )?`\$(?P<path>[^`]*)`)")
_UNKNOWN_FIELD = re.compile(
    r"(?P<reason>Object contains unknown field `(?P<name>.*?)`)(?P<place> - at `\$(?P<path>[^`]*)`)?", re.DOTALL
)
_LONGEST_COMPARED = 100
_LEAST_LIKENESS = 0.7
_STEP = re.compile(r"\.([^.\[]+)|\[([^\]]+)\]")
_KEY = "[key]"
"""The step from an object to its keys."""
_ANY_VALUE = "..."
"""The step from an object to one of its values, whose key msgspec does not name."""

_type_of = cache(inspect.type_info)


def refusal_for(name: str, error: Exception, shape: type[msgspec.Struct]) -> Refused:
    """Explains an error in decoding `shape`: a pattern in the words of `parse.matching`, and a choice by its values."""
    if unknown := _UNKNOWN_FIELD.fullmatch(str(error)):
        return Refused(name, _with_known_fields(unknown, shape))
    parts = _ERROR.fullmatch(str(error))
    if parts is None:
        return Refused(name, str(error))
    reason = parts["reason"]
    steps = _steps(parts["path"])
    for type_ in _types_at(_type_of(shape), [*steps, _KEY] if parts["key"] else steps):
        match type_:
            case inspect.Metadata(extra={"words": words}) if reason.startswith("Expected `str` matching regex"):
                return Refused(name, f"Expected {words}{parts['place']}")
            case inspect.LiteralType(values=values) if reason.startswith("Invalid enum value"):
                detail = f"{reason}: expected one of {', '.join(map(repr, values))}{parts['place']}"
                return Refused(name, detail, field=_pointer(steps), values={"allowed": list(map(str, values))})
    return Refused(name, str(error))


def _with_known_fields(error: re.Match[str], shape: type[msgspec.Struct]) -> str:
    """Adds to the error about an unknown field the nearest known one, or else all of them."""
    types = _types_at(_type_of(shape), _steps(error["path"] or ""))
    objects = [type_ for type_ in types if isinstance(type_, inspect.StructType)]
    if not objects:
        return error[0]
    known = list(dict.fromkeys(field.encode_name for one in objects for field in one.fields))
    if nearest := get_close_matches(error["name"][:_LONGEST_COMPARED].lower(), known, 1, _LEAST_LIKENESS):
        hint = f"did you mean `{nearest[0]}`?"
    elif known:
        hint = "the fields are " + ", ".join(f"`{field}`" for field in known)
    else:
        hint = "no field is expected"
    return f"{error['reason']}: {hint}{error['place'] or ''}"


def _steps(path: str) -> list[str]:
    return [field or index for field, index in _STEP.findall(path)]


def _pointer(steps: list[str]) -> str:
    """Returns the JSON Pointer of the steps, as far as they are known."""
    return "".join(f"/{step}" for step in steps).partition(f"/{_ANY_VALUE}")[0]


def _types_at(type_: inspect.Type, steps: list[str]) -> Iterator[inspect.Type]:
    """Follows the names and indexes in `steps`, and yields the type at their end with its alternatives."""
    if not steps:
        yield type_
    match type_, steps:
        case inspect.Metadata(type=inner), _:
            yield from _types_at(inner, steps)
        case inspect.UnionType(types=alternatives), _:
            for alternative in alternatives:
                yield from _types_at(alternative, steps)
        case inspect.StructType(fields=fields), [name, *rest]:
            for field in fields:
                if field.encode_name == name:
                    yield from _types_at(field.type, rest)
        case inspect.DictType(key_type=key, value_type=value), [step, *rest]:
            yield from _types_at(key if step == _KEY else value, rest)
        case inspect.TupleType(item_types=items), [index, *rest] if index.isdecimal():
            yield from _types_at(items[int(index)], rest)
        case inspect.CollectionType(item_type=item), [_, *rest]:
            yield from _types_at(item, rest)
