"""Pages and minutes give a motion's verdict in per cent, and no rounding makes it look false."""

import json
import random
import re

import msgspec
import pytest
from msgspec.structs import replace

from ballot.reports.basis import Basis, DecidingCount, deciding_counts
from ballot.reports.catalogue import catalogue
from ballot.reports.changed_rules import rules_in_words
from ballot.reports.record import PollFacts
from ballot.reports.wording import option_names
from ballot.voting.counting import METHODS
from ballot.voting.counting.outcome import left_blank, outcome_of
from ballot.voting.definitions.question import Question
from ballot.voting.seating.decision_types import Decision, RoundLink, Seat
from tests.support import node
from tests.support.counts import tallied
from tests.support.decisions import contest, random_contest
from tests.support.statements import page_sentences, record_of, sentences

CASES = [
    ({}, (483, 517, 0), "48.3% voted in favour. More than half was needed."),
    ({}, (4997, 5003, 0), "49.97% voted in favour. More than half was needed."),
    ({}, (50001, 49999, 0), "50.001% voted in favour. More than half was needed."),
    ({}, (15, 15, 3), "50% voted in favour, leaving out abstentions. More than half was needed."),
    ({"needs": ">=2/3"}, (1333, 667, 0), "66.65% voted in favour. At least 2/3 was needed."),
    ({"needs": ">2/3"}, (20, 10, 0), "2/3 voted in favour. More than 2/3 was needed."),
    ({"needs": ">=1/2", "of": "took_part"}, (5, 5, 0), "50% voted in favour. A tie is not enough."),
    ({"needs": ">=1/2"}, (5, 5, 0), "50% voted in favour. A tie is not enough."),
    ({"needs": ">=1/1"}, (9999, 1, 0), "99.99% voted in favour. 100% was needed."),
]
SCRIPT = """
import { readFileSync } from "node:fs";
import { speak } from "./web/ui/i18n.mjs";

globalThis.document = { getElementById: () => null, documentElement: {} };
globalThis.fetch = async (url) => new Response(readFileSync(url));
await speak("en", ["charts"]);
for (const counted of COUNTED) console.log(JSON.stringify(SHOWN));
"""


def counted(rules, votes):
    question = Question("Mend the roof?", "motion", ["Yes", "No", "Abstain"], 1, rules)
    result = tallied(question, [((option,), weight) for option, weight in enumerate(votes) if weight])
    return record_of(question, result)


def test_pages_say_the_share_of_yes_and_what_was_needed():
    assert page_sentences([counted(rules, votes) for rules, votes, _ in CASES], "threshold") == [
        [sentence] for *_, sentence in CASES
    ]


def test_the_reason_for_an_annulment_does_not_run_into_the_next_sentence():
    [stated] = page_sentences([replace(counted({}, (2, 1, 0)), annulled="Wrong year")], "reason", "total")
    assert "“Wrong year” 3 votes" in " ".join(stated)


@pytest.mark.parametrize(("rules", "votes", "sentence"), CASES)
def test_the_minutes_say_the_same(rules, votes, sentence):
    assert sentences(counted(rules, votes), "threshold") == [sentence]


def test_in_a_meeting_a_majority_of_the_roll_is_one_of_those_present():
    record = replace(counted({"needs": ">=3/4", "of": "took_part"}, (11, 5, 0)), in_meeting=True)
    record.questions[0].rules["of"] = "roll"
    [sentences] = page_sentences([record], "threshold")
    assert sentences == ["11 of the 16 votes present were in favour, and 12 were needed (at least 3/4)."]


def test_pages_and_minutes_put_the_changed_rules_of_a_round_into_the_same_words():
    cases = [
        ["needs: >=2/3", "of: roll", "count_by: heads", "min_yes: 4"],
        ['conditions: [{"needs":">1/2","group":"Clergy","by":"heads"}]'],
        ["quorum: >1/2", "quorum_of: members", "abstention_ceiling: >1/3", "abstentions_of: yes_no", "ties: lot"],
        ['limits: [{"name":"Acme: North","candidates":["Ada"],"at_most":1}]', 'terms: ["1 year"]', "seats: 2"],
        ['further_rounds: [{"needs":">1/2"}]', "method: approval", "max_choices: 2", 'groups: ["A"]', "ties: open"],
        ["method: irv", "needs_quorum: true", "write_ins: 1", "replacement: next"],
    ]
    script = f"""
    import {{ readFileSync }} from "node:fs";
    import {{ speak }} from "./web/ui/i18n.mjs";
    globalThis.document = {{ getElementById: () => null, createTreeWalker: () => null, documentElement: {{}} }};
    globalThis.fetch = async (url) => new Response(readFileSync(url));
    const {{ rulesInWords }} = await import("./web/ui/charts/changed-rules.mjs");
    await speak("en", ["charts", "election"]);
    for (const rules of {json.dumps(cases)}) console.log(JSON.stringify(rulesInWords(rules, false)));
    """
    worded = [rules_in_words(catalogue("en"), rules, in_meeting=False) for rules in cases]
    assert node.evaluate(script) == worded
    assert worded[0].startswith("at least 2/3 of all eligible votes; Each member has one vote")
    assert not set("_{[") & set("".join(worded))


@pytest.mark.parametrize("in_meeting", [False, True])
def test_every_rule_that_refers_to_the_roll_names_those_present_in_a_meeting_and_nowhere_else(in_meeting):
    majority = {"needs": ">=2/3", "of": "roll"}
    cases = [majority, {"conditions": [majority]}, {"conditions": [majority | {"by": "heads"}, {"needs": ">1/2"}]}]
    cases += [{"abstention_ceiling": ">1/3", "abstentions_of": "roll"}, {"further_rounds": [majority]}]
    questions = [{"method": method, "rules": rules} for rules in cases for method in ("motion", "plurality")]
    written = [
        [f"{rule}: {value if isinstance(value, str) else json.dumps(value)}" for rule, value in rules.items()]
        for rules in cases
    ]
    script = f"""
    import {{ readFileSync }} from "node:fs";
    import {{ speak }} from "./web/ui/i18n.mjs";
    globalThis.document = {{ getElementById: () => null, createTreeWalker: () => null, documentElement: {{}} }};
    globalThis.fetch = async (url) => new Response(readFileSync(url));
    const {{ rulesInWords }} = await import("./web/ui/charts/changed-rules.mjs");
    const {{ conditions }} = await import("./web/ui/rules.mjs");
    await speak("en", ["charts", "election"]);
    const say = (sentence) => console.log(JSON.stringify(sentence));
    for (const question of {json.dumps(questions)}) say(conditions(question, {json.dumps(in_meeting)}));
    for (const rules of {json.dumps(written)}) say(rulesInWords(rules, {json.dumps(in_meeting)}));
    """
    sentences = node.evaluate(script) + [rules_in_words(catalogue("en"), rules, in_meeting) for rules in written]
    assert len(sentences) == 4 * len(cases)
    for sentence in sentences:
        assert ("present" in sentence, "eligible" in sentence) == (in_meeting, not in_meeting), sentence


@pytest.mark.parametrize(
    ("options", "shown"),
    [(["Yes", "No", "Abstain"], ["Sí", "No", "Abstención"]), (["Yes", "Never"], ["Yes", "Never"])],
)
def test_only_the_usual_english_answers_of_a_motion_are_translated(options, shown):
    question = Question("¿Subimos la cuota?", "motion", options, 1)
    script = SCRIPT.replace("SHOWN", "worded(counted).options").replace('"en"', '"es"')
    script = script.replace("await speak", 'const { worded } = await import("./web/ui/rules.mjs");\nawait speak')
    assert node.evaluate(script.replace("COUNTED", json.dumps(msgspec.to_builtins([question])))) == [shown]
    assert option_names(catalogue("es"), question) == shown


def test_whoever_withdraws_no_vote_becomes_blank():
    rng, methods = random.Random(1), [method for method in METHODS if method != "motion"]
    asked = [random_contest(rng, method, has_seat_rules=False) for method in methods * 10]
    before = [contest(own.question, own.ballots.items()) for own in asked]
    after = [contest(own.question, own.ballots.items(), withdrawn=[0]) for own in asked]
    outcomes = [[outcome_of(own.question, own.result) for own in counts] for counts in (before, after)]
    assert sum(bool(outcome.withdrawn.votes) for outcome in outcomes[1]) > 10
    blank = [outcome.blank for outcome in outcomes[0]]
    assert [left_blank(own.question, outcome) for own, outcome in zip(after, outcomes[1], strict=True)] == blank
    totals = page_sentences([record_of(own.question, own.result, poll=PollFacts()) for own in after], "total")
    assert [
        sum(map(int, re.findall(r"(\d+) (?:vote|ballot)s? (?:was|were) blank", said))) for [said] in totals
    ] == blank


def test_a_round_that_is_shown_by_itself_marks_nobody_who_won_a_later_one():
    question = Question("Captain?", "plurality", ["Ada", "Bo", "Cy"], 1, {"needs": ">1/2"})
    result = tallied(question, [((0,), 4), ((1,), 3), ((2,), 3)])
    first = DecidingCount(1, question, result, outcome_of(question, result))
    decision = Decision(verdict="elected", seats=[Seat("Ada", round=2)], rounds=[RoundLink(key, 0) for key in "ab"])
    results = {"questions": [question], "tally": {"questions": [result]}, "outcome": [first.outcome]}
    results |= {"decision": [decision], "basis": [Basis(deciding_counts(decision, {1: first}, 1))]}
    script = SCRIPT.replace("SHOWN", "card.storiesOf(counted)[0].counts")
    script = script.replace("await speak", 'const card = await import("./web/ui/charts/card.mjs");\nawait speak')
    script = script.replace("documentElement", "createTreeWalker: () => null, documentElement")
    [[shown]] = node.evaluate(script.replace("COUNTED", json.dumps(msgspec.to_builtins([results]))))
    assert [bar["fate"] for bar in shown["deciding"]["bars"]] == ["", "", ""]
    assert shown["label"] == "Result of round 1"


def test_a_round_that_the_most_votes_win_says_so_before_it_speaks_of_further_rounds():
    further = {"further_rounds": [{"field": "all"}]}
    questions = [{"method": "plurality", "rules": rules} for rules in (further, further | {"needs": ">1/2"}, {})]
    script = 'import { conditions } from "./web/ui/rules.mjs";' + SCRIPT.replace("SHOWN", "conditions(counted)")
    relative, absolute, plain = node.evaluate(script.replace("COUNTED", json.dumps(questions)))
    assert relative.startswith("The most votes win. In a tie, the computer draws lots. If another round is needed")
    assert "The most votes win." not in absolute
    assert plain == "In a tie, the computer draws lots."
