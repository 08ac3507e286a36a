"""Servers that tests share, PostgreSQL emptied after each and a cluster; property tests that no slow machine fails."""

import asyncio
import gc
import inspect
import os
import tempfile
from collections.abc import Callable, Coroutine, Generator, Iterator
from contextlib import AbstractAsyncContextManager, AsyncExitStack, contextmanager, suppress
from functools import cache, partial
from pathlib import Path
from typing import Any

import brotli
import gmpy2
import pytest
import redis as blocking
import uvloop
from hypothesis import HealthCheck, settings
from psycopg.conninfo import make_conninfo
from redis.asyncio import Redis

from ballot.ledger.format import rsa
from ballot.loading import collector_paused
from ballot.local.cluster import Cluster
from ballot.local.embedded import EmbeddedPostgres, EmbeddedRedis
from ballot.local.ports import free_port
from ballot.redis_clients import make_redis
from tests.support import closing_checks
from tests.support.guards import run_without_guards
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import check_scrubs_clean
from tests.support.postgres import empty, running_postgres, schema_outline
from tests.support.processor_time import ProcessorTime
from tests.support.selection import may_be_selected
from tests.support.small_classes import small_classes_if_marked
from tests.support.tiers import TIERS, report_omissions, select_tier
from tests.support.town import FAILOVER, Town, running_town
from tests.support.waiting import PATIENCE_S
from tests.support.witnesses import WITNESS
from tests.world.keys import quick_key

pytest.register_assert_rewrite("tests.support.api", "tests.support.both_audits", "tests.support.pages")

# How long an example takes says something about the machine, not about the code.
settings.register_profile("any speed", deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.load_profile("any speed")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--tier", choices=TIERS, help="run one tier; quick, unless files or marks are named")
    parser.addoption("--mutations", action="store_true", help="run each test again without the guards that it names")
    parser.addoption("--processor-time", type=int, metavar="N", help="list the N files that cost the most")
    parser.addoption("--request-delay", type=int, default=0, metavar="MS", help="delay the API requests of every page")


def pytest_configure(config: pytest.Config) -> None:
    select_tier(config)
    config.pluginmanager.register(closing_checks)
    if listed_files := config.getoption("processor_time"):
        config.pluginmanager.register(ProcessorTime(listed_files))
    # Browsers and servers exchange many small messages, and need a tenth less time if these do not interrupt them.
    with suppress(AttributeError, OSError):
        os.sched_setscheduler(0, os.SCHED_BATCH, os.sched_param(0))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Generator[None, object, object]:
    with small_classes_if_marked(item):
        return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Under CI everything is installed (see .ci/run), so a test that is skipped there is one nobody runs."""
    report = yield
    if report.skipped and os.environ.get("CI") == "true" and not hasattr(report, "wasxfail"):
        report.outcome = "failed"
        report.longrepr = f"skipped under CI: {report.longrepr}"
    return report


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Says what was not tested. Each reason names what to install."""
    skipped: dict[str, list[str]] = {}
    for report in terminalreporter.stats.get("skipped", ()):
        skipped.setdefault(report.longrepr[2].removeprefix("Skipped: "), []).append(report.nodeid.partition("::")[0])
    for reason, files in skipped.items():
        terminalreporter.line(f"NOT TESTED, {len(files)} in {', '.join(sorted(set(files)))}: {reason}", yellow=True)
    report_omissions(terminalreporter)


@pytest.hookimpl(tryfirst=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function) -> bool:
    """A test may be a coroutine: it runs on the loop of its town, or on one like a node's."""
    test = pyfuncitem.obj
    arguments = {name: pyfuncitem.funcargs[name] for name in inspect.signature(test).parameters}
    towns = [town for one in arguments.values() if isinstance(town := getattr(one, "town", one), Town)]

    def call() -> None:
        if not inspect.iscoroutinefunction(test):
            test(**arguments)
        elif towns:
            towns[0].run(test(**arguments))
        else:
            with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
                runner.run(_opened(test, arguments))

    call()
    if pyfuncitem.config.getoption("mutations"):
        run_without_guards(pyfuncitem, call)
    return True


async def _opened(test: Callable[..., Coroutine[Any, Any, None]], arguments: dict[str, Any]) -> None:
    """A fixture that `async with` can open is open while the test runs."""
    async with asyncio.timeout(2 * PATIENCE_S), AsyncExitStack() as stack:
        for name, one in arguments.items():
            if isinstance(one, AbstractAsyncContextManager):
                arguments = {**arguments, name: await stack.enter_async_context(one)}
        await test(**arguments)


# Files that take longest begin first, so that no core is idle at the end. Each name is the beginning of a path.
LONGEST = (
    *("stories/", "cluster/test_host", "chaos/", "byzantine/", "stateful/", "test_readme.py", "cluster/test_up.py"),
    *(
        "cluster/test_membership.py",
        "sim/",
        "replay/test_second_verifier.py",
        "fuzz/",
        "api/plumbing/test_openapi.py",
        "bench/",
    ),
    *("web/test_booth.py", "web/test_console", "web/test_meeting", "web/test_chair.py", "web/test_devices.py"),
    *("web/test_reference.py", "web/test_mixnet_trustees.py"),
)


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """A file whose marks show that `-m` wants none of it is not even imported: each worker would take seconds."""
    expression = config.getoption("markexpr")
    if not expression or not collection_path.match("test_*.py"):
        return None
    return None if may_be_selected(collection_path.read_text(), expression) else True


SHARED_TOWNS = {"failover": (Cluster, 3), "three_nodes": (Cluster, 3), "in_process": (InProcessCluster, 1)}
"""The kinds of the shared town, in the order in which their tests run. A mark chooses the first or the last."""


def _town_kind(test: pytest.Item) -> str:
    return next((kind for kind in SHARED_TOWNS if test.get_closest_marker(kind)), "three_nodes")


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """pytest replaces the town whenever one of these parameters changes."""
    if "town_kind" not in metafunc.fixturenames:
        return
    if (kind := _town_kind(metafunc.definition)) != "three_nodes":
        metafunc.parametrize("town_kind", [kind], indirect=True, ids=[pytest.HIDDEN_PARAM])
    if metafunc.definition.get_closest_marker("own_town"):
        metafunc.parametrize("town_owner", [metafunc.module.__name__], indirect=True, ids=[pytest.HIDDEN_PARAM])


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Files without the `town` come first, then those with their own, then those of each kind of shared town.

    So a worker starts each town once, and none stands idle: three idle nodes use a fifth of a core.
    """
    groups = dict.fromkeys((item.path for item in items), 0)
    for item in items:
        if item.get_closest_marker("own_town"):
            groups[item.path] = 1
        elif "town_kind" in getattr(item, "fixturenames", ()):
            groups[item.path] = 2 + list(SHARED_TOWNS).index(_town_kind(item))

    def place(item: pytest.Item) -> tuple[int, bool, Path]:
        return groups[item.path], not item.nodeid.removeprefix("tests/").startswith(LONGEST), item.path

    items.sort(key=place)


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """The garbage collector need not look at thousands of collected tests again and again."""
    with collector_paused():
        collected = yield
        gc.freeze()
    return collected


@pytest.fixture(scope="session", autouse=True)
def quick_keys() -> Iterator[None]:
    """Whatever makes RSA keys in this process gets good ones without waiting. What the tests start makes its own."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(rsa, "generate", quick_key)
        # Every audit of a shared town tests all its keys again, and there are more than the audit remembers.
        patch.setattr(gmpy2, "is_prime", cache(gmpy2.is_prime))
        yield


@pytest.fixture
def quick_packing(monkeypatch: pytest.MonkeyPatch) -> None:
    """For a test that requests hundreds of files, and does not look at their packed size."""
    monkeypatch.setattr(brotli, "compress", partial(brotli.compress, quality=1))


@pytest.fixture(scope="session")
def postgres() -> Iterator[EmbeddedPostgres]:
    """A running server whose database is migrated."""
    with running_postgres() as server:
        yield server


@pytest.fixture(scope="session")
def redis_server() -> Iterator[EmbeddedRedis]:
    with tempfile.TemporaryDirectory() as folder:
        server = EmbeddedRedis(Path(folder))
        server.start()
        yield server
        server.stop()


@pytest.fixture
def redis(redis_server: EmbeddedRedis) -> Redis:
    """A client of an empty server, as the app has it but for its patience: no machine shall be too slow for it."""
    with blocking.Redis.from_url(redis_server.url) as client:
        client.flushall()
    return make_redis(redis_server.url, PATIENCE_S)


@pytest.fixture
def no_redis() -> Redis:
    """A client of a server that is not there."""
    return make_redis(f"redis://127.0.0.1:{free_port()}/0", PATIENCE_S)


@pytest.fixture
def superuser(postgres: EmbeddedPostgres) -> str:
    """Connection string of the server's own superuser, to the ledger's database."""
    return make_conninfo(postgres.dsn, user="postgres")


@pytest.fixture(scope="session")
def new_schema(postgres):
    return schema_outline(postgres.dsn)


@pytest.fixture
def dsn(postgres: EmbeddedPostgres, superuser: str, new_schema) -> Iterator[str]:
    """Connection string of a database that is as new."""
    yield postgres.dsn
    empty(superuser)
    assert schema_outline(postgres.dsn) == new_schema, "a test that alters the shared tables must undo that"


@pytest.fixture
def signatures_are_made_up(monkeypatch: pytest.MonkeyPatch) -> None:
    """Those of a `Life`, and its tags of addresses, which the nodes of a test are to take for good."""
    monkeypatch.setattr("ballot.schemes.blind.voting.casting.refuse_unsigned", lambda view, command: None)
    monkeypatch.setattr("ballot.projections.engine.applied_view.without_others", lambda view, entry, *told: entry)


@pytest.fixture(scope="session")
def town_kind(request: pytest.FixtureRequest) -> str:
    return getattr(request, "param", "three_nodes")


@pytest.fixture(scope="session")
def town_owner(request: pytest.FixtureRequest) -> str:
    """The module that has the town to itself, if there is one."""
    return getattr(request, "param", "")


@pytest.fixture(scope="session")
def shared_town(
    town_kind: str, town_owner: str, pytestconfig: pytest.Config, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[Town]:
    """Nodes with a PostgreSQL each, and one Redis. Tests that kill a node start it again before they end.

    At the end, all that the tests have written into its log must pass the audit, and its tables the scrub. A test that
    edits rows puts them back, or uses a `running_town` of its own.
    """
    settings = {"BALLOT_DRILLS": "1", "BALLOT_TURNOUT_S": "4", "BALLOT_WITNESSES": WITNESS.vkey}
    # As `ballot up` starts it: with a page for everybody's mail, and a link for the first organiser.
    settings["BALLOT_LOCAL"] = str(tmp_path_factory.mktemp("local"))
    if town_kind == "failover":
        settings |= FAILOVER
    # The more is logged, the more could be told: `tests/cluster/test_secrets.py` looks for secrets in it.
    with contextmanager(running_town)(*SHARED_TOWNS[town_kind], **settings, BALLOT_LOG_LEVEL="debug") as shared:
        shared.is_shared = not town_owner
        yield shared
        with closing_checks.closing_check(pytestconfig, f"closing_audit[{town_owner or town_kind}]"):
            shared.run(shared.all_applied())
            report = shared.run(shared.audit())
            assert report.passed, report.findings
        with closing_checks.closing_check(pytestconfig, f"closing_scrub[{town_owner or town_kind}]"):
            shared.run(check_scrubs_clean(shared.cluster.nodes[:1] if town_owner else shared.cluster.nodes))


@pytest.fixture(scope="module")
def town(shared_town: Town) -> Town:
    """Gives each file the shared town with a new organiser, so that it meets nothing of another file's organiser."""
    shared_town.run(shared_town.replace_organiser())
    return shared_town
