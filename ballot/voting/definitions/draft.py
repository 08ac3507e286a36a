"""Drafts: what an organiser has entered about an election so far. The log keeps each version as a document."""

from collections.abc import Sequence
from datetime import datetime
from typing import Annotated, Any, Literal

import msgspec
from msgspec import UNSET
from msgspec.structs import replace

from ..contests.ballot import check_people, derive_ballot, one_office_of
from ..contests.entering import stored_contests, with_ids, without_evident_people
from ..contests.from_questions import Revision, contest_of, unopposed_contests, with_one_office, with_unopposed
from ..contests.model import (
    MAX_SUPPORTERS,
    NO_NOMINATIONS,
    Contests,
    DraftContest,
    Nominations,
    QuestionIds,
    UnopposedRule,
    as_question,
)
from ..contests.names import same_key
from ..contests.renaming import check_details, check_offices
from ..counting.conditions import check_each_matters
from ..counting.traits import traits_of
from ..proxy import MOST_PROXIES
from ..scheme import DEFAULT_SCHEME, SchemeName, is_named_vote, named_scheme, scheme_named
from ..seating.workable import check_effects, check_workable
from ..trustee import MOST_TRUSTEES, threshold
from . import document
from .attachment import Attachment
from .decision_rules import is_newer, rules_version_of
from .definition import CommonDefinition, DefinitionError, Question, Roll, check_definition, check_questions
from .entering import as_defined
from .exact_half import with_exact_half, without_exact_half
from .language import Language
from .looks import check_looks, check_shown
from .moment import from_time, offset_of, to_time, zone_of
from .one_office import OneOffice
from .question import checking
from .unopposed import Unopposed, Vacancy
from .way import SignedWay, Way

MINUTE_US = 60_000_000
LEAST_EPOCH_US = 600_000_000
LEAST_EPOCH_BALLOTS = 20
Time = Annotated[datetime, msgspec.Meta(tz=True)]
Audience = Literal["signed-in", "everyone", "listed"]
Threshold = Annotated[int, msgspec.Meta(ge=0, le=MOST_TRUSTEES)]
ProxyCap = Annotated[int, msgspec.Meta(ge=0, le=MOST_PROXIES)]
# The roll comes only at the opening. With these placeholders a draft passes the same checks as its definition later.
_NO_ROLL = Roll(0, "00" * 32)
_NO_QUESTION = Question("?", "plurality", ["1", "2"], 1)
MOST_DRAFT_BYTES = 1_000_000
"""Every voter loads all of it. It holds two hundred statements of the greatest length, in Ukrainian."""
CLAIMS_S = 7 * 86_400
AS_THEY_ARE = ("title", "language", "claims_s", "k", "audience", "organised_by", "contact", "late_voters")
_LEFT_OUT_IF_EMPTY = ("unopposed", "organiser_key", "proxies", "personal_links", "paper", "one_office", "needs_quorum")
_DERIVED = ("unopposed", "vacancies", "question_ids", "continues", "nominees", "respelled")
BALLOT_FIELDS = ("questions", "one_office", *_DERIVED)
"""These follow from a draft's contests, if it has any."""

_NAMED = """Whether it is a named vote; for a meeting, whether its votes are by default. Unlike `scheme`, it leaves a
meeting its ballot scheme for secret votes, and a secret vote follows that."""


class Epochs(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Ballots are published while the election is open: at most every `interval_us`, at least `ballots` at a time."""

    interval_us: int
    ballots: int


class EpochsBody(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Publishes ballots while the election is open, in batches that are at least `minutes` apart and have at least
    `ballots` ballots.
    """

    minutes: int = LEAST_EPOCH_US // MINUTE_US
    ballots: int = LEAST_EPOCH_BALLOTS


class PlannedCall(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A call for nominations that has no dates yet."""

    unopposed: UnopposedRule
    supporters: Annotated[int, msgspec.Meta(ge=0, le=MAX_SUPPORTERS)] = 0
    instructions: str = ""


class DraftBody(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A new election. Without `opens_at` it opens at once, without `closes_at` it is closed by hand. Mails are in
    `language`.

    `audience` "everyone": whoever has the link can see the election, its ballots and its result without signing in.
    "listed": the same, and it is listed for strangers and on the front page. `description` may
    have line breaks. `organised_by` is a name that people know, `contact` says how to reach it. `late_voters`: voters
    may be added while the election is open, and the log shows each one.

    `time_zone`, such as Europe/Berlin: mails give times in it. By default it is the offset of `closes_at`.

    `claims_s`: for how many seconds after the close unused credentials may be claimed; a week by default. `k`: how many
    trustees are needed to open the ballots; 0 means more than half.

    `way`: how voters sign in. `organiser_key`: the public key of the code file, in hex. With "code" and "both" the
    election opens only with this key and with `closes_at`.

    `proxies`: how many one member may hold; 0 allows none. `scheme`: the ballot scheme; "open" is a
    named vote.

    `personal_links`: the link in each member's mails signs them in, in place of a mailed code.

    `count_waits`: after the close the ballots stay sealed, until an organiser starts the count or `counts_at` has come.
    That time implies `count_waits`.

    `paper`: members may also vote on paper. The committee ticks them off, and enters their ballots after the close.

    `one_office`: whoever wins one question is left out of the later ones. With true, equal names are one person; a list
    has the names of each person who stands more than once. `needs_quorum`: a meeting's quorum binds its votes.

    Give either `questions`, or `contests`, in which rules refer to candidates by id. `call` is for the contests that
    take nominations.
    """

    title: str
    questions: list[Question] = []
    opens_at: Time | None = None
    closes_at: Time | None = None
    language: Language = "en"
    claims_s: int = CLAIMS_S
    k: Threshold = 0
    epochs: EpochsBody | None = None
    audience: Audience = "signed-in"
    description: str = ""
    organised_by: str = ""
    contact: str = ""
    late_voters: bool = False
    time_zone: str | msgspec.UnsetType = msgspec.UNSET
    way: Way = "mail"
    organiser_key: str = ""
    proxies: ProxyCap = 0
    personal_links: bool = False
    paper: bool = False
    count_waits: bool = False
    counts_at: Time | None = None
    scheme: SchemeName = DEFAULT_SCHEME
    one_office: OneOffice = False
    needs_quorum: bool = False
    contests: Contests | msgspec.UnsetType = UNSET
    call: PlannedCall | msgspec.UnsetType = UNSET


class DraftChange(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Changes of a draft. Fields that are left out do not change.

    Give either `contests` or `questions`. `question_ids` says which contests and candidates the `questions` are.
    """

    title: str | msgspec.UnsetType = msgspec.UNSET
    questions: list[Question] | msgspec.UnsetType = msgspec.UNSET
    opens_at: Time | msgspec.UnsetType | None = msgspec.UNSET
    closes_at: Time | msgspec.UnsetType | None = msgspec.UNSET
    language: Language | msgspec.UnsetType = msgspec.UNSET
    claims_s: int | msgspec.UnsetType = msgspec.UNSET
    k: Threshold | msgspec.UnsetType = msgspec.UNSET
    epochs: EpochsBody | msgspec.UnsetType | None = msgspec.UNSET
    audience: Audience | msgspec.UnsetType = msgspec.UNSET
    description: str | msgspec.UnsetType = msgspec.UNSET
    organised_by: str | msgspec.UnsetType = msgspec.UNSET
    contact: str | msgspec.UnsetType = msgspec.UNSET
    late_voters: bool | msgspec.UnsetType = msgspec.UNSET
    time_zone: str | msgspec.UnsetType = msgspec.UNSET
    way: Way | msgspec.UnsetType = msgspec.UNSET
    organiser_key: str | msgspec.UnsetType = msgspec.UNSET
    proxies: ProxyCap | msgspec.UnsetType = msgspec.UNSET
    personal_links: bool | msgspec.UnsetType = msgspec.UNSET
    paper: bool | msgspec.UnsetType = msgspec.UNSET
    count_waits: bool | msgspec.UnsetType = msgspec.UNSET
    counts_at: Time | msgspec.UnsetType | None = msgspec.UNSET
    scheme: SchemeName | msgspec.UnsetType = msgspec.UNSET
    named: Annotated[bool, msgspec.Meta(description=_NAMED)] | msgspec.UnsetType = msgspec.UNSET
    one_office: OneOffice | msgspec.UnsetType = msgspec.UNSET
    needs_quorum: bool | msgspec.UnsetType = msgspec.UNSET
    unopposed: list[Unopposed] | msgspec.UnsetType = msgspec.UNSET
    contests: Contests | msgspec.UnsetType = UNSET
    question_ids: list[QuestionIds] | msgspec.UnsetType = UNSET


class ElectionDraft(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The draft as it is in the log. Times are microseconds since 1970, 0 for none. `k` 0 means more than half.

    If it has `contests`, the log has only those, and the `BALLOT_FIELDS` are derived whenever it is read. The opening
    records these in place of the contests, with the entry that they are `derived_from`.
    """

    title: str
    questions: list[Question]
    opens_us: int
    closes_us: int
    language: Language = "en"
    claims_s: int = CLAIMS_S
    k: int = 0
    epochs: Epochs | msgspec.UnsetType = msgspec.UNSET
    audience: Audience = "signed-in"
    description: str = ""
    organised_by: str = ""
    contact: str = ""
    late_voters: bool = False
    time_zone: str | msgspec.UnsetType = msgspec.UNSET
    way: SignedWay | msgspec.UnsetType = msgspec.UNSET
    organiser_key: str | msgspec.UnsetType = msgspec.UNSET
    first_round: str | msgspec.UnsetType = msgspec.UNSET
    proxies: int | msgspec.UnsetType = msgspec.UNSET
    personal_links: bool | msgspec.UnsetType = msgspec.UNSET
    paper: bool | msgspec.UnsetType = msgspec.UNSET
    scheme: SchemeName | msgspec.UnsetType = msgspec.UNSET
    attachments: list[Attachment] | msgspec.UnsetType = msgspec.UNSET
    counts_us: int | msgspec.UnsetType = msgspec.UNSET  # As in the definition.
    # Of a meeting's vote. True: it keeps its scheme. False: it is secret, in the meeting's scheme for secret votes.
    own_scheme: bool | msgspec.UnsetType = msgspec.UNSET
    private_attachments: list[str] | msgspec.UnsetType = msgspec.UNSET  # By hash: only for the roll and the committee.
    named_votes: bool | msgspec.UnsetType = msgspec.UNSET  # Of a meeting whose `scheme` is only for its secret votes.
    one_office: OneOffice | msgspec.UnsetType = msgspec.UNSET
    needs_quorum: bool | msgspec.UnsetType = msgspec.UNSET
    unopposed: list[Unopposed] | msgspec.UnsetType = msgspec.UNSET
    contests: list[DraftContest] | msgspec.UnsetType = UNSET
    derived_from: int | msgspec.UnsetType = UNSET
    vacancies: list[Vacancy] | msgspec.UnsetType = UNSET
    across_meeting: bool | msgspec.UnsetType = UNSET  # Of a vote: its meeting has `one_office`.
    # Each of these has an item for every question.
    question_ids: list[QuestionIds] | msgspec.UnsetType = UNSET
    continues: list[int | None] | msgspec.UnsetType = UNSET  # The number of a question of `first_round`.
    nominees: list[str] | msgspec.UnsetType = UNSET  # Whom a Yes/No question elects.
    respelled: list[dict[str, str]] | msgspec.UnsetType = UNSET  # The names in `first_round`, by the new ones.

    @property
    def takes_nominations(self) -> bool:
        return any(contest.nominations for contest in self.contests or ())

    @property
    def needs_no_vote(self) -> bool:
        return not self.questions and bool(self.unopposed or self.vacancies)

    @property
    def is_named(self) -> bool:
        """For a meeting: whether its votes are by default."""
        return bool(self.named_votes) or is_named_vote(self.scheme)

    @property
    def secret_scheme(self) -> SchemeName | msgspec.UnsetType:
        return msgspec.UNSET if is_named_vote(self.scheme) else self.scheme

    def needed(self, trustees: int, *, nodes: bool = False) -> int:
        """How many of the trustees open the ballots. If they are nodes, always more than half."""
        return threshold(0 if nodes else self.k, trustees)


ERASED = ElectionDraft("", [], 0, 0)


def draft_of(body: DraftBody) -> ElectionDraft:
    """The draft for a new election."""
    given = {name: getattr(body, name) for name in DraftBody.__struct_fields__ if name != "call"}
    return amended(ElectionDraft(body.title, body.questions, 0, 0), DraftChange(**given))


def body_of(draft: ElectionDraft) -> DraftBody:
    """The request that would make this draft, without its code file."""
    return DraftBody(
        **{name: getattr(draft, name) for name in (*AS_THEY_ARE, "description", "time_zone")},
        opens_at=to_time(draft.opens_us),
        closes_at=to_time(draft.closes_us),
        epochs=shown_epochs(draft),
        way=draft.way or "mail",
        proxies=draft.proxies or 0,
        personal_links=bool(draft.personal_links),
        paper=bool(draft.paper),
        count_waits=draft.counts_us is not UNSET,
        counts_at=to_time(draft.counts_us or 0),
        scheme=draft.scheme or DEFAULT_SCHEME,
        one_office=bool(draft.one_office),
        contests=without_evident_people(contests_of(draft)),
    )


def shown_epochs(draft: ElectionDraft) -> EpochsBody | None:
    """The epochs as the organiser entered them."""
    if draft.epochs is msgspec.UNSET:
        return None
    return EpochsBody(draft.epochs.interval_us // MINUTE_US, draft.epochs.ballots)


def with_contests(
    draft: ElectionDraft, contests: Sequence[DraftContest], nominations: Nominations = NO_NOMINATIONS
) -> ElectionDraft:
    """The draft with these contests, and the ballot that follows from them."""
    ballot = derive_ballot(contests, nominations, draft.language, one_office=bool(draft.one_office))
    return replace(
        draft,
        contests=list(contests),
        questions=ballot.questions,
        one_office=one_office_of(ballot.candidacies) if draft.one_office else UNSET,
        unopposed=ballot.unopposed or UNSET,
        vacancies=ballot.vacancies or UNSET,
        question_ids=ballot.ids,
        continues=ballot.continues if draft.continues or set(ballot.continues) - {None} else UNSET,
        nominees=ballot.nominees if any(ballot.nominees) else UNSET,
        respelled=ballot.respelled if any(ballot.respelled) else UNSET,
    )


def without_contests(draft: ElectionDraft) -> ElectionDraft:
    """The ballot as it is now, which no longer follows anything."""
    return replace(draft, contests=UNSET, question_ids=UNSET, derived_from=UNSET)


def contests_of(draft: ElectionDraft) -> list[DraftContest]:
    """If the draft was given as questions, their ids follow from their order."""
    if draft.contests is not UNSET:
        return draft.contests
    contests = []
    for number, question in enumerate(draft.questions):
        contest = replace(contest_of(question), nominee=draft.nominees[number] if draft.nominees else "")
        if draft.continues:
            earlier = draft.respelled[number] if draft.respelled else {}
            candidates = [replace(own, earlier_name=earlier.get(own.name, own.name)) for own in contest.candidates]
            contest = replace(contest, continues=draft.continues[number], candidates=candidates)
        contests.append(contest)
    contests += unopposed_contests(draft.unopposed or (), draft.vacancies or ())
    return stored_contests(with_one_office(contests, draft.one_office or False, NO_NOMINATIONS), NO_NOMINATIONS)


def with_people_recognised(draft: ElectionDraft) -> ElectionDraft:
    """Questions become contests if "one office each" would take two spellings of a name for two people."""
    if draft.contests is not UNSET or draft.one_office is not True or draft.first_round:
        return draft
    names = {
        name for question in draft.questions if not traits_of(question.method).is_motion for name in question.candidates
    }
    names |= {name for position in draft.unopposed or () for name in position.names}
    return draft if len(set(map(same_key, names))) == len(names) else with_contests(draft, contests_of(draft))


def with_half_rule(draft: ElectionDraft) -> ElectionDraft:
    """The draft as it is shown and opened. See `exact_half`."""
    return draft if draft.first_round else replace(draft, questions=list(map(with_exact_half, draft.questions)))


def without_half_rule(draft: ElectionDraft) -> ElectionDraft:
    """The draft as it is stored, which version 0.5 can read."""
    questions = [replace(question, rules=without_exact_half(question.rules)) for question in draft.questions]
    return draft if draft.first_round else replace(draft, questions=questions)


def changes_contests(change: DraftChange) -> bool:
    return any(part is not UNSET for part in (change.contests, change.questions, change.one_office, change.unopposed))


def _amended_contests(draft: ElectionDraft, change: DraftChange, nominations: Nominations) -> list[DraftContest]:
    if change.contests is not UNSET and (change.questions or change.unopposed):
        raise DefinitionError("give either contests or questions, but not both", field="/contests")
    contests = contests_of(draft)
    if change.contests is not UNSET:
        contests = with_ids(change.contests, nominations.nominees, before=contests)
    if change.contests is UNSET and change.questions is not UNSET:
        if questions := list(map(as_defined, change.questions)):
            check_questions(questions)
        revision = Revision(contests, nominations, draft.language, one_office=bool(draft.one_office))
        revised = revision.apply(questions, change.question_ids or ())
        if not change.question_ids:
            check_details(contests, revised, questions)
            has_one_office = draft.one_office if change.one_office is UNSET else change.one_office
            if has_one_office and not draft.first_round:
                check_offices(contests, revised, nominations, change.one_office or False)
        contests = revised
    if change.contests is UNSET and change.unopposed is not UNSET and change.unopposed != (draft.unopposed or []):
        contests = with_unopposed(contests, change.unopposed, nominations, one_office=bool(draft.one_office))
    has_list = isinstance(change.one_office, list) or (change.contests is UNSET and isinstance(draft.one_office, list))
    is_echo = change.questions == draft.questions and change.one_office == draft.one_office
    if (
        change.one_office
        and not is_echo
        and (change.question_ids or (has_list and change.one_office != draft.one_office))
    ):
        contests = with_one_office(contests, change.one_office, nominations)
    if draft.continues and len(draft.continues) == len(contests) == 1:  # There is nothing else that it could continue.
        contests = [replace(contests[0], continues=draft.continues[0])]
    return stored_contests(contests, nominations)


def amended(draft: ElectionDraft, change: DraftChange, nominations: Nominations = NO_NOMINATIONS) -> ElectionDraft:
    """The draft with these changes. Raises DefinitionError."""
    changed, has_contests = _with_fields(draft, change), not (draft.contests is change.contests is UNSET)
    if changes_contests(change) and (has_contests or draft.continues or draft.nominees or draft.vacancies):
        changed = with_contests(changed, _amended_contests(draft, change, nominations), nominations)
    elif change.questions and draft.one_office is True and changed.one_office is True:
        # Only contests can remember that a respelled name is still the same person.
        converted = with_contests(changed, _amended_contests(draft, change, nominations))
        if has_contests := converted.one_office is not True:
            changed = converted
    elif draft.contests:
        changed = with_contests(changed, draft.contests, nominations)
    changed = changed if has_contests else without_contests(changed)
    if (change.contests or change.questions) and not changed.first_round:
        _check_entered_rules(changed, contests_of(draft) if change.contests else [], as_contests=bool(change.contests))
    return changed


def _check_entered_rules(draft: ElectionDraft, before: Sequence[DraftContest], *, as_contests: bool) -> None:
    """Only when they are entered, so that earlier elections can still be copied and continued.

    Programs for 0.4.0 send `questions`, and may state rules there that are redundant but harmless.
    """
    check = check_effects if as_contests else check_each_matters
    if draft.questions:
        check_questions(draft.questions)
    accepted = {contest.id: (contest.method, contest.rules) for contest in before}
    for number, contest in enumerate(draft.contests or ()):
        if accepted.get(contest.id) == (contest.method, contest.rules):
            continue
        if contest.nominations or any(ids.contest == contest.id for ids in draft.question_ids or ()):
            with checking(f"/contests/{number}", repr(contest.title)):
                check(replace(as_question(contest.rules), method=contest.method))
    for number, question in enumerate(() if draft.contests else draft.questions):
        with checking(f"/questions/{number}", f"question {number + 1}"):
            check(question)
    if not draft.takes_nominations:
        check_workable(draft.questions)


def _with_fields(draft: ElectionDraft, change: DraftChange) -> ElectionDraft:
    changes: dict[str, Any] = {}
    for name in AS_THEY_ARE:
        if (value := getattr(change, name)) is not msgspec.UNSET:
            changes[name] = value
    if change.questions is not msgspec.UNSET:
        questions = map(as_defined, change.questions)
        changes["questions"] = list(questions if draft.first_round else map(with_exact_half, questions))
    if change.description is not msgspec.UNSET:
        # Browsers end a line with two characters.
        changes["description"] = change.description.replace("\r\n", "\n").strip()
    if change.opens_at is not msgspec.UNSET:
        changes["opens_us"] = from_time(change.opens_at)
    if change.closes_at is not msgspec.UNSET:
        changes["closes_us"] = from_time(change.closes_at)
    if change.way is not msgspec.UNSET:
        changes["way"] = msgspec.UNSET if change.way == "mail" else change.way
    if change.scheme is not msgspec.UNSET:
        changes["scheme"] = msgspec.UNSET if change.scheme == DEFAULT_SCHEME else change.scheme
    for name in _LEFT_OUT_IF_EMPTY:
        if (value := getattr(change, name)) is not msgspec.UNSET:
            changes[name] = value or msgspec.UNSET
    if change.epochs is not msgspec.UNSET:
        epochs = change.epochs
        changes["epochs"] = Epochs(epochs.minutes * MINUTE_US, epochs.ballots) if epochs else msgspec.UNSET
    changes["counts_us"] = _counting_time(draft, change)
    changed = msgspec.structs.replace(draft, **changes, time_zone=_time_zone(draft, change))
    if change.named is msgspec.UNSET:
        return changed
    return msgspec.structs.replace(changed, scheme=named_scheme() if change.named else changed.secret_scheme)


def _counting_time(draft: ElectionDraft, change: DraftChange) -> int | msgspec.UnsetType:
    if change.counts_at:
        return from_time(change.counts_at)
    waits = draft.counts_us is not msgspec.UNSET if change.count_waits is msgspec.UNSET else change.count_waits
    if not waits:
        return msgspec.UNSET
    return 0 if change.counts_at is None else draft.counts_us or 0


def amended_vote(draft: ElectionDraft, change: DraftChange, nominations: Nominations = NO_NOMINATIONS) -> ElectionDraft:
    """The same for a meeting's vote. Once it is given a ballot scheme, it keeps that whatever the meeting has."""
    changed = amended(draft, change, nominations)
    if change.scheme is msgspec.UNSET and change.named is msgspec.UNSET:
        return changed
    return msgspec.structs.replace(changed, own_scheme=change.named is not False)


def amended_meeting(draft: ElectionDraft, change: DraftChange) -> ElectionDraft:
    """The same for a meeting's list. If its trustees need a scheme of their own, named votes do not displace that."""
    if change.contests is not UNSET:
        raise DefinitionError("a meeting's contests belong to the votes on its agenda", field="/contests")
    changed = amended(draft, msgspec.structs.replace(change, named=msgspec.UNSET))
    was_named = draft.is_named if change.scheme is msgspec.UNSET else is_named_vote(change.scheme)
    is_named, secret = was_named if change.named is msgspec.UNSET else change.named, changed.secret_scheme
    if is_named and not secret:
        return msgspec.structs.replace(changed, scheme=named_scheme(), named_votes=msgspec.UNSET)
    return msgspec.structs.replace(changed, scheme=secret, named_votes=is_named or msgspec.UNSET)


def _time_zone(draft: ElectionDraft, change: DraftChange) -> str | msgspec.UnsetType:
    """A zone with a name stays until another is named. Otherwise the organiser means the one that she writes times in.

    It is in the draft alone: the definition, which voters' programs read strictly, has no need of it.
    """
    if change.time_zone is not msgspec.UNSET:
        return change.time_zone or msgspec.UNSET
    written = change.closes_at or change.opens_at
    if written and written.utcoffset() and not (draft.time_zone or "")[:1].isalpha():
        return offset_of(written)
    return draft.time_zone


def encode_draft(draft: ElectionDraft, *, unfinished: bool = False, is_entered: bool = True) -> bytes:
    """The draft as a document. Raises DefinitionError if an election could not open like this.

    An `unfinished` one need not have a question yet. Unless it `is_entered`, its questions come from nominations, which
    have said who is who.
    """
    if draft.contests is UNSET:
        encoded = _checked_document(draft, without_contests(draft), unfinished=unfinished)
        if is_entered and (recognised := with_people_recognised(draft).contests):
            check_people(derive_ballot(recognised, one_office=True).candidacies)
        return encoded
    if draft.one_office:
        check_people(derive_ballot(draft.contests, one_office=True).candidacies)
    derived: dict[str, Any] = dict.fromkeys((*_DERIVED, "derived_from"), UNSET) | {"continues": draft.continues}
    stored = replace(draft, **derived, questions=[], one_office=bool(draft.one_office) or UNSET)
    typed = with_contests(draft, draft.contests)
    return _checked_document(typed, stored, unfinished=unfinished or bool(draft.contests))


def encode_ballot(draft: ElectionDraft, source: int) -> bytes:
    """The document with which a draft opens whose contests are in the entry `source`. Raises DefinitionError."""
    return _checked_document(draft, replace(draft, contests=UNSET, derived_from=source), unfinished=True)


def is_derived(data: bytes) -> bool:
    """Whether `encode_ballot` made this document. Within a text, the quotation marks would be escaped."""
    return b'"derived_from":' in data


def _check_continues(continues: Sequence[int | None]) -> None:
    if not continues:
        raise DefinitionError("a further round needs a question: delete its draft instead", field="/questions")
    if None in continues:
        at = continues.index(None)
        detail = f"question {at + 1} is new, but a further round only continues earlier ones: give it a vote of its own"
        raise DefinitionError(detail, cause="round_adds_question", field=f"/questions/{at}", values={"number": at + 1})


def _checked_document(draft: ElectionDraft, stored: ElectionDraft, *, unfinished: bool) -> bytes:
    if draft.first_round and draft.continues is not UNSET:
        _check_continues(draft.continues)
    if draft.first_round and any(traits_of(question.method).has_lists for question in draft.questions):
        detail = "a further round cannot be an election by lists: hold a new election"
        raise DefinitionError(detail, cause="lists_have_no_round", field="/questions")
    whole = msgspec.structs.replace(draft, questions=[_NO_QUESTION]) if unfinished and not draft.questions else draft
    whole = msgspec.structs.replace(whole, way=msgspec.UNSET)  # It is chosen before its key and its closing time.
    common = common_definition(whole, _NO_ROLL, "draft", "00" * 32)
    check_definition(scheme_named(draft.scheme or DEFAULT_SCHEME).example(whole, common))
    check_looks(whole.questions, [])
    try:
        zone_of(draft.time_zone or "UTC")
    except ValueError as error:
        raise DefinitionError(str(error)) from None
    fields = msgspec.to_builtins(stored)
    check_shown(fields)
    try:
        encoded = document.encode(fields)
    except document.DocumentError as error:
        raise DefinitionError(str(error)) from error
    if len(encoded) > MOST_DRAFT_BYTES:
        detail = f"all texts and photos together may have {MOST_DRAFT_BYTES} bytes, and these have {len(encoded)}"
        raise DefinitionError(f"{detail}: shorten the longest, or give links in their place")
    return encoded


def decode_draft(data: bytes) -> ElectionDraft:
    """Reads a draft, without its nominees. No bytes give an empty draft: it was erased with its organiser."""
    draft = msgspec.convert(document.decode(data), ElectionDraft) if data else ERASED
    return draft if draft.contests is UNSET else with_contests(draft, draft.contests)


def common_definition(
    draft: ElectionDraft, roll: Roll, origin: str, genesis: str, decimals: int = 0
) -> CommonDefinition:
    """The part of the definition that every scheme has. Raises DefinitionError if a question is not acceptable."""
    check_questions(draft.questions)
    return CommonDefinition(
        title=draft.title,
        questions=draft.questions,
        opens_us=draft.opens_us,
        closes_us=draft.closes_us,
        roll=roll,
        origin=origin,
        genesis=genesis,
        description=draft.description or msgspec.UNSET,
        organised_by=draft.organised_by or msgspec.UNSET,
        contact=draft.contact or msgspec.UNSET,
        late_voters=draft.late_voters or msgspec.UNSET,
        attested=True,
        decimals=decimals or msgspec.UNSET,
        way=draft.way,
        organiser_key=draft.organiser_key,
        first_round=draft.first_round,
        proxies=draft.proxies,
        attachments=draft.attachments,
        paper=draft.paper,
        counts_us=draft.counts_us,
        one_office=draft.one_office,
        needs_quorum=draft.needs_quorum,
        rules_version=rules_version_of(draft.questions),
        decision_rules=any(map(is_newer, draft.questions)) or msgspec.UNSET,
        unopposed=draft.unopposed,
    )
