"""Version 0.4 stored a confirmed ballot as questions, whose limits the committee could correct by hand."""

import pytest
from msgspec.structs import replace

from ballot.voting import nomination_tables as n
from ballot.voting.candidacies.sources import BallotSources, StoredDraft
from ballot.voting.contests.model import Detail, Nominee
from ballot.voting.definitions.question import About, Question
from ballot.voting.drafts.editing import amended
from ballot.voting.drafts.requests import DraftChange
from ballot.voting.nominations import CallText, OpenPosition
from ballot.voting.redrafting.copies import Original, new_draft
from tests.support.contests import EMPTY, ID, decided

ORBIS = {"name": "Firm: Orbis", "candidates": ["Ines", "Jon"], "at_most": 1}


def stored(jons_firm, limits):
    firms = {"Ines": "Orbis", "Jon": jons_firm, "Kaja": "Quo"}
    about = [About(f"Firm: {firm}") for firm in firms.values()]
    rules = {"seats": 2, "limits": limits} if limits else {"seats": 2}
    board = Question("Board", "approval", list(firms), 3, rules, about=about)
    nominees = [
        (n.Nomination(ID, 0, name.encode()), Nominee(name, name, details={"Firm": firm}))
        for name, firm in firms.items()
    ]
    text = CallText([OpenPosition("Board", 2, [Detail("Firm", at_most=1)])], "elected")
    drafts = {ID: StoredDraft(replace(EMPTY, questions=[board]))}
    return BallotSources(ID, n.NominationCall(ID, is_on_ballot=True), text, drafts, nominees, 0)


@pytest.mark.parametrize(
    ("jons_firm", "limits", "elected"),
    [
        ("Orbis Ltd", [ORBIS], ["Ines", "Kaja"]),
        ("Orbis", [ORBIS], ["Ines", "Kaja"]),
        ("Orbis", [ORBIS | {"at_most": 2}], ["Ines", "Jon"]),
        ("Orbis", [ORBIS | {"candidates": ["Ines", "Kaja"]}], ["Ines", "Jon"]),
        ("Orbis", [], ["Ines", "Jon"]),
    ],
)
def test_a_limit_that_was_corrected_by_hand_survives_the_upgrade(jons_firm, limits, elected):
    sources = stored(jons_firm, limits)
    untouched = sources.current(ID)
    reworded = [replace(untouched.questions[0], text="Who shall sit on the board?")]
    changes = [DraftChange(contests=sources.contests(ID)), DraftChange(questions=reworded)]
    drafts = [amended(sources.derived(ID), change, sources.nominations(ID)) for change in changes]
    for draft in (untouched, *drafts, new_draft(Original(ID, untouched, sources), "correction")):
        assert decided(draft, Ines=5, Jon=3, Kaja=2)[0] == elected
