"""Keeps what a cluster records while one of its nodes is older: `python -m tests.promises.stored_earlier_rules FILE`.

It needs the code of 0.9.0 (afda953c5), which can still write those forms. With the cluster version 6, ballots are
confirmed and meetings begin under the rules of 0.5. With the version 9, the fingerprint of a request follows its
spelling.
"""

import json
import sys
import tempfile
from itertools import product
from pathlib import Path
from unittest.mock import patch

from ballot.ledger.cluster_version import ClusterVersion
from tests.promises.archives import DATA, write_archive
from tests.promises.cases import keep_cases
from tests.support.api.keyed_script import Script, address
from tests.support.drafting import EMPLOYER, contest, employee, question
from tests.support.in_process import InProcessCluster

ARCHIVE = DATA / "earlier-rules.tar.xz"
MEMBERS = ("Ada", "Bo", "Cy")
LLOYDS = [employee("Ada", "Lloyd's"), employee("Bo", "Lloyd\u2019s")]
BOARD = contest("Board", nominations={"details": [EMPLOYER]}, rules={"seats": 2})
CHAIR = contest("Chair", "Cy", "Di")
CHAIR_WITH_ROUNDS = contest("Chair", nominations={}, rules={"needs": ">=2/3", "further_rounds": [{"needs": ">1/2"}]})
OFFICES = [contest("Clerk", nominations={}), contest("Auditor", nominations={})]
TWO_SPELLINGS = [["Ada"], [{"name": "ADA", "member": ""}]]
BOARD_SETTINGS = {"write-ins": {"write_ins": 1}, "terms": {"rules": {"seats": 2, "terms": ["2 years", "1 year"]}}}


def _cluster_version(version):
    return patch.object(ClusterVersion, "of", return_value=version)


async def _confirm(cases, name, contests, positions, unopposed="elected", **fields):
    cases[name] = await cases.committee.draft(MEMBERS, title=name, contests=contests, **fields)
    with _cluster_version(6):
        await cases[name].nominate(positions, unopposed)


async def confirm_ballots(cases):
    await _confirm(cases, "cap and chair", [BOARD, CHAIR], [LLOYDS])
    await _confirm(cases, "cap", [BOARD], [LLOYDS])
    for setting, source in product(BOARD_SETTINGS, ("typed", "nominated")):
        names, nominees = (["Ada", "Bo"], []) if source == "typed" else ([], [["Ada", "Bo"]])
        board = contest("Board", *names, nominations={}, rules={"seats": 2}) | BOARD_SETTINGS[setting]
        await _confirm(cases, f"{source} with {setting}", [board, CHAIR], nominees)
    for name in ("two spellings", "two spellings to erase"):
        await _confirm(cases, name, OFFICES, TWO_SPELLINGS, one_office=True)
    await _confirm(cases, "second office", [OFFICES[0], contest("Chair", "ADA", "Di")], [["Ada"]], one_office=True)
    with patch("ballot.voting.contests.ballot._check_order_of_offices"):
        offices, nominees = [CHAIR_WITH_ROUNDS, OFFICES[0]], [["Ada"], ["Ada", "Cy"]]
        await _confirm(cases, "office that cannot wait", offices, nominees, "yes_no", one_office=True)


async def confirm_in_meeting(cases):
    meeting = await cases.committee.meeting(MEMBERS, one_office=True)
    for name, office in zip(("declared clerk", "declared auditor"), OFFICES, strict=True):
        cases[name] = await cases.committee.add_vote(meeting, contests=[office])
    with _cluster_version(6):
        await cases["declared clerk"].nominate(TWO_SPELLINGS)


async def begin_meetings(cases):
    committee = cases.committee
    with _cluster_version(6):
        first, second = [await committee.meeting(("Ada", "Bo"), one_office=True) for _ in range(2)]
    cases["chair in session"] = await committee.add_vote(first, contests=[CHAIR])
    cases["clerk in session"] = await committee.add_vote(second, contests=[contest("Clerk", "CY", unopposed=True)])


async def make_keyed_requests(cases):
    """Writes the key into `requests.json`, and each request with a change that makes it another."""
    cases["keyed"] = await cases.committee.draft(contests=[CHAIR])
    script = Script(cases.town)
    script.ids["election"] = cases["keyed"].id
    light, heavy = ({"email": address(), "weight": weight} for weight in (1, 2))
    requests = [
        ("addToRoll", {"voters": [light, heavy]}, {"voters": [light | {"weight": 2}, heavy | {"weight": 1}]}),
        ("changeRoll", {"add": [{"email": address()}]}, {"add": [{"email": address()}]}),
        ("draftElection", {"title": "Lunch", "questions": [question("Fruit?", "Apple", "Pear")]}, {"title": "Other"}),
    ]
    with _cluster_version(9):
        for request in requests:
            await script.refuses(*request)
    (cases.folder / "requests.json").write_text(json.dumps({"key": script.key, "requests": requests}))


def keep(file):
    with tempfile.TemporaryDirectory() as name:
        steps = confirm_ballots, confirm_in_meeting, begin_meetings, make_keyed_requests
        keep_cases(Path(name, "server"), *steps, kind=InProcessCluster)
        write_archive(name, file)


if __name__ == "__main__":
    keep(sys.argv[1])
