"""The order of the minutes, their text, and the ballots as files."""

import json
from collections import Counter
from typing import get_args

import msgspec
import pytest
from click.testing import CliRunner
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec.structs import replace

from ballot.cli import main
from ballot.reports.ballot_files import as_blt, as_csv, fits_blt
from ballot.reports.catalogue import MESSAGES, catalogue
from ballot.reports.document import MemberCell, MinutesDocument, TableBlock, TableColumn, sorted_by_name
from ballot.reports.numbering import number_items
from ballot.reports.text import as_text
from ballot.voting.counting import count_question
from ballot.voting.definitions.question import Question
from ballot.voting.events import CORRECTIONS
from ballot.voting.seating.decision import Decision, RoundLink
from ballot.voting.seating.decision_types import (
    FurtherCount,
    OpenReason,
    OpenTie,
    PassedOver,
    Seat,
    TieSubject,
    Unfilled,
)
from tests.support import node
from tests.support.statements import decision_sentences

NAMES = ["Ada", "Bo", "Émile, the younger"]


def numbers(invited, actual, parents=None):
    numbered = number_items(invited.split(), actual.split(), set(actual.split()) - {"hello", "other"}, parents or {})
    return " ".join(f"{number}:{name}" for item in numbered for name, number in item.parts)


@pytest.mark.parametrize(
    ("actual", "parents", "expected"),
    [
        ("chair fees hello", {}, "1:hello 2:fees 3:chair"),
        ("amend hello fees chair", {"amend": "fees"}, "1:hello 2.1:amend 2:fees 3:chair"),
        ("party hello fees chair", {}, "1:hello 2:fees 3:chair 4:party"),
        ("hello fees again chair", {"again": "fees"}, "1:hello 2:fees 2.1:again 3:chair"),
        ("hello fees chair two three", {"two": "chair", "three": "two"}, "1:hello 2:fees 3:chair 3.1:two 3.2:three"),
        ("hello party fees other chair", {"party": "party"}, "1:hello 2:fees 3:chair 4:party 5:other"),
        ("hello chair", {}, "1:hello 2:fees 3:chair"),
        ("hello fees chair a b", {"a": "b", "b": "a"}, "1:hello 2:fees 3:chair 4:a 5:b"),
    ],
)
def test_items_keep_the_order_and_the_numbers_of_the_invitation(actual, parents, expected):
    assert numbers("hello fees chair", actual, parents) == expected


@settings(max_examples=50)
@given(st.permutations("abcdef"), st.dictionaries(st.sampled_from("abcdef"), st.sampled_from("abcdefg")))
def test_every_vote_is_in_the_minutes_once_whatever_it_is_said_to_belong_to(actual, parents):
    parts = [part for item in number_items(["a", "b"], actual, set(actual), parents) for part in item.parts]
    assert sorted(name for name, _ in parts) == list("abcdef") and len({number for _, number in parts}) == 6


def test_names_are_sorted_as_in_a_directory_also_those_of_a_code_file():
    names = ["Ada", "Émile", "Flat 9", "Flat 10", "Łukasz", "Zoe"]
    assert sorted_by_name([[name] for name in reversed(names)]) == [[name] for name in names]
    table = TableBlock([TableColumn("Member")], [[MemberCell(id, "name not available")] for id in "xy"])
    text = as_text(MinutesDocument("en", "", "Minutes", "Page", [table], []), {"x": "Zoe", "y": "Émile"})
    assert text.endswith("  Member\n  Émile\n  Zoe")


@pytest.mark.parametrize("language", ["en", "de", "fr"])
def test_every_kind_of_correction_has_words_in_the_minutes(language):
    values = {"text": "T", "count": 2, "from": "F", "to": "T"}
    assert all(catalogue(language)(f"corrected.{kind}", **values) for kind in CORRECTIONS)


BOARD = Question("Who?", "approval", NAMES, 3, {"seats": 2, "terms": ["2 years", "1 year"], "reserves": 2})
TRIP = Question("Where to?", "approval", ["Lisbon", "Prague", "Oslo"], 3, {"seats": 2, "things": True})
MOTION = Question("Shall we?", "motion", ["Yes", "No"], 1)
REASONS = [
    "limit",
    "reserved",
    "other_office",
    "declined",
    "ineligible",
    "resigned",
    "option_quorum",
    "default_option",
    "ratio",
    "withdrawn",
]
ADA = [Seat("Ada")]
OPEN = [
    Decision(verdict="elected", seats=ADA, open_seats=1, unfilled=[Unfilled(1, reason, "nominate", "X")])
    for reason in get_args(OpenReason)
    if reason not in ("list_exhausted", "below_threshold")  # Only lists have these, and `test_lists.py` words them.
]
TIED = [
    Decision(
        verdict="elected",
        seats=ADA,
        reserves=["Bo", "Cy", "Di", "Ed"],
        ties=[OpenTie(["Cy", "Di"], 0, True, about=about)],
    )
    for about in get_args(TieSubject)
]
RECOUNT = count_question(BOARD, [((0,), 1)], (0, 1, 2))
RESIGNATION = Decision(
    verdict="elected",
    seats=[Seat("Cy", replaces="Bo")],
    passed_over=[PassedOver("Ada", "other_office", "Chair"), PassedOver("Bo", "resigned")],
    recounts=[FurtherCount(["Ada"], ["Bo"], [7])],
    by_ruling=True,
)
DECIDED = [
    (BOARD, RESIGNATION),
    (BOARD, msgspec.structs.replace(RESIGNATION, recounts=[FurtherCount(["Ada", "Bo"], ["Cy"], [7])])),
    (BOARD, msgspec.structs.replace(RESIGNATION, seats=ADA, recounts=[FurtherCount(["Bo"], [], [], result=RECOUNT)])),
    *((question, decision) for question in (BOARD, TRIP) for decision in OPEN + TIED),
    (BOARD, Decision(verdict="elected", seats=ADA, released=["X"], recounts=[FurtherCount(["Bo"], ["Ada"], [7])])),
    (MOTION, Decision(verdict="carried", by_ruling=True)),
    *((MOTION, Decision(verdict=verdict)) for verdict in ("carried", "not_carried", "tied", "undecided", "no_quorum")),
    *(
        (BOARD, Decision(verdict=verdict, open_seats=2))
        for verdict in ("nobody", "no_majority", "new_vote", "undecided")
    ),
    (BOARD, Decision(verdict="tied", seats=[Seat("Ada")], open_seats=1, tie=OpenTie(["Bo", "Cy"], 1, True))),
    (
        BOARD,
        Decision(verdict="elected", seats=[Seat("Ada")], passed_over=[PassedOver("Bo", why, "X") for why in REASONS]),
    ),
    (
        BOARD,
        Decision(
            verdict="elected",
            seats=[Seat("Ada", "2 years", accepted=True), Seat("Cy", "1 year", replaces="Bo")],
            reserves=[f"R{number}" for number in range(12)],
            by_lot=True,
            by_ruling=True,
            rounds=[RoundLink("a", 0), RoundLink("b", 0)],
        ),
    ),
]
SCRIPT = """
import { readFileSync } from "node:fs";
import { explanations, verdictStatement } from "./web/lib/statements/decision.mjs";
import { speak } from "./web/ui/i18n.mjs";

globalThis.document = { getElementById: () => null, createTreeWalker: () => null, documentElement: {} };
globalThis.fetch = async (url) => new Response(readFileSync(url));
const { textOf } = await import("./web/ui/charts/wording.mjs");
const stated = DECIDED.map((decided) => [verdictStatement(...decided), ...explanations(...decided)]);
for (const language of LANGUAGES) {
  await speak(language, ["charts"]);
  console.log(JSON.stringify(stated.map((statements) => statements.map((statement) => textOf(statement)))));
}
"""


def in_english(question, decision):
    return " ".join(decision_sentences(catalogue("en"), question, decision))


def test_every_open_seat_has_a_reason_of_its_own():
    reasons = {in_english(BOARD, decision).removeprefix("Ada is elected. 1 seat stays open.") for decision in OPEN}
    assert len(reasons) == len(OPEN) and all(reasons)


def test_reserves_are_listed_only_on_request_and_those_who_are_tied_share_a_place():
    assert in_english(Question("Who?", "approval", NAMES, 3, {"terms": ["1 year"]}), TIED[-1]) == "Ada is elected."
    assert "Reserves, in order: Bo, Cy = Di. Cy and Di are tied" in in_english(BOARD, TIED[-1])
    limited = replace(BOARD, rules=BOARD.rules | {"limits": [{"name": "Acme", "candidates": NAMES[:2], "at_most": 1}]})
    assert "Cy = Di. A reserve moves up only if the limits allow it." in in_english(limited, TIED[-1])


def test_what_preceded_a_resignation_is_not_told_as_its_consequence():
    before, after = in_english(BOARD, RESIGNATION).split("This result takes account of a ruling after the count.")
    assert "Ada was passed over" in before and "counted again without Ada" in before
    assert after == " Bo resigned. Cy takes the place of Bo."
    assert "Bo resigned. The ballots were counted again without Ada and Bo." in in_english(*DECIDED[1])


def test_things_are_chosen():
    assert (
        in_english(TRIP, Decision(verdict="elected", seats=[Seat("Lisbon"), Seat("Prague")]))
        == "Chosen: Lisbon and Prague."
    )


def test_pages_word_a_decision_as_minutes_and_mails_do():
    languages = sorted({path.name for path in MESSAGES.iterdir()} - {"ar"})  # Pages isolate names in Arabic.
    script = SCRIPT.replace("LANGUAGES", json.dumps(languages))
    pages = node.evaluate(script.replace("DECIDED", msgspec.json.encode(DECIDED).decode()))
    assert pages == [[decision_sentences(catalogue(name), *decided) for decided in DECIDED] for name in languages]
    assert pages[languages.index("en")][-1][:4] == [
        "Ada (2 years) and Cy (1 year) are elected.",
        "Rounds of voting: 2.",
        "A tie was decided by lot.",
        "This result takes account of a ruling after the count.",
    ]


@pytest.mark.parametrize(
    ("method", "ballots"),
    [
        ("plurality", {(0,): 4, (2,): 7, (): 1}),
        ("approval", {(0, 1): 4, (1, 0): 2, (2,): 5, (): 1}),
        ("irv", {(0, 1): 4, (1, -1, 2): 2, (2, 0): 5, (-2, 1): 1}),
        ("stv", {(0, 1): 4, (1, 2): 2, (2, 0, 1): 5}),
        ("schulze", {(1, 1, 2): 4, (2, 1, -1): 2, (3, 2, 1): 5, (): 1}),
        ("score", {(5, 0, -1): 4, (1, 2, 10): 3}),
        ("majority_judgement", {(0, 1, 2): 4, (2, -1, 0): 3}),
    ],
)
def test_downloaded_ballots_give_the_same_count_again(method, ballots, tmp_path):
    grades = ["Good", "Fair", "Poor"] if method == "majority_judgement" else []
    question = Question("Who?", method, NAMES, 1 if method == "plurality" else 3, grades=grades)
    expected = count_question(question, ballots.items(), (0, 1, 2))
    files = {"csv": as_csv(question, Counter(ballots))} | (
        {"blt": as_blt(question, ballots)} if fits_blt(question) else {}
    )
    options = [*(f"--option={name}" for name in NAMES), *(f"--grade={grade}" for grade in grades), f"--lot={0:064x}"]
    for form, content in files.items():
        (path := tmp_path / f"ballots.{form}").write_bytes(content)
        run = CliRunner().invoke(main, ["replay", "count", str(path), "--method", method, "--json", *options])
        assert run.exit_code == 0, run.output
        assert json.loads(run.stdout)["result"] == expected


def test_a_ballot_file_has_shares_withdrawals_and_no_formula():
    question = Question('The "chair"', "plurality", ["=Ada", "Bo"], 1, write_ins=1)
    ballots = {(0,): 12500, ("cy",): 1000, ("di",): 250}
    assert (
        as_blt(question, ballots, 3, {1})
        == b'3 1\n-2\n12.5 1 0\n1.25 3 0\n0\n"=Ada"\n"Bo"\n"other names"\n"The \'chair\'"\n'
    )
    assert as_csv(question, ballots, 3).decode("utf-8-sig") == "count,choice 1\r\n12.5,'=Ada\r\n1.25,other names\r\n"
