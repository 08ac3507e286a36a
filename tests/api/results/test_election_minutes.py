"""The minutes of an election list each verdict once, and explain it beside its count."""

import re

import pytest

from ballot.ledger.format.base64url import unb64
from tests.support.drafting import question
from tests.support.minutes import minutes_text

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

TIE = {"Ada": 7, "Bo": 3, "Cy": 3}
RULING = {"kind": "tie", "candidates": ["Bo", "Cy"], "chosen": ["Cy"], "reason": "A coin was tossed."}


async def tied_vote(committee, **rules):
    vote = await committee.opened(questions=[question("Board", *TIE, **{"seats": 2, "ties": "decide"} | rules)])
    await vote.count(TIE)
    return vote


async def text_of(vote, language="en"):
    return await minutes_text(vote.committee.town.organiser, unb64(vote.id), language)


async def test_a_verdict_is_printed_once_and_its_ruling_stands_with_the_count(committee):
    vote = await tied_vote(committee)
    decisions, count = (await text_of(vote)).split("The count\n")
    assert "Tied: Bo and Cy." in decisions and "will be settled next" in decisions and "settled" not in count
    await vote.post("/rulings", **RULING)
    decisions, count = (await text_of(vote)).split("The count\n")
    assert decisions.strip().endswith("Ada and Cy are elected.") and "are elected" not in count
    assert count.index("A coin was tossed.") < count.index("Ada (Elected)") < count.index("Cy (Elected by ruling)")
    verdicts = [block["text"] for block in (await vote.get("/minutes"))["body"] if block.get("style") == "decision"]
    assert verdicts == ["Ada and Cy are elected."], "programs still find it under its question"


async def test_a_ruling_on_terms_elects_nobody(committee):
    vote = await tied_vote(committee, seats=3, terms=["3 years", "2 years", "1 year"])
    await vote.post("/rulings", **RULING)
    assert "Cy (Elected)" in await text_of(vote)


async def test_a_lot_is_told_once(committee):
    text = await text_of(await tied_vote(committee, ties="lot"))
    assert text.count("(Elected by lot)") == 1 and "A tie was" not in text


async def test_a_date_has_its_own_prepositions(committee):
    assert re.search(r"Abgestimmt wurde vom \d.* bis zum \d", await text_of(await tied_vote(committee), "de"))
    assert "Voting opened on " in await text_of(await committee.opened(questions=[question("Board", *TIE)]))
