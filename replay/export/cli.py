"""`ballot replay export`: downloads the public log."""

from pathlib import Path

import click

from ..options import Bar
from ..reading import email_option, failures, login
from ..terminal import say
from .answer import is_url
from .download import download


@click.command("export")
@click.argument("url")
@click.argument("file", type=click.Path(dir_okay=False, path_type=Path))
@email_option
def export_command(url: str, file: Path, email: str | None) -> None:
    """Download the public log into FILE.

    URL is a server's address. If the connection breaks, the download continues by itself. If it ends early, run the
    same command again, also with another server's URL: it continues from FILE.part. FILE itself is replaced only when
    everything is there.
    """
    if not is_url(url):
        raise click.UsageError("URL must start with http:// or https://")
    with failures(), login(email, url), Bar(quiet=False) as bar:
        done = download(url, file, lambda count, total: bar.show("entries", count, total))
    say(f"{file}: {file.stat().st_size} bytes, {done.count} entries")
