"""Paper ballots by commands alone, signed with a code file."""

import pytest

from ballot.client.organiser import Organiser
from ballot.client.wallet_folder import Wallet
from ballot.ledger.format.base64url import unb64
from ballot.lists.members import RollMember
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.support.api.code_commands import Club
from tests.support.api.code_commands import club as club
from tests.support.town import FRUIT
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

MOTION = {"text": "Buy a boat?", "method": "motion", "options": ["Yes", "No"], "max_choices": 1, "rules": {"quorum": 2}}


async def test_members_are_ticked_off_and_their_ballots_are_counted(club: Club):
    await club.drafts("paper", paper=True, questions=[MOTION])
    await club.run(*club.act("codes make", "members.csv", "--way", "code"))
    await club.run(*club.act("open", "--yes"))
    assert await club.run(*club.act("paper voted", "007", "Bo Berg", "9")) == {"on_paper": 3}
    assert "ticked off already" in await club.refused(*club.act("paper voted", "9"))
    assert await club.run(*club.act("paper voted", "9", "--undo")) == {"on_paper": 2}
    assert "007: " in await club.refused(*club.act("paper voted", "9", "007"))  # The other one is recorded.
    assert await club.run(*club.act("paper voted", "9", "--undo")) == {"on_paper": 2}
    await club.run(*club.act("close", "--yes"))
    assert "paper ballots" in await club.refused("organiser", "results", club.id)

    ballots = club.act("paper ballots", "ballots.csv", "--yes")
    (club.folder / "ballots.csv").write_text("count,answer\n2,Yes\n1,No\n")
    assert "it has 3 ballots, but 2 members are ticked off" in await club.refused(*ballots)
    (club.folder / "ballots.csv").write_text("count,answer\n1,Yes\n1,spoilt\n")
    assert await club.run(*ballots) == {"on_paper": 2, "final": True}
    assert "WARNING" in club.told

    await club.organiser.wait_for(unb64(club.id), ["tallied"], PATIENCE_S)
    [outcome] = (await club.run("organiser", "results", club.id))["outcome"]
    assert (outcome["verdict"], outcome["quorum"]["reached"]) == ("carried", 2)
    assert outcome["paper"] == {"ballots": 2, "votes": 2, "spoilt": 1, "could_change": True}


async def test_signed_ballots_are_sealed_until_a_second_organiser_confirms_them(club: Club):
    await club.drafts("sealed", paper=True, questions=[MOTION])
    election, deputy = unb64(club.id), await club.town.account(password=True)
    await club.organiser.committee(election).appoint(deputy.email, "organiser")
    await club.run(*club.act("codes make", "members.csv", "--way", "code"))
    await club.run(*club.act("open", "--yes"))
    await club.run(*club.act("paper voted", "007", "9"))
    await club.run(*club.act("close", "--yes"))
    (club.folder / "ballots.csv").write_text("count,answer\n2,Yes\n")
    assert await club.run(*club.act("paper ballots", "ballots.csv", "--yes")) == {"on_paper": 2, "final": False}

    Wallet(club.folder / "organiser").keep(email=deputy.email, login=deputy.kept)
    assert await club.run(*club.act("paper confirm", "--yes")) == {"on_paper": 2, "final": True}
    assert "2  Yes" in club.told
    await club.organiser.wait_for(election, ["tallied"], PATIENCE_S)


async def test_the_committee_says_that_no_paper_came_in(club: Club):
    await club.drafts("none", paper=True, questions=[MOTION])
    await club.run(*club.act("codes make", "members.csv", "--way", "code"))
    await club.run(*club.act("open", "--yes"))
    await club.run(*club.act("close", "--yes"))
    assert "paper none" in await club.refused("organiser", "results", club.id)
    assert "nobody is ticked off" in await club.refused(*club.act("paper ballots", "--yes"))
    await club.run(*club.act("paper voted", "9"))
    assert "take the ticks back" in await club.refused(*club.act("paper none", "--yes"))
    await club.run(*club.act("paper voted", "9", "--undo"))
    assert await club.run(*club.act("paper none", "--yes")) == {"on_paper": 0, "final": True}
    await club.organiser.wait_for(unb64(club.id), ["tallied"], PATIENCE_S)


async def test_who_did_what_names_the_organiser_of_each_withdrawal_and_paper_step(town):
    election = await town.open_for([RollMember(number="1")], [FRUIT], paper=True)
    first, account = town.organiser, await town.account(password=True)
    await first.committee(election).appoint(account.email, "organiser")
    await town.caught_up(account)
    second, [member] = Organiser(account.api), [voter["id"] async for voter in first.voters(election)]

    def for_option(option):
        return [PaperBatch([member], 1, "", [QuestionCount([AnswerCount([option], 1)], 0)])]

    await second.withdraw_candidate(election, 0, FRUIT.options[-1], mail=False)
    await first.tick_paper_voters(election, [unb64(member)])
    await first.close(election)
    await first.start_count(election)
    await first.enter_paper_ballots(election, for_option(0))
    await town.caught_up(account)
    corrected = await second.enter_paper_ballots(election, for_option(1))
    await town.caught_up()
    await first.confirm_paper_ballots(election, unb64(corrected["entered"]["digest"]))
    acts = (await first.committee(election).acts())["acts"][-7:]
    assert [(act["kind"], act["by"]["email"] == account.email) for act in acts] == [
        ("CandidateWithdrawn", True),
        ("PaperVotersTicked", False),
        ("ElectionClosed", False),
        ("CountAllowed", False),
        ("PaperBallotsSealed", False),
        ("PaperBallotsSealed", True),
        ("PaperBallotsConfirmed", False),
    ]


async def test_repeated_marks_are_summed_and_counted(club: Club):
    board = {"text": "Board", "method": "cumulative", "options": ["Ada", "Bo"], "max_choices": 3}
    await club.drafts("heaped", paper=True, questions=[board])
    await club.run(*club.act("codes make", "members.csv", "--way", "code"))
    await club.run(*club.act("open", "--yes"))
    await club.run(*club.act("paper voted", "007", "9"))
    await club.run(*club.act("close", "--yes"))
    (club.folder / "ballots.csv").write_text("count,Bo,Ada\n1,1,2\n1,,3\n")
    await club.run(*club.act("paper ballots", "ballots.csv", "--yes"))
    assert "5  Ada" in club.told and "1  Bo" in club.told
    await club.organiser.wait_for(unb64(club.id), ["tallied"], PATIENCE_S)
    [count] = (await club.organiser.results(unb64(club.id)))["tally"]["questions"]
    assert count["rounds"][0]["votes"] == {"0": 5, "1": 1}
