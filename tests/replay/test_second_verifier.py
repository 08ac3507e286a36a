"""The verifier in JavaScript, a port of the audit, finds what the audit finds."""

from collections.abc import Set
from pathlib import Path
from typing import Any

import pytest

from tests.replay.test_elections import cancelled, mended_log
from tests.replay.test_recovery import export, lost, recovered
from tests.support import node
from tests.support.attacks import ATTACKS, SILENT, acts, codes, corrections, epochs, named, rulings, waiting
from tests.support.attacks.attested import BOARD, attested_log, only
from tests.support.attacks.base import Export, edit
from tests.support.attacks.meetings import second_vote
from tests.support.attacks.shares import shares_log
from tests.support.attacks.verdicts import method_log, second_round, verdict_log
from tests.support.attacks.voters import in_parts
from tests.support.auditing import audited
from tests.support.exporting import as_bytes
from tests.world.coded import coded_log
from tests.world.election import ElectionLog, trustee_election_log, weighted_log
from tests.world.guests import guest_log
from tests.world.held_mixnet import held_mixnet_log
from tests.world.log import seal_drafts
from tests.world.meeting import heads_log, meeting_log
from tests.world.mixnet import mixnet_log, written_names_log
from tests.world.paper import coded_paper_log, paper_log
from tests.world.proxies import proxy_log, proxy_meeting_log

pytestmark = pytest.mark.slow

CODES = (
    "way",
    "fingerprint",
    "confirmed",
    "codes_added",
    "codes_replaced",
    "proxies_given",
    "proxies_used",
    "codes_unsigned",
)
LEFT_OUT = {"silent_votes"}


def both(
    exports: dict[str, Export], tmp_path: Path, pin: bytes | None = None, organisers: Set[bytes] = frozenset()
) -> list[dict[str, Any]]:
    """What the verifier says of each export. Both must say the same."""
    paths = [tmp_path / f"{number}.ballots" for number in range(len(exports))]
    for path, made in zip(paths, exports.values(), strict=True):
        path.write_bytes(as_bytes(made))
    theirs = node.audits(paths, "" if pin is None else pin.hex(), [one.hex() for one in organisers])
    ours = [audited(path.read_bytes(), genesis_hash=pin, organisers=organisers).to_json() for path in paths]
    assert dict(zip(exports, map(told, ours), strict=True)) == dict(zip(exports, map(told, theirs), strict=True))
    return theirs


def told(report: dict[str, Any]) -> dict[str, Any]:
    """What both must say, to the last number; words may differ."""
    findings = sorted((one["index"], one["level"], one["name"], one["led_by"]) for one in report["findings"])
    recoveries = [(one["index"], one["hash"], one["proven"]) for one in report["recoveries"]]
    same = {
        name: report[name] for name in ("passed", "entries", "checkpoints", "genesis", "root", "levels", "meetings")
    }
    first = report["first"] and (report["first"]["index"], report["first"]["level"])
    elections = [election_of(election) for election in report["elections"]]
    return same | {"findings": findings, "first": first, "recoveries": recoveries, "elections": elections}


def election_of(election: dict[str, Any]) -> dict[str, Any]:
    accounting = {name: number for name, number in election["accounting"].items() if name not in LEFT_OUT}
    names = ("election", "eid", "status", "recounted", "disputed", "unheard", "paper", "decision", *CODES)
    made = {
        "accounting": accounting,
        "corrections": list(election["corrections"]),
        **{name: election.get(name) for name in ("unopposed", "rounds", "corrected_decision", "ending")},
        "rulings": list(election["rulings"]),
        "at_opening": list(election["at_opening"]),
        "rejected_steps": list(election.get("rejected_steps", ())),
    }
    return {name: election[name] for name in names} | made


def test_it_passes_what_the_audit_passes(log: ElectionLog, tmp_path: Path) -> None:
    goods: dict[str, Export] = {
        "a whole election": log.records(),
        "an election with trustees": trustee_election_log().records(),
        "an election in epochs": epochs.whole(),
        "an election whose nodes attest": attested_log().records(),
        "an election with a silent node": only(BOARD, 1, 2)(attested_log()),
        "an election with verdicts": verdict_log().records(),
        "an election with motions, Meek and STAR": method_log().records(),
        "a second round": second_round(verdict_log()),
        "a meeting": meeting_log().records(),
        "a meeting with two votes": second_vote("ElectionClosed")(meeting_log()),
        "a meeting with a guest, an exclusion and an annulled vote": guest_log().records(),
        "a meeting with a vote by heads": heads_log().records(),
        "a meeting with a proxy": proxy_meeting_log().records(),
        "an election with paper ballots": paper_log().records(),
        "an election with paper ballots and codes": coded_paper_log().records(),
        "a mix-net election": mixnet_log().records(),
        "a mix-net election with written names": written_names_log().records(),
        "a mix-net election with codes, paper, a withdrawal and a wait": held_mixnet_log().records(),
        "an election with proxies": proxy_log().records(),
        "an election with groups and decimals": shares_log().records(),
        "an election with weights": weighted_log().records(),
        "an election whose roll changed": mended_log().records(),
        "an election whose roll is in parts": seal_drafts(in_parts(log)),
        "an election that was cancelled": cancelled(),
        **corrections.honest(),
        **waiting.honest(),
        **codes.honest(),
        **acts.honest(),
        **named.honest(),
        **rulings.honest(),
        "a recovered log": export(recovered()),
        "a recovered log, with evidence": export(recovered(proof=lost().note())),
    }
    assert all(
        report["passed"] for report in both(goods | {name: make(log) for name, make in SILENT.items()}, tmp_path)
    )


def test_it_catches_what_the_catalogue_of_attacks_lacks(tmp_path: Path) -> None:
    """`test_attacks.py` compares the two on every attack in the catalogue."""
    altered = {
        "somebody is put back on the roll late": edit("VoterChanged", 1, weight=1, step=1)(mended_log()),
        "casts are erased before the election is cancelled": cancelled(first=True),
    }
    assert not any(report["passed"] for report in both(altered, tmp_path))


def test_it_pins_a_genesis(log: ElectionLog, tmp_path: Path) -> None:
    exports = {name: attack.make(log) for name, attack in ATTACKS.items() if attack.pinned}
    both(exports | {"good": log.records()}, tmp_path, log.entries[0].hash)


def test_it_pins_an_organisers_key(log: ElectionLog, tmp_path: Path) -> None:
    exports = {name: attack.make(log) for name, attack in ATTACKS.items() if attack.fingerprints}
    *swapped, good = both(exports | {"good": coded_log().records()}, tmp_path, organisers={coded_log().fingerprint})
    assert good["passed"] and good["elections"][0]["confirmed"]
    assert [report["first"]["name"] for report in swapped] == ["OrganiserKeyDiffers"] * 2
