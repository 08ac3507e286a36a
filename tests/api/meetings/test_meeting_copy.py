"""A meeting is used again: what its copy has, and what stays behind."""

import json

import pytest

from ballot.client.chair import Chair
from ballot.client.organiser import Organiser
from ballot.http.actions import meeting_copy
from ballot.http.plumbing.problems import Refused
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes
from tests.support.coded import in_days
from tests.support.drafting import Vote, contest, names_in, question, refused
from tests.support.meetings import motion

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

KEY = codes.organiser_key(bytes(32)).public.hex()
PDF = b"%PDF-1.4\n%%EOF\n"


async def copy_of(committee, meeting, **body):
    return await committee.ask("POST", f"/meetings/{meeting}/copy", body)


async def roll_of(committee, meeting):
    return (await committee.ask("GET", f"/elections/{meeting}/roll"))["voters"]


async def candidates_in(committee, meeting):
    """Returns the names for each contest of each vote."""
    votes = [Vote(committee, vote["id"]) for vote in meeting["votes"]]
    return {office["text"]: names_in(office) for vote in votes for office in await vote.contests()}


def titles_in(meeting):
    return [item["title"] for item in meeting["agenda"]["items"]]


def details_of(roll):
    return sorted((voter["email"] or "", voter["name"] or "", voter["weight"], voter["group"]) for voter in roll)


async def test_the_copy_has_the_settings_and_the_members_and_nothing_that_happened(committee):
    settings = {"language": "de", "organised_by": "Choir", "proxies": 2, "needs_quorum": True, "one_office": True}
    details = {"place": "Hall", "chair": "Ada", "minute_taker": "Bo", "opens_at": in_days(3).isoformat()}
    meeting = await committee.plan_meeting(["Cy", "Guest"], quorum="1/4", quorum_by="weight", **settings, **details)
    path = f"/meetings/{meeting}"
    await committee.ask("POST", f"/elections/{meeting}/roll", {"voters": [{"name": "Di", "weight": 1.5, "group": "A"}]})
    ids = {voter["name"]: voter["id"] for voter in await roll_of(committee, meeting)}
    await committee.ask("PUT", f"{path}/guests/{ids['Guest']}", {})
    await committee.ask("POST", f"/elections/{meeting}/proxies", {"member": "Cy", "holder": "Guest"})
    await committee.ask("PUT", f"{path}/proxy-holder", {"member": ids["Guest"]})
    await committee.town.organiser.attach(unb64(meeting), "Rules.pdf", PDF)
    accounts = await committee.add_vote(meeting, questions=[motion("Accounts")])
    chair = Chair(committee.town.organiser_account.api, unb64(meeting))
    await chair.exclude(unb64(accounts.id), unb64(ids["Di"]), "She is the treasurer.")
    await chair.write_notes(unb64(accounts.id), "A long debate.")
    await committee.begin(meeting)
    await chair.end()

    copy = await chair.copy("Next year")

    assert (copy["title"], copy["state"], copy["opens_at"], copy["left_behind"]) == ("Next year", "planned", None, [])
    assert (copy["quorum"], copy["quorum_by"]) == ("1/4", "weight")
    assert {name: copy["list"][name] for name in settings} == settings
    assert [copy["agenda"][name] for name in ("place", "chair", "minute_taker")] == ["Hall", "", ""]
    assert [file["name"] for file in copy["votes"][0]["attachments"]] == ["Rules.pdf"]
    members = [voter for voter in await roll_of(committee, meeting) if not voter["guest"]]
    roll = await roll_of(committee, copy["id"])
    assert details_of(roll) == details_of(members)
    assert {voter["id"] for voter in roll}.isdisjoint(voter["id"] for voter in members)
    for name in ("attendance", "exclusions", "notes"):
        assert not (await committee.ask("GET", f"/meetings/{copy['id']}/{name}"))[name]
    proxies = await committee.ask("GET", f"/elections/{copy['id']}/proxies")
    assert (proxies["proxies"], proxies["named_holder"]) == ([], None)


async def test_the_agenda_is_as_worded_when_the_meeting_began(committee):
    meeting = await committee.plan_meeting()
    path = f"/meetings/{meeting}"
    chair = Chair(committee.town.organiser_account.api, unb64(meeting))
    report = await chair.add_item("Report", "By the chair.")
    dues = await committee.add_vote(meeting, questions=[motion("Dues of 30")])
    tabled = await committee.add_vote(meeting, questions=[motion("Make it 25")], amends=dues.id)
    dropped = await committee.add_vote(meeting, questions=[motion("Dropped before")])
    party = await committee.add_vote(meeting, questions=[motion("Parti")])
    secretary = await committee.add_vote(meeting, questions=[question("Secretary", "Colin", "Priya", ties="decide")])
    await dropped.post("/cancel")
    await party.patch(title="Party", questions=[motion("Party")])
    await chair.put_first([report, unb64(tabled.id)])
    await committee.begin(meeting)
    await committee.ask("PUT", f"{path}/items/{b64(report)}", {"title": "Short report", "text": ""})
    await chair.add_item("Any other business")
    await committee.add_vote(meeting, questions=[motion("Make it 20")], amends=dues.id)
    await party.post("/cancel")
    await secretary.open()
    await secretary.count({"Colin": 7, "Priya": 7})
    await secretary.post("/second-round")
    await dues.patch(title="Dues of 25", questions=[motion("Dues of 25")])
    await dues.open()
    await dues.count(7)
    await chair.annul(unb64(dues.id), "The sum was wrong.")
    await chair.end()

    copy = await copy_of(committee, meeting)

    assert (copy["title"], titles_in(copy)) == ("Meeting", ["Report", "Make it 25", "Dues of 30", "Party", "Secretary"])
    items = copy["agenda"]["items"]
    assert (items[0]["text"], [item["amends"] for item in items]) == (
        "By the chair.",
        [None, items[2]["id"], *[None] * 3],
    )
    assert [item["number"] for item in items] == [1, 2, 3, 4, 5]
    assert [vote["questions"][0]["text"] for vote in copy["votes"]] == titles_in(copy)[1:]
    await committee.begin(copy["id"])
    again = Vote(committee, copy["votes"][-1]["id"], copy["id"])
    await again.open()
    assert (await again.count({"Colin": 7, "Priya": 7}))["decision"][0]["tie"]


@pytest.mark.parametrize("ending", ["", "/meetings/{}/end", "/elections/{}/cancel"])
async def test_a_meeting_that_never_began_is_copied_as_it_stands(committee, ending):
    meeting = await committee.plan_meeting()
    roof, party, dues = [await committee.add_vote(meeting, questions=[motion(text)]) for text in ("A", "B", "C")]
    await party.post("/cancel")
    await roof.patch(title="Roof")
    await committee.ask("PUT", f"/meetings/{meeting}/agenda", {"votes": [dues.id]})
    if ending:
        await committee.ask("POST", ending.format(meeting), {})
    assert titles_in(await copy_of(committee, meeting)) == ["C", "Roof"]


async def test_the_end_of_the_copy_elects_nobody(committee):
    meeting = await committee.plan_meeting(["Nina", "Omar"], one_office=True)
    offices = [
        contest("Chair", "Ada", unopposed=True),
        contest("Treasurer", "Bo", if_unopposed="yes_no"),
        contest("Auditor", "Cy", "Di", if_unopposed="elected"),
        contest("Steward", "Eve", "Flo", if_unopposed="elected"),
        contest("Librarian", "Gil", "Hal", "Ivy"),
        contest("Board", nominations={}),
    ]
    _, _, auditor, steward, librarian, board = [await committee.add_vote(meeting, contests=[it]) for it in offices]
    await board.nominate([["Nina"]], instructions="Say why.")
    await committee.begin(meeting)
    [office] = await auditor.contests()
    await auditor.patch(contests=[office | {"candidates": office["candidates"][:1]}])
    for vote, name in (steward, "Eve"), (librarian, "Hal"):
        await vote.open()
        await committee.town.organiser.withdraw_candidate(unb64(vote.id), 0, name)
        await vote.count({"Flo": 7, "Gil": 7})
    await committee.ask("POST", f"/meetings/{meeting}/end", {})

    copy = await copy_of(committee, meeting)

    empty = {name: [] for name in ("Chair", "Treasurer", "Auditor", "Steward", "Board")}
    assert await candidates_in(committee, copy) == empty | {"Librarian": ["Gil", "Ivy"]}
    nominations = await committee.ask("GET", f"/nominations/{copy['id']}")
    call = nominations["call"]
    assert (call["instructions"], call["closes_at"], nominations["nominations"]) == ("Say why.", None, [])
    vacant = [vacancy["position"] for vote in copy["votes"] for vacancy in vote["vacancies"]]
    assert vacant == ["Chair", "Treasurer", "Auditor", "Steward"]
    assert [position["vote"] for position in call["positions"]] == [copy["votes"][-1]["id"]]
    await Vote(committee, copy["votes"][-1]["id"], copy["id"]).nominate([["Omar"]])
    await committee.begin(copy["id"])
    ended = await committee.ask("POST", f"/meetings/{copy['id']}/end", {})
    assert [name for vote in ended["votes"] for won in vote["unopposed"] or () for name in won["names"]] == ["Omar"]


async def test_one_office_each_holds_in_the_copy(committee):
    meeting = await committee.plan_meeting(["Ada"], one_office=True)
    [ada] = [voter["id"] for voter in await roll_of(committee, meeting) if voter["name"]]
    for office in ("Chair", "Treasurer"):
        await committee.add_vote(
            meeting, contests=[contest(office, {"name": "Ada", "person": ada}, f"{office}'s rival")]
        )
    copy = await copy_of(committee, meeting)
    [new_ada] = [voter["id"] for voter in await roll_of(committee, copy["id"]) if voter["name"]]
    chair, treasurer = [Vote(committee, vote["id"], copy["id"]) for vote in copy["votes"]]
    assert [(await vote.contests())[0]["candidates"][0]["person"] for vote in (chair, treasurer)] == [new_ada] * 2
    await committee.begin(copy["id"])
    await chair.open()
    await chair.count({"Ada": 7})
    assert (await refused(treasurer.open())).cause == "holds_office"


async def test_an_office_that_a_program_entered_as_unopposed_can_be_contested_next_time(committee):
    meeting = await committee.plan_meeting()
    vote = await committee.add_vote(meeting, questions=[motion("Dues")])
    await vote.patch(unopposed=[{"position": "Chair", "names": ["Ada"]}])
    copy = await copy_of(committee, meeting)
    again = Vote(committee, copy["votes"][0]["id"], copy["id"])
    dues, chair = await again.contests()
    assert names_in(chair) == []
    contested = await again.patch(contests=[dues, chair | {"candidates": [{"name": "Bo"}, {"name": "Cy"}]}])
    assert [asked["options"] for asked in contested["questions"]] == [["Yes", "No"], ["Bo", "Cy"]]


@pytest.mark.parametrize("scheme", ["blind", "mixnet"])
async def test_votes_keep_their_secrecy_and_the_trustees_are_invited_again(committee, scheme):
    meeting = await committee.plan_meeting(scheme=scheme)
    await committee.ask("POST", f"/elections/{meeting}/trustees/invite", {"email": "tia@example.org", "name": "Tia"})
    await committee.add_vote(meeting, questions=[motion("Secret")])
    await committee.add_vote(meeting, questions=[motion("By name")], named=True)
    copy = await copy_of(committee, meeting)
    shown = [(vote["scheme"], [trustee["name"] for trustee in vote["trustees"]]) for vote in copy["votes"]]
    assert shown == [(scheme, ["Tia"]), ("open", [])]
    for name in (meeting, copy["id"]):
        await committee.ask("POST", f"/elections/{name}/cancel", {})


@pytest.mark.parametrize(("way", "left_behind"), [("mail", []), ("both", []), ("code", ["members"])])
async def test_no_key_is_copied_and_the_answer_says_so(committee, way, left_behind):
    fields = {"title": "By code", "scheme": "open", "way": way, "organiser_key": KEY}
    meeting = (await committee.ask("POST", "/meetings", fields))["id"]
    member = {"id": b64(bytes(range(16))), "key": b64(codes.organiser_key(way.encode().ljust(32)).public)}
    details = {} if way == "code" else {"name": "Ada", "email": "ada@example.org"}
    await committee.ask("POST", f"/elections/{meeting}/roll", {"voters": [member | details]})
    copy = await copy_of(committee, meeting)
    assert (copy["way"], copy["fingerprint"], copy["left_behind"]) == (way, None, ["codes", *left_behind])
    roll = await roll_of(committee, copy["id"])
    assert [(voter["name"], voter["key"]) for voter in roll] == ([] if left_behind else [("Ada", None)])


async def test_erased_members_stay_erased(committee):
    meeting = await committee.plan_meeting()
    leaver = await committee.town.account(password=True)
    await committee.ask("POST", f"/elections/{meeting}/roll", {"voters": [{"email": leaver.email, "name": "Lea Vert"}]})
    await committee.add_vote(meeting, contests=[contest("Chair", "Ada", "Lea Vert", "Bo")])
    await committee.begin(meeting)
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    await leaver.erase()
    await committee.town.caught_up()
    copy = await copy_of(committee, meeting)
    assert {voter["email"] for voter in await roll_of(committee, copy["id"])} == {it.email for it in committee.voters}
    assert await candidates_in(committee, copy) == {"Chair": ["Ada", "Bo"]}
    await committee.ask("POST", f"/elections/{meeting}/erasure", {})
    copy = await copy_of(committee, meeting)
    assert (copy["left_behind"], copy["list"]["roll_size"], titles_in(copy)) == (["members"], 0, ["Chair"])


async def test_a_meeting_that_was_erased_with_its_organiser_is_refused(committee):
    town = committee.town
    leaver = await town.account(password=True)
    await town.cluster.grant(leaver.email, "organiser")
    await leaver.login()
    chair = await Organiser(leaver.api).call_meeting("Last meeting")
    await chair.add_vote({"questions": [motion("Dues")]})
    seat = {"email": town.organiser_account.email, "seat": "organiser"}
    await leaver.api.ask("POST", f"/api/elections/{b64(chair.meeting)}/committee", seat)
    await chair.end()
    await leaver.erase()
    await town.caught_up()
    assert (await refused(copy_of(committee, b64(chair.meeting)))).cause == "meeting_erased"


async def test_the_answer_says_that_a_substitute_has_a_members_place(committee):
    meeting = await committee.meeting()
    member, *_ = await Vote(committee, meeting).voter_ids()
    await committee.ask(
        "POST", f"/meetings/{meeting}/members/{member}/substitute", {"name": "Sam", "email": "s@example.org"}
    )
    assert (await copy_of(committee, meeting))["left_behind"] == ["replaced_members"]


async def test_a_request_that_was_cut_off_is_finished_by_sending_it_again(committee, monkeypatch):
    meeting = await committee.plan_meeting(place="Hall")
    for text in ("Roof", "Dues"):
        await committee.add_vote(meeting, questions=[motion(text)])
    add_to_agenda = meeting_copy.add_to_agenda

    async def add_only_the_roof(services, req, user, copy, draft, vote):
        if draft.title != "Roof":
            raise Refused("BadRequest", "cut off")
        return await add_to_agenda(services, req, user, copy, draft, vote)

    async def send(title="Cut off"):
        api = committee.town.organiser_account.api
        path = f"/api/meetings/{meeting}/copy"
        return json.loads((await api.ask("POST", path, {"title": title}, idempotency_key=meeting)).body)

    with monkeypatch.context() as patch:
        patch.setattr(meeting_copy, "add_to_agenda", add_only_the_roof)
        await refused(send())
    copy = await send()
    assert (titles_in(copy), copy["list"]["roll_size"]) == (["Roof", "Dues"], 3)
    await committee.ask("PATCH", f"/meetings/{copy['id']}/details", {"place": "Church"})
    again = await send()
    assert (again["agenda"], again["list"]["roll_size"]) == (copy["agenda"] | {"place": "Church"}, 3)
    assert (await refused(send("Another"))).refusal == "IdempotencyKeyReused"
    meetings = (await committee.ask("GET", "/meetings?role=organiser"))["meetings"]
    assert [listed["id"] for listed in meetings if listed["title"] == "Cut off"] == [copy["id"]]


async def test_refusals_leave_nothing_behind(committee):
    meeting = await committee.plan_meeting()
    observer, deputy = [await committee.town.account() for _ in range(2)]
    before = await committee.ask("GET", "/meetings")
    assert (await refused(copy_of(committee, meeting, title=" "))).refusal == "BadDefinition"
    assert (await refused(copy_of(committee, (await committee.draft()).id))).refusal == "UnknownMeeting"
    for account, seat, refusal in (observer, "observer", "NotOrganiser"), (deputy, "organiser", "RoleMissing"):
        await committee.ask("POST", f"/elections/{meeting}/committee", {"email": account.email, "seat": seat})
        await account.refresh()
        assert (await refused(Chair(account.api, unb64(meeting)).copy())).refusal == refusal
    assert await committee.ask("GET", "/meetings") == before
