"""Times the opening of an election in which every voter has another weight, once its keys are there.

The node's stock is filled with keys of stored primes, because making 500 takes minutes.

python -m bench.shares
"""

import time
from decimal import Decimal

import click
from psycopg import AsyncConnection

from ballot.ledger.format import rsa
from ballot.lists.members import RollMember
from ballot.local.cluster import Cluster
from ballot.schemes.blind.projections.registrar_keys import BITS, RegistrarKey, store
from bench.report import show
from tests.support.town import PUBLIC, Town
from tests.world.keys import quick_key


async def measure(town: Town, weights: int) -> dict[str, float]:
    keys = [RegistrarKey(rsa.modulus(key), rsa.dump_private(key)) for key in map(quick_key, [BITS] * weights)]
    for node in town.cluster.nodes:
        async with await AsyncConnection.connect(node.settings.dsn, autocommit=True) as connection:
            for key in keys:
                await store(connection, node.settings.vault(), key)
    at, election = town.organiser, await town.draft([])
    await at.upload_roll(election, [RollMember(number=str(n), weight=1 + Decimal(n) / 1000) for n in range(weights)])
    began = time.perf_counter()
    opened = await at.open(election)
    seconds = time.perf_counter() - began
    return {"weights": weights, "opening, s": seconds, "definition, kB": len(opened["definition"]) * 3 / 4000}


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--weights", default=500, show_default=True, type=click.IntRange(1, 700), help="Different weights.")
def main(weights: int) -> None:
    """Time the opening of an election with many different weights."""
    town = Town(Cluster.temporary(nodes=3, settings=PUBLIC))
    try:
        town.start()
        figures = town.run(measure(town, weights))
    finally:
        town.stop()
    show({"an election with many weights opens": [figures]})


if __name__ == "__main__":
    main()
