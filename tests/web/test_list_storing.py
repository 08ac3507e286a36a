"""The page's own code checks and sends generated lists, and the nodes store exactly the voters that it showed."""

from statistics import correlation
from typing import Any

import pytest
from playwright.async_api import Page

from ballot.ledger.format.base64url import b64
from ballot.voting.definitions.question import Question
from tests.support.generated_lists import generated_list
from tests.web.console import Console

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

QUESTION = Question("Who shall chair?", "plurality", ["Ada", "Grace"], 1)
CHECK_AND_SEND = """async ({ id, text, choices, attempts }) => {
  const main = document.querySelector("script[src$='main.mjs']").src;
  const { checkList } = await import(new URL("../lists/checking/check.mjs", main));
  const { enrol } = await import(new URL("draft/sending.mjs", main));
  const { voters } = checkList(text, choices, { groups: [], needsAddresses: true });
  const election = { id, way: "mail", status: "draft" };
  for (const share of attempts)
    await enrol({ page: { update() {} } }, election, voters.slice(0, Math.ceil(share * voters.length)));
  return voters;
}"""


async def send(console: Console, page: Page, text: str, choices: dict[str, Any], attempts: list[float]) -> Any:
    """Returns the voters that the table shows, and those that are stored. Each attempt gets so far into the list."""
    organiser = console.town.organiser
    election = await organiser.draft("Generated", [QUESTION])
    request = {"id": b64(election), "text": text, "choices": choices, "attempts": attempts}
    shown = await page.evaluate(CHECK_AND_SEND, request)
    await console.town.caught_up()
    return shown, [voter async for voter in organiser.voters(election)]


def facts(voters: list[dict[str, Any]]) -> list[tuple[Any, ...]]:
    return sorted(
        tuple(voter[name] or "" for name in ("number", "name", "email", "group", "weight")) for voter in voters
    )


@pytest.mark.extended
async def test_the_stored_voters_are_those_shown_however_often_sending_is_repeated(console: Console) -> None:
    async with console.at() as sue:
        for seed in range(60):
            generated = generated_list(seed)
            shown, stored = await send(console, sue.page, generated.text, generated.choices, [0.5, 1, 1][seed % 2 :])
            assert facts(stored) == facts(shown), seed


async def test_neither_the_ids_nor_the_pieces_follow_the_order_of_the_list(console: Console) -> None:
    addresses = [f"member{place}@ordered.example" for place in range(600)]
    async with console.at() as sue:
        async with sue.page.expect_request("**/roll/changes") as first_piece:
            _, stored = await send(console, sue.page, "\n".join(addresses), {}, [1])
        body: Any = (await first_piece.value).post_data_json
    by_id = sorted(stored, key=lambda voter: voter["id"])
    for voters in (body["add"], by_id):
        places = [addresses.index(voter["email"]) for voter in voters]
        assert abs(correlation(places, range(len(places)))) < 0.25 and max(places) >= 500
