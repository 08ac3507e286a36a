"""What people paste into the pages: candidates from a document, and links in a sentence."""

import json

from tests.support import node


def results(module, function, arguments):
    code = f"""import {{ {function} }} from "./web/{module}";
        for (const argument of {json.dumps(arguments)}) console.log(JSON.stringify({function}(argument)));"""
    return node.evaluate(code)


def test_the_marks_of_a_list_are_no_part_of_a_candidates_name():
    marked = ["- Eva\n- Max", "•Eva\r\n•\tMax\n", "1. Eva\n2. Max", "(3) Eva\n(4) Max", "* Eva\nMax"]
    clubs = ["1. FC Köln", "1. FC Union"]
    found = results("lists/items.mjs", "pastedOptions", [*marked, "\n".join(clubs), "-5 %\n+5 %"])
    assert found == [["Eva", "Max"]] * len(marked) + [clubs, ["-5 %", "+5 %"]]


def test_a_link_ends_before_the_punctuation_of_any_script():
    link = "https://example.org/预算"
    ends = "\uff09再投票。", "، ثم صوّت", "」を", "、次", "\uff1f好", "؟", "…", "\u200f."
    code = f"""globalThis.document = {{ createTreeWalker() {{}} }};
        const {{ pieces }} = await import("./web/ui/text.mjs");
        for (const end of {json.dumps(ends)}) console.log(JSON.stringify(pieces("\uff08{link}" + end)[1].address));"""
    assert node.evaluate(code) == [link] * len(ends)
