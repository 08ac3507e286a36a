"""Nodes, commands and pages find the same members."""

import json

from ballot.lists import naming
from ballot.lists.members import RollMember, searchable
from tests.support import node

MEMBERS = [("7", "Ada Müller"), ("12", "Bo Strauß"), ("17", "Zoë Mueller")]
FOUND = {"": ["7", "12", "17"], " muller ": ["7"], "MÜLLER 7": ["7"], "strauss": ["12"], "zoe": ["17"], "ada bo": []}


def test_a_search_needs_every_word_in_whatever_case_and_with_whatever_accents() -> None:
    def find(text: str) -> list[str]:
        words = searchable(text).split()
        return [number for number, name in MEMBERS if all(word in searchable(f"{number} {name}") for word in words)]

    in_a_page = node.evaluate(f"""
        import {{ searchFor }} from "./web/lists/members.mjs";
        const members = {json.dumps(MEMBERS)}.map(([number, name]) => ({{ number, name, email: null }}));
        for (const text of {json.dumps(list(FOUND))})
          console.log(JSON.stringify(members.filter(searchFor(text)).map(({{ number }}) => number)));""")
    assert list(map(find, FOUND)) == in_a_page == list(FOUND.values())


def test_the_work_for_each_member_who_is_looked_up_does_not_grow_with_the_roll(monkeypatch) -> None:
    read, words_of = [], naming.words_of
    monkeypatch.setattr(naming, "words_of", lambda text: read.append(text) or words_of(text))

    def work(members: int, wanted: int) -> int:
        roll = [RollMember(number=str(number), name=f"Pia{number} Holm") for number in range(members)]
        directory = naming.Directory(roll)
        read.clear()
        assert all(directory.called(member.name) == [member] for member in roll[:wanted])
        return len(read)

    assert work(2000, 100) - work(2000, 1) == work(100, 100) - work(100, 1)
