"""The status of a server, which `ballot host` writes into a file and the API shows."""

import shutil
from datetime import datetime
from pathlib import Path
from typing import Annotated

import msgspec

from ..plumbing.parse import doc

FULL_BYTES = 1_000_000
"""With less free space, the disk counts as full."""
METRICS_CLOSED = "the metrics are closed until this host has seen that its proxy hides them"


class HostProblem(msgspec.Struct, frozen=True):
    what: Annotated[
        str,
        doc(
            "One of alarm, backup, certificate, clock, copy, disk, fork, hosts, index, mail, node, servers, settings, "
            "site and upgrade."
        ),
    ]
    detail: Annotated[str, doc("What is wrong, with the remedy.")]


class HostView(msgspec.Struct, frozen=True):
    """How the host was when it last looked."""

    at: datetime
    ready: Annotated[bool, doc("The node was ready for requests.")]
    disk_free: Annotated[int, doc("In bytes.")]
    disk_size: Annotated[int, doc("In bytes.")]
    certificate_until: Annotated[datetime | None, doc("Null behind the operator's own proxy.")]
    backup_at: Annotated[datetime | None, doc("The time of the newest backup.")]
    backups: Annotated[int, doc("How many there are.")]
    backup_folder: str
    problems: list[HostProblem]
    copy_to: Annotated[str, doc("Where backups are copied, if anywhere.")] = ""
    copy_at: Annotated[datetime | None, doc("The time of the newest backup there.")] = None
    metrics_closed: Annotated[
        bool, doc("The host has not yet seen that the operator's proxy hides the metrics, so nobody gets them.")
    ] = False
    usual_backup_at: Annotated[
        datetime | None, doc("The time of the newest backup that is not one of the interim ones during an election.")
    ] = None


def read_status(file: Path) -> HostView | None:
    try:
        return msgspec.json.decode(file.read_bytes(), type=HostView)
    except FileNotFoundError:
        return None


def host_trouble(file: Path) -> str | None:
    """Why an uptime monitor should raise an alarm about the host that writes this file, in words for anybody."""
    if shutil.disk_usage(file.parent).free < FULL_BYTES:  # The host cannot write that into the file.
        return "the disk is full, so no vote can be stored"
    status = read_status(file)
    problems = {problem.what for problem in status.problems} if status else set()
    if "site" in problems:
        return "people cannot sign in or vote: `ballot host doctor` says why"
    if "hosts" in problems:
        return "a host of the cluster is missing or faulty: `ballot host doctor` says which"
    return "the admins cannot be reached by email" if problems & {"alarm", "mail"} else None
