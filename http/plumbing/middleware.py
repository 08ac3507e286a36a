"""What happens around every request: the log line and headers for browsers."""

import logging
import secrets
from time import perf_counter
from typing import Any

from falcon.asgi import Request, Response

from .describe import Operation
from .metrics import note_request
from .position import CASTS

log = logging.getLogger("ballot.request")

DIAGNOSIS, SIGN_IN = "/api/_diag/", "/api/auth/"


class RequestLog:
    """One line of JSON for each request. It never has an address or a body, and for ballots only the outcome."""

    async def process_request(self, req: Request, resp: Response) -> None:
        req.context.began = perf_counter()
        req.context.id = secrets.token_hex(8)

    async def process_response(self, req: Request, resp: Response, resource: object, succeeded: bool) -> None:
        fields: dict[str, Any] = {"method": req.method, "route": req.uri_template, "status": resp.status_code}
        refusal = getattr(req.context, "refusal", None)
        if refusal is not None:
            fields["refusal"] = refusal
        seconds = perf_counter() - req.context.began
        note_request(req, resp, seconds, refusal)
        if not req.path.startswith(CASTS):
            fields["request"] = req.context.id
            fields["ms"] = round(1000 * seconds, 1)
            resp.set_header("X-Request-Id", req.context.id)
        if resp.status_code in (401, 403) and (user := getattr(req.context, "user", None)) is not None:
            fields["user"] = user.hex()
        if resp.get_header("Cache-Control") is None:
            resp.set_header("Cache-Control", "no-store")
        log.log(logging.INFO if "user" in fields or _is_administration(req) else logging.DEBUG, "request", extra=fields)


def _is_administration(req: Request) -> bool:
    """Whether this is a sign-in, or the work of an admin, an organiser or a trustee.

    What voters do is logged only at the level debug: the time of a credential and the time of a cast would link them.
    """
    operation: Operation | None = getattr(req.context, "operation", None)
    if operation is None or req.path.startswith(DIAGNOSIS):
        return False
    return operation.who in ("admin", "organiser") or req.path.startswith(SIGN_IN) or "/trustee" in operation.path


METHODS = "DELETE, GET, HEAD, OPTIONS, PATCH, POST, PUT"
EXPOSED = (
    *("Ledger-Index", "Ledger-Extract", "Retry-After", "RateLimit-Limit", "RateLimit-Remaining", "RateLimit-Reset"),
    *("ETag", "X-Request-Id", "WWW-Authenticate", "Ballot-Bucket", "Ballot-Election"),
)
REMEMBERED_S = 86_400
"""For how many seconds a browser may remember a preflight, for each address separately."""


POLICY = ("default-src 'none'", "base-uri 'none'", "form-action 'none'", "frame-ancestors 'none'", "sandbox")
HEADERS = {
    "Content-Security-Policy": "; ".join(POLICY),
    "Referrer-Policy": "no-referrer",
    # Browsers ignore it unless the answer came over TLS, from a gateway in front of the nodes.
    "Strict-Transport-Security": "max-age=63072000; includeSubDomains",
    "X-Content-Type-Options": "nosniff",
    # Also if no origin is named: a cache may give the same answer to a page.
    "Access-Control-Allow-Origin": "*",
    "Access-Control-Expose-Headers": ", ".join(EXPOSED),
}


class BrowserRules:
    """Tells browsers what pages may do with an answer. Every origin is allowed, and no cookies are used.

    Falcon's own CORS middleware asks the route about a preflight. If there is no such route, or the node cannot answer
    now, the preflight fails, and the page learns neither why nor when to try again. So here every preflight succeeds,
    and only the request itself is checked.
    """

    async def process_request(self, req: Request, resp: Response) -> None:
        if req.method != "OPTIONS" or not req.get_header("Access-Control-Request-Method"):
            return
        resp.set_header("Access-Control-Allow-Methods", METHODS)
        resp.set_header("Access-Control-Allow-Headers", req.get_header("Access-Control-Request-Headers") or "*")
        resp.set_header("Access-Control-Max-Age", str(REMEMBERED_S))
        resp.status = 204
        resp.complete = True

    async def process_response(self, req: Request, resp: Response, resource: object, succeeded: bool) -> None:
        # On every answer, also on errors. Pages have set their own policy.
        for name, value in HEADERS.items():
            if resp.get_header(name) is None:
                resp.set_header(name, value)
