"""The verifier in JavaScript, a port of the audit, finds what the audit finds."""

from pathlib import Path

import pytest

from tests.support.attacks import ATTACKS, SILENT, acts, codes, corrections, epochs, named, rulings, waiting
from tests.support.attacks.attested import BOARD, attested_log, only
from tests.support.attacks.base import Export, edit
from tests.support.attacks.meetings import second_vote
from tests.support.attacks.shares import shares_log
from tests.support.attacks.verdicts import method_log, second_round, verdict_log
from tests.support.attacks.voters import in_parts
from tests.support.both_audits import both
from tests.support.changed_logs import cancelled, mended_log
from tests.support.recovered_logs import export, lost, recovered
from tests.world.coded import coded_log
from tests.world.election import ElectionLog, trustee_election_log, weighted_log
from tests.world.guests import guest_log
from tests.world.held_mixnet import held_mixnet_log
from tests.world.log import seal_drafts
from tests.world.meeting import heads_log, meeting_log
from tests.world.mixnet import mixnet_log, written_names_log
from tests.world.paper import coded_paper_log, paper_log, unsealed_paper_log
from tests.world.proxies import proxy_log, proxy_meeting_log

pytestmark = pytest.mark.slow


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
        "an election with paper ballots from before format 11": unsealed_paper_log().records(),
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
