"""An Idempotency-Key with a second request: it is refused or carried out, but never reported as done and dropped."""

import secrets
from dataclasses import replace
from unittest.mock import patch

import pytest

from ballot.demo.trustees import make_key
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.blind.client.trustee import Trustee
from ballot.schemes.mixnet.client.trustee import shown_attempt
from ballot.voting import codes
from tests.support.api.erasure import mailed
from tests.support.api.keyed_script import AFTER_A_RESTORE, REUSED, Script, address, refusal_of, voters
from tests.support.coded import in_days
from tests.support.drafting import Vote, question
from tests.support.mix_town import count_mixnet, invite_trustees, make_keys
from tests.support.provider import running_provider
from tests.support.town import FRUIT, PASSWORD
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.own_town]

BOARD = question("Board?", "Ada", "Bo", "Cy")


async def hold_election(script, committee):
    draft = {"title": "Board", "questions": [BOARD], "closes_at": in_days(5).isoformat(), "late_voters": True}
    draft["opens_at"] = in_days(1).isoformat()
    script.ids["election"] = (await script.refuses("draftElection", draft, {"title": "Other"}))["id"]
    await script.refuses("amendElection", {"title": "Our board"}, {"title": "Other"})
    await script.refuses("addToRoll", voters(address()), voters(address()))
    await script.refuses("changeRoll", {"add": [{"email": address()}]}, {"add": [{"email": address()}]})
    path = f"/elections/{script.ids['election']}"
    first, second = (await committee.ask("GET", f"{path}/roll"))["voters"]
    script.ids["voter"] = first["id"]
    await script.refuses("changeVoter", {"email": address()}, {"email": address()})
    trustee = {"email": address(), "name": "Tess"}
    other = {"email": address(), "name": "Uma"}
    await script.refuses("inviteTrustee", trustee, other)
    await committee.ask("POST", f"{path}/trustees/invite", other)
    await script.refuses("withdrawTrustee", {"email": trustee["email"]}, {"email": other["email"]})
    await committee.ask("POST", f"{path}/trustees/withdraw", {"email": other["email"]})
    await script.refuses("copyElection", {}, {"voters": False})
    await script.repeats("openElection")
    await script.refuses("orderMail", {"kind": "invitation"}, {"kind": "reminder"})
    await mailed(script.town, unb64(script.ids["election"]))
    await script.refuses("startElection", {"mail": False}, {"mail": True})
    script.ids["voter"] = second["id"]
    await script.refuses("mailVoter", {"kind": "invitation"}, {"kind": "reminder"})
    await script.refuses("planReminders", {"times": [in_days(2).isoformat()]}, {"times": []})
    await script.refuses("moveDeadline", {"closes_at": in_days(6).isoformat(), "mail": False}, {"mail": True})
    await script.refuses("showNotice", {"text": "Hello", "mail": False}, {"mail": True})
    await script.refuses("addStatement", {"name": "Ada", "text": "I can add."}, {"name": "Bo"})
    await script.refuses("withdrawCandidate", {"name": "Cy", "mail": False}, {"name": "Bo"})
    script.ids["election"] = (await script.refuses("reissueElection", {"title": "New"}, {"title": "Other"}))["id"]
    await mailed(script.town, unb64(script.ids["election"]))
    await script.refuses("cancelElection", {"mail": True, "reason": "Rain"}, {"reason": "Snow"})


async def decide_election(script, committee):
    vote = await committee.opened(questions=[question("Board?", "Ada", "Bo", "Cy", ties="open", seats=2)])
    await vote.count({"Ada": 7, "Bo": 3, "Cy": 3})
    script.ids["election"] = vote.id
    ruling = {"kind": "declined", "candidates": ["Ada"], "reason": "No time."}
    await script.refuses("makeRuling", ruling, {"reason": "Illness."})
    await script.refuses("takeRulingBack", {"number": 1, "reason": "She stays."}, {"reason": "A mistake."})
    await script.refuses("draftSecondRound", {}, {"title": "Other"})


async def count_paper(script, committee):
    vote = await committee.opened(questions=[BOARD], paper=True)
    script.ids["election"] = vote.id
    voter = next(row["id"] for row in (await vote.get("/roll"))["voters"] if row["weight"] == 1)
    await script.refuses("tickPaperVoters", {"voters": [voter]}, {"undo": True})
    colleague = await script.town.account()
    observer = {"email": address(), "seat": "observer"}
    _, seats = await script.does_both("appoint", observer, {"email": colleague.email, "seat": "organiser"})
    assert observer["email"] in str(seats) and colleague.email in str(seats)
    await vote.post("/close")
    await vote.post("/count")

    def paper(option):
        return {
            "batches": [
                {
                    "voters": [voter],
                    "weight": 1,
                    "group": "",
                    "questions": [{"answers": [{"answer": [option], "ballots": 1}], "spoilt": 0}],
                }
            ]
        }

    entered = (await script.refuses("enterPaperBallots", paper(0), paper(1)))["entered"]
    await script.refuses("confirmPaperBallots", {"digest": entered["digest"]}, {"digest": b64(bytes(32))}, colleague)


async def hold_meeting(script, committee):
    await script.refuses("callMeeting", {"title": "AGM", "quorum": "1/4"}, {"quorum": "1/2"})
    meeting = await committee.meeting()
    script.ids["election"] = meeting
    await script.refuses("addItem", {"title": "Report"}, {"title": "Other"})
    vote = await script.refuses("addVote", {"questions": [BOARD]}, {"title": "Other"})
    await script.refuses("copyMeeting", {"title": "Next"}, {"title": "Other"})
    tellers = [{"email": address()} for _ in range(2)]
    _, seats = await script.does_both("appointTeller", *tellers)
    assert all(teller["email"] in str(seats) for teller in tellers)
    left, came = await script.does_both("attend", {"present": False}, {"present": True}, committee.voters[0])
    assert came["index"] > left["index"]
    script.ids["voter"] = came["voter"]
    await script.refuses("seatSubstitute", {"email": address()}, {"email": address()})
    script.ids["election"] = vote["id"]
    await script.refuses("openElection", {}, {"by_hand": True})


async def nominate(script, committee):
    draft = await committee.ask("POST", "/elections?unfinished=1", {"title": "AGM", "questions": []})
    script.ids["election"] = draft["id"]
    nominee, family = committee.voters[:2]
    roll = [{"email": nominee.email}, *({"email": family.email, "name": name} for name in ("Kim Ito", "Lou Ray"))]
    await script.done("addToRoll", {"voters": roll})
    rows = (await committee.ask("GET", f"/elections/{draft['id']}/roll"))["voters"]
    kim, lou = [f"?voter={row['id']}" for row in rows if row["email"] == family.email]
    call = {"positions": [{"title": "Chair"}], "unopposed": "elected", "closes_at": in_days(3).isoformat()}
    await script.refuses("callForNominations", call | {"supporters": 1}, {"supporters": 2})
    await script.refuses("mailCall", {"kind": "nominations"}, {"kind": "nomination_deadline"})
    [entry] = (await script.refuses("enterNomination", {"name": "Ada"}, {"name": "Bo"}))["nominations"]
    script.ids["nomination"] = entry["id"]
    correction = {"name": "Ada Berg", "version": entry["version"]}
    [entry] = (await script.refuses("correctNomination", correction, {"name": "Ada Fox"}))["nominations"]
    verdict = {"accept": False, "version": entry["version"], "reason": "Late."}
    await script.refuses("decideNomination", verdict, {"reason": "Unsigned."})
    [own] = (await script.refuses("consentToNomination", {"name": "Cy"}, {"name": "Di"}, nominee))["nominations"]
    await script.refuses("proposeNominee", {"nominee": "Ed Lee"}, {"nominee": "Flo Kay"}, nominee)
    await script.town.caught_up(nominee)
    entries = (await committee.ask("GET", f"/nominations/{draft['id']}"))["nominations"]
    [script.ids["nomination"]] = {row["id"] for row in entries} - {entry["id"], own["id"]}
    await script.refuses("matchProposal", {"member": "Kim Ito"}, {"member": "Lou Ray"})
    script.ids["nomination"] = own["id"]
    for name in ("supportNomination", "retractSupport"):
        await script.refuses(name, kim, lou, family)
    [voter] = [f"?voter={row['id']}" for row in rows if row["email"] == nominee.email]
    for name in ("withdrawNomination", "eraseOwnNomination"):
        await script.refuses(name, "", voter, nominee)
    script.ids["nomination"] = entry["id"]
    await script.repeats("eraseNomination")


async def manage_accounts(script, committee):
    town = script.town
    admin = await town.admin()
    await script.refuses("grantRoleByAddress", {"email": address(), "role": "organiser"}, {"email": address()}, admin)
    user = await town.account(password=True)
    script.ids["user"] = (await town.ask("GET", "/api/auth/me", user)).json["id"]
    await script.does_both("grantRole", {"role": "organiser"}, {"role": "admin"}, admin)
    assert {"organiser", "admin"} <= {*(await town.ask("GET", "/api/auth/me", user)).json["roles"]}
    script.ids["election"] = (await committee.draft(questions=[BOARD])).id
    _, seats = await script.does_both("handOver", {"email": address()}, {"email": user.email}, admin)
    assert user.email in str(seats)
    await script.refuses("handEverythingOver", {"email": address()}, {"email": address()}, user, (403, "RoleMissing"))
    change = {"old_password": PASSWORD, "new_password": f"{PASSWORD} again"}
    user.api.bearer = (await script.done("changePassword", change, user))["access_token"]
    change = {"old_password": change["new_password"], "new_password": f"{PASSWORD} at last"}
    assert refusal_of(await script.send("changePassword", change, user)) == REUSED
    script.tried.add("changePassword")


async def give_codes(script, committee):
    keys = [codes.organiser_key(secrets.token_bytes(32)).public for _ in range(3)]
    vote = await committee.draft(questions=[BOARD], way="both", organiser_key=keys.pop().hex())
    script.ids["election"] = vote.id
    voter = (await vote.get("/roll"))["voters"][0]["id"]
    await script.refuses("giveCodes", *({"codes": [{"voter": voter, "key": b64(key)}]} for key in keys))


async def lose_the_key(script, committee):
    town = script.town
    vote = await replace(committee, weights=(1, 1, 1)).draft(questions=[BOARD], scheme="mixnet")
    script.ids["election"] = vote.id
    [trustee] = await invite_trustees(town, unb64(vote.id), 1)
    with patch.object(trustee, "_send") as send:
        await trustee.enrol()
    body = send.call_args.kwargs | {"enrolment": b64(send.call_args.kwargs["enrolment"])}
    await script.refuses("enrolMixTrustee", body, {"name": "Other"}, trustee.account)
    await make_key(trustee)
    await vote.open()
    await vote.post("/close")
    await script.repeats("loseTrusteeKey", trustee.account)
    await script.refuses("giveUp", {"reason": "Lost.", "mail": False}, {"mail": True})


async def vote_blindly(script, committee):
    town = script.town
    voter = await town.voter()
    election = await town.draft([voter])
    script.ids["election"] = b64(election)
    trustee = Trustee(await town.account(), town.log(), rsa.generate(3072))
    await town.invite_blind_trustee(election, trustee.account.email, "Tess")
    await town.caught_up()
    with script.altering(trustee.account, "enrolTrustee", "n"):
        await trustee.enrol(await trustee.invitation(election))
    await town.organiser.open(election)
    with script.altering(voter.account, "issueCredential", "blinded"):
        await town.vote(voter, await voter.fetch_election(election))
    await script.repeats("closeElection")
    await town.organiser.wait_for(election, ["published"], PATIENCE_S)
    with script.altering(trustee.account, "releaseTrusteeKey", "p"):
        await trustee.release(await trustee.board(election))


async def vote_by_mixnet(script, committee):
    town = script.town
    voter = await town.voter()
    election = await town.organiser.draft("Board", [FRUIT], scheme="mixnet")
    await town.organiser.upload_roll(election, [voter.account.email])
    script.ids["election"] = b64(election)
    trustees = await invite_trustees(town, election)
    for trustee in trustees:
        await trustee.enrol()
    ada, zoe, _ = trustees
    with script.altering(ada.account, "dealMixKey", "deal"):
        for trustee in trustees:
            await trustee.advance_key()
    status = await ada.status()
    ceremony = shown_attempt(status).ceremony
    complaints = [
        {
            "attempt": ceremony.attempt,
            "trustee": 1,
            "dealer": dealer,
            "signature": b64(ceremony.complain(ada._secrets(status), dealer)),
        }
        for dealer in (2, 3)
    ]
    await script.refuses("disputeMixDeal", *complaints, ada.account, (409, "CeremonyOutOfTurn"))
    with script.altering(ada.account, "confirmMixKey", "signature"):
        await make_keys(town, trustees)
    await town.organiser.open(election)
    ballot = await voter.fetch_election(election)
    voter.fill_in(ballot, [[0]])
    with script.altering(voter.account, "castMixBallot", "ballot"):
        await town.cast(voter, ballot)
    with script.altering(ada.account, "sendMixPart", "data"):
        await count_mixnet(town, election, [ada, zoe])


async def vote_again(script, committee):
    meeting = await committee.meeting()
    vote = await committee.add_vote(meeting, questions=[BOARD])
    script.ids["election"] = vote.id
    await vote.open()
    with script.altering(committee.voters[0], "castNamedBallot", "ballot"):
        await vote.count({"Ada": 7})
    wording = {"repeat": {"questions": [question("Board?", "Ada", "Bo")]}}
    repeat = Vote(committee, (await script.refuses("annulVote", {"reason": "Noise."}, wording))["id"])
    await repeat.open()
    await repeat.post("/cancel")
    script.ids["election"] = repeat.id
    await script.refuses("repeatVote", {}, {"yes_no_if_alone": False})


async def change_states(script, committee):
    meeting = await committee.plan_meeting()
    script.ids["election"] = meeting
    assert (await script.repeats("beginMeeting"))["state"] == "running"
    assert (await script.repeats("adjournMeeting"))["adjourned_at"]
    assert not (await script.repeats("resumeMeeting"))["adjourned_at"]
    assert (await script.repeats("endMeeting"))["state"] == "ended"
    key = codes.organiser_key(secrets.token_bytes(32)).public
    meeting = await committee.ask("POST", "/meetings", {"title": "AGM", "way": "both", "organiser_key": key.hex()})
    script.ids["election"] = meeting["id"]
    await script.done("addToRoll", voters(address()))
    await script.done("beginMeeting", {})
    await script.repeats("declareCodeFileLost")
    vote = await committee.opened(questions=[BOARD], opens_at=in_days(1).isoformat())
    script.ids["election"] = vote.id
    assert (await script.repeats("backToDraft"))["status"] == "draft"
    script.ids["voter"] = (await vote.voter_ids())[0]
    await script.repeats("removeVoter")
    assert (await vote.get())["roll_size"] == len(committee.voters) - 1
    script.ids["election"] = (await committee.draft(questions=[BOARD])).id
    await script.repeats("deleteDraft")
    vote = await committee.opened(questions=[BOARD], count_waits=True)
    script.ids["election"] = vote.id
    await script.repeats("mailAgain")
    await vote.vote_and_close({"Ada": 7})
    await script.repeats("startCount")
    await vote.results()


async def sign_in_and_leave(script, committee):
    town = script.town

    async def mailed_code(route, email):
        challenge = (await town.ask("POST", f"/api/auth/{route}", body={"email": email})).json["challenge"]
        return {"challenge": challenge, "code": await town.postbox.code(email)}

    emails = [address(), address()]
    logins = await script.does_both("verifyCode", *[await mailed_code("code", email) for email in emails])
    assert [login["user"]["email"] for login in logins] == emails
    reset = await mailed_code("password/forgot", emails[0]) | {"password": PASSWORD}
    await script.refuses("resetPassword", reset, {"password": f"{PASSWORD} again"})
    script.ids["user"] = logins[1]["user"]["id"]
    await script.refuses("eraseUser", {}, {}, await town.admin(), (404, "UnknownUser"))
    leaver = await town.account()
    proof = {"refresh_token": leaver.refresh_token}
    await script.refuses("eraseSelf", proof, {"password": PASSWORD}, leaver, (401, "InvalidToken"))


async def sign_in_at(provider, script):
    town = script.town
    node = town.cluster.nodes[0]

    async def answer_for(email):
        start = (await town.ask("POST", "/api/auth/provider/begin", body={"site": node.url})).json
        return {"ticket": start["ticket"], **await provider.answer(start["url"], email)}

    emails = [address(), address()]
    with provider.serving([node]):
        logins = await script.does_both("finishAtProvider", *[await answer_for(email) for email in emails])
    assert [login["user"]["email"] for login in logins] == emails


async def test_no_route_reports_a_second_request_as_done_and_drops_it(town, committee, tmp_path):
    script = Script(town)
    elections = hold_election, decide_election, count_paper, give_codes, lose_the_key, vote_blindly, vote_by_mixnet
    for story in (*elections, hold_meeting, vote_again, change_states, nominate, manage_accounts, sign_in_and_leave):
        await story(script, committee)
    with running_provider(tmp_path) as provider:
        await sign_in_at(provider, script)
    assert script.tried == script.routes.keys() - AFTER_A_RESTORE
    assert (await town.audit()).findings == []
