"""What must hold after an upgrade for the elections of `stored_contests.py`."""

from datetime import UTC, datetime, timedelta

from ballot.client.api import Api
from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from tests.promises.stored_contests import MEMBERS, POSITIONS, Society
from tests.support import node
from tests.support.small_classes import open_by_name_if_exposed

CORRECTED = {
    "one office": [["Lea"], ["Max"]],
    "moved up": [[], ["Max"]],
    "reserved seat": [["Bo", "Ann"]],
    "tie in a limit": [["Cy"]],
    "tied terms": [["Ada", "Bo"]],
}
"""Whom today's rules would seat, where that or a term differs from what 0.4.0 decided."""


def without_new_fields(current, recorded):
    if isinstance(current, dict) and isinstance(recorded, dict):
        return {name: without_new_fields(value, recorded[name]) for name, value in current.items() if name in recorded}
    if isinstance(current, list) and isinstance(recorded, list) and len(current) == len(recorded):
        return list(map(without_new_fields, current, recorded))
    return current


def winners(results, field="decision"):
    return [[seat["name"] for seat in decision["seats"]] for decision in results[field]]


async def end_contests(club, kept, corrected, folder):
    elections = {title: unb64(election) for title, election in kept["elections"].items()}
    script = Api(club.line)
    script.bearer = kept["api_key"]
    audited = {report.election: report.decision for report in (await club.audit()).elections}
    for title, recorded in kept["decisions"].items():
        assert without_new_fields(await Organiser(script).results(elections[title]), recorded) == recorded, title
        assert [[seat.name for seat in own.seats] for own in audited[elections[title].hex()]] == winners(recorded), (
            title
        )
    society = Society(club)
    await check_corrected(society, {title: elections[title] for title in kept["decisions"]}, corrected, folder)
    await end_runoffs(society, elections)
    await end_nominations(society, elections)


async def check_corrected(society, counted, expected, folder):
    """The committee and both audits are told what today's rules would decide. A voter's results do not say it."""

    def corrected(results):
        field = "corrected_decision"
        return {title: winners(own, field) for title, own in zip(counted, results, strict=True) if own.get(field)}

    voter = Organiser((await society.account(MEMBERS[0])).api)
    told = corrected([await society.organiser.results(election) for election in counted.values()])
    assert told == expected, told
    assert corrected([await voter.results(election) for election in counted.values()]) == {}
    (export := folder / "upgraded.ballots").write_bytes(
        (await society.club.admin.ask("GET", "/api/ledger/export")).body
    )
    for report in ((await society.club.audit()).to_json(), *node.audits([export], "", [])):
        audited = {own["election"]: own for own in report["elections"]}
        assert corrected([audited[election.hex()] for election in counted.values()]) == expected


async def end_runoffs(society, elections):
    await open_by_name_if_exposed(society.organiser, elections["drafted runoff"])
    for title in ("open runoff", "drafted runoff"):
        for address in MEMBERS[1:3]:
            await society.vote(elections[title], address, [[1]])
        await society.club.count(elections[title])
        assert winners(await society.organiser.results(elections[f"before {title}"])) == [["Bo"]], title


async def end_nominations(society, elections):
    """It sends the requests of a program for 0.4.0. Emil and Finn lead, but share an employer."""
    ask, path = society.club.admin.ask, f"/api/nominations/{b64(elections['open nominations'])}"
    [gus] = [entry for entry in (await ask("GET", path)).json()["nominations"] if entry["name"] == "Gus Lind"]
    await ask("POST", f"{path}/entries/{gus['id']}/decision", {"accept": True, "version": gus["version"]})
    past = (datetime.now(UTC) - timedelta(minutes=1)).isoformat()
    await ask("PUT", path, {"positions": POSITIONS, "unopposed": "elected", "closes_at": past})
    await ask("POST", f"{path}/ballot", {})

    for title in ("open nominations", "filled ballot", "filled with Yes and No"):
        *confirmations, board = (await open_by_name_if_exposed(society.organiser, elections[title]))["questions"]
        assert [question["options"] for question in confirmations] == ([["Yes", "No"]] if "Yes" in title else [])
        assert board["options"] == ["Emil Muller", "Finn Dahl", "Gus Lind"], title
        assert all("I can add." in about["text"] for about in board["about"])
        for address, answer in zip(MEMBERS, ([0, 1], [0, 1], [0, 2]), strict=False):
            await society.vote(elections[title], address, [*([0] for _ in confirmations), answer])
        await society.club.count(elections[title])
        results = await society.organiser.results(elections[title])
        assert winners(results)[-1] == ["Emil Muller", "Gus Lind"], title
        unopposed = [name for position in results["unopposed"] for name in position["names"]]
        assert unopposed == ([] if confirmations else ["Dora Berg"]), title
