"""A result is stated once: Python and JavaScript agree, every language has the words, and what decided comes first."""

import random
import re
from typing import get_args

import msgspec
import pytest
from msgspec.structs import replace

from ballot.mail.letter import LANGUAGES
from ballot.mail.results import result_paragraphs
from ballot.people.results import result_sheet, result_text
from ballot.reports.basis import Basis, DecidingCount, deciding_counts
from ballot.reports.catalogue import catalogue
from ballot.reports.record import BallotNotice, PollFacts, ResultRecord, RulingView, TakenBack, record_of_count
from ballot.reports.statements import statements_of, subjects_of
from ballot.reports.statements.model import StatementTopic, headline, only
from ballot.reports.wording import lines_of, worded
from ballot.voting.counting import NO_SEED, Tally
from ballot.voting.counting.at_opening import OtherVerdict, Verdict
from ballot.voting.counting.conditions import Electorate
from ballot.voting.counting.outcome import outcome_of
from ballot.voting.definitions.question import Question
from ballot.voting.definitions.unopposed import Unopposed
from ballot.voting.further_rounds.round_changes import RoundChange
from ballot.voting.further_rounds.standing import RoundSummary
from ballot.voting.seating.decision import decide_election
from ballot.voting.seating.decision_types import Decision, RoundLink, Ruling
from ballot.voting.seating.unopposed import decide_unopposed
from tests.support.decisions import contest, lettered
from tests.support.histories import random_history
from tests.support.statements import ported, record_of, sentences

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
    return motion(yes, no, rules, rng.randint(1, 3), rng.choice([0, 0, 3, 9]), in_meeting=rng.random() < 0.5)


def random_record(seed) -> ResultRecord:
    """The last contest of a generated history, in random circumstances."""
    rng = random.Random(seed)
    history = random_history(seed)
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
    record = record_of_count([held[0].question], tally)
    signed = {
        at: DecidingCount(at, own.question, own.result, outcome_of(own.question, own.result))
        for at, own in enumerate(held, 1)
    }
    signed[1] = record.signed_count(0)
    summary = RoundSummary(
        election="", question=0, text="", full_text="", candidates=[], voters=99, voted=9, changes=[]
    )
    backs = [None, None, TakenBack("A mistake.", "", None)]
    return replace(
        record,
        decision=[decision],
        basis=[Basis(deciding_counts(decision, signed, 1), *rng.choices(["none", "possible", "unknown"], k=2))],
        poll=replace(
            record.poll,
            entitled=100,
            has_quorum=rng.choice([None, True, False]),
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
        unopposed=decide_unopposed("", 1, [Unopposed("Auditor", ["Jo"])] if rng.random() < 0.1 else []),
    )


@pytest.fixture(scope="module")
def generated():
    """Each record with its statements, and with what the port makes of it."""
    written = contest(Question("Who?", "plurality", ["A", "B"], 1, write_ins=1), [(("olu",), 3), ((0,), 1)])
    records = [*map(random_record, range(220)), *(random_motion(random.Random(seed)) for seed in range(60))]
    records.append(record_of(written.question, written.result))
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
            assert not (record.annulled and re.search(r"Carried|(is|are) elected|wins|unopposed|,yes,", text))


@pytest.mark.parametrize(
    ("record", "reasons"),
    [
        (motion([1] * 5, [1] * 3, {"needs": ">=2/3"}), ["62.5% voted Yes. At least 2/3 was needed."]),
        (motion([], [], {}, absent=3), ["Nobody voted in favour."]),
        (motion([500], [300, 35], {}), ["59.9% of the shares voted Yes. More than half was needed."]),
        (
            motion([1] * 5, [1], {"min_yes": 6, "of": "roll"}, in_meeting=True),
            [
                "Minimum number of Yes votes: 6. Not met.",
                "5 of the 6 votes present were Yes, and 4 were needed (more than half).",
            ],
        ),
        (
            motion([1] * 45, [1] * 15, {"quorum": ">=1/2"}, absent=60),
            ["75% voted Yes. More than half was needed.", "Quorum reached: 60 voted (needed: 60)."],
        ),
        (
            motion([1, 1], [], {}, in_meeting=True, decision=[Decision(verdict="no_quorum")]),
            ["Those present and entitled to this vote did not make up a quorum."],
        ),
    ],
)
def test_a_mail_gives_each_threshold_with_its_own_number_right_after_the_verdict(record, reasons):
    assert sentences(record, "threshold") == reasons == mail_of(record).splitlines()[2 : 2 + len(reasons)]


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


def test_a_candidate_who_loses_a_vote_of_yes_and_no_is_not_elected():
    record = motion([1], [1, 1], {}, decision=[Decision(verdict="not_carried", order=[["Ada"]])])
    assert sentences(record, "verdict") == ["Ada is not elected."]


@pytest.mark.parametrize(("votes", "is_passed_over"), [("3 A 2 B", True), ("2 A 3 B", False)])
def test_the_holder_of_another_office_was_passed_over_only_if_she_was_ahead(votes, is_passed_over):
    offices = [lettered("plurality", "AC", "3 A", "Chair"), lettered("plurality", "AB", votes, "Treasurer")]
    record = replace(decided(offices[1]), decision=decide_election(offices, [], True)[1:])
    assert ("passed over" in mail_of(record)) == is_passed_over


def test_totals_of_several_ticks_do_not_tell_the_votes_for_withdrawn_candidates_only():
    question = Question("Who?", "approval", ["Ada", "Bo", "Cy"], 2, {"seats": 2})
    assert sentences(decided(contest(question, [((0, 2), 3), ((1,), 3)], [1])), "count") == ["Withdrawn: Bo."]


def test_no_browser_may_translate_a_name():
    [port] = ported([decided(contest(Question("Who?", "plurality", ["Rose", "Bo"], 1), [((0,), 3)]))])
    assert port["card"].count("Rose") == port["card"].count('translate="no">Rose<') == 2


@pytest.mark.parametrize(("votes", "sentence"), [("12 A 9 B 5 C", "B withdrew."), ("12 B 5 A 4 C", "B declined.")])
def test_only_somebody_who_could_have_won_declines(votes, sentence):
    counted = lettered("plurality", "ABC", votes, needs=">1/2")
    assert sentence in mail_of(
        replace(decided(counted), decision=decide_election([counted], [Ruling(0, "declined", ["B"])]))
    )


def test_a_vote_without_a_quorum_is_repeated_and_has_no_runoff():
    for method, options in (("plurality", "ABC"), ("motion", "AB")):
        assert sentences(decided(lettered(method, options, "1 A 1 B", quorum=3)), "next") == ["A new vote is needed."]


def test_a_majority_is_not_denied_because_its_winner_declined():
    counted = lettered("plurality", "ABC", "5 A 2 B 1 C", needs=">1/2")
    record = replace(decided(counted), decision=decide_election([counted], [Ruling(0, "declined", ["A"])]))
    assert sentences(record, "verdict") == ["Nobody is elected. None of those remaining reached the majority needed."]
