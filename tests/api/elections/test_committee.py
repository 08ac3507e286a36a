"""Further organisers, observers, a successor, and records that are kept."""

from datetime import UTC, datetime, timedelta

import pytest

from ballot.client.account import Account
from ballot.client.api import Api, Refused
from ballot.client.committee import Committee
from ballot.client.organiser import Organiser
from ballot.http.app import OPERATIONS
from ballot.ledger.format.base64url import b64
from tests.support.api.accounts import organiser, seated
from tests.support.api.hall import motion
from tests.support.town import FRUIT, PASSWORD, Town, refusal
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]


async def test_the_treasurer_helps_without_a_role_and_the_log_says_who_did_what(town: Town) -> None:
    secretary, draft = await organiser(town)
    treasurer = await seated(town, secretary, draft, "organiser")
    helping = Organiser(treasurer.api)
    [listed] = (await treasurer.api.ask("GET", "/api/elections?role=organiser")).json()["elections"]
    assert (listed["id"], listed["seat"]) == (b64(draft), "organiser")
    await helping.upload_roll(draft, ["ada@example.org"])
    await Organiser(secretary.api).amend(draft, {"title": "Annual vote"})
    await helping.open(draft)
    await helping.close(draft)
    assert await refusal(helping.draft("Her own", [FRUIT])) == "RoleMissing"
    acts = (await Committee(secretary.api, draft).acts())["acts"]
    assert [(one["kind"], one["by"]["email"]) for one in acts] == [
        ("ElectionDrafted", secretary.email),
        ("CommitteeChanged", secretary.email),
        ("VotersAdded", treasurer.email),
        ("ElectionAmended", secretary.email),
        ("ElectionOpened", treasurer.email),
        ("ElectionClosed", treasurer.email),
    ]


async def test_an_observer_sees_roll_and_mail_and_every_change_is_refused(town: Town) -> None:
    owner, draft = await organiser(town)
    await Organiser(owner.api).upload_roll(draft, ["ada@example.org"])
    observer, path = await seated(town, owner, draft, "observer"), f"/api/elections/{b64(draft)}"
    assert "ada@example.org" in (await observer.api.ask("GET", f"{path}/roll")).body.decode()
    assert (await observer.api.ask("GET", f"{path}/mail")).status == 200
    watching = Organiser(observer.api)
    for change in (
        watching.amend(draft, {"title": "Mine"}),
        watching.upload_roll(draft, [observer.email]),
        watching.invite_trustee(draft, observer.email, "Me"),
        watching.mail(draft, "invitation"),
        *(watching.open(draft), watching.close(draft), watching.cancel(draft)),
        Committee(observer.api, draft).appoint(observer.email, "organiser"),
        observer.api.ask("POST", f"{path}/mail/test", {"kind": "invitation"}),
    ):
        assert await refusal(change) == "NotOrganiser"


async def test_no_route_that_changes_an_election_admits_its_observer(town: Town) -> None:
    owner, draft = await organiser(town)
    observer = await seated(town, owner, draft, "observer")
    routes = [it for it in OPERATIONS if it.who == "organiser" and it.method != "get" and "election" in it.takes]
    refused_methods = set()
    for route in routes:
        parts = route.path.replace("{number:int}", "2").split("/")
        path = "/".join(b64(draft) if part.startswith("{") else part for part in parts)
        with pytest.raises(Refused, match=r"an observer changes nothing|missing required field") as refused:
            await observer.api.ask(route.method.upper(), path, route.example)
        if "observer" in str(refused.value):
            refused_methods.add(route.method)
    assert refused_methods == {"post", "put", "patch", "delete"}


@pytest.mark.parametrize("seat", ["organiser", "observer"])
async def test_the_token_of_a_committee_member_who_has_signed_out_opens_nothing(town: Town, seat: str) -> None:
    owner, draft = await organiser(town)
    member, path = await seated(town, owner, draft, seat), f"/api/elections/{b64(draft)}/roll"
    assert (await town.ask("GET", path, member)).status == 200
    await member.logout()
    assert (await town.ask("GET", path, member)).status == 401


async def test_a_seat_ends_at_once_and_is_of_one_election(town: Town) -> None:
    owner, draft = await organiser(town)
    helper, other = await seated(town, owner, draft, "organiser"), await Organiser(owner.api).draft("Other", [FRUIT])
    assert await refusal(Committee(helper.api, other).show()) == "NotOrganiser"
    assert await refusal(Organiser(helper.api).election(other)) == "UnknownElection"
    assert (await Committee(owner.api, draft).dismiss(helper.email.upper()))["organisers"] == []
    assert await refusal(Committee(helper.api, draft).show()) == "NotOrganiser"
    assert await refusal(Organiser(helper.api).election(draft)) == "UnknownElection"


async def test_a_seat_is_guarded_by_the_password(town: Town) -> None:
    owner, draft = await organiser(town)
    helper = await seated(town, owner, draft, "organiser", password=True)
    phone = Account(Api(town.line), helper.email, "", town.postbox.code)
    await phone.sign_in(voting=True)
    assert await refusal(Organiser(phone.api).cancel(draft)) == "NotOrganiser"
    assert await refusal(Organiser(phone.api).election(draft)) == "UnknownElection"
    asked = []
    await phone.sign_in(lambda: asked.append(True) or PASSWORD)
    assert asked and (await Organiser(phone.api).election(draft))["seat"] == "organiser"


async def test_an_admin_hands_over_an_election_whose_organiser_is_gone(town: Town) -> None:
    (gone, draft), admin, successor = await organiser(town), await town.admin(), await town.account()
    assert await refusal(Committee(gone.api, draft).hand_over(successor.email)) == "RoleMissing"
    unfinished = (await admin.api.ask("GET", "/api/unfinished-elections")).json()["elections"]
    assert [one["organiser"]["email"] for one in unfinished if one["id"] == b64(draft)] == [gone.email]
    await Committee(admin.api, draft).hand_over(successor.email)
    assert await refusal(Organiser(gone.api).cancel(draft)) == "NotOrganiser"
    await Organiser(successor.api).amend(draft, {"title": "Taken over"})
    acts = (await Committee(successor.api, draft).acts())["acts"]
    assert [one["by"]["email"] for one in acts] == [gone.email, admin.email, successor.email]


async def test_the_contact_follows_a_hand_over_and_a_cancellation_gives_its_reason(town: Town) -> None:
    (gone, election), admin, successor = await organiser(town), await town.admin(), await town.account()
    before, after = Organiser(gone.api), Organiser(successor.api)
    await before.amend(election, {"contact": f"Sue ({gone.email})"})
    await before.upload_roll(election, ["voter@handed.example"])
    await before.open(election)
    await Committee(admin.api, election).hand_over(successor.email)
    await town.caught_up(admin)
    await after.cancel(election, reason="It should say £45.")

    async def is_told() -> bool:
        return bool(town.letters(to="voter@handed.example"))

    await until(is_told)
    [mail] = town.letters(to="voter@handed.example")
    text = mail.get_body(("plain",)).get_content()
    assert (mail["Reply-To"], gone.email in text) == (successor.email, False)
    assert (
        (await after.election(election))["current_contact"]
        == (await after.copy(election))["contact"]
        == successor.email
    )
    assert "The reason: It should say £45." in text and "could not be counted" not in text


async def test_a_meeting_is_handed_over_only_as_a_whole(town: Town) -> None:
    chair, admin, successor = await town.organiser.call_meeting("Meeting"), await town.admin(), await town.account()
    vote = await chair.add_vote(motion())
    await town.caught_up(admin)
    unfinished = {one["id"] for one in (await admin.api.ask("GET", "/api/unfinished-elections")).json()["elections"]}
    assert b64(chair.meeting) in unfinished and b64(vote) not in unfinished
    assert await refusal(Committee(admin.api, vote).hand_over(successor.email)) == "InAMeeting"
    await Committee(admin.api, chair.meeting).hand_over(successor.email)
    await town.caught_up(successor)
    assert (await Organiser(successor.api).election(vote))["seat"] == "organiser"


async def on_a_cancelled_roll(town: Town) -> tuple[Account, Committee]:
    (owner, draft), member = await organiser(town), await town.account(password=True)
    await Organiser(owner.api).upload_roll(draft, [member.email])
    await Organiser(owner.api).cancel(draft)
    return member, Committee(owner.api, draft)


async def test_an_erasure_waits_while_the_records_are_kept_and_says_until_when(town: Town) -> None:
    member, committee = await on_a_cancelled_roll(town)
    await committee.keep_records(in_a_year := datetime.now(UTC) + timedelta(days=365))
    assert await member.erase() == in_a_year
    assert (await member.me())["email"] == member.email
    assert await refusal(committee.keep_records(None)) == "BadRetention"


async def test_an_erasure_that_waited_happens_by_itself(town: Town) -> None:
    member, committee = await on_a_cancelled_roll(town)
    kept_until = town.deadline()
    await committee.keep_records(kept_until)
    assert await member.erase() == kept_until
    await town.advance_clock(kept_until)
    await town.settled()
    assert (await town.ask("GET", "/api/auth/me", member)).status == 401
