"""Counts the requests of all HTTP workers.

Each worker writes its numbers into its own file in `PROMETHEUS_MULTIPROC_DIR`, and whichever worker is asked adds them
up. No number is about a single client or request.
"""

import logging
import os
from functools import cache

from falcon.asgi import Request, Response
from prometheus_client import CollectorRegistry, Counter, Histogram, generate_latest
from prometheus_client.multiprocess import MultiProcessCollector

log = logging.getLogger("ballot.http")

FOLDER = "PROMETHEUS_MULTIPROC_DIR"
REQUEST_BUCKETS = (0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0)

OWN = CollectorRegistry()
REQUESTS = Histogram(
    "ballot_http_request_seconds",
    "From a request's arrival to its answer.",
    ["method", "route", "status"],
    buckets=REQUEST_BUCKETS,
    registry=OWN,
)
CASTS = Counter("ballot_casts", "Casts by outcome: recorded, again, or why not.", ["outcome"], registry=OWN)


def note_request(req: Request, resp: Response, seconds: float, refusal: str | None) -> None:
    """Counts a request. If the metrics' file cannot be made, the answer still goes out: it may be a receipt."""
    route = req.uri_template or "none"
    status = str(resp.status_code)
    try:
        REQUESTS.labels(req.method, route, status).observe(seconds)
        if route == "/api/votes" and req.method == "POST":
            CASTS.labels({"201": "recorded", "200": "again"}.get(status, refusal or status)).inc()
    except OSError as error:
        _warn_once(str(error))


@cache
def _warn_once(reason: str) -> None:
    """Logs each reason once, because a line for every ballot would show when it was cast."""
    log.warning("metrics cannot be written: check the state folder, and restart this node", extra={"reason": reason})


def worker_metrics() -> bytes:
    """Returns the sums of all workers in the Prometheus text format."""
    if FOLDER not in os.environ:
        return generate_latest(OWN)
    registry = CollectorRegistry()
    MultiProcessCollector(registry)  # type: ignore[no-untyped-call]
    return generate_latest(registry)
