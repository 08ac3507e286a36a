"""An organisation's own sign-in for tests: `oidc-provider` on loopback, where everybody is who they say.

with running_provider(folder) as provider, provider.serving(town.cluster.nodes, only=True):
    ...
    await provider.sign_in(page, "ada@example.org")
"""

import json
import os
import subprocess
import urllib.request
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from time import monotonic, sleep
from typing import Any

import aiohttp
import pytest
from playwright.async_api import Page
from yarl import URL

from ballot.local.cluster import ClusterNode
from tests.support.node import PROGRAM, ROOT
from tests.support.waiting import PATIENCE_S

NAME, CLIENT = "Harbour ID", "ballot"
SECRET = "a secret: with+odd/letters~%"  # noqa: S105
BUTTON = f"button:has-text('Sign in with {NAME}')"


class LocalProvider:
    def __init__(self, issuer: str, folder: Path) -> None:
        self.issuer, self._folder = issuer, folder
        (folder / "oidc_secret").write_text(f"{SECRET}\n")

    def _order(self, **order: Any) -> None:
        urllib.request.urlopen(f"{self.issuer}/control", json.dumps(order).encode(), PATIENCE_S).close()

    def register(self, sites: Sequence[str]) -> None:
        uris = [f"{site}/signin/" for site in sites]
        self._order(client={"client_id": CLIENT, "client_secret": SECRET, "redirect_uris": uris})

    def change_keys(self) -> None:
        self._order(newKey=True)

    @contextmanager
    def faulty(self, **faults: Any) -> Iterator[None]:
        """See `faults` in provider.mjs."""
        self._order(faults=faults)
        try:
            yield
        finally:
            self._order()

    def serve(self, nodes: Sequence[ClusterNode], *, only: bool = False) -> None:
        """These running nodes offer it from now on."""
        self.register(list(nodes[0].settings.public_urls.values()))
        settings = {"ISSUER": self.issuer, "CLIENT": CLIENT, "NAME": NAME, "ONLY": str(int(only))}
        more = {f"BALLOT_OIDC_{name}": value for name, value in settings.items()}
        before = [node.environment for node in nodes]
        folders = (os.pathsep.join((str(self._folder), one["BALLOT_SECRETS"])) for one in before)
        _restart(nodes, [one | more | {"BALLOT_SECRETS": path} for one, path in zip(before, folders, strict=True)])

    @contextmanager
    def serving(self, nodes: Sequence[ClusterNode], *, only: bool = False) -> Iterator[None]:
        """The same, but afterwards they are as before."""
        before = [node.environment for node in nodes]
        try:
            self.serve(nodes, only=only)
            yield
        finally:
            _restart(nodes, before)

    def make_unknown_to(self, node: ClusterNode) -> None:
        """A worker that still has the provider's configuration sends people there without asking it again."""
        _restart([node], [node.environment])

    async def sign_in(self, page: Page, email: str) -> None:
        """From one of our pages to the provider's form, and through it."""
        await page.click(BUTTON)
        await page.fill("#login", email)
        await page.click("#enter")

    async def answer(self, url: str, email: str) -> dict[str, str]:
        """What the provider tells the page when this person has signed in at `url`, without a browser."""
        async with aiohttp.ClientSession(cookie_jar=aiohttp.CookieJar(unsafe=True)) as session:
            place = URL(url, encoded=True)
            while str(place.origin()) == self.issuer:
                form = {"login": email} if place.path.startswith("/interaction/") else None
                async with session.request("POST" if form else "GET", place, data=form, allow_redirects=False) as told:
                    place = place.join(URL(told.headers["Location"], encoded=True))
        return dict(place.query)


def _restart(nodes: Sequence[ClusterNode], environments: Sequence[dict[str, str]]) -> None:
    for node, environment in zip(nodes, environments, strict=True):
        node.stop_http()
        node.environment = environment
        node.start_http()
    ends = monotonic() + 2 * PATIENCE_S
    while not all(node.is_ready() for node in nodes):
        assert monotonic() < ends, "the nodes do not start again"
        sleep(0.1)


@contextmanager
def running_provider(folder: Path) -> Iterator[LocalProvider]:
    if not (ROOT / "node_modules" / "oidc-provider").exists():
        pytest.skip("oidc-provider is missing: npm ci")
    command = [PROGRAM, str(Path(__file__).with_suffix(".mjs"))]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        issuer = process.stdout.readline().strip()
        assert issuer.startswith("http://"), "the provider did not start"
        yield LocalProvider(issuer, folder)
