"""Asks every route about votes that are full of a marker text, as those who may not read them."""

import asyncio
import random
import re
from collections.abc import Iterator

import msgspec
import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from tests.support.api.route_addresses import address_of
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import scrubbed_town
from tests.support.mix_town import count_mixnet, open_mixnet
from tests.support.nominating import Society
from tests.support.town import Town
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.cluster

SECRET = "Strike-at-dawn"  # noqa: S105
"""It is part of every text of a generated club."""
SPELLINGS = [SECRET, SECRET.encode().hex(), *(b64(SECRET[skip:][:12].encode()) for skip in range(3))]
LEFT_OUT = [(), ("election",), ("election", "from", "to")]
"""Each route is also asked without these parameters, which narrow an answer."""
SIGN_IN = {"way", "fingerprint"}
DATES = {"opens_at", "closes_at", "count_waits", "counts_at", "count_waits_for", "date_changes"}
FOR_OUTSIDERS = {
    "/api/elections/{election}/sign-in": SIGN_IN
    | DATES
    | {"status", "eid", "replaced_by", "organiser_key", "proxies", "scheme"},
    "/api/meetings/{election}/sign-in": SIGN_IN | {"state", "opens_at", "adjourned_at"},
    "/api/nominations/{election}/call": SIGN_IN | {"status", "period", "replaced_by", "unopposed"},
    "/api/ledger/openings/{eid}": {"members", "confirmations"},
}
"""The only routes that tell outsiders anything about an election, with the fields that may have a value."""


@pytest.fixture(scope="module")
def club() -> Iterator[Town]:
    yield from scrubbed_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1")


async def generated_club(club: Town, rng: random.Random, former) -> list[bytes]:
    """A counted vote of each scheme, one that is not counted, a meeting and a call, all with random settings.

    `former` is on each of their lists, and is taken off.
    """
    organiser = club.organiser
    voter = await club.voter()
    emails = [voter.account.email, former.email]

    async def take_off(election):
        [member] = [member async for member in organiser.voters(election, find=former.email)]
        await organiser.remove_voter(election, unb64(member["id"]))

    def settings():
        texts = {"description": SECRET, "organised_by": SECRET, "contact": f"{SECRET}@example.org"}
        return texts | {"audience": rng.choice(["everyone", "listed", "signed-in"]), "proxies": rng.randrange(1, 3)}

    def questions():
        return [Question(SECRET, rng.choice(["plurality", "approval", "irv"]), [SECRET + end for end in "ABC"], 1)]

    mixed, trustees = await open_mixnet(club, emails, questions(), 1, SECRET, late_voters=True, **settings())
    elections = [mixed]
    for scheme in ("blind", "open", rng.choice(["blind", "open"])):
        elections.append(
            await club.open_for(emails, questions(), SECRET, scheme=scheme, late_voters=True, **settings())
        )
    for election in elections:
        await take_off(election)
        await organiser.mail(election, "invitation")
        await club.vote(voter, await voter.fetch_election(election), [rng.randrange(2)])
        await organiser.show_notice(election, SECRET, mail=True)
        if rng.randrange(2):
            await organiser.withdraw_candidate(election, 0, f"{SECRET}C", mail=True)
    await asyncio.gather(count_mixnet(club, mixed, trustees), *map(club.counted, elections[1:3]))
    for election in elections[:3]:
        await organiser.mail(election, "result")
    if rng.randrange(2):
        await organiser.cancel(elections[3], reason=SECRET)

    chair = await organiser.call_meeting(SECRET, **settings())
    await organiser.upload_roll(chair.meeting, emails)
    await chair.write_notes(await chair.add_item(SECRET, SECRET), SECRET)
    vote = await chair.add_vote({"title": SECRET, "questions": msgspec.to_builtins(questions())})
    await chair.begin()
    async for member in organiser.voters(chair.meeting):
        await chair.mark(unb64(member["id"]), present=True)
    await organiser.open(vote)
    await club.counted(vote)
    await take_off(chair.meeting)
    await organiser.mail(chair.meeting, "invitation")
    if rng.randrange(2):
        await chair.end()

    fields = {"title": SECRET, **settings()}
    society = await Society().begin(
        club, {"title": SECRET}, meeting=rng.randrange(2), fields=fields, instructions=SECRET
    )
    await society.nominate("Ada Berg", statement=SECRET)
    await organiser.upload_roll(unb64(society.id), [former.email])
    await take_off(unb64(society.id))
    return [*elections, chair.meeting, vote, unb64(society.id)]


def has_text(told) -> bool:
    return any(spelling.encode() in told.body for spelling in SPELLINGS)


def mail_has_text(mail) -> bool:
    bodies = [str(part.get_content()) for part in mail.walk() if not part.is_multipart()]
    return any(spelling in text for text in (*mail.values(), *bodies) for spelling in SPELLINGS)


async def test_no_route_mail_or_metric_gives_outsiders_a_text_or_a_result(club: Town) -> None:
    stranger, neighbour, former = [await club.account() for _ in range(3)]
    await club.open_for([neighbour.email])
    names = await generated_club(club, random.Random(1), former)
    elections = [await club.organiser.election(name) for name in names]
    await club.caught_up()
    paths = (await club.ask("GET", "/api/openapi.json")).json["paths"]
    answered = {}
    for path, operations in paths.items():
        for method, operation in operations.items():
            content = operation.get("requestBody", {}).get("content", {})
            body = content["application/json"].get("example", {}) if "application/json" in content else None
            # A role is checked before the election is read, so one election is enough there.
            tried = elections[:1] if operation["x-who"] in ("organiser", "admin") else elections
            outsiders = [None, stranger, neighbour, former]
            if path.startswith("/api/auth") and operation["x-who"] == "user" and method != "get":
                outsiders = [None, await club.account()]  # It may end the login.
            for address in {address_of(path, operation, shown, left_out) for shown in tried for left_out in LEFT_OUT}:
                for outsider in outsiders:
                    told = await asyncio.wait_for(club.ask(method.upper(), address, outsider, body), PATIENCE_S)
                    assert told.status != 500 and not has_text(told), (method, address, told.body)
                    if told.status < 300 and re.search("{election}|{eid}", path):
                        filled = {name for name, value in told.json.items() if value}
                        answered[path] = answered.get(path, set()) | filled
    assert {path: fields for path, fields in answered.items() if fields - FOR_OUTSIDERS.get(path, set())} == {}
    assert answered.keys() >= FOR_OUTSIDERS.keys()
    opened_at = elections[0]["opened_at"]
    for address in (
        f"/api/ledger/entries?from={opened_at}&to={opened_at}",
        f"/api/nominations/{elections[-1]['id']}/call",
    ):
        assert has_text(await club.ask("GET", address, club.organiser_account))

    metrics = await club.ask("GET", "/api/_diag/metrics")
    assert metrics.status == 200 and not has_text(metrics)
    assert not [name for name in names if b64(name).encode() in metrics.body or name.hex().encode() in metrics.body]

    await club.settled()
    recipients = {mail["To"].addresses[0].addr_spec for mail in club.letters() if mail_has_text(mail)}
    assert len(recipients) > 1 and recipients.isdisjoint(account.email for account in (stranger, neighbour, former))


async def test_only_a_reader_gets_the_letterhead_with_her_code(club: Town) -> None:
    member, neighbour = "member@example.org", "neighbour@example.org"
    await club.open_for([neighbour])
    election = await club.open_for([member], organised_by=SECRET)
    for email in (member, neighbour):
        await club.ask("POST", "/api/auth/code", None, {"email": email, "election": b64(election)})
        await club.postbox.code(email)
    assert [SECRET in club.letters(to=email)[-1].as_string() for email in (member, neighbour)] == [True, False]


async def test_no_route_shows_a_text_to_somebody_who_was_removed_or_whose_draft_was_deleted(club: Town) -> None:
    society = await Society().begin(club, {"title": SECRET}, meeting=True, fields={"title": SECRET})
    meeting = unb64(society.id)
    await society.nominate("Cy Roy", statement=SECRET)
    removed, listed = [await society.account(name) for name in ("Ada Berg", "Bo Muller")]
    shown = await society.election()
    paths = (await club.ask("GET", "/api/openapi.json")).json["paths"]
    routes = {path: own["get"] for path, own in paths.items() if own.get("get", {}).get("x-who") == "user"}

    async def routes_with_text(account):
        addresses = {path: address_of(path, operation, shown) for path, operation in routes.items()}
        return {path for path, address in addresses.items() if has_text(await club.ask("GET", address, account))}

    assert await routes_with_text(listed) == {
        "/api/auth/erase",
        "/api/meetings",
        "/api/meetings/{election}/motions",
        "/api/nominations/{election}/own",
    }
    agenda = (await club.ask("GET", f"/api/meetings/{society.id}/motions", listed)).json
    assert "Cy Roy" not in str(agenda), "nominees are not shown before the ballot is confirmed"
    [voter] = [voter async for voter in club.organiser.voters(meeting, find="Ada")]
    await club.organiser.remove_voter(meeting, unb64(voter["id"]))
    await club.caught_up()
    assert await routes_with_text(removed) == set()
    await club.organiser.chair(meeting).end()
    await club.caught_up()
    assert await routes_with_text(listed) == set()
