"""Who may ask for an erasure, and when a draft lets somebody go."""

import psycopg
import pytest

from ballot.ledger.format.base64url import b64, unb64
from tests.support.api.mail import mail_counts
from tests.support.api.stored import private_parts
from tests.support.town import Town, refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_an_admin_erases_somebody_who_never_had_an_account(town: Town) -> None:
    admin = await town.admin()
    election = await town.draft([])
    address = f"nobody{next(town.numbers)}@example.org"
    await town.organiser.upload_roll(election, [address, "somebody.else@example.org"])
    vault = town.cluster.nodes[0].settings.vault()
    with psycopg.connect(town.cluster.nodes[0].settings.dsn) as connection:
        query = "select voter from roll_tags where tag = %s"
        [user] = connection.execute(query, (vault.address_tag(address),)).fetchone() or (b"",)
    path = f"/api/users/{b64(user)}/erase"
    assert await refusal(town.organiser_account.api.ask("POST", path, {})) == "RoleMissing"
    assert await refusal(admin.api.ask("POST", path, {})) == "OnActiveRoll"
    await town.organiser.cancel(election)
    await town.caught_up()
    assert (await admin.api.ask("POST", path, {})).status == 204
    assert await refusal(admin.api.ask("POST", path, {})) == "UnknownUser"
    everything = b"".join(data for _, data in private_parts(town.cluster.nodes[0]).values())
    assert address.encode() not in everything
    assert b"somebody.else@example.org" in everything
    organiser = b64(town.organiser_account.id)
    await town.draft([])
    assert await refusal(admin.api.ask("POST", f"/api/users/{organiser}/erase", {})) == "OnActiveRoll"


async def test_who_was_taken_off_the_roll_of_a_draft_is_erased_and_the_draft_goes_on(town: Town) -> None:
    gone, other = await town.voter(password=True), await town.voter()
    election = await town.draft([gone, other])
    api, roll = town.organiser_account.api, f"/api/elections/{b64(election)}/roll"
    [voter] = [one["id"] for one in (await api.ask("GET", roll)).json()["voters"] if one["email"] == gone.account.email]
    await api.ask("DELETE", f"{roll}/{voter}")
    await gone.account.erase()
    assert gone.account.email.encode() not in b"".join(one for _, one in private_parts(town.cluster.nodes[0]).values())
    assert await refusal(api.ask("PATCH", f"{roll}/{voter}", {"weight": 1})) == "UnknownVoter"
    assert (await town.organiser.open(election))["roll_size"] == 1
    await town.vote(other, await other.fetch_election(election))
    assert (await town.audit()).findings == []


async def test_who_was_mailed_by_a_draft_and_taken_off_is_erased_only_when_it_is_over(town: Town) -> None:
    election, admin = await town.draft([]), await town.admin()
    await town.organiser.upload_roll(election, ["mailed@draft.example"])
    await town.organiser.mail(election, "invitation")
    await mail_counts(town, election, 1)
    [voter] = [one["id"] async for one in town.organiser.voters(election)]
    await town.organiser.remove_voter(election, unb64(voter))
    await town.caught_up()
    assert await refusal(admin.api.ask("POST", f"/api/users/{voter}/erase", {})) == "OnActiveRoll"
    await town.organiser.cancel(election)
    await town.caught_up()
    await admin.api.ask("POST", f"/api/users/{voter}/erase", {})
    await town.caught_up()
    parts = private_parts(town.cluster.nodes[0]).values()
    assert not any(b"mailed@draft.example" in part for _, part in parts)
    assert {"kind": "invitation", "state": "sent", "count": 1} in (await town.organiser.mailed(election))["counts"]
