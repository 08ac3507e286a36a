"""`ballot replay export`: downloads the log, or the caller's extract of it."""

from functools import partial
from pathlib import Path

import click

from ..options import Bar, linked_election, read_election
from ..reading import failures, login, login_options
from ..terminal import say
from .answer import is_url
from .download import download


@click.command("export")
@click.argument("url")
@click.argument("file", type=click.Path(dir_okay=False, path_type=Path))
@click.option("--election", metavar="ID", callback=read_election, help="Only this election and its related votes.")
@login_options
def export_command(url: str, file: Path, election: bytes, email: str | None, admin: bool) -> None:
    """Download the log into FILE.

    URL is a server's address, or an election's link. You get the elections that you may read, and the others are
    withheld. With --admin, a server's address gives the whole log.

    If the connection breaks, the download continues by itself. If a download of the whole log ends early, run the same
    command again, also with another server's URL: it continues from FILE.part. FILE itself is replaced only when
    everything is there.
    """
    if not is_url(url):
        raise click.UsageError("URL must start with http:// or https://")
    election = election or linked_election(url)
    with failures(), login(email, url, admin=admin), Bar(quiet=False) as bar:
        done = download(url, file, partial(bar.show, "entries"), election)
    say(f"{file}: {file.stat().st_size} bytes, {done.count} entries" + (" (an extract)" if done.extract else ""))
    if email and not election:
        scope = "that you may read" if done.extract else "on the server"
        say(f"It has every election {scope}. To pass on only one of them, export it with --election ID.")
