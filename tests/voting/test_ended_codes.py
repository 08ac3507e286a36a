"""A vote's roll keeps the keys of its opening. The leader refuses one that has since ended on the meeting's list."""

from hashlib import sha256

import pytest
from msgspec.structs import replace

from ballot.schemes.open.voting.ballot import cast_message
from ballot.voting import commands as c
from ballot.voting import orders
from ballot.voting.codes import request_message
from tests.world.coded import KEY, voter_key
from tests.world.life import VOTING_US, Ledger, Life, accepted, refused
from tests.world.meeting import Vote
from tests.world.named import NamedLife


class CodedList(Life):
    def new_voter(self, who, weight=1):
        return replace(super().new_voter(who, weight), key=voter_key(self.listed(who)).public)

    def replace_code(self, who):
        keys = [(self.listed(who), voter_key(self.listed(who), 2).public)]
        order = orders.sign_order(
            KEY, self.election, orders.giving_codes(keys), after=orders.NO_ORDER, now_us=VOTING_US
        )
        return c.GiveCodes(self.command("code"), self.election, self.organiser, keys, b"", order, KEY.public)


LIST = CodedList("list", trustees=0)
ANN, BO = LIST.voters[:2]


class BlindVote(Vote):
    new_voter = LIST.new_voter

    def unsigned(self, who):
        command = self.issue(who)
        return command, request_message(self.election, self.eid, command.voter, command.blinded)

    def request(self, who, **more):
        command, message = self.unsigned(who)
        return replace(command, signature=voter_key(command.voter).sign(message), meeting=LIST.election, **more)

    def running(self, *more):
        return Ledger(*LIST.people(), *self.gathering(), self.open(), *more)


class NamedVote(BlindVote, NamedLife):
    def unsigned(self, who):
        command = self.cast(who)
        return command, cast_message(self.eid, command.voter, b"", sha256(command.ballot).digest())


@pytest.fixture(params=[BlindVote, NamedVote])
def vote(request):
    return request.param(LIST)


@pytest.mark.parametrize("ending", [LIST.replace_code(ANN), LIST.change_voter(ANN, 0)], ids=["replaced", "removed"])
def test_a_code_that_has_ended_on_the_list_does_not_vote(vote, ending):
    made = vote.running(ending)
    refused(made, vote.request(ANN), "CodeEnded")
    refused(made, vote.request(ANN, listed_as=LIST.listed(BO)), "CodeEnded")
    accepted(made, vote.request(BO))


def test_nor_does_it_use_a_proxy_or_cast_an_encrypted_ballot(vote):
    """The code is checked before the rules, so the rest of these requests does not matter."""
    made = vote.running(LIST.replace_code(ANN))
    refused(made, vote.request(BO, holder=LIST.listed(ANN)), "CodeEnded")
    cast = c.CastMixBallot(vote.election, vote.eid, LIST.listed(ANN), 0, b"", meeting=LIST.election)
    refused(made, cast, "CodeEnded")


def test_a_member_who_is_corrected_during_the_vote_keeps_the_code_until_it_is_replaced(vote):
    edit = c.VoterEdit(LIST.listed(ANN), replace(LIST.new_voter("Anne"), key=LIST.new_voter(ANN).key))
    correction = c.EditRoll(LIST.command("edit"), LIST.election, LIST.organiser, [edit])
    request = vote.request(ANN, listed_as=LIST.listed("Anne"))
    accepted(vote.running(correction), request)
    refused(vote.running(correction, LIST.replace_code("Anne")), request, "CodeEnded")


def test_the_entry_names_the_list_only_for_a_proxy(vote):
    [event] = accepted(vote.running(), vote.request(ANN))
    assert LIST.election not in event.public
