"""Whatever a new list does to the numbers, an entry of the roll stays its member's. Codes, ids, nominations and proxies
all belong to the entry.
"""

import json
import random
from itertools import product
from typing import Any

import msgspec

from ballot.lists.comparison import Comparison, RollEntry, compare
from ballot.lists.members import RollMember
from ballot.lists.renumbering import plan_numbers
from tests.support import node

FIRST_NAMES = "Ada", "Benno", "Cora", "Dmitri", "Eli", "Łucja"
NAMES = list(product(FIRST_NAMES, ("Berg", "Müller", "Okafor", "Pine")))
SCRIPT = """
import { readFileSync } from "node:fs";
import { compare } from "./web/lists/comparison.mjs";
import { planNumbers } from "./web/lists/renumbering.mjs";
for (const [entries, members] of JSON.parse(readFileSync(PATH, "utf8"))) {
  const roll = entries.map((entry) => ({ ...entry, status: entry.began && "began" }));
  const found = compare(roll, members);
  const staying = roll.filter((entry) => entry.began || !found.gone.includes(entry));
  const { ordered, kept } = planNumbers(staying, found.changed.filter(({ entry }) => !entry.began), true);
  const pairs = (changes) => changes.map(({ entry, member, isGuess }) => [entry.id, member.line, isGuess]);
  const gone = found.gone.map(({ id }) => id);
  const added = found.new.map(({ line }) => line);
  console.log(JSON.stringify([added, gone, ...[found.changed, found.doubts, ordered].map(pairs), [...kept].sort()]));
}"""


def two_lists(dice: random.Random) -> tuple[list[RollEntry], list[RollMember]]:
    """A person has the same `id` on the roll as `line` on the list. Some have married or moved."""
    has_addresses = dice.random() < 0.6
    people = dict(enumerate(dice.sample(NAMES, 9)))
    roll = [
        RollEntry(
            id=str(who),
            number=str(who + 1),
            name=" ".join(people[who]),
            email=f"{who}@old.example" * has_addresses,
            began=dice.random() < 0.2,
        )
        for who in range(6)
    ]
    listed = [who for who in people if dice.random() < 0.75]
    free = [who + 1 for who in people if who not in listed or who >= len(roll)]
    numbers = [who + 1 if who < len(roll) else free.pop(0) for who in listed]
    if (renumbering := dice.choice(["none", "shifted", "shuffled"])) == "shifted":
        listed.insert(0, listed.pop())
        numbers = list(range(1, len(listed) + 1))
    elif renumbering == "shuffled":
        dice.shuffle(numbers)
    members = []
    for who, number in zip(listed, numbers, strict=True):
        name = f"{people[who][0]} {'Zhou' + 'xyz' * who if dice.random() < 0.1 else people[who][1]}"
        email = f"{who}@{'new' if dice.random() < 0.15 else 'old'}.example" * has_addresses
        members.append(RollMember(line=who, number=str(number), name=name, email=email))
    return roll, members


def check_people(roll: list[RollEntry], members: list[RollMember], found: Comparison) -> None:
    entries = {int(entry.id): entry for entry in roll}
    for change in found.changed:
        if int(change.entry.id) != change.member.line:
            # Where the numbers seem to hold, a newcomer with the same first name looks like a marriage.
            before, after = change.entry, change.member
            assert change.is_guess and not before.began
            assert (before.number, before.name.split()[0]) == (after.number, after.name.split()[0])
            assert not any(other.fields.keys() == {"number"} and other.member.email for other in found.changed)
    asked = {doubt.member.line for doubt in found.doubts}
    for member in members:
        if (own := entries.get(member.line)) is None:
            continue
        if own.email and (own.name, own.email) == (member.name, member.email):
            assert own not in found.gone and member not in found.new
        if own.began and member in found.new and (own.name == member.name or own.number == member.number):
            assert member.line in asked


def check_numbers(roll: list[RollEntry], found: Comparison) -> list[Any]:
    """Those who have voted stay as they are. Returns what the page must find."""
    staying = [entry for entry in roll if entry.began or entry not in found.gone]
    ordered, kept = plan_numbers(
        staying, [change for change in found.changed if not change.entry.began], on_server=True
    )
    moved = {change.entry: change.member.number for change in ordered if change.member.number not in kept}
    numbers = [moved.get(entry, entry.number) for entry in staying]
    assert kept <= set(numbers)
    numbers += [member.number for member in found.new if member.number not in kept]
    assert len(set(numbers)) == len(numbers)
    pairs = [
        [[change.entry.id, change.member.line, change.is_guess] for change in changes]
        for changes in (found.changed, found.doubts, ordered)
    ]
    return [[member.line for member in found.new], [entry.id for entry in found.gone], *pairs, sorted(kept)]


def test_no_entry_passes_to_another_person_and_the_page_agrees(tmp_path) -> None:
    dice = random.Random(1)
    cases = [two_lists(dice) for _ in range(500)]
    expected = []
    for roll, members in cases:
        found = compare(roll, members)
        check_people(roll, members, found)
        expected.append(check_numbers(roll, found))
    path = tmp_path / "lists.json"
    path.write_bytes(msgspec.json.encode(cases))
    assert node.evaluate(SCRIPT.replace("PATH", json.dumps(str(path)))) == expected
