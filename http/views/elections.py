"""How the API shows an election."""

import logging
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from typing import Annotated, Any, Literal

import msgspec
from falcon.asgi import Request

from ...ledger.format.base64url import b64, unb64
from ...ledger.format.frame import read_u64, u64
from ...projections.db.rows import Connection
from ...projections.elections import corrections, nominations, queries
from ...projections.elections.contacts import current_contact
from ...projections.elections.corrections import CorrectionRow
from ...projections.elections.held_withdrawals import holds_of
from ...projections.elections.outages import backup_until_us
from ...projections.elections.rounds import later_rounds
from ...projections.elections.statements import LateStatement, late_statements
from ...projections.elections.trustees import TrusteeRow
from ...projections.elections.trustees import of as trustees_of
from ...projections.results import decisions
from ...projections.results.anonymity import sets_of
from ...projections.results.ballot_sources import with_ballot
from ...projections.roll import code_keys, proxies
from ...schemes.blind.projections.boards import bucket_bits, opened_ballots
from ...voting.anonymity import AnonymitySet
from ...voting.candidacies.sources import BallotSources
from ...voting.codes import fingerprint_in
from ...voting.contests.model import DraftContest, QuestionIds
from ...voting.definitions.attachment import Attachment
from ...voting.definitions.document import DocumentError
from ...voting.definitions.exact_half import with_exact_half
from ...voting.definitions.moment import to_time
from ...voting.definitions.question import DefinitionError, Question
from ...voting.definitions.unopposed import Unopposed, Vacancy
from ...voting.drafts.documents import decode_draft
from ...voting.drafts.draft import ElectionDraft
from ...voting.drafts.requests import EpochsBody, shown_epochs
from ...voting.drafts.settings import (
    AllowsPaper,
    BallotScheme,
    ClaimsPeriod,
    Contact,
    CountWaits,
    ExposedVoters,
    Introduction,
    LateVoters,
    MailLanguage,
    NeedsQuorum,
    OneOfficeEach,
    OrganisedBy,
    PersonalLinks,
    SignInWay,
    Visibility,
)
from ...voting.election.book import definition_of
from ...voting.election.committee import Seat
from ...voting.election.count_gate import WaitReason
from ...voting.election.interruptions import AfterRestore
from ...voting.franchise import CROWD
from ...voting.further_rounds.round_changes import RoundChange
from ...voting.life_cycle import OPEN, UNCOUNTED, Status
from ...voting.merging import LARGE_CLASS
from ...voting.scheme import DEFAULT_SCHEME, scheme_named
from ...voting.tables import Orders, ProxyCount
from ...voting.weight import as_number
from ..plumbing.fields import (
    CastCount,
    CodeFileKey,
    DefinitionHash,
    IssuedCount,
    NextCursor,
    PaperCount,
    PublishedCount,
    WayFingerprint,
)
from ..plumbing.parse import B64, doc
from ..services import Services
from ..signin.permissions import for_login, is_visible, known_election, shown_election
from .contests import contests_with_nominees
from .corrections import CorrectionView, correction_views, give_up_from, is_countable
from .electors import ElectorView, elector_views, with_anonymity
from .pause import PauseView, pause_view
from .trustees import KeysEvent, TrusteeView, trustee_view

log = logging.getLogger("ballot.elections")

StatusWord = Literal["draft", "frozen", "scheduled", "open", "closed", "published", "tallied", "cancelled"]
"""The values of `Status`. The enum itself would become a named schema in the API's document."""


class OrdersView(msgspec.Struct, frozen=True):
    """What the next order follows."""

    number: Annotated[int, doc("That of the newest order, or 0.")]
    hash: Annotated[B64, doc("That of the newest order, or zeros.")]


class HeldWithdrawalView(msgspec.Struct, frozen=True):
    """A withdrawal that is not public yet."""

    question: Annotated[int, doc("The number of the candidate's question, from 0.")]
    option: Annotated[int, doc("The candidate's number, from 0.")]
    name: Annotated[str, doc("The candidate's.")]
    salt: Annotated[B64, doc("That of the commitment, which an order signs to take the withdrawal back.")]


class ElectionView(msgspec.Struct, frozen=True):
    """An election as its users see it.

    A list of elections leaves `voters`, `group`, `alike` and the fields from `orders` to `proxies_used` null. If the
    user votes for several members, the fields about the user's ballot are those of a member who has not begun to vote,
    if there is one.
    """

    id: B64
    title: str
    status: StatusWord
    organiser: Annotated[B64, doc("The id of the organiser's account.")]
    questions: list[Question]
    opens_at: Annotated[datetime | None, doc("It follows the `corrections`.")]
    closes_at: Annotated[datetime | None, doc("It follows the `corrections`.")]
    language: MailLanguage
    claims_s: ClaimsPeriod
    claims_until: Annotated[datetime | None, doc("Until then, an unused credential can be claimed. Never if resumed.")]
    eid: DefinitionHash
    definition: Annotated[B64 | None, doc("The exact bytes whose hash is `eid`.")]
    opened_at: Annotated[int | None, doc("The index of the entry that opened it.")]
    closed_at: Annotated[int | None, doc("The index of the entry that closed it.")]
    published_at: Annotated[int | None, doc("The index of the entry from which all ballots are published.")]
    k: Annotated[int, doc("The number of keys needed, as the draft states it.")]
    keys_needed: Annotated[int, doc("How many trustees open the ballots; without any, a majority of the nodes.")]
    trustees: list[TrusteeView]
    count_waits: CountWaits
    counts_at: Annotated[datetime | None, doc("It waits until then; if null, until an organiser starts it.")]
    count_waits_for: Annotated[WaitReason | None, doc("After the close, what still holds the count back.")]
    count_allowed_at: Annotated[int | None, doc("The index of the entry that ended the wait.")]
    keys_missing: Annotated[int, doc("How many keys the count is waiting for.")]
    countable: Annotated[bool, doc("False if trustees have lost so many keys that too few are left.")]
    give_up_from: Annotated[datetime | None, doc("From then on it can be given up, unless enough keys come.")]
    corrections: list[CorrectionView]
    notice: Annotated[str, doc("It is shown on the ballot.")]
    withdrawn: Annotated[list[list[int]], doc("For each question, the numbers of the candidates who have withdrawn.")]
    roll_size: int
    issued: IssuedCount
    on_paper: PaperCount
    awaits_paper: Annotated[bool, doc("It is closed, and the count waits for the paper ballots.")]
    cast: CastCount
    published: PublishedCount
    opened: Annotated[int, doc("How many ballots have been decrypted.")]
    on_roll: Annotated[bool, doc("The user is among its voters.")]
    weight: Annotated[int | float | None, doc("The weight of the user's ballot.")]
    group: Annotated[str | None, doc("That of the user's ballot.")]
    alike: Annotated[int | None, doc("Among how many people the user's vote hides.")]
    credential_issued: Annotated[bool, doc("The user has voted in any way, or begun to.")]
    voters: Annotated[list[ElectorView] | None, doc("The members for whom the user may vote.")]
    way: SignInWay
    organiser_key: CodeFileKey
    fingerprint: WayFingerprint
    disputed: Annotated[bool, doc("A node has disagreed with the published count.")]
    epochs: EpochsBody | None
    audience: Visibility
    description: Introduction
    attachments: list[Attachment]
    private_attachments: Annotated[list[str], doc("The hashes of those that are only for the roll and the committee.")]
    organised_by: OrganisedBy
    contact: Contact
    late_voters: LateVoters
    personal_links: PersonalLinks
    one_office: OneOfficeEach
    needs_quorum: NeedsQuorum
    exposed_voters: ExposedVoters
    procedural: Annotated[bool, doc("It is a motion of a meeting that is decided even without a quorum.")]
    paper: AllowsPaper
    proxies: Annotated[int, doc("How many proxies one member may hold.")]
    time_zone: Annotated[str | None, doc("Mails give times in it.")]
    bucket_bits: Annotated[int, doc("See the board's parameter `prefix`.")]
    seat: Annotated[Seat | None, doc("The user's seat on the committee.")]
    kept_until: Annotated[datetime | None, doc("Nobody in the election is erased before then.")]
    first_round: Annotated[B64 | None, doc("The election whose open seats this one fills.")]
    meeting: Annotated[B64 | None, doc("A vote's meeting. For a meeting's list of members it is `id`.")]
    version: Annotated[int, doc("It counts the draft's changes. An amendment or an opening can name it.")]
    scheme: BallotScheme
    named: Annotated[bool, doc("It is a named vote. For a meeting's list: its votes are by default.")]
    epochs_held_back: Annotated[
        bool,
        doc("It has `epochs` and several weights or groups, so ballots are published only after the close."),
    ] = False
    unopposed: Annotated[list[Unopposed], doc("Who needs no vote. The results say who is elected.")] = []
    vacancies: Annotated[list[Vacancy], doc("The seats for which nobody stood.")] = []
    question_ids: Annotated[list[QuestionIds] | None, doc("If its `questions` follow from contests.")] = None
    continues: Annotated[
        list[int | None], doc("For each question of a further round, its number in `first_round`.")
    ] = []
    respelled: Annotated[list[dict[str, str]], doc("For each of them, the earlier spellings by the new ones.")] = []
    nominees: Annotated[list[str], doc("For each question, whom its Yes/No vote elects, if anybody.")] = []
    contests: Annotated[list[DraftContest] | None, doc("Of a draft, for its committee; not in lists.")] = None
    nominations: Annotated[
        Literal["pending", "done"] | None, doc("For the committee, if it has any. Not in lists.")
    ] = None
    current_contact: Annotated[str, doc("`contact`, or after a hand-over the successor's address. Not in lists.")] = ""
    second_round: Annotated[B64 | None, doc("The newest one. Only the committee sees a draft. Not in lists.")] = None
    second_round_status: StatusWord | None = None
    round_changes: Annotated[
        list[list[RoundChange]],
        doc("Until a further round is counted: how each question differs from the announced one. Not in lists."),
    ] = []
    replaces: Annotated[B64 | None, doc("The cancelled election that this one corrects.")] = None
    replaced_by: Annotated[B64 | None, doc("The corrected election. It may still be a draft.")] = None
    after_restore: Annotated[
        AfterRestore | None,
        doc("A restore cancelled it, cancelled the vote that it repeats, took its opening back, or paused it."),
    ] = None
    backup_until: Annotated[
        datetime | None,
        doc(
            "With `after_restore`, for the committee: when the backup's log ends. After several restores in one pause, "
            "it is the first backup's. Not in lists."
        ),
    ] = None
    pause: Annotated[PauseView | None, doc("If a restore has ever paused it. Not in lists.")] = None
    concluded: Annotated[bool, doc("It needed no vote. Its status is `cancelled`, but its result stands.")] = False
    declared_at: Annotated[datetime | None, doc("When the chair declared a meeting's unopposed item elected.")] = None
    archived: Annotated[bool, doc("It is left out of lists, unless they ask for the archive.")] = False
    statements: Annotated[list[LateStatement], doc("Those added after the opening. Not in lists.")] = []
    held_withdrawals: Annotated[list[HeldWithdrawalView], doc("Only for the committee.")] = []
    waits_for_vote: Annotated[
        B64 | None, doc("In a meeting's `votes`, for the committee: the earlier one that must be counted first.")
    ] = None
    orders: Annotated[OrdersView | None, doc("Null without an `organiser_key`, like the next two.")] = None
    codes_added: Annotated[int | None, doc("Counted from the opening on.")] = None
    codes_replaced: Annotated[int | None, doc("Counted from the opening on.")] = None
    proxies_given: Annotated[int | None, doc("Those in force. Null if the election allows none.")] = None
    proxies_used: Annotated[int | None, doc("Those with which a holder has begun to vote.")] = None
    warnings: Annotated[
        list[str], doc("When a draft was just made or changed: what may not have been meant, in English.")
    ] = []


class ElectionList(msgspec.Struct, frozen=True):
    elections: list[ElectionView]
    next: NextCursor


def _drafted(draft: ElectionDraft) -> dict[str, Any]:
    """The fields of a view that follow from the draft alone."""
    return {
        "title": draft.title,
        "questions": draft.questions,
        "opens_at": to_time(draft.opens_us),
        "closes_at": to_time(draft.closes_us),
        "language": draft.language,
        "claims_s": draft.claims_s,
        "k": draft.k,
        "count_waits": draft.counts_us is not msgspec.UNSET,
        "counts_at": to_time(draft.counts_us or 0),
        "scheme": draft.scheme or DEFAULT_SCHEME,
        "named": draft.is_named,
        "way": draft.way or "mail",
        "organiser_key": draft.organiser_key or None,
        "fingerprint": fingerprint_in(draft).hex() or None,
        "epochs": shown_epochs(draft),
        "description": draft.description,
        "attachments": draft.attachments or [],
        "private_attachments": draft.private_attachments or [],
        "organised_by": draft.organised_by,
        "contact": draft.contact,
        "late_voters": draft.late_voters,
        "personal_links": bool(draft.personal_links),
        "paper": bool(draft.paper),
        "one_office": draft.one_office or False,
        "unopposed": draft.unopposed or [],
        "vacancies": draft.vacancies or [],
        "question_ids": None if draft.question_ids is msgspec.UNSET else draft.question_ids,
        "continues": draft.continues or [],
        "nominees": draft.nominees or [],
        "respelled": draft.respelled or [],
        "needs_quorum": bool(draft.needs_quorum),
        "exposed_voters": draft.exposed_voters or 0,
        "procedural": bool(draft.procedural),
        "proxies": draft.proxies or 0,
        "time_zone": draft.time_zone or None,
        "first_round": B64(bytes.fromhex(draft.first_round)) if draft.first_round else None,
    }


def view(
    seen: queries.UserElection, trustees: Sequence[TrusteeRow], draft: ElectionDraft, corrected: Sequence[CorrectionRow]
) -> ElectionView:
    row, draft = seen.election, seen.election.with_dates(draft)
    keys = KeysEvent.of(row, draft, trustees)
    gone = corrections.candidacies(corrected, "withdrawn")
    return ElectionView(
        **_drafted(draft),
        id=B64(row.election),
        status=row.status.value,
        audience=row.audience,
        organiser=B64(row.organiser),
        claims_until=to_time(row.claims_until_us or 0),
        eid=None if row.eid is None else B64(row.eid),
        definition=None if row.definition is None else B64(row.definition),
        opened_at=row.opened_at,
        closed_at=row.closed_at,
        published_at=row.published_at,
        keys_needed=keys.needed,
        trustees=[trustee_view(trustee, seen.trustee) for trustee in trustees],
        count_waits_for=row.count_waits_for,
        count_allowed_at=row.count_allowed_at,
        keys_missing=keys.missing,
        countable=is_countable(trustees, keys.needed),
        give_up_from=give_up_from(row, draft.claims_s, trustees, keys.needed),
        corrections=correction_views(corrected),
        notice=corrections.in_force(corrected, "notice"),
        withdrawn=[sorted(it.option or 0 for it in gone if it.question == at) for at in range(len(draft.questions))],
        roll_size=row.roll_size,
        issued=row.issued,
        on_paper=row.voted_offline,
        awaits_paper=row.status in UNCOUNTED and row.awaits_paper,
        cast=row.cast_count,
        published=row.published,
        opened=opened_ballots(row),
        on_roll=seen.on_roll,
        weight=seen.weight and as_number(seen.weight),
        credential_issued=seen.credential_issued,
        voters=None,
        group=None,
        alike=None,
        disputed=row.disputed,
        bucket_bits=bucket_bits(row.published),
        seat=seen.seat,
        meeting=B64(row.meeting) if row.meeting else None,
        kept_until=to_time(row.kept_until_us),
        version=row.draft_changes,
        concluded=row.concluded,
        after_restore=row.after_restore,
        declared_at=to_time(row.declared_us),
        archived=row.archived,
        replaces=B64(row.replaces) if row.replaces else None,
        replaced_by=B64(row.replaced_by) if row.replaced_by else None,
        epochs_held_back=bool(draft.epochs and row.definition and definition_of(row.definition).holds_epochs_back()),
    )


def in_brief(election: ElectionView) -> ElectionView:
    """Leaves out the long texts and the photos, which no list shows."""
    questions = [msgspec.structs.replace(question, about=[], full_text="") for question in election.questions]
    return msgspec.structs.replace(election, questions=questions, definition=None, description="")


def readable(
    page: Iterable[queries.UserElection],
    trustees: Mapping[bytes, Sequence[TrusteeRow]],
    documents: Mapping[bytes, tuple[bytes, bytes]],
    corrected: Mapping[bytes, Sequence[CorrectionRow]],
) -> Iterator[ElectionView]:
    """The elections that this version can read. Others are logged and left out."""
    for seen in page:
        name = seen.election.election
        try:
            yield view(seen, trustees[name], decode_draft(documents[name][0]), corrected[name])
        except DocumentError, msgspec.ValidationError:
            log.exception("an election cannot be shown", extra={"election": seen.election.election.hex()})


def _has_derived_ballot(draft: ElectionView) -> bool:
    gains_rule = any(with_exact_half(question) != question for question in draft.questions)
    return draft.question_ids is not None or bool(draft.unopposed or draft.nominees) or gains_rule


def _sees_holds(seen: queries.UserElection) -> bool:
    return bool(seen.seat and seen.election.held_withdrawals)


async def _hold_views(connection: Connection, services: Services, election: bytes) -> list[HeldWithdrawalView]:
    holds = await holds_of(connection, services.private, election)
    return [HeldWithdrawalView(hold.question, hold.option, hold.name, B64(hold.salt)) for hold in holds]


async def views_of(
    services: Services, connection: Connection, page: Sequence[queries.UserElection]
) -> list[ElectionView]:
    names = [seen.election.election for seen in page]
    documents = await services.documents(connection, [seen.election for seen in page])
    trustees, corrected = await trustees_of(connection, names), await corrections.of(connection, names)
    views = {bytes(shown.id): shown for shown in readable(page, trustees, documents, corrected)}
    known: dict[bytes, BallotSources] = {}
    for name, seen in zip(names, page, strict=True):
        if (shown := views.get(name)) and not shown.eid and _has_derived_ballot(shown):
            draft = await with_ballot(
                connection, services.private, seen.election, decode_draft(documents[name][0]), known
            )
            views[name] = view(seen, trustees[name], draft, corrected[name])
        elif shown and _sees_holds(seen):
            views[name] = msgspec.structs.replace(shown, held_withdrawals=await _hold_views(connection, services, name))
    return list(views.values())


async def _as_user_sees_it(
    connection: Connection, services: Services, election: bytes, user: bytes
) -> tuple[queries.UserElection, ElectionDraft, list[ElectorView]]:
    seen = await shown_election(connection, election, user)
    draft = await services.draft(connection, seen.election)
    if not seen.on_roll:
        return seen, draft, []
    with_ballots = scheme_named(draft.scheme or DEFAULT_SCHEME).has_ballot_tests
    return seen, draft, await elector_views(connection, services.private, election, user, with_ballots=with_ballots)


async def _same_for_all(
    connection: Connection, election: bytes, has_orders: bool, has_proxies: bool
) -> tuple[Sequence[TrusteeRow], Sequence[CorrectionRow], Orders | None, ProxyCount | None]:
    return (
        (await trustees_of(connection, [election]))[election],
        (await corrections.of(connection, [election]))[election],
        await code_keys.orders(connection, election) if has_orders else None,
        await proxies.count(connection, election) if has_proxies else None,
    )


def _may_hide_among_few(
    row: queries.ElectionRow, in_class: int, corrected: Sequence[CorrectionRow], counted: ProxyCount | None
) -> bool:
    """Whether a voter's class may be divided so far that its size misleads. To find out takes the whole roll."""
    before_withdrawal = row.issued if any(correction.kind == "withdrawn" for correction in corrected) else 0
    apart = row.voted_offline + before_withdrawal + (counted.given + counted.used if counted else 0)
    may_be_few_people = CROWD <= in_class < 4 * CROWD  # Each of them may have several ballots.
    return row.status is OPEN and (may_be_few_people or (apart > 0 and in_class - apart < LARGE_CLASS))


async def _forecast(connection: Connection, services: Services, election: bytes) -> list[AnonymitySet]:
    row = await known_election(connection, election)
    draft = await services.draft(connection, row)
    return await sets_of(connection, row, draft, with_earlier=False, private=services.private)


async def _with_successors(services: Services, shown: ElectionView, row: queries.ElectionRow) -> ElectionView:
    """Adds what came after the election was signed: another contact, and a second round."""
    contact = shown.contact
    if any(correction.kind in ("handed_over", "passed_on") for correction in shown.corrections):
        contact = await services.ask(current_contact, services.private, row, contact)
    shown = msgspec.structs.replace(shown, current_contact=contact)
    if row.status is not Status.TALLIED:
        return shown
    rounds = (await services.ask(later_rounds, row.election)).rounds
    rounds.sort(key=lambda later: later.opened_at or later.drafted_at)
    if later := next((later for later in reversed(rounds) if later.eid or shown.seat), None):
        return msgspec.structs.replace(shown, second_round=B64(later.election), second_round_status=later.status.value)
    return shown


async def _round_changes(
    services: Services, seen: queries.UserElection, draft: ElectionDraft
) -> list[list[RoundChange]]:
    row = seen.election
    if row.status is Status.DRAFT and seen.seat:
        return await services.ask(decisions.drafted_changes, row.election, draft)
    return await services.shared.ask(decisions.running_changes, row.election)


async def election_view(services: Services, election: bytes, user: bytes) -> ElectionView:
    """A whole hall asks for it in the same moment. Raises Refused(UnknownElection)."""
    seen, draft, voters = await services.peek(_as_user_sees_it, services, election, user)
    wanted = election, bool(draft.organiser_key), bool(draft.proxies)
    trustees, corrected, ordered, counted = await services.shared.ask(_same_for_all, *wanted)
    if voters and _may_hide_among_few(seen.election, min(one.alike for one in voters), corrected, counted):
        voters = with_anonymity(voters, await services.shared.ask(_forecast, services, election))
    own = min(voters, key=lambda one: (one.credential_issued, one.id), default=None)
    shown = await _with_successors(services, view(seen, trustees, draft, corrected), seen.election)
    group, alike = (own.group, own.alike) if own else (None, None)
    shown = msgspec.structs.replace(shown, voters=voters, group=group, alike=alike)
    if draft.first_round:
        shown = msgspec.structs.replace(shown, round_changes=await _round_changes(services, seen, draft))
    if draft.first_round and not seen.election.eid:  # The tables learn of its family only when it opens.
        first_round = await services.ask(known_election, bytes.fromhex(draft.first_round))
        shown = msgspec.structs.replace(shown, audience=first_round.audience)
    if seen.seat and (call := await services.ask(nominations.call, election)):
        has_no_position = seen.election.eid or not (draft.contests is msgspec.UNSET or draft.takes_nominations)
        state: Literal["pending", "done"] = "done" if call.is_on_ballot or has_no_position else "pending"
        shown = shown if call.is_erased else msgspec.structs.replace(shown, nominations=state)
        if shown.nominations == "pending":  # Version 0.4 stored a copy, which may be stale.
            shown = msgspec.structs.replace(shown, unopposed=[])
    if seen.seat and seen.election.status is Status.DRAFT and not seen.election.is_meeting:
        with suppress(DefinitionError):  # Version 0.4 could store a ballot that fits no nominations.
            shown = msgspec.structs.replace(shown, contests=await contests_with_nominees(services, seen.election))
    if seen.seat and shown.after_restore:
        shown = msgspec.structs.replace(shown, backup_until=to_time(await services.ask(backup_until_us, election)))
    if seen.election.pause:
        shown = msgspec.structs.replace(shown, pause=await services.ask(pause_view, seen.election, shown.keys_needed))
    if any(correction.kind == "statement" for correction in corrected):
        shown = msgspec.structs.replace(shown, statements=await services.ask(late_statements, corrected))
    if _sees_holds(seen):
        shown = msgspec.structs.replace(shown, held_withdrawals=await services.ask(_hold_views, services, election))
    if counted:
        shown = msgspec.structs.replace(shown, proxies_given=counted.given, proxies_used=counted.used)
    if ordered is None:
        return shown
    added, replaced = ordered.codes_added, ordered.codes_replaced
    newest = OrdersView(ordered.number, B64(ordered.digest))
    return msgspec.structs.replace(shown, orders=newest, codes_added=added, codes_replaced=replaced)


async def readable_among(
    services: Services, req: Request, page: Iterable[queries.UserElection]
) -> list[queries.UserElection]:
    """Keeps those that the login may read. A roll is not enough: it may be a deleted draft's, or a former member's."""
    visible = filter(is_visible, page)
    return [seen for seen in visible if seen.seat or await services.access.reads(req, seen.election.election)]


ElectionRole = Literal["organiser", "voter", "trustee"]


async def election_list(
    services: Services,
    req: Request,
    user: bytes,
    status: StatusWord | None,
    role: ElectionRole | None,
    limit: int,
    cursor: str | None,
    *,
    archived: bool = False,
) -> ElectionList:
    """One page of the elections that the user may see, newest first."""
    if req.context.bearer and not req.context.bearer.has_account:
        role = "voter"
    before = min(read_u64(unb64(cursor)), sys.maxsize) if cursor else sys.maxsize
    page = await services.peek(
        queries.list_seen, user, status=status, role=role, before=before, limit=limit + 1, archived=archived
    )
    permitted = await readable_among(services, req, [for_login(seen, user) for seen in page[:limit]])
    async with services.reading() as connection:
        shown = await views_of(services, connection, [seen for seen in permitted if seen.seat or role != "organiser"])
    following = b64(u64(page[limit - 1].election.drafted_at)) if len(page) > limit else None
    return ElectionList(shown, following)
