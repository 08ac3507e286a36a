"""What the console misses in a draft before it offers to open it."""

import json

from tests.support import node

DRAFT = {"questions": [{"rules": {}}], "roll_size": 3, "way": "mail", "trustees": [{"status": "invited"}]}


def test_only_the_second_round_of_a_mixnet_opens_without_new_keys() -> None:
    drafts = [
        DRAFT | {"scheme": scheme, "first_round": first} for scheme in ("blind", "mixnet") for first in (None, "a")
    ]
    found = node.evaluate(f"""
        import {{ missing }} from "./web/manage/parts/next.mjs";
        for (const draft of {json.dumps(drafts)}) console.log(JSON.stringify(missing(draft).map(({{ key }}) => key)));
    """)
    assert found == [["next.trustees"], ["next.trustees"], ["next.trustees"], []]
