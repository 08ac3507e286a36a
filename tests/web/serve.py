"""The pages of `web/` and the gallery of their components, for who builds them: python -m tests.web.serve --help.

A node serves `web/` itself. This serves the gallery too, and one can break the way to the nodes behind it.
"""

import argparse
import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager
from pathlib import Path

from aiohttp import ClientSession, web

ROOT = Path(__file__).parents[2]
GALLERY = ROOT / "tests" / "web" / "gallery"
MEDIA = {".html": "text/html", ".mjs": "text/javascript", ".js": "text/javascript", ".css": "text/css"}
POLICY = (
    "default-src 'none'; script-src 'self'; worker-src 'self'; style-src 'self'; img-src 'self' data: blob:; "
    "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
    "require-trusted-types-for 'script'; trusted-types lit-html ballot-worker"
)
OF_ONE_CONNECTION = {"Host", "Connection", "Content-Length", "Transfer-Encoding"}


def file_at(path: str) -> Path:
    """The file behind an address. Raises HTTPNotFound."""
    first, _, rest = path.partition("/")
    folder, inner = (GALLERY, rest) if first == "gallery" else (ROOT / "web", path)
    file = folder / inner
    file = file / "index.html" if file.is_dir() else file
    if not file.is_file() or not file.resolve().is_relative_to(folder):
        raise web.HTTPNotFound
    return file


@asynccontextmanager
async def listening(answer: Callable[[web.BaseRequest], Awaitable[web.Response]], port: int = 0) -> AsyncIterator[str]:
    """The address at which every request gets this answer."""
    runner = web.ServerRunner(web.Server(answer))
    await runner.setup()
    try:
        await web.TCPSite(runner, "127.0.0.1", port).start()
        yield f"http://127.0.0.1:{runner.addresses[0][1]}"
    finally:
        await runner.cleanup()


async def pass_on(request: web.BaseRequest, node: str) -> web.Response:
    """What this node answers to the request as it came."""
    headers = {name: value for name, value in request.headers.items() if name.title() not in OF_ONE_CONNECTION}
    data = await request.read()
    async with (
        ClientSession(auto_decompress=False) as session,
        session.request(request.method, node + request.path_qs, headers=headers, data=data) as answer,
    ):
        kept = {name: value for name, value in answer.headers.items() if name.title() not in OF_ONE_CONNECTION}
        return web.Response(status=answer.status, body=await answer.read(), headers=kept)


@asynccontextmanager
async def serving(api: str = "", port: int = 0, others: Sequence[str] = ()) -> AsyncIterator[str]:
    """The address of the pages; `api` is a node's, to which /api is passed on. They may speak to `others` too."""
    policy = POLICY.replace("connect-src 'self'", " ".join(["connect-src 'self'", *others]))

    async def page(request: web.BaseRequest) -> web.Response:
        if api and request.path.startswith(("/api/", "/help/")):
            return await pass_on(request, api)
        file = file_at(request.path.removeprefix("/"))
        headers = {"Content-Security-Policy": policy, "Cache-Control": "no-store"}
        kind = MEDIA.get(file.suffix, "application/json")
        return web.Response(body=file.read_bytes(), content_type=kind, charset="utf-8", headers=headers)

    async with listening(page, port) as url:
        yield url


async def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--api", default="", help="address of a node, as `ballot up` prints it, without /api")
    parser.add_argument("--port", type=int, default=8088)
    options = parser.parse_args()
    async with serving(options.api, options.port) as url:
        print(f"{url}/ and {url}/gallery/; Ctrl-C ends it")
        await asyncio.Event().wait()


if __name__ == "__main__":
    asyncio.run(main())
