"""An election, a meeting and a vote with codes, which together use every operation that `Actions` knows."""

from hashlib import sha256
from typing import Any

from ballot.client.account import Account
from ballot.demo.crowd import each
from ballot.demo.trustees import make_key
from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.mixnet.client.trustee import MixTrustee
from ballot.voting import codes
from ballot.voting.election.roll_call import MOST_MEMBERS
from bench.names import name_of
from bench.stalls.actions import PATIENCE_S, Actions, Meter
from tests.support.coded import in_days
from tests.support.restoring import restore_town
from tests.support.town import Town
from tests.support.waiting import until

ELECTION, MEETING, NOMINATIONS = "/api/elections/", "/api/meetings/", "/api/nominations/"
BATCH = 100
"""How many members are added, changed or ticked off by a request that names several."""
FEWEST_MEMBERS = 3 * BATCH
CHAIR = {"text": "Who shall chair?", "method": "plurality", "options": ["Ada", "Grace", "Kim"], "max_choices": 1}
UNOPPOSED = {"text": "Chair", "method": "plurality", "candidates": [{"name": "Ada"}], "if_unopposed": "elected"}
PDF = b"%PDF-1.4\n" + bytes(100_000) + b"\n%%EOF\n"


def member(number: int) -> dict[str, str]:
    return {"number": str(1000 + number), "name": " ".join(name_of(number)), "email": f"member{number}@example.org"}


def paper_ballots(voters: list[str]) -> dict[str, Any]:
    count = {"answers": [{"answer": [0], "ballots": len(voters)}], "spoilt": 0}
    return {"batches": [{"voters": voters, "weight": 1, "group": "", "questions": [count]}]}


async def run_all(town: Town, members: int, meter: Meter) -> None:
    """Raises LookupError if the API has an operation that no stage has carried out."""
    act = Actions(town, (await town.ask("GET", "/api/openapi.json")).json, meter)
    ada, bo = [await town.account(member(number)["email"]) for number in range(2)]
    # Everybody signs in first. Later, finding a code among all the invitations would hold up the benchmark's ballots.
    treasurer, teller = [await town.account(f"{role}@example.org") for role in ("treasurer", "teller")]
    club = Club(act, members, ada, bo, treasurer, await town.admin())
    act.values["teller"] = b64(teller.id)
    election = club.draft, club.scheduled, club.proxies, club.voting, club.counted
    meeting = club.agenda, club.directed_proxy, club.meeting, club.motion
    detours = club.nominations, club.reissued, club.given_up, club.unopposed
    for stage in (*election, *detours, *meeting, club.with_codes, club.restored, club.server):
        for account in (town.organiser_account, ada, bo, club.treasurer, club.admin):
            await account.refresh()
        act.stage = stage.__name__
        await stage()
    if act.left:
        raise LookupError(f"add these operations to bench/stalls/scenarios.py: {', '.join(sorted(act.left))}")


class Club:
    """Each public method is a stage, and continues where the one before it has stopped."""

    def __init__(
        self, act: Actions, members: int, ada: Account, bo: Account, treasurer: Account, admin: Account
    ) -> None:
        self.act, self.members, self.values = act, members, act.values
        self.ada, self.bo, self.treasurer, self.admin = ada, bo, treasurer, admin
        self.ids: list[str] = []

    async def _create(self, operation: str, **fields: Any) -> None:
        size = min(self.members, MOST_MEMBERS) if operation == "callMeeting" else self.members
        self.values["election"] = (await self.act(operation, {"title": "Annual vote", **fields}))["id"]
        await self.act("addToRoll", {"voters": [member(number) for number in range(size)]})
        await self._read_ids()

    async def _read_ids(self) -> None:
        voters, cursor = [], dict[str, Any]()
        while cursor != {"cursor": None}:
            page = await self.act("roll", limit=1000, **cursor)
            voters += page["voters"]
            cursor = {"cursor": page["next"]}
        self.ids = [voter["id"] for voter in sorted(voters, key=lambda voter: int(voter["number"]))]
        self.values["voter"] = self.ids[2]

    async def _edit_roll(self, first: int) -> None:
        """Adds members from this number on, and changes and removes some of them."""
        act = self.act
        await act("addToRoll", {"voters": [member(first + number) for number in range(BATCH)]})
        await self._read_ids()
        await act("changeVoter", {"email": f"moved{first}@example.org"}, voter=self.ids.pop())
        await act("removeVoter", voter=self.ids[-1])
        await act("explainRemoval", voter=self.ids.pop())
        added = [member(first + BATCH + number) for number in range(BATCH)]
        await act("changeRoll", {"remove": self.ids[-BATCH // 2 :], "add": added})
        await act("roll", find=name_of(self.members - 1)[1])

    async def _until_counted(self) -> None:
        async with self.act.measure("the count"):
            await self.act.town.organiser.wait_for(unb64(self.values["election"]), ["tallied"], PATIENCE_S)

    async def draft(self) -> None:
        act = self.act
        await self._create("draftElection", questions=[CHAIR], late_voters=True, paper=True, proxies=2)
        await self._edit_roll(self.members)
        dates = {"opens_at": in_days(1).isoformat(), "closes_at": in_days(5).isoformat()}
        await act("amendElection", {"count_waits": True, **dates})
        await act("attach", PDF, name="report.pdf")
        self.values |= {"sha256": sha256(PDF).hexdigest(), "private": 1, "seated": b64(self.treasurer.id)}
        await act.each("publishAttachment appoint inviteTrustee tryMail previewPlannedMail previewInvitation")
        await act.read(ELECTION)
        await act.each("detach dismiss appoint withdrawTrustee keepRecords reviewDraft reviewContests")
        await act("scheduleResultMail", {"automatic": False})

    async def scheduled(self) -> None:
        await self.act.each("openElection backToDraft openElection")
        await self.act("startElection", {"mail": False})

    async def proxies(self) -> None:
        act, ada, bo = self.act, self.ada, self.bo
        self.values["voter"] = self.ids[0]
        for ending, by in (("removeProxy", None), ("declineProxy", bo)):
            await act("recordProxy", {"member": member(0)["name"], "holder": member(1)["name"]})
            await act("recordInstructions")
            await act(ending, by=by)
        for answer in ("declineOffer", "acceptProxy"):
            await act("giveProxy", {"holder": member(1)["number"]}, by=ada)
            [offer] = (await act("ownProxies", by=bo))["offers"]
            await act(answer, by=bo, offer=offer["id"])
        await act.each("instructHolder takeProxyBack", by=ada)

    async def voting(self) -> None:
        act = self.act
        await act.each("orderMail mailVoter mailAgain addStatement")
        await act("planReminders", {"times": [in_days(3).isoformat()]})
        await act("moveDeadline", {"closes_at": in_days(6).isoformat(), "mail": False})
        await act("showNotice", {"text": "The report is on our website.", "mail": False})
        on_paper = self.ids[: self.members // 2]
        for start in range(0, len(on_paper), 10 * BATCH):
            await act("tickPaperVoters", {"voters": on_paper[start : start + 10 * BATCH]})
        await act("withdrawCandidate", {"name": "Kim", "mail": False})
        await self._edit_roll(self.members + 2 * BATCH)
        await act.read(ELECTION)
        await act.each("closeElection startCount")
        entered = (await act("enterPaperBallots", paper_ballots(on_paper)))["entered"]
        await act("confirmPaperBallots", {"digest": entered["digest"]}, by=self.treasurer)
        await self._until_counted()

    async def counted(self) -> None:
        act = self.act
        await act.each("previewRuling makeRuling writeRemarks")
        await act.read(ELECTION)
        self.values["eid"] = (await act("election"))["eid"]
        await act.each("previewTakingBack takeRulingBack")
        await act("makeRuling", {"kind": "declined", "candidates": ["Ada"], "new_vote": True, "reason": "By letter."})
        await act("deleteDraft", election=(await act("draftSecondRound", {}))["id"])
        self.values["election"] = (await act("copyElection"))["id"]

    async def nominations(self) -> None:
        act, ada, bo = self.act, self.ada, self.bo
        call = {"positions": [{"title": "Treasurer"}], "unopposed": "yes_no", "supporters": 1}
        await act("callForNominations", call | {"closes_at": in_days(1).isoformat()})
        await act("mailCall")
        await act("proposeNominee", {"nominee": member(0)["name"]}, by=bo)
        [own] = (await act("consentToNomination", by=ada))["nominations"]
        self.values["nomination"] = own["id"]
        await act.each("retractSupport supportNomination", by=bo)
        await act.read(NOMINATIONS)
        await act.read(NOMINATIONS, by=ada)
        await act.each("withdrawNomination eraseOwnNomination", by=ada)
        supporters = [member(self.members - number)["name"] for number in range(1, 21)]
        for name in ("Zoe Lind", "Yan Wu"):
            listed = await act("enterNomination", {"name": name, "supporters": supporters})
        kept, erased = listed["nominations"][-2:]
        await act(
            "decideNomination",
            {"accept": False, "version": erased["version"], "reason": "It came late."},
            nomination=erased["id"],
        )
        await act("eraseNomination", nomination=erased["id"])
        self.values["nomination"] = kept["id"]
        listed = await act(
            "correctNomination", {"name": "Zoë Lind", "version": kept["version"], "supporters": supporters}
        )
        version = next(entry["version"] for entry in listed["nominations"] if entry["id"] == kept["id"])
        await act("decideNomination", {"accept": True, "version": version})
        await act("proposeNominee", {"nominee": "Xaver Quist"}, by=bo)
        entries = (await act("nominations"))["nominations"]
        proposal = next(entry["id"] for entry in entries if entry["name"] == "Xaver Quist")
        await act("matchProposal", {"member": supporters[0]}, nomination=proposal)
        await act("callForNominations", call | {"closes_at": in_days(0).isoformat()})
        await act("fillBallot")

    async def reissued(self) -> None:
        act = self.act
        await act("amendElection", {"opens_at": None, "closes_at": in_days(5).isoformat()})
        await act("openElection")
        corrected = await act("reissueElection")
        await act("eraseNominations")
        await act("cancelElection", {"mail": False}, election=corrected["id"])
        await act.each("changeAudience archive unarchive previewVotersErasure eraseVoters")

    async def given_up(self) -> None:
        await self._create("draftElection", questions=[CHAIR], scheme="mixnet")
        act, election = self.act, unb64(self.values["election"])
        await act("inviteTrustee", {"email": self.treasurer.email, "name": "Tess Teller"})
        await act.town.caught_up()
        await make_key(trustee := MixTrustee(self.treasurer, act.town.log(), election, bytes(32)))
        await act.town.caught_up(self.treasurer)
        await act.each("openElection closeElection")

        async def is_awaited() -> bool:
            return bool((await trustee.status())["waiting_for"])

        await until(is_awaited, PATIENCE_S)
        await act("remindTrustees")
        await trustee.account.api.ask("POST", f"{ELECTION}{b64(election)}/trustee-key/lost", {})
        await act("giveUp", {"reason": "The key is lost.", "mail": False})

    async def unopposed(self) -> None:
        draft = await self.act("draftElection", {"title": "Board", "contests": [UNOPPOSED]}, unfinished=1)
        self.values["election"] = draft["id"]
        await self.act("addToRoll", {"voters": [member(number) for number in range(self.members)]})
        await self.act("conclude", {})

    async def agenda(self) -> None:
        act = self.act
        await self._create("callMeeting", scheme="open")
        await act.each("setQuorum setDetails addItem appointTeller markGuest unmarkGuest")
        self.values["item"] = (await act("meeting"))["agenda"]["items"][0]["id"]
        await act.each("dismissTeller revokeProjectorLink")
        await act.each("amendItem orderAgenda notePrintedAgenda dropItem")
        self.values["item"] = (await act("addVote"))["id"]
        for operation in ("exclude", "liftExclusion"):
            await act(operation, election=self.values["item"])
        await act.read(MEETING)

    async def directed_proxy(self) -> None:
        act, ada, bo = self.act, self.ada, self.bo
        await act("amendElection", {"proxies": 2})
        for ending, by in (("releaseHolder", None), ("declineToHold", bo)):
            await act("nameHolder", {"member": member(1)["number"]})
            await act("agreeToHold", by=bo)
            await act(ending, by=by)
        await act("giveProxy", {"holder": member(1)["number"]}, by=ada)
        [offer] = (await act("ownProxies", by=ada))["offers"]
        await act("directOffer", by=ada, offer=offer["id"])
        await act("recordProxy", {"member": member(0)["number"], "holder": member(1)["number"]})
        await act("recordDirections", voter=self.ids[0])
        await act("directProxy", by=ada, voter=self.ids[0])
        await act("motions", by=ada)

    async def meeting(self) -> None:
        act, api = self.act, self.act.town.organiser_account.api
        await act.each("beginMeeting markMember retractAttendance showForDebate writeNotes")
        await act("seatSubstitute", voter=self.ids[-1])
        await act("attend", by=self.ada)

        async def arrive(number: int) -> None:
            await api.ask("PUT", f"{MEETING}{self.values['election']}/attendance/{self.ids[number]}", {"present": True})

        async with act.measure("a tenth arrive"):
            await each(range(1, len(self.ids) // 10), arrive, 10)

    async def motion(self) -> None:
        act, meeting, hands = self.act, self.values["election"], self.ids[1:3]
        cancelled = (await act("addVote"))["id"]
        for operation in ("openElection", "cancelElection"):
            await act(operation, election=cancelled)
        self.values["election"] = self.values["item"]
        await act("openElection")
        await act("tickPaperVoters", {"voters": hands})
        await act.each("noteHand closeElection reportCount")
        await act("enterPaperBallots", paper_ballots(hands))
        await self._until_counted()
        await act.read(ELECTION)
        await act("annulVote", {"reason": "The motion named the wrong sum.", "repeat": None})
        await act("repeatVote", election=cancelled)
        by_hand = (await act("addVote", election=meeting))["id"]
        await act("openElection", {"by_hand": True}, election=by_hand)
        await act("proxyHands", by=self.bo, election=by_hand)
        await act("annulVote", {"reason": "The hands could not be seen.", "repeat": None}, election=by_hand)
        await act.town.organiser.wait_for(unb64(by_hand), ["cancelled"], PATIENCE_S)
        unopposed = await act("addVote", {"contests": [UNOPPOSED]}, election=meeting)
        await act("declareElected", election=unopposed["id"])
        self.values["election"] = meeting
        await act.read(MEETING)
        await act("adjournMeeting")
        await act("callSitting", number=2)
        await act.each("meetingNotice resumeMeeting endMeeting minutesDocument")
        await act("cancelElection", election=(await act("copyMeeting"))["id"])

    async def with_codes(self) -> None:
        act, key = self.act, codes.organiser_key(bytes(32)).public.hex()
        await self._create("draftElection", questions=[CHAIR], organiser_key=key, closes_at=in_days(5).isoformat())
        given = [
            {"voter": voter, "key": b64(codes.organiser_key(sha256(unb64(voter)).digest()).public)}
            for voter in self.ids[:BATCH]
        ]
        await act("giveCodes", {"codes": given})
        await act("prepareOpening")
        await act("cancelElection", {"mail": False})
        meeting = await act("callMeeting", {"title": "By code", "way": "code", "organiser_key": key})
        self.values["election"] = meeting["id"]
        await act.each("beginMeeting declareCodeFileLost endMeeting")

    async def restored(self) -> None:
        """Runs only on one node, where rows are counted. A restore would stop the ballots that three nodes time."""
        act = self.act
        if len(act.town.cluster.nodes) > 1:
            act.left -= {"resumeElection", "voteAgain"}
            return
        elections = []
        for _ in range(2):
            await self._create("draftElection", questions=[CHAIR], closes_at=in_days(5).isoformat())
            await act("openElection")
            elections.append(self.values["election"])
        await restore_town(act.town)
        await act.read(ELECTION)
        resumed, repeated = elections
        await act("resumeElection", election=resumed)
        await act("cancelElection", {"mail": False}, election=resumed)
        await act("deleteDraft", election=(await act("voteAgain", election=repeated))["replaced_by"])

    async def server(self) -> None:
        act = self.act
        self.values |= {"index": 2, "size": 5, "old": 2, "new": 5}
        await act("revokeApiKey", key=(await act("createApiKey"))["id"])
        await act.read(f"(?!{ELECTION}|{MEETING}|{NOMINATIONS})")
        await act("findPeople", {"email": self.bo.email}, by=self.admin)
        await act("previewErasure", by=self.admin, user=b64(self.bo.id))
        await act("eraseUser", by=self.admin, user=b64(self.bo.id))
        await act("handEverythingOver", {"email": self.treasurer.email})
