"""However the steps of a member's two tabs interleave, a tab says "recorded" of its marks only if they are counted.

Both tabs lose their connection at the review. Then each casts and gets its connection back, in every possible order.
Each tab marks an option that nobody else marks, so the result tells whose marks count, even in a secret vote.
"""

import asyncio
import itertools

import pytest

from ballot.ledger.format.base64url import b64, unb64
from tests.stateful.pages import MESSAGES, OpenPage, login_of
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

RECORDED, NOT_SENT, OFFLINE = (MESSAGES[key] for key in ("vote.recorded", "vote.earlier", "meeting.offline"))
TABS = ("left", "right")
STEPS = [(tab, step) for tab in TABS for step in ("casts", "reconnects")]
ORDERS = [order for order in itertools.permutations(STEPS) if order[0][0] == "left"]  # The rest are mirror images.


def option(number: int, tab: str) -> str:
    return f"Option {number} {tab}"


def renewable_login(account) -> dict:
    return login_of(account) | {"refresh": account.refresh_token}


async def cast(tab: OpenPage):
    """Returns when the first attempt has succeeded or failed. The tab may have put its ballot away by now."""
    failures = await tab.failures()
    await tab.tap("Cast my vote")

    async def has_tried():
        return RECORDED in await tab.lines() or await tab.failures() > failures

    await until(has_tried)


async def reconnect(tab: OpenPage):
    async def is_online():
        return OFFLINE not in await tab.lines()

    await tab.connect("good")
    await until(is_online)
    await tab.settled()


async def play(tabs: dict[str, OpenPage], number: int, order, quality: str) -> dict[str, list[str]]:
    """Both tabs get as far as the review, and lose their connection. Returns what each shows after these steps."""
    for name, tab in tabs.items():
        await tab.showing(option(number, name))
        await tab.tap_all([option(number, name), "Review"])
        await tab.settled()
        await tab.connect(quality)
    for tab in tabs.values():
        await tab.showing(OFFLINE)
    for name, step in order:
        await {"casts": cast, "reconnects": reconnect}[step](tabs[name])
    return {name: await tab.showing(RECORDED) for name, tab in tabs.items()}


@pytest.mark.parametrize(("scheme", "quality"), [("blind", "lossy"), ("open", "broken"), ("open", "lossy")])
async def test_a_tab_says_that_its_marks_are_recorded_only_if_they_count(town, browser, scheme, quality):
    organiser, members = town.organiser, [await town.account() for _ in ORDERS]
    options = [option(number, tab) for number in range(len(ORDERS)) for tab in TABS]
    chair = await organiser.call_meeting("General meeting", scheme=scheme)
    await organiser.upload_roll(chair.meeting, [member.email for member in members])
    question = {"text": "Which one?", "method": "plurality", "options": options, "max_choices": 1}
    vote = await chair.add_vote({"questions": [question]})
    await chair.begin()
    async for voter in organiser.voters(chair.meeting):
        await chair.mark(unb64(voter["id"]), present=True)
    await organiser.open(vote)

    async def use_two_tabs(number, member):
        left = OpenPage(browser, f"left {number}")
        await left.open(f"{town.cluster.nodes[0].url}/meeting/#{b64(chair.meeting)}", renewable_login(member))
        right = await left.open_beside(f"right {number}", renewable_login(await town.account(member.email)))
        tabs = {"left": left, "right": right}
        shown = await play(tabs, number, ORDERS[number], quality)
        for tab in tabs.values():
            await tab.close()
        return shown

    shown = await asyncio.gather(*itertools.starmap(use_two_tabs, enumerate(members)))
    await town.counted(vote)
    await chair.end()

    [count] = (await organiser.results(vote))["tally"]["questions"]
    counted = {options[int(at)] for at, votes in count["rounds"][0]["votes"].items() if votes}
    wrong = [
        f"{ORDERS[number]}: the {tab} tab says {lines}"
        for number, tabs in enumerate(shown)
        for tab, lines in tabs.items()
        if (NOT_SENT not in lines) != (option(number, tab) in counted)
    ]
    assert not wrong, "\n".join(wrong)
    assert len(counted) == len(ORDERS)
