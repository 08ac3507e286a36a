"""Runs the pages' modules in Node.js, with their English messages and without a browser."""

import json

from tests.support import node

BROWSER = """
    import { readFileSync } from "node:fs";
    globalThis.location = new URL("http://localhost/");
    globalThis.isSecureContext = true;
    globalThis.HTMLFontElement = class {};
    globalThis.addEventListener = () => {};
    const none = () => null;
    globalThis.document = {
      baseURI: location.href, documentElement: {}, createTreeWalker: none, querySelector: none, getElementById: none,
      addEventListener: none,
    };
    globalThis.fetch = async (url) => new Response(url.protocol === "file:" ? readFileSync(url) : "{}");
"""


def run_in_page(script, *areas):
    """Runs the script with these areas of messages, and returns the values that it passes to `answer`."""
    return node.evaluate(f"""{BROWSER}
        await (await import("./web/ui/i18n.mjs")).speak("en", {json.dumps(areas)});
        const answer = (value) => console.log(JSON.stringify(value ?? null));
        {script}
        process.exit();""")
