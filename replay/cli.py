"""`ballot replay`: what everybody can do with the public log. Only the command that is used gets loaded."""

import click

from .lazy_commands import LazyCommands
from .terminal import PlainErrors

COMMANDS = {
    "audit": ".replay.audit.cli:audit_command",
    "count": ".replay.count.cli:count_command",
    "export": ".replay.export.cli:export_command",
    "follow": ".replay.monitor.cli:follow_command",
    "log": ".replay.events.cli:log_command",
    "rebuild": ".replay.rebuild.cli:rebuild_command",
    "receipt": ".replay.receipt_cli:receipt_command",
    "show": ".replay.events.cli:show_command",
    "test": ".replay.ballot_test_cli:ballot_test_command",
    "witness-key": ".replay.monitor.cli:witness_key_command",
}


@click.group(
    cls=PlainErrors,
    commands=LazyCommands(COMMANDS),
    context_settings={"help_option_names": ["-h", "--help"]},
    sections={
        "Check": "audit receipt test count rebuild",
        "Read the log": "export log show",
        "Watch the servers": "follow witness-key",
    },
)
def replay() -> None:
    """Check elections yourself, without trusting the servers.

    All commands need the public log. Give it as the address of a server, as a file that `export` wrote, or as a folder
    with the parts of such a file.

    \b
      ballot replay log http://127.0.0.1:8001 --follow                 what is happening?
      ballot replay export http://127.0.0.1:8001 election.ballots      download the log
      ballot replay audit election.ballots --genesis 5d3c...           is the election right?
      ballot replay receipt my-receipt.txt --export election.ballots   is my vote in it?
      ballot replay rebuild election.ballots --node http://127.0.0.1:8001
      ballot replay follow http://127.0.0.1:8001 http://127.0.0.1:8002
      ballot replay count ward.blt --method stv

    Exit status: 0 yes, 1 no, 2 wrong command line, 3 unknown (a file is missing, a server does not answer, or a newer
    version wrote the log).
    """
