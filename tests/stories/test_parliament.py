"""A student parliament elects 15 members from four open lists. One list is too short, and a winner declines."""

import pytest

from ballot.ledger.format.base64url import b64
from ballot.voting.definitions.question import Question
from tests.stories import crowd, golden
from tests.stories.people import Person, look, press, says
from tests.support.minutes import minutes_text
from tests.web.console import signed_in
from tests.web.result import open_rulings
from tests.web.shots import profile

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

LISTS = {
    "Green Campus": ["Ada", "Ben", "Cem", "Dora", "Emil", "Fay", "Gus", "Hana"],
    "Open Library": ["Ida", "Jon", "Kim", "Lars", "Mia"],
    "Night Owls": ["Noor", "Olaf"],
    "Canteen First": ["Pia", "Quin", "Ravi"],
}
RULES = {
    "seats": 15,
    "formula": "sainte_lague",
    "exhausted": "vacant",
    "ties": "decide",
    "lists": [{"name": name, "candidates": people} for name, people in LISTS.items()],
}
PARLIAMENT = Question(
    "Student parliament", "open_list", [name for people in LISTS.values() for name in people], 3, RULES
)
BALLOTS = [
    *7 * [["Ada", "Ben", "Hana"]],
    *5 * [["Cem", "Cem", "Ida"]],
    *4 * [["Jon", "Kim", "Mia"]],
    *6 * [["Noor", "Olaf", "Olaf"]],
    *2 * [["Pia", "Ravi"]],
    [],
]
STUDENTS = [f"student{number}@campus.example" for number in range(len(BALLOTS) + 1)]


async def give_two_votes_on_a_phone(stage, election):
    async with Person(stage, STUDENTS[-1]).sitting("phone", f"{stage.url}/vote/#{b64(election)}") as page:
        await press(page, "One more vote for Gus")
        await says(page, "2 votes left")
        await press(page, "One more vote for Gus")
        await press(page, "Review")
        await says(page, "1 of your votes stays unused.")
        await press(page, "Cast my vote")
        await says(page, "Your vote is recorded")


async def record_that_hana_declines(stage, election):
    async with profile(stage.chromium, "desktop") as context:
        await context.add_init_script(f"if (location.host) {{ {signed_in(stage.town.organiser_account)} }}")
        page = await context.new_page()
        await page.goto(f"{stage.url}/manage/#{b64(election)}/results")
        await open_rulings(page)
        await page.get_by_label("What happened?").select_option("declined")
        await page.get_by_label("Who?").select_option("Hana")
        await page.get_by_label("Reason", exact=True).fill("She goes abroad.")
        await press(page, "Show what would change")
        await says(page, "Fay takes the place of Hana.")
        await press(page, "Record the ruling")
        await says(page, "The ruling is recorded")
        await look(page, "parliament-result")


async def test_each_list_fills_its_own_seats(stage):
    town = stage.town
    election = await town.organiser.draft("Student parliament", [PARLIAMENT], audience="everyone")
    await town.organiser.upload_roll(election, STUDENTS)
    await town.organiser.open(election)
    await town.caught_up()
    await give_two_votes_on_a_phone(stage, election)
    voters = [crowd.by_mail(stage, email) for email in STUDENTS[:-1]]
    await crowd.votes(stage, b64(election), voters, [[names] for names in BALLOTS])
    await town.counted(election)
    await record_that_hana_declines(stage, election)

    [decision] = (await town.organiser.results(election))["decision"]
    assert [(entry["seats"], entry["holders"]) for entry in decision["lists"]] == [
        (7, ["Cem", "Ada", "Ben", "Gus", "Dora", "Emil", "Fay"]),
        (3, ["Ida", "Jon", "Kim"]),
        (4, ["Olaf", "Noor"]),
        (1, ["Pia"]),
    ]
    golden.compare("parliament", await minutes_text(town.organiser, election))
    await stage.audited()
