"""An Idempotency-Key with a second request: it is refused or carried out, but never reported as done and dropped."""

import asyncio
import secrets
from unittest.mock import patch

import pytest

from ballot.demo.trustees import make_key
from ballot.http.app import OPERATIONS
from ballot.http.plumbing.describe import RENEWED_FIELDS
from ballot.http.plumbing.openapi import document
from ballot.ledger.cluster_version import ClusterVersion
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes
from tests.support.api.accounts import create, organiser
from tests.support.api.erasure import erase, mailed
from tests.support.coded import in_days
from tests.support.drafting import question
from tests.support.mix_town import invite_trustees
from tests.support.town import PASSWORD

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

REUSED = (422, "IdempotencyKeyReused")
BOARD = question("Board?", "Ada", "Bo", "Cy")
DECIDED_BY_STATE = {
    *("annulVote", "repeatVote", "issueCredential", "castNamedBallot", "castMixBallot", "finishAtProvider"),
    *("enrolTrustee", "releaseTrusteeKey", "dealMixKey", "confirmMixKey", "disputeMixDeal", "sendMixPart"),
}
"""These derive nothing from the key, so they answer as they do without it."""
ONCE_ONLY = {"verifyCode", "resetPassword", "eraseSelf"}
"""These use up their code or account. `tests/cluster/test_accounts.py` sends the codes again."""


def address():
    return f"{secrets.token_hex(6)}@keys.example"


def voters(*addresses):
    return {"voters": [{"email": email} for email in addresses]}


def refusal_of(answer):
    return answer.status, answer.json.get("refusal")


class Script:
    """Sends the operations of the OpenAPI document, always with the same key. `ids` fill their paths."""

    def __init__(self, town):
        self.town = town
        self.key = secrets.token_hex(8)
        self.ids = {}
        self.tried = set()
        self.routes = {
            operation["operationId"]: (method.upper(), path)
            for path, item in document(OPERATIONS)["paths"].items()
            for method, operation in item.items()
            if {"$ref": "#/components/parameters/IdempotencyKey"} in operation["parameters"]
        }

    async def send(self, name, content, account=None):
        """`content` is a body, or a query."""
        method, path = self.routes[name]
        query, body = (content, None) if isinstance(content, str) else ("", content)
        account = account or self.town.organiser_account
        return await self.town.ask(method, path.format(**self.ids) + query, account, body, Idempotency_Key=self.key)

    async def done(self, name, content, account=None):
        answer = await self.send(name, content, account)
        assert answer.status < 300, (name, answer.json)
        return answer.json

    async def refuses(self, name, first, change, account=None, refusal=REUSED):
        """The first request works and can be repeated, and the changed one is refused."""
        self.tried.add(name)
        await self.done(name, first, account)
        second = first | change if isinstance(change, dict) else change
        assert refusal_of(await self.send(name, second, account)) == refusal, name
        return await self.done(name, first, account) if refusal == REUSED else None

    async def does_both(self, name, first, change, account=None):
        self.tried.add(name)
        return [await self.done(name, content, account) for content in (first, first | change)]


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
    await script.refuses("openElection", {}, {"by_hand": False})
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
    await script.refuses("addVote", {"questions": [BOARD]}, {"title": "Other"})
    await script.refuses("copyMeeting", {"title": "Next"}, {"title": "Other"})
    tellers = [{"email": address()} for _ in range(2)]
    _, seats = await script.does_both("appointTeller", *tellers)
    assert all(teller["email"] in str(seats) for teller in tellers)
    left, came = await script.does_both("attend", {"present": False}, {"present": True}, committee.voters[0])
    assert came["index"] > left["index"]
    script.ids["voter"] = came["voter"]
    await script.refuses("seatSubstitute", {"email": address()}, {"email": address()})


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
    script.ids["nomination"] = own["id"]
    for name in ("supportNomination", "retractSupport"):
        await script.refuses(name, kim, lou, family)
    [voter] = [f"?voter={row['id']}" for row in rows if row["email"] == nominee.email]
    for name in ("withdrawNomination", "eraseOwnNomination"):
        await script.refuses(name, "", voter, nominee)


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
    vote = await committee.draft(questions=[BOARD], scheme="mixnet")
    script.ids["election"] = vote.id
    [trustee] = await invite_trustees(town, unb64(vote.id), 1)
    with patch.object(trustee, "_send") as send:
        await trustee.enrol()
    body = send.call_args.kwargs | {"enrolment": b64(send.call_args.kwargs["enrolment"])}
    await script.refuses("enrolMixTrustee", body, {"name": "Other"}, trustee.account)
    await make_key(trustee)
    await vote.open()
    await vote.post("/close")
    await script.done("loseTrusteeKey", {}, trustee.account)
    await script.refuses("giveUp", {"reason": "Lost.", "mail": False}, {"mail": True})


async def test_no_route_reports_a_second_request_as_done_and_drops_it(town, committee):
    script = Script(town)
    elections = hold_election, decide_election, count_paper, give_codes, lose_the_key
    for story in (*elections, hold_meeting, nominate, manage_accounts):
        await story(script, committee)
    without_content = {
        operation.id
        for operation in OPERATIONS
        if {*operation.query.__struct_fields__, *getattr(operation.body, "__struct_fields__", ())} <= RENEWED_FIELDS
    }
    assert script.routes.keys() - without_content - script.tried == DECIDED_BY_STATE | ONCE_ONLY
    assert (await town.audit()).findings == []


async def script_with_draft(town):
    script = Script(town)
    script.ids["election"] = b64(await town.draft([]))
    return script


async def roll_size(script):
    return (await script.town.organiser.election(unb64(script.ids["election"])))["roll_size"]


async def test_a_long_list_is_compared_in_every_part_and_a_refused_one_adds_nobody(town):
    script = await script_with_draft(town)
    addresses = [address() for _ in range(450)]
    first = voters(*addresses[:150])
    assert (await script.refuses("addToRoll", first, voters(*addresses)))["accepted"] == 150
    for place in range(0, 150, 30):
        for change in ({"email": address()}, {"weight": 2}):
            second = voters(*addresses[:150])
            second["voters"][place] |= change
            assert refusal_of(await script.send("addToRoll", second)) == REUSED
    assert await roll_size(script) == 150


async def test_of_simultaneous_requests_with_one_key_only_equal_ones_succeed(town, committee):
    script = Script(town)
    script.ids["election"] = await committee.plan_meeting()
    titles = ["Report", "Accounts"] * 3
    answers = await asyncio.gather(*(script.send("addItem", {"title": title}) for title in titles))
    [winner] = {title for title, answer in zip(titles, answers, strict=True) if answer.status < 300}
    assert [refusal_of(answer) == REUSED for answer in answers] == [title != winner for title in titles]


async def test_a_refused_request_binds_no_key_and_the_order_of_fields_does_not_count(town):
    script = await script_with_draft(town)
    assert (await script.send("amendElection", {"title": "Late", "version": 99})).status == 409
    await script.done("amendElection", {"title": "Lunch", "description": "On Friday"})
    await script.done("amendElection", {"description": "On Friday", "title": "Lunch", "version": 0})


async def test_an_api_key_gets_the_same_check(town):
    owner, draft = await organiser(town)
    owner.api.bearer = (await create(owner, "limited"))["key"]
    script = Script(town)
    script.ids["election"] = b64(draft)
    await script.refuses("addToRoll", voters(address()), voters(address()), owner)


async def test_once_a_person_is_erased_the_server_cannot_tell_her_address_from_another(town, committee):
    script = await script_with_draft(town)
    email = address()
    await script.done("addToRoll", voters(email))
    await script.done("inviteTrustee", {"email": email, "name": "Tess"})
    path = f"/elections/{script.ids['election']}"
    [row] = (await committee.ask("GET", f"{path}/roll"))["voters"]
    await committee.ask("DELETE", f"{path}/roll/{row['id']}")
    await committee.ask("POST", f"{path}/trustees/withdraw", {"email": email})
    await erase(town, email)
    for guess in (email, address()):
        for name, body in (("addToRoll", voters(guess)), ("inviteTrustee", {"email": guess, "name": "Tess"})):
            assert "erased since" in (await script.send(name, body)).json["detail"]


async def test_nothing_new_is_written_without_the_header_or_while_a_node_is_older(town):
    script = await script_with_draft(town)
    start = town.organiser_account.api.index
    await town.ask("POST", f"/api/elections/{script.ids['election']}/roll", town.organiser_account, voters(address()))
    with patch.object(ClusterVersion, "of", return_value=8):
        await script.done("addToRoll", voters(address()))
    assert await roll_size(script) == 2
    assert [entry for entry in (await town.entries())[start:] if "idempotency" in entry.fields] == []


async def test_a_repeated_list_is_accepted_after_later_corrections_and_undoes_none(town, committee):
    script = await script_with_draft(town)
    path = f"/elections/{script.ids['election']}/roll"
    leaver = {"number": "1", "email": address()}
    mover = {"number": "2", "email": address()}
    await committee.ask("POST", path, {"voters": [leaver, mover | {"email": address()}]})
    upload = {"voters": [leaver, mover]}
    assert [line["cause"] for line in (await script.done("addToRoll", upload))["refused"]] == ["already", "differs"]
    other = await script.done("addToRoll", {"voters": [leaver, mover | {"number": "3"}]})
    assert other["accepted"] == 0 and "new Idempotency-Key" in other["refused"][1]["reason"]
    ids = {row["number"]: row["id"] for row in (await committee.ask("GET", path))["voters"]}
    await committee.ask("DELETE", f"{path}/{ids['1']}")
    await committee.ask("PATCH", f"{path}/{ids['2']}", mover)
    again = await script.done("addToRoll", upload)
    assert (again["accepted"], again["roll_size"]) == (0, 1)


async def test_an_opening_can_be_repeated_after_redis_has_forgotten_it(town):
    script = await script_with_draft(town)
    await script.done("addToRoll", voters(address()))
    first = await script.done("openElection", {})
    with patch("ballot.http.actions.opening.derive_id", return_value=b"another name in Redis"):
        assert (await script.done("openElection", {}))["eid"] == first["eid"]
