"""Gives a cluster its three hosts, with the same log: two more for a single one, or a new one for one that was lost.

The operator of each running host names the two others, because no host may change a cluster of three alone. The oldest
running host invites those that are missing, and the other takes their numbers from it. Every step can be repeated.
"""

import asyncio
import itertools
import time
from collections.abc import Callable, Sequence
from contextlib import closing, suppress
from functools import cache, partial
from typing import Any

from ..keys.make import RECORD_FILE, node_record, origin_of, write_record
from ..ledger.client import LedgerClient
from ..ledger.errors import Unavailable
from ..ledger.format.members import NodeRecord
from ..ledger.status import NodeStatus
from ..node.operator import OperatorError, add_node, remove_node
from .config import ClusterHost, HostConfig, HostError, HostFolder, replace_file
from .health import ledger_status
from .join_file import invitation_of, write_invitation
from .peers import staying_nodes, with_hosts
from .servers import node_settings

POLL_S = 0.5
CATCH_UP_S = 3600.0
MISSING_POLLS = 6
"""A host counts as lost once it was missing so many times in a row. A node that has just started misses everybody."""
NO_MAJORITY = "Waiting for a majority of the hosts. If two are gone for good, see `ballot host restore --help`."


class Growth:
    def __init__(self, folder: HostFolder, say: Callable[[str], None]) -> None:
        """Raises HostError unless the server runs."""
        self._folder = folder
        self._config = folder.config()
        self._say_once = cache(say)
        self._settings = node_settings(folder, self._config)  # The node's socket stays the same when it starts again.

    def run(self, names: Sequence[str]) -> None:
        """Returns when the cluster consists of this host and those with these names. Raises HostError."""
        if len({self._config.name, *names}) <= len(names):
            raise HostError("name the two other hosts: each of the three needs a name of its own")
        status = self._settled_status()
        dialled = self._persist(partial(self._ask, status.node, "peers"))["names"]
        staying = staying_nodes(names, status, dialled)
        missing = [name for name in names if name not in staying]
        if status.node == min(status.present):
            config = self._invite(staying, missing, status)
        else:
            config = self._follow(staying, missing, status)
        self._folder.save(config)
        self._change_members(config, status)
        for invitation in self._folder.path.glob("*.join"):
            invitation.unlink()

    def _settled_status(self) -> NodeStatus:
        polls = 0
        while True:
            status = self._persist(partial(ledger_status, self._settings))
            if 2 * len(status.present.intersection(status.voters)) <= len(status.voters):
                self._say_once(NO_MAJORITY)
                polls = 0
            elif status.present == status.members or polls == MISSING_POLLS:
                return status
            polls += 1
            time.sleep(POLL_S)

    def _invite(self, staying: dict[str, int], missing: list[str], status: NodeStatus) -> HostConfig:
        """Writes a file for each missing host that has none yet."""
        folder = self._folder
        invited = {
            host.name: host.node
            for host in self._config.hosts
            if host.node > status.highest_node and invitation_of(folder, host).exists()
        }
        # The folders of earlier nodes stay, because a number is never used again.
        used = (int(own.name.removeprefix("node")) for own in folder.keys.glob("node[0-9]*"))
        unused = itertools.count(max(status.highest_node, *used) + 1)
        # A file lists all hosts, so one that was written for other names is of no use.
        are_invited = invited.keys() >= set(missing)
        new = {name: invited[name] if are_invited else next(unused) for name in missing}
        config = with_hosts(self._config, staying | new, status)
        for host in (host for host in config.hosts if host.name in new):
            if not are_invited:
                write_invitation(folder, config, host)
            self._say_once(f"Copy {invitation_of(folder, host)} to {host.name} with scp: it has secrets.")
        if missing:
            self._say_once("There, run `ballot host join FILE` and `ballot host install`.")
            for name in staying:
                self._say_once(f"On {name}, run `ballot host grow {config.name} {missing[0]}`.")
        return config

    def _follow(self, staying: dict[str, int], missing: list[str], status: NodeStatus) -> HostConfig:
        """Waits until the oldest host has invited the missing ones, and trusts the certificates that it trusts."""
        oldest = min(staying, key=staying.__getitem__)
        lost = {host.node for host in self._config.known_hosts if host.node <= status.highest_node}
        while True:
            peers = self._persist(partial(self._ask, staying[oldest], "peers"))
            new = {name: node for node, name in peers["names"].items() if name in missing and node not in lost}
            if len(new) == len(missing):
                replace_file(self._folder.authorities, peers["authorities"])
                return with_hosts(self._config, staying | new, status)
            self._say_once(f"On {oldest}, run `ballot host grow {self._config.name} {missing[0]}`. Waiting ...")
            time.sleep(POLL_S)

    def _change_members(self, config: HostConfig, status: NodeStatus) -> None:
        """Nothing changes until all new hosts answer: of two nodes, neither may fail."""
        new = sorted((host for host in config.hosts if host.node not in status.voters), key=lambda host: host.node)
        records = [self._persist(partial(self._record_of, host)) for host in new]
        for node in sorted(status.members - {host.node for host in config.hosts}):
            self._persist(partial(self._remove, node))
        for host, record in zip(new, records, strict=True):
            self._persist(partial(self._add, record, f"{host.name}:{config.peer_port}"))

    def _record_of(self, host: ClusterHost) -> NodeRecord:
        self._say_once(f"Waiting for {host.name} ...")
        record = node_record(host.node, origin_of(self._folder.keys), *self._ask(host.node, "public_keys"))
        own = self._folder.keys / f"node{host.node}"
        (own / RECORD_FILE).unlink(missing_ok=True)
        write_record(own, record)
        return record

    def _remove(self, node: int) -> None:
        self._say_once(f"node {node} is removed, entry {asyncio.run(remove_node(self._settings, node))}")

    def _add(self, record: NodeRecord, address: str) -> None:
        asyncio.run(add_node(self._settings, record, address, CATCH_UP_S, self._say_once))

    def _ask(self, node: int, topic: str) -> Any:
        async def ask() -> Any:
            with closing(LedgerClient(self._settings.socket)) as client:
                return await client.ask(node, topic)

        return asyncio.run(ask())

    def _persist[T](self, step: Callable[[], T]) -> T:
        """Repeats the step while a server starts with its new settings, or the other operator has yet to agree."""
        while True:
            try:
                with suppress(Unavailable):
                    return step()
            except OperatorError as error:
                self._say_once(f"Waiting for the other host ({error}) ...")
            time.sleep(POLL_S)
