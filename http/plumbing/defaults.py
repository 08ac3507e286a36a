"""Drops the fields of a request that only spell out their default, since it means the same without them."""

import json
from functools import cache
from typing import Any

import msgspec
from msgspec import inspect

from .describe import Body
from .parse import encode

_type_of = cache(inspect.type_info)


def without_defaults(fields: dict[str, Any], body: Body) -> dict[str, Any]:
    """Drops the defaults at every depth of a valid body."""
    return _shortened(fields, _type_of(body)) if isinstance(body, type) else fields


def without_simple_defaults(fields: dict[str, Any], body: Body) -> dict[str, Any]:
    """Drops only top-level defaults such as `""`. Stored fingerprints depend on this, so it must not change."""
    declared = msgspec.structs.fields(body) if isinstance(body, type) else ()
    defaults = {field.encode_name: field.default for field in declared}
    return {name: value for name, value in fields.items() if value != defaults.get(name, msgspec.NODEFAULT)}


def _shortened(value: Any, type_: inspect.Type) -> Any:
    match type_, value:
        case inspect.Metadata(type=inner), _:
            return _shortened(value, inner)
        case inspect.UnionType(types=alternatives), _:
            for alternative in alternatives:
                value = _shortened(value, alternative)
        case inspect.CollectionType(item_type=item), list():
            return [_shortened(one, item) for one in value]
        case inspect.DictType(value_type=item), dict():
            return {name: _shortened(one, item) for name, one in value.items()}
        case inspect.StructType(fields=fields), dict():
            return _shortened_object(value, fields)
    return value


def _shortened_object(given: dict[str, Any], fields: tuple[inspect.Field, ...]) -> dict[str, Any]:
    kept = dict(given)
    for field in fields:
        name = field.encode_name
        if name in kept:
            kept[name] = _shortened(kept[name], field.type)
            if kept[name] == _default_of(field):
                del kept[name]
    return kept


def _default_of(field: inspect.Field) -> Any:
    """Returns the shortened JSON of the default, or `NODEFAULT` if no value means the same as leaving it out."""
    default = field.default if field.default_factory is msgspec.NODEFAULT else field.default_factory()
    if default is msgspec.NODEFAULT or default is msgspec.UNSET:
        return msgspec.NODEFAULT
    return _shortened(json.loads(encode(default)), field.type)
