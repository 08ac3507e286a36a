"""What the manual promises of secrecy, roles, kept records and erasure, in the cases that are easily
missed."""

import secrets
from datetime import UTC, datetime, timedelta

import pytest

from ballot.client.account import Account
from ballot.client.committee import Committee
from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.voting.definitions.question import Question
from tests.support.api.accounts import organiser, seated
from tests.support.api.hall import called, motion
from tests.support.api.roll import change, roll
from tests.support.api.stored import stored
from tests.support.mail import text_of
from tests.support.town import FRUIT, Town, refusal
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

IN_A_YEAR = datetime.now(UTC) + timedelta(days=365)


async def erase(town: Town, admin: Account, person: str) -> int:
    await town.caught_up()
    status = (await admin.api.ask("POST", f"/api/users/{person}/erase", {})).status
    await town.caught_up(admin)
    return status


async def finished_roll(town: Town, *members: RollMember) -> list[str]:
    election = await town.draft([])
    await town.organiser.upload_roll(election, members)
    await town.organiser.cancel(election)
    return [one["id"] for one in await roll(town, election)]


@pytest.mark.parametrize("differs", [{"group": "North"}, {"weight": 2}])
@pytest.mark.small_classes
async def test_epochs_are_held_back_if_ballots_can_be_told_apart(town: Town, differs: dict) -> None:
    questions = [FRUIT, Question("Who speaks for them?", "plurality", ["Ada", "Bo"], 1, groups=["North"])]
    election = await town.organiser.draft(
        "Epochs", questions[: 1 + ("group" in differs)], epochs={"minutes": 10, "ballots": 20}
    )
    await town.organiser.upload_roll(election, [RollMember(number="1"), RollMember(number="2", **differs)])
    assert (await town.organiser.open(election))["epochs_held_back"]
    await town.organiser.cancel(election)


async def test_a_meeting_is_shown_to_strangers_only_once_it_has_begun(town: Town) -> None:
    chair, [member] = await called(town, 1, audience="everyone", description="About the treasurer")
    stranger, path = await town.account(), f"/api/meetings/{b64(chair.meeting)}"
    for what in ("", "/minutes"):
        told = [await town.ask("GET", path + what, who) for who in (None, stranger, member.voter.account)]
        assert [one.status for one in told] == [401, 403, 200]
    assert b"treasurer" not in (await town.ask("GET", f"{path}/status")).body
    await chair.begin()
    await town.caught_up()
    assert (await town.ask("GET", path)).status == 200


async def test_the_chair_is_told_before_a_vote_who_is_alone_among_those_present(town: Town) -> None:
    chair = await town.organiser.call_meeting("Meeting")
    members = [RollMember(number=f"{at}", group="North" if at < 5 else "South") for at in range(10)]
    await town.organiser.upload_roll(chair.meeting, members)
    [for_all] = motion()["questions"]
    vote = await chair.add_vote(motion() | {"questions": [for_all, for_all | {"groups": ["North"]}]})
    api = town.organiser_account.api

    async def exposed(election: bytes) -> tuple[int, int, int]:
        shown = (await api.ask("GET", f"/api/elections/{b64(election)}/registrars")).json()
        return shown["exposed"], shown["alone"], shown["keys_wanted"]

    await chair.begin()
    assert await exposed(vote) == (0, 0, 2)
    for one in (await roll(town, chair.meeting))[:6]:
        await api.ask("PUT", f"/api/meetings/{b64(chair.meeting)}/attendance/{one['id']}", {"present": True})
    assert await exposed(vote) == await exposed(chair.meeting) == (1, 1, 2)
    await chair.end()


async def test_a_further_organiser_who_got_an_election_keeps_nothing_when_it_is_handed_on(town: Town) -> None:
    (owner, draft), admin, last = await organiser(town), await town.admin(), await town.account()
    deputy = await seated(town, owner, draft, "organiser")
    await town.caught_up(owner)
    for successor in (deputy, last):
        shown = await Committee(admin.api, draft).hand_over(successor.email)
    assert shown["organisers"] == []
    await town.caught_up(admin)
    assert await refusal(deputy.api.ask("GET", f"/api/elections/{b64(draft)}/roll")) == "NotOrganiser"
    assert await refusal(Organiser(deputy.api).cancel(draft)) == "NotOrganiser"
    acts = (await Committee(last.api, draft).acts())["acts"]
    assert [one["by"]["email"] for one in acts] == [owner.email, owner.email, admin.email]


async def test_a_second_round_has_the_organiser_and_the_date_of_the_first(town: Town) -> None:
    voters, (deputy, _) = [await town.voter() for _ in range(2)], await organiser(town)
    question = Question("Chair?", "plurality", ["Ada", "Bo", "Cy"], 1, {"needs": ">1/2"})
    first = await town.open_for([one.account.email for one in voters], [question])
    await town.organiser.committee(first).appoint(deputy.email, "organiser")
    before = await town.organiser.committee(first).keep_records(IN_A_YEAR)
    for option, voter in enumerate(voters):
        await town.vote(voter, await voter.fetch_election(first), [option])
    await town.counted(first)
    await town.caught_up()
    second = Committee(deputy.api, unb64((await Organiser(deputy.api).second_round(first))["id"]))
    assert await second.show() == before
    assert await refusal(second.dismiss(town.organiser_account.email)) == "OwnsElection"


async def test_a_meeting_keeps_the_records_of_those_who_left_its_list_or_its_committee(town: Town) -> None:
    (chair, members), admin = await called(town, 3), await town.admin()
    committee = town.organiser.committee(chair.meeting)
    deputy = await seated(town, town.organiser_account, chair.meeting, "organiser")
    await committee.keep_records(IN_A_YEAR)
    vote = await chair.add_vote(motion())
    await Organiser(deputy.api).chair(chair.meeting).begin()
    await town.caught_up(deputy)
    voted, came, _ = members
    await voted.arrive()
    await town.organiser.open(vote)
    await town.caught_up()
    await town.vote(voted.voter, await voted.voter.fetch_election(vote))
    await town.counted(vote)
    await came.arrive()
    assert await refusal(committee.keep_records(None)) == "BadRetention"
    await committee.dismiss(deputy.email)
    for one in await roll(town, chair.meeting):
        await town.organiser.remove_voter(chair.meeting, unb64(one["id"]))
    people = [deputy, *(one.voter.account for one in members)]
    assert [await erase(town, admin, b64(one.id)) for one in people] == [202, 202, 202, 204]


async def test_a_mother_is_erased_from_all_her_rolls_and_her_son_behind_the_same_mailbox_stays(town: Town) -> None:
    admin, account, surname = await town.admin(), await town.account(), secrets.token_hex(4)
    mother, son, email = f"Eva {surname}", f"Jon {surname}", account.email
    [hers] = await finished_roll(town, RollMember(number="1", name=mother, email=email))
    await finished_roll(town, RollMember(number="77", name=mother.upper(), email=email))
    [his] = await finished_roll(town, RollMember(number="1", name=son, email=email))
    await erase(town, admin, hers)
    assert stored(town, mother, mother.upper(), son, email) == [son, email]
    assert (await account.me())["email"] == email
    await erase(town, admin, his)
    assert stored(town, son, email) == []


async def test_a_son_who_left_the_roll_is_not_erased_with_his_mother(town: Town) -> None:
    admin, election, surname = await town.admin(), await town.draft([]), secrets.token_hex(4)
    names = f"Eva {surname}", f"Jon {surname}"
    await town.organiser.upload_roll(election, [RollMember(name=one, email=f"{surname}@example.org") for one in names])
    mother, son = await roll(town, election)
    await town.organiser.remove_voter(election, unb64(son["id"]))
    await town.organiser.cancel(election)
    await erase(town, admin, mother["id"])
    assert stored(town, *names) == [names[1]]


async def test_all_that_a_roll_said_before_its_corrections_is_erased(town: Town) -> None:
    admin, election, surname = await town.admin(), await town.draft([]), secrets.token_hex(4)
    names = f"Ava {surname}", f"Eva {surname}", f"Eve {surname}"
    await town.organiser.upload_roll(election, [RollMember(number="1", name=names[0])])
    for number, name in enumerate(names[1:], 2):
        await change(town, election, (await roll(town, election))[0], number=f"{number}", name=name)
    await town.organiser.cancel(election)
    assert stored(town, *names) == list(names)
    await erase(town, admin, (await roll(town, election))[0]["id"])
    assert stored(town, *names) == []


async def test_the_owner_of_a_mistyped_address_is_not_erased_with_the_member(town: Town) -> None:
    admin, stranger, election = await town.admin(), await town.account(), await town.draft([])
    mistyped, meant = (f"{secrets.token_hex(4)}@example.org" for _ in range(2))
    await town.organiser.upload_roll(election, [stranger.email])
    for email in (mistyped, meant):
        await change(town, election, (await roll(town, election))[0], email=email)
    await town.organiser.cancel(election)
    await erase(town, admin, (await roll(town, election))[0]["id"])
    assert stored(town, stranger.email, mistyped, meant) == [stranger.email]
    assert (await stranger.me())["email"] == stranger.email


async def test_whoever_gets_a_role_or_a_seat_is_mailed(town: Town) -> None:
    admin, address = await town.admin(), f"{secrets.token_hex(4)}@example.org"
    for role in ("organiser", "organiser", "admin"):
        await admin.api.ask("POST", "/api/roles", {"email": address, "role": role})
    await town.organiser.committee(await town.draft([])).appoint(address, "observer")
    await until(lambda: len(town.letters(to=address)) >= 3)
    [organising], [administering] = (town.letters(words, address) for words in ("organise votes", "an admin"))
    assert "/manage/" in text_of(organising) and "/ops/" in text_of(administering)
    assert len(town.letters(to=address, kind="observer")) == 1
