"""Nodes, the audit and the verifier in JavaScript ignore the same entries, and the election goes on after them."""

from collections.abc import Callable
from typing import Any

import pytest

from ballot.replay.export.records import Record
from ballot.replay.rebuild.memory import PublicState, entries_of
from ballot.voting.definitions import document
from ballot.voting.rules import asks, check
from tests.support.attacks.base import again, as_defined, insert
from tests.support.attacks.voters import another_start
from tests.support.both_audits import both
from tests.world.election import ELECTION, VOTERS, ElectionLog, claim, trustee_election_log
from tests.world.keys import modulus
from tests.world.log import OnlyWhatWasRead, State, seal_drafts

pytestmark = pytest.mark.slow

Cheat = Callable[[ElectionLog], list[Record]]
CLAIMED, CLOSED = "CredentialUnused", "ElectionClosed"


def first(kind: str, **changes: Any) -> Cheat:
    """A false entry comes just before the right one."""

    def make(log: ElectionLog) -> list[Record]:
        place = log.find(kind)
        return seal_drafts([*log.drafts[:place], log.drafts[place].but(**changes), *log.drafts[place:]])

    return make


def other_roll(log: ElectionLog) -> list[Record]:
    definition = document.decode(log.document)
    definition["roll"]["root"] = "00" * 32
    return first("ElectionOpened", **as_defined(definition))(log)


def other_trustee(log: ElectionLog) -> list[Record]:
    definition = document.decode(log.document)
    definition["trustees"][0]["n"] = modulus("identity0").hex()
    return first("ElectionOpened", **as_defined(definition))(log)


CHEATS: dict[str, tuple[str, Cheat]] = {
    "claims what no registrar signed": ("BadCredential", first(CLAIMED, credential=b"\xff" * 384)),
    "claims with a key that is none": ("BadCredential", first(CLAIMED, bpk=bytes(256))),
    "claims without the ballot key": ("ClaimSignature", first(CLAIMED, signature=bytes(256))),
    "claims twice": ("ClaimedTwice", insert(CLAIMED, again(CLAIMED))),
    "claims too late": ("ClaimedTooLate", lambda log: ElectionLog(claims_s=1).records()),
    "claims what is on the board": (
        "ClaimedButCast",
        insert(CLAIMED, lambda log: claim(log.eid, VOTERS[0], log.credentials[0])),
    ),
    "closes too early": ("ClosedTooEarly", first(CLOSED, by=b"")),
    "closes for a stranger": ("ClosedTooEarly", first(CLOSED, by=b"x" * 16)),
    "starts too early": ("StartedTooEarly", another_start),
    "freezes the roll again": ("ChangedAfterFreeze", insert("RollFrozen", again("RollFrozen", root=bytes(32)))),
    "opens with another roll": ("RollRootDiffers", other_roll),
    "opens with a trustee's key of its own": ("TrusteesDiffer", lambda log: other_trustee(trustee_election_log())),
}


@pytest.fixture(scope="module")
def audited_logs(tmp_path_factory: pytest.TempPathFactory) -> dict[str, tuple[list[Record], dict[str, Any]]]:
    """The log of each cheat and the report on it, all from one start of Node.js."""
    logs = {name: cheat(ElectionLog()) for name, (_, cheat) in CHEATS.items()}
    reports = both(dict(logs), tmp_path_factory.mktemp("logs"))
    return {name: (logs[name], report) for name, report in zip(logs, reports, strict=True)}


@pytest.mark.parametrize("name", CHEATS)
def test_everybody_ignores_the_same_entry_and_ends_in_the_same_state(name: str, audited_logs) -> None:
    (rule, _), (records, report) = CHEATS[name], audited_logs[name]
    node, rebuilt, void = State(), PublicState(), []
    for entry in entries_of(records):
        if problem := check(OnlyWhatWasRead(node, asks(entry)), entry):
            void.append((entry.index, problem))
        else:
            node.apply(entry)
        rebuilt.apply(entry)
    assert [problem for _, problem in void] == [rule]
    assert [(one["index"], one["name"]) for one in report["findings"]] == void
    [audited], row = report["elections"], node.tables["elections"][ELECTION,]
    assert rebuilt.get("elections", ELECTION) == row
    assert audited["status"] == row["status"] == ("scheduled" if rule == "StartedTooEarly" else "tallied")
    assert (audited["eid"], audited["accounting"]["unused"]) == (row["eid"].hex(), row.get("unused", 0))
