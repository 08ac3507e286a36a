"""Twelve classes of a school each elect a representative and a deputy. Each has its rules in the last look."""

import msgspec
import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from ballot.lists.members import RollMember
from ballot.voting.definitions.question import Question
from tests.stories.effort import LAPTOP_HEIGHT, measure
from tests.stories.people import look, says
from tests.stories.stage import Stage
from tests.web.console import signed_in
from tests.web.shots import device

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

CLASSES = [f"{year}{letter}" for year in (1, 2, 3, 4) for letter in "abc"]
NAMES = ("Anna Berger", "Mehmet Kaya", "Sofia Rossi")
RULES = {"seats": 2, "seat_names": ["Representative", "Deputy"]}
QUESTIONS = [
    Question(f"Class {name}", "approval", [f"{person} {name}" for person in NAMES], 2, RULES, groups=[name])
    for name in CLASSES
]
PARENTS = [
    RollMember(name=f"Parent {number}", email=f"p{number}@school.example" if number > 4 else "", group=name)
    for number, name in enumerate(9 * CLASSES)
]


async def test_twelve_classes_are_checked_with_their_rules_and_a_warning_appears_once(stage: Stage) -> None:
    town = stage.town
    election = await town.organiser.draft("Parents' council", QUESTIONS, organised_by="Linden School", paper=True)
    await town.organiser.upload_roll(election, PARENTS)
    await town.caught_up()
    url = f"{stage.url}/manage/#{b64(election)}/review"
    async with device(stage.chromium, "desktop", url, script=signed_in(town.organiser_account)) as page:
        await says(page, "Open the vote", *(name for question in QUESTIONS for name in question.options))
        size = await measure(page)
        print(f"\nready to open: {size}")
        assert size.height <= 5 * LAPTOP_HEIGHT, str(size)
        assert size.labels.index("Open the vote") <= 14 + len(CLASSES), "each class adds only its link"
        await expect(page.locator(".reviewed-question .reviewed-rules")).to_have_count(len(CLASSES))
        await expect(page.get_by_role("button", name="Open the vote")).to_be_in_viewport()
        await look(page, "school-open")

        await town.organiser.amend(election, {"questions": msgspec.to_builtins(QUESTIONS[:1])})
        await expect(page.locator(".notice", has_text="No question is for")).to_contain_text(", ".join(CLASSES[1:]))
