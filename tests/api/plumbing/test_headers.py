"""What every answer tells a browser, whatever became of the request; and preflights, which ask first."""

import pytest

from ballot.http.plumbing.middleware import HEADERS
from tests.support.services import BODY, OCTETS, StubLedger, ask

PREFLIGHT = {
    "Origin": "https://page.example",
    "Access-Control-Request-Method": "PUT",
    "Access-Control-Request-Headers": "authorization, content-type",
}
ANSWERS = {
    "an answer": ("GET", "/api/_diag/health", {"Origin": "https://page.example"}),
    "nothing there": ("GET", "/api/nothing", {}),
    "a method not allowed": ("TRACE", "/api/elections", {}),
    "not authenticated": ("GET", "/api/auth/me", {}),
    "a cast": ("POST", "/api/votes", OCTETS),
    "a refused cast": ("POST", "/api/votes", {**OCTETS, "Cookie": "a=b"}),
    "no ledger": ("GET", "/api/_diag/health", {}),
    "a preflight": ("OPTIONS", "/api/elections", PREFLIGHT),
}


@pytest.mark.parametrize("name", ANSWERS)
def test_every_answer_tells_the_browser_what_it_may_do_with_it(name: str) -> None:
    method, path, headers = ANSWERS[name]
    ledger = StubLedger(None if name == "no ledger" else 7)
    answer = ask(method, path, headers=headers, ledger=ledger, body=BODY if method == "POST" else b"")
    for header, value in HEADERS.items():
        assert answer.headers[header.lower()] == value
    assert answer.headers["cache-control"] == "no-store"
    assert answer.headers["access-control-allow-origin"] == "*"
    assert not {"access-control-allow-credentials", "set-cookie", "server"} & answer.headers.keys()
    # A page would send the index of a cast back with its token.
    index = None if path == "/api/votes" else "0" if name == "no ledger" else "7"
    assert answer.headers.get("ledger-index") == index


@pytest.mark.parametrize(
    "path", ["/api/nothing", "/api/elections/tooshort", "/api/elections", "/api/_diag/health?consistency=linearizable"]
)
def test_a_preflight_is_answered_whatever_becomes_of_the_request_or_a_page_could_not_read_why(path: str) -> None:
    gone = StubLedger(None)
    answer = ask("OPTIONS", path, ledger=gone, headers=PREFLIGHT)
    assert answer.status_code == 204 and "read_index" not in gone.asked
    assert "PUT" in answer.headers["access-control-allow-methods"]
    assert "authorization" in answer.headers["access-control-allow-headers"]
    assert int(answer.headers["access-control-max-age"]) > 3600
