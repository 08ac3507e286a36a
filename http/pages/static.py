"""Serves the pages in `web/` at `/`, the same for everybody.

Each file is read and compressed once, and again only when it changes. The manifest has the hash of every file, and the
policy for the browser, in the format of WEBCAT. Its SHA-256 identifies the pages in the log and in each definition.
"""

import asyncio
import re
import zlib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path
from stat import S_ISREG
from time import monotonic
from typing import Any
from urllib.parse import quote, unquote, urlsplit

import brotli
from falcon import HTTPMethodNotAllowed
from falcon.asgi import Request, Response

from ...ledger.format.base64url import b64
from ...voting.definitions import document
from ..plumbing.middleware import GZIP_BITS, LEAST_BYTES, accepts, revalidate
from ..plumbing.parse import READS
from ..plumbing.problems import Refused

NAME = "pages.json"
"""The address of the manifest on every node."""


def manifest_of(folder: Path, policy: str, served: tuple[str, ...]) -> bytes:
    """The manifest of all files in `folder` whose names end in one of `served`."""
    files = {
        f"/{file.relative_to(folder).as_posix()}": b64(sha256(file.read_bytes()).digest())
        for file in folder.rglob("*")
        if file.is_file() and file.name.endswith(served)
    }
    fields: dict[str, Any] = {"default_csp": policy, "default_index": "index.html", "files": files}
    return document.encode(fields)


FOLDER = Path(__file__).parents[2] / "web"
ROUTE = re.compile("/(?!api(/|$))")
"""All addresses except those of the API."""
INDEX = "index.html"
NOT_FOUND = "not-found/index.html"
MANIFEST_S = 10.0

MEDIA = {
    ".html": "text/html; charset=utf-8",
    ".mjs": "text/javascript; charset=utf-8",
    ".js": "text/javascript; charset=utf-8",
    ".css": "text/css; charset=utf-8",
    ".json": "application/json",
    ".txt": "text/plain; charset=utf-8",
    ".md": "text/plain; charset=utf-8",
    ".d.ts": "text/plain; charset=utf-8",
    ".svg": "image/svg+xml",
    ".png": "image/png",
    ".webp": "image/webp",
    ".ico": "image/x-icon",
    ".webmanifest": "application/manifest+json",
}
"""A file of any other kind is not served."""
_PACKED_ALREADY = {".png", ".webp", ".ico"}
# No part of a path is empty or begins with a dot. So no address leads out of the folder, or to hidden files.
_PATH = re.compile(r"/(?:[A-Za-z0-9_-][A-Za-z0-9._-]*/)*(?:[A-Za-z0-9_-][A-Za-z0-9._-]*)?")


@dataclass(frozen=True)
class Page:
    """A file, ready to be sent. `packed`: its compressed forms by their coding, the shortest first; none if short."""

    state: tuple[int, int]
    media: str
    tag: str
    plain: bytes
    packed: Mapping[str, bytes]


def policy(urls: Iterable[str]) -> str:
    """The Content-Security-Policy of the pages: they may talk to this node and to `urls`, and run only our own code."""
    nodes = sorted({f"{parts.scheme}://{parts.netloc}" for parts in map(urlsplit, filter(None, urls))})
    return "; ".join(
        (
            "default-src 'none'",
            "script-src 'self'",
            "worker-src 'self'",
            "style-src 'self'",
            "img-src 'self' data: blob:",
            "font-src 'self'",
            "manifest-src 'self'",
            " ".join(("connect-src 'self'", *nodes)),
            "base-uri 'none'",
            "form-action 'none'",
            "frame-ancestors 'none'",
            "require-trusted-types-for 'script'",
            # The second one is needed to start a worker.
            "trusted-types lit-html ballot-worker",
        )
    )


def own_manifest(public_urls: Mapping[int, str], casts_url: str) -> bytes:
    """The manifest that a node with these settings serves at /pages.json."""
    return manifest_of(FOLDER.resolve(), policy([*public_urls.values(), casts_url]), tuple(MEDIA))


class Pages:
    """Answers requests for all addresses outside the API."""

    def __init__(self, urls: Iterable[str], folder: Path = FOLDER) -> None:
        """`urls`: where else the pages may send requests: all nodes' public addresses, and the one for ballots."""
        self._folder, self._policy = folder.resolve(), policy(urls)
        self._read: dict[Path, Page] = {}
        self._manifest: tuple[float, Page] | None = None

    async def answer(self, req: Request, resp: Response | None, **_: object) -> None:
        """Raises HTTPMethodNotAllowed, and Refused(NotFound) unless a browser asks for a page to show."""
        assert resp is not None, "only a WebSocket has no answer"
        if req.method not in READS:
            raise HTTPMethodNotAllowed(READS)
        try:
            await self._serve(req, resp)
        except Refused:
            resp.set_header("Vary", "Accept")
            if "text/html" not in req.accept:
                raise
            page = await self._page(self._folder / NOT_FOUND)
            resp.status, resp.content_type, resp.data = 404, page.media, page.plain
            resp.set_header("Content-Security-Policy", self._policy)

    async def _serve(self, req: Request, resp: Response) -> None:
        """Raises Refused(NotFound)."""
        if not _PATH.fullmatch(req.path):
            resp.status, resp.location = 303, _link_as_sent(req.path)
            return
        if req.path == f"/{NAME}":
            _answer(req, resp, await self._own_manifest())
            return
        file = self._folder / req.path[1:]
        if file.is_dir() and not req.path.endswith("/"):
            resp.status, resp.location = 308, f"{req.path}/"
            return
        page = await self._page(file / INDEX if req.path.endswith("/") else file)
        resp.set_header("Content-Security-Policy", self._policy)
        _answer(req, resp, page)

    async def _own_manifest(self) -> Page:
        """Made again only if it is some seconds old, so that many requests cost nothing."""
        if self._manifest is None or self._manifest[0] < monotonic():
            document = await asyncio.to_thread(manifest_of, self._folder, self._policy, tuple(MEDIA))
            page = await asyncio.to_thread(_packed, (0, 0), MEDIA[".json"], document)
            self._manifest = monotonic() + MANIFEST_S, page
        return self._manifest[1]

    async def _page(self, file: Path) -> Page:
        """Raises Refused(NotFound)."""
        media = next((media for ending, media in MEDIA.items() if file.name.endswith(ending)), None)
        state = _state(file)
        if media is None or state is None:
            raise Refused("NotFound", "there is no such page")
        page = self._read.get(file)
        if page is None or page.state != state:
            page = self._read[file] = await asyncio.to_thread(_load, file, state, media)
        return page


def _link_as_sent(path: str) -> str:
    """Restores a link whose `#` a mail filter has escaped, or to which it has added a space. The fragment may have a
    secret, so no log or error message may quote the path. Raises Refused(NotFound).
    """
    page, mark, fragment = unquote(path).partition("#")  # Some filters escape twice.
    if not _PATH.fullmatch(page.rstrip()):
        raise Refused("NotFound", "there is no such page")
    return page.rstrip() + mark + quote(fragment.strip(), safe="/=")


def _state(file: Path) -> tuple[int, int] | None:
    """Something that changes when the file changes. None if there is no file."""
    try:
        found = file.stat()
    except OSError:
        return None
    return (found.st_mtime_ns, found.st_size) if S_ISREG(found.st_mode) else None


def _load(file: Path, state: tuple[int, int], media: str) -> Page:
    plain = file.read_bytes()
    return _packed(state, media, plain, worth=file.suffix not in _PACKED_ALREADY)


def _packed(state: tuple[int, int], media: str, plain: bytes, *, worth: bool = True) -> Page:
    worth = worth and len(plain) >= LEAST_BYTES
    packed = {"br": brotli.compress(plain), "gzip": zlib.compress(plain, 9, GZIP_BITS)} if worth else {}
    return Page(state, media, b64(sha256(plain).digest()[:18]), plain, packed)


def _answer(req: Request, resp: Response, page: Page) -> None:
    resp.content_type, resp.data = page.media, page.plain
    resp.set_header("Vary", "Accept-Encoding")
    resp.set_header("ETag", f'W/"{page.tag}"')
    # Browsers must ask each time, so that a page never runs with modules of another version.
    revalidate(req, resp)
    if resp.data is not None and (coding := next((one for one in page.packed if accepts(req, one)), None)):
        resp.data = page.packed[coding]
        resp.set_header("Content-Encoding", coding)
