"""GET /api/_diag/metrics: the figures of the HTTP workers, the ledger process, PostgreSQL and Redis, for Prometheus."""

import asyncio
from collections.abc import Awaitable, Iterator, Sequence

from falcon.asgi import Request
from prometheus_client import generate_latest
from prometheus_client.core import GaugeMetricFamily, Metric
from prometheus_client.registry import Collector
from psycopg import Error as DatabaseError
from redis.exceptions import RedisError

from ...ledger.errors import Unavailable
from ...projections.elections.queries import DISPUTED
from ..plumbing.describe import Media, route
from ..plumbing.metrics import worker_metrics
from ..plumbing.problems import Refused
from ..plumbing.proxies import is_from_inside
from ..plumbing.room import room_of
from ..services import Routes
from ..views.host import METRICS_CLOSED, read_status

CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8"
PROBE_TIMEOUT_S = 3.0


class Metrics(Routes):
    @route(
        "GET /api/_diag/metrics",
        "anyone",
        "NotFound",
        answer=Media(CONTENT_TYPE, "the Prometheus text format"),
        current=False,
    )
    async def metrics(self, req: Request) -> bytes:
        """Figures for Prometheus.

        Only for requests from inside. A request through a gateway has the header `Via`, and gets 404. A host behind
        its operator's own proxy answers 404 to everybody until it has seen that this proxy sets the header.
        """
        if req.get_header("Via") is not None or not is_from_inside(req, self._settings.trusted_proxies):
            raise Refused("NotFound", "there is nothing here")
        if (file := self._settings.status_file) is not None:
            host = await asyncio.to_thread(read_status, file)
            if host is None or host.metrics_closed:
                raise Refused("NotFound", METRICS_CLOSED)
        deps = self._services.deps
        text, room, database = await asyncio.gather(
            _or_none(deps.ledger.metrics()), _or_none(room_of(deps.redis)), _or_none(self._database())
        )
        mail_trouble = await self._services.provider.grave_trouble()
        bytes_used, disputed = database or (0, 0)
        figures = [
            ("ballot_ledger_up", "1 while this node's ledger process answers.", text is not None),
            ("ballot_redis_up", "1 while Redis answers this node.", room is not None),
            (
                "ballot_redis_used_bytes",
                "The memory that Redis uses.",
                room.used if room else 0,
            ),
            ("ballot_redis_most_bytes", "The memory that Redis may use, 0 for no limit.", room.most if room else 0),
            ("ballot_postgres_up", "1 while this node's PostgreSQL answers.", database is not None),
            ("ballot_mail_up", "0 while the mail provider takes no mail.", mail_trouble is None),
            ("ballot_postgres_bytes", "The size of this node's database, 0 when it is not known.", bytes_used),
            ("ballot_elections_disputed", "Elections whose count a node attests otherwise.", disputed),
        ]
        return generate_latest(_Seen(figures)) + (text or b"") + worker_metrics()

    async def _database(self) -> tuple[int, int]:
        """(bytes of the database, disputed elections)"""
        async with self._services.deps.db.connection(timeout=PROBE_TIMEOUT_S) as connection:
            cursor = await connection.execute(
                "select pg_database_size(current_database()), (select count(*) from elections where " + DISPUTED + ")"
            )
            row = await cursor.fetchone()
            return (int(row[0]), int(row[1])) if row else (0, 0)


class _Seen(Collector):
    """What one worker sees at this moment: (name, what, value). It is not written into the workers' files."""

    def __init__(self, figures: Sequence[tuple[str, str, float]]) -> None:
        self._figures = figures

    def collect(self) -> Iterator[Metric]:
        for name, what, value in self._figures:
            yield GaugeMetricFamily(name, what, value=value)


async def _or_none[T](work: Awaitable[T]) -> T | None:
    try:
        async with asyncio.timeout(PROBE_TIMEOUT_S):
            return await work
    except Unavailable, TimeoutError, RedisError, DatabaseError, OSError:
        return None
