"""A real cluster loses a ballot in a fork. Its monitors, results, pages and both audits all say so."""

import json
import re
from datetime import datetime

import pytest

from ballot.client.trust import Fork
from ballot.ledger.format.base64url import b64
from ballot.people.results import result_sheet, result_text
from tests.stories.people import look, says
from tests.support.both_audits import both
from tests.support.forks import lost_branch
from tests.support.ledgers import ballot_at, operate, scrub, status
from tests.support.town import FAILOVER, running_town
from tests.support.waiting import until
from tests.web.console import signed_in
from tests.web.shots import MISSING, PROGRAM, browser, device

pytestmark = [pytest.mark.cluster, pytest.mark.skipif(PROGRAM is None, reason=MISSING)]

WARNING = "Votes may be missing"


@pytest.fixture(scope="module")
def town():
    yield from running_town(**FAILOVER)


async def until_all_say(town, nodes, route, words):
    async def all_say():
        replies = [await town.ask("GET", f"/api/_diag/{route}", node=node.number - 1) for node in nodes]
        return all(words.encode() in reply.body for reply in replies)

    await until(all_say)


async def raises_the_alarm(town, witness, survivor):
    """Starts the witness, and returns the command that the alarm names."""

    async def is_recorded():
        alert = (await status(survivor)).alerts.get("fork")
        return alert and "does not record" not in alert

    assert (await ballot_at(witness, "status"))[0] == 3
    witness.start_ledger()
    await until(is_recorded)
    await until_all_say(town, [survivor], "metrics", 'ballot_ledger_alert{of="fork"} 1')
    await until_all_say(town, [survivor], "monitor", f"node {witness.number} holds entries that the others have lost")
    code, output = await ballot_at(survivor, "status")
    assert code == 1 and "stranded" in output and "ballot node resync" in output
    return re.search(r"`ballot (operator acknowledge-fork \w+)`", output)[1].split()


async def alarm_lasts_until_acknowledged(town, witness, command, election):
    nodes = town.cluster.nodes
    await operate(witness, "resync", "--discard-evidence")
    await until_all_say(town, nodes, "monitor", f"node {witness.number} reports a fork")
    code, output = await ballot_at(witness, "operator", "acknowledge-fork", "0" * 64)
    assert code == 1 and "no such fork" in output
    code, output = await ballot_at(witness, *command)
    assert (code, output.splitlines()[2:]) == (0, [b64(election)])
    assert await ballot_at(witness, *command) == (code, output)
    await until_all_say(town, nodes, "monitor", '"ready"')


async def shows_a_clean_scrub(town, node):
    report = await scrub(node)
    code, output = await ballot_at(node, "status", "--json")
    members = json.loads(output)["members"]
    assert (code, sorted(member["role"] for member in members)) == (0, ["follower", "follower", "leader"])
    assert datetime.fromisoformat(members[node.number - 1]["scrubbed_at"]).timestamp() == int(report["clean_at"])
    await until_all_say(town, [node], "metrics", f"ballot_ledger_scrub_clean_index {report['index']}.0")


@pytest.mark.extended
async def test_a_fork_is_reported_until_it_is_acknowledged_and_for_good_in_the_affected_result(town, tmp_path):
    voters = [await town.voter() for _ in range(2)]
    emails = [voter.account.email for voter in voters]
    script = signed_in(await town.admin(), "admin")
    earlier = await town.open_for(emails, audience="everyone")
    await town.counted(earlier)
    affected = await town.open_for(emails, audience="everyone")
    await town.vote(voters[0], await voters[0].fetch_election(affected))
    async with lost_branch(town) as witness:
        await town.vote(voters[1], await voters[1].fetch_election(affected))
    survivor = next(node for node in town.cluster.nodes if node is not witness)
    command = await raises_the_alarm(town, witness, survivor)

    async with browser() as chromium, device(chromium, "phone", f"{survivor.url}/ops/", script=script) as page:
        await says(page, "Recorded entries were lost", " ".join(command), f"Server {witness.number} holds entries")
        await look(page, "fork-ops")
        await alarm_lasts_until_acknowledged(town, witness, command, affected)
        await shows_a_clean_scrub(town, survivor)
        await town.counted(affected)
        await town.attested(affected)
        await page.goto(f"{survivor.url}/e/#{b64(affected)}")
        await says(page, "This result may be incomplete", WARNING)
        await look(page, "fork-result")
        for name, election, words in (("affected", affected, WARNING), ("earlier", earlier, "once lost part")):
            await page.goto(f"{survivor.url}/check/?{name}#{b64(election)}")
            await page.click("button.main")
            await says(page, words)
            await look(page, f"fork-check-{name}")

    for election in (earlier, affected):
        results = await town.attested(election)
        minutes = (await town.ask("GET", f"/api/elections/{b64(election)}/minutes")).json
        texts = [str(results["statements"]), result_text(results), result_sheet(results).decode(), str(minutes)]
        assert results["poll"]["open_during_fork"] == (election == affected)
        assert [WARNING in text for text in texts] == [election == affected] * len(texts)
    assert await town.cast_count(affected) == 1
    with pytest.raises(Fork):
        await voters[1].log.checkpoint(1)
    [report] = both({"forked": await town.export()}, tmp_path)
    assert [finding["name"] for finding in report["findings"]] == ["OpenDuringFork"]
    assert [(fork["fork"], fork["elections"]) for fork in report["forks"]] == [(command[-1], [affected.hex()])]
