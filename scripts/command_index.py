"""Writes the manual's index of commands from their help texts: `make generate`."""

from collections.abc import Iterator
from pathlib import Path

import click

from ballot.cli import SECTIONS, main

PAGE = Path(__file__).parents[1] / "docs" / "reference" / "command-index.md"
INTRODUCTION = """\
# All commands

Add `--help` to any command to see its arguments and options, as in `ballot organiser roll --help`.
The [command reference](commands.md) shows how the commands are used together.
"""


def _rows(command: click.Command | None, path: str) -> Iterator[str]:
    """Yields a table row for the command, or for each of its subcommands."""
    if command is None or command.hidden:
        return
    if isinstance(command, click.Group):
        context = click.Context(command)
        for name in command.list_commands(context):
            yield from _rows(command.get_command(context, name), f"{path} {name}")
    else:
        yield f"| `{path}` | {command.get_short_help_str(limit=300)} |"


def generated() -> str:
    context = click.Context(main)
    lines = [INTRODUCTION.rstrip()]
    for section, names in SECTIONS.items():
        lines += ["", f"## {section}", "", "| Command | What it does |", "| --- | --- |"]
        for name in names.split():
            lines += _rows(main.get_command(context, name), f"ballot {name}")
    lines += ["", "This page is generated from the help texts by `make generate`.", ""]
    return "\n".join(lines)


if __name__ == "__main__":
    PAGE.write_text(generated(), "utf-8")
