"""ETag and 304, gzip: spared and smaller answers."""

import gzip
from collections.abc import AsyncIterator

from falcon.testing import create_asgi_req

from ballot.http.plumbing.caching import _packed, accepts
from tests.support.services import StubLedger, ask

DOCUMENT = "/api/openapi.json"


def test_what_has_not_changed_is_not_sent_again() -> None:
    first = ask("GET", DOCUMENT)
    tag = first.headers["etag"]
    assert tag.startswith('W/"')
    assert first.headers["cache-control"] == "public, no-cache"
    for known in (tag, tag.removeprefix("W/"), f'"other", {tag}', "*"):
        again = ask("GET", DOCUMENT, headers={"If-None-Match": known})
        assert (again.status_code, again.content, again.headers["etag"]) == (304, b"", tag)
    for known in ('"other"', "rubbish", "", 'W/"', "\xff"):
        assert ask("GET", DOCUMENT, headers={"If-None-Match": known}).status_code == 200


def test_an_error_has_no_etag() -> None:
    answer = ask("GET", "/api/ledger/checkpoint", ledger=StubLedger(None), headers={"If-None-Match": "*"})
    assert answer.status_code == 503 and "etag" not in answer.headers


def test_an_answer_is_packed_for_whoever_can_unpack_it() -> None:
    plain, packed = ask("GET", DOCUMENT), ask("GET", DOCUMENT, headers={"Accept-Encoding": "br, gzip"})
    assert packed.headers["content-encoding"] == "gzip" and "content-encoding" not in plain.headers
    assert gzip.decompress(packed.content) == plain.content
    for header in ("vary", "etag"):
        assert plain.headers[header] == packed.headers[header]
    # An answer to one person, and a small one.
    for path in ("/api/_diag/health", "/api/auth/jwks"):
        assert "content-encoding" not in ask("GET", path, headers={"Accept-Encoding": "gzip"}).headers


def test_gzip_is_sent_only_where_it_is_wanted() -> None:
    wanted = ["gzip", "GZIP", "deflate, gzip;q=0.5", "*", "gzip; q=1", "br;q=1, *;q=0.1"]
    unwanted = ["", "br", "identity", "gzip;q=0", "gzip;q=0.000, *", "*;q=0", "xgzip"]
    for one in wanted + unwanted:
        assert accepts(create_asgi_req(headers={"Accept-Encoding": one}), "gzip") == (one in wanted), one


async def test_a_stream_is_packed_as_it_goes() -> None:
    async def pieces() -> AsyncIterator[bytes]:
        for _ in range(3):
            yield b"line\n" * 1000

    assert gzip.decompress(b"".join([piece async for piece in _packed(pieces())])) == b"line\n" * 3000
