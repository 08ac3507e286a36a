"""Mail to a roll by a real node: what is sent, what comes back, and what the organiser sees of it."""

import asyncio
import os
import subprocess
import sys
from pathlib import Path

import msgspec
import pytest

from ballot.ledger.format.base64url import b64
from ballot.mail.bounce import read_bounce
from ballot.node.operator import OperatorError, record_bounce
from tests.support.api.mail import mail_counts, returned
from tests.support.mail import text_of
from tests.support.town import FRUIT, Town, refusal
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_an_organiser_sees_every_voters_mail_and_nobody_else_does(town: Town) -> None:
    stranger, election = await town.account(), await town.draft([])
    people = [f"paged{n}@example.org" for n in range(5)]
    await town.organiser.upload_roll(election, people)
    await town.organiser.mail(election, "invitation")
    assert await mail_counts(town, election, len(people)) == {"sent": len(people)}
    path, listed = f"/api/elections/{b64(election)}/mail", []
    cursor: str | None = ""
    while cursor is not None:
        asked = f"{path}?limit=2&kind=invitation&state=sent" + (f"&cursor={cursor}" if cursor else "")
        page = (await town.organiser_account.api.ask("GET", asked)).json()
        listed += [mail["email"] for mail in page["mail"]]
        cursor = page["next"]
    assert sorted(listed) == people
    assert await refusal(stranger.api.ask("GET", path)) == "NotOrganiser"


async def test_a_voter_is_told_of_a_credential_and_mail_that_comes_back_is_noted(town: Town) -> None:
    voters = [await town.voter() for _ in range(2)]
    election = await town.opened(voters)
    await voters[0].ask_credential(election)
    assert await mail_counts(town, election.id, 1) == {"sent": 1}
    title = (await town.organiser.election(election.id))["title"]
    (note,) = town.letters(title)
    assert note["To"] == voters[0].account.email
    await town.organiser.mail(election.id, "reminder")
    await mail_counts(town, election.id, 2)
    (reminder,) = [letter for letter in town.letters(title) if "Reminder" in letter["Subject"]]
    assert reminder["To"] == voters[1].account.email
    await town.caught_up()
    settings = town.cluster.nodes[0].settings
    await record_bounce(settings, read_bounce(returned(reminder)))
    forged = read_bounce(returned(reminder))._replace(voter=voters[0].account.id)
    with pytest.raises(OperatorError, match="not sent by this cluster"):
        await record_bounce(settings, forged)
    await town.caught_up()
    shown = {mail["kind"]: mail for mail in (await town.organiser.mailed(election.id))["mail"]}
    assert shown["reminder"]["state"] == "bounced" and shown["reminder"]["reason"] == "5.1.1"
    assert shown["issued"]["state"] == "sent"
    assert await refusal(town.organiser.mail(election.id, "reminder")) == "TooSoon"
    path, api = f"/api/elections/{b64(election.id)}", town.organiser_account.api
    roll = (await api.ask("GET", f"{path}/roll")).json()["voters"]
    assert {(one["id"], one["email"]) for one in roll} == {(one["voter"], one["email"]) for one in shown.values()}
    await api.ask("POST", f"{path}/mail/again", {})
    assert await mail_counts(town, election.id, 2) == {"sent": 2}
    assert len(town.letters(title, to=voters[1].account.email)) == 2


async def test_the_command_asks_the_mail_server_to_try_again_while_the_node_is_down(town: Town, tmp_path: Path) -> None:
    address = f"moved{next(town.numbers)}@example.org"
    election = await town.draft([])
    await town.organiser.upload_roll(election, [address])
    await town.organiser.mail(election, "invitation")
    await mail_counts(town, election, 1)
    notification = returned(*town.letters(to=address))

    def pipe(changes: dict[str, str]) -> int:
        environment = os.environ | town.cluster.nodes[0].environment | changes
        command = [sys.executable, "-m", "ballot", "operator", "bounce"]
        return subprocess.run(command, input=notification, env=environment, capture_output=True).returncode

    without_ledger = {"BALLOT_STATE": str(tmp_path)}
    without_database = {"BALLOT_DSN": f"host={tmp_path}"}
    statuses = [await asyncio.to_thread(pipe, changes) for changes in (without_ledger, without_database, {})]
    assert statuses == [75, 75, 0]
    assert await mail_counts(town, election, 0) == {"bounced": 1}


async def test_the_preview_of_a_correction_is_the_letter_that_voters_then_get(town: Town) -> None:
    email, api = f"reader{next(town.numbers)}@example.org", town.organiser_account.api
    closes, later = "2037-06-19T18:00:00Z", "2037-06-26T18:00:00Z"
    election = await town.open_for([email], [FRUIT], closes_at=closes, personal_links=False)
    path, name = f"/api/elections/{b64(election)}", FRUIT.options[0]
    unknown = {"kind": "notice", "withdrawal": {"name": "Nobody"}}
    assert await refusal(api.ask("POST", f"{path}/mail/preview", unknown)) == "UnknownCandidate"
    for planned, route, body, words in (
        ({"kind": "invitation"}, "mail", {"kind": "invitation"}, "19 June"),
        ({"kind": "dates", "closes_at": later}, "deadline", {"closes_at": later, "mail": True}, "26 June"),
        ({"kind": "notice", "notice": "At\teight. "}, "notice", {"text": "At\teight. ", "mail": True}, "At eight."),
        ({"kind": "notice", "withdrawal": {"name": name}}, "withdraw", {"name": name, "mail": True}, name),
        ({"kind": "cancellation", "reason": "Too few."}, "cancel", {"reason": "Too few."}, "Too few."),
    ):
        shown = (await api.ask("POST", f"{path}/mail/preview", planned)).json()["text"]
        assert words in shown
        await api.ask("POST", f"{path}/{route}", body)
        await until(lambda shown=shown: shown in map(text_of, town.letters(to=email)))  # type: ignore[misc]


async def test_an_invitation_is_previewed_before_its_election_or_its_correction_exists(town: Town) -> None:
    email, api = f"reader{next(town.numbers)}@example.org", town.organiser_account.api
    draft = {"title": "Boat", "organised_by": "Heron", "closes_at": "2037-06-19T18:00:00Z", "questions": []}
    assert await refusal(api.ask("POST", "/api/mail/preview", draft | {"time_zone": "Nowhere"})) == "BadDefinition"
    assert await refusal((await town.account()).api.ask("POST", "/api/mail/preview", draft)) == "RoleMissing"
    shown = (await api.ask("POST", "/api/mail/preview", draft)).json()["text"]
    first = (await api.ask("POST", "/api/elections", draft | {"questions": [msgspec.to_builtins(FRUIT)]})).json()["id"]
    path = f"/api/elections/{first}"
    for route, body in (("roll", {"voters": [{"email": email}]}), ("open", {}), ("mail", {"kind": "invitation"})):
        await api.ask("POST", f"{path}/{route}", body)
    await until(lambda: shown.replace("#…", f"#{first}") in map(text_of, town.letters(to=email)))

    assert await refusal(api.ask("POST", f"{path}/mail/preview", {"reissue": {"title": ""}})) == "BadDefinition"
    changes = {"title": "Boats", "closes_at": "2037-06-26T18:00:00Z"}
    shown = (await api.ask("POST", f"{path}/mail/preview", {"reissue": changes, "reason": "Two."})).json()["text"]
    assert all(words in shown for words in ("Boats", "26 June", "The reason: Two."))
    second = (await api.ask("POST", f"{path}/reissue", changes | {"reason": "Two."})).json()["id"]
    await until(lambda: shown.replace(first, second) in map(text_of, town.letters(to=email)))


async def test_an_organiser_sees_the_letter_tries_it_and_learns_how_long_it_takes(town: Town) -> None:
    title, api = f"Election {next(town.numbers)}", town.organiser_account.api
    fields = {"organised_by": "Heron", "contact": "sue@example.org", "closes_at": "2037-06-19T00:30:00+02:00"}
    made = (
        await api.ask("POST", "/api/elections", {"title": title, "questions": [msgspec.to_builtins(FRUIT)], **fields})
    ).json()
    path = f"/api/elections/{made['id']}"
    await api.ask("POST", f"{path}/roll", {"voters": [{"email": "only@example.org"}]})
    shown = (await api.ask("GET", f"{path}/mail/preview")).json()
    assert made["time_zone"] == "+02:00" and "Friday, 19 June 2037, 00:30 (UTC+02:00)" in shown["text"]
    assert (await api.ask("POST", f"{path}/mail/test", {})).json()["state"] == "sent"
    [letter] = town.letters(title)
    assert (letter["To"], letter["Reply-To"], text_of(letter)) == (
        town.organiser_account.email,
        "sue@example.org",
        shown["text"],
    )
    forecast = (await api.ask("GET", f"{path}/mail/forecast")).json()
    assert (forecast["mails"], forecast["paused"]) == (1, None)
    assert await refusal(api.ask("PATCH", path, {"time_zone": "Mars/Olympus"})) == "BadDefinition"
    stranger = await town.account()
    for method, tail in (("GET", "preview"), ("GET", "forecast"), ("POST", "test"), ("POST", "again")):
        assert (
            await refusal(stranger.api.ask(method, f"{path}/mail/{tail}", {} if method == "POST" else None))
            == "NotOrganiser"
        )
    assert await refusal(stranger.api.ask("GET", "/api/_diag/mail")) == "RoleMissing"


async def test_a_codes_mail_names_the_election_once_it_is_open(town: Town) -> None:
    addresses = [f"code{next(town.numbers)}@example.org" for _ in range(3)]
    opened, draft = await town.open_for(addresses), await town.draft([])
    await town.organiser.upload_roll(draft, addresses)
    await town.caught_up()
    for address, election in zip(addresses, (opened, draft, bytes(16)), strict=True):
        is_named = election == opened
        await town.ask("POST", "/api/auth/code", body={"email": address, "election": b64(election)})
        await until(lambda: bool(town.letters(to=address)))  # noqa: B023
        title = f": {(await town.organiser.election(opened))['title']}" * is_named
        assert town.letters(to=address)[0]["Subject"] == f"Your code{title}"


async def test_the_mail_of_an_earlier_order_is_told_apart(town: Town) -> None:
    election = await town.open_for([f"twice{n}@example.org" for n in range(3)], late_voters=True)
    await town.organiser.mail(election, "dates")
    await mail_counts(town, election, 3)
    first = await town.organiser.mailed(election)
    assert first["sent_earlier"] == []
    await town.organiser_account.api.ask("DELETE", f"/api/elections/{b64(election)}/roll/{first['mail'][0]['voter']}")
    await town.organiser.mail(election, "dates")
    await town.settled()
    second = await town.organiser.mailed(election)
    assert second["counts"] == [{"kind": "dates", "state": "sent", "count": 3}]
    assert second["sent_earlier"] == [{"kind": "dates", "state": "sent", "count": 1}]
