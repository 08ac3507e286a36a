"""`ballot replay count`: files of ballots counted outside any election."""

import json
from functools import partial
from pathlib import Path

import pytest

from tests.support import auditing
from tests.support.counts import ELECTING

DATA = Path(__file__).parents[2] / "data"
GLASGOW, MINNEAPOLIS = DATA / "glasgow-2017-ward-2.blt", DATA / "minneapolis-2017-mayor.csv"
CITY_RULES = ("max_skipped_ranks=1", "overvote_skips=true", "batch_elimination=true", "drop_in_round_1=UWI")


run = partial(auditing.run, "count")


def test_the_stages_of_glasgow_are_printed_for_the_seats_of_its_file_or_others() -> None:
    result = run(GLASGOW, "--method", "stv")
    assert result.exit_code == 0, result.output
    assert "2157.89519 ✓" in result.output and "1473.10481" in result.output
    assert "elected: Josephine DOCHERTY, Stephen CURRAN, Kyle THORNTON   margin: 365" in result.output
    assert "," not in run(GLASGOW, "--method", "stv", "--seats", "1").output.partition("elected: ")[2]


def test_minneapolis_is_counted_from_its_csv_file() -> None:
    rules = [word for rule in CITY_RULES for word in ("--rule", rule)]
    ours = json.loads(run(MINNEAPOLIS, "--method", "irv", *rules, "--json").output)["result"]["rounds"]
    theirs = json.loads((DATA / "minneapolis-2017-mayor.official.json").read_text())["rounds"]
    assert [sorted(one["votes"].values()) for one in ours] == [sorted(one["votes"].values()) for one in theirs]


def test_every_method_prints_what_it_has(tmp_path: Path) -> None:
    lists, numbers = tmp_path / "lists.csv", tmp_path / "numbers.csv"
    lists.write_text("count,mark\n3,Ada\n2,[red]Bo\n")
    numbers.write_text("count,Ada,[red]Bo\n3,1,0\n2,1,1\n")
    ranks = tmp_path / "ranks.csv"
    ranks.write_text("count,Ada,[red]Bo\n3,1,2\n2,2,1\n")
    for method in ELECTING:
        file = ranks if method == "schulze" else numbers if method in ("score", "star", "majority_judgement") else lists
        grades = ("--grade", "Good", "--grade", "Bad") if method == "majority_judgement" else ()
        result = run(file, "--method", method, *grades)
        assert result.exit_code == 0, result.output
        assert "elected: " in result.output and "[red]Bo" in result.output, result.output


def test_ties_are_named_and_the_lot_can_be_that_of_an_election(tmp_path: Path) -> None:
    file = tmp_path / "tie.csv"
    file.write_text("count,mark\n1,Ada\n1,Bo\n")
    drawn = {
        json.loads(run(file, "--method", "plurality", "--lot", f"{n:064x}", "--json").output)["result"]["winners"][0]
        for n in range(8)
    }
    assert drawn == {0, 1}
    assert "Ada and Bo were tied. " in run(file, "--method", "plurality", "--rule", "ties=lot").output


@pytest.mark.parametrize("method", ["plurality", "approval", "irv", "stv", "borda"])
def test_without_a_lot_a_tied_seat_stays_open(tmp_path: Path, method: str) -> None:
    file = tmp_path / "tie.csv"
    file.write_text("count,answer\n3,Ada\n3,Bo\n")
    report = json.loads(run(file, "--method", method, "--json").output)
    assert (report["outcome"]["winners"], report["decision"]["tie"]["candidates"]) == ([], ["Ada", "Bo"])
    assert "--lot" in report["notes"][-1]


DROP = ("--rule", "drop_in_round_1=UWI")


@pytest.mark.parametrize(
    ("name", "method", "outcome"),
    [
        ("01-surplus-near-tie.blt", "stv", "elected: North list 1, North list 2, North list 3, South list   margin: 1"),
        ("02-zero-as-skipped-rank.blt", "irv", "line 3: there is a 0 before the end of the ballot: a skipped prefer"),
        ("03-stv-skip-and-equal.blt", "stv", "line 4: several options share a place, and stv takes one for each"),
        ("03b-stv-skip-only.blt", "stv", "elected: Mira, Joon   margin: 2"),
        ("04-comment-lines.blt", "plurality", "elected: Joon   margin: 1"),
        ("04b-comment-lines-among-ballots.blt", "plurality", "elected: Joon   margin: 1"),
        ("05-notes-after-title.blt", "irv", "line 9: something comes after the title: begin such lines with #"),
        ("06-withdrawn-leaves-too-few.blt", "stv", "2 candidates are left for 3 seats: give --seats 2, the others"),
        ("07-labels-in-capitals.csv", "irv", "elected: Mira   margin: 1"),
        ("08-same-name.blt", "irv", "two options have the same name"),
        ("09-semicolons.csv", "irv", "elected: Joon   margin: 2"),
        ("10-more-ranks-than-candidates.csv", "irv", "elected: Joon   margin: 1"),
        ("11-three-equal-at-the-end.csv", "irv", "Tied: Joon, Mira and Petra."),
        ("12-last-two-equal.csv", "irv", "Joon and Mira were tied. Joon had fewer votes in an earlier round"),
        ("13-one-ballot-three-seats.blt", "stv", "Mira is elected. 2 seats stay open."),
        ("13b-one-ballot-one-mark.blt", "stv", "Mira is elected. 1 seat stays open."),
        ("14-only-withdrawn-ranked.blt", "irv", "elected: Mira   margin: 2"),
        ("15-typed-twice.blt", "irv", "elected: Mira   margin: 1"),
        ("16-batch-edge.csv", "irv", "elected: Joon   margin: 2"),
        ("17-comma-and-quote-in-names.csv", "irv", "elected: Mira   margin: 1"),
        ("18-latin1.csv", "irv", "line 2: not UTF-8: save the file as UTF-8, or state its encoding with --encoding"),
        ("18b-utf16.csv", "irv", "elected: M\u00fcller   margin: 1"),
        ("19-bom-crlf-unicode.blt", "stv", "elected: \u0141ucja, \u0398\u03ac\u03bb\u03b5\u03b9\u03b1   margin: 1"),
        ("20-no-final-zero.blt", "irv", "line 2: a ballot is a count, preferences, and 0"),
        ("21-decimal-weight.blt", "irv", "1.5 to 1 shares"),
        ("22-option-lines.blt", "irv", "line 2: lines in brackets are not taken: delete them, and write a candidate"),
        ("23-all-blank.blt", "stv", "elected: nobody   margin: 0"),
        ("23b-no-ballots.blt", "stv", "elected: nobody   margin: 0"),
        ("24-quota-exact.blt", "stv", "elected: Mira, Joon   margin: 2"),
        ("25-leader-short-of-half-of-all.csv", "irv", "elected: Mira   margin: 5"),
        ("26-schulze-no-preference.csv", "schulze", "Tied: Mira and Petra."),
        ("27-schulze-all-equal.csv", "schulze", "elected: Joon   margin: 2"),
        ("29-no-write-ins-this-time.csv", "irv", "Nobody has a vote under the name 'UWI', so nobody is dropped"),
    ],
)
def test_files_that_organisers_have_are_counted_or_refused_with_the_reason(
    name: str, method: str, outcome: str
) -> None:
    result = run(DATA / "ballot-files" / name, "--method", method, *(DROP if name.startswith("29") else ()))
    assert outcome in result.output
    assert (result.exit_code == 0) == ("elected: " in result.output)


def test_figures_of_files_with_blank_ballots_and_comments_are_right() -> None:
    labelled = run(DATA / "ballot-files" / "07-labels-in-capitals.csv", "--method", "irv", "--json")
    result = json.loads(labelled.output)["result"]
    assert (result["ballots"], result["blank"], result["rounds"][0]["votes"]) == (15, 8, {"0": 3, "1": 4})
    near = json.loads(run(DATA / "ballot-files" / "01-surplus-near-tie.blt", "--method", "stv", "--json").output)
    assert "7.99976" in near["result"]["rounds"][3]["votes"].values()


def test_an_encoding_can_be_stated() -> None:
    result = run(DATA / "ballot-files" / "18-latin1.csv", "--method", "irv", "--encoding", "latin-1")
    assert "elected: M\u00fcller" in result.output


@pytest.mark.parametrize(
    ("arguments", "status", "message"),
    [
        (("--method", "plurality", "--max-choices", "7"), 1, "max_choices of plurality must be 1, not 7"),
        (("--method", "approval", "--max-choices", "1"), 1, "line 3: more options are marked than allowed"),
        (("--method", "score"), 1, "a BLT file has preferences, not points"),
        (("--method", "irv", "--seats", "2"), 1, "irv has no rule 'seats'"),
        (("--method", "stv", "--rule", "seats"), 2, "--rule 'seats' is not NAME=VALUE"),
        (("--method", "stv", "--rule", "seats=many"), 2, "neither a number, true, false, nor an option"),
        (("--method", "stv", "--lot", "12"), 2, "--lot is not 64 hex digits"),
        (("--method", "coombs"), 2, "'coombs' is not one of"),
    ],
)
def test_what_cannot_be_counted_is_refused(arguments: tuple[str, ...], status: int, message: str) -> None:
    result = run(GLASGOW, *arguments)
    assert result.exit_code == status
    assert message in result.output
