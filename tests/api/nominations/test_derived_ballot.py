"""A ballot from nominations, with weights, a proxy, paper, voting codes and conditions, through both audits."""

import asyncio

import pytest

from ballot.ledger.format.base64url import unb64
from tests.support import node
from tests.support.api.code_commands import club as club
from tests.support.auditing import audited
from tests.support.both_audits import told
from tests.support.nominating import Society
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

BOTH = [{"needs": ">1/2", "of": "roll", "by": "heads"}, {"needs": ">=2/3", "of": "roll", "by": "weight"}]
ROOF = {"text": "Roof?", "method": "motion", "options": ["Yes", "No"], "max_choices": 1, "rules": {"conditions": BOTH}}


@pytest.mark.small_classes
async def test_a_derived_ballot_works_with_every_way_to_vote(town, club):
    await club.drafts("derived", paper=True, proxies=1, questions=[ROOF])
    (club.folder / "members.csv").write_text("Member no.;Name;Weight\n7;Ada;2\n8;Bo;4\n9;Cy;5\n")
    await club.run(*club.act("codes make", "members.csv", "--way", "code"))
    society = Society()
    society.id, society.organiser = club.id, club.account
    society.call = {"unopposed": "yes_no", "positions": [{"title": title} for title in ("Chair", "Clerk", "Auditor")]}
    await society.close_in(1)
    for name, position in (("Jo", 0), ("Kim", 0), ("Lea", 1)):
        await society.nominate(name, position, member="")
    await society.confirm()
    await society.edit(1, options=["Joanna", "Kim"])
    (club.folder / "proxies.csv").write_text("Holder;Member\n7;8\n")
    await club.run(*club.act("proxies add", "--file", "proxies.csv"))
    await club.run(*club.act("open", "--yes"))

    [proxy] = (await club.run(*club.act("proxies list")))["proxies"]
    await club.run(*club.login("ada"), (await club.letters())["Ada"]["link"])
    cast = "voter", "cast", club.id, "--wallet=ada", "--vote=Yes", "--vote=Joanna", "--vote=Yes", "--yes"
    await club.run(*cast)
    await club.run(*cast, f"--voter={proxy['member']['id']}")
    await club.run(*club.act("paper voted", "9"))
    await club.run(*club.act("close", "--yes"))
    for answer in ("No", "Kim"):
        (club.folder / f"{answer}.csv").write_text(f"count,weight,answer\n1,5,{answer}\n")
    await club.run(*club.act("paper ballots", "No.csv", "Kim.csv", "No.csv", "--yes"))
    await club.organiser.wait_for(unb64(club.id), ["tallied"], PATIENCE_S)

    export = await town.export(club.account.api.index)
    report = (await asyncio.to_thread(audited, export)).to_json()
    with node.running_verifier() as verify:
        assert report["findings"] == [] and told(verify(export, None, ())) == told(report)
    [checked] = [own for own in report["elections"] if own["election"] == unb64(club.id).hex()]
    for result in (checked, await society.election("GET", "/results")):
        decided = [(own["verdict"], [seat["name"] for seat in own["seats"]]) for own in result["decision"]]
        assert decided == [("not_carried", []), ("elected", ["Joanna"]), ("carried", ["Lea"])]  # 6 of 11 shares.
        assert [own["position"] for own in result["unopposed"]] == ["Auditor"]
