"""A result is stated once: Python and JavaScript agree, every language has the words, and what decided comes first."""

import csv
import random
import re
from datetime import datetime
from typing import get_args

import msgspec
import pytest
from msgspec.structs import replace

from ballot.mail.letter import LANGUAGES
from ballot.mail.results import result_paragraphs
from ballot.people.results import result_sheet, result_text
from ballot.reports.basis import Basis, DecidingCount, basis_in
from ballot.reports.catalogue import catalogue
from ballot.reports.record import (
    BallotNotice,
    LostPeriod,
    PollFacts,
    ResultRecord,
    RulingView,
    TakenBack,
    record_of_count,
)
from ballot.reports.statements import statements_of, subjects_of
from ballot.reports.statements.count import paper_statements
from ballot.reports.statements.model import StatementTopic, headline, only
from ballot.reports.wording import lines_of, worded
from ballot.voting.counting import NO_SEED, Tally
from ballot.voting.counting.at_opening import OtherVerdict, Verdict
from ballot.voting.counting.conditions import Electorate
from ballot.voting.counting.outcome import outcome_of
from ballot.voting.definitions.moment import to_time
from ballot.voting.definitions.question import Question
from ballot.voting.definitions.unopposed import Unopposed, Vacancy
from ballot.voting.further_rounds.round_changes import RoundChange
from ballot.voting.further_rounds.standing import RoundSummary
from ballot.voting.seating.decision import decide_election
from ballot.voting.seating.decision_types import Decision, RoundLink, Ruling, Seat
from ballot.voting.seating.unopposed import decide_unopposed
from tests.support import node
from tests.support.decisions import contest, lettered
from tests.support.histories import random_history, random_list_history
from tests.support.statements import page_sentences, ported, record_of, sentences

pytestmark = pytest.mark.slow

ENGLISH = catalogue("en")
CHANGES = [RoundChange("added", [], ["G"]), RoundChange("threshold", ["needs: >1/2", "of: roll"], [])]
BOTH = [{"needs": ">=2/3", "of": "roll"}, {"needs": ">1/2", "of": "roll", "by": "heads"}]


def motion(yes, no, rules, absent=0, decimals=0, **facts) -> ResultRecord:
    """`yes` and `no` have the weight of each voter."""
    question = Question("Mend the roof?", "motion", ["Yes", "No"], 1, rules)
    tally = Tally([question], decimals)
    for answer, weights in enumerate((yes, no)):
        for weight in weights:
            tally.add([[answer]], weight)
    voted = len(yes + no)
    [result] = tally.results(NO_SEED, Electorate(voted + absent, sum(yes + no) + absent))
    return record_of(question, result, poll=PollFacts(voted + absent, voted, has_shares=set(yes + no) != {1}), **facts)


def random_motion(rng):
    short = {"needs": rng.choice([">1/2", ">=1/2", ">=2/3"]), "of": rng.choice(["yes_no", "took_part", "roll"])}
    short |= rng.choice([{}, {"min_yes": 3}, {"count_by": "both"}, {"count_by": "heads"}])
    rules = rng.choice([short, short, {"conditions": BOTH}]) | rng.choice(
        [{}, {"quorum": ">1/2", "quorum_by": "weight"}]
    )
    yes, no = (rng.choices([1, 1, 7, 1203], k=rng.randrange(5)) for _ in range(2))
    return motion(
        yes,
        no,
        rules,
        rng.randint(1, 3),
        rng.choice([0, 0, 3, 9]),
        in_meeting=rng.random() < 0.5,
        amended=rng.random() < 0.3,
        undone_amendment=len(yes) % 2 == 0,
        unapplied_amendment=[None, False, True][len(yes) % 3],
    )


def random_record(seed, make_history=random_history) -> ResultRecord:
    """The last contest of a generated history, in random circumstances."""
    rng = random.Random(seed)
    history = make_history(seed)
    number = len(history.contests) - 1
    held = history.counts(number)
    decision = replace(history.states[-1][number], rounds=[RoundLink(str(at), 0) for at in range(len(held))])
    papers = min(rng.choice([0, 2]), held[0].result["ballots"])
    paper = {
        "ballots": papers,
        "votes": papers,
        "spoilt": min(papers, held[0].result["blank"], 1),
        "could_change": True,
    }
    tally = {"questions": [held[0].result], "paper": {"ballots": papers, "votes": papers, "questions": [paper]}}
    tally["ballots"] = {"published": 20, "valid": 20 - seed % 4, "invalid": seed % 4}
    record = record_of_count([held[0].question], tally)
    signed = {
        at: DecidingCount(at, own.question, own.result, outcome_of(own.question, own.result))
        for at, own in enumerate(held, 1)
    }
    signed[1] = record.signed_count(0)
    basis = basis_in(decision, list(signed.values()), 1, in_meeting=False)
    influences = ["none", "possible", "unknown"]
    summary = RoundSummary(
        election="", question=0, text="", full_text="", candidates=[], voters=99, voted=9, changes=[]
    )
    vacant = int(seed % 5 == 0 and not decision.lists)
    backs = [None, None, TakenBack("A mistake.", "", None)]
    return replace(
        record,
        decision=[decision],
        basis=[replace(basis, paper=rng.choice(influences), unfinished=rng.choice(influences))],
        poll=replace(
            record.poll,
            entitled=100,
            has_shares=seed % 3 == 0,
            has_quorum=rng.choice([None, True, False]),
            is_procedural=seed % 2 == 0,
            exposed_by_reentry=seed % 7 == 0,
            open_during_fork=seed % 11 == 0,
            broke_rule=seed % 13 == 0,
            lost_periods=[LostPeriod(to_time(10**15), datetime.fromisoformat("2027-07-01T00:05:00+02:00"))]
            * (seed % 5 == 0),
            allowed_double_votes=seed % 17 == 0,
            voted=20,
            unfinished=rng.randrange(2),
            is_named=rng.random() < 0.2,
        ),
        rounds=[[replace(summary, changes=rng.sample(CHANGES, at % 3)) for at in range(len(held))] if held[1:] else []],
        rulings=[
            RulingView("", 1, 0, step.kind, step.candidates, step.chosen, False, "Rule 7", "", None, rng.choice(backs))
            for step in history.steps
            if isinstance(step, Ruling) and step.question == number
        ],
        at_opening=[OtherVerdict(rng.choice(get_args(Verdict)), "roll", 90) if rng.random() < 0.1 else None],
        annulled="Wrong year" if rng.random() < 0.08 else None,
        notices=[BallotNotice(1, "Read 2027")] if rng.random() < 0.1 else [],
        in_meeting=rng.random() < 0.5,
        unopposed=decide_unopposed(
            "",
            1,
            [Unopposed("Auditor", ["Jo"])] if rng.random() < 0.1 else [],
            [Ruling(1, "resigned", ["Jo"])] if seed % 2 else [],
            [Vacancy(held[0].question.text, vacant)] if vacant else [],
        ),
        vacant_seats=[vacant],
    )


@pytest.fixture(scope="module")
def generated():
    """Each record with its statements, and with what the port makes of it."""
    written = contest(Question("Who?", "plurality", ["A", "B"], 1, write_ins=1), [(("olu",), 3), ((0,), 1)])
    records = [*map(random_record, range(220)), *(random_motion(random.Random(seed)) for seed in range(60))]
    records += [random_record(seed, random_list_history) for seed in range(120)]
    equal_surpluses = lettered("stv", "ABCD", "4 AC 4 BC 1 C 1 D", seats=3)
    records += [record_of(counted.question, counted.result) for counted in (written, equal_surpluses)]
    stated = [[statement for _, own in subjects_of(record) for statement in own] for record in records]
    return list(zip(records, stated, ported(records, LANGUAGES), strict=True))


def plain(markup):
    return " ".join(re.sub("<[^>]*>", "", markup).split())


def mail_of(record):
    return "\n".join(result_paragraphs(ENGLISH, record, [], "", is_change=False))


def test_python_and_javascript_make_equal_statements(generated):
    assert {statement.topic for _, statements, _ in generated for statement in statements} == set(
        get_args(StatementTopic)
    )
    for _, statements, port in generated:
        assert port["statements"] == msgspec.to_builtins(statements)


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_statement_has_the_same_words_on_pages_and_in_mails(generated, language):
    def letters(text):
        """The two libraries differ in how they group digits and mark directions."""
        return re.sub(r"\W", "", text)

    for _, statements, port in generated:
        assert list(map(letters, port["texts"][language])) == list(
            map(letters, lines_of(catalogue(language), statements))
        )


def test_every_layout_has_the_verdict_and_the_deciding_reasons(generated):
    for record, _, port in generated:
        statements = statements_of(record, 0)
        [verdict] = only(statements, "verdict")
        answer = msgspec.to_builtins(record) | {"final": True, "disputed": False}
        for text in (mail_of(record), plain(port["card"]), result_text(answer), result_sheet(answer).decode()):
            assert worded(ENGLISH, verdict) in text or worded(ENGLISH, headline(statements)) in text
            for reason in lines_of(ENGLISH, only(statements, "threshold", "count", "ruling", "next", "doubt")):
                assert reason in text
            for _, [position, *_] in [] if record.annulled else list(subjects_of(record))[1:]:
                assert worded(ENGLISH, position) in text
            open_seats = record.decision_of(0).open_seats + sum(record.vacant_seats)
            stated = re.findall(r"(?<!Jo resigned\. )\b(\d+) seats? stays? open", text)
            if (decision := record.decision_of(0)).lists and decision.tie:
                open_seats -= decision.tie.seats  # These are stated as not decided yet.
            assert set(stated) <= {str(open_seats)}, text
            assert not (record.annulled and re.search(r"Carried|(is|are) elected|wins|unopposed|,yes,", text))


def test_the_spreadsheets_of_every_round_mark_exactly_those_who_hold_a_seat():
    records = []
    for history in map(random_history, range(220)):
        held = history.counts(0)
        if len(held) > 1 and held[0].question.method != "motion":
            decision = replace(history.states[-1][0], rounds=[RoundLink(str(at), 0) for at in range(len(held))])
            records += [record_of(count.question, count.result, decision=[decision]) for count in held]
    assert len(records) > 20
    for record, port in zip(records, ported(records, []), strict=True):
        for sheet in (result_sheet(msgspec.to_builtins(record)).decode(), port["sheet"]):
            _, *rows = csv.reader(sheet.splitlines())
            marked = {option for _, _, option, _, elected, *_ in rows if elected}
            assert marked == {seat.name for seat in record.decision[0].seats}


@pytest.mark.parametrize("seats", [["Ada"], []])
def test_the_spreadsheets_mark_the_winner_of_a_yes_no_vote(seats):
    record = motion([1, 1], [1], {}, decision=[Decision(verdict="carried", seats=list(map(Seat, seats)))])
    for sheet in (result_sheet(msgspec.to_builtins(record)).decode(), ported([record], [])[0]["sheet"]):
        _, *rows = csv.reader(sheet.splitlines())
        assert [option for _, _, option, _, elected, *_ in rows if elected] == seats


def test_the_captions_of_rounds_call_shares_shares():
    counts = [
        lettered("irv", "ABCD", "6 A 4 B 3 C 1 DC"),
        lettered("stv", "ABCD", "16 AB 2 B 5 C 1 DC", seats=2),
    ]
    records = [replace(decided(counted), poll=PollFacts(has_shares=True)) for counted in counts]
    keys = node.evaluate(f"""
        import {{ stageCaption }} from "./web/ui/charts/stages.mjs";
        import {{ storyOf }} from "./web/ui/charts/story.mjs";
        for (const {{ questions: [question], tally, outcome }} of {msgspec.json.encode(records).decode()})
          for (const round of storyOf(question, tally.questions[0], outcome[0]).rounds)
            for (const {{ key }} of stageCaption(question, round, true)) console.log(JSON.stringify(key));
    """)
    stated = ("round.out", "round.moves", "round.surplus", "tie.earlier.leaves")
    assert set(keys) == {"charts.bracketed", *(f"charts.{name}.shares" for name in stated)}
    for record, port in zip(records, ported(records), strict=True):
        assert port["texts"]["en"] == lines_of(ENGLISH, statements_of(record, 0))
        assert "votes" not in " ".join(port["texts"]["en"])


@pytest.mark.parametrize(
    ("record", "reasons"),
    [
        (motion([1] * 5, [1] * 3, {"needs": ">=2/3"}), ["62.5% voted in favour. At least 2/3 was needed."]),
        (motion([], [], {}, absent=3), ["Nobody voted in favour."]),
        (motion([500], [300, 35], {}), ["59.9% of the shares voted in favour. More than half was needed."]),
        (
            motion([1] * 5, [1], {"min_yes": 6, "of": "roll"}, in_meeting=True),
            [
                "Minimum number of votes in favour: 6. Not met.",
                "5 of the 6 votes present were in favour, and 4 were needed (more than half).",
            ],
        ),
        (
            motion([1] * 45, [1] * 15, {"quorum": ">=1/2"}, absent=60),
            ["75% voted in favour. More than half was needed.", "Quorum reached: 60 voted (needed: 60)."],
        ),
        (
            motion([1, 1], [], {}, in_meeting=True, decision=[Decision(verdict="no_quorum")]),
            ["Those present and entitled to this vote did not make up a quorum."],
        ),
    ],
)
def test_a_mail_gives_each_threshold_with_its_own_number_right_after_the_verdict(record, reasons):
    assert sentences(record, "threshold") == reasons == mail_of(record).splitlines()[2 : 2 + len(reasons)]


@pytest.mark.parametrize(
    ("has_quorum", "sentence"),
    [(False, "Those present and entitled to this vote did not make up a quorum."), (True, "The quorum was reached.")],
)
def test_the_quorum_of_an_earlier_round_is_not_stated_of_the_decision(has_quorum, sentence):
    decision = Decision(verdict="carried", rounds=[RoundLink("first", 0), RoundLink("second", 0)])
    record = motion([1, 1], [], {}, in_meeting=True, decision=[decision])
    last = replace(record, poll=replace(record.poll, has_quorum=has_quorum))
    first = replace(last, basis=[Basis([replace(last.signed_count(0), round=1)])])
    expected = [[f"Round 1: {sentence}"], [sentence]]
    assert [sentences(own, "doubt", "turnout") for own in (first, last)] == expected
    assert page_sentences([first, last], "doubt", "turnout") == expected


@pytest.mark.parametrize("rules", [{"conditions": BOTH}, {"count_by": "both"}])
def test_the_condition_that_failed_comes_first_and_is_the_one_drawn(rules):
    record = motion([670], [300, 30], rules, in_meeting=True)
    assert "by heads" in sentences(record, "threshold")[0].lower() and "eligible" not in mail_of(record)
    assert "Yes 1 33.3% No 2 66.7% Needed to pass (by heads)" in plain(ported([record])[0]["card"])


def decided(counted):
    return record_of(counted.question, counted.result, decision=decide_election([counted]))


def test_a_mail_says_who_is_in_the_runoff_and_how_an_instant_one_ended():
    assert "a runoff between A and B." in mail_of(decided(lettered("plurality", "ABC", "12 A 9 B 5 C", needs=">1/2")))
    assert "Round 2 · Votes \N{EN DASH} B: 5 · A: 4" in mail_of(decided(lettered("irv", "ABC", "4 A 3 B 2 CB")))


@pytest.mark.parametrize(
    "counted",
    [
        lettered("irv", "ABC", "4 A 1 BA 2 B 1 CB"),
        lettered("stv", "ABC", "4 A 1 BA 2 B 1 CB"),
        contest(Question("?", "star", ["A", "B"], 2), [((5, 0), 1), ((3, 4), 1)]),
    ],
    ids=["irv", "stv", "star"],
)
def test_a_winner_by_the_tie_break_does_not_win_with_votes_that_a_rival_had_too(counted):
    record = decided(counted)
    mail = mail_of(record)
    assert sentences(record, "lead") == [] == page_sentences([record], "lead")[0]
    assert "A is elected." in mail and "A and B were tied." in mail


def test_a_winner_who_drew_with_a_rival_was_not_preferred_to_everybody():
    record = decided(lettered("schulze", "ABC", "2 ACB 1 BAC 1 CBA"))
    [lead] = sentences(record, "lead")
    assert lead == "A wins with the strongest head-to-head results. Nobody beat all the others."
    assert lead in ported([record])[0]["texts"]["en"]


def test_a_candidate_who_loses_a_vote_of_yes_and_no_is_not_elected():
    record = motion([1], [1, 1], {}, decision=[Decision(verdict="not_carried", order=[["Ada"]])])
    assert sentences(record, "verdict") == ["Ada is not elected."]
    assert (
        sentences(record, "decision")
        == ported([record])[0]["texts"]["en"][:2]
        == ["Ada is not elected.", "This seat stays open."]
    )


@pytest.mark.parametrize(("votes", "is_passed_over"), [("3 A 2 B", True), ("2 A 3 B", False)])
def test_the_holder_of_another_office_was_passed_over_only_if_she_was_ahead(votes, is_passed_over):
    offices = [lettered("plurality", "AC", "3 A", "Chair"), lettered("plurality", "AB", votes, "Treasurer")]
    record = replace(decided(offices[1]), decision=decide_election(offices, [], True)[1:])
    assert ("passed over" in mail_of(record)) == is_passed_over


def test_totals_of_several_ticks_do_not_tell_the_votes_for_withdrawn_candidates_only():
    question = Question("Who?", "approval", ["Ada", "Bo", "Cy"], 2, {"seats": 2})
    assert sentences(decided(contest(question, [((0, 2), 3), ((1,), 3)], [1])), "count") == ["Withdrawn: Bo."]


@pytest.mark.parametrize("language", ["es", "it", "pt"])
def test_a_verdict_gives_the_winner_no_gender(language):
    [verdict] = sentences(decided(lettered("plurality", "AB", "2 A 1 B")), "verdict", language=language)
    assert verdict.startswith("A ") and not re.search(r"(elegid|elett|eleit)[oa]", verdict)


def test_papers_that_could_decide_are_no_warning_and_hands_belong_to_meetings(generated):
    for record, statements, _ in generated:
        assert not only(only(statements, "paper"), "warning")
        assert record.in_meeting or "by hand" not in worded(ENGLISH, *statements)


def test_no_browser_may_translate_a_name():
    [port] = ported([decided(contest(Question("Who?", "plurality", ["Rose", "Bo"], 1), [((0,), 3)]))])
    assert port["card"].count("Rose") == port["card"].count('translate="no">Rose<') == 2


@pytest.mark.parametrize(
    ("votes", "sentence"),
    [("12 A 9 B 5 C", "B withdrew."), ("12 B 9 A 5 C", "B withdrew."), ("12 B 5 A 4 C", "B declined.")],
)
def test_only_somebody_who_has_won_declines(votes, sentence):
    counted = lettered("plurality", "ABC", votes, needs=">1/2")
    assert sentence in mail_of(
        replace(decided(counted), decision=decide_election([counted], [Ruling(0, "declined", ["B"])]))
    )


def test_a_vote_without_a_quorum_is_repeated_and_has_no_runoff():
    for method, options in (("plurality", "ABC"), ("motion", "AB")):
        assert sentences(decided(lettered(method, options, "1 A 1 B", quorum=3)), "next") == ["A new vote is needed."]


def test_no_rule_calls_for_the_new_vote_after_a_winner_has_declined():
    counted = lettered("plurality", "ABC", "5 A 2 B 1 C")
    decision = decide_election([counted], [Ruling(0, "declined", ["A"], new_vote=True)])
    record = replace(decided(counted), decision=decision)
    assert sentences(record, "verdict") == ["Nobody is elected. A new vote is needed."]
    assert sentences(record, "next") == []


def test_a_majority_is_not_denied_because_its_winner_declined():
    counted = lettered("plurality", "ABC", "5 A 2 B 1 C", needs=">1/2")
    record = replace(decided(counted), decision=decide_election([counted], [Ruling(0, "declined", ["A"])]))
    assert sentences(record, "verdict") == ["Nobody is elected. None of those remaining reached the majority needed."]


def test_a_motion_with_answers_of_its_own_says_neither_yes_nor_no():
    question = Question("Strike?", "motion", ["For", "Against"], 1, {"min_yes": 2})
    mail = mail_of(decided(contest(question, [((0,), 3), ((1,), 1)])))
    assert "75% voted in favour." in mail and not re.search(r"\b(Yes|No)\b", mail)


def test_thresholds_and_charts_call_shares_shares(generated):
    for record, statements, port in generated:
        if record.poll.has_shares and not {"count_by", "conditions"} & record.questions[0].rules.keys():
            hints = re.findall(r'<p class="hint">.*?</p>', port["card"])
            text = " ".join([*hints, *lines_of(ENGLISH, only(statements, "threshold", "total"))])
            assert not re.search(
                r"(?i)voter|votes (needed|counted|were|present were|that still)|seat: [\d.]+ vote", text
            ), text


def test_shares_for_a_withdrawn_candidate_are_called_shares():
    question = Question("Who?", "plurality", ["A", "B", "C"], 1)
    tally = Tally([question])
    tally.add([[0]], 35)
    tally.add([[1]], 40)
    [result] = tally.results(NO_SEED, withdrawn={0: {1}})
    record = record_of(question, result, poll=PollFacts(has_shares=True))
    assert sentences(record, "count") == ["Withdrawn: B. Shares for withdrawn candidates only: 40."]
    assert page_sentences([record], "count") == [sentences(record, "count")]


def test_after_a_resignation_the_chart_shows_the_count_that_gave_the_seats_and_the_sheet_both():
    counted = lettered("stv", "ABC", "5 AC 4 B 1 C", seats=2)
    [decision] = decide_election([counted], [Ruling(0, "resigned", ["A"])])
    basis = basis_in(decision, [decided(counted).signed_count(0)], 1, in_meeting=False)
    record = replace(decided(counted), decision=[decision], basis=[basis])
    card = plain(ported([record])[0]["card"])
    assert "A 5 50% B wins 4 40% C 1 10%" in card and "These figures still include A." in card
    [mail] = result_paragraphs(ENGLISH, record, [], "Board", is_change=True)
    assert re.search(r"These figures still include A\.\n.*A: 5", mail)
    answer = msgspec.to_builtins(record)
    signed = csv.DictReader(result_sheet(answer).decode("utf-8-sig").splitlines())
    assert {row["question"] for row in signed} == {record.questions[0].text}
    rows = csv.DictReader(result_sheet(answer, all_counts=True).decode("utf-8-sig").splitlines())
    first, again = (row for row in rows if (row["round"], row["option"]) == ("1", "C"))
    assert (float(first["votes"]), float(again["votes"])) == (1, 6)
    assert again["question"].endswith("The ballots were counted again without A.")


def test_every_layout_says_how_many_ballots_were_invalid(generated):
    for record, _, port in generated:
        if record.deciding_counts(0)[0].is_own and record.tally.get("ballots", {}).get("invalid") == 1:
            answer = msgspec.to_builtins(record) | {"final": True, "disputed": False}
            sheets = result_sheet(answer).decode(), port["sheet"]
            for text in (mail_of(record), plain(port["card"]), result_text(answer), *sheets):
                assert "1 online ballot was invalid." in text


def test_a_spreadsheet_sets_the_heading_of_a_round_apart_from_the_next_sentence(generated):
    sheets = [port["sheet"] for _, _, port in generated]
    sheets += [result_sheet(msgspec.to_builtins(record)).decode() for record, _, _ in generated]
    assert {mark for sheet in sheets for mark in re.findall(r"Result of round \d+ (.)", sheet)} == {"\N{EN DASH}"}


def test_the_number_of_paper_ballots_is_not_claimed_for_the_figures_of_another_round():
    record = motion([1], [1], {})
    record = replace(record, tally=record.tally | {"paper": {"ballots": 4}})
    with_runoff = replace(record, basis=[Basis([replace(record.signed_count(0), round=2, is_own=False)])])
    keys = [[statement.key for statement in paper_statements(shown)] for shown in (record, with_runoff)]
    assert keys == [["charts.paper.included"], ["charts.paper.included.rounds"]]
    [ported_keys] = node.evaluate(
        'import { paperStatements } from "./web/lib/statements/count.mjs";'
        f"const records = {msgspec.json.encode([record, with_runoff]).decode()};"
        "console.log(JSON.stringify(records.map((shown) => paperStatements(shown).map(({ key }) => key))));"
    )
    assert ported_keys == keys
