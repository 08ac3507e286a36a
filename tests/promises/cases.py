"""Keeps named cases of unfinished work on a server of their own, and hands them to tests after an upgrade.

Beside the server's data, the folder has `cases.json` with the ids of the cases, and `answers.json` with what the
release told the organiser about each of her elections.
"""

import json
import tarfile
import tempfile
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from ballot.client.account import Account
from ballot.client.api import Api
from ballot.client.voter import Voter
from ballot.client.wallet import FolderStore
from ballot.ledger.format.base64url import unb64
from ballot.local.cluster import Cluster
from tests.promises.archives import without_new_fields
from tests.promises.servers import keep_server, taken_over
from tests.support.drafting import Committee, Vote, winners
from tests.support.ledgers import check_scrubs_clean
from tests.support.town import PASSWORD, Town

VOTERS = ("early", "holder", "late")
FAR_AWAY = "2099-01-01T00:00:00Z"
LASTING_FIELDS = ("title", "status", "scheme", "questions", "roll_size", "cast", "opens_at", "closes_at")


@dataclass
class Cases:
    """A server's cases and people. Everybody signs in with a code that is mailed to NAME@example.org."""

    town: Town
    folder: Path
    ids: dict
    accounts: dict
    committee: Committee | None = None

    @classmethod
    async def of(cls, town, folder, ids):
        cases = cls(town, folder, ids, {})
        cases.committee = Committee(town, [await cases.account(name) for name in VOTERS])
        return cases

    def __getitem__(self, name):
        return Vote(self.committee, *self.ids[name])

    def __setitem__(self, name, vote):
        self.ids[name] = [vote.id, vote.meeting]

    async def account(self, name):
        if name not in self.accounts:
            account = Account(Api(self.town.line), f"{name}@example.org", PASSWORD, self.town.postbox.code)
            await account.sign_in()
            self.accounts[name] = account
        return self.accounts[name]

    async def voter(self, name):
        """Returns the voter with the wallet that is kept in the folder."""
        account = await self.account(name)
        store = FolderStore(self.folder / name)
        log = self.town.log(store=store)
        log.public.member = account.api
        return Voter(account, log, store)

    async def cast(self, name, vote, option):
        """Casts a ballot in any scheme, with the voter's wallet."""
        voter = await self.voter(name)
        await self.town.vote(voter, await voter.fetch_election(unb64(vote.id)), [option])


async def _answers(cases):
    """Returns each election as the organiser sees it, with its results if it is counted."""
    answers = {}
    async for election in cases.town.organiser.elections():
        vote = Vote(cases.committee, election["id"])
        results = await vote.get("/results") if election["status"] == "tallied" else None
        answers[vote.id] = {"election": await vote.get(), "results": results}
    return answers


def _lasting_part(answer):
    election, results = answer["election"], answer["results"]
    return {field: election[field] for field in LASTING_FIELDS} | {
        "unopposed": [position["names"] for position in election["unopposed"]],
        "tally": results and results["tally"],
        "winners": results and winners(results),
    }


def keep_cases(folder, *steps, kind=Cluster, **settings):
    """Runs each `step(cases)` on a new server, and keeps that server in the folder."""

    async def hold(town, folder):
        cases = await Cases.of(town, folder, {})
        for step in steps:
            await step(cases)
        (folder / "cases.json").write_text(json.dumps(cases.ids))
        (folder / "answers.json").write_text(json.dumps(await _answers(cases)))

    keep_server(folder, hold, kind, **settings)


async def _check_answers(cases):
    today = await _answers(cases)
    for election, answer in json.loads((cases.folder / "answers.json").read_text()).items():
        stored = _lasting_part(answer)
        assert without_new_fields(_lasting_part(today[election]), stored) == stored


@contextmanager
def stored_cases(file, server, kind=Cluster, **settings):
    """Yields the cases of one server of the archive.

    First its elections must be as they were recorded. Afterwards its log must pass the audit, and its tables the scrub.
    """
    with tempfile.TemporaryDirectory() as name, tarfile.open(file) as archive:
        archive.extractall(name)
        folder = Path(name, server)
        with taken_over(folder, kind, **settings) as town:
            cases = town.run(Cases.of(town, folder, json.loads((folder / "cases.json").read_text())))
            town.run(_check_answers(cases))
            yield cases
            town.run(town.all_applied())
            report = town.run(town.audit())
            assert report.passed, report.findings
            town.run(check_scrubs_clean(town.cluster.nodes))
