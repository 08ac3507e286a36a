"""Hands out the ballots of one question as a file."""

import asyncio
from functools import partial
from typing import Literal

import msgspec

from ...ledger.format.base64url import b64, unb64
from ...projections.db.lease import in_thread
from ...projections.db.rows import Connection
from ...projections.elections import corrections
from ...projections.elections.queries import ElectionRow
from ...projections.results.decisions import inputs_of
from ...projections.results.plain_ballots import answers_of, tally_of
from ...projections.results.published_tally import published_tally
from ...projections.roll import franchises
from ...reports.ballot_files import as_blt, as_csv, fits_blt, lot_can_matter
from ...voting.count_file import CountSource, encode_count_file
from ...voting.counting.conditions import electorates
from ...voting.counting.heads import is_by_heads
from ...voting.definitions.definition import decode_definition
from ...voting.life_cycle import TALLIED
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import shown_election

BallotFormat = Literal["blt", "csv", "json"]


async def ballot_file(services: Services, user: bytes, election: bytes, number: int, form: BallotFormat) -> bytes:
    """Raises Refused(UnknownElection, NotAuthenticated, NotPublished, BadParameter)."""
    async with services.reading() as connection:
        row = (await shown_election(connection, election, user)).election
        if row.status is not TALLIED:
            raise Refused("NotPublished", "the ballots can be downloaded once they are counted")
        definition = decode_definition(row.definition or b"")
        if number >= len(definition.questions):
            raise Refused("BadParameter", f"the questions are numbered from 0 to {len(definition.questions) - 1}")
        if form == "json":
            return await _count_file(connection, user, row, number)
        question = definition.questions[number]
        if form == "blt" and not fits_blt(question):
            raise Refused("BadParameter", "BLT cannot hold points or grades, heaped votes or lists: ask for csv")
        tally = await published_tally(connection, row)
        ballots = (await answers_of(connection, row))[number]
        withdrawn = (await corrections.withdrawn(connection, election)).get(number, frozenset())
    decimals = 0 if is_by_heads(question) else definition.decimals or 0
    has_lot = lot_can_matter(question, msgspec.json.decode(tally)["questions"][number])
    write = as_blt if form == "blt" else as_csv
    return await asyncio.to_thread(write, question, ballots, decimals, withdrawn, number if has_lot else None)


async def _count_file(connection: Connection, user: bytes, row: ElectionRow, number: int) -> bytes:
    """It has the ballots of all elections that are decided together, so the user must be allowed to see each."""
    chain = await inputs_of(connection, row)
    by_election = {election: await _sources(connection, user, unb64(election)) for election in chain.places}
    sources = {
        id(contest): by_election[link.election][link.question]
        for place, links in enumerate(chain.links)
        for contest, link in zip(chain.counts(place), links, strict=True)
    }
    encode = partial(encode_count_file, one_office=chain.one_office, edition=chain.edition)
    place = chain.places[b64(row.election)][number]
    return await in_thread(
        connection, encode, place, chain.contests, chain.steps(), lambda contest: sources[id(contest)]
    )


async def _sources(connection: Connection, user: bytes, election: bytes) -> list[CountSource]:
    """One for each question."""
    row = (await shown_election(connection, election, user)).election
    definition, tally = decode_definition(row.definition or b""), await tally_of(connection, row)
    roll = electorates(await franchises.on_roll(connection, election), definition.decimals or 0)
    members = electorates(definition.meeting.franchises, definition.decimals or 0) if definition.meeting else None
    return [
        CountSource(question, tally.ballots_of(number), roll, members)
        for number, question in enumerate(definition.questions)
    ]
