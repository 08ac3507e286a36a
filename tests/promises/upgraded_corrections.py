"""What must hold after an upgrade for the elections of `stored_corrections.py`."""

from ballot.ledger.format.base64url import b64, unb64
from tests.promises.stored_contests import MEMBERS, Society
from tests.promises.stored_corrections import EDITED_LIMITS, ERASED
from tests.promises.upgraded_contests import winners
from tests.support.small_classes import open_by_name_if_exposed


async def end_corrections(club, kept):
    society = Society(club)
    elections = {title: unb64(election["id"]) for title, election in kept.items()}
    for title in EDITED_LIMITS:
        assert (await open_by_name_if_exposed(club.organiser, elections[title]))["questions"] == kept[title][
            "questions"
        ], title

    await open_by_name_if_exposed(club.organiser, elections["correction drafted"])
    await society.vote(elections["correction drafted"], MEMBERS[0], [[0]])
    for title in ("corrected", "correction drafted"):
        assert (await club.organiser.election(elections[f"before {title}"]))["replaced_by"] == b64(elections[title])
        for option in (1, 2):
            await society.vote(elections[title], MEMBERS[option], [[option]])
        await club.count(elections[title])
        assert winners(await club.organiser.results(elections[title])) == [["Ada", "Cy"]], title

    minutes = await club.organiser.chair(elections["meeting"]).minutes()
    assert [vote["results"]["outcome"][0]["verdict"] for vote in minutes["held"]] == ["carried"]
    roll = [voter async for voter in club.organiser.voters(elections["meeting"])]
    assert len(roll) == 2
    assert ERASED not in f"{minutes} {roll}"
