"""The blocking client that programs get with `from ballot import Ballot`. Its modules are private.

In: ids, links and names as text. Out: frozen records. The work is done by `client/`, the commands' wallet and the
audit.
"""

from ..client.api import NoAnswer, Refused
from ..client.trust import Untrusted
from .client import Ballot
from .records import Election, ListedElection, Outcome, Recorded, Results, SealedBallot, VerifiedEvent

__all__ = [
    "Ballot",
    "Election",
    "ListedElection",
    "NoAnswer",
    "Outcome",
    "Recorded",
    "Refused",
    "Results",
    "SealedBallot",
    "Untrusted",
    "VerifiedEvent",
]
