"""The archives that `stored.py` and `stored_host.py` made with each release."""

import json
import re
import subprocess
import tarfile
from pathlib import Path

import pytest

from ballot.host.servers import host_servers

DATA = Path(__file__).parents[1] / "data"


def archives_in(folder):
    """Lists them from the oldest to the newest."""
    return sorted(folder.glob("*.tar.xz"), key=lambda file: [int(number) for number in re.findall(r"\d+", file.name)])


FORMATS = archives_in(DATA / "stored")
FORMATS_WITH_CASES = FORMATS[9:]
"""Since format 10, an archive has further servers, each in a folder: see `cases.py`."""
HOSTS = archives_in(DATA / "hosts")


def write_archive(folder, file):
    with tarfile.open(file, "w:xz", preset=9) as archive:
        archive.add(folder, ".")


def archive_name(file):
    return file.name.removesuffix(".tar.xz")


def mark_older(cases, mark):
    """Gives the mark to all cases but the last. The test file names the mark, because `-m` goes by its text."""
    return [*(pytest.param(case, marks=mark) for case in cases[:-1]), cases[-1]]


def without_new_fields(answer, stored):
    """Returns today's answer with only those fields that the stored answer has, at any depth."""
    if isinstance(answer, dict) and isinstance(stored, dict):
        return {name: without_new_fields(value, stored[name]) for name, value in answer.items() if name in stored}
    if isinstance(answer, list) and isinstance(stored, list) and len(answer) == len(stored):
        return list(map(without_new_fields, answer, stored))
    return answer


def extract_host(file, folder):
    """Extracts the archive, and leaves the folder's own permissions as they are."""
    with tarfile.open(file) as archive:
        archive.extraction_filter = tarfile.tar_filter
        archive.extractall(folder, [member for member in archive if member.name != "."])


def restored_host(backup, key_file, outside, *options):
    """Restores the backup on a new machine, and returns that machine once it runs."""
    machine = outside.machine("new")
    machine.ballot_host("restore", *options, str(backup), typed=f"{key_file.read_text()}\ny\n")
    machine.run("--behind-proxy", str(outside.port()), *outside.options)
    return machine


def unpack_host(file, outside):
    """The host as it was, but with this machine's PostgreSQL, and with the ports of this test."""
    kept = outside.folder
    extract_host(file, kept)
    machine = outside.machine("host")
    subprocess.run(["chmod", "-R", "go-rwx", *machine.folder.path.iterdir()], check=True)
    settings = machine.folder.path / "host.json"
    here = {"smtp": outside.smtp, "name_server": outside.name_server, "behind_proxy": outside.port()}
    settings.write_text(json.dumps(json.loads(settings.read_text()) | here))
    with host_servers(machine.folder, machine.folder.config()) as servers:
        restore = [servers.postgres.programs / "pg_restore", "--single-transaction", "--no-owner"]
        subprocess.run([*restore, f"--dbname={servers.postgres.dsn}", kept / "database"], check=True)
    return machine
