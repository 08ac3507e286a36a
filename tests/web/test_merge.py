"""The console merges what two organisers have changed in one draft, and names what collides."""

import json
from typing import Any

import pytest

from ballot.voting.definitions.percentages import as_fraction
from ballot.voting.definitions.question import DefinitionError
from tests.support import node


def contest(options: str = "Ada Bo Cy", text: str = "Who?", **more: Any) -> dict[str, Any]:
    """A candidate is written as `name` or `name:statement`. Their id is their initial."""
    listed = [option.partition(":") for option in options.split(" ")]
    candidates = [{"id": name[:1], "name": name, "statement": statement} for name, _, statement in listed]
    return {"id": "c1", "text": text, "method": "irv", "rules": {}, "candidates": candidates} | more


def draft(*contests: dict[str, Any], title: str = "Board") -> dict[str, Any]:
    return {"title": title, "contests": list(contests)}


def with_options(options: str) -> dict[str, Any]:
    return draft(contest(options))


BASE = draft(contest())
MOTION = contest("Yes No", id="c2", method="motion")
MERGED = [  # mine, theirs, both
    *(
        tuple(map(with_options, options))
        for options in [
            ("Ada:a Bo Cy", "Ada Bo:b Cy", "Ada:a Bo:b Cy"),
            ("Ada Bob Cy", "Adah Bo Cy", "Adah Bob Cy"),
            ("Adah Bo Cy", "Ada Bob Cy", "Adah Bob Cy"),
            ("Bo Cy", "Ada Bo Cy:c", "Bo Cy:c"),
            ("Ada Bo Cy Di", "Ada Bo Cy Ed", "Ada Bo Cy Ed Di"),
            ("Ada Bo Cy Di", "Ada Bo:b Cy Di", "Ada Bo:b Cy Di"),
            ("Cy Ada Bo", "Ada:a Bo Cy", "Cy Ada:a Bo"),
            ("Ada Bo Cy Di", "Cy Bo Ada", "Cy Di Bo Ada"),
            ("Ada Bo Cy :nameless", "Ada Cy", "Ada Cy :nameless"),
        ]
    ),
    (draft(contest(text="Who chairs?")), with_options("Ada Bo"), draft(contest("Ada Bo", "Who chairs?"))),
    (draft(contest(), title="New"), draft(contest(), MOTION), draft(contest(), MOTION, title="New")),
    (draft(contest(method="approval")), with_options("Ada Bob"), draft(contest("Ada Bob", method="approval"))),
    (
        draft(contest(method="approval")),
        draft(contest(rules={"ties": "open"})),
        draft(contest(method="approval", rules={"ties": "open"})),
    ),
    (
        draft(contest(rules={"quorum": 5})),
        draft(contest(rules={"ties": "open"})),
        draft(contest(rules={"quorum": 5, "ties": "open"})),
    ),
]
COLLIDING = [  # mine, theirs, where
    (with_options("Ada:a Bo Cy"), with_options("Ada:b Bo Cy"), "Ada"),
    (with_options("Ada:a Bo Cy"), with_options("Alf Bo Cy"), "Ada"),
    (with_options("Ada Cy"), with_options("Ada Bo:b Cy"), "Bo"),
    (with_options("Adah Bo Cy"), with_options("Ade Bo Cy"), "Adah"),
    (with_options("Bo Ada Cy"), with_options("Ada Cy Bo"), "Who?"),
    (draft(contest(), title="Mine"), draft(contest(), title="Theirs"), "title"),
    (draft(contest(method="plurality")), draft(contest(rules={"needs": ">1/2"})), "Who?"),
    (with_options("Ada Bo Cy Di"), draft(MOTION | {"id": "c1"}), "Who?"),
    (with_options("Ada:a Bo Cy"), draft(), "Who?"),
]


def merges(cases: list[Any], preferred: str) -> list[dict[str, Any]]:
    return node.evaluate(f"""
        const {{ mergeDrafts }} = await import("./web/manage/draft/merge.mjs");
        for (const [mine, theirs] of {json.dumps(cases)})
            console.log(JSON.stringify(mergeDrafts({json.dumps(BASE)}, mine, theirs, "{preferred}")));""")


def test_changes_that_do_not_collide_are_merged() -> None:
    assert merges(MERGED, "mine") == [{"draft": both, "conflicts": []} for _, _, both in MERGED]


def test_a_collision_is_named_and_either_version_can_be_kept() -> None:
    kept, taken = merges(COLLIDING, "mine"), merges(COLLIDING, "theirs")
    places = [[own["name"] or own["field"] for own in found["conflicts"]] for found in kept]
    assert places == [[where] for _, _, where in COLLIDING]
    assert [found["draft"] for found in taken] == [theirs for _, theirs, _ in COLLIDING]
    assert [found["draft"] for found in kept] == [mine for mine, _, _ in COLLIDING]


def test_console_and_nodes_read_the_same_share_in_a_percentage() -> None:
    shares = {"25%": "1/4", "50%": "1/2", ">50%": ">1/2", ">=66,7%": ">=667/1000", "100%": "1/1", "2/3": "2/3"}
    [in_the_console] = node.evaluate(f"""
        const {{ typedAmount }} = await import("./web/manage/contests/amounts.mjs");
        console.log(JSON.stringify({json.dumps(list(shares))}.map(typedAmount)));""")
    assert in_the_console == list(map(as_fraction, shares)) == list(shares.values())
    for wrong in ("0%", "101%", "66.67%"):
        with pytest.raises(DefinitionError, match=wrong):
            as_fraction(wrong)


def test_a_share_may_be_typed_as_statutes_word_it() -> None:
    shares = {"more than 50%": ">1/2", "Mehr als 50 %": ">1/2", "plus de 2/3": ">2/3", "at least 20": 20}
    shares |= {"die Hälfte": "1/2", "at least half": "1/2", "plus de la moitié": ">1/2", "behalf": "behalf"}
    [in_the_console] = node.evaluate(f"""
        const {{ typedAmount }} = await import("./web/manage/contests/amounts.mjs");
        console.log(JSON.stringify({json.dumps(list(shares))}.map(typedAmount)));""")
    assert in_the_console == list(shares.values())
