"""Nominations for a draft, while its roll and its committee change. They add to the `ACTIONS`.

There is a seat for every member, so whoever is accepted is elected without a vote, and the club's question stays.
"""

from datetime import UTC, datetime, timedelta

from hypothesis import strategies as st

from ballot.client.account import Account
from tests.stateful.actions import action, ages, anybody, name_of, somebody, turns
from tests.stateful.club import Club, View, skip
from tests.stateful.members import MEMBERS

CALL = {"positions": [{"title": "Board", "seats": 2 * len(MEMBERS)}], "unopposed": "elected", "supporters": 1}


async def ask(club: Club, account: Account, method: str, what: str = "", fields=None):
    return (await account.api.ask(method, club.nominations_path + what, fields)).json()


async def ask_as_member(club: Club, who: str, method: str, what: str, fields):
    if not club.tab(0).nominations:
        skip("there are no nominations")
    member = club.members[who]
    voter = club.tab(0).row_of(member)["id"]
    return await ask(club, (await club.newest_login(member)).account, method, f"{what}?voter={voter}", fields)


def nomination_of(club: Club, view: View, who: str):
    for nomination in (view.nominations or {}).get("nominations", ()):
        if nomination["member"] and club.members[who].is_in(nomination["member"]):
            return nomination
    return skip(f"{who} is not nominated")


def new_profile(club: Club) -> dict:
    """The name is public once it is accepted, so it is not the one on the roll."""
    return {"name": f"Nominee {next(club.town.numbers)}", "statement": "I can add."}


async def set_deadline(club: Club, by, time_left: timedelta):
    await ask(club, club.organiser(by), "PUT", "", CALL | {"closes_at": (datetime.now(UTC) + time_left).isoformat()})
    club.called.add(club.election)


@action(2, by=turns, may_race=False)
async def call_for_nominations(club: Club, by):
    """Or reopens them."""
    if club.is_meeting or club.tab(0).election["status"] != "draft":
        skip("only a draft takes nominations")
    await set_deadline(club, by, timedelta(days=14))


@action(2, who=somebody)
async def stand(club: Club, who):
    """Also consents to a proposal, or changes the text."""
    await ask_as_member(club, who, "PUT", "/own", new_profile(club))


@action(who=somebody, proposer=anybody)
async def propose(club: Club, who, proposer):
    await ask_as_member(club, proposer, "POST", "/proposals", {"nominee": name_of(club, who)})


@action(2, who=somebody, supporter=anybody, method=st.sampled_from(["PUT", "PUT", "DELETE"]))
async def support(club: Club, who, supporter, method):
    path = f"/own/{nomination_of(club, club.tab(0), who)['id']}/support"
    await ask_as_member(club, supporter, method, path, {} if method == "PUT" else None)


@action(who=somebody)
async def withdraw_nomination(club: Club, who):
    await ask_as_member(club, who, "POST", f"/own/{nomination_of(club, club.tab(0), who)['id']}/withdrawal", {})


@action(by=turns, who=somebody, supporter=anybody)
async def enter_nomination(club: Club, by, who, supporter):
    if not club.tab(0).nominations:
        skip("there are no nominations")
    people = {"member": name_of(club, who), "supporters": 2 * [name_of(club, supporter)]}
    await ask(club, club.organiser(by), "POST", "/entries", new_profile(club) | people)


@action(2, by=turns, age=ages, who=somebody, accept=st.sampled_from([True, True, False]))
async def decide_nomination(club: Club, by, age, who, accept):
    shown, now = nomination_of(club, club.tab(age), who), nomination_of(club, club.tab(0), who)
    verdict = {"accept": accept, "version": shown["version"], "reason": "It came too late."}
    await ask(club, club.organiser(by), "POST", f"/entries/{shown['id']}/decision", verdict)
    assert club.is_racing or shown["name"] == now["name"], "a text was decided on that the committee had not read"


@action(3, by=turns, may_race=False)
async def finish_nominations(club: Club, by):
    """Takes the next step: closes them, accepts one that is ready, or fills the ballot."""
    shown = club.tab(0).nominations or skip("there are no nominations")
    ready = [entry for entry in shown["nominations"] if entry["state"] == "consented" and entry["supporter_count"]]
    if shown["call"]["period"] == "open":
        await set_deadline(club, by, timedelta(minutes=-1))
    elif ready:
        verdict = {"accept": True, "version": ready[0]["version"]}
        await ask(club, club.organiser(by), "POST", f"/entries/{ready[0]['id']}/decision", verdict)
    else:
        await ask(club, club.organiser(by), "POST", "/ballot", {})
