"""The `ballot` command. Each part is loaded only when it is used, so a voter's command loads no server."""

import click

from . import __version__

try:
    from .replay.lazy_commands import LazyCommands
    from .replay.terminal import PlainErrors
except ModuleNotFoundError as missing:
    if missing.name != "ballot.replay":
        raise
    raise SystemExit(
        "ballot/replay and the other symbolic links in ballot/ have become files. "
        "Run `sh scripts/restore-links.sh` in the source folder, and install it again."
    ) from None

COMMANDS = {
    "demo": (".demo.cli", "Hold a whole election on this machine, to see it work."),
    "drill": (".node.drill_cli", "Break a running cluster on purpose, and check that it recovers."),
    "host": (".host.cli", "Run a real server on one machine."),
    "keys": (".keys.cli", "Make and replace the servers' keys."),
    "meeting": (".people.meeting_cli", "Chair a meeting that votes in the room."),
    "migrate": (".node.cli", "Update a node's database to this version."),
    "node": (".node.cli", "Add, remove or recover nodes."),
    "operator": (".node.operator_cli", "Give people roles, and look after a running node."),
    "organiser": (".people.organiser_cli", "Hold an election."),
    "pages": (".node.pages_cli", "Let everybody check the pages that the nodes serve."),
    "password": (".people.password_cli", "Set a new password, if you forgot yours."),
    "replay": (".replay.cli", "Check an election, and count it again."),
    "serve": (".node.cli", "Run a node."),
    "status": (".node.status_cli", "Show how each node of a cluster is."),
    "trustee": (".people.trustee_cli", "Hold one of the keys that open the ballots."),
    "up": (".demo.up", "Start a cluster on this machine."),
    "voter": (".people.voter_cli", "Vote, and check that your vote was published."),
}
"""Where each command is, and its line in `ballot --help`."""
SECTIONS = {
    "Try it": "up demo",
    "Elections": "organiser meeting voter trustee replay password",
    "Servers": "host status operator serve node keys migrate pages drill",
}
LOCATIONS = {name: f"{module}:{name}" for name, (module, _) in COMMANDS.items()}


class Commands(PlainErrors):
    """The top-level group, whose help loads no command."""

    def invoke(self, context: click.Context) -> object:
        """Says what to install if a package is missing, whether the command imports it at once or while it runs."""
        try:
            return super().invoke(context)
        except ModuleNotFoundError as error:
            package = (error.name or "ballot").partition(".")[0]
            if package == "ballot":
                raise
            extra = {"demo": "embedded", "up": "embedded", "host": "host"}.get(context.invoked_subcommand or "", "node")
            raise click.ClickException(f"this command needs {package}: pip install 'ballot-ledger[{extra}]'") from error

    def summaries(self, context: click.Context) -> dict[str, str]:
        return {name: line for name, (_, line) in COMMANDS.items()}


@click.group(
    cls=Commands,
    sections=SECTIONS,
    commands=LazyCommands(LOCATIONS),
    context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 100},
)
@click.version_option(__version__, prog_name="ballot")
def main() -> None:
    """Ballot Ledger: online elections that everybody can check.

    \b
    Try it on this machine:  ballot up          start a small cluster and open it in a browser
                             ballot demo        hold a whole election while a server is killed
    Hold an election:        ballot organiser --help
    Chair a meeting:         ballot meeting --help
    Vote:                    ballot voter --help
    Hold one of its keys:    ballot trustee --help
    Check an election:       ballot replay audit SERVER
    Run a real server:       ballot host --help
    """
