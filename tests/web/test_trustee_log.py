"""How a trustee's page reads the log, in Node.js."""

import pytest

from ballot.ledger.format.base64url import b64
from ballot.voting import commands as c
from ballot.voting.definitions.question import Question
from tests.support import node
from tests.support.exporting import as_bytes
from tests.world.election import Voter
from tests.world.log import Draft
from tests.world.mixnet import VOTERS, MixVote, mix_vote

pytestmark = pytest.mark.slow

CHAIR = Question("Chair?", "plurality", ["Ada", "Bo"], 1, {"ties": "open"})
SMALL = {"k": 1, "n": 1, "voters": VOTERS[:2], "questions": [CHAIR]}


def test_it_continues_a_broken_download_and_forgets_the_rolls_of_other_elections_that_are_over(tmp_path):
    counted = mix_vote(**SMALL).open().vote([[[0]], [[0]]]).close().count()
    tied = MixVote(counted.log, "tied", **SMALL).open().vote([[[0]], [[1]]]).close().count()
    running = MixVote(tied.log, "running", **SMALL).open().vote([[[0]], [[1]]])
    log = running.log
    (export := tmp_path / "log.ballots").write_bytes(as_bytes(log.records()))
    followed = b64(counted.election), b64(running.election)
    read = {"first": "NoAnswer", "isContinued": True, "entries": len(log.entries)}
    assert node.run("tests/web/mixnet/followed_log.mjs", export, log.entries[0].hash.hex(), *followed) == [
        read | {"kept": ["tallied", "open"]},
        read | {"kept": ["open"]},
    ]


def reviewed(vote, tmp_path):
    (export := tmp_path / "log.ballots").write_bytes(as_bytes(vote.log.records()))
    known = export, vote.log.entries[0].hash.hex(), b64(vote.election), b64(vote.scope), vote.seed(1).hex()
    [shown] = node.run("tests/web/mixnet/review.mjs", *known, b64(vote.election))
    return shown


def test_a_void_entry_is_skipped_and_one_of_the_election_is_a_warning(tmp_path):
    vote = mix_vote(**SMALL)
    vote.log.add(Draft("UserRegistered", {"user": 7}))
    vote.open().vote([[[0]], [[1]]])
    void = vote.log.add(Draft("ElectionStarted", {"election": vote.election, "eid": vote.row.eid}))
    assert reviewed(vote.close().begin(), tmp_path) == f"Election mixed; StartedWrongly, entry {void.index}"


def test_it_finds_the_ballot_that_was_cast_before_a_withdrawal(tmp_path):
    first, *others = voters = [Voter(number) for number in range(6)]
    vote = mix_vote(**SMALL | {"voters": voters}).open()
    vote.do(vote.ballot(first, [[0]]))
    vote.do(c.WithdrawCandidate(vote.command("withdraw"), vote.election, vote.organiser, 0, 0, "Ada"))
    for voter in others:
        vote.do(vote.ballot(voter, [[1]]))
    assert reviewed(vote.close().begin(), tmp_path) == "Election mixed; exposed: 1"


def test_it_counts_a_further_round_that_a_ruling_made_necessary(tmp_path):
    first = mix_vote(**SMALL).open().vote([[[0]], [[0]]]).close().count()
    declined = 0, "declined", ["Ada"], [], True, "By letter."
    first.do(c.MakeRuling(first.command("ruling"), first.election, first.organiser, None, *declined))
    second = MixVote(first.log, "again", **SMALL, first_round=first.election.hex())
    second.scope = first.scope
    second.numbers = []
    second.draft().do(second.opening())
    assert reviewed(second.vote([[[1]], [[1]]]).close().begin(), tmp_path) == "Election again"
