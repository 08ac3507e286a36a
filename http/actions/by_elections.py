"""Adds a by-election to a meeting's agenda."""

from typing import Annotated

import msgspec
from falcon.asgi import Request

from ...ledger.format.base64url import b64
from ...projections.elections import queries
from ...projections.results.open_business import open_business_of
from ...voting.drafts.draft import ElectionDraft
from ...voting.drafts.questions.as_contests import contests_of
from ...voting.vote_links import by_election_id
from ..plumbing.parse import B64, Input, doc
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import known_election, meeting_row, own_meeting
from .meetings import add_to_agenda


class VacancyLink(Input, frozen=True):
    """One of the `vacancies` in the open business."""

    vote: Annotated[B64, doc("The id of the vote that left the seats open.")]
    question: Annotated[int, msgspec.Meta(ge=0, lt=2**32), doc("As the vacancy has it.")] = 0


async def add_by_election(
    services: Services, req: Request, user: bytes, meeting: bytes, words: ElectionDraft, vacancy: VacancyLink
) -> bytes:
    """Drafts a vote that is linked to the vacancy, and returns its id. Raises Refused, DefinitionError."""
    await services.ask(own_meeting, meeting, user)
    if len(contests_of(words)) > 1:
        raise Refused("BadAgenda", "a by-election is for one office", cause="one_office_only")
    vote = by_election_id(derive_id(req, user), bytes(vacancy.vote), vacancy.question)
    if not await services.ask(queries.election, vote):
        await _require_vacant(services, meeting, vacancy)
    return await add_to_agenda(services, req, user, meeting, words, vote)


async def _require_vacant(services: Services, meeting: bytes, link: VacancyLink) -> None:
    """Catches a mistake or a stale tab. The link only affects how seats are reported, and never who holds them."""
    business = await services.ask(open_business_of, services.private, await services.ask(meeting_row, meeting))
    if not any((vacancy.vote, vacancy.question) == (b64(link.vote), link.question) for vacancy in business.vacancies):
        raise Refused("BadAgenda", "no seat is vacant there, or it has a by-election already", cause="not_vacant")
    item = await services.ask(known_election, bytes(link.vote))
    if not (item.eid or item.ruled_at):
        raise Refused("BadAgenda", "that item can still be amended: add the candidates to it")
