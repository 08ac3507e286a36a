"""Sentences that depend on the election, from the pages' modules in Node.js."""

import json

from tests.support import node
from tests.support.page_modules import BROWSER, run_in_page


def shown(module, function, calls):
    """What each call returns, as JSON."""
    script = f"""const module = await import("./web/{module}");
        for (const values of {json.dumps(calls)}) answer(JSON.stringify(module.{function}(...values)));"""
    return run_in_page(script, "vote", "trustee-mixnet")


def test_a_ballot_says_whom_this_voter_relies_on():
    trustees = [{"name": "Tess"}, {"name": "Tom"}]
    exposed = {"exposure": "class", "alike": 1}
    cases = [
        ({}, {}, "you rely on whoever runs this server."),
        ({"way": "both", "trustees": trustees}, {}, "you rely on whoever runs this server."),
        ({"way": "code"}, {}, "this server and whoever made the voting codes."),
        ({"scheme": "mixnet", "trustees": trustees}, {}, "this server and whoever holds the keys (Tess, Tom)."),
        ({"scheme": "mixnet", "way": "code", "trustees": trustees}, {}, "whoever holds the keys (Tess, Tom)."),
        ({"scheme": "open", "way": "code"}, exposed, "Until the count"),
        ({"scheme": "mixnet", "trustees": trustees}, exposed, "others can tell how you voted."),
    ]
    sentences = shown("vote/marking.mjs", "secrecySentence", [case[:2] for case in cases])
    for (*_, expected), sentence in zip(cases, sentences, strict=True):
        assert expected in sentence


def test_a_trustee_waits_for_colleagues_only_after_her_own_turn():
    stages = [(["Tess", "Tom"], 1), (["Tom", "Una"], 1), (["Tom"], 1)]
    calls = [({"waiting_for": names, "needed": needed}, {"name": "Tess"}) for names, needed in stages]
    alone, either, other = shown("schemes/mixnet/ui/trustee/count-view.mjs", "waitingFor", calls)
    assert "Tom" not in alone
    assert "Waiting for any 1 of: Tom, Una." in either
    assert "Waiting for: Tom." in other


def test_a_correction_warns_that_those_who_voted_on_paper_must_vote_again():
    on_paper, both = node.evaluate(f"""{BROWSER}
        await (await import("./web/ui/i18n.mjs")).speak("en", ["correcting"]);
        const {{ Correcting }} = await import("./web/manage/review/correcting.mjs");
        for (const issued of [0, 3]) {{
          const election = {{ id: "vote", way: "mail", trustees: [], withdrawn: [], issued, on_paper: 2 }};
          console.log(JSON.stringify(JSON.stringify(new Correcting({{ election }}).consequences())));
        }}
        process.exit();""")
    assert "2 people have voted, and must vote again." in on_paper
    assert "5 people have voted, and must vote again." in both
