"""Fetches the site by its public name, as a voter's browser does."""

import http.client
import socket
import ssl
from contextlib import closing
from http import HTTPStatus
from urllib.parse import urlsplit

import msgspec

from ..http.views.host import METRICS_CLOSED
from . import checks
from .config import HTTPS_PORT, HostConfig, HostError

MOST_BYTES = 4096


class _Health(msgspec.Struct):
    node: int


def _address(config: HostConfig) -> str:
    if config.name == "localhost":
        return config.address_for_proxy
    if config.name_server and config.has_public_name:
        return next(iter(checks.addresses_of(config)), config.name)
    return config.name


def _get(config: HostConfig, path: str) -> tuple[int, bytes]:
    """The status, and the beginning of the answer. Raises HostError."""
    site = urlsplit(config.site)
    try:
        with closing(http.client.HTTPConnection(config.name, port := site.port or HTTPS_PORT)) as connection:
            connection.sock = socket.create_connection((_address(config), port), checks.PATIENCE_S)
            if site.scheme == "https":
                connection.sock = ssl.create_default_context().wrap_socket(connection.sock, server_hostname=config.name)
            connection.request("GET", path, headers={"Host": site.netloc})
            answer = connection.getresponse()
            return answer.status, answer.read(MOST_BYTES)
    except (OSError, ValueError, http.client.HTTPException) as error:
        raise HostError(f"{config.site} cannot be reached from this machine ({error})") from error


def hides_metrics(config: HostConfig) -> bool:
    """Whether a request from outside is kept from the metrics. Raises HostError unless the name leads to a node."""
    status, body = _get(config, "/api/_diag/health")
    try:
        msgspec.json.decode(body, type=_Health)
    except msgspec.MsgspecError:
        raise HostError(f"{config.site} answers with status {status}, but not as this server does") from None
    status, body = _get(config, "/api/_diag/metrics")
    if status >= HTTPStatus.INTERNAL_SERVER_ERROR:
        raise HostError(f"{config.site} answers with status {status}")
    return status != HTTPStatus.OK and METRICS_CLOSED.encode() not in body
