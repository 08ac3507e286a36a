"""What each ballot scheme compares with the draft before the console signs an opening."""

import json

from tests.support import node

TESS, ULF = {"name": "Tess"}, {"name": "Ulf"}
MIXNET = {"k": 2, "mixnet": {"trustees": [TESS, ULF]}}
NODES = {"k": 2, "node_trustees": True, "trustees": [{}, {}, {}], "claims_s": 60}
CASES = [
    ("mixnet", MIXNET, {"keys_needed": 2}, [ULF, TESS], []),
    ("mixnet", MIXNET, {"keys_needed": 1}, [TESS, ULF], ["trustees"]),
    ("mixnet", MIXNET, {"keys_needed": 2}, [TESS], ["trustees"]),
    ("blind", NODES, {"claims_s": 60}, [], []),
    ("blind", NODES | {"k": 1}, {"claims_s": 0}, [], ["times", "trustees"]),
    ("blind", NODES, {"claims_s": 60}, [TESS], ["trustees"]),
    ("open", {}, {}, [], []),
    ("open", {}, {}, [TESS], ["trustees"]),
]
"""The scheme, the definition, the draft, the people whom it has as trustees, and the parts that differ."""


def test_other_trustees_another_threshold_and_other_times_are_noticed() -> None:
    found = node.evaluate(f"""
        import {{ loadScheme }} from "./web/manage/parts/scheme.mjs";
        for (const [scheme, document, draft, people] of {json.dumps(CASES)}) {{
          const terms = Object.entries((await loadScheme({{ scheme }})).terms(document, draft, people));
          const differing = terms.filter(([, [signed, drafted]]) => JSON.stringify(signed) !== JSON.stringify(drafted));
          console.log(JSON.stringify(differing.map(([part]) => part)));
        }}
    """)
    assert found == [case[-1] for case in CASES]
