"""Revalidates answers by their ETag, and compresses them. The pages use this too, so it imports none of the API."""

import asyncio
import zlib
from collections.abc import AsyncIterator
from hashlib import sha256
from typing import Any

from falcon import ETag
from falcon.asgi import Request, Response

from ...ledger.format.base64url import b64
from .describe import Operation

LEAST_BYTES = 1000
LEVEL = 5
GZIP_BITS = 31
FOREVER = "max-age=31536000, immutable"


class Caching:
    """ETag, If-None-Match and gzip, for the routes that ask for it.

    Compressing a secret together with somebody else's text can reveal the secret by the length (BREACH). So answers are
    compressed only if they are the same for everybody and repeat nothing of the request.
    """

    async def process_response(self, req: Request, resp: Response, resource: object, succeeded: bool) -> None:
        operation: Operation | None = getattr(req.context, "operation", None)
        if operation is None or not succeeded or resp.status_code != 200:
            return
        if operation.etag:
            revalidate(req, resp, forever=operation.forever)
        if operation.gzip:
            resp.append_header("Vary", "Accept-Encoding")
            if resp.status_code == 200 and accepts(req, "gzip"):
                await _pack(resp)


def revalidate(req: Request, resp: Response, *, forever: bool = False) -> None:
    """Sets the ETag, if the responder did not, and answers 304 if the client has this state."""
    if resp.get_header("ETag") is None:
        # Weak, because the same state may be sent compressed or not.
        resp.set_header("ETag", f'W/"{b64(sha256(resp.data or b"").digest()[:18])}"')
    # What never changes is the same for everybody, unless the token was needed to see it.
    token = req.context.get("bearer") if forever else req.get_header("Authorization")
    whose = "private" if token else "public"
    resp.set_header("Cache-Control", f"{whose}, {FOREVER if forever else 'no-cache'}")
    own = ETag.loads(resp.get_header("ETag") or "")
    if any(known == "*" or str(known) == str(own) for known in req.if_none_match or ()):
        resp.status = 304
        resp.data = resp.stream = None


def accepts(req: Request, wanted: str) -> bool:
    """Whether Accept-Encoding names this coding, or everything, with a weight above 0 (RFC 9110, section 12.5.3)."""
    weights: dict[str, str] = {}
    for part in (req.get_header("Accept-Encoding") or "").lower().split(","):
        coding, _, parameter = part.partition(";")
        weights[coding.strip()] = parameter.replace(" ", "").removeprefix("q=") or "1"
    weight = weights.get(wanted, weights.get("*", "0"))
    return weight.strip("0.") != ""


async def _pack(resp: Response) -> None:
    # In a thread: compressing does not hold the interpreter's lock.
    if resp.data is not None and len(resp.data) >= LEAST_BYTES:
        resp.data = await asyncio.to_thread(zlib.compress, resp.data, LEVEL, GZIP_BITS)
    elif resp.stream is not None:
        resp.stream = _packed(resp.stream)
    else:
        return
    resp.set_header("Content-Encoding", "gzip")


async def _packed(pieces: Any) -> AsyncIterator[bytes]:
    # Streams are encrypted ballots in base64. Nothing in them repeats, so looking for repetition would only cost time.
    packer = zlib.compressobj(1, zlib.DEFLATED, GZIP_BITS, strategy=zlib.Z_HUFFMAN_ONLY)
    async for piece in pieces:
        if packed := await asyncio.to_thread(packer.compress, piece):
            yield packed
    yield packer.flush()
