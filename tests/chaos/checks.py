"""What must hold afterwards, whatever went wrong."""

import asyncio
import json
import re
import time
from collections.abc import Iterator
from hashlib import sha256

import psycopg

from ballot.client.vote import TrustedElection
from ballot.client.waiting import same_entry
from ballot.demo.checks import check_board
from ballot.schemes.blind.client import board
from tests.support.town import Town

from .casters import Casters
from .machines import HurtCluster, HurtNode

CLOCK_BOUND_US = 2_000_000
# Why a ledger process may end itself (rule R3); any other reason it gives means damage.
EXPECTED_END = "the outcome of a write is unknown"
FULL_DISK = "psycopg.errors.DiskFull"
DAMAGE = re.compile(r"ballot\.[\w.]*(Halt|Amnesia|UnsafeDatabase)\b")  # how a traceback ends


async def check_votes(town: Town, election: TrustedElection, casters: Casters) -> list[str]:
    """Ends the election; what is wrong with it, in words. Raises NoAnswer, Refused, Untrusted."""
    await casters.accept_all()
    found, counted = list(casters.violations), casters.counted
    await town.organiser_account.login()
    await town.counted(election.id)
    cast = await town.cast_count(election.id)
    ballots = await board.download(town.organiser_account.api, election.id)
    seen = check_board([papers.voter for papers in counted], election, ballots, set(range(len(counted))))
    if not cast == seen.published == len(counted):
        found.append(f"{len(counted)} ballots acknowledged, {cast} recorded, {seen.published} published")
    found += [f"{number} ballots {what}" for what in ("lost", "double", "unproven") if (number := getattr(seen, what))]
    report = await town.audit()
    return found + [f"audit: entry {finding.index}: {finding.name}: {finding.detail}" for finding in report.findings]


async def check_nodes(town: Town, cluster: HurtCluster, begun_us: int) -> list[str]:
    """What is wrong with the nodes, whose log must be one, its times within this run, and its own reports clean."""
    index, digests = await same_entry(town.line, town.organiser_account.api.index)
    rows = [await asyncio.to_thread(log_digest, node, index) for node in cluster.hurt_nodes]
    found = []
    if len(set(digests)) > 1 or len(set(rows)) > 1:
        found.append(f"at entry {index} public digests are {digests}, the rows of ledger_entry {rows}")
    times = [entry.time_us for entry in await town.entries() if entry.kind != "Genesis"]
    outside = max(begun_us - min(times), max(times) - time.time_ns() // 1000)
    if outside > CLOCK_BOUND_US:
        found.append(f"an entry is stamped {outside} us outside of the run")
    return found + [reason for node in cluster.hurt_nodes for reason in damages(node)]


def log_digest(node: HurtNode, index: int) -> str:
    """Over the rows of one node's log up to entry `index`."""
    digest = sha256()
    with psycopg.connect(node.postgres.dsn) as connection:
        query = "select index, term, kind, header, public from ledger_entry where index <= %s order by index"
        for row in connection.execute(query, [index]):
            digest.update(repr(row).encode())
    return digest.hexdigest()[:16]


def damages(node: HurtNode) -> Iterator[str]:
    """What the node's own log says of damage: an end, or no start, that no fault of ours explains."""
    for line in node.log.read_text(errors="replace").splitlines():
        if reason := line if DAMAGE.match(line) else _ended_itself(line):
            yield f"node {node.number}: {reason[-300:]}"


def _ended_itself(line: str) -> str:
    """The reason on a line of the log, when it is not one to expect."""
    if '"critical"' not in line:
        return ""
    try:
        fields = json.loads(line)
    except ValueError:
        return ""
    reason = str(fields.get("reason") or fields.get("error") or fields["event"])
    return "" if reason.startswith(EXPECTED_END) or FULL_DISK in reason else reason
