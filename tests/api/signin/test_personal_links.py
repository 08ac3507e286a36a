"""Personal links: what one opens, what it does not, and what ends it."""

import os

import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.ledger.store.vault import Vault
from ballot.lists.members import RollMember
from tests.support.coded import BLINDED, Coded
from tests.support.links import link_login, mailed_link, vote
from tests.support.mail import text_of
from tests.support.town import FRUIT, Town, refusal
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

MOTION = {"questions": [{"text": "Shall we?", "method": "motion", "options": ["Yes", "No"], "max_choices": 1}]}


def address(town: Town) -> str:
    return f"member{next(town.numbers)}@example.org"


async def invited(town: Town, *members: RollMember, **more) -> bytes:
    settings = {"personal_links": True, "late_voters": True} | more
    election = await town.organiser.draft(f"Election {next(town.numbers)}", [FRUIT], **settings)
    await town.organiser.upload_roll(election, members)
    await town.organiser.open(election)
    await town.organiser.mail(election, "invitation")
    return election


async def ballots(account, election: bytes) -> list[dict]:
    return (await account.api.ask("GET", f"/api/elections/{b64(election)}")).json()["voters"]


def test_a_link_stays_the_same_when_a_data_key_is_added() -> None:
    old, new = os.urandom(32), os.urandom(32)
    assert Vault(old).link_tag(b"x") == Vault(old + new).link_tag(b"x") != Vault(new).link_tag(b"x")


async def test_a_link_is_for_one_member_and_one_election_and_gives_no_role(town: Town) -> None:
    own, family = town.organiser_account.email, address(town)
    names = {"Olga": own, "Cy": family, "Dee": family}
    election = await invited(town, *(RollMember(name=name, email=email) for name, email in names.items()))
    other, path = await town.open_for([own]), f"/api/elections/{b64(election)}"
    links = {name: await mailed_link(town, election, email, f"{name},") for name, email in names.items()}
    assert all("not forward" in text_of(mail) and "code" not in text_of(mail) for mail in town.letters(to=family))

    for node, (name, link) in enumerate(links.items()):
        assert [one["name"] for one in await ballots(await link_login(town, link, node), election)] == [name]
    olga, cy, dee = [await link_login(town, link) for link in links.values()]
    for method, what in [("GET", f"{path}/roll"), ("GET", "/api/auth/me"), ("DELETE", "/api/auth/sessions")]:
        assert await refusal(olga.api.ask(method, what)) == "OnlyForVoting"
    assert [one["id"] for one in (await olga.api.ask("GET", "/api/elections")).json()["elections"]] == [b64(election)]
    assert await refusal(ballots(olga, other)) == "NotAuthenticated"
    assert await refusal(link_login(town, links["Olga"].replace(b64(election), b64(other)))) == "LinkEnded"
    assert await refusal(link_login(town, links["Olga"][:-1])) == "LinkEnded"

    request = {"blinded": b64(BLINDED), "refresh_token": cy.refresh_token}
    assert await refusal(cy.api.ask("POST", f"{path}/credential", request | {"voter": b64(dee.id)})) == "NotOnRoll"
    assert await refusal(dee.api.ask("POST", f"{path}/credential", request)) == "InvalidToken"

    # A second device may have the link where the first had a mailed code.
    await (await town.account(family)).api.ask("PUT", f"{path}/keepsake?voter={b64(cy.id)}", {"data": "AAAA"})
    assert (await cy.api.ask("GET", f"{path}/keepsake")).json() == {"data": "AAAA"}
    await vote(town, cy, election)
    await town.organiser.mail(election, "reminder")
    assert await mailed_link(town, election, family, kind="reminder") == links["Dee"]

    await town.counted(election)
    await town.organiser.mail(election, "result")
    assert await mailed_link(town, election, own, kind="result") == links["Olga"].replace("/vote/", "/e/")
    copy = unb64((await town.organiser.copy(election))["id"])
    await town.organiser.mail(copy, "invitation")
    await link_login(town, await mailed_link(town, copy, own))

    secret = cy.refresh_token
    assert unb64(secret)[16:] not in await town.export()
    assert not any(secret in node.log.read_text() for node in town.cluster.nodes)


async def test_a_correction_ends_the_link_and_its_login_for_good(town: Town) -> None:
    first, second = address(town), address(town)
    election = await invited(town, RollMember(name="Ann", email=first), RollMember(email=address(town)))
    link, roll = await mailed_link(town, election, first), f"/api/elections/{b64(election)}/roll"
    login, ask = await link_login(town, link), town.organiser_account.api.ask

    async def has_ended(link, login) -> bool:
        await town.caught_up()
        refusals = await refusal(link_login(town, link)), await refusal(ballots(login, election))
        return refusals == ("LinkEnded", "NotAuthenticated")

    await ask("PATCH", f"{roll}/{b64(login.id)}", {"email": second})
    moved = await link_login(town, await mailed_link(town, election, second))
    assert await has_ended(link, login)

    await ask("PATCH", f"{roll}/{b64(moved.id)}", {"email": first})
    newer = await mailed_link(town, election, first, other_than=link)
    back = await link_login(town, newer)
    assert back.id == login.id and await has_ended(link, login)

    await ask("PATCH", f"{roll}/{b64(back.id)}", {"name": "Anne"})
    renamed = await mailed_link(town, election, first, "Anne,")
    anne = await link_login(town, renamed)
    await town.organiser.remove_voter(election, anne.id)
    assert await has_ended(renamed, anne)


async def test_erasure_ends_the_link(town: Town) -> None:
    email = address(town)
    election = await invited(town, RollMember(name="Eve", email=email))
    link = await mailed_link(town, election, email)
    login = await link_login(town, link)
    await town.organiser.cancel(election, mail=False)
    admin = await town.admin()
    await admin.api.ask("POST", f"/api/users/{b64(login.id)}/erase", {})
    await town.caught_up(admin)
    assert await refusal(link_login(town, link)) == "LinkEnded"
    assert await refusal(ballots(login, election)) == "NotAuthenticated"


@pytest.mark.small_classes
async def test_one_link_serves_a_whole_meeting_and_the_proxies_that_its_owner_holds(town: Town) -> None:
    chair, emails = (
        await town.organiser.call_meeting("Owners", personal_links=True, proxies=1),
        [address(town) for _ in "ab"],
    )
    await town.organiser.upload_roll(chair.meeting, emails)
    await town.organiser.mail(chair.meeting, "invitation")
    links = [await mailed_link(town, chair.meeting, email) for email in emails]
    holder, absent = [await link_login(town, link) for link in links]
    path = f"/api/elections/{b64(chair.meeting)}"
    await absent.api.ask("POST", f"{path}/proxy", {"holder": b64(holder.id)})
    await town.organiser_account.api.ask("PATCH", f"{path}/roll/{b64(holder.id)}", {"weight": 2})
    await chair.begin()
    await town.caught_up()
    await holder.api.ask("POST", f"/api/meetings/{b64(chair.meeting)}/attendance", {"present": True})
    motion = await chair.add_vote(MOTION)
    await town.organiser.open(motion)
    await town.caught_up()
    for ballot in await ballots(holder, motion):
        await vote(town, holder, motion, ballot["id"])
    assert await town.cast_count(motion) == 2
    await town.counted(motion)

    await town.organiser.amend(chair.meeting, {"personal_links": False})
    assert await refusal(link_login(town, links[0])) == "LinkEnded"
    await chair.end()


async def test_with_mail_and_letter_the_link_replaces_only_the_mailed_code(town: Town) -> None:
    emails = tuple(address(town) for _ in range(3))
    coded = await Coded.opened(town, "both", emails, personal_links=True)
    await town.organiser.mail(coded.id, "invitation")
    login = await link_login(town, await mailed_link(town, coded.id, emails[0]))
    request = {"blinded": b64(BLINDED), "refresh_token": login.refresh_token}
    assert await refusal(login.api.ask("POST", f"{coded.path}/credential", request)) == "CodeNeeded"
    assert (await login.api.ask("POST", f"{coded.path}/credential", request | coded.request(login.id))).status == 201


async def test_links_are_off_unless_asked_for_and_a_preview_has_no_secret(town: Town) -> None:
    email = address(town)
    plain = await town.open_for([email])
    await town.organiser.mail(plain, "invitation")
    await until(lambda: town.letters(to=email))
    assert "/link=" not in text_of(town.letters(to=email)[0])
    assert (await town.organiser.election(plain))["personal_links"] is False
    linked = address(town)
    election = await invited(town, RollMember(email=linked))
    preview = (await town.organiser_account.api.ask("GET", f"/api/elections/{b64(election)}/mail/preview")).json()
    assert "not forward" in preview["text"] and "/link=" not in preview["text"]
    assert "sample has the public link" in preview["text"] and "for you alone" not in preview["text"]
    await until(lambda: town.letters(to=linked))
    assert "sample" not in text_of(town.letters(to=linked)[0])
