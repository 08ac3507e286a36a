"""Checks lists of voters as the console's table does."""

import json
from typing import Any

from tests.support import node

Result = dict[str, Any]


def check_all(*lists_and_choices: tuple[str | bytes, dict[str, Any]], needs_addresses: bool = True) -> list[Result]:
    data = [
        {
            "bytes": (content.encode() if isinstance(content, str) else content).hex(),
            "choices": choices,
            "needsAddresses": needs_addresses,
        }
        for content, choices in lists_and_choices
    ]
    results = node.run("tests/lists/check.mjs", data=json.dumps(data))
    assert len(results) == len(data)
    return results


def check(content: str | bytes, *all_choices: dict[str, Any]) -> list[Result]:
    """Returns the result without any choice, and then one for each set of choices."""
    return check_all(*((content, choices) for choices in ({}, *all_choices)))


def labels(result: Result) -> list[str]:
    return [" ".join(filter(None, (voter["number"], voter["name"], voter["email"]))) for voter in result["voters"]]


def kinds(result: Result) -> list[str]:
    return [row["kind"] for row in result["rows"]]
