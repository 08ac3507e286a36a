"""What the app gets: settings, connections and keys. Nothing here reads a file or the environment."""

import logging
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Protocol

from psycopg import AsyncConnection
from psycopg_pool import AsyncConnectionPool
from redis.asyncio import Redis

from ..drills.report import DrillResult
from ..ledger.client import LedgerClient
from ..ledger.format.witness import Witness
from ..ledger.store.connections import connections_for_workers
from ..ledger.store.vault import Vault
from ..mail.limits import MailLimits
from ..mail.transport import Mailer
from .plumbing.limits import Limit
from .plumbing.pool import BoundedConnection, CheckedPool
from .plumbing.proxies import Network
from .signin.provider import OpenIdProvider
from .signin.tokens import TokenKey

log = logging.getLogger("ballot.http")

Pool = AsyncConnectionPool[AsyncConnection[Any]]

# A busy worker can take longer to read an answer, and by then Redis has used up the code or the refresh token.
SIGN_IN_TIMEOUT_S = 5.0
# The pool waits twice as long after each failure. After a minute without a database it could notice its return a minute
# late. So it gives up after this time, and the next request makes it try at once.
RECONNECT_S = 2.0


LIMITS = {
    "client": Limit(100, 600),
    "guess-client": Limit(5, 600),
    "guess-account": Limit(50, 3600),
    "guess-device": Limit(10, 3600),
    "guess-app": Limit(5, 600),
    "guess-app-day": Limit(20, 86_400),
    "wrong-code": Limit(20, 86_400),
    "wrong-code-client": Limit(1000, 86_400),
}


@dataclass(frozen=True)
class HttpSettings:
    """`limits`: see `LIMITS`, by name: one client's wrong passwords, and its codes that nobody confirmed; wrong
    passwords for an account from one client, from all strangers, and from a known device; wrong codes before an address
    gets longer ones, and before all addresses do for which one client asks.

    `votes_per_second`: how many ballots one worker accepts from everybody together, 0 for no limit. `at_once`: how many
    ballots and credentials it handles at the same time. `trust_forwarded`: take a client's address from the last
    X-Forwarded-For, behind an own proxy. `turnout_s`: how often events tell the turnout. `witnesses`: whose signatures
    are accepted and shown. `site`: where links in mails lead. `public_urls`: where pages reach each node. `casts_url`:
    where they send ballots, without anything that says who they are. `local`: a folder that only `ballot up` makes.
    `status_file`: where `ballot host` writes how its machine is.
    `trusted_proxies`: if there are any, only they and this machine may forward an address or read the metrics.
    `members_only`: the log shows each caller only the elections that she reads. Otherwise anybody gets all of it.
    `provider`: the organisation's own sign-in. `accepted_recoveries`: the hashes of those that the pages follow.
    """

    node: int
    issuer: str
    audience: str = "ballot"
    access_lifetime_s: int = 900
    refresh_lifetime_s: int = 14 * 86_400
    code_lifetime_s: int = 600
    bcrypt_cost: int = 12
    mail_sender: str = "ballot@localhost"
    mail_limits: MailLimits = field(default_factory=MailLimits)
    site: str = ""
    public_urls: Mapping[int, str] = field(default_factory=dict)
    casts_url: str = ""
    accepted_recoveries: frozenset[bytes] = field(default=frozenset(), kw_only=True)
    local: Path | None = None
    status_file: Path | None = None
    mailbox: Path | None = None
    mutex: bool = True
    votes_per_second: int = 0
    at_once: int = 200
    trust_forwarded: bool = False
    trusted_proxies: tuple[Network, ...] = ()
    members_only: bool = True
    provider: OpenIdProvider | None = None
    turnout_s: int = 20
    witnesses: tuple[Witness, ...] = ()
    max_body: int = 64 * 1024
    max_roll: int = 8 * 1024 * 1024
    max_ballot: int = 256 * 1024
    limits: Mapping[str, Limit] = field(default_factory=LIMITS.copy)

    @property
    def allows_personal_links(self) -> bool:
        """Where single sign-on is required, a mailbox is not enough."""
        return self.provider is None or not self.provider.only


class DrillRunner(Protocol):
    """Runs one drill at a time."""

    names: tuple[str, ...]

    async def run(self, name: str, *, force: bool, gently: bool) -> DrillResult:
        """Raises Refused (DrillRunning, ElectionRunning)."""


@dataclass(frozen=True)
class Deps:
    """`otp_key`: 32 random bytes, the same on all nodes. The key for one-time codes and names of limits.

    `logins`: a Redis for logins and offered proxies, if they are not in `redis`.
    `patient_redis`: a second client of `redis` with a longer timeout, for signing in, which cannot go on without it.
    """

    settings: HttpSettings
    ledger: LedgerClient
    db: Pool
    redis: Redis
    vault: Vault = field(repr=False)
    jwt_keys: Sequence[TokenKey] = field(repr=False)
    otp_key: bytes = field(repr=False)
    mailer: Mailer
    drills: DrillRunner | None = None
    logins: Redis | None = None
    patient_redis: Redis | None = None


def make_pool(dsn: str, size: int = 8, workers: int = 1) -> Pool:
    """Makes a pool of `size` connections, or fewer if the database cannot give that many to each of the `workers`.

    Each statement is its own transaction. The app opens the pool.
    """

    async def fit_pool(connection: AsyncConnection[Any]) -> None:
        available = await connections_for_workers(connection)
        if available < workers:
            log.error("raise max_connections, or lower BALLOT_WORKERS", extra={"missing": workers - available})
        await pool.resize(1, max(1, min(size, available // workers)))

    pool = CheckedPool(
        dsn,
        connection_class=BoundedConnection,
        configure=fit_pool,
        min_size=1,
        max_size=size,
        timeout=5.0,
        reconnect_timeout=RECONNECT_S,
        open=False,
        # A voter's queries take ten times as long to plan as to run, so they are prepared as soon as they recur.
        kwargs={"autocommit": True, "prepare_threshold": 1, "options": "-c default_transaction_read_only=on"},
    )
    return pool
