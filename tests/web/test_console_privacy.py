"""What the console says about readers, and the order in which it records members, in Node.js."""

from ballot.ledger.format.base64url import b64
from tests.support import node
from tests.world.mixnet import mix_vote

PAGE = """
    import { readFileSync } from "node:fs";
    const none = () => null;
    globalThis.document = { querySelector: none, getElementById: none, createTreeWalker: none, documentElement: {} };
    document.addEventListener = none;
    globalThis.location = { hash: "" };
    globalThis.isSecureContext = true;
    globalThis.HTMLFontElement = class {};
    globalThis.addEventListener = none;
    globalThis.BroadcastChannel = undefined; // An open one would keep Node.js running.
    globalThis.fetch = async (file) => new Response(readFileSync(file));
    const { api } = await import("./web/ui/api.mjs");
    const { speak } = await import("./web/ui/i18n.mjs");
    await speak("en", ["members", "dashboard"]);
"""


def test_the_server_decides_who_downloads_the_log_and_the_audience_who_opens_the_pages():
    public, for_members = node.evaluate(f"""{PAGE}
        const {{ Readers }} = await import("./web/manage/parts/readers.mjs");
        for (const members_only of [false, true]) {{
          api.get = async () => ({{ members_only }});
          const readers = new Readers({{ election: {{ audience: "signed-in" }}, draft: {{ contact: "" }} }});
          await readers.load();
          console.log(JSON.stringify({{ pages: readers.pagesSentence(), log: readers.logSentence() }}));
        }}
    """)
    assert public["pages"] == for_members["pages"] == "Only its voters, officials and admins can open its pages."
    assert public["log"].startswith("Anybody on the internet can download")
    assert for_members["log"] == ""


def test_taps_that_waited_for_the_network_are_not_sent_in_the_order_of_the_names():
    [opening] = [entry for entry in mix_vote(k=1, n=1).open().log.entries if entry.kind == "ElectionOpened"]
    ticked = node.evaluate(f"""{PAGE}
        const {{ Hands }} = await import("./web/manage/meeting/hands.mjs");
        const {{ PaperVotes }} = await import("./web/manage/paper/votes.mjs");
        const names = {{ c: "Ada", a: "Bo", b: "Cy" }};
        const roll = Object.entries(names).map(([id, name]) => ({{ id, name, number: "", email: "" }}));
        const unsent = JSON.stringify({{ b: "slip", c: "slip", a: "slip" }});
        globalThis.localStorage = {{ getItem: (key) => (key.includes("unsent") ? unsent : null) }};
        api.get = async (path) => ({{ voters: path.endsWith("/roll") ? roll : [], members: [], version: 0 }});
        PaperVotes.prototype.tick = async ([id]) => console.log(JSON.stringify(id));
        const hands = new Hands({{ desk: {{ codes: {{}}, page: {{ update: none }} }} }});
        await hands.load({{ id: "vote", status: "open", definition: "{b64(opening.fields["definition"])}" }});
    """)
    assert ticked == ["a", "b", "c"]
