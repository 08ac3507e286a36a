"""`ballot replay` imports only the command that is used, and otherwise behaves like any group of commands."""

import subprocess
import sys

import click
from click.testing import CliRunner

from ballot.cli import main
from ballot.replay.cli import COMMANDS, replay

PROGRAM = """import sys
from ballot.cli import main
main(["replay", "count", "--help"], standalone_mode=False)
print(*sys.modules)"""


def test_counting_a_file_imports_no_other_command():
    modules = set(subprocess.check_output([sys.executable, "-c", PROGRAM], text=True).splitlines()[-1].split())
    command_modules = {f"ballot{location.partition(':')[0]}" for location in COMMANDS.values()}
    assert modules & command_modules == {"ballot.replay.count.cli"}


def test_each_location_has_the_command_of_its_name():
    assert [replay.get_command(click.Context(replay), name).name for name in COMMANDS] == list(COMMANDS)


def test_a_mistyped_command_gets_a_suggestion():
    result = CliRunner().invoke(main, ["replay", "cuont"])
    assert result.exit_code == 2
    assert "Did you mean 'count'?" in result.output
