"""`ballot.Ballot` carries on when its server dies."""

import pytest

from ballot import Ballot
from ballot.client.voter import Voter
from tests.support.scripting import mailbox, new_address, open_lunch, organiser
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.failover]


def test_a_vote_is_counted_although_the_leader_dies_between_credential_and_ballot(town, tmp_path, monkeypatch):
    club = organiser(town)
    address = new_address(town)
    lunch = open_lunch(club, [address])
    leader = town.cluster.nodes[town.run(town.leader()) - 1]
    ada = Ballot([leader.url, *(node.url for node in town.cluster.nodes if node is not leader)], wallet=tmp_path)
    ada.sign_in(address, mailbox(town, address))
    events = ada.events(election=lunch)
    followed = [next(events)]
    fill_in = Voter.fill_in

    def kill_and_fill_in(*arguments):
        leader.kill()
        return fill_in(*arguments)

    monkeypatch.setattr(Voter, "fill_in", kill_and_fill_in)
    try:
        assert not ada.vote(lunch, ["Pear"]).already_cast
        club.close_election(lunch)
        results = ada.results(lunch, wait=PATIENCE_S)
        assert (results.outcomes[0].winners, results.raw["accounting"]["cast"]) == (["Pear"], 1)
        assert ada.audit(lunch) == results.outcomes
        while followed[-1].kind != "TallyPublished":
            followed.append(next(events))
        assert followed == list(club.events(election=lunch, follow=False))[: len(followed)]
    finally:
        if not leader.ledger_pid:
            leader.start()
        town.cluster.wait_ready()
