"""The console says where an edited election file stopped being JSON."""

import json

from tests.support import node

FILE = (
    '{\n  "title": "A \\"vote\\", [1]",\n  "k": [1, -2.5e3, true, {}, []],\n  "contests": [\n    {"text": null}\n  ]\n}'
)


def faults(texts):
    return node.evaluate(f"""import {{ jsonFault }} from "./web/manage/draft/json-fault.mjs";
        for (const text of {json.dumps(texts)}) console.log(JSON.stringify(jsonFault(text)));""")


def test_it_names_the_cause_and_the_line():
    cases = {
        FILE.replace("null}", "null},"): ("stray_comma", 5),
        FILE.replace("null}", "null,}").replace("\n", "\r\n"): ("stray_comma", 5),
        FILE.replace("true,", "true,,"): ("stray_comma", 3),
        FILE.replace("[]],", "[]]"): ("missing_comma", 3),
        FILE.replace('"k"', "“k”"): ("unexpected", 3),
        FILE.replace("  ]\n", ""): ("unexpected", 6),
        FILE[:-1]: ("end", 6),
    }
    assert [(fault["cause"], fault["line"]) for fault in faults(list(cases))] == list(cases.values())


def test_it_finds_a_fault_exactly_where_a_parser_does():
    def is_json(text):
        try:
            json.loads(text)
        except ValueError:
            return False
        return True

    texts = [FILE, *(FILE[:at] + sign + FILE[at + 1 :] for at in range(1, len(FILE)) for sign in ("", ",", "]", '"'))]
    assert [fault is None for fault in faults(texts)] == list(map(is_json, texts))
