"""One side of `bench.compare.meeting`: prints what passes from a holder's tap to her last receipt, in each vote."""

import asyncio
import json
import os
import sys
from collections import defaultdict
from contextlib import contextmanager

from bench.meeting.hall import MOTION
from bench.processes import cpu_s
from tests.support.holders import Assembly, Owner
from tests.support.in_process import InProcessCluster
from tests.support.pages.holder import phone_of
from tests.support.town import Town, running_town
from tests.web.shots import Pages, browser

CAST = """() => new Promise((resolve) => {
  const began = performance.now();
  const finish = () => document.querySelector(".whose") && resolve((performance.now() - began) / 1000);
  new MutationObserver(finish).observe(document.body, { childList: true, subtree: true });
  document.querySelector(".directed button.main").click();
})"""
"""Her own ballot appears after the last receipt."""


async def measure(town: Town, ballots: int, votes: int, reading_s: int) -> dict[str, list[float]]:
    """The processor time is that of the browser and the server together."""
    members = [Owner(f"Owner {number}") for number in range(ballots)]
    assembly = await Assembly.begun(town, Owner("Ada"), members, "blind")  # type: ignore[no-untyped-call]
    figures = defaultdict(list)
    async with browser() as chromium, phone_of(Pages(town, chromium), assembly) as phone:
        for number in range(votes):
            vote = await assembly.chair.add_vote({"questions": [MOTION | {"text": f"Motion {number}"}]})
            asked = (await assembly.motions(vote))[0]
            for member in members:
                await assembly.direct(member, [(asked, "no")])
            await assembly.open(vote)
            await phone.get_by_text(f"Cast these ballots ({ballots})").wait_for()
            await asyncio.sleep(reading_s)
            await phone.evaluate("performance.clearResourceTimings()")
            used = cpu_s([os.getpid()])
            figures["seconds"].append(await phone.evaluate(CAST))
            figures["cpu_s"].append(cpu_s([os.getpid()]) - used)
            figures["requests"].append(await phone.evaluate("performance.getEntriesByType('resource').length"))
            await assembly.count(vote)
    return figures


if __name__ == "__main__":
    with contextmanager(running_town)(InProcessCluster, nodes=1) as town:
        print(json.dumps(town.run(measure(town, *map(int, sys.argv[1:])))))
