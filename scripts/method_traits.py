"""Writes the traits of the counting methods for JavaScript: `make generate`."""

import json
import re
from dataclasses import fields
from pathlib import Path

from ballot.voting.counting.traits import NO_TRAITS, TRAITS, Traits

SCRIPT = Path(__file__).parents[1] / "web/lib/counting/traits.mjs"
DERIVED = [name for name, member in vars(Traits).items() if isinstance(member, property)]
NAMES = [*(field.name for field in fields(Traits) if field.name != "since"), *DERIVED]


def _camel_case(name: str) -> str:
    return re.sub("_(.)", lambda found: found[1].upper(), name)


def _literal(traits: Traits) -> str:
    values = (f"{_camel_case(name)}: {json.dumps(value)}" for name in NAMES if (value := getattr(traits, name)))
    return f"{{ ...NO_TRAITS, {', '.join(values)} }}"


def script() -> str:
    defaults = {name: "false" if getattr(NO_TRAITS, name) is False else '""' for name in NAMES}
    no_traits = "\n".join(f"  {_camel_case(name)}: {value}," for name, value in defaults.items())
    methods = "\n".join(f"  {method}: {_literal(traits)}," for method, traits in TRAITS.items())
    return f"""// @ts-check
// Written by `make generate` from ballot/voting/counting/traits.py, which explains each trait.

const NO_TRAITS = {{
{no_traits}
}};

/** @typedef {{typeof NO_TRAITS}} Traits */

/** @type {{Record<string, Traits>}} */
export const TRAITS = {{
{methods}
}};

/** @param {{string}} method */
export const traitsOf = (method) => (Object.hasOwn(TRAITS, method) ? TRAITS[method] : NO_TRAITS);

/** @param {{(traits: Traits) => unknown}} hasTrait */
export const methodsWith = (hasTrait) => Object.keys(TRAITS).filter((method) => hasTrait(TRAITS[method]));
"""


if __name__ == "__main__":
    SCRIPT.write_text(script())
