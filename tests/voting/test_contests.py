"""The ballot that follows from contests and nominations, and what the leader requires of it."""

import dataclasses
import random
from contextlib import suppress

import pytest
from msgspec import UNSET
from msgspec.structs import replace

from ballot.voting.candidacies.sources import BallotSources, StoredDraft
from ballot.voting.contests.model import Detail, DraftCandidate, DraftContest, Nominations, NominationTerms
from ballot.voting.counting import METHODS
from ballot.voting.counting.traits import traits_of
from ballot.voting.definitions.question import DefinitionError, Question
from ballot.voting.definitions.unopposed import Unopposed, Vacancy
from ballot.voting.drafts.documents import decode_draft, encode_ballot, encode_draft
from ballot.voting.drafts.draft import with_contests, without_contests
from ballot.voting.drafts.editing import amended, body_of, draft_of
from ballot.voting.drafts.questions.from_questions import contest_of
from ballot.voting.drafts.requests import DraftChange
from ballot.voting.leader import checks
from ballot.voting.nominations import CallText, OpenPosition
from ballot.voting.redrafting.copies import Original, new_draft
from ballot.voting.seating.decision import decide_election
from tests.support import decisions
from tests.support.contests import (
    EMPTY,
    ID,
    board,
    called,
    decided,
    drafted,
    nominee,
    opening,
    refusal,
    saved,
    sources_of,
)
from tests.support.guards import fails_without, never
from tests.support.nomination_call import ADA, Called


def test_things_are_not_taken_for_the_people_whose_names_they_share():
    def contest(text, *names, **fields):
        return DraftContest(text, "plurality", list(map(DraftCandidate, names)), **fields)

    trips = [contest(text, "Florence", "Paris", rules={"things": True}) for text in ("Spring", "Autumn")]
    draft = saved(EMPTY, called(), contests=[*trips, contest("Chair", "Florence", unopposed=True)], one_office=True)
    encode_ballot(draft, 1)
    assert draft.unopposed == [Unopposed("Chair", ["Florence"])]
    assert not any(candidate.person for own in draft.contests for candidate in own.candidates)


def test_unopposed_nominees_are_elected_or_face_yes_and_no_and_other_seats_stay_vacant():
    people = nominee("Bo"), nominee("Ada")._replace(statement="Hello.")
    draft = drafted(board(3), called(*people))
    assert (draft.questions, draft.unopposed, draft.vacancies) == (
        [],
        [Unopposed("Board", ["Ada", "Bo"])],
        [Vacancy("Board", 1, 0)],
    )
    draft = drafted(board(3, groups=["Staff"]), called(*people, unopposed="yes_no"))
    assert [(question.options, question.groups) for question in draft.questions] == 2 * [(["Yes", "No"], ["Staff"])]
    assert (draft.nominees, draft.questions[0].about[0].text, draft.unopposed) == (["Ada", "Bo"], "Hello.", UNSET)
    assert drafted(board(3), called()).vacancies == [Vacancy("Board", 3)]


def test_a_limit_counts_those_who_sit_and_makes_a_contest_of_few_candidates():
    people = called(nominee("Ada", Employer="Acme"), nominee("Bo", Employer="acme"), nominee("Cy", Employer="Brix"))
    draft = drafted(board(4, Detail("Employer", 2, ["ACME"])), people)
    assert draft.questions[0].rules["limits"] == [{"name": "Employer: Acme", "candidates": ["Ada", "Bo"], "at_most": 1}]
    assert (draft.questions[0].seats, draft.vacancies) == (3, [Vacancy("Board", 1)])


def test_nominees_without_an_employer_share_no_limit():
    people = called(nominee("Ada"), nominee("Bo", Employer=""), nominee("Cy", Employer="Acme"), nominee("Di"))
    assert decided(drafted(board(3, Detail("Employer", 1)), people), Ada=9, Bo=8, Cy=5, Di=1)[0] == ["Ada", "Bo", "Cy"]


def test_a_reserved_seat_that_nobody_claims_stays_open_unless_it_is_released():
    people, student = called(*map(nominee, ("Ada", "Bo", "Cy"))), Detail("Student", at_least=1)
    winners, decision = decided(drafted(board(3, student), people), Ada=9, Bo=8, Cy=5)
    assert winners == ["Ada", "Bo"] and [(own.reason, own.detail) for own in decision.unfilled] == [
        ("reserved", "Student")
    ]
    winners, decision = decided(drafted(board(3, replace(student, unfilled="release")), people), Ada=9, Bo=8, Cy=5)
    assert (winners, decision.released) == (["Ada", "Bo", "Cy"], ["Student"])


def test_a_nominee_counts_for_two_reserved_seats():
    people = (
        nominee("Ada", Woman="yes", Young="yes"),
        nominee("Bo"),
        nominee("Cy", Young="yes"),
        nominee("Di", Woman="yes"),
    )
    draft = drafted(board(3, Detail("Woman", at_least=1), Detail("Young", at_least=1)), called(*people))
    assert decided(draft, Ada=9, Bo=1, Cy=7, Di=6)[0] == ["Ada", "Cy", "Di"]


def test_order_floor_candidates_and_rules_outlast_a_time_without_a_contest():
    people = called(*map(nominee, ("Ada", "Bo", "Cy")))
    rules = {"seats": 2, "terms": ["long", "short"], "none_of_these": 4, "ties": "open"}
    rules["limits"] = [{"name": "Acme", "candidates": ["Ada", "Bo"], "at_most": 1}]
    chosen = Question("Who?", "schulze", ["Cy", "Ada", "Bo", "Flo", "Nobody"], 5, rules)
    draft = saved(drafted(board(2), people), people, questions=[chosen])
    assert draft.questions == [chosen] and b'Ada"' not in encode_draft(draft).replace(b"id of Ada", b"")
    assert with_contests(draft, draft.contests, called()).unopposed == [Unopposed("Board (long)", ["Flo"])]
    [ordered] = with_contests(draft, draft.contests, called(nominee("Bo"))).questions
    assert ordered.options == ["Bo", "Flo", "Nobody"]


@pytest.mark.parametrize(
    ("contests", "message"),
    [
        ([board(1), board(1)], "used twice"),
        (
            [replace(board(2), rules={"limits": [{"name": "A", "candidates": ["Ada"], "at_most": 1}]})],
            "not a candidate",
        ),
        ([board(1, candidates=[DraftCandidate(id="x", nominated=True)])], "has no nomination"),
        ([board(1, method="dice")], "is not one of"),
        ([board(1, Detail("Student", at_least=2))], "reserves more"),
        (
            [DraftContest("Chair", candidates=[DraftCandidate("Ada"), DraftCandidate("Bo")], unopposed=True)],
            "not unopposed",
        ),
    ],
)
def test_wrong_contests_are_refused_with_the_reason(contests, message):
    with pytest.raises(DefinitionError, match=message):
        saved(EMPTY, called(), contests=contests)


def test_two_members_with_one_name_are_two_people():
    twins = {"n0": [nominee("Ada"), nominee("Bo")], "n1": [nominee("Ada")._replace(person="another"), nominee("Cy")]}
    offices = [board(1), replace(board(1), id="n1", text="Chair")]
    draft = saved(EMPTY, called()._replace(nominees=twins), contests=offices, one_office=True)
    counts = [decisions.contest(question, [((0,), 2), ((1,), 1)]) for question in draft.questions]
    assert list(map(decisions.holders, decide_election(counts, (), draft.one_office))) == ["Ada", "Ada"]


def test_a_further_round_and_a_withdrawal_follow_a_moved_and_respelled_question():
    chair, fee = Question("Chair", "irv", ["Muller", "Bo", "Cy"], 2), Question("Fee", "motion", ["Yes", "No"], 1)
    held = replace(EMPTY, questions=[chair, fee], continues=[2, 3])
    change = DraftChange(
        questions=[replace(fee, text="Dues"), replace(chair, text="Who?", options=["Bo", "Cy", "Müller"])]
    )
    draft = amended(held, change)
    assert (draft.continues, draft.respelled) == ([3, 2], [{}, {"Müller": "Muller"}])
    sources = BallotSources(ID, None, CallText([], "elected"), {ID: StoredDraft(held)}, [], 0)
    assert new_draft(Original(ID, held, sources, {0: {0}}), "correction", change).questions[1].options == ["Bo", "Cy"]


# -- rewording


def random_draft(rng):
    while True:
        with suppress(DefinitionError):  # Many random rules have no effect.
            return attempted_draft(rng)


def attempted_draft(rng):
    """Some contests are typed and some nominated, and the same people stand in several."""
    contests, nominees = [], {}
    for number in range(rng.randint(1, 3)):
        question = decisions.random_contest(rng, rng.choice(sorted(METHODS)), f"Office {number}").question
        contests.append(contest := replace(contest_of(question), id=f"c{number}"))
        if question.method != "motion" and not contest.has_lists and rng.random() < 0.6:
            people = filter(contest.is_person, contest.candidates)
            nominees[contest.id] = [
                nominee(own.name, firm=rng.choice(["", "x", "y"]))._replace(id=own.id) for own in people
            ]
            details = (
                [Detail("Employer", 1, id="firm")] if question.seats > 1 and "limits" not in question.rules else []
            )
            contests[-1] = replace(contest, nominations=NominationTerms(details=details))
    nominations = Nominations(nominees, "yes_no")
    return amended(EMPTY, DraftChange(contests=contests, one_office=rng.random() < 0.7), nominations), nominations


def reworded(draft, nominations, rng):
    """Every text changes, and one person's names differ. They keep their order, which a lot would depend on."""

    def respelled(text):
        return f"{text}ü{rng.randrange(10**6)}"

    def relabelled(contest):
        details = [replace(detail, label=respelled(detail.label)) for detail in contest.terms.details]
        terms = contest.nominations and replace(contest.terms, title=respelled(contest.title), details=details)
        candidates = [replace(candidate, name=respelled(candidate.name)) for candidate in contest.candidates]
        return replace(contest, candidates=candidates, nominations=terms)

    questions = [replace(question, text=respelled("Who")) for question in draft.questions]
    draft = amended(
        draft, DraftChange(questions=questions, question_ids=rng.choice([UNSET, draft.question_ids])), nominations
    )
    nominees = {
        key: [own._replace(name=respelled(own.name)) for own in people] for key, people in nominations.nominees.items()
    }
    change = DraftChange(contests=list(map(relabelled, draft.contests)), language=rng.choice(["de", "ar", "zh"]))
    return amended(draft, change, nominations._replace(nominees=nominees))


def rules_and_winners(draft, seed):
    """By ids, and without any label."""
    counts = [decisions.random_vote(random.Random(seed), question) for question in draft.questions]
    outcomes = decide_election(counts, (), draft.one_office or False)
    for question, ids, decision in zip(draft.questions, draft.question_ids, outcomes, strict=True):
        rules = contest_of(question, ids.candidates).rules
        rules["limits"] = [limit | {"name": ""} for limit in rules.get("limits", ())]
        winners = [ids.candidates[question.options.index(seat.name)] for seat in decision.seats]
        yield ids, question.method, question.max_choices, rules, decision.verdict, winners


@pytest.mark.parametrize("seed", range(150))
def test_rewording_respelling_and_translating_change_no_rule_and_no_winner(seed):
    draft, nominations = random_draft(rng := random.Random(seed))
    assert list(rules_and_winners(reworded(draft, nominations, rng), seed)) == list(rules_and_winners(draft, seed))


@pytest.mark.parametrize("method", ["cumulative", "closed_list", "open_list"])
@pytest.mark.parametrize("seed", range(60))
def test_corrections_copies_and_files_keep_seats_votes_and_the_order_of_lists(method, seed):
    rng = random.Random(seed)
    question = decisions.random_contest(rng, method, has_seat_rules=False).question
    rules = {rule: value for rule, value in question.rules.items() if rule != "replacement"}
    question = replace(question, rules={"ties": "lot"} | rules)
    as_questions = amended(EMPTY, DraftChange(questions=[question]))
    original = rng.choice([as_questions, with_contests(EMPTY, [replace(contest_of(question), id="c1")])])
    withdrawn = {option for option in range(len(question.options)) if rng.random() < 0.3}
    names = [name for option, name in enumerate(question.options) if option not in withdrawn]
    lists = [
        entry | {"candidates": members}
        for entry in question.rules.get("lists", ())
        if (members := [name for name in entry["candidates"] if name in names])
    ]
    sources = BallotSources(ID, None, CallText([], "elected"), {ID: StoredDraft(original)}, [], 0)
    source = Original(ID, original, sources, {0: withdrawn})
    drafts = [new_draft(source, "correction", change) for change in (None, DraftChange(questions=[question]))]
    drafts += [copy := new_draft(source, "copy"), draft_of(body_of(copy))]
    for draft in drafts:
        if not names:
            assert not draft.questions and bool(draft.vacancies) != traits_of(method).has_lists
            continue
        if draft.nominees:
            assert draft.nominees == names and len(names) <= question.seats == draft.contests[0].seats
            continue
        [asked] = decode_draft(encode_draft(draft)).questions
        assert (asked.options, asked.max_choices) == (names, question.max_choices)
        assert (draft.contests[0].seats, asked.rules.get("lists", [])) == (question.seats, lists)
        assert not lists or (asked.rules, draft.vacancies) == (question.rules | {"lists": lists}, UNSET)


# -- the leader


@fails_without(checks._require_derived, never("differs"))
def test_the_leader_opens_only_the_ballot_that_it_derives_itself():
    people = list(map(nominee, ("Ada", "Bo", "Cy")))
    whole, partial = drafted(board(1), called(*people)), drafted(board(1), called(*people[:2]))
    assert refusal(opening(encode_ballot(whole, 1)), sources_of(whole, *people)) == ""
    assert refusal(opening(encode_ballot(partial, 1)), sources_of(whole, *people)) == "DraftChanged"


def test_the_leader_keeps_the_terms_under_which_nominees_consented():
    sources = sources_of(drafted(board(1), called()))
    for rule, refused in (("elected", ""), ("yes_no", "BadDefinition")):
        assert (
            refusal(replace(Called().call(), text=replace(sources.text, unopposed=rule).encode()), sources) == refused
        )


def test_the_leaders_check_ends_with_any_change_of_the_nominations():
    call = Called()
    drafts = {call.life.election: StoredDraft(EMPTY, call.log.row("elections", call.life.election)["draft_changes"])}
    sources = dataclasses.replace(sources_of(EMPTY), host=call.life.election, call=call.call_row, drafts=drafts)
    assert checks.are_current(call.log.state, sources)
    assert call.do(ADA, "consent", ADA) == "" and not checks.are_current(call.log.state, sources)


# -- drafts of version 0.4


def test_a_stored_copy_that_kept_a_withdrawn_nominee_does_not_open():
    stale = replace(
        EMPTY, questions=[Question("Who?", "irv", ["Ada", "Bo"], 2)], unopposed=[Unopposed("Board", ["Bo"])]
    )
    sources = sources_of(
        stale, nominee("Ada")._replace(is_accepted=False), nominee("Bo"), position=OpenPosition("Board")
    )
    assert refusal(opening(encode_draft(stale)), sources) == "NominationsPending"
    assert (sources.derived(ID).questions, sources.derived(ID).unopposed) == ([], stale.unopposed)


def test_a_stored_copy_keeps_its_place_its_rules_and_a_respelled_nominee_in_his_limit():
    def questions(name):
        rules = {
            "seats": 2,
            "none_of_these": 3,
            "limits": [{"name": "Acme", "candidates": ["Ada", name], "at_most": 1}],
        }
        return [
            Question("Board", "schulze", ["Ada", "Bo", name, "Nobody"], 4, rules),
            Question("Fee?", "motion", ["Y", "N"], 1),
        ]

    people = map(nominee, ("Ada", "Bo", "Müller"))
    sources = sources_of(replace(EMPTY, questions=questions("Muller")), *people, position=OpenPosition("Board", 2))
    sources = dataclasses.replace(sources, call=replace(sources.call, is_on_ballot=False))  # As after any correction.
    assert sources.derived(ID).questions == questions("Müller")


def test_a_stored_yes_no_question_is_recognised_under_another_title_and_language():
    stored = without_contests(
        drafted(replace(board(1), rules={"quorum": 3}), called(nominee("Ada"), unopposed="yes_no"))
    )
    sources = sources_of(
        replace(stored, language="de"), nominee("Ada"), unopposed="yes_no", position=OpenPosition("Rat")
    )
    [question] = sources.derived(ID).questions
    assert (question.text[:8], question.options, question.rules) == ("Rat: Ada", ["Ja", "Nein"], {"quorum": 3})


def test_limits_follow_from_the_details_of_listed_candidates():
    employers = {"Ada": "Acme", "Bo": "ACME", "Cy": "Zeta"}
    listed = [DraftCandidate(name, details={"e": employer}) for name, employer in employers.items()]
    council = DraftContest("Council", candidates=listed, rules={"seats": 2}, details=[Detail("Employer", 1, id="e")])
    draft = amended(EMPTY, DraftChange(contests=[council]))
    assert draft.questions[0].rules["limits"] == [{"name": "Employer: Acme", "candidates": ["Ada", "Bo"], "at_most": 1}]
    with pytest.raises(DefinitionError, match="not unopposed"):
        amended(EMPTY, DraftChange(contests=[replace(council, candidates=listed[:2], unopposed=True)]))
    with pytest.raises(DefinitionError, match="go into nominations"):
        amended(EMPTY, DraftChange(contests=[replace(council, nominations=NominationTerms())]))
