"""Imports each command of a group only when it is used, so that the program starts quickly."""

from collections import UserDict
from importlib import import_module
from typing import Any

import click

from ..loading import collector_paused


class LazyCommands(UserDict[str, Any]):
    """The `commands` of a click group. It stores where each one is, as `.module:attribute` in the package `ballot`."""

    def __getitem__(self, name: str) -> click.Command:
        module, _, attribute = self.data[name].partition(":")
        with collector_paused():
            command: click.Command = getattr(import_module(module, "ballot"), attribute)
        return command
