"""Who is the same person, and what a list changes on a roll: the command and the page find the same."""

import itertools
import json
import random
from typing import Any

import pytest

from ballot.lists.comparison import DETAILS, RollEntry, compare
from ballot.lists.likeness import Lookalikes, contained_keys, name_key, stored_keys, wanted_keys
from ballot.lists.members import RollMember
from ballot.lists.roll import read_roll
from ballot.voting.identity import Identity, IdentityIndex, is_same
from tests.support import node

# A person is "number|name|address|weight". On the roll, " was " comes before what a correction replaced.
CASES = {
    "last year's copy": (
        ["1|Ada|a@x", "2|Bo|b@x", "3|Cy|c@x"],
        ["1|ADA|a@x", "2|Bo|bo@y", "4|Di|d@x"],
        ["new 4|Di|d@x", "changed 2|Bo|b@x email", "gone 3|Cy|c@x"],
    ),
    "another address, without numbers": (["|Ada|a@x"], ["|Ada|a@y"], ["guess |Ada|a@x email"]),
    "two namesakes are not guessed at": (
        ["|Ada|a@x", "|Ada|b@x"],
        ["|Ada|c@x"],
        ["new |Ada|c@x", "gone |Ada|a@x", "gone |Ada|b@x", "doubt |Ada|a@x"],
    ),
    "a namesake with another number": (
        ["1|Ada|a@x"],
        ["2|Ada|b@x"],
        ["new 2|Ada|b@x", "gone 1|Ada|a@x"],
    ),
    "a free number goes to a newcomer": (
        ["3|Paul Pine|p@x", "4|Eva Lund|", "5|Ada Berg|b@x"],
        ["3|Rita Rowan|r@x", "4|Per Lund|", "5|Joon Berg|b@x"],
        [
            *("new 3|Rita Rowan|r@x", "new 4|Per Lund|", "new 5|Joon Berg|b@x"),
            *("gone 3|Paul Pine|p@x", "gone 4|Eva Lund|", "gone 5|Ada Berg|b@x"),
            *("doubt 3|Paul Pine|p@x", "doubt 4|Eva Lund|", "doubt 5|Ada Berg|b@x"),
        ],
    ),
    "a number and something of the name": (
        ["1|Ada Berg|a@x", "2|Cathrin Hahn|c@x", "3||e@x", "4|Eva Lund|l@x"],
        ["1|Ada Lind|a@y", "2|Kathrin Hahn|c@x", "3||e@y", "4|Lund, E.|l@y"],
        [
            *("guess 1|Ada Berg|a@x name,email", "guess 2|Cathrin Hahn|c@x name", "guess 3||e@x email"),
            "changed 4|Eva Lund|l@x name,email",
        ],
    ),
    "no guess takes the vote of a newcomer": (
        ["1|Ada Berg|a@x voted"],
        ["1|Ada Lind|a@y"],
        ["new 1|Ada Lind|a@y", "gone 1|Ada Berg|a@x", "doubt 1|Ada Berg|a@x"],
    ),
    "numbers that have shifted": (
        ["2|Cora Cedar|", "3|Cora Deal|d@x", "4|Eli Elm|e@x"],
        ["2|Ben Birch|", "3|Cora Cedar|", "4|Cora Deal|d@y", "5|Eli Fir|e@x"],
        [
            *("new 2|Ben Birch|", "guess 2|Cora Cedar| number"),
            *("guess 3|Cora Deal|d@x number,email", "guess 4|Eli Elm|e@x number,name"),
        ],
    ),
    "numbers that have shifted, without names": (
        ["2||c@x"],
        ["2||b@x", "3||c@x"],
        ["new 2||b@x", "guess 2||c@x number", "doubt 2||c@x"],
    ),
    "namesakes who swap their numbers": (
        ["1|Ada|a@x", "2|Ada|b@x"],
        ["1|Ada|b@x", "2|Ada|a@x"],
        ["guess 2|Ada|b@x number", "guess 1|Ada|a@x number"],
    ),
    "somebody who has voted comes back under another number": (
        ["1|Ada Berg| voted"],
        ["101|Ada Berg|"],
        ["new 101|Ada Berg|", "gone 1|Ada Berg|", "doubt 1|Ada Berg|"],
    ),
    "a list once changed one person into another": (
        ["3|Rita Rowan|r@x was 3|Paul Pine|p@x by a list"],
        ["3|Paul Pine|p@x"],
        ["new 3|Paul Pine|p@x", "gone 3|Rita Rowan|r@x", "doubt 3|Rita Rowan|r@x"],
    ),
    "the same by hand": (["3|Rita Rowan| was 3|Paul Pine|"], ["3|Paul Pine|"], ["outdated 3|Rita Rowan|"]),
    "another number alone": (["1|Ada|a@x"], ["2|Ada|a@x"], ["guess 1|Ada|a@x number"]),
    **{
        f"{before} becomes {after}": ([f"|{before}|a@x"], [f"|{after}|a@x"], [f"guess |{before}|a@x name"])
        for before, after in (
            ("Ada Berg", "Ada Lind"),
            ("Berg, Ada", "Lind, Ada"),
            ("Ada Berg", "Lind, Ada"),
            ("Eva Lund", "Lund, Eva"),
            ("Eva Lund", "LUND Eva"),
            ("Eva Lund", "Lund, E."),
            ("Max Roth", "Dr. Max Roth"),
            ("Hofrat Max Roth", "Roth, Max"),
            ("Anne-Marie Lund", "Lund, Annemarie"),
            ("张 伟", "张伟"),
            ("Jose Nunez", "José Núñez"),
            ("Jörg Müller", "Mueller Joerg"),
            ("Łukasz O'Neil", "ONeil, Lukasz"),
        )
    },
    **{
        f"{after} takes the place of {before}": (
            [f"|{before}|a@x"],
            [f"|{after}|a@x"],
            [f"new |{after}|a@x", f"gone |{before}|a@x", f"doubt |{before}|a@x"],
        )
        for before, after in (
            ("Ada Berg", "Joon Berg"),
            ("Lund, Eva", "Lund, Per"),
            ("LUND Eva", "LUND Per"),
            ("Dr. Eva Lund", "Dr. Per Lund"),
            ("Mr Berg", "Mrs Berg"),
        )
    },
    "another order and another address": (["|Eva Lund|a@x"], ["|Lund, Eva|b@x"], ["guess |Eva Lund|a@x name,email"]),
    "another order, without addresses": (["|Eva Lund|"], ["|Lund, Eva|"], ["guess |Eva Lund| name"]),
    "a middle name and another address": (
        ["|Eva Lund|a@x"],
        ["|Eva Maria Lund|b@x"],
        ["new |Eva Maria Lund|b@x", "gone |Eva Lund|a@x", "doubt |Eva Lund|a@x"],
    ),
    **{
        f"{after} at a new address may be {before}": (
            [f"|{before}|a@x voted"],
            [f"|{before}|a@x", f"|{after}|b@x"],
            [f"new |{after}|b@x", f"doubt |{before}|a@x"],
        )
        for before, after in (
            ("Eva Lund", "Lund, E."),
            ("E. M. Lund", "Eva Maria Lund"),
            ("Jan van der Berg", "Berg, Jan"),
            ("Ian Mc Donald", "McDonald, Ian"),
        )
    },
    "a relative of somebody who has voted": (
        ["|Eva Lund|a@x voted"],
        ["||a@x", "|Erik Lund|b@x"],
        ["new |Erik Lund|b@x"],
    ),
    "a title and a partner": (
        ["|Paul Roth|a@x"],
        ["|Dr. Paul Roth|a@x", "|Paula Roth|a@x"],
        ["new |Paula Roth|a@x", "guess |Paul Roth|a@x name"],
    ),
    "the partner of somebody who has voted": (
        ["|Max Roth|a@x voted"],
        ["|Max Roth|a@x", "|Ina Roth|a@x"],
        ["new |Ina Roth|a@x", "doubt |Max Roth|a@x"],
    ),
    "the namesake of somebody who has voted": (
        ["1|Max Roth|a@x voted"],
        ["1|Max Roth|a@x", "|Roth, Max|b@x", "3|Max Roth|c@x"],
        ["new |Roth, Max|b@x", "new 3|Max Roth|c@x", "doubt 1|Max Roth|a@x"],
    ),
    "zeros that a spreadsheet dropped": (
        ["007|Eva Lund|e@x", "008|Max Roth|", "009|Ines Diaz|i@x", "M-010||"],
        ["7|Eva Lund|e@x", "8|Max Roth|", "9|Ines Diaz|d@x", "M-10||", "10|Uwe Ott|u@x"],
        [
            "new 10|Uwe Ott|u@x",
            "guess 007|Eva Lund|e@x number",
            "guess 008|Max Roth| number",
            "guess 009|Ines Diaz|i@x number,email",
            "guess M-010|| number",
        ],
    ),
    "a number without its zeros, and another name": (
        ["007|Eva Lund|"],
        ["7|Eva Holm|"],
        ["new 7|Eva Holm|", "gone 007|Eva Lund|", "doubt 007|Eva Lund|"],
    ),
    "a couple behind a bare address": (["||a@x"], ["|Ada|a@x", "|Joon|a@x"], ["new |Joon|a@x", "changed ||a@x name"]),
    "a corrected address": (["||new@x was ||old@x"], ["||old@x"], ["outdated ||new@x"]),
    "a corrected address, by number": (["1|Ada|new@x was 1|Ada|old@x"], ["1|Ada|old@x"], ["outdated 1|Ada|new@x"]),
    "both spellings": (["||new@x was ||old@x"], ["||old@x", "||new@x"], ["outdated ||new@x"]),
    "a list that says less": (["1|Ada|a@x|3"], ["||a@x"], []),
    "another weight": (["1|Ada|a@x|3", "2|Bo|b@x|2"], ["1|||1", "2|||2"], ["changed 1|Ada|a@x weight"]),
    "another case": (["|Jörg Strauß|", "|Ali Iş\u0131k|"], ["|JÖRG STRAUSS|", "|ALİ IŞIK|"], []),
}
SCRIPT = """
import { compare } from "./web/lists/comparison.mjs";
const label = ({ number, name, email }) => [number, name, email].join("|");
for (const [roll, members] of CASES) {
  const found = compare(roll.map((entry) => ({ ...entry, status: entry.began && "began" })), members);
  console.log(JSON.stringify([
    ...found.new.map((one) => `new ${label(one)}`),
    ...found.changed.map((one) =>
      `${one.isGuess ? "guess" : "changed"} ${label(one.entry)} ${Object.keys(one.fields)}`),
    ...found.gone.map((one) => `gone ${label(one)}`),
    ...found.outdated.map((one) => `outdated ${label(one.entry)}`),
    ...found.doubts.map(({ entry }) => `doubt ${label(entry)}`),
  ]));
}"""


def person(text: str) -> dict[str, Any]:
    number, name, email, *weight = text.split("|")
    return {"number": number, "name": name, "email": email, "weight": int(weight[0]) if weight else 1, "group": ""}


def entry(text: str) -> dict[str, Any]:
    now, *former = map(person, text.removesuffix(" voted").removesuffix(" by a list").split(" was "))
    if text.endswith(" by a list"):
        return now | {"former": [was | {"corrected": []} for was in former], "corrected": [], "began": False}
    return now | {"former": former, "began": text.endswith(" voted")}


@pytest.mark.parametrize("case", CASES)
def test_the_command_finds_what_a_list_changes(case: str) -> None:
    def label(one: RollEntry | RollMember) -> str:
        return f"{one.number}|{one.name}|{one.email}"

    roll, members, expected = CASES[case]
    entries = [
        RollEntry(**one | {"former": [Identity.of(was["number"], was["name"], was["email"]) for was in one["former"]]})
        for one in map(entry, roll)
    ]
    found = compare(entries, [RollMember(**person(line)) for line in members])
    assert expected == [
        *(f"new {label(one)}" for one in found.new),
        *(
            f"{'guess' if one.is_guess else 'changed'} {label(one.entry)} {','.join(one.fields)}"
            for one in found.changed
        ),
        *(f"gone {label(one)}" for one in found.gone),
        *(f"outdated {label(one)}" for one, _ in found.outdated),
        *(f"doubt {label(doubt.entry)}" for doubt in found.doubts),
    ]


def test_the_page_finds_the_same() -> None:
    given = [[list(map(entry, roll)), list(map(person, members))] for roll, members, _ in CASES.values()]
    assert node.evaluate(SCRIPT.replace("CASES", json.dumps(given))) == [expected for *_, expected in CASES.values()]


PEOPLE = [
    ("1", "Ada Berg", "ada@x.example"),
    ("2", "Joon Berg", "j.berg@x.example"),
    ("3", "Łucja Żak", "lz@x.example"),
]
TYPOS = [("x.example", "x"), ("@", "@@"), ("@x", "@ x"), (".example", ".example, other@x.example")]
FAULTY_SCRIPT = """
import { checkList } from "./web/lists/checking/check.mjs";
import { compare } from "./web/lists/comparison.mjs";
for (const [roll, text] of CASES) {
  const { voters, faultyTexts } = checkList(text, {}, { groups: [], needsAddresses: true });
  console.log(JSON.stringify(compare(roll, voters, false, faultyTexts).gone.map(({ id }) => id)));
}"""


def test_exactly_those_are_gone_who_are_on_no_line_whatever_faults_the_lines_have() -> None:
    dice, cases, expected = random.Random(1), [], []
    for _ in range(200):
        columns = dice.choice([(0, 1, 2), (1, 2), (0, 2), (2,)])
        known = dice.choice([columns, (0, 1, 2)])
        roll = [{"id": who[0]} | {name: who[at] * (at in known) for at, name in enumerate(DETAILS)} for who in PEOPLE]
        listed, lines = dice.sample(PEOPLE, dice.randint(1, 3)), []
        for who in (("Member no", "Name", "Email"), ("9", "Nils Ek", "nils@x.example"), *listed):
            line, fault = ";".join(who[at] for at in columns), dice.choice(["", "address", "weight"]) * (who in listed)
            line = line.replace(*dice.choice(TYPOS)) if fault == "address" else line
            lines.append(f"{line};{'many' if fault == 'weight' else dice.choice('123') if lines else 'Votes'}")
        upload = read_roll("\n".join(lines).encode())
        found = compare([RollEntry(**voter) for voter in roll], upload.members, faulty=upload.faulty)
        expected.append([who[0] for who in PEOPLE if who not in listed])
        assert [voter.id for voter in found.gone] == expected[-1], (roll, lines)
        cases.append([[voter | {"former": [], "group": ""} for voter in roll], "\n".join(lines)])
    assert node.evaluate(FAULTY_SCRIPT.replace("CASES", json.dumps(cases))) == expected


def test_the_index_and_the_page_find_exactly_who_is_the_same() -> None:
    people = list(itertools.product(("", "1", "2"), ("", "ada", "bo"), ("", "a@x", "b@x")))
    index = IdentityIndex[int]()
    for place, one in enumerate(people):
        index.add(Identity(*one), place)
    same = [[at for at, other in enumerate(people) if is_same(Identity(*one), Identity(*other))] for one in people]
    assert [sorted(set(index.matches(Identity(*one)))) for one in people] == same
    code = f"""import {{ Register }} from "./web/lists/members.mjs";
        const people = {json.dumps(people)}.map(([number, name, email]) => ({{ number, name, email }}));
        const register = new Register();
        for (const one of people) register.add(one);
        const isFound = (one, other) => register.find(one, (found) => found === other);
        for (const one of people)
          console.log(JSON.stringify([...people.keys()].filter((at) => isFound(one, people[at]))));"""
    assert node.evaluate(code) == same


def test_the_keys_that_nodes_store_find_every_name_that_a_comparison_finds() -> None:
    words = "Eva", "E.", "Maria", "M.", "Evamaria", "Lund", "Dr.", "Jr.", "12"
    names = [" ".join(chosen) for size in (1, 2, 3, 4) for chosen in itertools.combinations(words, size)]
    repeating = itertools.combinations_with_replacement(("Eva", "Maria", "Lund", "Berg"), 4)
    names += [" ".join(chosen) for chosen in repeating if len(set(chosen)) > 1]
    names += ["Eva Eva Lund", "Eva Berg", "E. Berg"]
    for known in names:
        index = Lookalikes[str]()
        index.add(RollMember(name=known), known)
        for new in (name for name in names if any(index.sharing(RollMember(name=name)))):
            assert is_found_by_keys(known, new), (known, new)


def is_found_by_keys(known: str, new: str) -> bool:
    return name_key(known) in contained_keys(new) or any(map(set(stored_keys(known)).issuperset, wanted_keys(new)))


def test_the_keys_leave_out_the_many_who_share_only_a_surname_and_a_middle_name() -> None:
    known = ["Nguyen Van An", "Nguyen An", "Nguyen Van Minh An", "Nguyen Van Binh", "Tran Van An", "Nguyen Thi An"]
    assert [name for name in known if is_found_by_keys(name, "Nguyễn Văn An")] == known[:3]
