"""Elections by lists and with cumulative votes, for tests: written by hand, or drawn at random."""

from contextlib import suppress

from ballot.voting.counting.apportionment import FORMULAS
from ballot.voting.counting.cumulative import per_candidate
from ballot.voting.counting.party_lists import markable
from ballot.voting.counting.traits import methods_with
from ballot.voting.definitions.definition import check_questions
from ballot.voting.definitions.question import DefinitionError, Question

LIST_METHODS = methods_with(lambda traits: traits.has_lists)


def list_question(method, lists, max_choices=1, text="?", **rules):
    """list_question("closed_list", "BA C", seats=2): people are letters, and the lists are "list BA" and "list C"."""
    entries = [{"name": f"list {people}", "candidates": list(people)} for people in lists.split()]
    options = sorted(lists.replace(" ", ""))
    return Question(
        text, method, options, max_choices, {"formula": "dhondt", "exhausted": "vacant", **rules} | {"lists": entries}
    )


def long_lists(method, max_choices=1, text="?", **rules):
    """Returns a question with 1,000 people on 20 lists. The last is Zoë Østby on "List 19"."""
    people = [*(f"Person {number}" for number in range(999)), "Zoë Østby"]
    lists = [{"name": f"List {number}", "candidates": people[50 * number :][:50]} for number in range(20)]
    rules = {"formula": "dhondt", "exhausted": "vacant", "lists": lists} | rules
    return Question(text, method, people, max_choices, rules)


def random_list_question(rng, method, text="?", names=None):
    """Returns a valid question with short lists, so that they often run out."""
    while True:
        people = list(names or "ABCDEFGH"[: rng.randint(1, 8)])
        options = list(people)
        rng.shuffle(people)
        count = rng.randint(1, min(4, len(people)))
        lists = [{"name": f"List {number + 1}", "candidates": people[number::count]} for number in range(count)]
        votes = rng.choice((1, 1, 2, 3)) if method == "open_list" else 1
        chances = {
            "seats": (0.9, rng.randint(1, 7)),
            "threshold": (0.3, rng.choice(("1/5", ">=1/4", ">1/4", ">1/2"))),
            "larger_first": (0.3, True),
            "ties": (0.7, rng.choice(("lot", "decide", "decide"))),
            "quorum": (0.08, 4),
            "per_candidate": (0.3 * (method == "open_list"), rng.randint(1, votes)),
            "list_votes": (0.5 * (method == "open_list"), True),
        }
        rules = {"lists": lists, "formula": rng.choice(FORMULAS), "exhausted": rng.choice(("vacant", "pass_on"))}
        rules |= {rule: value for rule, (chance, value) in chances.items() if rng.random() < chance}
        question = Question(text, method, options, votes, rules)
        with suppress(DefinitionError):
            check_questions([question])
            return question


def random_marks(rng, question):
    """Returns a valid answer that is not blank, for any of the three methods."""
    marks = [mark for mark in markable(question) for _ in range(per_candidate(question))]
    return tuple(sorted(rng.sample(marks, rng.randint(1, min(question.max_choices, len(marks))))))
