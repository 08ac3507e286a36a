"""Describes the pattern that a text did not fit, in the words that `parse.matching` gave to that field."""

import re
from collections.abc import Iterator
from functools import cache

import msgspec
from msgspec import inspect

_MISMATCH = re.compile(r"Expected (?P<pattern>`str` matching regex .*) - at (?P<key>`key` in )?`\$(?P<path>[^`]*)`")
_STEP = re.compile(r"\.([^.\[]+)|\[([^\]]+)\]")
_KEY = "[key]"
"""The step from an object to its keys."""

_type_of = cache(inspect.type_info)


def in_words(error: Exception, shape: type[msgspec.Struct]) -> str:
    """Returns the message of an error in decoding `shape`, with the field's words in place of its pattern."""
    message = str(error)
    mismatch = _MISMATCH.fullmatch(message)
    if mismatch is None:
        return message
    steps = [name or index for name, index in _STEP.findall(mismatch["path"])]
    if mismatch["key"]:
        steps.append(_KEY)
    words = next(_words_at(_type_of(shape), steps), mismatch["pattern"])
    return message.replace(mismatch["pattern"], words)


def _words_at(type_: inspect.Type, steps: list[str]) -> Iterator[str]:
    """Follows the names and indexes in `steps`, and yields the words of the type at their end."""
    match type_, steps:
        case inspect.Metadata(extra={"words": words}), []:
            yield words
        case inspect.Metadata(type=inner), _:
            yield from _words_at(inner, steps)
        case inspect.UnionType(types=alternatives), _:
            for alternative in alternatives:
                yield from _words_at(alternative, steps)
        case inspect.StructType(fields=fields), [name, *rest]:
            for field in fields:
                if field.encode_name == name:
                    yield from _words_at(field.type, rest)
        case inspect.DictType(key_type=key, value_type=value), [step, *rest]:
            yield from _words_at(key if step == _KEY else value, rest)
        case inspect.TupleType(item_types=items), [index, *rest] if index.isdecimal():
            yield from _words_at(items[int(index)], rest)
        case inspect.CollectionType(item_type=item), [_, *rest]:
            yield from _words_at(item, rest)
