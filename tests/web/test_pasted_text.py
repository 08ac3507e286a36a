"""What people paste into the pages: statements and candidates from a document, and links in a sentence."""

import json

from ballot.http.actions.texts import tidy_text
from tests.support import node


def results(module, function, arguments):
    code = f"""import {{ {function} }} from "./web/{module}";
        for (const argument of {json.dumps(arguments)}) console.log(JSON.stringify({function}(argument)));"""
    return node.evaluate(code)


def test_a_word_processors_bullets_and_breaks_become_ordinary_ones():
    tidied = {
        "My aims:\r\n\uf0b7\tLower fees\r\n\uf0b7\tA new roof\r\nYours,\vAda": (
            "My aims:\n• Lower fees\n• A new roof\nYours,\nAda"
        ),
        "The club shall\u2028\uf0d8\tsell\u2029\t\uf0fc\tbuy \uf0a7 2 ": "The club shall\n• sell\n • buy • 2",
        "\ufeff\u202aAnne\x1eMarie\u202c Ber\x1fger": "Anne-Marie Berger",
    }
    assert results("ui/tidy.mjs", "tidyText", list(tidied)) == list(tidied.values())


def test_joiners_marks_of_direction_and_symbols_with_a_meaning_stay():
    persian, hindi = "\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645", "\u0915\u094d\u200d\u0937"
    texts = [persian, hindi, "\U0001f469\u200d\U0001f527 \u2764\ufe0f", "a\u200e(b)\u200f", "\uf061 = 5 \uf0b1 1"]
    assert results("ui/tidy.mjs", "tidyText", texts) == texts


def test_the_servers_take_every_tidied_character_but_for_private_ones():
    everything = "".join(chr(code) for code in range(0x10000) if not 0xD800 <= code <= 0xF8FF)
    [tidied] = node.evaluate("""import { tidyText } from "./web/ui/tidy.mjs";
        const codes = [...Array(0x10000).keys()].filter((code) => code < 0xd800 || code > 0xf8ff);
        const tidied = tidyText(String.fromCharCode(...codes));
        console.log(JSON.stringify([...tidied].map((char) => char.codePointAt(0))));""")
    text = "".join(map(chr, tidied))
    assert tidy_text(text, "the text") == text and len(everything) - len(text) < 100


def test_the_marks_of_a_list_are_no_part_of_a_candidates_name():
    marked = ["- Eva\n- Max", "•Eva\r\n•\tMax\n", "1. Eva\n2. Max", "(1) Eva\n(2) Max", "a) Eva\nb) Max", "* Eva\nMax"]
    marked += ["> - Eva\n>\n> - Max", ">> Eva\n> > Max", "> 1. Eva\n> 2. Max", "1\tEva\n2\tMax"]
    clubs = ["1. FC Köln", "1. FC Union"]
    found = results("lists/items.mjs", "pastedOptions", [*marked, "\n".join(clubs), "-5 %\n+5 %"])
    assert found == [["Eva", "Max"]] * len(marked) + [clubs, ["-5 %", "+5 %"]]


def test_pasted_options_keep_their_dates_hours_and_signs():
    kept = [
        "12. Mai\n13. Juni\n14. Juli",
        "9 - 10 am\n10 - 11 am",
        "1 - 2 pm\n2 - 3 pm",
        "+ 5 %\n- 3 %",
        "+ 5 €\n+ 10 €",
        "- 3 days\nNo change",
        "> 5 years\n> 10 years",
        "> 2.5 %\n> 7.5 %",
        "> half\nAll",
        "2026\tMay\n2027\tJune",
    ]
    assert results("lists/items.mjs", "pastedOptions", kept) == [text.splitlines() for text in kept]
    listed = ["- 12. Mai\n- 9 - 10 am", "1. 12. Mai\n2. 9 - 10 am"]
    assert results("lists/items.mjs", "pastedOptions", listed) == [["12. Mai", "9 - 10 am"]] * 2


def test_a_link_ends_before_the_punctuation_of_any_script():
    link = "https://example.org/预算"
    ends = "\uff09再投票。", "، ثم صوّت", "」を", "、次", "\uff1f好", "؟", "…", "\u200f."
    code = f"""globalThis.document = {{ createTreeWalker() {{}} }};
        const {{ pieces }} = await import("./web/ui/text.mjs");
        for (const end of {json.dumps(ends)}) console.log(JSON.stringify(pieces("\uff08{link}" + end)[1].address));"""
    assert node.evaluate(code) == [link] * len(ends)


def test_a_pasted_list_loses_its_headings_and_none_of_its_people():
    lists = {
        "Harbour:\nNr.\tName\n1\tIda Ek\n2\tJo Ott": ("Harbour", ["Ida Ek", "Jo Ott"]),
        "First name\tSurname\nIda\tEk": ("", ["Ida\tEk"]),
        "1. Ida Ek\n2. Jo Ott": ("", ["Ida Ek", "Jo Ott"]),
        "1. Harbour\n1. Ida Ek\n2. Jo Ott": ("1. Harbour", ["Ida Ek", "Jo Ott"]),
        "Harbour\nJo\tLast": ("Harbour", ["Jo\tLast"]),
    }
    readings = results("lists/items.mjs", "pastedList", list(lists))
    assert [(reading["name"], reading["people"]) for reading in readings] == list(lists.values())
