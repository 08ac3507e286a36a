"""How the API shows proxies, and offers of them."""

from collections.abc import Sequence
from datetime import datetime
from typing import Annotated, Any, Literal, get_args

import msgspec

from ...projections.db.rows import Connection
from ...projections.meetings.directions import Directions
from ...projections.meetings.named_holder import Naming, chosen_names
from ...projections.roll import proxies
from ...reports.catalogue import catalogue
from ...voting.contest_answers import CandidateMark, ContestAnswer, summary_lines, without_summary
from ...voting.definitions.language import Language
from ...voting.definitions.moment import to_time
from ...voting.directions import Choice, as_instructions
from ...voting.election.corrections import MOST_LETTERS
from ..plumbing.fields import MemberNumber, RollMember
from ..plumbing.parse import B64, doc
from ..services import Services
from .members import MemberView, member_views


class ProxyTerms(msgspec.Struct, frozen=True):
    """What a signature covers."""

    election: B64
    voter: RollMember
    holder: Annotated[B64 | None, doc("Null in an offer.")]
    turn: Annotated[int, doc("How often this member has given or taken back a proxy. It prevents a replay.")]
    signer: Annotated[B64 | None, doc("The key that must sign, if any.")]


class AnswerView(msgspec.Struct, frozen=True):
    motion: Annotated[B64, doc("The `id` of one of the meeting's motions.")]
    wording: Annotated[B64, doc("The hash of the motion as the member saw it.")]
    answer: Choice
    subject: Annotated[str, doc("The beginning of its question.")]


class ContestAnswerView(msgspec.Struct, frozen=True):
    """A member's marks, with what she saw of the ballot."""

    contest: Annotated[B64, doc("The `id` of one of the meeting's contests.")]
    wording: Annotated[B64, doc("The hash of the ballot as the member saw it.")]
    marks: Annotated[list[CandidateMark], doc("In her order. Without any, she abstains.")]
    subject: Annotated[str, doc("The beginning of its question.")]
    method: Annotated[str, doc("How the ballot was to be marked and counted.")]
    grades: Annotated[list[str], doc("The scale of a method with grades, the best first.")]
    max_points: Annotated[int, doc("The top of the scale of a method with points, or else 0.")]
    seats: Annotated[int, doc("How many were to be elected.")]
    round: Annotated[int, doc("The round that she answered, from 1.")]
    candidates: Annotated[list[str], doc("The ids of all who stood.")]


class DirectionsView(msgspec.Struct, frozen=True):
    """A member's form. A motion or a contest without an answer is left to the holder."""

    answers: list[AnswerView]
    own_text: Annotated[str, doc("What she wrote herself.")]
    contest_answers: list[ContestAnswerView]


class NamedHolderView(msgspec.Struct, frozen=True):
    """The member who is asked to hold the proxies of those who cannot come."""

    member: MemberView
    agreed: Annotated[bool, doc("Others see her only once she has.")]
    is_own: Annotated[bool, doc("She is one of this login's members.")]
    has_room: Annotated[bool, doc("She can take another proxy.")]


class ProxyView(msgspec.Struct, frozen=True):
    member: MemberView
    holder: MemberView
    by: Annotated[Literal["organiser", "member"], doc("Who recorded it.")]
    since: datetime | None
    turn: Annotated[int, doc("For the signature that takes it back.")]
    used: Annotated[bool, doc("The holder began to vote with it; in a meeting, in any of its votes.")]
    represented: Annotated[bool, doc("The holder is at the meeting, and the member is not.")]
    instructed: Annotated[bool, doc("Instructions were written.")] = False
    instructions: Annotated[str | None, doc("Only for the member and the holder. They summarise any `directions`.")] = (
        None
    )
    present: Annotated[bool, doc("The member is at the meeting.")] = False
    directed: Annotated[bool, doc("The instructions are a form with answers.")] = False
    directions: Annotated[DirectionsView | None, doc("That form, only for the member and the holder.")] = None
    contests_directed: Annotated[bool, doc("The form has answers to contests.")] = False


class OfferedMember(msgspec.Struct, frozen=True):
    """Neither of the two is shown the other's `id`."""

    id: B64 | None
    number: MemberNumber
    name: str | None
    email: str | None


class OfferView(msgspec.Struct, frozen=True):
    """A proxy that counts once its holder accepts it."""

    id: B64
    member: OfferedMember
    holder: OfferedMember
    directions: Annotated[DirectionsView | None, doc("The member's answers. Only she is shown them.")] = None
    confirmed: Annotated[bool, doc("The proxy is in force already, and only her answers wait for the holder.")] = False


class EndedOfferView(msgspec.Struct, frozen=True):
    """A member's last offer, which can no longer be accepted."""

    voter: RollMember
    holder: OfferedMember
    cause: Literal["declined", "withdrawn", "lapsed"]
    directed: Annotated[bool, doc("It had answers, which no holder will get.")]


class ProxyList(msgspec.Struct, frozen=True):
    election: Annotated[B64, doc("Where the proxies stand: for a vote, its meeting.")]
    most: Annotated[int, doc("How many one member may hold.")]
    proxies: Annotated[list[ProxyView], doc("Those in force, the oldest first.")]
    offers: list[OfferView]
    named_holder: NamedHolderView | None
    ended_offers: Annotated[list[EndedOfferView], doc("Only for the members who made them.")]
    exposed: Annotated[list[B64], doc("The login's own members whose weight and group fewer than five share.")]


class UsedProxy(msgspec.Struct, frozen=True):
    """The holder voted for this member, or began to, in this `election`."""

    election: B64
    member: MemberView
    holder: MemberView


class CommitteeProxyList(ProxyList, frozen=True):
    used: Annotated[list[UsedProxy], doc("In all votes of a meeting, and so also proxies that were taken back later.")]


async def party_views(
    services: Services, connection: Connection, election: bytes, voters: set[bytes]
) -> dict[bytes, MemberView]:
    """Shows members and holders. A named holder for whom the list has no name gets the one that she gave."""
    members = await member_views(services, connection, election, voters)
    nameless = [voter for voter, member in members.items() if not member.name]
    names = await chosen_names(connection, services.private, election, nameless) if nameless else {}
    return members | {voter: msgspec.structs.replace(members[voter], name=name) for voter, name in names.items()}


def proxy_view(proxy: proxies.ProxyRow, member: MemberView, holder: MemberView) -> ProxyView:
    """Shows a proxy without what its member has told the holder."""
    return ProxyView(
        member=member,
        holder=holder,
        by="organiser" if proxy.given_by else "member",
        since=to_time(proxy.given_us),
        turn=proxy.turn,
        used=proxy.used,
        represented=proxy.is_represented,
        instructed=bool(proxy.instructed_at),
        present=proxy.is_present,
        directed=proxy.is_directed,
        contests_directed=bool(proxy.contests_at),
    )


def with_directions(view: ProxyView, directions: Directions | None, language: Language) -> ProxyView:
    """Adds what only the member and the holder may read."""
    if directions is None:
        return view
    text, answers, contest_answers = directions
    if answers is None:
        return msgspec.structs.replace(view, instructions=text or None)
    words = catalogue(language)
    labels = {answer.answer: words(f"answer.{answer.answer.title()}") for answer in answers}
    lines = summary_lines(contest_answers, words("answer.Abstain"))
    form = directions_view(directions)
    summary = "\n".join([*lines, as_instructions(form.own_text, answers, labels, MOST_LETTERS)]).strip()
    return msgspec.structs.replace(view, instructions=summary or None, directions=form)


def directions_view(directions: Directions) -> DirectionsView:
    text, answers, contest_answers = directions
    views = [
        AnswerView(B64(answer.motion), B64(answer.wording), answer.answer, answer.subject) for answer in answers or ()
    ]
    return DirectionsView(views, _own_text(text, contest_answers), list(map(_contest_answer_view, contest_answers)))


def _own_text(text: str, answers: Sequence[ContestAnswer]) -> str:
    """Takes the summary out of a stored text, which may be signed with it. The language may have changed since."""
    for language in get_args(Language) if answers and "→" in text else ():
        text = without_summary(text, summary_lines(answers, catalogue(language)("answer.Abstain")))
    return text


def _contest_answer_view(answer: ContestAnswer) -> ContestAnswerView:
    ids: dict[str, Any] = {"contest": B64(answer.contest), "wording": B64(answer.wording)}
    return ContestAnswerView(**{name: getattr(answer, name) for name in ContestAnswerView.__struct_fields__} | ids)


def named_holder_view(naming: Naming, member: MemberView, cap: int, *, is_own: bool) -> NamedHolderView:
    return NamedHolderView(member, naming.is_agreed, is_own, naming.has_room(cap))
