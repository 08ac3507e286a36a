"""A ballot that nobody signed is worth nothing, whoever sends or records it."""

from typing import Any

import pytest

from ballot.ledger.format.entry import Entry
from ballot.ledger.store.vault import Vault
from ballot.projections.engine.applied_view import AppliedView
from ballot.projections.engine.machine import ElectionMachine
from ballot.schemes.blind.projections.signatures import KEEP_CHECKED
from ballot.schemes.blind.voting.ballot import cast_frame, parse_ballot
from ballot.schemes.blind.voting.casting import refuse_unsigned
from ballot.voting import commands as c
from ballot.voting.election.book import happens
from ballot.voting.events import BallotCast
from ballot.voting.state import Put
from ballot.voting.tables import TABLES
from tests.world.election import ELECTION, VOTERS, election_log, sign_cast
from tests.world.log import chain

LOG = election_log()
GOOD = LOG.bodies[0]
SPOILED = GOOD[:-1] + bytes([GOOD[-1] ^ 1])


def minted() -> bytes:
    """A ballot that its voter signed, and no registrar."""
    ballot = parse_ballot(GOOD)
    return sign_cast(VOTERS[0], cast_frame(ballot.eid, ballot.bpk, ballot.prefix, bytes(384), ballot.envelope))


def refusal(command: c.Command) -> str:
    refused = refuse_unsigned(LOG.state, command)
    return "" if refused is None else refused.name


def test_a_ballot_needs_the_signatures_of_voter_and_registrar() -> None:
    assert [refusal(c.CastBallot(ELECTION, body)) for body in (GOOD, SPOILED, minted(), b"nonsense")] == [
        *("", "BadSignature", "BadCredential", "BadSignature")
    ]


def test_a_signed_ballot_of_another_size_or_election_is_none() -> None:
    """Too large for the board, or erased with another election, it could never be published."""
    one = parse_ballot(GOOD)
    for eid, envelope in ((one.eid, one.envelope + b"!"), (one.eid, one.envelope[:-1]), (bytes(32), one.envelope)):
        body = sign_cast(VOTERS[0], cast_frame(eid, one.bpk, one.prefix, one.credential, envelope))
        assert refusal(c.CastBallot(ELECTION, body)) == "MalformedBallot"


def test_a_credential_needs_the_signature_of_its_voters_registrar() -> None:
    issued = LOG.drafts[LOG.find("CredentialIssued")].public
    request = ELECTION, LOG.eid, issued["voter"], issued["blinded"]
    assert refusal(c.IssueCredential(*request, issued["blind_sig"])) == ""
    assert refusal(c.IssueCredential(*request, bytes(384))) == "MalformedCommand"


def recorded(body: bytes, *checked: tuple[bytes, bytes], **more: bytes) -> list[str]:
    """The tables that a node changes for a recorded ballot, while the election is open."""
    view, columns = AppliedView(), (*TABLES["elections"].columns, "at")
    row: dict[str, Any] = {**(LOG.get("elections", ELECTION) or {}), "status": "open"}
    view.keep("elections", [(ELECTION,)], [[row.get(column) for column in columns]])
    entry: Entry = chain(happens(BallotCast(election=ELECTION, eid=LOG.eid, **more), body), after=LOG.entries[-1])[0]
    for one in checked:
        view.signature_checks[0].trust_command(c.CastBallot(*one))
    return [change.table for change in view.fold(entry) if isinstance(change, Put)]


@pytest.mark.parametrize(("body", "tables"), [(GOOD, ["elections", "casts"]), (SPOILED, ["elections"])])
def test_a_spoiled_ballot_in_the_log_leaves_its_voter_the_ballot_key(body: bytes, tables: list[str]) -> None:
    assert recorded(body) == tables


def test_so_does_a_ballot_in_an_entry_whose_receipt_the_voter_would_refuse() -> None:
    assert "casts" not in recorded(GOOD, (ELECTION, GOOD), command=bytes(16))


def test_a_node_checks_a_ballot_once_for_each_election() -> None:
    assert recorded(SPOILED, (ELECTION, SPOILED)) == ["elections", "casts"]
    assert recorded(SPOILED, (bytes(16), SPOILED), (ELECTION, GOOD)) == ["elections"]


def test_what_the_own_worker_checked_is_remembered_but_not_for_ever() -> None:
    machine = ElectionMachine("", Vault(bytes(32)))
    machine.checked([b"nonsense", c.encode_command(c.CastBallot(ELECTION, GOOD))])
    assert list(machine._runner.view.signature_checks[0]._checked.values()) == [ELECTION]
    others = [(ELECTION, b"%d" % number) for number in range(KEEP_CHECKED)]
    assert recorded(SPOILED, (ELECTION, SPOILED), *others) == ["elections"]
