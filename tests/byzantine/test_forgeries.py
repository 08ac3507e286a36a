"""Whatever one entry says, nodes and both verifiers agree on whether it counts, and the audit names each void one."""

from pathlib import Path
from typing import Any

import pytest

from ballot.replay.export.records import Record
from ballot.replay.rebuild.memory import PublicState, entries_of
from ballot.voting.fold import fold
from ballot.voting.rules import check
from tests.byzantine.forgeries import forgeries
from tests.support.both_audits import both

pytestmark = pytest.mark.slow

SHARES = 7
KEPT_OF_A_NAME = 20

NOT_VOID = {
    "RollFrozen": "MalformedEvent RollDiffers RollRootDiffers RollUnsorted VoterTwiceOnRoll",
    "ElectionOpened": "KeyReused RollRootDiffers WeakKey WrongLedger",
    "CredentialIssued": "BlindSignature",
    "BallotCast": "CredentialsMinted",
    "BallotsPublished": """BadCredential BallotKeyReused BallotRepeated BallotSignature BoardCountDiffers BoardUnsorted
        KeysMissing MalformedBallot""",
    "TrusteeKeyReleased": "ReleaseRootDiffers ReleaseSignature",
    "TallySeeds": "BadSeed SeedCountDiffers SeedKeptBack SeedsOutOfOrder",
    "TallyAttested": "AttestationMisstated",
    **dict.fromkeys(("VotersAdded", "VoterChanged"), "CorrectedTooLate NoRegistrar"),
    **dict.fromkeys(("ElectionStartedEarly", "OpeningTakenBack", "DeadlineMoved"), "NotOnCommittee"),
    **dict.fromkeys(("ElectionClosed", "ElectionCancelled", "ElectionGivenUp"), "NotOnCommittee"),
}
"""What an audit reports of an entry that counts all the same. docs/reference/security-nodes.md says why."""


def disagreement(records: list[Record], report: dict[str, Any]) -> str:
    """The first thing that a node sees otherwise than this audit. Nothing after a finding in `NOT_VOID` is compared."""
    node, void = PublicState(), 0
    for entry in entries_of(records):
        found = {one["name"] for one in report["findings"] if one["index"] == entry.index}
        rule = check(node.view, entry)
        void += bool(rule)
        if rule and not found and void <= KEPT_OF_A_NAME:
            return f"{entry} is void ({rule}), and the audit does not say so"
        if not (rule or fold(entry) or entry.kind == "TermOpened"):
            return f"{entry} changes nothing, and no rule says why"
        if found and not rule:
            return "" if found <= set(NOT_VOID.get(entry.kind, "").split()) else f"{entry} counts in spite of {found}"
        node.apply(entry)
    for election in report["elections"]:
        row, numbers = node.get("elections", bytes.fromhex(election["election"])) or {}, election["accounting"]
        ours = [row.get(name, 0) for name in ("status", "roll_size", "issued", "cast_count", "published", "unused")]
        theirs = [election["status"], *(numbers[name] for name in ("roll", "issued", "cast", "published", "unused"))]
        if ours != theirs:
            return f"the nodes have {ours}, the audit {theirs}"
    return ""


@pytest.mark.parametrize("share", [0, *(pytest.param(share, marks=pytest.mark.long) for share in range(1, SHARES))])
def test_nodes_and_both_verifiers_agree_on_every_forged_entry(share: int, tmp_path: Path) -> None:
    logs = {one.name: one.records() for one in list(forgeries())[share::SHARES]}
    said = map(disagreement, logs.values(), both(dict(logs), tmp_path))
    assert len(logs) > 100 and {name: what for name, what in zip(logs, said, strict=True) if what} == {}
