"""What the events of this scheme have in common."""

from typing import ClassVar

from ....voting.election.messages import Event


class BlindEvent(Event, frozen=True, kw_only=True):
    kinds: ClassVar[frozenset[str]] = frozenset()
    scheme = "blind"
