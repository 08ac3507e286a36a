"""Everything from which ballots are derived: a call, the drafts whose contests it announces, and its nominations."""

import dataclasses
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from typing import NamedTuple

from msgspec import UNSET
from msgspec.structs import replace

from ...ledger.format.base64url import b64
from .. import nomination_tables as n
from ..contests.ballot import DerivedBallot, derive_ballot, stated_person
from ..contests.entering import stored_contests
from ..contests.model import (
    NO_NOMINATIONS,
    DraftContest,
    EarlierRules,
    Nominations,
    Nominee,
    NomineeEdit,
    with_seats,
    with_terms,
)
from ..counting.seat_rules import candidates_of, is_about_things
from ..definitions.one_office import among
from ..definitions.question import DefinitionError
from ..drafts.draft import ElectionDraft, with_contests, without_contests
from ..drafts.questions.as_contests import contests_of
from ..drafts.questions.from_questions import Revision, with_one_office, with_unopposed
from ..life_cycle import CANCELLED, DRAFT, FROZEN, Status
from ..nominations import CallText, ContestLink, OpenPosition
from ..seating.decision_types import Ruling
from ..seating.unopposed import UnopposedResult, decide_unopposed
from ..vote_links import Lineage


class StoredDraft(NamedTuple):
    """`source`: the entry that has its contests. `printed`: the names on its opened ballot, by their ids.

    `fixed`: the ballot, once it was opened or settled without a vote. `rulings`: those in force on its unopposed
    positions, by their numbers. `other_rounds`: if there are such rulings, the opened ballots that share its
    "one office each".
    """

    draft: ElectionDraft
    version: int = 0
    status: Status = DRAFT
    source: int = 0
    printed: Mapping[str, str] = {}
    fixed: ElectionDraft | None = None
    rulings: Mapping[int, Ruling] = {}
    ruled_at: int = 0
    is_annulled: bool = False
    other_rounds: Sequence[ElectionDraft] = ()

    @property
    def is_waiting(self) -> bool:
        return self.status in (DRAFT, FROZEN) and not self.ruled_at

    @property
    def is_dropped(self) -> bool:
        return self.status is CANCELLED and not (self.fixed and self.fixed.needs_no_vote)

    @property
    def can_elect(self) -> bool:
        return not (self.is_dropped or self.is_annulled)


def on_ballot(draft: ElectionDraft) -> list[str]:
    offices = [question for question in draft.questions if not is_about_things(question)]
    names = [name for question in offices for name in candidates_of(question).values()]
    return [*names, *filter(None, draft.nominees or ())]


def _typed_like_nominees(draft: ElectionDraft) -> set[str]:
    contests = [contest for contest in draft.contests or () if contest.if_unopposed]
    return {candidacy.candidate.name for candidacy in derive_ballot(contests).candidacies}


def with_position(contest: DraftContest, position: OpenPosition) -> DraftContest:
    """A contest that has a wording of its own keeps it."""
    text = contest.text if contest.terms.title else position.title
    terms = replace(contest.terms, title="" if text == position.title else position.title, details=position.details)
    return with_seats(replace(contest, text=text, nominations=terms, unopposed=False), position.seats)


@dataclasses.dataclass(frozen=True, repr=False)
class BallotSources:
    """`host` is the election or meeting that has the call. A meeting's contests are in the `drafts` of its votes.

    `has_earlier_rules`: the ballot was confirmed, or the meeting began, under version 0.5 or before. Its rules then say
    who is unopposed.
    """

    host: bytes
    call: n.NominationCall | None
    text: CallText
    drafts: Mapping[bytes, StoredDraft]
    nominees: Sequence[tuple[n.Nomination, Nominee]]
    now_us: int
    has_earlier_rules: bool = False
    # Checking one vote derives all the others, and each of those looks at all again.
    _derived: dict[bytes, ElectionDraft] = dataclasses.field(default_factory=dict, init=False, compare=False)

    @property
    def links(self) -> list[ContestLink]:
        """The contest of each position."""
        earlier = [ContestLink(self.host, f"n{number}") for number in range(len(self.text.positions))]
        return self.text.contests or earlier

    @cached_property
    def lineage(self) -> Lineage:
        return Lineage(self.drafts)

    def with_drafts(self, drafts: Mapping[bytes, ElectionDraft]) -> BallotSources:
        changed = {election: self.drafts[election]._replace(draft=draft) for election, draft in drafts.items()}
        return dataclasses.replace(self, drafts={**self.drafts, **changed})

    def has_copy(self, election: bytes) -> bool:
        """Whether the draft is as version 0.4 left it, which copied the nominees into its questions."""
        return bool(self.text.positions) and self.drafts[election].draft.contests is UNSET

    def positions(self) -> list[OpenPosition]:
        if self.has_copy(self.host):
            return [replace(own, id=link.contest) for own, link in zip(self.text.positions, self.links, strict=True)]
        return [self.position(link) for link in self.links]

    def position(self, link: ContestLink) -> OpenPosition:
        contest, vote = (
            self.contest(link) or DraftContest(""),
            UNSET if link.election == self.host else b64(link.election),
        )
        return OpenPosition(contest.title, contest.seats, contest.terms.details, link.contest, vote)

    def contest(self, link: ContestLink) -> DraftContest | None:
        contests = self.contests(link.election) if link.election in self.drafts else []
        return next((contest for contest in contests if contest.id == link.contest and contest.nominations), None)

    def nominated(self) -> list[ContestLink]:
        """All contests that take nominations and have not been voted on, whether or not the call announces them."""
        waiting = [(election, stored.draft) for election, stored in self.drafts.items() if stored.is_waiting]
        return [ContestLink(key, own.id) for key, draft in waiting for own in draft.contests or () if own.nominations]

    def nominations(self, election: bytes) -> Nominations:
        earlier_rules = EarlierRules(self._elsewhere_in_0_5(election)) if self.follows_0_5(election) else None
        elsewhere, people = self._elsewhere(election), self.people()
        if self.call is None:
            return NO_NOMINATIONS._replace(elsewhere=elsewhere, people=people, earlier_rules=earlier_rules)
        names, nominees = self._names_in_meeting(), {}
        for number, link in enumerate(self.links):
            if link.election == election:
                own = (nominee for row, nominee in self.nominees if row.position == number)
                nominees[link.contest] = [it._replace(name=names.get(it.person, it.name)) for it in own]
        is_closed = self.call.is_on_ballot or 0 < self.call.closes_us <= self.now_us
        is_confirmed = self.call.is_on_ballot
        return Nominations(nominees, self.text.unopposed, is_closed, is_confirmed, elsewhere, people, earlier_rules)

    def follows_0_5(self, election: bytes) -> bool:
        """Whether that version's rules say who is unopposed in this vote. It made no repeat from contests."""
        return self.has_earlier_rules and election not in self.lineage.repeats

    def people(self) -> dict[str, str]:
        """In a meeting with one office each, the id of each name whose bearer a nomination or the organiser states."""
        if not self.has_one_office_across_votes:
            return {}
        contests = [own for stored in self.drafts.values() if stored.can_elect for own in stored.draft.contests or ()]
        listed = {it.name: person for own in contests for it in own.candidates if (person := stated_person(it))}
        return listed | {name: person for person, name in self._names_in_meeting().items()}

    def other_offices(self, election: bytes) -> list[bytes]:
        """The votes with which this one shares the rule "one office each". A further round follows its first one."""
        if not self.has_one_office_across_votes or self.drafts[election].draft.first_round:
            return []
        first_rounds = [
            vote for vote, stored in self.drafts.items() if stored.can_elect and not stored.draft.first_round
        ]
        return [vote for vote in first_rounds if vote not in (election, self.host)]

    def _elsewhere(self, election: bytes) -> frozenset[str]:
        """The names in the meeting's other votes: nominated, on an opened ballot, or entered as unopposed earlier.

        A draft without contests cannot put its unopposed to a vote, so it counts as earlier wherever it stands.
        """
        if not self.has_one_office_across_votes:
            return frozenset()
        spelled, links, order = self._names_in_meeting(), self.links, list(self.drafts)
        votes = self.other_offices(election)
        repeats = self.lineage.repeats
        others = [own for row, own in self.nominees if own.is_accepted and links[row.position].election in votes]
        names = {spelled.get(nominee.person, nominee.name) for nominee in others}
        for place, (vote, stored) in enumerate(self.drafts.items()):
            is_earlier = stored.fixed or stored.draft.contests is UNSET or place < order.index(election)
            if vote != election and stored.can_elect and is_earlier:
                names |= {name for won in (stored.fixed or stored.draft).unopposed or () for name in won.names}
            if vote != election and stored.is_waiting:
                names |= _typed_like_nominees(stored.draft)
                # Whoever still stands in a repeat counts too, even if that has only questions, as in version 0.5.
                if vote in repeats and (repeated := self.drafts[repeats[vote]].fixed):
                    names |= set(on_ballot(stored.draft)) & set(on_ballot(repeated))
            if stored.fixed and stored.can_elect:  # Its own too: whoever was voted on never becomes unopposed.
                names |= set(on_ballot(stored.fixed))
        return frozenset(names)

    def _elsewhere_in_0_5(self, election: bytes) -> frozenset[str]:
        """That version also counted annulled votes and the nominees of cancelled ones. This must not change."""
        if not self.has_one_office_across_votes:
            return frozenset()
        spelled, links, order = self._names_in_meeting(), self.links, list(self.drafts)
        others = [own for row, own in self.nominees if own.is_accepted and links[row.position].election != election]
        names = {spelled.get(nominee.person, nominee.name) for nominee in others}
        for place, (vote, stored) in enumerate(self.drafts.items()):
            if vote != election and not stored.is_dropped and (stored.fixed or place < order.index(election)):
                names |= {name for won in (stored.fixed or stored.draft).unopposed or () for name in won.names}
            if stored.fixed and not stored.is_dropped:
                names |= set(on_ballot(stored.fixed))
        return frozenset(names)

    def unopposed(self, election: bytes, change: Ruling | int = 0) -> list[UnopposedResult]:
        """The positions that need no vote: with this further ruling, or without the one that has this number."""
        draft = self.current(election)
        rulings = [ruling for number, ruling in self.drafts[election].rulings.items() if number != change]
        rulings += [change] if isinstance(change, Ruling) else []
        return decide_unopposed(
            b64(election), len(draft.questions), draft.unopposed or (), rulings, draft.vacancies or ()
        )

    @property
    def has_one_office_across_votes(self) -> bool:
        return len(self.drafts) > 1 and bool(self.drafts[self.host].draft.one_office)

    def _names_in_meeting(self) -> dict[str, str]:
        """Separate votes know people only by name, so a member has that of her first position in all of them."""
        if not self.has_one_office_across_votes:
            return {}
        votes = [self.drafts[link.election] for link in self.links]
        rows = [own for own in self.nominees if own[1].is_accepted and votes[own[0].position].status is not CANCELLED]
        rows.sort(key=lambda own: own[0].position, reverse=True)
        printed = {key: name for vote in votes for key, name in vote.printed.items()}
        rows.sort(key=lambda own: own[1].id in printed)  # A ballot that was opened cannot change.
        names = {nominee.person: printed.get(nominee.id, nominee.name) for _, nominee in rows if nominee.person}
        live = [stored for stored in self.drafts.values() if stored.can_elect]
        fixed = {nominee.person for row, nominee in rows if votes[row.position].fixed and votes[row.position].can_elect}
        # A repeat lists its nominees by name, and the votes that are still to come follow it.
        listed = [
            candidate for stored in live for contest in stored.draft.contests or () for candidate in contest.candidates
        ]
        nominated = {nominee.id for _, nominee in self.nominees}
        repeated = [candidate for candidate in listed if candidate.id in nominated and not candidate.nominated]
        return names | {
            candidate.person: candidate.name for candidate in repeated if candidate.person in names.keys() - fixed
        }

    def contests(self, election: bytes) -> list[DraftContest]:
        draft = self.drafts[election].draft
        if not self.has_copy(election):
            return contests_of(draft)
        nominations = self.nominations(election)
        positions = [with_position(DraftContest("", id=position.id or ""), position) for position in self.positions()]
        contests = Revision(positions, nominations, draft.language, is_copy=True).apply(draft.questions)
        if nominations.is_confirmed and draft.unopposed:
            with suppress(DefinitionError):  # Then the copy differs from the nominations, and does not open.
                contests = stored_contests(with_unopposed(contests, draft.unopposed, nominations), nominations)
        if isinstance(draft.one_office, list):
            people = among(draft.one_office, derive_ballot(contests, nominations).questions)
            contests = with_one_office(contests, people or [], nominations)
        return stored_contests(contests, nominations)

    def ballot(self, election: bytes) -> DerivedBallot:
        draft, nominations = self.drafts[election].draft, self.nominations(election)
        return derive_ballot(self.contests(election), nominations, draft.language, one_office=bool(draft.one_office))

    def derived(self, election: bytes) -> ElectionDraft:
        """The draft with its contests, and the ballot that follows from them now."""
        if election not in self._derived:
            draft = self.drafts[election].draft
            self._derived[election] = with_contests(draft, self.contests(election), self.nominations(election))
        return self._derived[election]

    def current(self, election: bytes) -> ElectionDraft:
        """The same, except that a draft which is fixed or was stored as questions stays as it is."""
        draft = self.drafts[election].fixed or self.drafts[election].draft
        return draft if draft.contests is UNSET else self.derived(election)

    def without_call(self, election: bytes) -> ElectionDraft:
        """What is left of a draft when the nominations are erased: the ballot if it is confirmed, or else the rest."""
        draft = self.drafts[election].draft
        if self.call and self.call.is_on_ballot:
            return without_contests(self.derived(election))
        return with_contests(draft, [contest for contest in self.contests(election) if not contest.nominations])

    def without_unused_edits(self, election: bytes) -> ElectionDraft:
        """The contests stay sealed behind an opened ballot for good, so they may keep only the edits that it shows."""
        draft, elected = self.drafts[election].draft, self.ballot(election).elected
        accepted = {(nominee.id, nominee.version) for _, nominee in self.nominees if nominee.is_accepted}

        def pruned(contest: DraftContest) -> DraftContest:
            edits = {
                key: NomineeEdit(edit.version, edit.name) if key in elected else edit
                for key, edit in contest.terms.edits.items()
                if (key, edit.version) in accepted
            }
            return with_terms(contest, edits=edits) if contest.nominations else contest

        return replace(draft, contests=list(map(pruned, draft.contests))) if draft.contests else draft
