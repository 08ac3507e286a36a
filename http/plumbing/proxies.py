"""Whether a request comes from this machine or from one of the operator's own proxies."""

from collections.abc import Sequence
from ipaddress import IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network

from falcon.asgi import Request

Network = IPv4Network | IPv6Network


def read_networks(text: str) -> tuple[Network, ...]:
    """IP addresses and networks, separated by commas. Raises ValueError."""
    try:
        return tuple(ip_network(part, strict=False) for part in text.replace(",", " ").split())
    except ValueError:
        raise ValueError(f"takes IP addresses or networks, such as 10.0.0.5,172.16.0.0/12, not {text!r}") from None


def peer_of(req: Request) -> str:
    """The address at the other end of the connection."""
    return str((req.scope.get("client") or ("",))[0])


def is_from_inside(req: Request, trusted: Sequence[Network]) -> bool:
    """Where no proxy is named, the operator's network must keep everybody else away."""
    if not trusted:
        return True
    try:
        peer = ip_address(peer_of(req))
    except ValueError:
        return False
    if isinstance(peer, IPv6Address) and peer.ipv4_mapped:
        peer = peer.ipv4_mapped
    return peer.is_loopback or any(peer in network for network in trusted)
