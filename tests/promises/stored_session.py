"""More for `stored_host.py`: a meeting in session with a due runoff and an instructed proxy, and tidied elections."""

from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64, unb64
from tests.promises.stored import MOTION
from tests.promises.stored_contests import MEMBERS, Society, plurality

HOLDER, SECOND, THIRD, ABSENT = MEMBERS
INSTRUCTIONS = "Chair: Bo. Accounts: No."
ERASED_VOTERS = ["hanna@example.org", "ivo@example.org"]
CHAIR = {
    "text": "Chair",
    "method": "plurality",
    "candidates": [{"name": name} for name in ("Ada", "Bo", "Cy")],
    "rules": {"needs": ">1/2", "further_rounds": [{"best": 2}]},
}
BRANDING = {"name": "The Choir", "colour": "#1d3a6e"}


async def vote_with_proxies(society, election, address, option):
    """Casts the member's own ballot, and one for each proxy that they hold."""
    account = await society.account(address)
    club = society.club
    for member in (await account.api.ask("GET", f"/api/elections/{b64(election)}")).json()["voters"]:
        store = MemoryStore()
        voter = Voter(account, club.log(store), store, member=member["id"])
        await club.cast(voter, election, [[option]])


async def hold_session(society):
    """Nobody has a majority for Chair: Ada has 4 votes, Bo has 3, and Cy has 2."""
    organiser = society.organiser
    chair = await organiser.call_meeting("session", quorum="1/2", proxies=1)
    await organiser.upload_roll(chair.meeting, {HOLDER: 1, SECOND: 4, THIRD: 2, ABSENT: 2})
    absent = (await organiser.proxies(chair.meeting).record(ABSENT, HOLDER))["voter"]
    path = f"/api/elections/{b64(chair.meeting)}/proxy/given/{absent}/instructions"
    await (await society.account(ABSENT)).api.ask("PUT", path, {"text": INSTRUCTIONS})
    first_round = await chair.add_vote({"contests": [CHAIR]})
    motion = await chair.add_vote(MOTION)
    await chair.begin()
    for address in (HOLDER, SECOND, THIRD):
        member = await society.account(address)
        await member.api.ask("POST", f"/api/meetings/{b64(chair.meeting)}/attendance", {"present": True})
    await organiser.open(first_round)
    for address, option in ((SECOND, 0), (HOLDER, 1), (THIRD, 2)):
        await vote_with_proxies(society, first_round, address, option)
    await society.club.count(first_round)
    society.elections |= {"session": chair.meeting, "first round": first_round, "motion": motion}


async def erase_list(society):
    """The election is cancelled after one ballot, because a counted one keeps its voters for two weeks."""
    organiser = society.organiser
    election = await organiser.draft("erased list", [plurality("Chair", "Ada Bo")])
    await organiser.upload_roll(election, ERASED_VOTERS)
    await organiser.open(election)
    await society.vote(election, ERASED_VOTERS[0], [[0]])
    await organiser.cancel(election)
    await society.club.admin.ask("POST", f"/api/elections/{b64(election)}/erasure")
    society.elections["erased list"] = election


async def conclude_and_archive(society):
    ask = society.club.admin.ask
    contest = {"text": "Chair", "method": "plurality", "candidates": [{"name": "Ada"}], "unopposed": True}
    draft = await ask("POST", "/api/elections?unfinished=1", {"title": "concluded", "contests": [contest]})
    election = draft.json()["id"]
    await ask("POST", f"/api/elections/{election}/conclude", {})
    await ask("PUT", f"/api/elections/{election}/archive", {})
    society.elections["concluded"] = unb64(election)


async def hold_session_and_tidy(club):
    """Returns the elections' ids by title."""
    society = Society(club)
    await hold_session(society)
    await erase_list(society)
    await conclude_and_archive(society)
    await club.admin.ask("PUT", "/api/branding", BRANDING)
    return {title: b64(election) for title, election in society.elections.items()}
