"""Who was nominated for each position. Minutes are passed on, so they name only those whom the committee accepted."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ...projections.db.private import PrivateReader
from ...projections.db.rows import Connection
from ...projections.elections import nominations
from ...projections.results.ballot_sources import read_positions
from ...reports.catalogue import Catalogue
from ...reports.document import Cell, TableBlock, TableColumn
from ...voting.nomination_tables import Nomination
from ...voting.nominations import Profile
from ...voting.write_in import normal_form
from ..signin.permissions import known_election


class PositionNominations(NamedTuple):
    """A name that was erased is empty."""

    title: str
    accepted: list[str]
    rejected: int
    withdrawn: int


def _is_minuted(row: Nomination) -> bool:
    """Tells whether it was decided or withdrawn. A proposal that ends before anybody consents is no withdrawal."""
    had_consent = bool(row.saves or row.on_paper)
    return row.state in ("accepted", "rejected") or (row.state == "withdrawn" and had_consent)


async def read_nominations(
    connection: Connection, private: PrivateReader, election: bytes
) -> list[PositionNominations]:
    """Leaves out the positions for which nobody was nominated."""
    rows = [row for row in await nominations.of(connection, election) if _is_minuted(row)]
    if not rows:
        return []
    texts = await nominations.texts(connection, private, rows)
    positions = await read_positions(connection, private, await known_election(connection, election))
    found = []
    for number, position in enumerate(positions):
        if own := [row for row in rows if row.position == number]:
            names = sorted(
                (texts.get(row.profile_at, Profile).name for row in own if row.state == "accepted"), key=normal_form
            )
            states = [row.state for row in own]
            found.append(
                PositionNominations(position.title, names, states.count("rejected"), states.count("withdrawn"))
            )
    return found


def _accepted(words: Catalogue, names: Sequence[str]) -> str:
    """Lists the names, and counts the nominations that were erased: the result may still name these candidates."""
    erased = [words("minutes.nominations.erased", count=count)] if (count := names.count("")) else []
    return ", ".join([*filter(None, names), *erased])


def nomination_table(words: Catalogue, positions: Sequence[PositionNominations]) -> Iterator[TableBlock]:
    columns = [
        TableColumn(words(f"minutes.nominations.{name}"), numeric=name in ("rejected", "withdrawn"))
        for name in ("position", "accepted", "rejected", "withdrawn")
    ]
    rows: list[list[Cell]] = [
        [
            title,
            _accepted(words, accepted),
            words.number(rejected),
            words.number(withdrawn),
        ]
        for title, accepted, rejected, withdrawn in positions
    ]
    if rows:
        yield TableBlock(columns, rows)
