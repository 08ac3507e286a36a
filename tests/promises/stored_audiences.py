"""More for `stored.py`: a counted election, an open one, a draft and a meeting for each audience.

They are kept on a public server and on one for members. `readers.json` has what each kind of reader was answered.
"""

import json

from ballot.ledger.format.base64url import b64, unb64
from tests.promises.cases import FAR_AWAY
from tests.support.drafting import Vote, contest
from tests.support.town import FRUIT

SERVERS = {"public": {"BALLOT_MEMBERS_ONLY": "0"}, "members": {"BALLOT_MEMBERS_ONLY": "1"}}
AUDIENCES = {"default": {}} | {audience: {"audience": audience} for audience in ("signed-in", "everyone", "listed")}
CHAIR = contest("Chair", "Ada", "Bo")
ROUTES = {
    "counted": ("", "/status", "/results", "/minutes", "/board", "/roll"),
    "open": ("", "/status", "/results", "/named-votes"),
    "draft": ("",),
    "meeting vote": ("", "/results", "/named-votes"),
}


async def hold_for_each_audience(cases):
    committee, town = cases.committee, cases.town
    for audience, fields in AUDIENCES.items():
        secret = await town.open_for(["early@example.org"], [FRUIT], f"{audience} counted", **fields)
        cases[f"{audience} counted"] = Vote(committee, b64(secret))
        await cases.cast("early", cases[f"{audience} counted"], 1)
        await town.counted(secret)
        await town.attested(secret)

        named = {"contests": [CHAIR], "closes_at": FAR_AWAY} | fields
        cases[f"{audience} open"] = await committee.opened(title=f"{audience} open", **named)
        cases[f"{audience} draft"] = await committee.draft(title=f"{audience} draft", **named)

        meeting = await committee.meeting(title=f"{audience} meeting", **fields)
        cases[f"{audience} meeting vote"] = vote = await committee.add_vote(meeting, contests=[CHAIR])
        await vote.open()
        await vote.count({"Ada": 3, "Bo": 4})
        await town.attested(unb64(vote.id))


def _paths(cases):
    """Returns the paths that readers ask for, by a name that has no id."""
    paths = {"export": "/api/ledger/export", "list": "/api/elections"}
    for audience in AUDIENCES:
        for stage, routes in ROUTES.items():
            name = f"{audience} {stage}"
            paths |= {f"{name}{route}": f"/api/elections/{cases[name].id}{route}" for route in routes}
        meeting = cases[f"{audience} meeting vote"].meeting
        paths |= {f"{audience} meeting{route}": f"/api/meetings/{meeting}{route}" for route in ("", "/minutes")}
    return paths


async def answers_to_readers(cases):
    """Returns each reader's status for each path, and the titles of the elections that are listed for her."""
    town = cases.town
    readers = {
        "visitor": None,
        "stranger": await cases.account("stranger"),
        "voter": await cases.account("early"),
        "organiser": town.organiser_account,
    }
    answers = {}
    for reader, account in readers.items():
        statuses = {name: (await town.ask("GET", path, account)).status for name, path in _paths(cases).items()}
        listing = (await town.ask("GET", "/api/elections?limit=200", account)).json
        titles = sorted(election["title"] for election in listing.get("elections", ()))
        answers[reader] = {"statuses": statuses, "titles": titles}
    return answers


async def record_readers(cases):
    (cases.folder / "readers.json").write_text(json.dumps(await answers_to_readers(cases)))


STEPS = (hold_for_each_audience, record_readers)
