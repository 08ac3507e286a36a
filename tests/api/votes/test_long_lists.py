"""A thousand people on lists: where they are allowed, and that the last of them can win."""

import msgspec
import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.definition import DefinitionError, check_definition, decode_definition
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from ballot.voting.seating.decision import Ruling
from tests.support import node
from tests.support.drafting import contest, refused, winners
from tests.support.party_lists import long_lists
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

QUESTIONS = [long_lists("open_list", 100, "Senate", seats=2), long_lists("closed_list", 1, "Council")]


async def test_the_last_person_and_the_last_list_win_and_both_audits_agree(town, committee):
    organiser = town.organiser
    voter = await town.voter()
    first = await town.open_for({voter.account.email: 3, "paper@long.example": 1}, QUESTIONS, scheme="open", paper=True)
    election = unb64((await committee.ask("POST", f"/elections/{b64(first)}/reissue", {"mail": False}))["id"])
    await organiser.withdraw_candidate(election, 1, "Person 950")
    opened = await voter.fetch_election(election)
    await voter.ask_credential(opened)
    voter.fill_in(opened, [[999] * 100, [1019]])
    await town.cast(voter, opened)
    [on_paper] = [row["id"] async for row in organiser.voters(election) if row["weight"] == 1]
    await organiser.tick_paper_voters(election, [unb64(on_paper)])
    await organiser.close(election)
    await organiser.start_count(election)
    counts = [QuestionCount([AnswerCount(answer, 1)], 0) for answer in ([997, 998, 998], [1000])]
    await organiser.enter_paper_ballots(election, [PaperBatch([on_paper], 1, "", counts)])
    await organiser.wait_for(election, ["tallied"], PATIENCE_S)
    results = await organiser.make_ruling(election, Ruling(0, "declined", ["Person 998"]), "No time.")
    assert winners(results) == [["Zoë Østby", "Person 997"], ["Person 951"]]
    assert (await town.audit()).findings == []
    with node.running_verifier() as verify:
        assert verify(await town.export(), town.cluster.genesis.hash, ())["findings"] == []

    # Earlier auditors must see a newer version, and not a wrong election.
    definition = decode_definition(unb64((await organiser.election(election))["definition"]))
    with pytest.raises(DefinitionError, match="rules_version 9"):
        check_definition(msgspec.structs.replace(definition, rules_version=msgspec.UNSET))


async def test_the_mix_net_says_why_it_refuses_long_lists(committee):
    vote = await committee.draft(questions=msgspec.to_builtins(QUESTIONS[1:]))
    assert (await refused(vote.patch(scheme="mixnet"))).cause == "lists_too_long_to_mix"
    crowd = contest("Board", *QUESTIONS[0].options[:201], nominations={})
    assert (await refused(committee.draft(contests=[crowd]))).cause == "number_of_options"
