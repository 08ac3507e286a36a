"""Writes the words by which lists are read into the module that the page loads: `make generate`."""

import json
from pathlib import Path

from ballot.lists import words

MODULE = Path(__file__).parents[1] / "web" / "lists" / "words.mjs"


def generated() -> str:
    lines = ["// @ts-check", "// Generated from `lists/words.py` by `make generate`. Do not edit."]
    for name in ("WHOLE", "PART", "REMARKS", "ANSWERS", "STANDING", "ASIDES", "NAMES", "PASTED", "REWRITTEN"):
        table = json.dumps(getattr(words, name), ensure_ascii=False, indent=2)
        lines += ["", "/** @type {Record<string, string>} */", "// biome-ignore format: generated"]
        lines.append(f"export const {name} = {table};")
    return "\n".join([*lines, ""])


if __name__ == "__main__":
    MODULE.write_text(generated(), "utf-8")
