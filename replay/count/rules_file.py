"""Reads the file of `ballot replay count --rules`: a JSON object with the rules of a question."""

from pathlib import Path

import msgspec

from ...lists.sheet import SheetError, decode
from ...voting.definitions.question import DefinitionError, Rules


def read_rules(path: Path, charset: str = "") -> Rules:
    """Reads the rules. Raises DefinitionError, OSError."""
    try:
        given = msgspec.json.decode(decode(path.read_bytes(), charset), type=dict[str, object])
    except SheetError as error:
        raise DefinitionError(f"{path.name}: {error}") from error
    except (msgspec.DecodeError, RecursionError) as error:
        raise DefinitionError(f'{path.name} must be a JSON object, such as {{"ties": "open"}}: {error}') from error
    rules: Rules = {}
    for rule, value in given.items():
        if not isinstance(value, int | str | list | dict):
            raise DefinitionError(f"{path.name}: rule {rule!r} cannot be {msgspec.json.encode(value).decode()}")
        rules[rule] = value
    return rules
