"""Holds a whole election with `ballot.client`: people register, vote, and check the result for themselves.

    SERVER_URL=http://127.0.0.1:PORT python examples/election.py ORGANISER [GUEST ...]

ORGANISER is the address of somebody with that role. Each GUEST is put on the roll too, and the election then stays open
until you press Enter. The program reads everybody's mail, which only the cluster of `make up` allows.
"""

import argparse
import asyncio
import os
import re
import secrets
import sys
from datetime import UTC, datetime
from getpass import getpass

from ballot.client.account import Account
from ballot.client.api import Api, Connections, NoAnswer, Public, Refused
from ballot.client.log import Log, first_entry
from ballot.client.organiser import Organiser
from ballot.client.trust import Trust
from ballot.client.voter import Voter
from ballot.client.waiting import until
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64
from ballot.replay.audit.run import audit
from ballot.replay.export.source import open_source
from ballot.voting.definitions.question import Question

QUESTION = Question("Which fruit?", method="plurality", options=["Apple", "Pear"], max_choices=1)
VOTES = {"ada": "Pear", "bo": "Apple", "cy": "Pear"}
TIMEOUT_S = 120


class Mailbox:
    """The mail that a trial cluster keeps instead of sending it. A real program asks its user for the code."""

    def __init__(self, connections: Connections) -> None:
        self._api = Api(connections)
        self._opened_at = datetime.now(UTC)  # Earlier mails have codes that are used up.

    async def code(self, address: str) -> str:
        """Waits for the code that is mailed to this address."""
        return await until(lambda: self._find_code(address), TIMEOUT_S, f"no code was mailed to {address}")

    async def _find_code(self, address: str) -> str | None:
        reply = await self._api.ask("GET", "/api/local/mail")
        for mail in reply.json()["messages"]:
            is_new = datetime.fromisoformat(mail["at"]) > self._opened_at
            if is_new and mail["to"] == address and (code := re.search(r"\b\d{6}\b", mail["text"])):
                return code[0]
        return None


async def read_log(connections: Connections) -> Log:
    """Opens the public log. Whatever is read from it is verified with the nodes' keys in its first entry."""
    public = Public(connections)
    # This believes the first entry that a node shows. A real program gets that entry from the operator.
    header, payload = await first_entry(public)
    return Log(public, Trust.in_genesis(header, payload), MemoryStore())


async def register(connections: Connections, mailbox: Mailbox, name: str) -> Voter:
    """Creates an account with a new address and password, and confirms it with the mailed code."""
    address = f"{name}-{secrets.token_hex(3)}@example.org"
    account = Account(Api(connections), address, secrets.token_urlsafe(), mailbox.code)
    await account.register()
    print(f"{address} has registered.")
    # A voter gets only one credential. A real program keeps it in a `FolderStore`, where it survives a crash.
    return Voter(account, await read_log(connections), MemoryStore())


async def vote(voter: Voter, election_id: bytes, option: str) -> None:
    """Casts a secret ballot, and verifies that a majority of the nodes has recorded it."""
    election = await voter.fetch_election(election_id)  # Compares the questions and keys with the log.
    await voter.ask_credential(election)  # The server signs the right to vote without seeing it.
    voter.fill_in(election, [[QUESTION.options.index(option)]])  # One list of options for each question.
    reply = await voter.cast(election, node=0)  # It is sent without the login.
    index = await voter.accept(election, reply.json())  # Verifies the receipt.
    print(f"{voter.account.email} has voted. The receipt proves entry {index} of the log.")


def verify_result(url: str, genesis_hash: bytes, election_id: bytes) -> None:
    """Downloads the log, checks it, and counts the ballots again. Anybody can do that, without an account."""
    report = audit(open_source(url), genesis_hash=genesis_hash, election=election_id, workers=1)
    if not report.passed:
        sys.exit(f"The audit failed: {report.first}")
    [election] = report.elections
    [outcome] = election.outcomes
    print(f"The audit passed. Valid ballots: {election.accounting.valid} of {election.accounting.cast}.")
    print(outcome.text, outcome.headline)


async def hold_election(connections: Connections, organiser_address: str, guests: list[str]) -> None:
    mailbox = Mailbox(connections)
    log = await read_log(connections)
    account = Account(Api(connections), organiser_address, password="", codes=mailbox.code)
    await account.sign_in(ask_password=getpass)  # Only an organiser who has set a password is asked for it.
    organiser = Organiser(account.api)

    election_id = await organiser.draft("Lunch", [QUESTION])
    voters = [await register(connections, mailbox, name) for name in VOTES]
    await organiser.upload_roll(election_id, [*(voter.account.email for voter in voters), *guests])
    await organiser.open(election_id)
    print(f"The election is open: {connections.urls[0]}/e/#{b64(election_id)}")

    for voter, option in zip(voters, VOTES.values(), strict=True):
        await vote(voter, election_id, option)
    if guests:
        print(f"Your guests can vote now. The election's id is {b64(election_id)}")
        await asyncio.to_thread(input, "Press Enter to close it.\n")
        await account.refresh()  # An access token lasts only 15 minutes.

    await organiser.close(election_id)
    await organiser.wait_for(election_id, ["tallied"], TIMEOUT_S)
    await log.checkpoint(at_least=account.api.index)  # Waits until the nodes have signed the log up to the count.
    await asyncio.to_thread(verify_result, connections.urls[0], log.trust.genesis_hash, election_id)


async def main() -> None:
    parser = argparse.ArgumentParser(description="Holds a whole election on the server at SERVER_URL.")
    parser.add_argument("organiser", help="the email address of an organiser")
    parser.add_argument("guests", nargs="*", help="further addresses for the roll")
    arguments = parser.parse_args()
    async with Connections([os.environ["SERVER_URL"]]) as connections:
        await hold_election(connections, arguments.organiser.lower(), arguments.guests)


if __name__ == "__main__":
    try:
        asyncio.run(main())
    except (Refused, NoAnswer) as error:
        sys.exit(str(error))
