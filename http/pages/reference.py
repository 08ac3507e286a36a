"""Serves the readable reference at `/api/reference/`: Swagger UI, showing the node's own OpenAPI document.

The viewer is no part of the voting pages or their manifest. It runs in a sandbox with an origin of its own, so it can
read neither a login nor a ballot that those pages keep in the browser.
"""

import asyncio
import re
import zlib
from functools import cache
from pathlib import Path

from falcon import HTTPMethodNotAllowed
from falcon.asgi import Request, Response

from ..plumbing.caching import GZIP_BITS, accepts, revalidate
from ..plumbing.parse import READS
from ..plumbing.problems import Refused
from .manifest import INDEX
from .static import MEDIA

HOME = "/api/reference/"
ROUTE = re.compile(r"/api(/|/reference(/.*)?)?\Z")
FOLDER = Path(__file__).with_name("viewer")
FILES = (INDEX, "start.js", "vendor/swagger-ui-bundle.js", "vendor/swagger-ui.css")
POLICY = "; ".join(
    (
        "default-src 'none'",
        "script-src 'self'",
        "style-src 'self'",
        "img-src data:",
        "connect-src 'self'",
        "base-uri 'none'",
        "form-action 'none'",
        "frame-ancestors 'none'",
        "sandbox allow-scripts allow-forms",
    )
)


@cache
def _read(name: str) -> tuple[bytes, bytes]:
    """The file as it is, and compressed."""
    plain = (FOLDER / name).read_bytes()
    return plain, zlib.compress(plain, wbits=GZIP_BITS)


async def answer(req: Request, resp: Response | None, **_: object) -> None:
    """Raises HTTPMethodNotAllowed, Refused(NotFound)."""
    assert resp is not None, "only a WebSocket has no answer"
    if req.method not in READS:
        raise HTTPMethodNotAllowed(READS)
    if not req.path.startswith(HOME):
        resp.status, resp.location = 302, HOME
        return
    name = req.path.removeprefix(HOME) or INDEX
    if name not in FILES:
        raise Refused("NotFound", "the reference has no such file")
    resp.data, compressed = await asyncio.to_thread(_read, name)
    resp.content_type = MEDIA[Path(name).suffix]
    resp.set_headers({"Content-Security-Policy": POLICY, "Vary": "Accept-Encoding"})
    revalidate(req, resp)
    if resp.data is not None and accepts(req, "gzip"):
        resp.data = compressed
        resp.set_header("Content-Encoding", "gzip")
