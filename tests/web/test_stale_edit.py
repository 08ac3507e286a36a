"""An edit that began before an erasure loses the erased names, and keeps what was typed."""

import json
from typing import get_args

from ballot.mail.letter import word
from ballot.voting.definitions.language import Language
from tests.support import node

MARKS = [word("erased_mark", language) for language in get_args(Language)]
# What was read, what is saved now, what was typed, and what is left of that.
CASES = [
    *(("Bo spoke.", f"{mark} spoke.", "Bo spoke.\nBo met Bob.", f"{mark} spoke.\n{mark} met Bob.") for mark in MARKS),
    ("Al Ek (a+e@x.org)", "[erased] ([erased])", "Ask Al Ek: a+e@x.org", "Ask [erased]: [erased]"),
    ("Al Ek spoke, as did Al Ek Jr.", "[erased] spoke, as did Al Ek Jr.", "Al Ek Jr. left.", None),
    ([{"name": "Al Ek"}], [{"name": "[erased]"}], [{"name": "Dr Al Ek"}], [{"name": "Dr [erased]"}]),
    ("Bo spoke.", "[erased] spoke twice.", "Bo left.", None),
    ("Bo spoke.", "[somebody] spoke.", "Bo left.", None),
    ("", True, False, None),
]


def test_only_an_erasure_is_merged_into_an_edit():
    left = node.evaluate(f"""
        import {{ afterErasure }} from "./web/manage/tidying/stale-edit.mjs";
        for (const [base, saved, value] of {json.dumps(CASES)})
          console.log(JSON.stringify(afterErasure({{ base, value }}, saved)?.value ?? null));
    """)
    assert MARKS and left == [case[-1] for case in CASES]
