"""Evaluates expressions over the console's modules."""

from typing import Any

from tests.support import node


def run(module: str, expression: str) -> Any:
    """What an expression over a module of the console, called `it`, gives."""
    [found] = node.evaluate(f'import * as it from "./web/manage/{module}"; console.log(JSON.stringify({expression}))')
    return found
