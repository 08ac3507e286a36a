"""Every command explains itself, under both names of the option, and so does every option of it."""

from collections.abc import Iterator

import click
import pytest
from click.testing import CliRunner

from ballot.cli import main


def commands(group: click.Group, *path: str) -> Iterator[tuple[tuple[str, ...], click.Command]]:
    context = click.Context(group)
    for name in group.list_commands(context):
        command = group.get_command(context, name)
        assert command is not None
        yield (*path, name), command
        if isinstance(command, click.Group):
            yield from commands(command, *path, name)


ALL = dict(commands(main))


@pytest.mark.parametrize("path", ALL, ids=" ".join)
def test_a_command_says_what_it_does_and_what_its_options_and_arguments_are(path, monkeypatch) -> None:
    # Click keeps the help option of a command's first use, and other tests use commands without `ballot` above them.
    monkeypatch.setattr(ALL[path], "_help_option", None)
    short, long = (CliRunner().invoke(main, [*path, option], prog_name="ballot") for option in ("-h", "--help"))
    assert short.exit_code == long.exit_code == 0
    assert short.output == long.output
    told = ALL[path].help or ""
    assert len(told.split()) >= 8
    for one in ALL[path].params:
        names = one.human_readable_name.replace("...", "").split("|")
        assert one.help if isinstance(one, click.Option) else any(name in told for name in names), one.name


def test_every_command_takes_an_election_whose_id_begins_with_a_hyphen() -> None:
    for path, command in ALL.items():
        if any(isinstance(one, click.Argument) and one.name == "election" for one in command.params):
            assert command.make_context("", ["-" + "A" * 21], resilient_parsing=True).params["election"], path


def test_such_an_id_keeps_its_place_before_a_file() -> None:
    given = ALL["organiser", "roll"].make_context("", ["-" + "A" * 21, __file__], resilient_parsing=True).params
    assert (len(given["election"]), str(given["file"])) == (16, __file__)


@pytest.mark.parametrize("path", [(), *(path for path in ALL if isinstance(ALL[path], click.Group))], ids=" ".join)
def test_a_group_lists_each_command_with_its_whole_summary_on_one_line(path):
    group = ALL.get(path, main)
    output = CliRunner().invoke(main, [*path, "--help"], terminal_width=78).output
    lines = [" ".join(line.split()) for line in output.splitlines()]
    summaries = group.summaries(click.Context(group))
    assert summaries.keys() >= {name for name, command in group.commands.items() if not command.hidden}
    assert [name for name, summary in summaries.items() if f"{name} {summary}" not in lines] == []


def test_the_option_for_a_server_has_one_name():
    options = [option for command in ALL.values() for option in command.params if "--url" in option.opts]
    assert options and all("--node" in option.opts for option in options)
