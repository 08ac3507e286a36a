"""Paper ballots that await a second organiser are private, so that entering them again gives no vote away."""

import msgspec
import psycopg
import pytest

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.leader import voters_erasure
from ballot.voting.paper import decode_paper, encode_paper, paper_digest
from tests.support.api.sealed_paper import papers, twelve_papers_are_in
from tests.support.town import refusal
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def entries_of(town, election):
    return [entry for entry in await town.entries() if entry.fields.get("election") == election]


async def test_only_the_confirmed_figures_reach_the_log(town):
    election, deputy, voters = await twelve_papers_are_in(town)
    organiser, second = town.organiser, Organiser(deputy.api)
    first_entry = (await organiser.enter_paper_ballots(election, papers(voters[:12], 6, 6)))["entered"]
    await organiser.tick_paper_voters(election, [unb64(voters[12])])
    await organiser.enter_paper_ballots(election, papers(voters, 6, 7))
    log = b"".join(entry.public for entry in await entries_of(town, election))
    assert b"batches" not in log
    assert paper_digest(encode_paper(papers(voters[:12], 6, 6))) not in log
    assert unb64(first_entry["salt"]) not in log

    await town.caught_up(deputy)
    last_entry = (await second.paper(election))["entered"]
    assert [line["ballots"] for line in last_entry["batches"][0]["questions"][0]["answers"]] == [6, 7]
    assert last_entry["salt"] != first_entry["salt"]
    assert await refusal(second.confirm_paper_ballots(election, unb64(first_entry["digest"]))) == "PaperChanged"
    for _ in range(2):
        assert (await second.confirm_paper_ballots(election, unb64(last_entry["digest"])))["entered"]["final"]

    await organiser.wait_for(election, ["tallied"], PATIENCE_S)
    entries = await entries_of(town, election)
    [confirmation] = [entry for entry in entries if b"batches" in entry.public]
    assert decode_paper(confirmation.fields["document"]).batches == papers(voters, 6, 7)
    results = await organiser.results(election)
    assert results["tally"]["questions"][0]["rounds"][0]["votes"] == {"0": 6, "1": 7}
    assert results["paper"]["confirmed"] and not results["poll"]["exposed_by_reentry"]


async def test_a_repeated_request_is_recognised_though_its_salt_is_new(town):
    election, _, voters = await twelve_papers_are_in(town)

    async def enter(yes, no):
        body = {"batches": msgspec.to_builtins(papers(voters[:12], yes, no))}
        path = f"/api/elections/{b64(election)}/paper/ballots"
        return (await town.ask("POST", path, town.organiser_account, body, Idempotency_Key="papers")).json

    assert (await enter(6, 6))["entered"] == (await enter(6, 6))["entered"]
    assert "IdempotencyKeyReused" in str(await enter(5, 7))


async def test_erasing_the_voters_erases_figures_that_were_replaced(town, monkeypatch):
    election, deputy, voters = await twelve_papers_are_in(town)
    await town.organiser.enter_paper_ballots(election, papers(voters[:12], 6, 6))
    correction = (await town.organiser.enter_paper_ballots(election, papers(voters[:12], 5, 7)))["entered"]
    await town.caught_up(deputy)
    await Organiser(deputy.api).confirm_paper_ballots(election, unb64(correction["digest"]))
    await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
    indexes = [entry.index for entry in await entries_of(town, election) if entry.kind == "PaperBallotsSealed"]

    def private_parts():
        with psycopg.connect(town.cluster.nodes[0].settings.dsn) as connection:
            return connection.execute("select from ledger_private where index = any(%s)", (indexes,)).rowcount

    assert private_parts() == 2
    monkeypatch.setattr(voters_erasure, "WAIT_DAYS", 0)
    await town.organiser_account.api.ask("POST", f"/api/elections/{b64(election)}/erasure", {})
    await town.settled()
    assert private_parts() == 0
    assert (await town.organiser.paper(election))["entered"]["final"]
