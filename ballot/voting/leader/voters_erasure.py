"""When the voters of an election may be erased, together with those of its rounds, corrections or meeting's votes."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from .. import tables as t
from ..definitions.moment import to_time
from ..election.book import Denied, Happening, election_of, enforce, happens
from ..election.erasing_voters import VotersErased
from ..further_rounds.next_round import REPEATED, needs_new_candidates
from ..further_rounds.standing import ContestStanding
from ..life_cycle import FINISHED
from ..state import TableRow, View

WAIT_DAYS = 14
"""For this time after a count, members may still contest it, and the committee needs the roll to answer."""
DAY_US = 86_400 * 1_000_000


class Related(NamedTuple):
    """The `elections` that share their voters, the oldest first. `counted_us` is the time of their latest count."""

    elections: Sequence[t.Election] = ()
    counted_us: int = 0

    @property
    def ids(self) -> list[bytes]:
        return [row.election for row in self.elections]

    @property
    def first_counted(self) -> bytes | None:
        """The election whose decision says whether a round is due. After a meeting, none is."""
        return next((row.election for row in self.elections if row.tally_at and not row.meeting), None)

    def get[R: TableRow](self, row: type[R], /, *key: bytes | int | str) -> R | None:
        """With this, a preview can hold the leader's rules against these rows."""
        return next((found for found in self.elections if (found.election,) == key and isinstance(found, row)), None)

    @property
    def contestable_until_us(self) -> int:
        return self.counted_us + WAIT_DAYS * DAY_US if self.counted_us else 0

    @property
    def erasable_from_us(self) -> int:
        return max([self.contestable_until_us, *(row.kept_until_us for row in self.elections)])


def erasures_of(
    view: View, asked: VotersErased, related: Related, standings: Iterable[ContestStanding], now_us: int
) -> list[Happening]:
    """One event for each related election. Raises Denied.

    The `asked` one comes last: if the leader changes before it, the command is decided again.
    """
    meeting = election_of(view, asked.election).meeting
    if meeting not in (b"", asked.election):
        raise Denied("InAMeeting", "erase the members of its meeting: the votes follow")
    enforce(view, asked, now_us)
    others = [VotersErased(election=other, by=asked.by) for other in related.ids if other != asked.election]
    for event in others:
        if election_of(view, event.election).status not in FINISHED:
            raise Denied("RoundRunning", "a further round or a related vote is not over: finish or cancel it first")
        enforce(view, event, now_us)
    if any(map(_is_round_due, standings)):
        raise Denied("RoundDue", "a further round is due, and it needs these voters")
    if now_us < related.contestable_until_us:
        until = to_time(related.contestable_until_us)
        raise Denied("CountTooRecent", f"the voters stay for {WAIT_DAYS} days after a count, until {until}")
    return [happening for event in (*others, asked) for happening in happens(event)]


def _is_round_due(standing: ContestStanding) -> bool:
    """A vacancy or a missed quorum allows another round, but does not call for one."""
    decision = standing.decision
    is_optional = decision.verdict in REPEATED or needs_new_candidates(decision)
    return (standing.can_continue and not is_optional) or any(tie.about == "runoff" for tie in decision.ties)
