"""Programs seal, test and cast ballots, and `ballot replay` checks tests and receipts."""

import json
from dataclasses import replace

import pytest
from click.testing import CliRunner

from ballot import Recorded, Refused, Untrusted
from ballot.cli import main
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from tests.support.coded import Coded
from tests.support.mix_town import invite_trustees, make_keys, open_mixnet
from tests.support.pages.letters import code_of
from tests.support.scripting import FRUIT, client, member, new_address, open_lunch, organiser

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

SPENT = "has been tested or cast"


def open_for(town, roll, **fields):
    return b64(town.run(open_mixnet(town, roll, [Question(**FRUIT)], 1, **fields))[0])


def replay(*arguments, text=None):
    return CliRunner().invoke(main, ["replay", *arguments], input=text)


def exported(town, folder):
    """Saves the log once a checkpoint covers all that has happened."""
    town.run(town.all_applied())
    (folder / "export").write_bytes(town.run(town.export()))
    return str(folder / "export")


def check(export, election, text, *options):
    return replay("test", election, "-", "--export", export, *options, text=text)


@pytest.mark.small_classes
def test_a_ballot_is_either_tested_or_cast(town, tmp_path):
    address = new_address(town)
    lunch = open_for(town, {address: 3, new_address(town): 1})
    ada, elsewhere = member(town, address, tmp_path / "ada"), member(town, address, tmp_path / "elsewhere")
    tested, sealed, late = (ada.seal(lunch, ["Pear"]) for _ in range(3))
    text = tested.test()
    assert ada.recorded(lunch) is None
    assert not list((tmp_path / "ada").glob("*/*.json"))

    vote = sealed.cast()
    assert (vote.fingerprint, vote.already_cast) == (sealed.fingerprint, False)
    for call in (tested.cast, tested.test, sealed.cast, sealed.test):
        with pytest.raises(ValueError, match=SPENT):
            call()
    assert late.cast() == ada.vote(lunch, ["Apple"]) == replace(vote, already_cast=True)
    assert elsewhere.recorded(lunch) == Recorded(vote.index, True, "", sealed.fingerprint)
    assert elsewhere.election(lunch).raw["voters"][0]["ballot_at"] == vote.index
    with pytest.raises(Refused, match="AlreadyIssued"):
        elsewhere.seal(lunch, ["Apple"]).cast()

    export = exported(town, tmp_path)
    (tmp_path / "receipt").write_text(vote.receipt)
    confirmed = replay("receipt", str(tmp_path / "receipt"), "--export", export, "--json")
    assert json.loads(confirmed.stdout)["fingerprint"] == sealed.fingerprint
    expected = {"fingerprint": tested.fingerprint, "answers": [[FRUIT["options"].index("Pear")]]}
    for noted, status in [(tested.fingerprint.lower().replace("-", " "), 0), (sealed.fingerprint, 1)]:
        checked = check(export, lunch, f" {text[:50]}\n{text[50:]}\n", "--fingerprint", noted, "--json")
        assert (checked.exit_code, json.loads(checked.stdout)) == (status, expected)
    words = check(export, lunch, text).stdout
    assert "Pear" in words and tested.fingerprint in words
    assert check(export, lunch, text, "--fingerprint", tested.fingerprint[:19]).exit_code == 2


def test_what_cannot_be_tested_is_refused_with_its_cause(town, tmp_path):
    address = new_address(town)
    lunch, other, blind = open_for(town, [address]), open_for(town, [address]), open_lunch(organiser(town), [address])
    ada = member(town, address, tmp_path)
    text = ada.seal(lunch, ["Pear"]).test()
    export = exported(town, tmp_path)
    for election, given, status, cause in [
        (other, text, 1, "OtherElection"),
        (lunch, text[:60], 1, "MalformedTest"),
        (blind, text, 1, "NoTests"),
        (b64(bytes(16)), text, 3, "no opening"),
    ]:
        checked = check(export, election, given)
        assert checked.exit_code == status and cause in checked.output
    for call in (lambda: ada.seal(blind, ["Pear"]), lambda: ada.recorded(blind)):
        with pytest.raises(ValueError, match="only those of the mix-net"):
            call()
    assert ada.vote(blind, ["Pear"]).fingerprint is None
    assert ada.election(blind).raw["voters"][0]["ballot_at"] is None


@pytest.mark.small_classes
def test_a_holder_seals_for_her_proxy(town, tmp_path):
    holder, giver = new_address(town), new_address(town)
    lunch = open_for(town, {holder: 1, giver: 2}, proxies=1)
    town.run(town.organiser.proxies(unb64(lunch)).record(giver, holder))
    ada = member(town, holder, tmp_path / "ada")
    [proxy] = [voter["id"] for voter in ada.election(lunch).raw["voters"] if voter["as_proxy"]]
    sealed = ada.seal(lunch, ["Pear"], voter=proxy)
    sealed.cast()
    assert ada.recorded(lunch, voter=proxy).fingerprint == sealed.fingerprint
    assert ada.recorded(lunch) is None and member(town, giver, tmp_path / "bo").recorded(lunch) is None


def test_a_voting_code_proves_whose_ballot_is_recorded(town, tmp_path):
    election = town.run(Coded.drafted(town, scheme="mixnet"))
    town.run(make_keys(town, town.run(invite_trustees(town, election.id, 1))))
    town.run(election.open())
    ada = client(town, wallet=tmp_path)
    [lunch] = ada.sign_in_with_code(code_of(election, 0))
    sealed = ada.seal(lunch, ["Banana"])
    index = sealed.cast().index
    assert ada.recorded(lunch).fingerprint == sealed.fingerprint

    async def read_with_another_code():
        await town.organiser.change_audience(election.id, "everyone")
        reader = await town.voter()
        await town.caught_up()
        trusted = replace(await reader.fetch_election(election.id), voter=election.voters[0])
        trusted.voting.recorded_ballot(trusted, await reader.log.entry(index), election.voter_key(election.voters[1]))

    with pytest.raises(Untrusted, match="not signed with this voting code"):
        town.run(read_with_another_code())


async def test_the_asynchronous_voter_has_the_same_steps(town):
    ada, bo = await town.voter(), await town.voter()
    lunch, _ = await open_mixnet(town, [ada.account.email, bo.account.email], n=1)
    election = await ada.fetch_election(lunch)
    tested, sealed, late = (ada.seal(election, [[1]]) for _ in range(3))
    tested.test()
    with pytest.raises(ValueError, match=SPENT):
        ada.commit(election, tested)
    assert ada.secrets(election) is None and await ada.recorded(election) is None
    assert ada.commit(election, sealed) == ada.commit(election, late)
    index = await ada.accept(election, (await town.cast(ada, election)).json())
    assert await ada.recorded(election) == (index, sealed.fingerprint)
    with pytest.raises(Untrusted, match="not this member's ballot"):
        election.voting.recorded_ballot(await bo.fetch_election(lunch), await bo.log.entry(index), None)
