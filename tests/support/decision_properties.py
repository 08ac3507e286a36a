"""What must hold for every decision. The slow tests try a few hundred generated elections, and this command more:

python -m tests.support.decision_properties --elections 100000
"""

import re
from collections import Counter
from dataclasses import replace
from decimal import Decimal
from functools import cache
from itertools import permutations, product
from tempfile import NamedTemporaryFile

import click
import msgspec

from ballot.reports.catalogue import catalogue
from ballot.voting.count_file import CountSource, encode_count_file, recount
from ballot.voting.counting import METHODS, QuestionBallots
from ballot.voting.counting.conditions import CountScope, none_of
from ballot.voting.counting.method import Form
from ballot.voting.counting.seat_rules import limits_of, terms_of
from ballot.voting.counting.traits import traits_of
from ballot.voting.definitions.question import DefinitionError
from ballot.voting.further_rounds.next_round import all_limits
from ballot.voting.further_rounds.second_round import next_question
from ballot.voting.rulings import misfit
from ballot.voting.seating.contest import Contest
from ballot.voting.seating.courses import VotingRound
from ballot.voting.seating.decision import Proceedings, decide_election
from ballot.voting.seating.decision_types import LaterRound, NewContest, Ruling, Withdrawal
from ballot.voting.seating.editions import CURRENT, questions_can_differ
from ballot.voting.seating.look_ahead import LookAhead
from ballot.voting.seating.seat_limits import SeatLimits
from ballot.voting.seating.ties import TieRuling
from ballot.voting.seating.workable import check_limits
from tests.support import node, seating_reference
from tests.support.decisions import ROLL, contest
from tests.support.histories import nominees, random_history, withdrawn
from tests.support.statements import decision_sentences

PROPERTIES, COSTLY = [], set()


def always(check):
    PROPERTIES.append(check)
    return check


def costly(check):
    """It decides the election again, perhaps many times."""
    COSTLY.add(check)
    return check


def seated(decision):
    return {seat.name for seat in decision.seats}


def leavers(step, number):
    if isinstance(step, NewContest) or step.question != number:
        return set()
    if isinstance(step, Ruling):
        return set() if step.kind in ("tie", "accepted") else set(step.candidates)
    return {step.name} if isinstance(step, Withdrawal) else set(withdrawn(step.contest))


@always
def no_limit_is_broken(history):
    for [first, *later], decision in history.offices():
        assert decision.open_seats == first.question.seats - len(decision.seats)
        for limit in limits_of(first.question):
            same = (own for counted in later for own in limits_of(counted.question) if own.name == limit.name)
            held = len(seated(decision) & set(limit.candidates).union(*(own.candidates for own in same)))
            assert limit.at_most is msgspec.UNSET or held <= limit.at_most
            is_kept = held + decision.open_seats >= (limit.at_least or 0)
            assert is_kept or limit.name in decision.released


@always
@costly
def downloaded_ballots_and_rules_give_the_same_decisions(history):
    def source_of(counted):
        ballots = QuestionBallots(len(counted.ballots), {CountScope("weight"): counted.ballots})
        return CountSource(counted.question, ballots, {"": ROLL})

    again = recount(encode_count_file(0, history.contests, history.steps, source_of, one_office=history.one_office))
    assert (
        decide_election(again.contests, again.steps, again.file.one_office, edition=history.edition)
        == history.states[-1]
    )


@always
def nobody_has_two_offices(history):
    for state in history.states if history.one_office else ():
        decisions = [own for at, own in enumerate(state) if "things" not in history.counts(at)[0].question.rules]
        names = [seat.name for decision in decisions for seat in decision.seats]
        assert len(names) == len(set(names))
        assert all(set(names).isdisjoint(decision.reserves + decision.eligible) for decision in decisions)


@always
def things_are_chosen_as_if_there_were_no_other_question(history):
    for number, counted in enumerate(history.contests):
        if "things" in counted.question.rules:
            assert decide_election([counted], edition=history.edition) == [history.states[0][number]]


@always
def holders_of_named_seats_move_up_when_somebody_ahead_leaves(history):
    for step, before, after in zip(history.steps, history.states, history.states[1:], strict=False):
        for number, (was, now) in enumerate(zip(before, after, strict=False)):
            is_settled = was.seat_names and not was.open_seats and all(seat.term for seat in was.seats)
            if is_settled and not isinstance(step, LaterRound) and all(seat.term for seat in now.seats):
                staying = [seat.name for seat in was.seats if seat.name not in leavers(step, number)]
                held = {seat.name: seat.term for seat in now.seats}
                assert sorted(held[name] for name in staying) == sorted(was.seat_names[: len(staying)])


@always
def only_candidates_who_still_stand_are_elected(history):
    for steps, decisions in enumerate(history.states):
        for number, decision in enumerate(decisions):
            counts = history.counts(number, steps)
            out = set(withdrawn(counts[0])).union(*(leavers(step, number) for step in history.steps[:steps]))
            standing = {name for counted in counts for name in nominees(counted)} - out
            assert {*seated(decision), *decision.reserves, *decision.eligible, *decision.runoff} <= standing


@always
def nobody_loses_an_office_but_by_leaving_it(history):
    for step, before, after in zip(history.steps, history.states, history.states[1:], strict=False):
        for number, (was, now) in enumerate(zip(before, after, strict=False)):
            assert seated(was) - leavers(step, number) <= seated(now)


@always
def accepting_changes_nothing_else(history):
    for step, before, after in zip(history.steps, history.states, history.states[1:], strict=False):
        for was, now in zip(before, after, strict=True) if getattr(step, "kind", "") == "accepted" else ():
            assert (seated(was), was.unfilled, was.runoff, was.ties) == (
                seated(now),
                now.unfilled,
                now.runoff,
                now.ties,
            )


@always
def a_later_office_is_counted_as_if_the_earlier_winners_had_withdrawn(history):
    winners = set()
    for counted, decision in zip(history.contests, history.states[0], strict=True) if history.one_office else ():
        if "things" in counted.question.rules:
            continue
        if counted.question.method != "motion" and winners and "abstentions" not in counted.result:
            gone = [at for at, name in enumerate(counted.question.options) if name in {*winners, *withdrawn(counted)}]
            again = contest(
                counted.question, counted.ballots.items(), gone, counted.result.get("decimals", 0), counted.lacks_quorum
            )
            assert decide_election([again], edition=history.edition)[0].seats == decision.seats
        if decision.verdict not in ("elected", "carried", "not_carried"):
            return
        winners |= seated(decision)


@always
@costly
def whoever_wins_under_every_lot_is_seated_and_nobody_else(history):
    counted, decision = history.contests[0], history.states[0][0]
    question, voting = counted.question, VotingRound(1, counted)
    if question.method == "motion" or voting.ties == "lot" or voting.is_void or len(question.options) > 4:
        return
    if "limits" in question.rules and (voting.recounts or traits_of(question.method).in_rounds):
        return  # Ties in different counts fall independently, which one lot cannot do.
    drawn = msgspec.structs.replace(
        question, rules={rule: value for rule, value in question.rules.items() if rule != "ties"}
    )
    ways = []
    for lot in permutations(counted.lot):
        result = counted.count_by_lot(frozenset(), lot)[0] if traits_of(question.method).in_rounds else counted.result
        [other] = decide_election([Contest(drawn, result, lot, counted.ballots)], edition=history.edition)
        ways.append({seat.name: seat.term for seat in other.seats})
    assert seated(decision) == set.intersection(*map(set, ways))
    assert all(seat.term in (None, way[seat.name]) for seat in decision.seats for way in ways)


@always
def every_open_seat_has_its_true_reason(history):
    for counts, decision in history.offices():
        assert sum(unfilled.seats for unfilled in decision.unfilled) == decision.open_seats
        reasons, rules = (
            {unfilled.reason for unfilled in decision.unfilled},
            set().union(*(own.question.rules for own in counts)),
        )
        assert reasons != {"no_candidate"} or not decision.reserves
        assert ("tied" in reasons) == any(tie.about == "seats" for tie in decision.ties)
        assert "no_majority" not in reasons or rules & {"needs", "conditions", "quota_required"}
        assert "none_of_these" not in reasons or rules & {"none_of_these", "default_option"}
        if reasons == {"no_votes"} and not any(VotingRound(1, counted).recounts for counted in counts):
            assert set(decision.eligible).isdisjoint(decision.reserves)
        for unfilled in decision.unfilled:
            assert bool(unfilled.detail) == (unfilled.reason in ("waiting", "reserved", "limit", "other_office"))


@always
def none_of_these_is_said_to_win_only_if_it_did(history):
    """It also keeps a seat open if a candidate merely draws level with it."""
    for counts, decision in history.offices():
        question, result = counts[0].question, counts[0].result
        if len(counts) > 1 or not traits_of(question.method).independent_totals or (none := none_of(question)) is None:
            continue
        text, votes = " ".join(decision_sentences(catalogue("en"), question, decision)), result["rounds"][0]["votes"]
        if "none_of_these" in {unfilled.reason for unfilled in decision.unfilled} and not decision.by_ruling:
            rivals = [votes.get(str(question.options.index(name)), 0) for name in decision.eligible]
            lead = votes[str(none)] - max(rivals, default=-1)
            assert lead > 0 or (lead == 0 and "No eligible candidate did better" in text)


def _first_reserves(counts, decision):
    """Who has or shares the first place, as the documents read if they list reserves. Nobody if there is a caveat."""
    question = counts[0].question
    listing = msgspec.structs.replace(question, rules=question.rules | {"reserves": 2})
    deciding = [counts[number - 1].question for number in {len(counts), *(seat.round for seat in decision.seats)}]
    text = " ".join(decision_sentences(catalogue("en"), listing, decision, deciding))
    found = re.search(r"Reserves, in order: ([^,.]+)", text)
    return (
        set(found[1].split(" = "))
        if found and not re.search("moves up only if|counting the ballots again, so", text)
        else set()
    )


@always
@costly
def the_first_reserve_succeeds_whoever_leaves_unless_there_is_a_caveat(history):
    for number, decision in enumerate(history.states[-1]):
        counts = history.counts(number)
        first = _first_reserves(counts, decision)
        if not first or history.edition != CURRENT:
            continue
        for holder, kind in product(sorted(seated(decision)), ("declined", "ineligible", "resigned")):
            steps = [*history.steps, Ruling(number, kind, [holder])]
            after = decide_election(history.contests, steps, history.one_office)[number]
            if {unfilled.reason for unfilled in after.unfilled} == {"waiting"}:  # They may yet win an earlier office.
                assert seated(after) < seated(decision)
            elif len(first) > 1:
                assert [set(tie.candidates) for tie in after.ties if tie.about == "seats"] == [first]
            else:
                assert seated(after) - seated(decision) == first


def _landslide(question, names, gone=()):
    """Nearly everybody votes for the first of these names, and marks the others too as far as the ballot allows."""
    chosen, options = [question.options.index(name) for name in names], range(len(question.options))
    marks = {Form.RANKS: (1, 2, len(options)), Form.POINTS: (5, 3, 0), Form.GRADES: (0, 1, 2)}.get(
        METHODS[question.method].form
    )
    if marks:
        ballots = [(tuple(marks[(at != chosen[0]) + (at not in chosen)] for at in options), 25)] * 4
    else:
        others = [((at,), 25 - rank) for rank, at in enumerate(chosen[1:])]
        ballots = [(tuple(chosen[: question.max_choices]), 5), ((chosen[0],), 10)] * 2
        ballots += others if question.max_choices == 1 else [(tuple(chosen[: question.max_choices]), 70)]
    return contest(question, ballots, [question.options.index(name) for name in gone])


def _next_step(counts, decision, number):
    """What the decision asks for, as voters and a committee would do it who want the seats filled."""
    if counts[0].question.method == "motion":
        is_open = decision.verdict in ("tied", "no_quorum", "undecided")
        return is_open and LaterRound(number, _landslide(next_question(counts, decision, None, {}), ["Y"]))
    if decision.tie and decision.tie.decidable:
        ruling = Ruling(number, "tie", decision.tie.candidates, decision.tie.candidates[-1:])
        assert not misfit(ruling, decision)
        return ruling
    if not (decision.unfilled or decision.tie):
        return None
    asked, nominated = {unfilled.next_step for unfilled in decision.unfilled}, {}
    assert asked <= {"further_round", "nominate"}, asked
    if asked == {"nominate"} and not decision.tie:
        unmet = SeatLimits(all_limits(counts), 0).unmet(seated(decision))
        nominated = {f"Nominee {number}.{len(counts)}": [limit.name for limit, _ in unmet]}
    question = next_question(counts, decision, None, nominated)
    assert question, "no round is offered"
    field = list(nominated) or [name for name in question.options if name in decision.runoff]
    return LaterRound(number, _landslide(question, [field[len(counts) % len(field)]]))


@always
@costly
def the_next_steps_fill_every_seat(history):
    if history.edition != CURRENT:
        return
    proceedings = Proceedings(history.contests, history.one_office)
    for step in history.steps:
        proceedings.apply(step)
    for number in range(len(history.states[-1])):
        counts, steps = history.counts(number), 0
        while step := _next_step(counts, decision := proceedings.decisions()[number], number):
            proceedings.apply(step)
            counts += [step.contest] if isinstance(step, LaterRound) else []
            steps += 1
            assert steps < 30, "the steps lead nowhere"
        assert not terms_of(counts[0].question) or all(seat.term for seat in decision.seats)


@always
@costly
def everybody_on_a_ballot_could_win_it(history):
    """Where seats are reserved, that may take another candidate's election or withdrawal."""
    counts, decision = history.counts(0), history.states[-1][0]
    if counts[0].question.method == "motion" or history.edition != CURRENT:
        return
    if not (again := next_question(counts, decision, None, {})):
        try:
            check_limits(counts[0].question)
        except DefinitionError:
            return
        standing = set(nominees(counts[0]))
        ahead = LookAhead(SeatLimits(limits_of(counts[0].question), counts[0].question.seats), standing)
        if not all(ahead.is_eligible(name, []) for name in standing):  # The console warns of these.
            return
    question = again or counts[0].question
    names = nominees(Contest(question, {}, ()))

    def wins(name, *others, alone=True):
        gone = [other for other in names if other != name and other not in others] if is_reserved and alone else []
        vote = _landslide(question, [name, *others], gone)
        story = (history.contests, [*history.steps, LaterRound(0, vote)], history.one_office) if again else ([vote],)
        return name in seated(decide_election(*story)[0])

    is_reserved = any(limit.at_least for limit in all_limits(counts))
    name = names[history.seed % len(names)]
    assert (
        wins(name, alone=False)
        or wins(name)
        or any(wins(name, other) for other in names if other != name and is_reserved)
    ), name


@always
def the_editions_agree_where_no_edition_is_recorded(history):
    is_first_round = all(isinstance(step, Ruling) for step in history.steps)
    if not is_first_round or any(counted.nominee for counted in history.contests):
        return
    if not questions_can_differ([counted.question for counted in history.contests], history.one_office):
        for old, new in zip(history.decide(1), history.states[-1], strict=True):
            for name in ("verdict", "seats", "open_seats", "reserves", "order", "tie", "by_ruling", "differs"):
                assert getattr(old, name) == getattr(new, name), name
            assert set(old.passed_over) == set(new.passed_over)


def _reworded(value):
    """Every candidate gets another name, which reverses their alphabetical order, and all offices get one title."""
    match value:
        case str() if len(value) == 1 and value.isupper():
            return f"{chr(0x44F - ord(value) + ord('A'))} Müller"
        case list():
            return list(map(_reworded, value))
        case dict():
            return {_reworded(key): _reworded(item) for key, item in value.items()}
        case Contest(question=question):
            words = {"text": "Wer?", "options": _reworded(question.options), "rules": _reworded(question.rules)}
            return replace(value, question=msgspec.structs.replace(question, **words), nominee=_reworded(value.nominee))
        case Ruling() | LaterRound() | NewContest() | Withdrawal():
            return replace(value, **_reworded(vars(value)))
    return value


@always
@costly
def rewording_changes_nothing(history):
    def essence(decisions):
        return msgspec.to_builtins([[own.verdict, own.seats, own.reserves, own.ties, own.runoff] for own in decisions])

    again = decide_election(*_reworded([history.contests, history.steps]), history.one_office, edition=history.edition)
    assert essence(again) == _reworded(essence(history.states[-1]))


def _plain_round(counted):
    @cache
    def courses(without, rulings):
        voting = VotingRound(1, counted)
        voting.rulings = [TieRuling(*ruling) for ruling in rulings]
        return [
            msgspec.json.decode(
                msgspec.json.encode(
                    {key: getattr(course, key) for key in ("qualified", "unqualified", "shortfall", "even_split")}
                )
            )
            | {"votes": [votes(entry) for entry in course.result["rounds"]]}
            for course in voting.courses(without)
        ]

    def votes(entry):
        return {counted.question.options[int(option)]: Decimal(figure) for option, figure in entry["votes"].items()}

    first, rules = VotingRound(1, counted), counted.question.rules
    return {rule: rules.get(rule, []) for rule in ("terms", "seat_names", "things", "limits", "further_rounds")} | {
        "candidates": nominees(counted),
        "withdrawn": withdrawn(counted),
        "lot": list(first.named(counted.lot)),
        "seats": counted.question.seats,
        "ties": rules.get("ties"),
        "replacement": "recount" if first.recounts else "next",
        "courses": courses,
    }


def _plain_step(step, decisions):
    match step:
        case NewContest():
            return {"kind": "contest", "round": _plain_round(step.contest)}
        case LaterRound():
            fields = {"kind": "round", "round": _plain_round(step.contest)}
        case Withdrawal():
            fields = {"kind": "withdrawn", "name": step.name, "new_vote": False}
        case Ruling(kind="tie"):
            tie = next(filter(step.decides, decisions[step.question].ties))
            fields = vars(step) | {"about": tie.about, "round": tie.round}
        case _:
            fields = {"kind": step.kind, "name": step.candidates[0], "new_vote": step.new_vote}
    return fields | {"contest": step.question}


@always
def the_seats_are_those_of_the_slow_reference(history):
    def plain(decision):
        is_tied = any(tie.about == "seats" for tie in decision.ties)
        state = "waiting" if decision.verdict == "waiting" else "tied" if is_tied else None
        return {"seats": {seat.name: seat.term for seat in decision.seats}, "open": state}

    if all(history.counts(number)[0].question.method != "motion" for number in range(len(history.states[-1]))):
        steps = list(map(_plain_step, history.steps, history.states))
        expected = seating_reference.seat(list(map(_plain_round, history.contests)), steps, history.one_office)
        assert [list(map(plain, decisions)) for decisions in history.states] == expected, expected


BROWSER = """
import { readFileSync } from "node:fs";
import { Contest } from "./web/lib/seating/contest.mjs";
import { decideElection } from "./web/lib/seating/decision.mjs";
import { editionsCanDiffer } from "./web/lib/seating/editions.mjs";
import { countQuestion } from "./web/lib/counting/index.mjs";
import { readQuestion } from "./web/lib/definitions/definition.mjs";
function contest([fields, { withdrawn, decimals, quorum, conditions }, lot, ballots, lacksQuorum, nominee]) {
  const question = readQuestion(fields);
  const people = { voters: quorum?.reached, roll: { voters: 100, weight: 100 }, decimals, conditions };
  const result = countQuestion(question, ballots, lot, people, withdrawn?.options);
  return new Contest(question, result, lot, ballots, lacksQuorum, nominee);
}
console.log(JSON.stringify(JSON.parse(readFileSync(FILE)).map(([counts, steps, one_office, edition]) => {
  const contests = counts.map(contest);
  const later = steps.map((step) => (step.contest ? { ...step, contest: contest(step.contest) } : step));
  const differ = editionsCanDiffer({ questions: contests.map(({ question }) => question), one_office });
  return [contests.map(({ result }) => result), decideElection(contests, later, one_office, { edition }), differ];
})));"""


def compare_with_browser(histories):
    def described(own):
        return [own.question, own.result, own.lot, list(own.ballots.items()), own.lacks_quorum, own.nominee]

    def step_of(step):
        return {name: described(value) if name == "contest" else value for name, value in vars(step).items()}

    cases = [
        [[*map(described, own.contests)], [*map(step_of, own.steps)], own.one_office, own.edition] for own in histories
    ]
    with NamedTemporaryFile(buffering=0) as file:
        file.write(msgspec.json.encode(cases))
        [answers] = node.evaluate(BROWSER.replace("FILE", repr(file.name)))
    for history, (results, decisions, can_differ) in zip(histories, answers, strict=True):
        assert results == [counted.result for counted in history.contests], history.seed
        assert can_differ == questions_can_differ([own.question for own in history.contests], history.one_office)
        for theirs, ours in zip(decisions, msgspec.to_builtins(history.states[-1]), strict=True):
            assert theirs == ours, (
                history.seed,
                [(ours[key], theirs[key]) for key in ours if ours[key] != theirs[key]],
            )


@click.command(help=__doc__)
@click.option("--elections", default=100_000)
@click.option("--first-seed", default=0)
@click.option("--edition", type=click.IntRange(1, CURRENT), default=CURRENT)
@click.option("--sample", default=10, help="The costly properties and the port get one election in this many.")
@click.option("--only", default="", help="Only the properties with this in their name.")
def main(elections, first_seed, edition, sample, only):
    checks = [check for check in PROPERTIES if only in check.__name__]
    tried, failures, batch = Counter(), Counter(), []
    for seed in range(first_seed, first_seed + elections):
        history, is_sampled = random_history(seed, edition), seed % sample == 0
        for check in checks if is_sampled else (check for check in checks if check not in COSTLY):
            tried[check] += 1
            try:
                check(history)
            except (AssertionError, ArithmeticError, LookupError, ValueError) as error:
                failures[check] += 1
                if failures[check] <= 5:
                    click.echo(f"seed {seed}: {check.__name__} {error}")
        batch += [history] if is_sampled else []
        if len(batch) == 500 or seed == first_seed + elections - 1:
            compare_with_browser(batch)
            batch.clear()
            click.echo(f"The port agrees up to seed {seed}.", err=True)
    for check in checks:
        click.echo(f"{failures[check]:7} of {tried[check]} elections break: {check.__name__.replace('_', ' ')}")
    raise SystemExit(bool(failures))


if __name__ == "__main__":
    main()
