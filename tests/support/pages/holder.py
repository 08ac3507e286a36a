"""Opens and uses the phone of a member who holds proxies in a meeting."""

import os
from contextlib import asynccontextmanager

from ballot.voting import codes
from tests.stories.people import says
from tests.support.contest_ballots import ballot
from tests.support.directions import contests, direct, marking
from tests.support.holders import Assembly, Owner
from tests.web.shots import SIZES, flaws


@asynccontextmanager
async def phone_of(pages, assembly, **more):
    holder = assembly.holder
    path = f"/meeting/#{assembly.id}"
    if holder.code:
        fingerprint = codes.fingerprint(assembly.organiser.key.public, "code")
        path = codes.write_link("", codes.Link(assembly.chair.meeting, holder.code, fingerprint))
    await pages.town.caught_up()
    async with pages.at(path, "phone", **more) as phone:
        if not holder.code:
            await phone.fill("#email", holder.email)
            await phone.click("button.main")
            await phone.fill("#code", await pages.town.postbox.code(holder.email))
            await phone.click("button.main")
        await says(phone, "The next vote appears here")
        yield phone


async def look(phone, name):
    """Checks a screen. With SHOTS, saves what is in sight, all of it, and how a desktop shows it."""
    if folder := os.environ.get("SHOTS"):
        size = phone.viewport_size
        await phone.screenshot(path=f"{folder}/{name}.png", scale="css")
        await phone.screenshot(path=f"{folder}/{name}-whole.png", scale="css", full_page=True)
        await phone.set_viewport_size(SIZES["desktop"]["viewport"])
        await phone.screenshot(path=f"{folder}/{name}-desktop.png", scale="css")
        await phone.set_viewport_size(size)
    assert await flaws(phone) == []


async def review(phone, answer):
    await phone.tap(f"#question-0 label:has-text('{answer}')")
    await phone.tap("button:text-is('Review')")


async def direct_contest(assembly, member, options):
    """Enters a form that marks these options in the meeting's only contest."""
    [board] = await contests(assembly.ask, assembly.id)
    answer = marking(board, *(board["ballot"]["options"][option] for option in options))
    await direct(assembly.ask, assembly.id, member.id, [], on_paper=True, contest_answers=[answer])


async def directed_board(town, method, answers, scheme="open"):
    members = [Owner(f"Owner {number}", 1 + number % 2) for number in range(len(answers))]
    assembly = await Assembly.begun(town, Owner("Ada"), members, scheme)
    vote = await assembly.chair.add_vote({"questions": [ballot(method)]})
    for member, answer in zip(members, answers, strict=True):
        await direct_contest(assembly, member, answer)
    return assembly, vote, members
