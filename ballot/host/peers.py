"""The other hosts of a cluster: which of them answer, and which the cluster is to have."""

from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from ..ledger.members.summary import MemberSummary
from ..ledger.status import NodeStatus
from .config import ClusterHost, HostConfig, HostError

REMEDY = (
    "start it again soon, because voting stops if another host is lost. If it is gone for good, replace it: on each "
    "remaining host, run `ballot host grow` with the names of the other remaining host and the new one"
)


def check_hosts(config: HostConfig, status: NodeStatus, members: Sequence[MemberSummary] = ()) -> str:
    """Raises HostError unless the cluster can lose a host. Other checks report forks, and this host's own faults."""
    names = {host.node: host.name for host in config.known_hosts}
    if status.missing:
        named = " and ".join(names.get(node, f"node {node}") for node in status.missing)
        raise HostError(f"there is no answer from {named}: {REMEDY}")
    for member in members:
        if member.voter and member.node != status.node and member.fault not in (None, "forked"):
            name = names.get(member.node, f"node {member.node}")
            raise HostError(f"the cluster cannot rely on {name}: {member.advice}")
    if len(status.voters) == 1:
        return "this host votes alone"
    if strangers := [host.name for host in config.hosts if host.node not in status.voters]:
        raise HostError(
            f"{strangers[0]} is not a member of the cluster: run `ballot host grow` here, with the names of the two "
            "other hosts that the cluster is to have"
        )
    return f"all {len(status.voters)} answer"


def staying_nodes(names: Sequence[str], status: NodeStatus, dialled: Mapping[int, str]) -> dict[str, int]:
    """The members that answer, by name. `dialled` has the names of this node's peers.

    Raises HostError if `names` leaves one of them out.
    """
    staying = {name: node for node, name in dialled.items() if node in status.present}
    if left_out := sorted(staying.keys() - set(names)):
        raise HostError(f"{left_out[0]} is running in this cluster: name it too, or stop it if it is to be replaced")
    return staying


def with_hosts(config: HostConfig, others: Mapping[str, int], status: NodeStatus) -> HostConfig:
    """The settings of a cluster with these other nodes, by name. A new host takes the place of the one that it
    replaces, so the first stays the first. Only Redis moves to a host that is running, so that people can sign in.
    """
    sites = {host.name: host.site for host in (*config.known_hosts, *config.cluster)}
    wanted = {
        name: ClusterHost(node, name, sites.get(name) or replace(config, name=name).site)
        for name, node in {config.name: config.node, **others}.items()
    }
    earlier = [host.name for host in config.cluster]
    new = (host for name, host in wanted.items() if name not in earlier)
    hosts = (*[wanted.get(name) or next(new) for name in earlier], *new)
    if hosts == config.cluster:
        return config
    leaving = status.members - {host.node for host in hosts}
    return replace(
        config,
        hosts=hosts,
        replaced=tuple(host for host in config.known_hosts if host.node in leaving),
        redis_of=config.redis_of if config.redis_of in status.present else min(status.present),
    )
