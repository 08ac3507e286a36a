"""What the chair and a teller do in a meeting's room, and rulings after any count. They add to the `ACTIONS`."""

from hypothesis import strategies as st

from ballot.client.api import Refused
from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from tests.stateful.actions import action, ages, somebody, turns
from tests.stateful.club import CHAIR, MOTION, Club, skip


def vote_path(club: Club) -> str:
    if not club.is_meeting or club.vote == club.election:
        skip("no vote of a meeting is at hand")
    return f"/api/elections/{b64(club.vote)}"


@action(2, by=turns, question=st.sampled_from([MOTION, CHAIR]), may_race=False)
async def take_from_the_floor(club: Club, by, question):
    """A motion or a whole election becomes the next vote."""
    if not club.is_meeting or club.tab(0).vote["status"] not in ("draft", "tallied"):
        skip("this is no meeting, or its vote is under way")
    chair = Organiser(club.organiser(by).api).chair(club.election)
    club.vote = await chair.add_vote({"questions": [question]})
    waiting = [vote["id"] for vote in (await chair.put_first([club.vote]))["votes"] if vote["status"] == "draft"]
    assert waiting[0] == b64(club.vote)


@action(2, by=turns, age=ages, may_race=False)
async def amend_vote(club: Club, by, age):
    """A motion gets another text, and an election a name from the floor. Nothing changes once it has opened."""
    path, shown, now = vote_path(club), club.tab(age).vote, club.tab(0).vote
    if shown["id"] != now["id"]:
        skip("the page shows an earlier vote")
    [question], number = shown["questions"], next(club.town.numbers)
    is_motion = question["method"] == "motion"
    change = {"full_text": f"Text {number}"} if is_motion else {"options": [*question["options"], f"Name {number}"]}
    await club.organiser(by).api.ask("PATCH", path, {"questions": [question | change], "version": shown["version"]})
    assert now["status"] == "draft", "a vote was amended after its opening"
    assert shown["questions"] == now["questions"], "an amendment was undone"


@action(2, by=turns, kind=st.sampled_from(["accepted", "declined"]), may_race=False)
async def make_ruling(club: Club, by, kind):
    """About the winner. It changes the decision, and never the count."""
    organiser = Organiser(club.organiser(by).api)
    before = await organiser.results(club.vote) if club.tab(0).vote["status"] == "tallied" else skip("no count yet")
    [seat, *_] = before["decision"][0]["seats"] or skip("nobody is elected")
    ruling = {"question": 0, "kind": kind, "candidates": [seat["name"]], "reason": "Said so."}
    await club.organiser(by).api.ask("POST", f"/api/elections/{b64(club.vote)}/rulings", ruling)
    after = await organiser.results(club.vote)
    assert after["tally"] == before["tally"]
    assert (seat["name"] in [held["name"] for held in after["decision"][0]["seats"]]) == (kind == "accepted")


@action(2, by=turns, appointed=st.sampled_from([True, True, False]), may_race=False)
async def appoint_teller(club: Club, by, appointed):
    if not club.is_meeting:
        skip("this is no meeting")
    chair, teller = Organiser(club.organiser(by).api).chair(club.election), club.office.teller
    await (chair.appoint_teller(teller.email) if appointed else chair.dismiss_teller(teller.id))
    club.has_teller = appointed


@action(3, age=ages, who=somebody, how=st.sampled_from(["hand", "slip", "undo"]))
async def tick_off_as_teller(club: Club, age, who, how):
    vote_path(club)
    voter = club.tab(age).row_of(club.members[who])["id"]
    teller = Organiser(club.office.teller.api)
    try:
        shown = await teller.tick_paper_voters(club.vote, [unb64(voter)], undo=how == "undo", slips=how == "slip")
    except Refused as refused:
        is_at_work = club.has_teller and club.tab(0).vote["status"] == "open"
        assert refused.status != 403 or not is_at_work, "a teller may not tick members off"
        raise
    assert club.has_teller, "somebody who is no teller has ticked a member off"
    slips = [line["slip"] for line in shown["voters"] if line["id"] == voter]
    assert club.is_racing or slips == {"hand": [False], "slip": [True], "undo": []}[how]
