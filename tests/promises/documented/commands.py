"""Finds the commands and options of a manual that `ballot` does not have."""

import re

import click

from ballot.cli import main
from tests.promises.documented.breaks import Break

_INVOCATION = re.compile(r"(?<!-\w )(?<!from )(?<![\w.=-])ballot ([a-z-][^|;&#)]*)")
_OPTION = re.compile(r"(?<!\S)--[a-z][\w-]*")
OF_BENCHMARKS = {"--apart", "--cap", "--commit", "--keep-connections", "--kill-leader", "--rows"}


def _subcommand(group, name):
    return group.get_command(click.Context(group), name)


def _options(command):
    parameters = command.get_params(click.Context(command))
    return {name for parameter in parameters for name in (*parameter.opts, *parameter.secondary_opts)}


def _commands_below(command):
    """Yields the command and all its subcommands."""
    yield command
    if isinstance(command, click.Group):
        for name in command.list_commands(click.Context(command)):
            yield from _commands_below(_subcommand(command, name))


def _options_below(command):
    return {name for subcommand in _commands_below(command) for name in _options(subcommand)}


def _missing_in_invocation(arguments, line):
    command, path = main, []
    for word in arguments.split():
        if not (isinstance(command, click.Group) and re.fullmatch(r"[a-z][a-z-]*", word)):
            break
        path.append(word)
        if (command := _subcommand(command, word)) is None:
            return [Break("command", " ".join(path), line)]
    return [Break("option", name, line) for name in set(_OPTION.findall(arguments)) - _options_below(command)]


def missing_commands(manual):
    for line in manual.lines:
        for arguments in _INVOCATION.findall(line):
            yield from _missing_in_invocation(arguments, line)


def missing_options(manual):
    """Yields the options that stand alone or after a subcommand's name, and that no command has."""
    options = _options_below(main) | OF_BENCHMARKS
    subcommands = {command.name for command in _commands_below(main)}
    for span in manual.spans:
        if span.startswith("--") or span.partition(" ")[0] in subcommands:
            yield from (Break("option", name, span) for name in _OPTION.findall(span) if name not in options)
