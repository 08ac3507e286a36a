"""`python -m bench.api`: ballots a second over HTTP, and three ceilings under the same gunicorn."""

import os
import socket
import subprocess
import time
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import asdict
from pathlib import Path
from tempfile import TemporaryDirectory

import click
import psycopg
from rich.console import Console

from ballot.local.ports import free_port
from ballot.node.serve import gunicorn_command, stop_all
from ballot.schemes.blind.voting.ballot import parse_ballot, verify_credential, verify_signature
from bench import goals
from bench.audit.voters import make_ballots
from bench.processes import own_cpu_s
from bench.report import Row, medians, show
from tests.support.held import leaders
from tests.support.postgres import running_postgres

from .ours import Nodes
from .wire import post_all

CEILINGS = ("echo", "checked", "stored")
WORKERS = 2


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--clients", default=64, show_default=True, help="Connections, each with one ballot on its way.")
@click.option("--ballots", default=4000, show_default=True, help="Ballots of each measurement.")
@click.option("--rounds", default=3, show_default=True, help="Repetitions in turn with the ceilings; medians count.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON document.")
@goals.option
def main(clients: int, ballots: int, rounds: int, as_json: bool, check: bool) -> None:
    """Cast ballots over HTTP through three nodes with all checks on, as fast as they are taken.

    Beside it, in the same run and under the same gunicorn: a bare app that answers the same body (echo), one that also
    checks both signatures (checked), one that also inserts durably into a single PostgreSQL (stored).
    """
    console, nodes = Console(stderr=True), Nodes()
    try:
        with console.status("starting three nodes"):
            nodes.start()
            booth, first = nodes.open(), leaders(nodes.cluster)
        with console.status(f"making {ballots * (rounds + 1)} ballots"):
            made = make_ballots(booth, ballots * (rounds + 1))
        with console.status("measuring"), _ceilings(booth.registrar.modulus) as ports:
            runs = _measure(nodes, ports, [made[i :: rounds + 1] for i in range(rounds + 1)], clients)
        changes = leaders(nodes.cluster) - first
    finally:
        nodes.stop()
    rows = {name: {"servers": name, **medians(several)} for name, several in runs.items()}
    whole, without = rows["three nodes"], rows["three nodes, no mutex"]
    for name in CEILINGS:
        rows[name]["three_nodes_reach"] = whole["rate"] / rows[name]["rate"]
    # Both are part of the figures for HTTP and Redis.
    whole["us_signature_checks"] = _signature_us(booth.registrar.modulus, made[:300])
    whole["us_lock"] = whole["us_HTTP"] - without["us_HTTP"] + whole["us_Redis"]
    show({f"ballots cast by {clients} clients, us of processor time a ballot": list(rows.values())}, as_json)
    if check:
        ratio = rows["stored"]["three_nodes_reach"]
        goals.compare({f"ballots, of a single server's rate, clients: {clients}": ratio, goals.NEW_LEADERS: changes})


def _measure(
    nodes: Nodes, ceilings: Mapping[str, int], parts: Sequence[Sequence[bytes]], clients: int
) -> dict[str, list[Row]]:
    runs: defaultdict[str, list[Row]] = defaultdict(list)
    for part in parts[1:]:
        runs["three nodes"].append(_cast(nodes, part, clients))
        for name, port in ceilings.items():
            runs[name].append(asdict(post_all([("127.0.0.1", port)], part, clients)))
    nodes.switch_mutex(False)
    runs["three nodes, no mutex"].append(_cast(nodes, parts[0], clients))
    return runs


def _cast(nodes: Nodes, ballots: Sequence[bytes], clients: int) -> Row:
    """The figures, and the microseconds of processor time a ballot by kind of process."""

    def cpu() -> Row:
        return {**nodes.cpu(), "load_generator": own_cpu_s()}

    before = cpu()
    figures = post_all(nodes.addresses, ballots, clients)
    return asdict(figures) | {f"us_{kind}": (now - before[kind]) / len(ballots) * 1e6 for kind, now in cpu().items()}


def _signature_us(registrar: bytes, ballots: Sequence[bytes]) -> float:
    """Microseconds that the two signature checks of a ballot take."""
    begun = time.process_time()
    for body in ballots:
        ballot = parse_ballot(body)
        verify_credential(registrar, ballot.eid, ballot.bpk, ballot.prefix, ballot.credential)
        verify_signature(ballot)
    return (time.process_time() - begun) / len(ballots) * 1e6


@contextmanager
def _ceilings(registrar: bytes) -> Iterator[dict[str, int]]:
    """The ports of running servers."""
    ports = {name: free_port() for name in CEILINGS}
    servers: list[subprocess.Popen[bytes]] = []
    with running_postgres() as postgres, TemporaryDirectory() as folder:
        with psycopg.connect(postgres.dsn) as connection:
            connection.execute("create table ceiling (body bytea)")
        environment = {**os.environ, "CEILING_REGISTRAR": registrar.hex(), "CEILING_DSN": postgres.dsn}
        try:
            for name, port in ports.items():
                command = gunicorn_command("bench.api.ceilings:application()", ("127.0.0.1", port), WORKERS)
                with Path(folder, name).open("wb") as output:
                    named = {**environment, "CEILING": name}
                    servers.append(subprocess.Popen(command, env=named, stdout=output, stderr=output))
                _wait_until_open(port, servers[-1])
            yield ports
        finally:
            stop_all(*servers)


def _wait_until_open(port: int, server: subprocess.Popen[bytes]) -> None:
    """Raises SystemExit when the server ends instead."""
    while server.poll() is None:
        with suppress(ConnectionRefusedError):
            socket.create_connection(("127.0.0.1", port)).close()
            return
        time.sleep(0.1)
    raise SystemExit(f"a server to compare with ended with status {server.returncode}")


if __name__ == "__main__":
    main()
