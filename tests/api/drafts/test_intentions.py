"""The same intention gives the same draft, whichever interface it comes through.

The JavaScript client is for voters, and drafts nothing.
"""

import asyncio
import json

import pytest

from ballot.ledger.format.base64url import b64, unb64
from tests.support import scripting
from tests.support.drafting import Vote, refused
from tests.support.page_modules import run_in_page
from tests.support.shell import QuickShell

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

MOTION = {"text": "Buy a boat?", "method": "motion", "options": ["Yes", "No", "Abstain"], "max_choices": 1}
TRUSTEES = [{"name": "Tess", "email": "tess@example.org"}, {"name": "Kim", "email": "kim@example.org"}]


def office(*names, **fields):
    return {"text": "Office", "method": "plurality", "options": list(names), "max_choices": 1} | fields


# What is typed into the console, what a program says, and what both must get.
INTENTIONS = {
    "a motion": ("[motion]", {"questions": [MOTION]}, {"methods": ["motion"], "ties": [None], "scheme": "blind"}),
    "an office": ('[office("Ada", "Bo")]', {"questions": [office("Ada", "Bo")]}, {"ties": ["decide"]}),
    "an office with a majority": (
        '[{ ...office("Ada", "Bo"), rules: { needs: ">1/2" } }]',
        {"questions": [office("Ada", "Bo", rules={"needs": ">1/2"})]},
        {"ties": ["open"]},
    ),
    "a board": (
        '[withSeats(office("Ada", "Bo", "Cy"), 2)]',
        {"questions": [office("Ada", "Bo", "Cy", method="approval", max_choices=2, rules={"seats": 2})]},
        {"ties": ["decide"]},
    ),
    "a lone candidate": (
        '[office("Ada")]',
        {"questions": [office("Ada")]},
        {"methods": ["motion"], "nominees": ["Ada"]},
    ),
    "papers": ("[motion]", {"questions": [MOTION], "paper": True}, {"count_waits": True}),
    "trustees": ("[motion]", {"questions": [MOTION], "trustees": TRUSTEES}, {"scheme": "mixnet", "keys_needed": 2}),
}
CONSOLE = """
    const { newCandidate, newElection, newMotion, withSeats } = await import("./web/manage/contests/contest.mjs");
    const { blank, bodyOf } = await import("./web/manage/contests/draft.mjs");
    const { tidyContest } = await import("./web/manage/contests/tidy.mjs");
    const motion = newMotion("Buy a boat?");
    const office = (...names) => ({ ...newElection("Office"), candidates: names.map((name) => newCandidate(name)) });
"""
SHOWN_BY_THE_CONSOLE = ("personal_links", "late_voters", "closes_at", "time_zone")
"""It proposes these, and the organiser sees them."""
OF_ONE_DRAFT = ("id", "version", "drafted_at", "contests", "question_ids", "organiser", "meeting", "trustees")


def settings_of(election):
    return {name: value for name, value in election.items() if name not in (*SHOWN_BY_THE_CONSOLE, *OF_ONE_DRAFT)}


def summary_of(election):
    questions = election["questions"]
    methods = [question["method"] for question in questions]
    return election | {"methods": methods, "ties": [question["rules"].get("ties") for question in questions]}


class Interfaces:
    """Each method drafts an election as the town's organiser, and returns its id."""

    def __init__(self, committee, folder):
        town = committee.town
        self.committee, self.town, self.folder = committee, town, folder
        login = ("--login", str(folder / "login"))
        self.shells = {
            name: QuickShell(town, folder, town.organiser_account.email, name, *login)
            for name in ("organiser", "meeting")
        }
        self.python = scripting.organiser(town)
        town.run(self.shells["organiser"].run("list", *self.shells["organiser"].introduction, code=True))

    async def by_console(self, contests, trustees=(), questions=None, **fields):
        draft = f"{{ ...blank(), title: 'Vote', contests: {contests}, ...{json.dumps(fields)} }}"
        [body] = await asyncio.to_thread(run_in_page, f"{CONSOLE} answer(bodyOf({draft}));", "contests", "manage")
        return await self.by_api(trustees, **body)

    async def by_api(self, trustees=(), **fields):
        vote = Vote(self.committee, (await self.committee.ask("POST", "/elections", {"title": "Vote"} | fields))["id"])
        for trustee in trustees:
            await vote.post("/trustees/invite", **trustee)
        return vote.id

    async def by_file(self, **fields):
        file = self.folder / "election.json"
        file.write_text(json.dumps({"title": "Vote"} | fields))
        return (await self.shells["organiser"].json("draft", str(file)))["election"]

    async def by_client(self, trustees=(), **fields):
        election = unb64((await self.town.organiser.create({"title": "Vote"} | fields))["id"])
        for trustee in trustees:
            await self.town.organiser.invite_trustee(election, **trustee)
        return b64(election)

    async def by_script(self, trustees=(), **fields):
        election = await asyncio.to_thread(self.python.create_election, "Vote", **fields)
        for trustee in trustees:
            await asyncio.to_thread(self.python.request, "POST", f"/api/elections/{election}/trustees/invite", trustee)
        return election

    async def drafts(self, contests, fields):
        ids = [await self.by_console(contests, **fields)]
        ids += [await draft(**fields) for draft in (self.by_api, self.by_file, self.by_client, self.by_script)]
        await self.town.caught_up()
        return [Vote(self.committee, election) for election in ids]


@pytest.fixture
def interfaces(committee, tmp_path):
    return Interfaces(committee, tmp_path)


async def test_every_interface_gives_the_same_draft(interfaces):
    for intention, (contests, fields, expected) in INTENTIONS.items():
        first, *others = [await vote.get() for vote in await interfaces.drafts(contests, fields)]
        assert summary_of(first).items() >= expected.items(), intention
        assert [settings_of(other) for other in others] == [settings_of(first)] * 4, intention


async def test_a_changed_file_corrects_a_trustees_address_and_names_whom_it_leaves_out(interfaces):
    election = await interfaces.by_file(questions=[MOTION], trustees=TRUSTEES)
    file = interfaces.folder / "corrected.json"
    corrected = TRUSTEES[0] | {"email": "Tess.Teller@example.org"}
    file.write_text(json.dumps({"title": "Vote", "questions": [MOTION], "trustees": [corrected]}))
    for invitations in (1, 0):
        answer, remarks = await interfaces.shells["organiser"].run("draft", str(file), "--change", election, "--json")
        assert json.loads(answer)["trustees_invited"] == invitations and "Kim is not in the file" in remarks
    vote = Vote(interfaces.committee, election)
    await interfaces.town.caught_up()
    addresses = {line["email"] for line in (await vote.get("/trustees"))["invited"]}
    assert (addresses, (await vote.get())["scheme"]) == ({"tess.teller@example.org", "kim@example.org"}, "mixnet")


async def test_no_interface_opens_a_secret_vote_by_floor_area(interfaces):
    flats = [{"email": f"flat{area}@example.org", "weight": area} for area in (41, 52, 63, 68, 74, 80)]
    for vote in await interfaces.drafts("[motion]", {"questions": [MOTION]}):
        await vote.post("/roll", voters=flats)
        assert (await refused(vote.open())).refusal == "NotSecret"


async def test_every_interface_gives_the_same_meeting_with_an_amendment(interfaces):
    committee, call = interfaces.committee, {"title": "Meeting", "quorum": "1/2"}
    motion = MOTION | {"rules": {"count_by": "heads", "ties": "decide"}}
    amendment = MOTION | {"text": "Buy two boats?"}
    script = f"""{CONSOLE} const {{ blankMeeting, meetingBodyOf }} = await import("./web/manage/contests/draft.mjs");
        answer(meetingBodyOf(blankMeeting()));
        answer(tidyContest({{ ...motion, rules: {json.dumps(motion["rules"])} }}));
        answer(tidyContest(newMotion("Buy two boats?")));"""
    settings, typed_motion, typed_amendment = await asyncio.to_thread(run_in_page, script, "contests", "manage")
    file = interfaces.folder / "meeting.json"
    file.write_text(json.dumps(call | {"votes": [{"questions": [motion]}]}))
    meetings = [
        (await committee.ask("POST", "/meetings", settings | call))["id"],
        (await committee.ask("POST", "/meetings", call))["id"],
        b64((await interfaces.town.organiser.call_meeting(**call)).meeting),
        (await asyncio.to_thread(interfaces.python.request, "POST", "/api/meetings", call))["id"],
        (await interfaces.shells["meeting"].json("call", str(file)))["meeting"],
    ]
    await interfaces.town.caught_up()
    await committee.add_vote(meetings[0], contests=[typed_motion])
    for meeting in meetings[1:-1]:
        await committee.add_vote(meeting, questions=[motion])
    agendas = []
    for meeting in meetings:
        [vote] = (await committee.ask("GET", f"/meetings/{meeting}"))["votes"]
        ballot = {"contests": [typed_amendment]} if meeting == meetings[0] else {"questions": [amendment]}
        amending = await committee.add_vote(meeting, amends=vote["id"], **ballot)
        agendas.append([settings_of(await Vote(committee, vote["id"]).get()), settings_of(await amending.get())])
    assert agendas[1:] == agendas[:1] * 4
    assert [(vote["needs_quorum"], vote["questions"][0]["rules"]) for vote in agendas[0]] == [
        (True, motion["rules"])
    ] * 2
