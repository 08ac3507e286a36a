"""Proxies in the rule book. tests/support/attacks/proxies.py has what only a dishonest leader records."""

from typing import Any

import pytest
from msgspec.structs import replace

from ballot.ledger.decision import Known
from ballot.voting import commands as c
from ballot.voting import proxy
from ballot.voting.decide import decide
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import decode_definition, encode_definition
from ballot.voting.drafts.documents import encode_draft
from ballot.voting.drafts.editing import amended, draft_of
from ballot.voting.drafts.requests import DraftBody, DraftChange
from tests.world import proxies as world
from tests.world.coded import KEY, voter_key
from tests.world.election import ELECTION, ORGANISER, QUESTIONS
from tests.world.life import Ledger, Life, refused
from tests.world.proxies import proxy_log


class WithProxies(Life):
    @property
    def definition(self) -> bytes:
        return encode_definition(replace(decode_definition(super().definition), proxies=2))


LIFE = WithProxies(voters=5)
ANN, BOB, CY, DI, ED = LIFE.voters


def give(who: str, holder: str, again: int = 0, **changes: Any) -> c.GiveProxy:
    named = LIFE.command("give", who, holder, again), LIFE.election, LIFE.eid, b""
    return replace(c.GiveProxy(*named, LIFE.listed(who), LIFE.listed(holder), 2), **changes)


def take_back(who: str, holder: str, again: int = 0) -> c.TakeProxyBack:
    named = LIFE.command("back", who, holder, again), LIFE.election, LIFE.eid, b""
    return c.TakeProxyBack(*named, LIFE.listed(who), LIFE.listed(holder))


def test_without_a_cap_a_draft_keeps_its_bytes() -> None:
    plain = draft_of(DraftBody("Board", QUESTIONS))
    allowed = amended(plain, DraftChange(proxies=2))
    assert "proxies" not in document.decode(encode_draft(plain))
    assert document.decode(encode_draft(allowed))["proxies"] == 2
    assert encode_draft(amended(allowed, DraftChange(proxies=0))) == encode_draft(plain)


@pytest.mark.parametrize(
    ("command", "refusal"),
    [
        (give(DI, CY), "TooManyProxies"),
        (give(DI, CY, most=3), "TooManyProxies"),
        (give(DI, ED, most=0), "NoProxies"),
        (give(CY, DI), "ProxyChain"),
        (give(DI, ANN), "ProxyChain"),
        (give(DI, DI), "BadProxy"),
        (give(DI, "stranger"), "UnknownVoter"),
        (give("stranger", DI), "UnknownVoter"),
        (give(ANN, DI), "ProxyGiven"),
        (give(DI, ED, by=LIFE.user("stranger")), "NotOrganiser"),
        (take_back(DI, CY), "UnknownProxy"),
        (LIFE.issue(ANN, holder=LIFE.listed(DI)), "UnknownProxy"),
    ],
)
def test_each_refusal_names_its_cause(command: c.Command, refusal: str) -> None:
    refused(LIFE.until("open", give(ANN, CY), give(BOB, CY)), command, refusal)


def test_taking_back_makes_room_and_both_may_be_repeated() -> None:
    made = LIFE.until("open", give(ANN, CY), give(BOB, CY), take_back(ANN, CY), give(DI, CY))
    assert isinstance(made.submit(give(DI, CY, again=1)), Known)
    assert isinstance(made.submit(take_back(ANN, CY, again=1)), Known)
    assert made.row("proxy_counts", LIFE.election)["given"] == 2


def test_the_credential_settles_who_votes() -> None:
    made = LIFE.until("open", give(ANN, CY), LIFE.issue(ANN, holder=LIFE.listed(CY)), LIFE.issue(BOB))
    for late in (take_back(ANN, CY), give(BOB, CY), LIFE.issue(ANN, blinded=bytes(384))):
        refused(made, late, "AlreadyIssued")


def test_a_draft_has_its_cap_and_keeps_both_on_the_roll() -> None:
    made = Ledger(*LIFE.drafting(), give(ANN, CY, eid=b""))
    refused(made, give(BOB, CY, eid=b"", most=1), "TooManyProxies")
    for who in (ANN, CY):
        refused(made, LIFE.change_voter(who, 0), "ProxyGiven")


@pytest.mark.parametrize(("signer", "refusal"), [(world.ED, ""), (world.CY, "CodeNeeded"), (None, "CodeNeeded")])
def test_a_holder_declines_with_their_own_code(signer: bytes | None, refusal: str) -> None:
    class Declined(world.ProxyLog):
        def _open(self) -> None:
            super()._open()
            words = proxy.taking_back(ELECTION, world.DI, world.ED, 3)
            signed = world.signed(voter_key(signer), words) if signer else {}
            command = c.TakeProxyBack(b"t" * 16, ELECTION, self.eid, b"", world.DI, world.ED, **signed)
            assert getattr(decide(self.state, command, self.entries[-1].time_us + 1), "name", "") == refusal

    Declined("code")


@pytest.mark.parametrize(("key", "refusal"), [(KEY, ""), (voter_key(world.CY), "CodeNeeded")])
def test_an_organiser_signs_her_copy_of_instructions_with_the_code_file(key, refusal: str) -> None:
    class Instructed(world.ProxyLog):
        def _open(self) -> None:
            super()._open()
            words = proxy.instructing(ELECTION, world.DI, world.ED, 3, proxy.instructions_digest(bytes(32), "No."))
            terms = ELECTION, ORGANISER, world.DI, world.ED, "No.", bytes(32)
            command = c.InstructHolder(b"t" * 16, *terms, **world.signed(key, words))
            assert getattr(decide(self.state, command, self.entries[-1].time_us + 1), "name", "") == refusal

    Instructed("code")


def test_the_log_counts_them() -> None:
    counted = proxy_log().row("proxy_counts", ELECTION)
    assert (counted["given"], counted["used"]) == (2, 2)
