"""Finds the trustees whom a mail must call: to each round of making the key, to the count, and to destroy their key."""

from collections.abc import AsyncIterator, Collection, Mapping
from typing import NamedTuple

from ....mail.letter import Kind
from ....projections.db.rows import Connection, column, fetch
from ....projections.elections.queries import election as read_election
from ....projections.jobs.mail_due import RELEASE, REMIND_TRUSTEES_US, MailRound
from ....projections.results.key_uses import uses_of
from ....voting.key_need import still_needed
from .progress import attempt_of
from .state import turns_of

GRACE_US = 15_000_000
"""A trustee whose page is open takes their turn within this time, and needs no mail."""
LETTERS: Mapping[str, Kind] = {
    "enrol": "trustee",
    "deal": "key_round",
    "confirm": "key_round",
    "shuffle": "count_turn",
    "shares": "count_turn",
}
"""The mail for each stage in which trustees act."""

# A trustee is mailed once for each round number, and the numbers only grow. An odd one is the reminder of the one
# before it. Each attempt to make the key has four, and those of the count come after all attempts.
_SHUFFLE, _SHARES, _DESTROY = 1_000_000, 1_000_002, 1_000_004
# A correction cancels a vote in one entry and names its replacement in the next, so `_DESTROY` takes a second look.
_DELAYS_US = {_SHUFFLE: 0, _DESTROY: 1}

_MAKING_KEYS = "select election from mix_attempts join elections using (election) where status = 'draft'"
_COUNTING = "select election from elections where scheme = 'mixnet' and status = 'published' and meeting is null"
_ENDED = f"""
select election from elections
where status in ('tallied', 'cancelled') and (meeting is null or meeting = election)
  and (scheme = 'mixnet' or election in (select election from mix_attempts))
  and exists (select from invited_trustees as invited
              left join mail on mail.election = invited.election and kind = '{RELEASE}' and voter = invited.user_id
              where invited.election = elections.election and invited.invited_at is not null
                and (round is distinct from {_DESTROY} or state in ('deferred', 'held')))
  and not exists (select from trustees as own join trustees as alike using (number, n)
                  join elections as later on later.election = alike.election
                  where own.number = 1 and own.election = elections.election and later.opened_at > elections.opened_at
                    and later.meeting is null)"""
"""Elections whose trustees have not been told to destroy their key. Of several rounds, the last one tells them."""
_MAILED = f"""
select invited.user_id, invited.name, coalesce(mail.round, 0) as round,
       coalesce(mail.state in ('deferred', 'held') and mail.retry_us <= %(now)b, false) as is_to_retry,
       coalesce(mail.state <> 'claimed' and claims.claimed_us <= %(now)b - {REMIND_TRUSTEES_US}, false) as is_old
from invited_trustees as invited
left join mail on mail.election = invited.election and mail.kind = '{RELEASE}' and mail.voter = invited.user_id
left join mail_claims as claims on claims.claim = mail.claim
where invited.election = %(election)b and invited.invited_at is not null"""


class _Call(NamedTuple):
    """Without `names`, it is for all trustees."""

    election: bytes
    letter: Kind
    round: int
    names: Collection[str] | None = None


class _Mailed(NamedTuple):
    """A trustee, and the last mail to them."""

    user_id: bytes
    name: str
    round: int
    is_to_retry: bool
    is_old: bool

    def due_round(self, call: _Call) -> int | None:
        if self.round < call.round:
            return call.round
        if self.is_to_retry:
            return self.round
        return call.round + 1 if self.round == call.round != _DESTROY and self.is_old else None


class TrusteeCalls:
    def __init__(self) -> None:
        self._since: dict[tuple[bytes, int], int] = {}

    async def due(self, connection: Connection, now_us: int) -> list[tuple[MailRound, list[bytes]]]:
        """The mails to send now, each with its trustees."""
        calls = [call async for call in _calls(connection, now_us)]
        self._since = {key: self._since.get(key, now_us) for key in ((call.election, call.round) for call in calls)}
        found = []
        for call in calls:
            if now_us >= self._since[call.election, call.round] + _DELAYS_US.get(call.round, GRACE_US):
                found += await _mails(connection, call, now_us)
        return found


async def _calls(connection: Connection, now_us: int) -> AsyncIterator[_Call]:
    for scope in await column(connection, _MAKING_KEYS):
        attempt = await attempt_of(connection, scope)
        if attempt is not None and not attempt.is_complete:
            is_dealt, ceremony = all(attempt.deals), attempt.ceremony
            sent = zip(ceremony.names, attempt.confirmations if is_dealt else attempt.deals, strict=True)
            yield _Call(scope, "key_round", 4 * ceremony.attempt + 2 * is_dealt, [name for name, it in sent if not it])
    for election in await column(connection, _COUNTING):
        turns = await turns_of(connection, election)
        ceremony = turns.opened.keys.ceremony
        for kind, number in (("shuffle", _SHUFFLE), ("shares", _SHARES)):
            listed = zip(ceremony.names, turns.authors[1:], strict=True)
            if names := [name for name, row in listed if turns.turn_of(row.author) == kind and not row.lost_at]:
                yield _Call(election, "count_turn", number, names)
    for election in await column(connection, _ENDED):
        if not still_needed("trustee_key", await uses_of(connection, election), now_us):
            yield _Call(election, "key_spent", _DESTROY)


async def _mails(connection: Connection, call: _Call, now_us: int) -> list[tuple[MailRound, list[bytes]]]:
    rounds: dict[int, list[bytes]] = {}
    for trustee in await fetch(connection, _Mailed, _MAILED, {"election": call.election, "now": now_us}):
        if (call.names is None or trustee.name in call.names) and (number := trustee.due_round(call)):
            rounds.setdefault(number, []).append(trustee.user_id)
    row = await read_election(connection, call.election) if rounds else None
    if row is None:
        return []
    return [
        (MailRound(row.election, RELEASE, number, row.eid, row.status, row.draft, row.draft_at, call.letter), users)
        for number, users in rounds.items()
    ]
