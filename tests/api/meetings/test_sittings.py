"""Later sittings of a meeting, procedural motions, and the notice that tells the members."""

import re
from dataclasses import dataclass

import msgspec
import pytest

from ballot.ledger.format.base64url import unb64
from ballot.reports.record import ResultRecord
from tests.support.coded import in_days
from tests.support.drafting import WEIGHTS, Committee, Vote, contest, refused
from tests.support.meetings import MOTION, count_hands, first_event, motion, open_business
from tests.support.minutes import minutes_text
from tests.support.statements import sentences
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

ADJOURN = motion("That the meeting be adjourned")
YES = [[0]]


@dataclass
class Room:
    """A meeting of the three voters, who are named by their weights."""

    committee: Committee
    id: str

    @classmethod
    async def begun(cls, committee, *attendees, **fields):
        room = await cls.planned(committee, **fields)
        await room.begin(*attendees)
        return room

    @classmethod
    async def planned(cls, committee, **fields):
        fields = {"quorum": 3, "needs_quorum": True, "place": "The hall"} | fields
        return cls(committee, await committee.plan_meeting(**fields))

    def ask(self, method, path="", body=None):
        return self.committee.ask(method, f"/meetings/{self.id}{path}", body)

    def add_vote(self, *questions, **fields):
        return self.committee.add_vote(self.id, questions=list(questions), **fields)

    def call(self, number, quorum, **fields):
        return self.ask("PUT", f"/sittings/{number}", {"quorum": quorum} | fields)

    async def begin(self, *attendees):
        await self.ask("POST", "/begin", {})
        await self.mark(*attendees)

    async def adjourn(self):
        await self.ask("POST", "/adjourn", {})

    async def resume(self, *attendees):
        await self.ask("POST", "/resume", {})
        await self.mark(*attendees)

    async def mark(self, *weights, present=True):
        ids = dict(zip(WEIGHTS, await Vote(self.committee, self.id).voter_ids(), strict=True))
        for weight in weights:
            await self.ask("PUT", f"/attendance/{ids[weight]}", {"present": present})

    async def hold(self, vote, answers=None):
        """Takes a vote by hand, and returns its verdict. By default, everybody present says Yes."""
        await vote.post("/open", by_hand=True)
        weights = [voter["weight"] for voter in (await vote.get("/roll"))["voters"]]
        return verdict_of(await count_hands(vote, answers or dict.fromkeys(weights, YES)))

    async def has_lost_quorum(self):
        await self.committee.town.caught_up()
        return (await first_event(self.committee.town, self.id, "presence"))["lost_quorum"]

    async def minutes(self, language="en"):
        return " ".join((await minutes_text(self.committee.town.organiser, unb64(self.id), language)).split())

    async def notice(self):
        return [(item["number"], item["wording"]) for item in (await self.ask("GET", "/notice"))["items"]]


def verdict_of(results):
    return results["decision"][0]["verdict"]


def has_in_order(text, *phrases):
    return re.search(".*".join(map(re.escape, phrases)), text, re.DOTALL)


async def test_a_meeting_that_lost_its_quorum_adjourns_and_decides_a_week_later(committee):
    room = await Room.planned(committee)
    await room.ask("POST", "/items", {"title": "Welcome"})
    accounts = await room.add_vote(MOTION)
    fees = await room.add_vote(motion("That the fee be raised"))
    await room.ask("POST", "/items", {"title": "Any other business"})
    await room.begin(*WEIGHTS)
    assert await room.hold(accounts) == "carried"
    await room.mark(4, present=False)
    assert await room.hold(fees) == "no_quorum"
    adjourning = await room.add_vote(ADJOURN, procedural=True)
    entries = (await open_business(committee, room.id))["entries"]
    assert [entry["warnings"] for entry in entries if entry["vote"] == adjourning.id] == [[]]
    assert await room.hold(adjourning) == "carried"

    await room.adjourn()
    next_week = in_days(7).replace(microsecond=0)
    meeting = await room.call(2, None, opens_at=next_week.isoformat(), place="The library")
    [sitting] = meeting["sittings"]
    assert (sitting["number"], sitting["quorum"], sitting["place"]) == (2, None, "The library")
    assert meeting["resumes_at"] == sitting["opens_at"] == next_week.isoformat().replace("+00:00", "Z")
    assert (meeting["quorum"], meeting["agenda"]["place"], meeting["presence"]["needed"]) == (3, "The hall", None)
    assert await room.notice() == [("3", "That the fee be raised"), ("4", "Any other business")]

    await room.resume(1)
    assert await room.hold(await fees.make("/second-round")) == "carried"
    first_round = msgspec.convert(await fees.get("/results"), ResultRecord)
    missed = "Round 1: Those present and entitled to this vote did not make up a quorum."
    assert sentences(first_round, "verdict", "doubt") == ["Carried.", missed]
    await room.ask("POST", "/end", {})
    assert [held["presence"]["needed"] for held in (await room.ask("GET", "/minutes"))["held"]] == [3, 3, 3, None]
    minutes = await room.minutes()
    first = ["Sitting 1", "The hall", "3 members", "3 of 3", "1. Welcome", "3. That the fee", "needed no quorum"]
    second = ["Sitting 2", "The library", "Those present", "1 of 3", "raised (continued)", "4. Any other business"]
    assert has_in_order(minutes, *first, *second), minutes
    assert "left open" not in minutes.lower()
    assert "2. Sitzung" in await room.minutes("de") and "Séance 2" in await room.minutes("fr")
    report = await committee.town.audit()
    [audited] = [meeting for meeting in report.meetings if meeting.meeting == unb64(room.id).hex()]
    assert report.passed and [(sitting.number, sitting.quorum) for sitting in audited.sittings] == [(2, "")]
    assert (await room.ask("POST", "/copy", {}))["quorum"] == 3


async def test_a_later_quorum_changes_no_earlier_verdict_or_declaration(committee):
    room = await Room.begun(committee, 1, 2, quorum=2)
    early = await room.add_vote(MOTION)
    assert await room.hold(early) == "carried"
    chair = await committee.add_vote(room.id, contests=[contest("Chair", "Ada", unopposed=True)])
    await chair.post("/declare")
    await room.adjourn()
    await room.call(2, 3)
    await room.resume(1, 2)
    assert await room.hold(await room.add_vote(motion("That the fee be raised"))) == "no_quorum"
    treasurer = await committee.add_vote(room.id, contests=[contest("Treasurer", "Bo", unopposed=True)])
    await Vote(committee, room.id).patch(needs_quorum=False)
    await treasurer.post("/declare")

    results = await early.get("/results")
    assert verdict_of(results) == "carried" and results["poll"]["has_quorum"]
    first, second = (await room.minutes()).split("Sitting 1")[1].split("Sitting 2")
    assert "Ada" in first and "no quorum at the declaration" not in first
    assert "Bo" in second and "no quorum at the declaration" in second


async def test_a_second_call_keeps_everybody_present_and_fixes_both_quorums(committee):
    room = await Room.begun(committee, 1, 2)
    meeting = await room.call(2, "1/2")
    assert (meeting["presence"]["present"], meeting["presence"]["has_quorum"]) == (2, True)
    assert meeting["sittings"][0]["place"] == "The hall"
    assert (await room.call(2, "1/2"))["sittings"] == meeting["sittings"]
    assert (await refused(room.call(2, 1))).refusal == "TooLate"
    assert (await refused(room.ask("PUT", "/quorum", {"quorum": 1}))).refusal == "TooLate"
    assert await room.hold(await room.add_vote(MOTION)) == "carried"
    assert (await refused(room.call(3, None))).refusal == "NotAdjourned"
    await room.ask("POST", "/end", {})
    assert "did not make up a quorum" not in await room.minutes()


async def test_a_sitting_is_corrected_only_in_the_adjournment_in_which_it_was_called(committee):
    room = await Room.planned(committee)
    assert (await refused(room.call(2, None))).refusal == "MeetingNotBegun"
    await room.begin(1)
    await room.adjourn()
    for number in (1, 3, 501):
        assert (await refused(room.call(number, None))).refusal == "UnknownSitting"
    assert (await refused(room.ask("PUT", "/sittings/2", {"place": "The library"}))).refusal == "MalformedBody"
    assert (await refused(room.call(2, "most"))).refusal == "BadDefinition"
    await room.call(2, 1, place="The libary")
    assert (await room.call(2, 2, place="The libary"))["presence"]["needed"] == 2
    await room.resume(1)
    assert (await refused(room.call(2, 1))).refusal == "TooLate"
    await room.adjourn()
    assert (await refused(room.call(2, 1))).refusal == "TooLate"
    meeting = await room.call(2, 2, place="The library")
    assert (meeting["sittings"][0]["place"], meeting["resumes_at"]) == ("The library", None)


async def test_only_those_who_left_this_sitting_have_lost_its_quorum(committee):
    room = await Room.begun(committee, *WEIGHTS)
    await room.adjourn()
    await room.call(2, 2)
    await room.resume(1)
    assert not await room.has_lost_quorum()
    await room.mark(2)
    await room.mark(1, present=False)
    await until(room.has_lost_quorum)


async def test_only_a_motion_that_says_so_is_procedural(committee):
    room = await Room.begun(committee, 1)
    election = committee.add_vote(room.id, contests=[contest("Chair", "Ada", "Bo")], procedural=True)
    assert (await refused(election)).refusal == "BadDefinition"
    ordinary = await room.add_vote(MOTION)
    await ordinary.patch(needs_quorum=False)
    assert await room.hold(ordinary) == "no_quorum"

    adjourning = await room.add_vote(ADJOURN, procedural=True)
    assert (await refused(adjourning.patch(contests=[contest("Chair", "Ada", "Bo")]))).refusal == "BadDefinition"
    await Vote(committee, room.id).patch(description="The settings reach every vote again.")
    assert await room.hold(adjourning) == "carried"
    assert await room.hold(await adjourning.make("/annul", reason="A guest voted.")) == "carried"


async def test_the_minutes_say_that_the_quorum_was_lifted(committee):
    room = await Room.begun(committee, 1)
    assert await room.hold(await room.add_vote(MOTION)) == "no_quorum"
    await Vote(committee, room.id).patch(needs_quorum=False)
    assert await room.hold(await room.add_vote(motion("That the fee be raised"))) == "carried"
    minutes = await room.minutes()
    assert minutes.count("had lifted the rule") == 1 and "Sitting" not in minutes


async def test_the_notice_reaches_everybody_each_time_and_the_invitation_only_newcomers(committee):
    room = await Room.planned(committee, title="Spring meeting")
    member_list = Vote(committee, room.id)
    accounts = await room.add_vote(MOTION)
    rules = {"needs": ">=2/3", "ties": "open"}
    office = contest("Treasurer", "Ada", "Bo", "Cy", "Di", method="plurality", rules=rules)
    treasurer = await committee.add_vote(room.id, contests=[office])
    levy = await room.add_vote(motion("That the levy be 100"))

    def inboxes():
        return [committee.town.letters("Spring meeting", voter.email) for voter in committee.voters]

    async def mail(kind, count):
        """Orders a mail, waits until everybody has had so many, and returns the newest."""

        async def have_all():
            return list(map(len, inboxes())) == [count] * len(WEIGHTS)

        await member_list.post("/mail", kind=kind)
        await committee.town.settled()
        await until(have_all)
        return inboxes()[0][-1].get_body(("plain",)).get_content().replace("\r", "")

    assert "quorum" not in await mail("invitation", 1)
    assert "1. That the accounts" in await mail("meeting", 2)
    await room.begin(*WEIGHTS)
    await room.hold(accounts)
    await room.hold(treasurer, {1: [[0]], 2: [[1]], 4: [[2]]})
    await room.add_vote(motion("Replace 100 by 80"), amends=levy.id)
    await room.add_vote(ADJOURN, procedural=True)
    await room.adjourn()
    await room.call(2, "1/2", opens_at="2040-05-08T18:00:00Z", place="The library")
    text = await mail("meeting", 3)
    assert has_in_order(text, "8 May 2040", "The library", "quorum: 2")
    assert "still open:\n2. Treasurer\n3. That the levy be 100\n3.1 Replace 100 by 80\n\n" in text, text
    assert (await member_list.post("/mail/preview", kind="meeting"))["text"].count("3.1 Replace") == 1
    assert await mail("invitation", 3) == text

    election = await committee.draft(questions=[MOTION])
    assert (await refused(election.post("/mail", kind="meeting"))).refusal == "UnknownMail"


async def test_the_notice_follows_a_reordered_agenda_under_the_numbers_of_the_invitation(committee):
    room = await Room.planned(committee)
    await room.add_vote(motion("That the levy be 100"))
    fees = await room.add_vote(motion("That the fee be raised"))
    await Vote(committee, room.id).post("/mail", kind="invitation")
    await room.ask("PUT", "/agenda", {"votes": [fees.id]})
    assert await room.notice() == [("2", "That the fee be raised"), ("1", "That the levy be 100")]


async def test_an_earlier_sitting_has_the_motion_as_it_was_moved(committee):
    room = await Room.planned(committee, quorum=1)
    levy = await room.add_vote(motion("That the levy be 900"))
    await room.begin(1)
    await room.hold(await room.add_vote(motion("Lower it by a third"), amends=levy.id))
    await levy.patch(title="That the levy be 600", questions=[motion("That the levy be 600")])
    await room.adjourn()
    await room.call(2, None)
    await room.resume(1)
    await room.hold(levy)
    first, second = (await room.minutes()).split("Sitting 1")[1].split("Sitting 2")
    assert "1. That the levy be 900" in first and "600" not in first
    assert "1. That the levy be 600 (continued)" in second


async def test_the_minutes_tell_a_break_an_adjournment_and_a_second_call_apart(committee):
    room = await Room.begun(committee, 1)
    await room.call(2, 2)
    await room.adjourn()
    await room.resume(1)
    await room.adjourn()
    await room.call(3, None)
    await room.resume(1)
    minutes = await room.minutes("de")
    assert has_in_order(minutes, "2. Sitzung (zweite Einberufung)", "Unterbrochen", "Fortgesetzt", "Vertagt", "3. Sit")
    assert minutes.count("zweite Einberufung") == minutes.count("Unterbrochen") == 1


async def test_a_motion_to_adjourn_is_no_part_of_the_item_under_discussion(committee):
    room = await Room.planned(committee)
    levy = await room.add_vote(motion("That the levy be 100"))
    await room.begin(1)
    await room.ask("PUT", "/debate", {"item": levy.id})
    await room.add_vote(motion("Replace 100 by 80"), amends=levy.id)
    adjourning = await room.add_vote(ADJOURN, procedural=True)
    await room.ask("PUT", "/agenda", {"votes": [adjourning.id]})
    await room.hold(adjourning)
    await room.adjourn()
    await room.call(2, None)
    assert await room.notice() == [("1", "That the levy be 100"), ("1.1", "Replace 100 by 80")]
    first_sitting = (await room.minutes()).split("Sitting 1")[1].split("Sitting 2")[0]
    assert "2. That the meeting be adjourned" in first_sitting and "levy" not in first_sitting


async def test_a_procedural_motions_result_says_why_it_counts_without_a_quorum(committee):
    room = await Room.begun(committee, 1)
    adjourning = await room.add_vote(ADJOURN, procedural=True)
    await room.hold(adjourning)
    assert (await adjourning.get("/results"))["poll"]["is_procedural"]
    decisions, proceedings = (await room.minutes()).split("Began")
    explanation = "did not make up a quorum. This procedural motion needed no quorum."
    assert explanation in decisions and explanation in proceedings
    assert proceedings.count("needed no quorum") == 1


async def test_the_minutes_say_that_a_sitting_did_not_take_place(committee):
    room = await Room.begun(committee, *WEIGHTS)
    await committee.add_vote(room.id, contests=[contest("Treasurer", "Bo", unopposed=True)])
    await room.adjourn()
    await room.call(2, None, place="The library")
    assert has_in_order(await room.minutes(), "Sitting 2", "has not begun yet", "The library", "Treasurer")
    await room.ask("POST", "/end", {})
    first, second = (await room.minutes()).split("Sitting 1")[1].split("Sitting 2")
    assert "Treasurer" in first and "did not take place" not in first
    assert "This sitting did not take place." in second and "Treasurer" not in second


async def test_the_minutes_say_that_a_sitting_was_replaced_before_it_began(committee):
    room = await Room.begun(committee, 1)
    await room.adjourn()
    await room.call(2, 2)
    await room.call(3, None)
    await room.resume(1)
    minutes = await room.minutes()
    assert has_in_order(minutes, "Sitting 2", "did not take place", "Sitting 3") and minutes.count("not take") == 1


@pytest.mark.parametrize(("inquorate_round", "label"), [(1, "Round 1: "), (2, "")])
async def test_the_decisions_warn_of_each_round_that_elected_somebody_without_a_quorum(
    committee, inquorate_round, label
):
    room = await Room.begun(committee, 1, 2, needs_quorum=False)
    rules = {"seats": 2, "needs": ">=3/4", "ties": "open"}
    board = await committee.add_vote(
        room.id, contests=[contest("Board", "Ada", "Bo", "Cy", max_choices=2, rules=rules)]
    )
    await room.mark(4, present=inquorate_round != 1)
    await room.hold(board, {1: [[0, 1]], 2: [[0, 2]]} | ({} if inquorate_round == 1 else {4: [[0]]}))
    await room.mark(4, present=inquorate_round != 2)
    await room.hold(await board.make("/second-round"))
    decisions = (await room.minutes()).split("Began")[0]
    warning = f"Rounds of voting: 2. {label}Those present and entitled to this vote did not make up a quorum."
    assert warning in decisions and decisions.count("quorum") == 1, decisions


async def test_the_notice_gives_a_carried_amendment_until_its_motion_is_reworded(committee):
    room = await Room.planned(committee, quorum=1, quorum_by="weight")
    levy = await room.add_vote(motion("That the levy be 900"))
    await room.begin(1)
    await room.hold(await room.add_vote(motion("Replace 900 by 600"), amends=levy.id))
    await room.hold(await room.add_vote(motion("Add: a month"), amends=levy.id), {1: [[1]]})
    await room.adjourn()
    await room.call(2, 5)
    warning = "An amendment was carried, but the wording of this motion was not changed to include it."
    assert await room.notice() == [("1", f"That the levy be 900\n{warning}\nReplace 900 by 600")]
    mail = (await Vote(committee, room.id).post("/mail/preview", kind="meeting"))["text"]
    assert has_in_order(mail, "Shares needed for a quorum: 5", "levy be 900", "Replace 900 by 600")
    await levy.patch(title="That the levy be 600", questions=[motion("That the levy be 600")])
    assert await room.notice() == [("1", "That the levy be 600")]


async def test_the_notice_gives_the_carried_amendment_of_a_motion_that_had_no_quorum(committee):
    room = await Room.begun(committee, *WEIGHTS)
    levy = await room.add_vote(motion("That the levy be 900"))
    await room.hold(await room.add_vote(motion("Replace 900 by 600"), amends=levy.id))
    await room.mark(4, present=False)
    assert await room.hold(levy) == "no_quorum"
    await room.adjourn()
    [(_, wording)] = await room.notice()
    assert has_in_order(wording, "levy be 900", "An amendment was carried", "Replace 900 by 600")


async def test_the_notice_warns_of_wording_from_an_annulled_amendment(committee):
    room = await Room.begun(committee, *WEIGHTS)
    levy = await room.add_vote(motion("That the levy be 900"))
    amendment = await room.add_vote(motion("Replace 900 by 600"), amends=levy.id)
    await room.hold(amendment)
    await levy.patch(title="That the levy be 600", questions=[motion("That the levy be 600")])
    await amendment.make("/annul", reason="Guests voted.")
    await room.adjourn()
    wording = dict(await room.notice())["1"]
    assert has_in_order(wording, "levy be 600", "an amendment that was later annulled")


async def test_minutes_between_sittings_elect_nobody_who_was_not_declared(committee):
    room = await Room.begun(committee, *WEIGHTS)
    await committee.add_vote(room.id, contests=[contest("Treasurer", "Bo", unopposed=True)])
    await room.adjourn()
    await room.call(2, 5)
    minutes = await room.minutes()
    assert "Unopposed, but not yet declared elected: Bo." in minutes and "Elected unopposed" not in minutes
