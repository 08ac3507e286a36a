"""Members who vote from wallets that outlast a restore, each call as a new run of their program."""

from contextlib import contextmanager
from copy import deepcopy
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from unittest.mock import patch

from ballot.client.account import Account
from ballot.client.delivery import deliver
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64
from ballot.schemes.blind.voting.resumed import CastSignedIn
from ballot.voting.election.book import DECISIONS
from tests.support.coded import in_days
from tests.support.mail import text_of
from tests.support.waiting import until
from tests.world.keys import quick_ballot_key


@dataclass
class Device:
    """A login with a wallet. `member` is the id of the member for whom it votes, if that is not clear."""

    town: object
    account: Account
    member: str = ""
    code: str = ""
    store: MemoryStore = field(default_factory=MemoryStore)

    def voter(self):
        """Starts the program, which accepts the recoveries that the operator has published."""
        log = self.town.log(store=self.store)
        for recovery in self.town.recoveries:
            log.trust.accept_recovery(recovery)
        self.account.api.index = self.town.organiser_account.api.index
        return Voter(self.account, log, self.store, quick_ballot_key, self.member, self.code)

    def another(self):
        """Returns the same login with an empty wallet."""
        return Device(self.town, self.account, self.member, self.code)

    def copy(self):
        return Device(self.town, self.account, self.member, self.code, deepcopy(self.store))

    async def seal(self, election, *options):
        """Gets a credential and seals a ballot, unless the wallet has them. Returns the voter and the election."""
        voter = self.voter()
        trusted = await voter.fetch_election(election)
        await voter.set_lost_receipt_aside(trusted)
        await voter.ask_credential(trusted)
        voter.fill_in(trusted, [list(options)])
        return voter, trusted

    async def vote(self, election, *options):
        """Goes on from wherever the wallet is, and returns the ballot's entry."""
        voter, trusted = await self.seal(election, *options)
        if voter.secrets(trusted).receipt:
            return voter.recheck(trusted)
        return await deliver(voter, trusted, self.town.line)

    async def is_recorded(self, election):
        """Tells whether the program would call its ballot recorded."""
        voter = self.voter()
        secrets = voter.secrets(await voter.fetch_election(election))
        return bool(secrets and secrets.receipt) and not await voter.log.has_lost(secrets.receipt)


async def device(town):
    return Device(town, await town.account())


async def open_with(town, count, **settings):
    devices = [await device(town) for _ in range(count)]
    emails = [member.account.email for member in devices]
    return await town.open_for(emails, **{"closes_at": in_days(9).isoformat()} | settings), devices


async def mail_to(town, address, kind):
    await until(lambda: town.letters(to=address, kind=kind))
    return " ".join(text_of(town.letters(to=address, kind=kind)[-1]).split())


async def post(town, election, path, **body):
    return (await town.organiser_account.api.ask("POST", f"/api/elections/{b64(election)}{path}", body)).json()


def first_round(results):
    return list(results["tally"]["questions"][0]["rounds"][0]["votes"].values())


async def wait_a_day(town):
    """Moves the ledger's clock past the time that voters have to return."""
    await town.advance_clock(datetime.now(UTC) + town._clock_offset + timedelta(days=1, minutes=1))


@contextmanager
def losing_entries(kept):
    """Lets the leader record only the first entries of a signed-in vote, as after a crash."""
    decide = DECISIONS[CastSignedIn]
    with patch.dict(DECISIONS, {CastSignedIn: lambda *arguments: decide(*arguments)[:kept]}):
        yield
