"""Weights with decimals and groups, in the rules and in the count."""

from decimal import Decimal

import pytest

from ballot.schemes.blind.voting import registrars
from ballot.schemes.blind.voting.ballot import parse_ballot
from ballot.voting.counting import NO_SEED, Tally
from ballot.voting.counting.conditions import electorates
from ballot.voting.definitions.question import DefinitionError, Question
from ballot.voting.election.preparing import check_voters
from ballot.voting.franchise import Franchise, exposed
from ballot.voting.weight import in_units, joined, normal_weight, split
from tests.support.attacks.shares import FRANCHISES, shares_log
from tests.support.statements import headline_of, text_of

ROOF = Question("Roof?", "motion", ["Yes", "No"], 1, {"of": "roll"})


@pytest.mark.parametrize(("text", "parts"), [("12.340", (1234, 2)), ("1E+2", (100, 0)), ("0.000000001", (1, 9))])
def test_a_weight_is_a_whole_number_and_its_decimals(text, parts):
    assert split(normal_weight(Decimal(text))) == parts and joined(*parts) == Decimal(text)


@pytest.mark.parametrize("text", ["0", "-1", "NaN", "Infinity", "1E+9999", "1E-9999", "0.0000000001", "5.000000001"])
def test_a_weight_that_cannot_be_counted_is_refused(text):
    with pytest.raises(ValueError, match="weight"):
        normal_weight(Decimal(text))


@pytest.mark.parametrize(("yes", "verdict"), [("500", "Not carried."), ("500.001", "Carried.")])
def test_a_thousandth_of_a_share_decides(yes, verdict):
    voters = {Franchise(Decimal(yes)): 1, Franchise(1000 - Decimal(yes), "absent"): 1}
    tally = Tally([ROOF], 3)
    tally.add([[0]], in_units(Decimal(yes), 3))
    [result] = tally.results(NO_SEED, electorates(voters, 3))
    assert headline_of(ROOF, result) == verdict
    assert f"Yes: {yes} " in text_of(ROOF, result)


def test_a_quorum_must_be_within_reach_of_those_entitled():
    question = Question("Delegate?", "plurality", ["Ada", "Bo"], 1, {"quorum": 3}, groups=["North"])
    with pytest.raises(DefinitionError, match=r"question 2: rule 'quorum' .* the whole roll of its groups, 2"):
        check_voters([ROOF, question], {Franchise(1, "North"): 2, Franchise(1, "South"): 50})


def test_five_alike_are_a_crowd():
    assert exposed({Franchise(1, "North"): 5, Franchise(1, "South"): 4}) == {Franchise(1, "South"): 4}


def test_only_the_registrar_that_a_credential_names_is_tried(monkeypatch):
    log, tried = shares_log(), []
    ballot, known = parse_ballot(log.bodies[1]), registrars.Registrars(log.definition)
    monkeypatch.setattr(registrars, "verify_credential", lambda modulus, *_: tried.append(modulus))
    assert known.signer(log.eid, ballot.bpk, ballot.prefix, ballot.credential) == FRANCHISES[1]
    assert tried == [known.keys[FRANCHISES[1]]]
