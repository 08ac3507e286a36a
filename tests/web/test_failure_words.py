"""Only a failed connection is called "No connection"."""

from tests.support.page_modules import run_in_page

SCRIPT = """
    const { explain } = await import("./web/ui/api.mjs");
    const { send } = await import("./web/lib/client/nodes.mjs");
    const nodes = {
      away: () => Promise.reject(new TypeError("Failed to fetch")),
      cut: () => new Response(new ReadableStream({ pull: (stream) => stream.error(new TypeError("terminated")) })),
      failing: () => new Response("{}", { status: 500 }),
      garbled: () => new Response("<html>"),
      accepting: () => new Response("", { status: 202 }),
    };
    globalThis.fetch = async (name) => nodes[name]();
    for (const names of [["away"], ["cut"], ["failing"], ["failing", "away"], ["garbled"], ["accepting"]])
      answer(await send(names, "").then((reply) => reply.json()).catch((error) => explain(error).text.split(".")[0]));
"""


def test_a_node_that_answers_is_not_called_unreachable():
    assert run_in_page(SCRIPT, "common") == [*["No connection"] * 2, *["The server could not answer"] * 3, None]
