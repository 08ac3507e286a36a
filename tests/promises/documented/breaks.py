"""Says what a program that follows a manual would miss, and whether the changelog announces it."""

import re
from typing import NamedTuple

from tests.support.manual import code_spans


class Break(NamedTuple):
    """Something that the manual shows and the product lacks. The changelog must have `name` between backticks."""

    kind: str
    name: str
    shown_in: str


def unreleased_notes(changelog, released_changelog):
    """Returns the sections whose headings the changelog of the last release does not have."""
    released = re.findall(r"^## .*", released_changelog, re.MULTILINE)
    _, *sections = re.split(r"^(?=## )", changelog, flags=re.MULTILINE)
    return "".join(section for section in sections if section.splitlines()[0] not in released)


def is_announced(name, notes):
    """Tells whether the notes have the whole name as code. The name of a route may be the end of its path."""
    beginning = "" if name.startswith("/") else r"(?<![\w-])"
    return any(re.search(rf"{beginning}{re.escape(name)}(?![\w/-])", span) for span in code_spans(notes))
