"""/api/nodes and /api/pages: where the nodes are, and which pages they are to serve."""

from typing import Annotated

import msgspec

from ...projections.elections import queries
from ..plumbing.describe import route
from ..plumbing.fields import NodeNumber
from ..plumbing.parse import doc
from ..services import Routes


class NodeAddress(msgspec.Struct, frozen=True):
    number: NodeNumber
    url: str


class NodeList(msgspec.Struct, frozen=True):
    nodes: list[NodeAddress]
    casts: Annotated[str | None, doc("Another name of the nodes, only for ballots. Never send a token there.")]
    members_only: Annotated[bool, doc("The log shows each caller only the elections that she reads.")] = False


class PagesView(msgspec.Struct, frozen=True):
    digest: Annotated[str | None, doc("The SHA-256 of /pages.json, in hex.")]
    published_at: Annotated[int | None, doc("The entry that announced it.")]
    version: Annotated[int, doc("The number of that announcement.")]


class Nodes(Routes):
    @route("GET /api/nodes", "anyone", current=False, etag=True)
    async def nodes(self) -> NodeList:
        """Where the nodes can be asked."""
        urls = sorted(self._settings.public_urls.items())
        nodes = [NodeAddress(number, url) for number, url in urls if not self._services.position.was_removed(number)]
        return NodeList(nodes, self._settings.casts_url or None, self._settings.members_only)

    @route("GET /api/pages", "anyone", etag=True)
    async def pages(self) -> PagesView:
        """Which pages the nodes are to serve, by the log."""
        found = await self._ask(queries.pages)
        return (
            PagesView(None, None, 0)
            if found is None
            else PagesView(found.digest.hex(), found.published_at, found.version)
        )
