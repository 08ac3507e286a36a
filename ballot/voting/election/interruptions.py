"""Notes which elections a restore from a backup has cancelled, or made drafts again. `pausing.py` notes its pauses.

The cause is the optional field `restored` of the usual events, so the audits of earlier versions pass such a log. It
decides what pages, mails and minutes say. The only rule that reads it is in `ordering.py`.
"""

from typing import Literal

from ...ledger.format.entry import Entry
from .. import tables as t
from ..state import Put, put
from ..vote_links import repeat_of
from .book import Changes, change
from .closing import ElectionCancelled
from .corrections import OpeningTakenBack

AfterRestore = Literal["cancelled", "repeat", "redrafted", "paused", "resumed"]
"""A restore cancelled the election, cancelled the one that it repeats, took its opening back, or paused it. A paused
election is later `resumed`, or else counts as `cancelled` by the restore.
"""


def cancelled_by_restore(election: bytes, entry: Entry) -> Put:
    return put(t.Interruption, election, entry.index, cancelled=True, repeat=repeat_of(election))


@change
def interrupted(event: ElectionCancelled | OpeningTakenBack, entry: Entry) -> Changes:
    if event.restored and isinstance(event, ElectionCancelled):
        yield cancelled_by_restore(event.election, entry)
    elif event.restored:
        yield put(t.Interruption, event.election, entry.index, cancelled=False)
