"""One side of the comparison of casts. It is run as a file, with either commit's code, so it uses only what both have.

It starts three nodes and makes its ballots. Then, for each line that it reads, it casts one part and prints a row.
"""

import json
import sys

from bench.api.ours import Nodes
from bench.api.wire import post_all
from bench.audit.voters import make_ballots


def main(ballots: int, parts: int, clients: int) -> None:
    nodes = Nodes()
    try:
        nodes.start()
        made = make_ballots(nodes.open(), ballots * parts)
        print("{}", flush=True)
        for part, _ in enumerate(sys.stdin):
            before = sum(nodes.cpu().values())
            rate = post_all(nodes.addresses, made[part::parts], clients).rate
            print(json.dumps({"seconds": ballots / rate, "cpu_s": sum(nodes.cpu().values()) - before}), flush=True)
    finally:
        nodes.stop()


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
