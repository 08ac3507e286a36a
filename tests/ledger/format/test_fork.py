"""What counts as evidence of a fork."""

import pytest

from ballot.ledger.format.fork import ForkError, verify_fork
from tests.world.forks import fork_at
from tests.world.log import ORIGIN, Log, founded, members


def test_two_voters_can_prove_a_fork_and_a_lone_one_cannot() -> None:
    log = Log(founded())
    header = log.entries[1].header
    assert verify_fork(fork_at(log, 2, signers=(1, 2)).lost, header, ORIGIN, members(2).members).size == 3
    with pytest.raises(ForkError, match="lone node"):
        verify_fork(fork_at(log, 2, signers=(1,)).lost, header, ORIGIN, members(1).members)
