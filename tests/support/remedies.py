"""Does what an alarm says."""

import re

from tests.support.ledgers import ballot_at
from tests.support.waiting import until


def printed_command(alarm, group):
    """Returns the words of the first `ballot GROUP …` in the alarm, after `ballot`."""
    return re.search(rf"`ballot ({group} [^`]+)`", alarm)[1].split()


async def carry_out(node, alarm, typed=""):
    """Runs the first command that the alarm names for a node, and returns its output."""
    exit_status, output = await ballot_at(node, *printed_command(alarm, "node"), typed=typed)
    assert exit_status == 0, output
    return output


async def last_words(node):
    """Starts a ledger process that will refuse to run, and returns the last line of its log."""
    node.start_ledger()
    await until(lambda: not node.ledger_pid)
    return [line for line in node.log.read_text().splitlines() if not line.startswith("{")][-1]
