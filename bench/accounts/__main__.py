"""Times the answers to wrong passwords, forgotten ones and registrations, for addresses with an account and without.

    python -m bench.accounts

One node, real HTTP, full bcrypt cost; known and unknown addresses take turns, so that whatever else the machine does
hits both alike. `P(slower)` is the chance that an answer about a known address took longer than one about an unknown
one: 0.5 where there is nothing to learn.
"""

import json
import time
from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from statistics import quantiles

import click

from ballot.client.api import Refused
from ballot.local.cluster import Cluster
from bench.report import show
from tests.support.town import PUBLIC, Town

JSON = {"Content-Type": "application/json"}
ASKED = {"login": {"password": "a wrong one"}, "password/forgot": {}, "register": {"password": "a stranger's own"}}
Times = dict[str, tuple[list[float], list[float]]]
"""Path to the times of known addresses and of unknown ones, in milliseconds."""


async def measure(town: Town, path: str, email: str) -> float:
    body = json.dumps({"email": email, **ASKED[path]}).encode()
    began = time.perf_counter()
    try:
        await town.line.send(0, "POST", f"/api/auth/{path}", headers=JSON, body=body)
    except Refused as refused:
        assert refused.refusal == "WrongCredentials", refused
    return 1000 * (time.perf_counter() - began)


async def run(town: Town, people: int, each: int) -> Times:
    known = [f"known{number:03}@example.org" for number in range(people)]
    unknown = [f"other{number:03}@example.org" for number in range(people)]
    for email in known:
        await town.account(email)
    found: Times = {path: ([], []) for path in ASKED}
    for path in ASKED:
        for turn in range(each * people):
            # Each goes first half of the time: what one leaves behind in the background slows down the other.
            for which in (0, 1) if turn % 2 else (1, 0):
                email = (known, unknown)[which][turn % people]
                found[path][which].append(await measure(town, path, email))
    return found


def slower(these: Sequence[float], those: Sequence[float]) -> float:
    """The chance that one of these is larger than one of those (Mann and Whitney's U, as a share)."""
    ordered = sorted(those)
    wins = sum(bisect_left(ordered, one) + bisect_right(ordered, one) for one in these)
    return wins / (2 * len(these) * len(those))


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--people", default=40, show_default=True, type=click.IntRange(1), help="Addresses with an account.")
@click.option("--each", default=5, show_default=True, type=click.IntRange(2), help="Requests of each kind for each.")
def main(people: int, each: int) -> None:
    """Time the answers about addresses that have an account, and about others."""
    # One client guesses hundreds of passwords here, which the limit is there to prevent.
    town = Town(Cluster.temporary(nodes=1, settings=PUBLIC | {"BALLOT_AUTH_PER_CLIENT": "0"}))
    try:
        town.start()
        found = town.run(run(town, people, each))
    finally:
        town.stop()
    rows = []
    for path, both in found.items():
        for address, times in zip(("known", "unknown"), both, strict=True):
            cuts = quantiles(times, n=100)
            rows.append({"": f"{path}, {address}", **{f"p{at}": cuts[at - 1] for at in (10, 50, 90, 99)}})
        rows[-2]["P(slower)"] = slower(*both)
    show({f"milliseconds until the answer, {people * each} requests each": rows})


if __name__ == "__main__":
    main()
