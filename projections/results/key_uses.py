"""Finds the elections that depend on a trustee's key or a code file, for `voting/key_need.py`."""

from collections.abc import Sequence

from ...ledger.format.entry import parse
from ...voting.election.book import definition_of
from ...voting.key_need import Purpose, Use
from ...voting.life_cycle import DRAFT, FINISHED
from ...voting.scheme import schemes_with_trustees
from ...voting.tables import Election, ids_in
from ..db.rows import Connection, column, select
from ..elections import queries
from ..elections.rounds import bare_election, family_of, later_rounds
from . import decisions

_HELD_VOTES = f"select election from elections where meeting = %b and status <> '{DRAFT}'"
_MAY_HAVE_KEY = f"""
select election from elections
where organiser = any(%b) and (meeting is null or meeting = election)
  and (status = '{DRAFT}' or position(%b in draft) > 0)"""


async def uses_of(connection: Connection, election: bytes, others: Sequence[bytes] = ()) -> list[Use]:
    """The election itself, then its meeting, rounds and corrections. `others` have the same code file."""
    found: dict[bytes, Use] = {}
    waiting: list[tuple[bytes, Purpose]] = [(election, "count")]
    waiting += [(other, "other_vote") for other in others]
    while waiting:
        name, purpose = waiting.pop(0)
        if name not in found and (row := await bare_election(connection, name)):
            found[name] = await _use(connection, row, purpose)
            relatives = await _relatives(connection, row)
            waiting[:0] = [(other, purpose if purpose == "other_vote" else why) for other, why in relatives]
    return list(found.values())


async def may_share_code_file(connection: Connection, row: queries.ElectionRow, key: str) -> list[bytes]:
    """The elections of its organisers that may have this organiser's key. Drafts are sealed, so all are listed."""
    organisers = [row.organiser, *ids_in(row.organisers or b"")]
    return await column(connection, _MAY_HAVE_KEY, (organisers, key.encode()))


async def _relatives(connection: Connection, row: Election) -> list[tuple[bytes, Purpose]]:
    """A corrected vote has a new key, but often the same title and passphrase, so the old key is kept as long."""
    if row.meeting:
        votes = await column(connection, _HELD_VOTES, (row.meeting,)) if row.meeting == row.election else []
        return [(row.meeting, "meeting"), *((vote, "count") for vote in votes)]
    rounds = [opened.row for opened in await family_of(connection, row.election)]
    rounds += (await later_rounds(connection, row.election)).rounds if row.tally_at else []
    corrections = [name for name in (row.replaced_by, row.replaces) if name]
    relatives: list[tuple[bytes, Purpose]] = [(name, "corrected_vote") for name in corrections]
    return relatives + [(other.election, "further_round") for other in rounds]


async def _use(connection: Connection, row: Election, purpose: Purpose) -> Use:
    if row.annulled_at or not row.tally_at:
        is_unfinished = row.status not in FINISHED and not row.annulled_at
        return Use(purpose="meeting" if row.meeting == row.election else purpose, is_unfinished=is_unfinished)
    whole = await queries.election(connection, row.election)
    assert whole and whole.definition, "it is counted"
    way = definition_of(whole.definition).way
    sharing = [name for name, scheme in schemes_with_trustees().items() if not scheme.enrols_in_each_election]
    standings = (await decisions.decided(connection, row.election)).questions(row.election)
    is_open = any(own.can_continue or own.decision.open_seats for own in standings)
    is_unsettled = is_open and not row.meeting  # A meeting's rounds end with it.
    return Use(
        purpose=purpose,
        is_counted=True,
        is_unsettled=is_unsettled,
        awaits_ruling=any(tie.decidable for own in standings for tie in own.decision.ties),
        decided_us=await _time_of(connection, max(row.tally_at, row.ruled_at)) if is_unsettled else 0,
        shares_key=row.scheme in sharing,
        signs_rulings=bool(way),
        has_names=way == "code",
    )


async def _time_of(connection: Connection, index: int) -> int:
    [(header, public)] = await select(connection, "select header, public from ledger_entry where index = %b", (index,))
    return parse(header, public).time_us
