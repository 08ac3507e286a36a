"""The packed client works in somebody else's Vite app, under strict TypeScript, from another origin."""

import shutil
import subprocess
import sys
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
from aiohttp import web

from ballot.ledger.format.base64url import b64
from ballot.voting import codes
from tests.support.coded import Coded
from tests.support.links import mailed_link
from tests.support.mix_town import open_mixnet
from tests.web.serve import MEDIA, listening

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

ROOT = Path(__file__).parents[2]
TOOLS = ROOT / "node_modules" / ".bin"
# Moves a member's record to where version 0.3.0 kept it: under the election's id alone.
AS_IN_0_3_0 = """async (id) => {
  const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
  const records = (await done(indexedDB.open("ballots"))).transaction("records", "readwrite").objectStore("records");
  const key = (await done(records.getAllKeys())).find((name) => name.startsWith(`${id} of `));
  await done(records.put(await done(records.get(key)), id));
  await done(records.delete(key));
}"""


@pytest.fixture(scope="module")
def built(tmp_path_factory):
    app = Path(shutil.copytree(Path(__file__).with_name("app"), tmp_path_factory.mktemp("frontend") / "app"))
    subprocess.run([sys.executable, ROOT / "packages/client/pack.py", app], check=True)
    (app / "package.json").write_text('{"private": true, "type": "module"}')
    [tarball] = app.glob("*.tgz")
    assert (
        subprocess.call(
            ["npm", "install", "--offline", "--no-audit", "--cache", str(app / "cache"), str(tarball)], cwd=app
        )
        == 0
    )
    assert subprocess.call(["node", str(TOOLS / "tsc")], cwd=app) == 0
    assert subprocess.call(["node", str(TOOLS / "vite"), "build", "--logLevel", "warn"], cwd=app) == 0
    return app / "dist"


class Frontend:
    """Calls the functions of the app in one browser tab."""

    def __init__(self, page):
        self.page = page

    def __getattr__(self, name):
        return lambda *arguments: self.page.evaluate(f"(given) => app.{name}(...given)", list(arguments))


@asynccontextmanager
async def frontend(pages, built):
    async def answer(request):
        file = built / (request.path.lstrip("/") or "index.html")
        if not file.is_file():
            raise web.HTTPNotFound
        return web.Response(body=file.read_bytes(), content_type=MEDIA[file.suffix])

    async def mailed_code(email):
        return await pages.town.postbox.code(email)

    async with listening(answer) as url, pages.at(f"{url}/?node={pages.url}") as page:
        await page.expose_function("mailedCode", mailed_code)
        await page.wait_for_function("globalThis.app")
        yield Frontend(page)


def addresses(town, count):
    return [f"frontend{next(town.numbers)}@example.org" for _ in range(count)]


@pytest.mark.parametrize("scheme", ["blind", "open", "mixnet"])
async def test_two_members_vote_in_one_browser(pages, built, scheme):
    town, (ada, bo) = pages.town, addresses(pages.town, 2)
    if scheme == "mixnet":
        election, _ = await open_mixnet(town, [ada, bo], n=1, title="Fruit")
    else:
        election = await town.open_for([ada, bo], title="Fruit", scheme=scheme)
    name = b64(election)
    async with frontend(pages, built) as app:
        assert await app.signIn(ada) == ada
        assert await app.titles() == ["Fruit"]
        first = await app.vote(name, [[0]])
        assert (first["alreadyCast"], first["signers"]) == (False, 1)
        assert await app.vote(name, [[1]]) == first | {"alreadyCast": True}
        receipt = await app.receipt(name)

        await app.page.evaluate(AS_IN_0_3_0, name)
        await app.page.reload()  # Ada leaves without signing out.
        await app.signIn(bo)
        assert await app.receipt(name) == "NoReceipt"
        second = await app.vote(name, [[2]])
        assert not second["alreadyCast"] and second["index"] > first["index"]
        assert await app.receipt(name) != receipt
        await app.signOut(True)
        assert await app.vote(name, [[2]]) == "NotAuthenticated"

        await app.signIn(ada)
        assert await app.vote(name, [[1]]) == first | {"alreadyCast": True}
        assert await app.receipt(name) == receipt
        await app.signIn(bo)
        assert (await app.receipt(name), await app.vote(name, [[0]])) == ("NoReceipt", "AlreadyIssued")
    assert await town.cast_count(election) == 2


async def test_a_mistyped_code_is_asked_for_again_without_another_mail(pages, built):
    ada, bo = addresses(pages.town, 2)
    wrong_code = "0" * 12
    async with frontend(pages, built) as app:
        assert await app.signInAfterTypos(ada, [wrong_code, "123"]) == [ada, ["", "WrongCode", "MalformedBody"]]
        assert await app.signInAfterTypos(bo, [wrong_code] * 9) == ["WrongCode", ["", "WrongCode"]]
    assert len(pages.town.letters(to=ada)) == 1


async def test_a_personal_link_a_proxy_and_the_result(pages, built):
    town, (holder, giver, other) = pages.town, addresses(pages.town, 3)
    election = await town.open_for([holder, giver, other], personal_links=True, proxies=1)
    await town.organiser.proxies(election).record(giver, holder)
    await town.organiser.mail(election, "invitation")
    name, link = b64(election), await mailed_link(town, election, holder)
    async with frontend(pages, built) as app:
        assert await app.signInWithLink(link[:-8] + "A" * 8) == "LinkEnded"
        assert await app.signInWithLink(link) == name
        [represented] = await app.proxies(name)
        own_vote = await app.vote(name, ["Banana"])
        proxy_vote = await app.vote(name, [[1]], {"voter": represented})
        assert not proxy_vote["alreadyCast"] and proxy_vote["index"] > own_vote["index"]
        assert await app.receipt(name) != await app.receipt(name, {"voter": represented})
        await app.signIn(giver)
        assert (await app.vote(name, [[0]]), await app.receipt(name)) == ("ProxyGiven", "NoReceipt")
        await app.signIn(other)
        await town.counted(election)
        assert await app.vote(name, [[0]]) == "ElectionClosed"
        assert await app.winners(name) == [1]


@pytest.mark.parametrize("way", ["code", "both"])
async def test_a_voting_code(pages, built, way):
    emails = tuple(addresses(pages.town, 3 if way == "both" else 0))
    coded = await Coded.drafted(pages.town, way, emails)
    voter, fingerprint = coded.voters[0], codes.fingerprint(coded.key.public, way)
    code = codes.make_code(coded.seed, coded.id, voter, 1, fingerprint)
    await coded.ask("POST", "/codes", {"codes": [{"voter": b64(voter), "key": b64(codes.voter_key(code).public)}]})
    await coded.open()
    name = b64(coded.id)
    async with frontend(pages, built) as app:
        if way == "code":
            assert await app.signInWithCode(code[1:]) == "UnknownCode"
            assert await app.signInWithCode(code.lower()) == [name]
        else:
            await app.signIn(emails[0])
            assert await app.vote(name, [[0]]) == "CodeNeeded"
        assert (await app.vote(name, [[0]], {"code": code} if way == "both" else {}))["alreadyCast"] is False
    assert await pages.town.cast_count(coded.id) == 1
