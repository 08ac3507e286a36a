"""Makes the drills from a node's settings, for `ballot drill` and `/api/_diag/drills`."""

from collections.abc import Sequence

from redis.asyncio import Redis

from ..drills.cluster import Parts
from ..drills.report import DrillResult
from ..drills.runner import Drills, NotNow, Tell
from ..http.deps import Pool, make_pool
from ..http.plumbing.problems import Refused
from ..ledger.client import LedgerClient
from ..ledger.format.entry import Entry, parse
from ..projections.db.rows import column, select
from ..redis_clients import make_redis
from ..voting.drafts.documents import decode_draft
from .config import Settings

_OPEN_DRAFTS = "select draft from elections where status = 'open' and draft is not null order by opened_at desc"
_ENTRIES = """
select header, public from ledger_entry where index between %s and (select index from ledger_applied) order by index"""


def make_drills(
    settings: Settings, ledger: LedgerClient, db: Pool, redis: Redis, tell: Tell = lambda drill, step: None
) -> Drills:
    """Without BALLOT_API, drills know only this node's own API."""
    host, port = settings.http
    urls = settings.api or {settings.node: f"http://{host}:{port}"}

    async def entries_from(first: int) -> Sequence[Entry]:
        async with db.connection() as connection:
            return [parse(header, public) for header, public in await select(connection, _ENTRIES, (first,))]

    async def open_titles() -> Sequence[str]:
        async with db.connection() as connection:
            drafts = await column(connection, _OPEN_DRAFTS)
        return [decode_draft(draft).title for draft in drafts]

    parts = Parts(settings.node, urls, ledger, redis, settings.genesis(), entries_from)
    return Drills(parts, open_titles, tell)


class HttpDrills:
    """Drills for the API: it raises Refused if a drill may not run."""

    names = Drills.names

    def __init__(self, drills: Drills) -> None:
        self._drills = drills

    async def run(self, name: str, *, force: bool, gently: bool) -> DrillResult:
        """Raises Refused."""
        try:
            return await self._drills.run(name, force=force, gently=gently)
        except NotNow as error:
            raise Refused(error.name, str(error)) from error


async def run_drills(
    settings: Settings, names: Sequence[str], *, force: bool, gently: bool, tell: Tell
) -> list[DrillResult]:
    """Runs these drills one after another. Raises NotNow, Unavailable."""
    ledger, db, redis = LedgerClient(settings.socket), make_pool(settings.dsn), make_redis(settings.redis_url)
    await db.open()
    try:
        drills = make_drills(settings, ledger, db, redis, tell)
        return [await drills.run(name, force=force, gently=gently) for name in names]
    finally:
        ledger.close()
        await db.close()
        await redis.aclose()
