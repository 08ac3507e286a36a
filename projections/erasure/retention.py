"""Until when the records of a person are kept."""

from ..db.rows import Connection, column

# Whoever was taken off the roll of a draft had no part in the election, unless it is a meeting to which they came or at
# which they were represented. Whoever once had a seat keeps a part: only the log still names them.
_KEPT_UNTIL = """
with ids as (select user_id as person from accounts where tag = %(tag)b
             union select voter from roll_tags where tag = %(tag)b
             union select user_id from trustee_tags where tag = %(tag)b),
     seats as materialized (
         select public from ledger_entry, accounts
         where tag = %(tag)b
           and kind in ('ElectionDrafted', 'CommitteeChanged', 'ElectionHandedOver', 'ElectionPassedOn')
           and index <= (select index from ledger_applied) and position(user_id in public) > 0)
select coalesce(max(kept.kept_until_us), 0)
from elections as kept join elections on kept.election in (elections.election, elections.meeting), ids
where kept.kept_until_us > 0 and (
    exists (select from seats where position(elections.election in public) > 0)
    or exists (select from roll where election = elections.election and voter = person
                                  and (weight is not null or elections.status <> 'draft'))
    or exists (select from attendance where election = elections.election and voter = person)
    or exists (select from invited_trustees where election = elections.election and user_id = person
                                              and invited_at is not null))"""


async def kept_until_us(connection: Connection, tag: bytes) -> int:
    """The latest date of the elections in which the person with this tag has a part, or 0."""
    return int((await column(connection, _KEPT_UNTIL, {"tag": tag}))[0])
