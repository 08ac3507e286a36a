"""Reads the file of `ballot replay count --rules`: a JSON object with the rules of a question."""

from pathlib import Path

import msgspec

from ...voting.definitions.question import DefinitionError, Rules


def read_rules(path: Path) -> Rules:
    """Raises DefinitionError, OSError."""
    try:
        given = msgspec.json.decode(path.read_bytes().removeprefix(b"\xef\xbb\xbf"), type=dict[str, object])
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as error:
        raise DefinitionError(
            f'{path.name} must be a JSON object in UTF-8, such as {{"ties": "open"}}: {error}'
        ) from error
    rules: Rules = {}
    for rule, value in given.items():
        if not isinstance(value, int | str | list | dict):
            raise DefinitionError(f"{path.name}: rule {rule!r} cannot be {msgspec.json.encode(value).decode()}")
        rules[rule] = value
    return rules
