"""Definitions, choices and names."""

from collections.abc import Callable, Iterator
from typing import Any

import msgspec

from ballot.voting.choice import InvalidChoice, decode_choice
from ballot.voting.counting import METHODS
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import DefinitionError, decode_definition, election_id
from ballot.voting.definitions.question import Question
from ballot.voting.write_in import normal_form
from tests.support.counts import GRADES
from tests.support.party_lists import LIST_METHODS
from tests.support.vectors.codes import ORGANISER
from tests.support.vectors.fixed import accepts
from tests.world.election import election_log

Change = Callable[[dict[str, Any]], Any]


def changes() -> Iterator[tuple[str, Change]]:
    """Ways in which a definition may be spoilt, and some in which it may differ and stay good."""
    yield "as it is", lambda one: None
    yield "closes by itself", lambda one: one.update(closes_us=one["opens_us"] + 1)
    yield "closes as it opens", lambda one: one.update(closes_us=one["opens_us"])
    yield "more padding", lambda one: one.update(pad_len=65537)
    yield "too much padding", lambda one: one.update(pad_len=65538)
    yield "too little padding", lambda one: one.update(pad_len=one["pad_len"] - 64)
    yield "claims end", lambda one: one.update(claims_s=86_400)
    yield "claims end at once", lambda one: one.update(claims_s=0)
    yield "claims end after more than a year", lambda one: one.update(claims_s=366 * 86_400 + 1)
    yield "epochs", lambda one: one.update(epochs={"interval_us": 600_000_000, "ballots": 20})
    yield "epochs too short", lambda one: one.update(epochs={"interval_us": 599_999_999, "ballots": 20})
    yield "epochs too small", lambda one: one.update(epochs={"interval_us": 600_000_000, "ballots": 19})
    yield "epochs without ballots", lambda one: one.update(epochs={"interval_us": 600_000_000})
    yield (
        "words for people",
        lambda one: one.update(description="A\n\nB", organised_by="The club", contact="a@b.example"),
    )
    yield "a description that is empty", lambda one: one.update(description="")
    yield "a description that ends in a line break", lambda one: one.update(description="A\n")
    yield "a description with a tab", lambda one: one.update(description="A\tB")
    yield "a description too long", lambda one: one.update(description="x" * 5001)
    yield "a contact on two lines", lambda one: one.update(contact="A\nB")
    yield "late voters", lambda one: one.update(late_voters=True)
    yield "late voters said not to be", lambda one: one.update(late_voters=False)
    yield "another version", lambda one: one.update(version=2)
    yield "no version", lambda one: one.pop("version")
    yield "a field too many", lambda one: one.update(note="x")
    yield "a number for a text", lambda one: one.update(title=1)
    yield "a truth value for a number", lambda one: one.update(k=True)
    yield "no title", lambda one: one.update(title="")
    yield "a title of 200 letters", lambda one: one.update(title="é" * 200)
    yield "a title of 201 letters", lambda one: one.update(title="\U0001f600" * 201)
    yield "a title that ends in a space", lambda one: one.update(title="City election ")
    yield "a title that ends in an ideographic space", lambda one: one.update(title="City\u3000")
    yield "a title with a zero-width no-break space at its end", lambda one: one.update(title="City\ufeff")
    yield "a title with a line break", lambda one: one.update(title="City\nelection")
    yield "no trustee", lambda one: one.update(trustees=[])
    yield "k above n", lambda one: one.update(k=2)
    yield "k is zero", lambda one: one.update(k=0)
    yield "a modulus in capitals", lambda one: one["trustees"][0].update(n=one["trustees"][0]["n"].upper())
    yield "a modulus too short", lambda one: one["trustees"][0].update(n=one["trustees"][0]["n"][2:])
    yield "one key twice", lambda one: one["trustees"][0].update(n=one["registrars"][0]["n"])
    yield "no registrar", lambda one: one.update(registrars=[])
    yield "a weight of zero", lambda one: one["registrars"][0].update(weight=0)
    yield "a weight of 2^32", lambda one: one["registrars"][0].update(weight=2**32)
    yield "a weight of 2^32 - 1", lambda one: one["registrars"][0].update(weight=2**32 - 1)
    yield "weights too large to count", lambda one: one.update(roll=one["roll"] | {"size": 2**47})
    yield "a roll root too short", lambda one: one.update(roll=one["roll"] | {"root": "00"})
    yield "no question", lambda one: one.update(questions=[])
    yield "too many options together", lambda one: one.update(questions=[_wide(200) for _ in range(6)], pad_len=8192)
    yield from ((f"question: {name}", _asked(change)) for name, change in question_changes())


def _about(question: dict[str, Any], text: str = "", link: str = "") -> list[dict[str, str]]:
    return [{"text": text, "link": link} for _ in question["options"]]


def question_changes() -> Iterator[tuple[str, Change]]:
    yield "said of the options", lambda one: one.update(about=_about(one, text="A\nB", link="https://a.example/?b=c#d"))
    yield "a link that runs", lambda one: one.update(about=_about(one, link="javascript:alert(1)"))
    yield "a link with a space", lambda one: one.update(about=_about(one, link="https://a.example/ b"))
    yield "a link with a line break", lambda one: one.update(about=_about(one, link="https://a.example/\nb"))
    yield "said of an option that is not there", lambda one: one.update(about=_about(one) + _about(one))
    yield "nothing said of the options, but written", lambda one: one.update(about=[])
    yield "said without a link's field", lambda one: one.update(about=[{"text": "x"} for _ in one["options"]])
    yield "no such method", lambda one: one.update(method="coombs")
    yield "a method that is a property of every object", lambda one: one.update(method="toString")
    yield "no option", lambda one: one.update(options=[])
    yield "one option twice", lambda one: one.update(options=["Ada", "Bo", "Ada"])
    yield "one option twice in two spellings", lambda one: one.update(options=["Zo\u00eb", "Zoe\u0308", "Ada"])
    yield "more choices than lines", lambda one: one.update(max_choices=4)
    yield "no choices", lambda one: one.update(max_choices=0)
    yield "an unknown rule", lambda one: one.update(rules={"seats": 1})
    yield "a rule out of range", lambda one: one.update(rules={"max_skipped_ranks": 4})
    yield "a number for a truth value", lambda one: one.update(rules={"overvote_skips": 1})
    yield "a truth value for a number", lambda one: one.update(rules={"max_skipped_ranks": True})
    yield (
        "all rules",
        lambda one: one.update(
            rules={"max_skipped_ranks": 1, "overvote_skips": True, "repeat_exhausts": True, "batch_elimination": True}
        ),
    )
    yield "an empty field that is written", lambda one: one.update(write_ins=0)
    yield "grades where there are none", lambda one: one.update(grades=["good", "bad"])
    yield "names written in", lambda one: one.update(write_ins=2, declared=["Dee"])
    yield "more lines than choices", lambda one: one.update(write_ins=4)
    yield "names declared but none written in", lambda one: one.update(declared=["Dee"])
    yield "names that could not be told apart", lambda one: one.update(write_ins=1, declared=["ADA"])
    yield "names that fold alike", lambda one: one.update(write_ins=1, declared=["Straße", "STRASSE"])
    yield "a character newer than Unicode 3.2", lambda one: one.update(write_ins=1, declared=["\U0001f600"])
    yield "majority judgement without grades", lambda one: one.update(method="majority_judgement")
    yield "majority judgement", lambda one: one.update(method="majority_judgement", grades=GRADES)
    yield "score", lambda one: one.update(method="score", rules={"max_score": 100, "seats": 3})
    yield "score beyond 100", lambda one: one.update(method="score", rules={"max_score": 101})
    yield "schulze", lambda one: one.update(method="schulze")
    yield "stv", lambda one: one.update(method="stv", rules={"seats": 2})
    yield "more seats than options", lambda one: one.update(method="stv", rules={"seats": 4})
    yield "plurality with two marks", lambda one: one.update(method="plurality", max_choices=2)


def _ways() -> Iterator[tuple[str, Change]]:
    keyed = {"organiser_key": ORGANISER.public.hex(), "closes_us": 2**52}
    yield "an organiser's key", lambda one: one.update(keyed, closes_us=0)
    yield "an organiser's key of small order", lambda one: one.update(organiser_key="00" * 32)
    yield "the way code", lambda one: one.update(keyed, way="code")
    yield "the way both", lambda one: one.update(keyed, way="both")
    yield "the way mail, but written", lambda one: one.update(keyed, way="mail")
    yield "the way code without a key", lambda one: one.update(way="code", closes_us=2**52)
    yield "the way code without a closing time", lambda one: one.update(keyed, way="code", closes_us=0)


def _asked(change: Change) -> Change:
    return lambda one: (change(one["questions"][0]), one.update(pad_len=640))


def _wide(options: int) -> dict[str, Any]:
    names = [f"option {number}" for number in range(options)]
    return {"text": "?", "method": "approval", "options": names, "max_choices": 1, "rules": {}}


def definitions() -> dict[str, Any]:
    cases = []
    for name, change in (*changes(), *_ways()):
        value = document.decode(election_log().document)
        change(value)
        cases.append(_definition(name, document.encode(value)))
    cases.append(_definition("a space", election_log().document.replace(b":", b": ", 1)))
    return {"about": "an election definition; where it is valid, `eid` is the election's id", "cases": cases}


def _definition(name: str, data: bytes) -> dict[str, Any]:
    valid = accepts(DefinitionError, decode_definition, data)
    eid = {"eid": election_id(data)} if valid else {}
    return {"name": name, "definition": data.decode(), **eid, "valid": valid}


OPTIONS = ["Ada", "Bo", "Cy"]
LISTS = [{"name": "Harbour", "candidates": ["Bo", "Ada"]}, {"name": "Meadow", "candidates": ["Cy"]}]
LIST_RULES = {"lists": LISTS, "formula": "dhondt", "exhausted": "vacant"}
QUESTIONS = {
    "plurality": Question("?", "plurality", OPTIONS, 1),
    "approval": Question("?", "approval", OPTIONS, 2),
    "irv": Question("?", "irv", OPTIONS, 3),
    "stv": Question("?", "stv", OPTIONS, 2, write_ins=1),
    "schulze": Question("?", "schulze", OPTIONS, 3),
    "majority_judgement": Question("?", "majority_judgement", OPTIONS, 3, {}, GRADES),
    "score": Question("?", "score", OPTIONS, 3),
    "borda": Question("?", "borda", OPTIONS, 2),
    "meek": Question("?", "meek", OPTIONS, 2, write_ins=1),
    "star": Question("?", "star", OPTIONS, 3),
    "motion": Question("?", "motion", ["Yes", "No", "Abstain"], 1),
    "cumulative": Question("?", "cumulative", OPTIONS, 4, {"per_candidate": 2}),
    "closed_list": Question("?", "closed_list", OPTIONS, 1, LIST_RULES),
    "open_list": Question("?", "open_list", OPTIONS, 1, LIST_RULES | {"list_votes": True}),
}
ANSWERS: list[list[Any]] = [
    *([], [0], [2, 0], [0, 1, 2], [-1, -1, -1], [-1], [-2], [3], [0, 0], [1, 1, 3], [4, 1, 1], [0, 3, -1], [0, 10, 5]),
    *([0, 11, 5], [1, 2], ["jane doe"], ["jane doe", 1], ["jane", "joe"], ["x" * 64], ["x" * 65], [""], ["é" * 33]),
    *(["a\tb"], ["a\u0085b"], ["Ada", 0], ['"' * 32], ['"' * 33]),
]


def choices() -> dict[str, Any]:
    given = [(method, document.encode({"answers": [answer]})) for method in METHODS for answer in ANSWERS]
    other = [b"", b"{}", b'{"answers":[]}', b'{"answers":[[0],[0]]}', b'{"answers":[[true]]}', b'{"answers":[0]}']
    heaped = [[4], [5], [3, 4], [0, 0, 0], [0, 0, 2, 2], [0, 2, 0], [0, 0, 1, 1, 2]]
    given += [
        (method, document.encode({"answers": [answer]}))
        for method in ("cumulative", *LIST_METHODS)
        for answer in heaped
    ]
    cases = [
        {"method": method, "choice": data, "valid": accepts(InvalidChoice, decode_choice, [QUESTIONS[method]], data)}
        for method, data in [*given, *(("irv", data) for data in other)]
    ]
    asked = {method: document.decode(document.encode(msgspec.to_builtins(one))) for method, one in QUESTIONS.items()}
    about = "whether a plaintext is a valid choice for the one question of `method`"
    return {"about": about, "questions": asked, "cases": cases}


NAMES = [
    *("Jane  DOE", " Zoe\u0308 ", "Stra\u00dfe", "\u0130stanbul", "I\u0131i", "\u1e9e", "\ufb01sh"),
    "\u03a3\u03c2\u03c3",
    *("\u01c5", "\u1f80", "\u0345", "\u212a", "\u13a0", "\u10a0", "\u10d0", "\u2160", "\uff21", "a\u00a0b", "\u00b5"),
    *("\u0149", "\u1e96", "\u0390", "\u1fb7", "\u0587", "tab\tand\nline", "\u3000", "\u0958"),
]


def names() -> dict[str, Any]:
    cases = [{"name": name, "normal_form": normal_form(name), "valid": True} for name in NAMES]
    return {"about": "`normal_form` is what a written `name` is compared by", "cases": cases}
