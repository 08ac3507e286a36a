"""After any edits, in this tab or in another, the letters that the console prints agree with the newest draft.

Every edit writes a numbered text that was not there before, so the numbers on paper tell which version was printed.
"""

import itertools
import os
import re

import pytest
from hypothesis import Phase, given, seed, settings
from hypothesis import strategies as st

from ballot.ledger.format.base64url import b64
from tests.support.pages.codes import give_file, list_with_code_file, print_letters
from tests.support.pages.phones import motion
from tests.web.controls import go

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

SEED = int(os.environ.get("SEARCH_SEED", "1"))
SEARCH = settings(max_examples=2, phases=[Phase.generate], database=None, deadline=None)
TEXT = re.compile(r"Text \d+\.")


class Draft:
    """A meeting, and what was written into it: its `fields` by name, and the texts on its `agenda` by id, in order."""

    def __init__(self, town, chair, page):
        self.town, self.chair, self.page = town, chair, page
        self.texts = (f"Text {number}." for number in itertools.count())
        self.fields, self.agenda, self.votes = {}, {}, []

    def write(self, *names):
        self.fields |= {name: next(self.texts) for name in names}
        return {name: self.fields[name] for name in names}

    async def ask(self, method, path, body=None):
        await self.town.organiser_account.api.ask(method, f"/api/meetings/{b64(self.chair.meeting)}{path}", body)

    async def rename(self):
        await self.town.organiser.amend(self.chair.meeting, self.write("title", "organised_by", "contact"))

    async def rename_here(self):
        """The screen is left without saving."""
        await go(self.page, "meeting")
        await self.page.fill("#title", self.write("title")["title"])
        await go(self.page, "letters")

    async def move(self):
        await self.ask("PATCH", "/details", self.write("place", "chair"))

    async def add_item(self):
        texts = [next(self.texts), next(self.texts)]
        self.agenda[await self.chair.add_item(*texts)] = texts

    async def add_motion(self):
        title, wording = next(self.texts), next(self.texts)
        self.votes.append(await self.chair.add_vote(motion(title, full_text=wording)))
        self.agenda[self.votes[-1]] = [title, wording]

    async def reword_motion(self):
        vote, wording = self.votes[-1], next(self.texts)
        self.agenda[vote][1] = wording
        await self.town.organiser.amend(vote, motion(self.agenda[vote][0], full_text=wording))

    async def drop_item(self):
        item = next(key for key in self.agenda if key not in self.votes)
        del self.agenda[item]
        await self.ask("DELETE", f"/items/{b64(item)}")

    async def reverse_agenda(self):
        self.agenda = dict(reversed(self.agenda.items()))
        await self.chair.put_first(list(self.agenda))

    async def check(self):
        letters = await print_letters(self.page, "text=Print 3 letters")
        sheets = await self.page.locator("#printed .agenda-sheet ol").all_text_contents()
        assert [set(TEXT.findall(letter)) for letter in letters] == 3 * [set(self.fields.values())]
        assert [TEXT.findall(sheet) for sheet in sheets] == 3 * [list(itertools.chain(*self.agenda.values()))]


EDITS = [
    *(Draft.rename, Draft.rename_here, Draft.move, Draft.add_item),
    *(Draft.add_motion, Draft.reword_motion, Draft.drop_item, Draft.reverse_agenda),
]


async def test_letters_agree_with_the_newest_draft(town, console):
    orders = []

    @seed(SEED)
    @SEARCH
    @given(st.permutations(EDITS))
    def draw(order):
        orders.append(order)

    draw()
    chair = await town.organiser.call_meeting("General meeting")
    _, file = await list_with_code_file(town, chair.meeting)
    async with console.at(f"{b64(chair.meeting)}/letters") as sue:
        await sue.page.get_by_role("button", name="Open the code file").click()
        await give_file(sue.page, file)
        await sue.page.wait_for_selector("text=Print 3 letters")
        draft = Draft(town, chair, sue.page)
        for edit in (Draft.add_item, Draft.add_motion, *itertools.chain(*orders)):
            print(edit.__name__)
            await edit(draft)
            await draft.check()
    await town.organiser.cancel(chair.meeting, mail=False)
