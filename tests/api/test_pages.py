"""Every node serves the pages: packed, named by their content, under a policy that lets nothing foreign run."""

import gzip
from collections.abc import Mapping
from pathlib import Path

import brotli
import pytest
from falcon.asgi import App, Request, Response
from falcon.testing import Result, simulate_request

from ballot.http.pages.static import FOLDER, ROUTE, Pages
from ballot.http.plumbing import problems
from tests.support.services import ask, refusal

SCRIPT = "export const answer = 42;\n" * 100


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (tmp_path / "web" / "vote").mkdir(parents=True)
    (tmp_path / "web" / "vote" / "index.html").write_text("<!doctype html><title>Vote</title>")
    (tmp_path / "web" / "vote" / "main.mjs").write_text(SCRIPT)
    (tmp_path / "web" / "vote" / "notes.xyz").write_text("of no known kind")
    (tmp_path / "web" / ".hidden.html").write_text("hidden")
    (tmp_path / "secret.txt").write_text("secret")
    return tmp_path / "web"


def get(folder: Path, *paths: str, headers: Mapping[str, str] | None = None, method: str = "GET") -> list[Result]:
    app: App[Request, Response] = App()
    problems.install(app)
    app.add_sink(Pages(["https://two.example/"], folder).answer, ROUTE)
    return [simulate_request(app, method, path, headers=dict(headers or {})) for path in paths]


def test_a_folder_shows_its_index_and_an_address_without_its_slash_leads_there(folder: Path) -> None:
    shown, led = get(folder, "/vote/", "/vote")
    assert (shown.status_code, shown.text) == (200, "<!doctype html><title>Vote</title>")
    assert shown.headers["content-type"] == "text/html; charset=utf-8"
    assert (led.status_code, led.headers["location"]) == (308, "/vote/")
    (head,), (posted,) = (get(folder, "/vote/", method=method) for method in ("HEAD", "POST"))
    assert (head.status_code, head.content, posted.status_code) == (200, b"", 405)


def test_a_module_comes_packed_and_not_again_while_it_is_the_same(folder: Path) -> None:
    (packed,) = get(folder, "/vote/main.mjs", headers={"Accept-Encoding": "gzip"})
    assert packed.headers["content-type"].startswith("text/javascript")
    assert gzip.decompress(packed.content).decode() == SCRIPT
    (smaller,) = get(folder, "/vote/main.mjs", headers={"Accept-Encoding": "gzip, deflate, br"})
    assert smaller.headers["content-encoding"] == "br" and brotli.decompress(smaller.content).decode() == SCRIPT
    (plain,) = get(folder, "/vote/main.mjs")
    assert plain.text == SCRIPT and "content-encoding" not in plain.headers
    tag = {"If-None-Match": plain.headers["etag"]}
    assert [one.status_code for one in get(folder, "/vote/main.mjs", headers=tag)] == [304]
    (folder / "vote" / "main.mjs").write_text("changed")
    assert [one.text for one in get(folder, "/vote/main.mjs", headers=tag)] == ["changed"]


@pytest.mark.parametrize(
    "path",
    [
        *("/../secret.txt", "/vote/../../secret.txt", "/%2e%2e/secret.txt", "/vote/..%2f..%2fsecret.txt"),
        *("//secret.txt", "/.hidden.html", "/vote/notes.xyz", "/vote/missing.html", "/vote/main.mjs/", "/\0", "/a\\b"),
    ],
)
def test_nothing_else_of_the_machine_is_served(folder: Path, path: str) -> None:
    assert [one.status_code for one in get(folder, path)] == [404]


def test_a_page_runs_only_its_own_code_and_asks_only_the_nodes(folder: Path) -> None:
    (answer,) = get(folder, "/vote/")
    policy = dict(part.split(" ", 1) for part in answer.headers["content-security-policy"].split("; "))
    assert policy["default-src"] == policy["frame-ancestors"] == policy["base-uri"] == "'none'"
    assert policy["script-src"] == policy["worker-src"] == policy["style-src"] == "'self'"
    assert policy["connect-src"] == "'self' https://two.example"
    assert "unsafe" not in answer.headers["content-security-policy"]


def test_every_file_of_the_pages_is_of_a_kind_that_is_served() -> None:
    paths = [f"/{path.relative_to(FOLDER).as_posix()}" for path in FOLDER.rglob("*") if path.is_file()]
    assert "/index.html" in paths
    assert [one.status_code for one in get(FOLDER, *paths)] == [200] * len(paths)


def test_the_app_has_pages_beside_the_api_and_says_where_all_nodes_are() -> None:
    assert ask("GET", "/").headers["content-type"].startswith("text/html")
    assert refusal(ask("GET", "/api/nothing")) == "404 NotFound"
    urls = {2: "https://two.example", 1: "https://one.example"}
    answer = ask("GET", "/api/nodes", public_urls=urls, casts_url="https://cast.example")
    assert answer.json["casts"] == "https://cast.example"
    assert answer.json["nodes"] == [{"number": number, "url": urls[number]} for number in (1, 2)]
    policy = ask("GET", "/", public_urls=urls, casts_url="https://cast.example").headers["content-security-policy"]
    assert "connect-src 'self' https://cast.example https://one.example https://two.example;" in policy


@pytest.mark.parametrize("path", ["/nothing", "/vote/nothing/", "/vote/a%20b"])
def test_a_browser_that_asks_for_an_unknown_page_gets_a_page_and_a_program_gets_json(path: str) -> None:
    browser = {"Accept": "text/html,application/xhtml+xml,*/*;q=0.8"}
    (page,), (problem,) = get(FOLDER, path, headers=browser), get(FOLDER, path)
    assert (page.status_code, page.content) == (404, (FOLDER / "not-found" / "index.html").read_bytes())
    assert page.headers["content-type"].startswith("text/html") and "content-security-policy" in page.headers
    assert problem.json["refusal"] == get(FOLDER, "/api/nothing", headers=browser)[0].json["refusal"] == "NotFound"


@pytest.mark.parametrize(
    ("rewritten", "restored"),
    [
        ("/vote/%23ID/link=SECRET", "/vote/#ID/link=SECRET"),
        ("/vote/%23ID%2Flink%3DSECRET%20", "/vote/#ID/link=SECRET"),
        ("/vote/%2523ID%252Flink%253DSECRET", "/vote/#ID/link=SECRET"),
        ("/vote/%20", "/vote/"),
        ("/vote/%23a%0D%0ASet-Cookie:%20b", "/vote/#a%0D%0ASet-Cookie%3A%20b"),
    ],
)
def test_a_link_that_a_mail_filter_has_rewritten_leads_to_its_page(folder: Path, rewritten: str, restored: str) -> None:
    (answer,) = get(folder, rewritten)
    assert (answer.status_code, answer.headers["location"]) == (303, restored)


def test_no_rewritten_link_leads_to_another_site(folder: Path) -> None:
    answers = get(folder, "/%2Fother.example/%23a", "/%5Cother.example/%23a", "/%252Fother.example%23a")
    assert [answer.status_code for answer in answers] == [404] * 3
