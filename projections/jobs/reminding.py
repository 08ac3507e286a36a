"""The leader orders the reminders that organisers planned."""

import secrets
from collections.abc import Sequence
from typing import Any, LiteralString

from ...voting.commands import SendPlannedReminder
from ...voting.election.mail import REMIND_EVERY_US
from ..db.rows import Connection
from ..elections.interruptions import is_paused
from .duty import DueElection, Duty

# A time that passed before the opening or the invitations is left out. One that comes too soon after another reminder
# waits for the hour to end.
_DUE = f"""
select elections.*, (select max(index) from ledger_applied) as applied
from reminder_plans as plans join elections using (election)
left join mail_orders as reminded on reminded.election = plans.election and reminded.kind = 'reminder'
left join mail_orders as invited on invited.election = plans.election and invited.kind = 'invitation'
where status = 'open' and not {is_paused("elections")} and coalesce(reminded.ordered_us, 0) <= %b
  and coalesce(reminded.round, 0) = coalesce(reminded.claimed_round, 0)
  and exists (select from unnest(string_to_array(times_us, ' ')::bigint[]) as time_us
              where time_us > greatest(opens_us, reminded.ordered_us, invited.ordered_us) and time_us <= %b)"""


class Reminding(Duty[DueElection]):
    name = "reminding"
    row = DueElection

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        now_us = self._node.clock.now_us()
        return _DUE, (now_us - REMIND_EVERY_US, now_us)

    async def work(self, connection: Connection, election: DueElection) -> None:
        if self.leads(election):
            await self.record(SendPlannedReminder(secrets.token_bytes(16), election.election))
