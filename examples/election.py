"""Holds a whole election with `ballot.Ballot`: people sign in and vote, and the program counts again for itself.

    SERVER_URL=http://127.0.0.1:PORT python examples/election.py ORGANISER [GUEST ...]

ORGANISER is the address of somebody with that role. Each GUEST is put on the roll too, and the election then stays open
until you press Enter. The program reads everybody's mail, which only the cluster of `make up` allows.
"""

import argparse
import os
import re
import secrets
import sys
import time
from collections.abc import Callable
from datetime import UTC, datetime
from getpass import getpass
from tempfile import TemporaryDirectory

from ballot import Ballot, NoAnswer, Refused, Untrusted

FRUIT = {"text": "Which fruit?", "method": "plurality", "options": ["Apple", "Pear"], "max_choices": 1}
VOTES = {"ada": "Pear", "bo": "Apple", "cy": "Pear"}
TIMEOUT_S = 120


def hold_election(url: str, organiser: str, guests: list[str]) -> None:
    club = log_in(url, organiser)
    votes = {f"{name}-{secrets.token_hex(3)}@example.org": fruit for name, fruit in VOTES.items()}
    lunch = club.create_election("Lunch", questions=[FRUIT])
    club.add_voters(lunch, [*votes, *guests])
    club.open_election(lunch)
    print(f"The election is open. Its id is {lunch}")

    with TemporaryDirectory() as wallet:  # A real program keeps this folder, so that a vote survives a crash.
        for address, fruit in votes.items():
            voter = Ballot(url, wallet=wallet)
            voter.sign_in(address, code_reader(url, address))
            vote = voter.vote(lunch, [fruit])
            print(f"{address} has voted. The receipt proves entry {vote.index} of the log.")
    if guests:
        input("Your guests can vote now. Press Enter to close the election.\n")

    club.close_election(lunch)
    results = club.results(lunch, wait=TIMEOUT_S)
    if not results.final or club.audit(lunch) != results.outcomes:
        sys.exit("The server's result could not be confirmed.")
    print(f"The audit passed. Ballots: {results.raw['accounting']['cast']}.")
    for outcome in results.outcomes:
        print(outcome.text, ", ".join(outcome.winners) or outcome.verdict)


def log_in(url: str, organiser: str) -> Ballot:
    """Logs the organiser in, and asks for a password and a second step only if she has them."""
    club = Ballot(url)
    try:
        club.login(organiser, "", code_reader(url, organiser), ask_second_step)
    except Refused as error:
        if error.refusal != "PasswordNeeded":
            raise
        club.login(organiser, getpass(), code_reader(url, organiser), ask_second_step)
    return club


def ask_second_step(typo: Refused | None) -> str:
    return input("Code from your authenticator app: ")


def code_reader(url: str, address: str) -> Callable[[Refused | None], str]:
    """Returns a function that finds the next code in the trial cluster's mail. A real program asks its user."""
    start = datetime.now(UTC)

    def read_code(typo: Refused | None) -> str:
        while (datetime.now(UTC) - start).total_seconds() < TIMEOUT_S:
            for mail in Ballot(url).request("GET", "/api/local/mail")["messages"]:
                is_new = datetime.fromisoformat(mail["at"]) > start
                if is_new and mail["to"] == address and (code := re.search(r"\b\d{6}\b", mail["text"])):
                    return code[0]
            time.sleep(0.1)
        sys.exit(f"No code was mailed to {address}.")

    return read_code


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Holds a whole election on the server at SERVER_URL.")
    parser.add_argument("organiser", help="the email address of an organiser")
    parser.add_argument("guests", nargs="*", help="further addresses for the roll")
    arguments = parser.parse_args()
    try:
        hold_election(os.environ["SERVER_URL"], arguments.organiser.lower(), arguments.guests)
    except (Refused, NoAnswer, Untrusted) as error:
        sys.exit(str(error))
