"""The archives that `stored.py` and `stored_host.py` made with each release."""

import json
import subprocess
import tarfile
from pathlib import Path

from ballot.host.servers import host_servers

DATA = Path(__file__).parents[1] / "data"
FORMATS = sorted((DATA / "stored").glob("*.tar.xz"))
HOSTS = sorted((DATA / "hosts").glob("*.tar.xz"))


def archive_name(file):
    return file.name.removesuffix(".tar.xz")


def unpack_host(file, outside):
    """The host as it was, but with this machine's PostgreSQL, and with the ports of this test."""
    kept = outside.folder
    with tarfile.open(file) as archive:
        archive.extraction_filter = getattr(tarfile, "tar_filter", None)  # Debian 12's Python has none.
        archive.extractall(kept, [member for member in archive if member.name != "."])
    machine = outside.machine("host")
    subprocess.run(["chmod", "-R", "go-rwx", *machine.folder.path.iterdir()], check=True)
    settings = machine.folder.path / "host.json"
    here = {"smtp": outside.smtp, "name_server": outside.name_server, "behind_proxy": outside.port()}
    settings.write_text(json.dumps(json.loads(settings.read_text()) | here))
    with host_servers(machine.folder, machine.folder.config()) as servers:
        restore = [servers.postgres.programs / "pg_restore", "--single-transaction", "--no-owner"]
        subprocess.run([*restore, f"--dbname={servers.postgres.dsn}", kept / "database"], check=True)
    return machine
