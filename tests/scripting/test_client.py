"""Whole elections through `ballot.Ballot`, on a server that keeps its log for members."""

import asyncio
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from itertools import count
from pathlib import Path

import pytest
from click.testing import CliRunner

from ballot import Ballot, NoAnswer, Outcome, Recorded, Refused, Untrusted
from ballot.cli import main
from ballot.client.voter import Voter
from ballot.client.wallet_folder import held
from ballot.ledger.format.base64url import b64, unb64
from ballot.replay.export.records import EntryRecord
from ballot.scripting import auditing
from ballot.voting import codes
from ballot.voting.definitions.question import Question
from tests.support.api.hall import motion
from tests.support.coded import Coded, in_days
from tests.support.in_process import InProcessCluster
from tests.support.links import mailed_link
from tests.support.mix_town import count_mixnet, open_mixnet
from tests.support.scripting import FRUIT, audited_results, client, mailbox, member, new_address, open_lunch, organiser
from tests.support.shortcuts import shortcuts
from tests.support.town import running_town
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.cluster

PEAR = [Outcome("Which fruit?", "elected", ["Pear"])]
SCHEMES = ["blind", "open", "mixnet"]


@pytest.fixture(scope="module")
def town():
    yield from running_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1", BALLOT_AUTH_PER_CLIENT="0")


@pytest.fixture(scope="module")
def club(town):
    return organiser(town)


def refused(refusal):
    return pytest.raises(Refused, match=f" {refusal}:")


def expire_token(ballot):
    """Spoils the access token, which a server then refuses exactly as an expired one."""
    ballot._session.api.bearer += "x"


def open_in_scheme(town, club, scheme, addresses, **fields):
    """Returns the open election, and its trustees if it needs any."""
    if scheme != "mixnet":
        return open_lunch(club, addresses, scheme=scheme, **fields), []
    election, trustees = town.run(open_mixnet(town, addresses, [Question(**FRUIT)], 1, "Lunch", **fields))
    return b64(election), trustees


def count_in_scheme(town, club, election, trustees):
    if trustees:
        town.run(count_mixnet(town, unb64(election), trustees))
    return audited_results(club, election)


@pytest.mark.parametrize("scheme", SCHEMES)
def test_a_vote_counts_once(town, club, tmp_path, scheme):
    address = new_address(town)
    lunch, trustees = open_in_scheme(town, club, scheme, [address])
    ada = member(town, address, tmp_path / "ada")
    election = ada.election(lunch)
    assert (election.id, election.status, election.title, election.named) == (lunch, "open", "Lunch", scheme == "open")
    assert election.questions[0]["options"] == FRUIT["options"]
    with pytest.raises(ValueError, match="Which fruit"):
        ada.vote(lunch, ["Plum"])
    assert not ada.election(lunch).raw["credential_issued"]

    expire_token(ada)
    vote = ada.vote(lunch, ["Pear"])
    assert vote.index and vote.receipt and not vote.already_cast
    assert ada.vote(lunch, ["Apple"]) == Recorded(vote.index, True, vote.receipt, vote.fingerprint)
    options = [f"--wallet={tmp_path / 'ada'}", f"--voter={election.raw['voters'][0]['id']}"]
    status = CliRunner().invoke(main, ["voter", "status", "--offline", "--node", town.cluster.nodes[0].url, *options])
    assert "the receipt verifies" in status.output
    with refused("AlreadyIssued"):
        member(town, address, tmp_path / "elsewhere").vote(lunch, ["Apple"])
    assert club.results(lunch).outcomes == []
    assert count_in_scheme(town, club, lunch, trustees).outcomes == PEAR


def test_an_api_key_organises_and_audits_inside_an_event_loop(town, club):
    key = club.request("POST", "/api/api-keys", {"name": "Script", "scope": "limited", "expires_at": in_days(1)})
    script = client(town, api_key=key["key"], genesis=town.cluster.genesis.hash.hex())

    async def create():
        return script.create_election("Lunch", questions=[FRUIT], idempotency_key="déjeuner")

    lunch = asyncio.run(create())
    assert asyncio.run(create()) == lunch
    assert (script.election(lunch).status, script.election(lunch).named) == ("draft", False)
    with pytest.raises(Refused, match=r"line 2: .*the other voters are on the roll"):
        script.add_voters(lunch, ["ada@example.org", "bo"])
    assert script.add_voters(lunch, ["ada@example.org", "bo@example.org"]) == 2
    upload = script.request("post", f"/api/elections/{lunch}/roll", "cy@example.org", content_type="text/csv")
    assert upload["roll_size"] == 3
    script.open_election(lunch)
    assert script.request("GET", "/api/ledger/export").startswith(b"ballot-export")
    assert script.audit(lunch) == []


@pytest.mark.small_classes
def test_weights_proxies_and_a_shared_mailbox_use_one_wallet(town, club, tmp_path):
    family = new_address(town)
    lunch = club.create_election("Lunch", questions=[FRUIT], proxies=1)
    couple = [{"number": "1", "name": "Ada", "email": family}, {"number": "2", "name": "Bo", "email": family}]
    club.add_voters(lunch, [*couple, {"number": "3", "name": "Cy", "weight": 2.5}])
    town.run(town.organiser.proxies(unb64(lunch)).record("3", "1"))
    club.open_election(lunch)
    voter = member(town, family, tmp_path)
    with refused("WhoseVote"):
        voter.vote(lunch, ["Apple"])
    with refused("NotOnRoll"):
        voter.vote(lunch, ["Apple"], voter="Ada")

    def vote(person):
        return voter.vote(lunch, ["Pear" if person["as_proxy"] else "Apple"], voter=person["id"])

    with ThreadPoolExecutor() as threads:
        assert len({record.index for record in threads.map(vote, voter.election(lunch).raw["voters"])}) == 3
    assert audited_results(club, lunch).outcomes == PEAR


def test_those_present_vote_in_a_meeting_and_an_annulled_vote_has_no_winner(town, club, tmp_path):
    addresses = [new_address(town), new_address(town)]
    meeting = club.request("POST", "/api/meetings", {"title": "General meeting"})["id"]
    club.add_voters(meeting, addresses)
    vote = club.request("POST", f"/api/meetings/{meeting}/votes", motion("Approved?"))["id"]
    club.request("POST", f"/api/meetings/{meeting}/begin", {})
    ada, absentee = (member(town, address, tmp_path) for address in addresses)
    ada.request("POST", f"/api/meetings/{meeting}/attendance", {"present": True})
    club.open_election(vote)
    ada.vote(vote, ["Yes"])
    with refused("NotOnRoll"):
        absentee.vote(vote, ["No"])
    assert [outcome.verdict for outcome in audited_results(club, vote).outcomes] == ["carried"]
    club.request("POST", f"/api/elections/{vote}/annul", {"reason": "A guest voted"})
    assert ada.audit(vote) == ada.results(vote).outcomes == [Outcome("Approved?", "annulled", [])]
    with pytest.raises(ValueError, match="meeting"):
        ada.audit(meeting)


@pytest.mark.parametrize("way", ["code", "both"])
def test_a_voting_code_signs_the_vote(town, tmp_path, way):
    class Lettered(Coded):
        def code(self, voter):
            return codes.make_code(self.seed, self.id, voter, 1, codes.fingerprint(self.key.public, way))

        def voter_key(self, voter, issue=1):
            return codes.voter_key(self.code(voter))

    addresses = tuple(new_address(town) for _ in range(3)) if way == "both" else ()
    election = town.run(Lettered.opened(town, way, addresses))
    lunch = b64(election.id)
    code, other_code, _ = map(election.code, election.voters)
    if way == "code":
        ada = client(town, wallet=tmp_path)
        assert ada.sign_in_with_code(code.lower()) == [lunch]
        expire_token(ada)
        ada.vote(lunch, ["Cherry"])
    else:
        ada = member(town, addresses[0], tmp_path)
        for wrong_code in ("", other_code):
            with refused("CodeNeeded"):
                ada.vote(lunch, ["Apple"], code=wrong_code)
        ada.vote(lunch, ["Cherry"], code=code)
    assert ada.election(lunch).raw["credential_issued"]
    assert town.run(town.cast_count(election.id)) == 1


def test_a_personal_link_is_server_login_and_election(town, club, tmp_path):
    address = new_address(town)
    lunch = open_lunch(club, [address], personal_links=True)
    club.request("POST", f"/api/elections/{lunch}/mail", {"kind": "invitation"})
    club.request("POST", f"/api/elections/{lunch}/notice", {"text": "At noon"})
    link = town.run(mailed_link(town, unb64(lunch), address))
    assert link.startswith(town.cluster.nodes[0].url)
    ada = Ballot(link, wallet=tmp_path)
    assert ada.sign_in_with_link(link) == lunch
    expire_token(ada)
    assert ada.election(link).notice == "At noon"
    assert not ada.vote(link, ["Pear"]).already_cast
    club.request("POST", f"/api/elections/{lunch}/cancel", {})
    with pytest.raises(Refused, match=r"ElectionCancelled|LinkEnded"):
        ada.vote(link, ["Pear"])


def test_a_typo_costs_no_second_mail_and_signing_out_ends_the_login(town, club):
    address = new_address(town)
    open_lunch(club, [address], scheme="open")
    typos = ["12 345", "0" * 12]
    errors = []

    def ask_code(error):
        errors.append(error and error.refusal)
        return typos.pop() if typos else mailbox(town, address)(error)

    ada = client(town)
    ada.sign_in(address, ask_code)
    assert (errors, len(town.letters(to=address))) == ([None, "WrongCode", "WrongCode"], 1)
    token = ada._session.account.refresh_token
    ada.sign_out()
    with refused("NotAuthenticated"):
        ada.request("GET", "/api/auth/me")
    with refused("InvalidToken"):
        ada.request("POST", "/api/auth/refresh", {"refresh_token": token})
    with refused("WrongCode"):
        ada.sign_in(address, lambda error: "")


def test_a_ballot_whose_receipt_was_lost_is_found_on_the_board(town, club, tmp_path, monkeypatch):
    addresses = [new_address(town), new_address(town)]
    lunch = open_lunch(club, addresses)
    ada, latecomer = (member(town, address, tmp_path) for address in addresses)

    async def lose(*arguments):
        raise NoAnswer("the connection broke")

    with monkeypatch.context() as patch, pytest.raises(NoAnswer):
        patch.setattr(Voter, "accept", lose)
        ada.vote(lunch, ["Pear"])
    club.close_election(lunch)
    assert club.results(lunch, wait=PATIENCE_S).outcomes == PEAR
    assert ada.vote(lunch, ["Apple"]) == Recorded(0, True, "")
    with refused("ElectionClosed"):
        latecomer.vote(lunch, ["Apple"])


def test_another_log_and_a_changed_export_are_not_trusted(town, club, monkeypatch):
    lunch = open_lunch(club, [new_address(town)], scheme="open")
    with pytest.raises(Untrusted, match="another log"):
        client(town, genesis="00" * 32).election(lunch)
    with refused("UnknownElection"):
        club.audit("A" * 22)
    download = auditing.records_of

    def changed(*arguments, **options):
        for record in download(*arguments, **options):
            is_entry = isinstance(record, EntryRecord)
            yield EntryRecord(record.header, record.public.replace(b"Pear", b"Plum")) if is_entry else record

    monkeypatch.setattr(auditing, "records_of", changed)
    with pytest.raises(Untrusted, match="the audit fails at entry"):
        club.audit(lunch)


def test_a_call_that_cannot_work_says_why(town, club, tmp_path, monkeypatch):
    for reason, call in {
        "wallet=": lambda: club.vote("A" * 22, ["Pear"]),
        "22 characters": lambda: club.results("Lunch"),
        "/api/": lambda: club.request("GET", "/elections"),
        "path has a space": lambda: club.request("GET", "/api/elections/Election(id='A', status='open')"),
        "a list": lambda: club.add_voters("A" * 22, "ada@example.org"),
        "personal link": lambda: club.sign_in_with_link("A" * 22),
    }.items():
        with pytest.raises(ValueError, match=reason):
            call()
    monkeypatch.setattr("ballot.scripting.client.WALLET_PATIENCE_S", 0)
    with held(tmp_path), pytest.raises(OSError, match="is using"):
        client(town, wallet=tmp_path).vote("A" * 22, ["Pear"])


@pytest.mark.extended
@pytest.mark.parametrize("scheme", SCHEMES)
def test_a_vote_that_is_killed_at_any_step_is_finished_by_the_next_call(town, club, tmp_path, scheme):
    addresses = [new_address(town) for _ in range(30)]
    lunch, trustees = open_in_scheme(town, club, scheme, addresses, personal_links=True)
    club.request("POST", f"/api/elections/{lunch}/mail", {"kind": "invitation"})
    server = town.cluster.nodes[0].url
    were_sealed = []
    for step in count():
        link = town.run(mailed_link(town, unb64(lunch), addresses[step]))
        wallet = tmp_path / str(step)
        command = [sys.executable, Path(__file__).with_name("dying_voter.py"), server, link, wallet, str(step)]
        status = subprocess.run(command, env=shortcuts()).returncode
        assert status in (0, -signal.SIGKILL)
        voter = client(town, wallet=wallet)
        voter.sign_in_with_link(link)
        were_sealed.append(voter.vote(lunch, ["Apple"]).already_cast)
        if status == 0:
            break
    assert were_sealed == sorted(were_sealed) and set(were_sealed) == {False, True}
    [outcome] = count_in_scheme(town, club, lunch, trustees).raw["outcome"]
    votes = {line["option"]: line["votes"] for line in outcome["rounds"][0]["standing"]}
    assert votes == {0: were_sealed.count(False), 1: were_sealed.count(True)}
