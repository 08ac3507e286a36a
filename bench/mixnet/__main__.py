"""Times the cryptography of a mix-net count with 2 of 3 trustees, without a log or a network.

python -m bench.mixnet
"""

import resource
import secrets
import time

import click

from ballot.schemes.mixnet.voting.ballots import BallotContext, MixInput, check_ballot, make_ballot
from ballot.schemes.mixnet.voting.ceremony import Ceremony, TrusteeSecrets
from ballot.schemes.mixnet.voting.embedding import MAX_WIDTH, PIECE_BYTES
from ballot.schemes.mixnet.voting.keys import ElectionKeys, KeyHolder, make_servers_key
from ballot.schemes.mixnet.voting.mix import Mix
from ballot.schemes.mixnet.voting.steps import Steps
from bench.report import Row, show


class Stopwatch:
    """Keeps the processor time of the latest run of each kind of work, and the longest step of all."""

    def __init__(self) -> None:
        self.seconds: dict[str, float] = {}
        self.longest_step = 0.0

    def run[T](self, name: str, steps: Steps[T]) -> T:
        began = previous = time.process_time()
        try:
            while True:
                try:
                    next(steps)
                finally:
                    now = time.process_time()
                    self.longest_step, previous = max(self.longest_step, now - previous), now
        except StopIteration as stop:
            self.seconds[f"{name}, s"] = previous - began
            result: T = stop.value
            return result


def make_keys() -> tuple[ElectionKeys, list[KeyHolder]]:
    """The keys of an election, and those who count it: the servers and two trustees."""
    election, names = secrets.token_bytes(16), ["Ada", "Bo", "Cy"]
    servers_seed, *seeds = (secrets.token_bytes(32) for _ in range(4))
    trustees = [TrusteeSecrets(seed, election) for seed in seeds]
    ceremony = Ceremony(election, 1, 2, names, list(map(TrusteeSecrets.enrol, trustees, names)))
    deals = [ceremony.deal(trustee) for trustee in trustees]
    confirmations = [ceremony.confirm(trustee, deals) for trustee in trustees]
    servers_key = make_servers_key(servers_seed, election, ceremony.transcript(deals))
    keys = ElectionKeys(election, ceremony, deals, confirmations, servers_key)
    return keys, [keys.servers(servers_seed), keys.trustee(seeds[0]), keys.trustee(seeds[2])]


def make_ballots(context: BallotContext, plaintexts: list[bytes]) -> Steps[dict[bytes, bytes]]:
    ballots = {}
    for plaintext in plaintexts:
        voter = secrets.token_bytes(16)
        ballots[voter] = make_ballot(context, voter, 0, plaintext)
        yield
    return ballots


def check_ballots(context: BallotContext, ballots: dict[bytes, bytes]) -> Steps[MixInput]:
    collected = MixInput(context, 1)
    for voter, ballot in ballots.items():
        check_ballot(context, voter, 0, ballot)
        collected.add(voter, 0, ballot)
        yield
    return collected


def measure(size: int, width: int) -> Row:
    watch, (keys, holders) = Stopwatch(), make_keys()
    context = BallotContext(secrets.token_bytes(32), keys.public_key, width)
    plaintexts = [secrets.token_bytes(PIECE_BYTES * width) for _ in range(size)]
    ballots = watch.run("make ballots", make_ballots(context, plaintexts))
    watch.longest_step = 0.0  # Voters make their ballots on their own devices.
    mix = Mix.begin(keys, watch.run("check ballots", check_ballots(context, ballots)))
    for holder in holders:
        mix = watch.run("check a shuffle", mix.accept(watch.run("shuffle", mix.shuffle(holder, mix.input))))
    for holder in holders:
        mix = watch.run("check shares", mix.accept(watch.run("make shares", mix.decrypt(holder, mix.input))))
    if sorted(watch.run("decrypt", mix.plaintexts(0))) != sorted(plaintexts):
        raise SystemExit("The count did not return the ballots that were cast.")
    memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    return {"ballots": size, **watch.seconds, "longest step, ms": 1000 * watch.longest_step, "memory, MiB": memory}


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--ballots", default=1000, show_default=True, type=click.IntRange(1), help="Ballots, all in one class.")
@click.option("--width", default=1, show_default=True, type=click.IntRange(1, MAX_WIDTH), help="Pieces in a ballot.")
@click.option("--json", "as_json", is_flag=True, help="Print JSON instead of a table.")
def main(ballots: int, width: int, as_json: bool) -> None:
    """Time ballots, shuffles and decryption shares, in processor time."""
    show({"the mix-net's cryptography": [measure(ballots, width)]}, as_json)


if __name__ == "__main__":
    main()
