"""Turns bytes into typed requests, and back. It is strict about JSON, base64url, content types and sizes."""

import asyncio
import json
import sys
from collections.abc import Iterable
from functools import cache
from typing import Annotated, Any, Literal

import msgspec
from falcon import parse_header
from falcon.asgi import Request
from falcon.routing import BaseConverter

from ...ledger.format.base64url import b64, unb64
from ...voting.descriptions import doc as doc
from .decoding_errors import refusal_for
from .problems import Refused

VOTER_BYTES = 16
JSON = "application/json"
OCTETS = "application/octet-stream"
CSV = "text/csv"
XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
TEXT = "text/plain"
PDF = "application/pdf"

GONE = "ballot.gone"
"""The name under which a request remembers that its client went away."""
READS = ("GET", "HEAD")
# Long enough for the largest roll over a slow connection.
BODY_TIMEOUT_S = 30.0

# Above this, a float cannot hold every integer.
MOST_EXACT = 2**53


Flag = Literal["0", "1"]
"""A switch in a query."""


class Input(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """What a client sends. Unknown fields are refused."""


class Nothing(Input, frozen=True):
    """The body of a POST that needs no fields."""


class B64(bytes):
    """Bytes, written in JSON as base64url without padding."""


def b64_pattern(length: int | None = None) -> str:
    """A regular expression for `length` bytes (or any number) in base64url. The last bits must be zero."""
    tails = ["", "[A-Za-z0-9_-][AQgw]", "[A-Za-z0-9_-]{2}[AEIMQUYcgkosw048]"]
    if length is None:
        return f"^([A-Za-z0-9_-]{{4}})*({tails[1]}|{tails[2]})?$"
    return f"^[A-Za-z0-9_-]{{{length // 3 * 4}}}{tails[length % 3]}$"


def matching(pattern: str, words: str) -> msgspec.Meta:
    """Declares a text that fits this pattern. `words` describe the pattern for people."""
    return msgspec.Meta(pattern=pattern, description=words, extra={"words": words})


Cursor = Annotated[str, matching(b64_pattern(8), "what `next` said on the page before")]
Name = Annotated[str, matching(b64_pattern(32), "32 bytes in base64url, without padding")]
Text = Annotated[str, msgspec.Meta(max_length=1024)]
PageSize = Annotated[int, msgspec.Meta(ge=1, le=1000), doc("The most that one page lists.")]
Index = Annotated[int, msgspec.Meta(ge=1, le=sys.maxsize)]


class B64Converter(BaseConverter):
    """`{name:b64(16)}` in a route means exactly 16 bytes. Any other text does not match the route."""

    def __init__(self, length: int) -> None:
        self._length = length

    def convert(self, value: str) -> bytes | None:
        try:
            return unb64(value, self._length)
        except ValueError:
            return None


def _decode_hook(kind: type[Any], value: Any) -> Any:
    if kind is not B64 or not isinstance(value, str):
        raise ValueError("expected base64url text")
    return B64(unb64(value))


def _encode_hook(value: Any) -> Any:
    if isinstance(value, B64):
        return b64(value)
    raise NotImplementedError(f"no JSON for a {type(value).__name__}")


_encoder = msgspec.json.Encoder(enc_hook=_encode_hook)


def encode(value: Any) -> bytes:
    return _encoder.encode(value)


@cache
def _decoder(shape: type[msgspec.Struct]) -> msgspec.json.Decoder[Any]:
    return msgspec.json.Decoder(shape, dec_hook=_decode_hook)


def decode[S: msgspec.Struct](shape: type[S], data: bytes) -> S:
    """Decodes JSON. Raises Refused(MalformedBody), which names the place but repeats nothing of the body."""
    try:
        try:
            body: S = _decoder(shape).decode(data)
        except msgspec.ValidationError as error:
            if "got `float`" not in str(error):
                raise
            body = msgspec.convert(json.loads(data, parse_float=_number), shape, dec_hook=_decode_hook)
        # Of two equal names the decoder takes the last. A gateway before us may have looked at the first.
        json.loads(data, object_pairs_hook=_refuse_twins, parse_int=len, parse_float=len)
        return body
    except msgspec.MsgspecError as error:
        raise refusal_for("MalformedBody", error, shape) from error
    except (ValueError, RecursionError) as error:
        raise Refused("MalformedBody", "not JSON in UTF-8") from error


def _refuse_twins(pairs: list[tuple[str, Any]]) -> None:
    if len({name for name, _ in pairs}) < len(pairs):
        raise Refused("MalformedBody", "an object has the same name twice")


def _number(text: str) -> int | float:
    """2.0 is the integer 2, because JSON has one kind of number."""
    value = float(text)
    return int(value) if abs(value) < MOST_EXACT and value.is_integer() else value


def media_type(req: Request) -> str:
    """The content type without parameters, in lower case. Empty if there is none."""
    return (req.content_type or "").partition(";")[0].strip().lower()


def charset(req: Request) -> str:
    """The charset in the content type. Empty if there is none."""
    return parse_header(req.content_type or "")[1].get("charset", "")


async def read_body(req: Request, limit: int, timeout_s: float = 0.0) -> bytes:
    """The whole body. Raises Refused: BodyTooLarge, WrongContentType, RequestTimeout."""
    if req.get_header("Content-Encoding", default="identity").strip().lower() != "identity":
        # Compressed bodies are refused, so a small body cannot become a large one.
        raise Refused("WrongContentType", "do not compress the body", headers={"Accept-Encoding": "identity"})
    if (req.content_length or 0) > limit:
        raise Refused("BodyTooLarge", f"at most {limit} bytes are accepted here")
    body, timeout_s = bytearray(), timeout_s or BODY_TIMEOUT_S
    try:
        async with asyncio.timeout(timeout_s):
            # A chunked body does not say its length, and one read may return only a part.
            while chunk := await req.stream.read(limit + 1 - len(body)):
                body += chunk
                if len(body) > limit:
                    raise Refused("BodyTooLarge", f"at most {limit} bytes are accepted here")
    except TimeoutError as error:
        raise Refused("RequestTimeout", f"the body did not arrive within {timeout_s:g} seconds") from error
    if GONE in req.scope or len(body) < (req.content_length or 0):
        # If the client goes away, Falcon takes this for the end of the body. Half a roll must not be recorded.
        raise Refused("RequestTimeout", "the body ended early")
    return bytes(body)


async def read_json[S: msgspec.Struct](req: Request, shape: type[S], limit: int) -> S:
    """The body as `shape`. A missing body counts as `{}`. Raises Refused."""
    body = await read_body(req, limit)
    if body and media_type(req) != JSON:
        raise Refused("WrongContentType", f"send {JSON}")
    req.context.body = body
    return decode(shape, body or b"{}")


def read_query[S: msgspec.Struct](req: Request, shape: type[S]) -> S:
    """The query string as `shape`, without `consistency`, which every GET accepts. Raises Refused."""
    given = {name: value for name, value in req.params.items() if name != "consistency" or req.method not in READS}
    if not all(isinstance(value, str) for value in given.values()):
        raise Refused("BadParameter", "a parameter is given more than once")
    try:
        return msgspec.convert(given, shape, strict=False, dec_hook=_decode_hook)
    except msgspec.ValidationError as error:
        raise refusal_for("BadParameter", error, shape) from error


def one_of(names: Iterable[str]) -> msgspec.Meta:
    """Lists a field's values in the OpenAPI document. The route checks them, so that it can refuse by its own name."""
    return msgspec.Meta(extra_json_schema={"enum": list(names)})
