"""A withdrawal that would show how somebody voted is refused, and can be held until it is safe."""

import asyncio

import msgspec
import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from tests.support.api.code_commands import HEAD
from tests.support.api.code_commands import club as club
from tests.support.api.hall import called, hall_of
from tests.support.mail import text_of
from tests.support.town import refusal
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

CHAIR = Question("Chair?", "plurality", ["Ada", "Bo", "Cy"], 1)
FOR_ADA, FOR_CY = (0,), (2,)
EXPOSES = "WouldExposeBallots"


async def opened(town, size, **settings):
    voters = [await town.voter() for _ in range(size)]
    election = await town.organiser.draft("Board", [CHAIR])
    await town.organiser.amend(election, settings)
    await town.organiser.upload_roll(election, [voter.account.email for voter in voters])
    await town.organiser.open(election)
    return election, voters


async def vote(town, voters, election, answer=FOR_CY):
    await town.caught_up()
    for voter in voters:
        await town.vote(voter, await voter.fetch_election(election), answer)
    await town.all_applied()


async def post(town, election, action, body):
    return (await town.organiser_account.api.ask("POST", f"/api/elections/{b64(election)}/{action}", body)).json()


async def candidacies(town, election):
    view = await town.organiser.election(election)
    return view["withdrawn"], [hold["name"] for hold in view["held_withdrawals"]]


async def elected(town, election):
    await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
    return [seat["name"] for seat in (await town.organiser.results(election))["decision"][0]["seats"]]


async def test_a_withdrawal_after_one_vote_is_refused_and_a_held_one_comes_when_five_have_voted(town):
    election, voters = await opened(town, 10)
    await vote(town, voters[:1], election)
    assert (await town.organiser.secrecy(election, after="withdraw", option=2))["refused"]
    assert await refusal(town.organiser.withdraw_candidate(election, 0, "Cy")) == EXPOSES
    await town.organiser.hold_withdrawal(election, 0, "Cy", mail=True)
    assert await refusal(town.organiser.hold_withdrawal(election, 0, "Cy")) == "AlreadyWithdrawn"
    await vote(town, voters[1:4], election)
    await town.settled()
    assert await candidacies(town, election) == ([[]], ["Cy"])
    voters_view = await voters[0].view(election)
    assert (voters_view["held_withdrawals"], voters_view["corrections"]) == ([], [])
    [entry] = [entry for entry in await town.entries() if entry.kind == "WithdrawalHeld"][-1:]
    assert set(entry.fields) <= {"command", "idempotency", "election", "eid", "by", "commitment"}
    assert not town.letters(to=voters[9].account.email, kind="notice")

    await vote(town, voters[4:5], election)

    async def is_published():
        return await candidacies(town, election) == ([[2]], [])

    await until(is_published)
    assert (await voters[9].fetch_election(election)).withdrawn == {(0, "Cy")}
    await until(lambda: any("elected: Cy" in text_of(mail) for mail in town.letters(to=voters[9].account.email)))

    await vote(town, voters[5:6], election, FOR_ADA)
    assert await refusal(town.organiser.withdraw_candidate(election, 0, "Cy", undo=True)) == EXPOSES
    assert await refusal(town.organiser.withdraw_candidate(election, 0, "Bo")) == EXPOSES


async def test_a_held_withdrawal_can_be_taken_back_and_another_takes_effect_with_the_close(town):
    election, voters = await opened(town, 6)
    await vote(town, voters[:2], election)
    await vote(town, voters[2:3], election, FOR_ADA)
    assert await refusal(town.organiser.drop_withdrawal(election, 0, "Ada")) == "NotWithdrawn"
    assert (
        await refusal(post(town, election, "withdraw", {"name": "Cy", "hold": True, "salt": "AA"})) == "BadDefinition"
    )
    for name in ("Ada", "Cy"):
        await town.organiser.hold_withdrawal(election, 0, name)
    assert await refusal(town.organiser.withdraw_candidate(election, 0, "Ada", undo=True)) == "NotWithdrawn"
    await town.organiser.drop_withdrawal(election, 0, "Ada")
    assert await refusal(town.organiser.drop_withdrawal(election, 0, "Ada")) == "NotWithdrawn"

    # With five ballots cast, the last voter's would stand out.
    await vote(town, voters[3:5], election)
    await town.settled()
    assert await candidacies(town, election) == ([[]], ["Cy"])
    assert await refusal(town.organiser.withdraw_candidate(election, 0, "Cy")) == "AlreadyWithdrawn"
    await town.organiser.close(election)
    assert await elected(town, election) == ["Ada"]
    assert (await town.organiser.results(election))["secrecy"] == []
    assert await candidacies(town, election) == ([[2]], [])


async def test_a_withdrawal_and_the_first_vote_at_the_same_moment_never_leave_a_ballot_exposed(town):
    election, voters = await opened(town, 6)
    withdrawal = refusal(town.organiser.withdraw_candidate(election, 0, "Cy"))
    outcome, _ = await asyncio.gather(withdrawal, vote(town, voters[:1], election, FOR_ADA))
    counts = [correction["count"] for correction in (await town.organiser.election(election))["corrections"]]
    assert (outcome, counts) in [("", [None]), (EXPOSES, [])]


async def test_a_correction_leaves_out_a_candidate_whose_withdrawal_is_held(town):
    election, voters = await opened(town, 6)
    await vote(town, voters[:1], election)
    path = f"/api/elections/{b64(election)}/reissue"
    outdated = (await town.organiser_account.api.ask("GET", path)).json()
    await town.organiser.hold_withdrawal(election, 0, "Cy")
    assert await refusal(post(town, election, "reissue", {"basis": outdated["basis"]})) == "OriginalChanged"
    corrected = await post(town, election, "reissue", {})
    assert corrected["questions"][0]["options"] == ["Ada", "Bo"]
    assert await candidacies(town, election) == ([[2]], [])


@pytest.mark.extended
async def test_a_named_vote_has_no_ballot_to_expose(town):
    chair, members = await called(town, 6)
    election = await chair.add_vote({"questions": [msgspec.to_builtins(CHAIR)], "scheme": "open"})
    await chair.begin()
    for member in members:
        await member.arrive()
    async with hall_of(members[:1]) as hall:
        await town.organiser.open(election)
        await members[0].vote(await hall.news(), [[2]])
    assert (await town.organiser.withdraw_candidate(election, 0, "Cy"))["withdrawn"] == [[2]]


@pytest.mark.extended
async def test_five_ballots_of_one_weight_do_not_hide_the_only_one_of_another(town):
    voters = [await town.voter() for _ in range(15)]
    election = await town.organiser.draft("Owners", [CHAIR])
    roll = [{"email": voter.account.email, "weight": 1 + (number >= 10)} for number, voter in enumerate(voters)]
    await post(town, election, "roll", {"voters": roll})
    await town.organiser.open(election)
    await vote(town, voters[:5], election)
    await town.organiser.withdraw_candidate(election, 0, "Bo")
    await vote(town, voters[5:11], election)
    assert await refusal(town.organiser.withdraw_candidate(election, 0, "Cy")) == EXPOSES


@pytest.mark.extended
async def test_a_runoff_that_a_held_withdrawal_would_settle_is_not_cancelled_for_a_correction(town):
    question = msgspec.to_builtins(CHAIR) | {"rules": {"ties": "open"}}
    first, voters = await opened(town, 6, questions=[question])
    await vote(town, voters[:1], first)
    await vote(town, voters[1:2], first, FOR_ADA)
    await town.organiser.close(first)
    assert await elected(town, first) == []
    await town.organiser.open(runoff := unb64((await post(town, first, "second-round", {}))["id"]))
    await vote(town, voters[:1], runoff, (1,))
    await town.organiser.hold_withdrawal(runoff, 0, "Cy")
    assert await refusal(post(town, runoff, "reissue", {})) == "CannotReissue"
    await town.organiser.close(runoff)
    await town.organiser.wait_for(runoff, ["tallied"], PATIENCE_S)
    assert "Cy" not in await elected(town, first)


@pytest.mark.extended
async def test_in_a_meeting_a_held_withdrawal_reaches_the_repeat_and_the_count(town):
    chair, members = await called(town, 6)
    question = {"text": "Chair?", "method": "plurality", "options": ["Ada", "Bo", "Di", "Cy"], "max_choices": 1}
    first = await chair.add_vote({"questions": [question]})
    await chair.begin()
    for member in members:
        await member.arrive()
    voters = [member.voter for member in members]
    await town.organiser.open(first)
    await vote(town, voters[:1], first)
    assert await refusal(town.organiser.withdraw_candidate(first, 0, "Di")) == EXPOSES
    await town.organiser.hold_withdrawal(first, 0, "Di")
    repeat = await post(town, first, "annul", {"reason": "The microphone was off."})
    assert repeat["questions"][0]["options"] == ["Ada", "Bo", "Cy"]

    await town.organiser.open(second := unb64(repeat["id"]))
    await vote(town, voters[:2], second)
    await vote(town, voters[2:3], second, FOR_ADA)
    await town.organiser.hold_withdrawal(second, 0, "Cy")
    await town.organiser.close(second)
    assert await elected(town, second) == ["Ada"]
    await chair.end()


@pytest.mark.extended
async def test_with_a_code_file_the_command_signs_a_hold_and_voters_believe_its_publication(club):
    await club.drafts("code")
    rows = (f"{number};Ann {letter}berg;;Kai {number};Kiel\n" for number, letter in enumerate("ABCDEFGHIJ", 1))
    (club.folder / "members.csv").write_text(HEAD + "".join(rows))
    await club.run(*club.act("codes make", "members.csv", "--way", "code"))
    await club.run(*club.act("open", "--yes"))
    letters = list((await club.letters()).values())

    async def cast(number):
        await club.run(*club.login(f"wallet{number}"), letters[number]["code"])
        await club.run(*club.cast(f"wallet{number}"))

    await cast(0)
    assert "add --hold" in await club.refused(*club.act("withdraw", "Grace", "--yes"))
    assert "--codes FILE" in await club.refused("organiser", "withdraw", club.id, "Grace", "--hold", "--yes")
    await club.run(*club.act("withdraw", "Ada", "--hold", "--yes"))
    assert await club.run(*club.act("withdraw", "Ada", "--undo", "--yes")) == {"withdrawn": [], "held": []}
    assert "held: Grace" in await club.printed(*club.act("withdraw", "Grace", "--hold", "--yes"))
    await club.run(*club.act("notice", "Another order comes in between.", "--yes"))
    for number in range(1, 5):
        await cast(number)

    async def is_published():
        return (await club.organiser.election(unb64(club.id)))["withdrawn"][0] == [1]

    await until(is_published)
    await cast(5)
    assert "Grace" in club.told
