"""Records the exclusions that an amendment inherits, in the decision that opens it.

Until then they are derived from its motion's. From then on they are its own, so the rules of `election/exclusions.py`
refuse an opening that was prepared before the motion's exclusions changed.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field

from .. import tables as t
from ..election.book import Happening, election_of, happens
from ..election.exclusions import ExclusionChanged, is_excluded
from ..election.meetings import meeting_of
from ..election.messages import Event
from ..life_cycle import DRAFT
from ..state import Place, View


@dataclass(frozen=True, repr=False)
class InheritedExclusions:
    """What this node's tables said about a `vote`, when its `meeting` had `vote_count` votes.

    If it inherits, `sources` has the newest entry about it and about each of its motions. `reasons` are by voter.
    """

    vote: bytes
    meeting: bytes = b""
    vote_count: int = 0
    sources: Mapping[bytes, int] = field(default_factory=dict)
    reasons: Mapping[bytes, str] = field(default_factory=dict)

    def places(self) -> list[Place]:
        places = [t.Meeting.place(self.meeting), *map(t.Election.place, self.sources)] if self.sources else []
        for voter in self.reasons:
            places += [t.Exclusion.place(self.vote, voter), t.Voter.place(self.meeting, voter)]
        return places

    def are_current(self, view: View) -> bool:
        """Tells whether no entry has changed the sources since, or added a vote that could repeat one."""
        if election_of(view, self.vote).meeting != self.meeting:
            return False
        if self.sources and meeting_of(view, self.meeting).votes != self.vote_count:
            return False
        return all(election_of(view, source).at == index for source, index in self.sources.items())

    def happenings(self, view: View, opening: Event) -> list[Happening]:
        """Excludes those whom the vote does not exclude yet, unless its roll is frozen already."""
        happenings = []
        for voter, reason in self.reasons.items():
            if election_of(view, self.vote).status is DRAFT and not is_excluded(view, self.vote, voter):
                event = ExclusionChanged(
                    election=self.vote, meeting=self.meeting, voter=voter, excluded=True, actor=opening.actor
                )
                happenings += happens(event, ExclusionChanged.Private(reason, is_inherited=True))
        return happenings
