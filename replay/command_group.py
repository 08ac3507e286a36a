"""A group of commands whose help cuts no summary off."""

import sys
from collections.abc import Mapping
from typing import Any

import click


class CommandGroup(click.Group):
    """`sections` has the names of commands, with spaces between them, by their heading. Any others are listed last."""

    def __init__(self, *arguments: Any, sections: Mapping[str, str] | None = None, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self._sections = sections or {}

    def summaries(self, context: click.Context) -> dict[str, str]:
        """Returns each visible command's `short_help`, or else the first sentence of its help."""
        return {
            name: command.get_short_help_str(sys.maxsize)
            for name in self.list_commands(context)
            if (command := self.get_command(context, name)) and not command.hidden
        }

    def format_commands(self, context: click.Context, formatter: click.HelpFormatter) -> None:
        summaries = self.summaries(context)
        for heading, names in self._sections.items():
            with formatter.section(heading):
                formatter.write_dl([(name, summaries.pop(name)) for name in names.split()])
        if summaries:
            with formatter.section("Commands"):
                formatter.write_dl(list(summaries.items()))
