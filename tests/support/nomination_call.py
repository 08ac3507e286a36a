"""A log with a draft whose call for nominations is open."""

from ballot.ledger.decision import Refusal
from ballot.voting import nomination_tables as n
from ballot.voting.election.messages import read_private
from ballot.voting.election.nominations import NominationChanged
from tests.world.life import VOTING_US, Life
from tests.world.nominations import DEADLINE_US, Nominating

ADA, BO, CY = MEMBERS = Life().voters


class Called(Nominating):
    """A draft with three members and an open call."""

    def __init__(self, supporters: int = 0, positions: int = 1, opens_us: int = 0) -> None:
        super().__init__(Life(), supporters, positions)
        self.log = self.life.until("draft")
        self.log.record_all([self.call(opens_us)])

    def row(self, nominee: str, position: int = 0) -> n.Nomination | None:
        return self.log.state.get(n.Nomination, self.life.election, position, self.life.listed(nominee))

    @property
    def call_row(self) -> n.NominationCall:
        return self.log.state.get(n.NominationCall, self.life.election)

    def submit(self, command, now_us: int = VOTING_US) -> str:
        """The name of the refusal, or ""."""
        decision = self.log.submit(command, now_us)
        return decision.name if isinstance(decision, Refusal) else ""

    def do(self, who: str, step: str, nominee: str, position: int = 0, now_us: int = VOTING_US, **more) -> str:
        if row := self.row(nominee, position):
            more.setdefault("version", row.at if step == "erase" else row.profile_at)
        return self.submit(self.step(who, step, nominee, position, **more), now_us)

    def fill_now(self, now_us: int = DEADLINE_US) -> str:
        return self.submit(self.fill(self.call_row.changes, self.call_row.written_at), now_us)

    def changes(self) -> list[NominationChanged.Private]:
        entries = [entry for entry in self.log.entries if entry.kind == "NominationChanged"]
        return [read_private(entry, NominationChanged.Private) for entry in entries]
