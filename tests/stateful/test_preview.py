"""For any position and any number of nominees, the console's preview shows what the server puts on the ballot."""

import pytest

from tests.stateful.pages import OpenPage, login_of
from tests.support.nominating import NAMES, Society

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

HEADING, REOPEN = "What voters see", "Re-open nominations"
EMPLOYER = {"id": "employer", "label": "Employer", "at_most": 1}
KINDS = [
    ({}, []),
    ({"seats": 2}, []),
    ({"seats": 2, "seat_names": ["Two years", "One year"]}, []),
    ({"seats": 2}, [EMPLOYER]),
]
"""Rules and details. With the last two, nominees may need a vote although there are seats for all."""
POSITIONS = [(rules, details, count) for rules, details in KINDS for count in range(rules.get("seats", 1) + 2)]


def contest(number: int, rules: dict, details: list) -> dict:
    return {
        "id": f"post{number}",
        "text": f"Position {number}",
        "candidates": [{"id": "reopen", "name": REOPEN}],
        "rules": rules | {"none_of_these": "reopen"},
        "nominations": {"details": details},
    }


async def previews(tab: OpenPage, contests: list[dict]) -> dict[str, list[str]]:
    """The lines beside each contest's editor, without the nominees' details."""
    shown = {}
    for own in contests:
        await tab.tap(f"#{own['id']}-question")
        lines = [line.removesuffix("Employer: Acme").strip() for line in await tab.lines()]
        shown[own["id"]] = lines[lines.index(HEADING) + 1 :] if HEADING in lines else []
        assert await tab.tap("Done")
    return shown


@pytest.mark.parametrize("unopposed", ["elected", "yes_no"])
async def test_the_preview_shows_the_questions_that_the_server_derives(town, browser, unopposed):
    contests = [contest(number, rules, details) for number, (rules, details, _) in enumerate(POSITIONS)]
    society = await Society().begin(town, fields={"contests": contests}, unopposed=unopposed)
    for position, (_, details, count) in enumerate(POSITIONS):
        for name in NAMES[:count]:
            await society.nominate(name, position, details={own["label"]: "Acme" for own in details})
    tab, login = OpenPage(browser, "console"), login_of(town.organiser_account, ["organiser"])
    address = f"{town.cluster.nodes[0].url}/manage/#{society.id}/questions"
    await tab.open(address, login)
    early = await previews(tab, contests)
    election = await society.confirm()
    await tab.open(address, login)
    final = await previews(tab, contests)

    ballot = {own["id"]: [] for own in contests}
    for ids, question in zip(election["question_ids"], election["questions"], strict=True):
        ballot[ids["contest"]] += [question["text"], *question["options"]]
    words = {REOPEN, *NAMES, *(own["text"] for own in contests), *(word for own in ballot.values() for word in own)}
    early, final = (
        {key: [line for line in lines if line in words] for key, lines in shown.items()} for shown in (early, final)
    )
    assert final == ballot
    # While nominations are open, a position without nominees shows a sample, and the others need not show anything.
    for (key, lines), (_, _, count) in zip(early.items(), POSITIONS, strict=True):
        assert not count or lines in ([], ballot[key]), key
