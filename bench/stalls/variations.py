"""What makes actions slow besides the length of a roll: many earlier elections, and few surnames."""

from bench.names import common_name_of
from bench.stalls.actions import Actions, Meter
from bench.stalls.scenarios import BATCH, CHAIR, member
from tests.support.town import Town


async def draft_earlier_elections(town: Town, count: int) -> None:
    """All have the same hundred members, one of whom the scenarios erase in the end."""
    api = town.organiser_account.api
    for number in range(count):
        drafted = await api.ask("POST", "/api/elections", {"title": f"Vote {number}", "questions": [CHAIR]})
        path = f"/api/elections/{drafted.json()['id']}"
        await api.ask("POST", f"{path}/roll", {"voters": list(map(member, range(BATCH)))})
        await api.ask("POST", f"{path}/cancel", {"mail": False})


async def add_namesakes_late(town: Town, members: int, meter: Meter) -> None:
    """Once voting has begun, the leader compares new members who have no numbers with all their namesakes."""
    act = Actions(town, (await town.ask("GET", "/api/openapi.json")).json, meter)
    act.stage = "few surnames"
    people = [
        {"name": common_name_of(number), "email": f"kin{number}@example.org"} for number in range(members + BATCH)
    ]
    draft = {"title": "Namesakes", "questions": [CHAIR], "late_voters": True}
    act.values["election"] = (await act("draftElection", draft))["id"]
    await act("addToRoll", {"voters": people[:members]})
    await act("openElection")
    act.stage = "few surnames, late"
    await act("addToRoll", {"voters": people[members:]})
    await act("cancelElection", {"mail": False})
