"""Several majorities at once, and "none of these" as a candidate, in both languages."""

import json
from collections import Counter
from fractions import Fraction
from itertools import product
from random import Random
from types import SimpleNamespace

import msgspec
import pytest
from msgspec.structs import replace

from ballot.voting.counting import NO_SEED, Tally, count_question
from ballot.voting.counting.at_opening import verdicts_at_opening
from ballot.voting.counting.conditions import can_pass_outvoted, check_each_matters, conditions_of, electorates
from ballot.voting.counting.outcome import outcome_of
from ballot.voting.counting.stability import could_change
from ballot.voting.counting.words import conditions
from ballot.voting.definitions.definition import DefinitionError, Question, Roll, check_questions
from ballot.voting.drafts.documents import common_definition
from ballot.voting.drafts.draft import ElectionDraft
from ballot.voting.election.preparing import check_voters
from ballot.voting.franchise import Franchise
from ballot.voting.merging import merges
from ballot.voting.seating.contest import Contest
from ballot.voting.seating.decision import Ruling, decide_election
from tests.support import node, statements
from tests.support.conditions import HOUSES, NO, OWNERS, YES, motion, office


def roll_of(voters):
    return Counter(Franchise(weight, group) for _, weight, group in voters)


def count(question, voters, withdrawn=(), decimals=0):
    """Each voter is an answer (None to stay away), a weight and a group."""
    check_questions([question])
    tally = Tally([question], decimals)
    for answer, weight, group in voters:
        if answer is not None:
            tally.add([answer], weight, group)
    return tally.results(NO_SEED, electorates(roll_of(voters), 0), withdrawn={0: set(withdrawn)})[0]


def minutes(question, result):
    return statements.sentences(statements.record_of(question, result), "threshold", "count")


def owners(*in_favour):
    return [(YES if at in in_favour else NO, shares, "") for at, shares in enumerate((350, 350, 100, 100, 100))]


@pytest.mark.parametrize(
    ("in_favour", "verdict"), [((0, 1, 2), "carried"), ((0, 2, 3), "not_carried"), ((0, 1), "not_carried")]
)
def test_most_owners_with_two_thirds_of_the_shares_carry_a_motion(in_favour, verdict):
    assert count(motion(conditions=OWNERS), owners(*in_favour))["verdict"] == verdict


def test_each_condition_is_read_back_and_has_its_figures_in_the_minutes():
    question = motion(conditions=OWNERS)
    assert list(conditions(question)) == [
        "Needed: more than 1/2 of the votes on the roll, by heads.",
        "Needed: at least 2/3 of the votes on the roll, by weight.",
    ]
    assert minutes(question, count(question, owners(0, 2, 3))) == [
        "Condition: at least 2/3 of all eligible votes (by shares). Yes 550 · No 450 · Abstain 0. "
        "Needed: 667 of 1,000. Not met.",
        "Condition: more than half of all eligible votes (by heads). Yes 3 · No 2 · Abstain 0. Needed: 3 of 5. Met.",
    ]


@pytest.mark.parametrize(("clergy", "verdict", "winners"), [([0], "no_majority", []), ([1], "elected", [1])])
def test_a_bishop_needs_a_majority_in_both_houses(clergy, verdict, winners):
    question = office(conditions=HOUSES)
    result = count(question, [(clergy, 1, "Clergy")] * 3 + [([1], 1, "Laity")] * 9)
    assert (result["verdict"], result["winners"]) == (verdict, winners)
    [decision] = decide_election([Contest(question, result, (0, 1, 2))])
    assert (decision.verdict, len(decision.seats)) == (verdict, len(winners))


@pytest.mark.parametrize("replacement", ["next", "recount"])
def test_more_votes_do_not_seat_somebody_who_misses_a_condition(replacement):
    question = office(conditions=HOUSES, replacement=replacement)
    result = count(question, [([0], 1, "Clergy"), ([0], 1, "Laity"), ([1], 5, "Guests")])
    contest = Contest(question, result, (1, 0, 2), {(0,): 2, (1,): 5})
    assert [seat.name for seat in decide_election([contest])[0].seats] == ["Ada"]
    assert decide_election([contest], [Ruling(0, "declined", ["Ada"])])[0].seats == []


@pytest.mark.parametrize(
    "rules", [{"min_yes": "8%"}, {"conditions": [{"needs": ">50%"}, {"needs": "8%", "of": "roll"}]}]
)
@pytest.mark.parametrize(("yes", "no", "verdict"), [(4, 3, "carried"), (3, 0, "not_carried"), (4, 20, "not_carried")])
def test_a_majority_and_yes_from_eight_per_cent_of_the_members(rules, yes, no, verdict):
    result = count(motion(**rules), [(answer, 1, "") for answer in [YES] * yes + [NO] * no + [None] * (50 - yes - no)])
    assert result["verdict"] == verdict
    assert "at least 8% of all" in minutes(motion(**rules), result)[1 if yes >= 4 else 0]


def test_a_motion_that_could_pass_with_more_no_than_yes_is_recognised():
    assert can_pass_outvoted(motion(needs=">=8%", of="roll"))
    assert not can_pass_outvoted(motion(min_yes="8%"))
    assert not can_pass_outvoted(motion(conditions=HOUSES), ["Clergy", "Laity"])
    assert can_pass_outvoted(motion(conditions=HOUSES), ["Clergy", "Laity", ""])


def test_a_group_with_a_condition_is_not_merged_and_must_be_on_the_roll():
    questions = [motion(conditions=[{"needs": 2, "group": "Clergy"}])]
    clergy, north, south = (Franchise(1, group) for group in ("Clergy", "North", "South"))
    moves = merges(ElectionDraft("Synod", questions, 0, 0), {clergy: 2, north: 3, south: 3})
    assert moves == {north: Franchise(1), south: Franchise(1)}
    for roll, cause in (({north: 5}, "unknown_groups"), ({north: 5, clergy: 1}, "never_met")):
        with pytest.raises(DefinitionError) as raised:
            check_voters(questions, roll)
        assert raised.value.grounds["cause"] == cause


def test_the_groups_of_a_further_round_must_be_on_the_roll_from_the_start():
    with pytest.raises(DefinitionError, match='nobody on the roll is in: "Laity"'):
        check_voters([motion(further_rounds=[{"conditions": HOUSES}])], {Franchise(1, "Clergy"): 5})


def test_whoever_signs_a_roll_keeps_the_same_groups_apart():
    questions = msgspec.json.encode([motion(conditions=HOUSES[:1])]).decode()
    assert node.evaluate(f"""
        import {{ regrouping }} from "./web/manage/codes/merging.mjs";
        const regroup = regrouping({{ questions: {questions}, meeting: {{ members: [{{ group: "" }}] }} }});
        for (const group of ["Clergy", "North"])
          console.log(JSON.stringify(regroup({{ weight: 1, group }}).group));""") == ["Clergy", ""]


def test_only_the_new_rules_ask_for_the_new_version():
    for question, is_new in (
        (motion(min_yes=3), False),
        (motion(min_yes="8%"), True),
        (office(conditions=HOUSES), True),
    ):
        draft = ElectionDraft("Vote", [question], 0, 0)
        assert bool(common_definition(draft, Roll(0, ""), "", "").rules_version) == is_new


MALFORMED = [
    (motion(conditions=OWNERS, needs=">1/2"), "needs"),
    (motion(conditions=OWNERS, ties="decide"), "ties"),
    (motion(conditions=OWNERS[:1], quorum=2, quorum_by="weight"), "quorum_by"),
    (motion(conditions={"needs": ">1/2"}), "conditions"),
    (motion(conditions=[">1/2"]), "conditions/0"),
    (motion(conditions=[{"needs": ">1/2", "groups": ["A"]}]), "conditions/0"),
    (motion(conditions=[{"needs": True}]), "conditions/0/needs"),
    (motion(conditions=[{"needs": 0}]), "conditions/0/needs"),
    (motion(conditions=[{"needs": ">1/1"}]), "conditions/0/needs"),
    (motion(conditions=[{"needs": 5, "of": "roll"}]), "conditions/0/of"),
    (motion(conditions=[{"needs": ">1/2", "by": "both"}]), "conditions/0/by"),
    (motion(conditions=[{"needs": ">1/2", "group": ["A"]}]), "conditions/0/group"),
    (replace(motion(conditions=HOUSES), groups=["Clergy"]), "conditions/1/group"),
    (motion(conditions=[{"needs": "120%"}]), "conditions/0/needs"),
    (motion(min_yes="33.333%"), "min_yes"),
    (motion(min_yes="many", ties="decide"), "min_yes"),
    (office(conditions=[{"needs": ">1/2", "of": "yes_no"}]), "conditions/0/of"),
    (office(conditions=HOUSES, seats=2), "conditions"),
    (replace(office(conditions=HOUSES), method="irv"), "conditions"),
    (office(none_of_these=2, none_of_these_eliminated=True), "none_of_these_eliminated"),
    (replace(office(none_of_these_eliminated=True), method="irv"), "none_of_these_eliminated"),
]


@pytest.mark.parametrize(("question", "field"), MALFORMED)
def test_a_rule_that_cannot_work_is_refused_at_its_field(question, field):
    with pytest.raises(DefinitionError) as raised:
        check_questions([question])
    assert raised.value.grounds["field"] == f"/questions/0/rules/{field}"


def test_a_condition_that_another_one_implies_is_refused():
    check_each_matters(motion(conditions=[{"needs": ">=2/3"}, {"needs": ">1/2", "of": "roll"}, {"needs": 9}]))
    with pytest.raises(DefinitionError, match="condition 1 has no effect"):
        check_each_matters(motion(conditions=[{"needs": ">1/2"}, {"needs": ">=2/3", "of": "roll"}]))


def random_vote(chance):
    def condition():
        share = {"needs": chance.choice([">1/2", ">=1/2", ">=2/3", ">=1/5", ">=1/5"])}
        bar = chance.choice([share, share, share | {"of": "roll"}, share | {"of": "took_part"}, {"needs": 2}])
        return bar | chance.choice([{}, {"by": "heads"}]) | chance.choice([{}, {}, {"group": "A"}, {"group": "B"}])

    question = chance.choice([motion, office])(conditions=[condition() for _ in range(chance.randint(1, 3))])
    answers = [YES, YES, YES, NO, NO, [2], [], None]
    voters = [
        (chance.choice(answers), chance.randint(1, 3), chance.choice("ABC")) for _ in range(chance.randint(2, 14))
    ]
    return replace(question, groups=chance.choice([[], ["A", "B"]])), voters


def meets(question, voters, option, condition):
    """By fractions, straight from the manual."""
    needs, of, by, group = condition
    votes = Counter()
    for answer, weight, own in voters:
        if question.is_for(own) and group in ("", own):
            votes["absent" if answer is None else answer[0] if answer else "blank"] += weight if by == "weight" else 1
    if isinstance(needs, int):
        return votes[option] >= needs
    parts = [0, 1, 2, "blank", "absent"][: {"yes_no": 2, "counted": 3, "took_part": 4, "roll": 5}[of]]
    share = Fraction(needs.lstrip(">="))
    if not votes[option] or (question.method == "motion" and 2 * share >= 1 and votes[0] == votes[1]):
        return False
    reached = Fraction(votes[option], sum(votes[part] for part in parts))
    return reached >= share if "=" in needs else reached > share


def test_the_winner_has_the_most_votes_of_those_who_meet_every_condition():
    for seed in range(500):
        question, voters = random_vote(Random(seed))
        options = range(1 if question.method == "motion" else 3)
        qualified = [at for at in options if all(meets(question, voters, at, bar) for bar in conditions_of(question))]
        result = count(question, voters)
        votes = result["rounds"][0]["votes"]
        assert set(result["winners"]) <= set(qualified), seed
        assert [votes[str(at)] for at in result["winners"]] == sorted(votes[str(at)] for at in qualified)[-1:], seed


def paper_arguments(question, voters, *more):
    """For `could_change`, if the first two voted on paper."""
    paper = [weight for answer, weight, group in voters[:2] if question.is_for(group) and answer is not None]
    online = [(None, *voter[1:]) for voter in voters[:2]] + voters[2:]
    return count(question, online, *more), count(question, voters, *more), sum(paper), len(paper)


def test_paper_is_called_harmless_only_if_no_marks_on_it_change_the_winner():
    proven = 0
    for seed in range(200):
        question, voters = random_vote(Random(seed))
        voters[:2] = [(NO, *voter[1:]) for voter in voters[:2]]
        if not could_change(question, *paper_arguments(question, voters)):
            proven += 1
            marked = product(*([(answer, *voter[1:]) for answer in (YES, NO, [2], [], None)] for voter in voters[:2]))
            assert len({str(count(question, [*paper, *voters[2:]])["winners"]) for paper in marked}) == 1, seed
    assert proven > 30


def ranked(method, **rules):
    rules = {"none_of_these": 2, "none_of_these_eliminated": True} | rules
    return Question("Who?", method, ["Ada", "Bo", "Re-open nominations", "Cy", "Di"], 5, rules)


@pytest.mark.parametrize("method", ["irv", "stv", "meek"])
@pytest.mark.parametrize("second", [[], [2]])
def test_reopen_nominations_is_eliminated_and_its_votes_pass_on(method, second):
    voters = [([0], 4, ""), ([1, *second], 3, ""), ([2, 1], 2, "")]
    result = count(ranked(method), voters)
    assert (result["winners"], float(result["rounds"][-1]["votes"]["1"])) == ([1], 5)
    assert Contest(ranked(method), result, tuple(range(5))).order().qualified == [[1], [0]]
    assert count(ranked(method, none_of_these_eliminated=False), voters)["winners"] == ([] if second else [0])


def random_ranking(chance):
    method = chance.choice(["irv", "stv", "meek"])
    rules = {"batch_elimination": chance.random() < 0.3} if method == "irv" else {"seats": chance.randint(1, 4)}
    voters = [(chance.sample(range(5), chance.randint(1, 4)), chance.randint(1, 4), "") for _ in range(9)]
    return ranked(method, **rules), voters


def test_none_of_these_loses_exactly_where_a_candidate_with_its_votes_would():
    for seed in range(600):
        question, voters = random_ranking(Random(seed))
        plain = replace(question, rules={rule: value for rule, value in question.rules.items() if "none" not in rule})
        ballots = [(tuple(answer), weight) for answer, weight, _ in voters]
        own, expected = (count_question(asked, ballots, (2, 0, 1, 3, 4)) for asked in (question, plain))
        assert 2 in own["winners"] if 2 in expected["winners"] else own == expected, seed


def port_case(chance):
    """What the port is given, and what it must answer."""
    question, voters = chance.choice([random_vote, random_vote, random_ranking])(chance)
    further = [{}, {"quorum": "1/2"}, {"abstention_ceiling": ">=1/3"}]
    further += [] if question.method == "motion" else [{"ties": "open"}, {"none_of_these": 2}]
    question = replace(question, rules=question.rules | chance.choice(further))
    if question.method == "motion" and chance.random() < 0.2:
        question = motion(min_yes="1/3", count_by=chance.choice(["weight", "heads", "both"]))
    gone, decimals = chance.choice([[], [], [] if question.method == "motion" else [1]]), chance.choice([0, 0, 1])
    paper = paper_arguments(question, voters, gone, decimals)
    result, rolls = paper[1], [roll_of(voters), roll_of(voters + voters[:4])]
    definition = SimpleNamespace(questions=[question], meeting=None, decimals=0)
    [other] = verdicts_at_opening(definition, {"questions": [result]}, rolls[1])
    sizes = [{group: people._asdict() for group, people in electorates(roll, 0).items()} for roll in rolls]
    answers = [result, outcome_of(question, result), could_change(question, *paper), other and other.verdict]
    return [question, voters, sizes, gone, decimals, paper], [*answers, can_pass_outvoted(question, ["A", "B"])]


def test_the_port_agrees(tmp_path):
    cases, expected = zip(*(port_case(Random(seed)) for seed in range(600)), strict=True)
    (tmp_path / "cases.json").write_bytes(msgspec.json.encode([cases, MALFORMED]))
    answers, flaws = node.evaluate(f"""
        import {{ readFileSync }} from "node:fs";
        import {{ verdictsAtOpening }} from "./web/lib/counting/at-opening.mjs";
        import {{ canPassOutvoted, conditionsFlaw }} from "./web/lib/counting/conditions.mjs";
        import {{ countQuestions }} from "./web/lib/counting/index.mjs";
        import {{ outcomeOf }} from "./web/lib/counting/outcome.mjs";
        import {{ couldChange }} from "./web/lib/counting/stability.mjs";
        import {{ readQuestion }} from "./web/lib/definitions/definition.mjs";
        const [cases, malformed] = JSON.parse(readFileSync({json.dumps(str(tmp_path / "cases.json"))}));
        console.log(JSON.stringify(cases.map(([stated, voters, sizes, gone, decimals, paper]) => {{
          const question = readQuestion(stated);
          const [roll, earlier] = sizes.map((groups) => new Map(Object.entries(groups)));
          const votes = voters.flatMap(([answer, weight, group]) =>
            answer ? {{ answers: [answer], weight, group }} : []);
          const withdrawals = gone.map((option) => ({{ question: 0, option }}));
          const [result] = countQuestions([question], votes, new Uint8Array(32), roll, decimals, roll, withdrawals);
          const [other] = verdictsAtOpening({{ questions: [question] }}, {{ questions: [result] }}, earlier);
          const warns = canPassOutvoted(question, ["A", "B"]);
          return [result, outcomeOf(question, result), couldChange(question, ...paper), other?.verdict, warns];
        }})));
        console.log(JSON.stringify(malformed.map(([question]) => conditionsFlaw({{ declared: [], ...question }}))));""")
    for seed, (answer, wanted) in enumerate(zip(answers, msgspec.to_builtins(expected), strict=True)):
        assert answer == wanted, seed
    assert all(flaws)
