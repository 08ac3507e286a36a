"""Records how a member wants the holder of their proxy to vote."""

import secrets
from collections.abc import Sequence
from typing import Annotated

import msgspec

from ...projections.meetings.directions import AgendaMotion, Directions, read_directions
from ...projections.roll import proxies
from ...voting import commands as c
from ...voting.contest_answers import ECHO_LENGTH, CandidateMark, ContestAnswer, MarkedId, MarkValue
from ...voting.definitions.looks import check_shown
from ...voting.definitions.question import InvalidChoice
from ...voting.directions import MOST_ANSWERS, SUBJECT_LENGTH, Choice, MotionAnswer, shortened
from ...voting.election.corrections import MOST_LETTERS
from ...voting.meetings.contest_lineage import AgendaContest
from ..plumbing.fields import SignedSalt
from ..plumbing.parse import B64, Input, decode, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..views.motions import standing_items
from .proxies import ProxyPlace, Signature, signed_by, signer_for
from .proxy_mail import ProxyMail
from .texts import tidy_text

SALT_BYTES = 32
TEXT_LIMIT = (
    f"At most {MOST_LETTERS} characters, unless the proxy has answers to contests, whose summary it may repeat."
)


class InstructionsBody(Input, frozen=True):
    text: Annotated[str, msgspec.Meta(max_length=ECHO_LENGTH), doc(f"If empty, it withdraws the text. {TEXT_LIMIT}")]
    salt: SignedSalt = None


class _OwnText(Input, frozen=True):
    text: Annotated[str, msgspec.Meta(max_length=MOST_LETTERS)]


class AnswerBody(Input, frozen=True):
    motion: Annotated[B64, doc("The `id` of one of the meeting's motions.")]
    wording: Annotated[B64, doc("That motion's `wording`, which is a hash.")]
    answer: Choice


class MarkBody(Input, frozen=True):
    candidate: MarkedId = ""
    name: Annotated[str, doc("The name that is written in. Beside a `candidate` it is ignored.")] = ""
    value: MarkValue = None


class ContestAnswerBody(Input, frozen=True):
    contest: Annotated[B64, doc("The `id` of one of the meeting's contests.")]
    wording: Annotated[B64, doc("That contest's `wording`, which is a hash.")]
    marks: Annotated[
        list[MarkBody], doc("In the order of preference, if the ballot has one. Without any, she abstains.")
    ]


class DirectionsBody(Input, frozen=True):
    """A motion or a contest without an answer is left to the holder."""

    answers: Annotated[list[AnswerBody], msgspec.Meta(max_length=MOST_ANSWERS)]
    text: Annotated[str, msgspec.Meta(max_length=ECHO_LENGTH), doc(TEXT_LIMIT)] = ""
    salt: SignedSalt = None
    contest_answers: Annotated[
        Annotated[list[ContestAnswerBody], msgspec.Meta(max_length=MOST_ANSWERS)] | None,
        doc(
            "They replace the earlier ones, which stay if this is left out, and also after `PUT …/instructions`. An "
            "empty list withdraws them. Marks that would not make a valid ballot are refused with `BadRequest`."
        ),
    ] = None


async def instruct_holder(
    services: Services, place: ProxyPlace, voter: bytes, body: InstructionsBody, signature: Signature
) -> None:
    """Raises Refused, DefinitionError."""
    text = tidy_text(body.text, "the text")
    salt = _salt(body.salt)
    proxy = await _given_proxy(services, place, voter)
    _check_length(body.text, has_summary=bool(proxy.contests_at))
    signed = signed_by(place, await signer_for(services, place, voter), signature)
    parties = place.row.election, place.by, voter, proxy.holder
    await services.record(c.InstructHolder(secrets.token_bytes(16), *parties, text, salt, *signed))
    await _tell_member(services, place, proxy)


async def direct_proxy(
    services: Services, place: ProxyPlace, voter: bytes, body: DirectionsBody, signature: Signature
) -> None:
    """Raises Refused, DefinitionError."""
    require_meeting(place)
    salt = _salt(body.salt)
    proxy = await _given_proxy(services, place, voter)
    async with services.reading() as connection:
        # A refusal must not tell an organiser what the member had answered.
        forms = {} if place.by else await read_directions(connection, services.private, place.draft, [proxy])
    stored = forms.get(voter, Directions(""))
    form = await checked_form(services, place, body, stored, has_summary=bool(proxy.contests_at))
    signed = signed_by(place, await signer_for(services, place, voter), signature)
    parties = place.row.election, place.by, voter, proxy.holder
    # An empty list needs the newer event only if it withdraws something, or is part of what was signed.
    names_contests = body.contest_answers is not None and bool(proxy.contests_at or signature)
    await services.record(_form_command(parties, form, salt, signed, names_contests=names_contests))
    await _tell_member(services, place, proxy)


async def record_offered_form(
    services: Services, election: bytes, voter: bytes, holder: bytes, form: Directions
) -> None:
    """Records the answers that have waited for this holder's acceptance. Raises Refused."""
    parties = election, b"", voter, holder
    if form.answers or form.contest_answers:
        await services.record(_form_command(parties, form, _salt(None)))
    else:
        await services.record(c.InstructHolder(secrets.token_bytes(16), *parties, form.text, _salt(None)))


def _form_command(
    parties: tuple[bytes, bytes, bytes, bytes],
    form: Directions,
    salt: bytes,
    signed: tuple[bytes, bytes] = (b"", b""),
    *,
    names_contests: bool = False,
) -> c.DirectContests | c.DirectProxy:
    command = secrets.token_bytes(16)
    answers = list(form.answers or ())
    if form.contest_answers or names_contests:
        return c.DirectContests(command, *parties, form.text, answers, list(form.contest_answers), salt, *signed)
    return c.DirectProxy(command, *parties, form.text, answers, salt, *signed)


def require_meeting(place: ProxyPlace) -> None:
    if not place.row.is_meeting:
        raise Refused("UnknownMeeting", "only the proxies of a meeting can be directed: give instructions as a text")


async def checked_form(
    services: Services, place: ProxyPlace, body: DirectionsBody, stored: Directions, *, has_summary: bool
) -> Directions:
    """Checks a form against the agenda, and against the one that it replaces. Raises Refused, DefinitionError."""
    text = tidy_text(body.text, "the text")
    _check_length(body.text, has_summary=has_summary)
    items = await services.ask(standing_items, services, place.row.election)
    answers = _motion_answers(body.answers, items.motions, stored)
    return Directions(text, answers, _contest_answers(body.contest_answers or (), items.contests, stored))


async def _tell_member(services: Services, place: ProxyPlace, proxy: proxies.ProxyRow) -> None:
    """Mails her if the committee has replaced earlier instructions. A first form comes with the mail of its proxy."""
    if place.by and proxy.instructed_at and place.row.is_meeting:
        await ProxyMail(services, place.row, place.draft).instructed(proxy.voter)


def _check_length(text: str, *, has_summary: bool) -> None:
    """Refuses a long text as a malformed body, unless it may repeat a summary."""
    if not has_summary:
        decode(_OwnText, msgspec.json.encode({"text": text}))


def _motion_answers(
    answers: Sequence[AnswerBody], motions: Sequence[AgendaMotion], stored: Directions
) -> list[MotionAnswer]:
    """Refuses an answer to an earlier wording, unless the member only keeps one that she gave to it.

    This only spares her a form that is out of date. What counts is the comparison on the holder's phone.
    """
    subjects = {(kept.motion, kept.wording): kept.subject for kept in stored.answers or ()}
    subjects |= {(motion.id, motion.wording): shortened(motion.question.text, SUBJECT_LENGTH) for motion in motions}
    checked: dict[bytes, MotionAnswer] = {}
    for number, answer in enumerate(answers, 1):
        motion_id = bytes(answer.motion)
        wording = bytes(answer.wording)
        if motion_id in checked:
            raise Refused("BadRequest", f"answer {number} is the second one to its motion")
        if (motion_id, wording) in subjects:
            checked[motion_id] = MotionAnswer(motion_id, wording, answer.answer, subjects[motion_id, wording])
        elif any(motion.id == motion_id for motion in motions):
            raise Refused("WordingChanged", f"the motion of answer {number} was reworded: read it again")
        else:
            raise Refused("UnknownMotion", f"the motion of answer {number} is not on the agenda")
    return list(checked.values())


def _contest_answers(
    answers: Sequence[ContestAnswerBody], contests: Sequence[AgendaContest], stored: Directions
) -> list[ContestAnswer]:
    """Checks each answer against its ballot, unless the member only keeps it as it is stored."""
    kept = {answer.framed(): answer for answer in stored.contest_answers}
    checked: dict[bytes, ContestAnswer] = {}
    for number, body in enumerate(answers, 1):
        marks = [CandidateMark(mark.candidate, mark.name, mark.value) for mark in body.marks]
        answer = ContestAnswer(bytes(body.contest), bytes(body.wording), marks)
        label = f"contest answer {number}"
        if answer.contest in checked:
            raise Refused("BadRequest", f"{label} is the second one to its contest")
        checked[answer.contest] = kept.get(answer.framed()) or _on_ballot(answer, contests, label)
    return list(checked.values())


def _on_ballot(answer: ContestAnswer, contests: Sequence[AgendaContest], label: str) -> ContestAnswer:
    """Adds what the member saw. Raises Refused, DefinitionError."""
    rounds = {contest.wording: contest for contest in contests if contest.id == answer.contest}
    if not rounds:
        raise Refused("UnknownMotion", f"the contest of {label} is not on the agenda")
    if answer.wording not in rounds:
        raise Refused("WordingChanged", f"the ballot of {label} has changed: read it again")
    check_shown([mark.name for mark in answer.marks if not mark.candidate], f"{label}, written name")
    try:
        return rounds[answer.wording].answer(answer.marks)
    except InvalidChoice as error:
        raise Refused("BadRequest", f"{label} is not a valid ballot: {error.reason}") from error


def _salt(given: B64 | None) -> bytes:
    salt = secrets.token_bytes(SALT_BYTES) if given is None else bytes(given)
    if len(salt) != SALT_BYTES:
        raise Refused("BadRequest", f"the salt has {SALT_BYTES} bytes")
    return salt


async def _given_proxy(services: Services, place: ProxyPlace, voter: bytes) -> proxies.ProxyRow:
    for proxy in await services.ask(proxies.in_force, place.row.election, [voter]):
        if proxy.voter == voter:
            return proxy
    raise Refused("UnknownProxy", "the member has given no proxy, or its holder has not accepted it yet")
