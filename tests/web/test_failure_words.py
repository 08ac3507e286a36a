"""Only a failed connection is called "No connection"."""

import json
import re

from tests.support.node import ROOT
from tests.support.page_modules import run_in_page

SCRIPT = """
    const { explain } = await import("./web/ui/api.mjs");
    const { send } = await import("./web/lib/client/nodes.mjs");
    const nodes = {
      away: () => Promise.reject(new TypeError("Failed to fetch")),
      cut: () => new Response(new ReadableStream({ pull: (stream) => stream.error(new TypeError("terminated")) })),
      failing: () => new Response("{}", { status: 500 }),
      silent: () => Promise.reject(AbortSignal.abort().reason),
      garbled: () => new Response("<html>"),
      accepting: () => new Response("", { status: 202 }),
    };
    globalThis.fetch = async (name) => nodes[name]();
    for (const names of ["away", "cut", "failing", "failing away", "silent", "garbled", "accepting"])
      answer(await send(names.split(" "), "").then((reply) => reply.json())
        .catch((error) => explain(error).text.split(".")[0]));
"""


def test_a_node_that_answers_is_not_called_unreachable():
    assert run_in_page(SCRIPT, "common") == [*["No connection"] * 2, *["The server could not answer"] * 4, None]


def test_a_fault_of_the_page_is_not_retried_as_a_missing_answer():
    script = """
        const { mayPass } = await import("./web/vote/paper.mjs");
        for (const text of ["Failed to fetch dynamically imported module", "vote is undefined"])
          answer(mayPass(new TypeError(text)));
    """
    assert run_in_page(script, "common") == [True, False]


def test_no_other_message_blames_the_connection():
    """Only `explain` knows the cause. A banner must be true whatever keeps the answer away."""
    files = (ROOT / "web/ui/messages/en").glob("*.json")
    messages = [message for file in files for message in json.loads(file.read_text()).items()]
    assert [key for key, text in messages if "no connection" in str(text).lower()] == ["error.offline"]
    users = [
        file.name for file in (ROOT / "web").rglob("*.mjs") if re.search(r'\bt\(.*"error.offline"', file.read_text())
    ]
    assert users == ["api.mjs"]
