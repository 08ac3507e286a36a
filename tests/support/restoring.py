"""Takes a town of one node through a restore, as if its database were the backup."""

import asyncio

from ballot.host import restore


async def restore_town(town, *, pause=False):
    """Returns what the operator is told."""
    [node] = town.cluster.nodes
    await town.settled()
    await asyncio.to_thread(node.stop)
    node.settings.node_settings().state_file.unlink()
    try:
        _, report = await restore._go_on(node.settings, is_rehearsal=True, pause=pause)
    finally:
        await _start(town)
    return "\n".join(report)


async def restart_town(town):
    await asyncio.to_thread(town.cluster.nodes[0].stop)
    await _start(town)


async def _start(town):
    [node] = town.cluster.nodes
    node.start_ledger()
    node.start_http()
    await asyncio.to_thread(town.cluster.wait_ready)
