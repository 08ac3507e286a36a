"""What the leader requires of calls, drafts and ballots. These are sealed, so it reads their `BallotSources` first."""

import dataclasses
from collections.abc import Sequence

import msgspec
from msgspec import UNSET
from msgspec.structs import replace

from .. import nomination_tables as n
from .. import tables as t
from ..candidacies.across_votes import as_in_meeting, require_same_spellings
from ..candidacies.offices import require_free_to_return, require_no_office_holder, require_sole_offices
from ..candidacies.positions import announced
from ..candidacies.sources import BallotSources, on_ballot
from ..contests.ballot import check_people, check_people_at_opening
from ..counting.seat_rules import limits_of
from ..counting.traits import traits_of
from ..definitions.one_office import lists_with_one_office
from ..definitions.question import DefinitionError
from ..drafts.clear_winners import check_clear_winners, check_unopposed_once
from ..drafts.documents import decode_draft, encode_ballot, is_derived
from ..drafts.draft import BALLOT_FIELDS, ElectionDraft, without_half_rule
from ..drafts.nominee_lines import with_nominee_lines
from ..election.book import Denied
from ..election.concluding import ConcludeElection
from ..election.drafts import AmendElection
from ..election.meetings import EndMeeting
from ..election.nominations import CONSENTED, REJECTED, WITHDRAWN, CallForNominations, EraseNominations, FillBallot
from ..election.opening import OpenElection
from ..election.rulings import NO_FURTHER_ROUND, RuleOnUnopposed, TakeRulingBack, TakeUnopposedRulingBack
from ..election.unopposed import DeclareUnopposed
from ..election.vote_opening import OpenMeetingVote
from ..life_cycle import CANCELLED, DRAFT
from ..nominations import CallText
from ..rulings import misfit
from ..seating.decision_types import Ruling
from ..state import Place, View

Checked = (
    CallForNominations
    | FillBallot
    | AmendElection
    | OpenElection
    | OpenMeetingVote
    | RuleOnUnopposed
    | TakeRulingBack
    | TakeUnopposedRulingBack
    | ConcludeElection
    | DeclareUnopposed
    | EndMeeting
    | EraseNominations
)


def rows_of(sources: BallotSources) -> list[Place]:
    return [n.NominationCall.place(sources.host), *map(t.Election.place, sources.drafts)]


def are_current(view: View, sources: BallotSources) -> bool:
    """Whether no entry has changed them since they were read."""
    call = view.get(n.NominationCall, sources.host)
    rows = [(view.get(t.Election, election), stored) for election, stored in sources.drafts.items()]
    are_same = all(
        row
        and (row.draft_changes, row.ruled_at) == (stored.version, stored.ruled_at)
        and (row.status is DRAFT) == (stored.status is DRAFT)
        for row, stored in rows
    )
    return are_same and (None if call is None or call.is_erased else call) == sources.call


def draft_in(command: Checked) -> bytes:
    if isinstance(command, OpenMeetingVote):
        return command.opening.draft
    return command.draft if isinstance(command, AmendElection | OpenElection) else b""


def check_command(command: Checked, sources: BallotSources) -> None:
    """Raises Denied."""
    try:
        match command:
            case CallForNominations():
                text = msgspec.msgpack.decode(command.text, type=CallText)
                _require_same_terms(sources, dataclasses.replace(_amended(sources, command.amendments), text=text))
            case FillBallot():
                after = confirmed(_amended(sources, [command.amendment]))
                _require_finished(dataclasses.replace(after, has_earlier_rules=not command.has_corrected_rules))
            case AmendElection() if not is_derived(command.draft):
                after = _amended(sources, [command])
                _require_positions_kept(command.election, sources, after)
                _require_lists_without_one_office(command.election, sources, after)
            case RuleOnUnopposed():
                ruling = Ruling(command.question, command.kind, command.candidates, command.chosen, command.new_vote)
                require_fitting_without_vote(sources, command.election, ruling, command.version)
                _require_fixed(sources, command, ruling)
            case ConcludeElection() | DeclareUnopposed():
                if not sources.current(command.election).needs_no_vote:
                    raise Denied("NotCounted", "it has a result without a vote only if every position is unopposed")
                _require_fixed(sources, command)
            case EndMeeting():
                _require_ready_to_end(sources)
            case EraseNominations():
                _require_declared_kept(sources, _waiting(sources))
            case TakeRulingBack():
                require_free_to_return(sources, command.election, command.number)
            case TakeUnopposedRulingBack():
                require_fitting_without_vote(sources, command.election, command.number, command.version)
            case _:
                _require_derived(sources, command.election, decode_draft(draft_in(command)))
    except DefinitionError as error:
        is_pending = isinstance(command, FillBallot) and error.grounds.get("cause") == "unopposed_with_other_office"
        raise Denied("NominationsPending" if is_pending else "BadDefinition", str(error), **error.grounds) from error


def _require_fixed(
    sources: BallotSources, command: RuleOnUnopposed | ConcludeElection | DeclareUnopposed, ruling: Ruling | int = 0
) -> None:
    if sources.drafts[command.election].is_waiting:
        fixed = decode_draft(command.amendment.draft if command.amendment else b"")
        _require_derived(sources, command.election, fixed, ruling)


def _waiting(sources: BallotSources) -> list[bytes]:
    return [election for election, stored in sources.drafts.items() if stored.is_waiting]


def _require_ready_to_end(sources: BallotSources) -> None:
    """The end of a meeting cannot be undone, and makes the items that need no vote final."""
    votes = [vote for vote in _waiting(sources) if vote != sources.host]
    _require_declared_kept(sources, [vote for vote in votes if not confirmed(sources).current(vote).questions])
    for vote in votes:
        if sources.current(vote).needs_no_vote:
            try:
                require_confirmed(sources, vote)
            except Denied as denied:
                raise _unconfirmed(sources.unopposed(vote)[0].position) from denied
            require_sole_offices(sources, vote)
            check_unopposed_once(sources.current(vote))


def _require_declared_kept(sources: BallotSources, elections: Sequence[bytes]) -> None:
    """Any change of the nominations suspends every unopposed result, even one that its nominee has been told."""
    if sources.call is None or sources.call.is_on_ballot:
        return
    declared = {nominee.id for _, nominee in sources.nominees if nominee.was_declared}
    for election in elections if declared else ():
        ballot = confirmed(sources).ballot(election)
        for candidacy in ballot.candidacies:
            if candidacy.candidate.id in declared.intersection(ballot.elected):
                raise _unconfirmed(candidacy.contest.title)


def _unconfirmed(position: str) -> Denied:
    detail = (
        f"{position!r} needs no vote, but its result waits for the nominations: confirm their ballot first, or remove "
        "that position"
    )
    return Denied("NominationsPending", detail, cause="unopposed_unconfirmed", values={"position": position})


def confirmed(sources: BallotSources) -> BallotSources:
    """As they are once the committee has confirmed the ballot."""
    return dataclasses.replace(sources, call=sources.call and replace(sources.call, is_on_ballot=True))


def _amended(sources: BallotSources, amendments: Sequence[AmendElection]) -> BallotSources:
    return sources.with_drafts({amendment.election: decode_draft(amendment.draft) for amendment in amendments})


def _require_same_terms(before: BallotSources, after: BallotSources) -> None:
    """Nominees have consented to a contest, under a rule for the unopposed."""
    if not all(after.contest(link) for link in after.links if link not in before.links):
        raise Denied("DraftChanged", "a position is no longer a contest of the draft: read it again")
    has_same_terms = after.text.unopposed == before.text.unopposed and after.links[: len(before.links)] == before.links
    if before.call and before.call.changes and not has_same_terms:
        detail = (
            "members have begun to nominate, so the positions, their order and the rule for the unopposed must stay"
        )
        raise Denied("BadDefinition", detail, cause="nominations_begun")


def position_has_nominations(title: str) -> DefinitionError:
    detail = f"{title!r} has nominations: reject them or erase them before you remove it or end its nominations"
    return DefinitionError(detail, cause="position_has_nominations", values={"position": title})


def _require_positions_kept(election: bytes, before: BallotSources, after: BallotSources) -> None:
    old, new = before.drafts[election].draft, after.drafts[election].draft
    if (old.contests, bool(old.one_office)) == (new.contests, bool(new.one_office)):
        return
    standing = {row.position for row, _ in before.nominees if row.state not in (WITHDRAWN, REJECTED)}
    for number, (link, position) in enumerate(zip(before.links, before.positions(), strict=True)):
        if link.election == election and number in standing and position.title and after.contest(link) is None:
            raise position_has_nominations(position.title)
    if election != after.host and (edited := [own.title for own in new.contests or () if own.terms.edits]):
        detail = "in a meeting, correct the nomination itself, so that all votes show the same"
        raise DefinitionError(detail, cause="from_nominations", values={"position": edited[0]})
    if after.call and after.call.is_on_ballot:
        _check_ballots(after)


def _require_lists_without_one_office(election: bytes, before: BallotSources, after: BallotSources) -> None:
    """Refuses the amendment that would give a meeting both an election by lists and "one office each"."""
    if not after.has_one_office_across_votes:
        return
    changed_votes = [election] if before.has_one_office_across_votes else list(after.drafts)
    for vote in (after.drafts[key] for key in changed_votes):
        for question in vote.draft.questions if vote.can_elect else ():
            if traits_of(question.method).has_lists:
                raise lists_with_one_office(question.text)


def _require_finished(sources: BallotSources) -> None:
    needed, links = sources.call.supporters if sources.call else 0, sources.links
    waiting = [
        nominee.name
        for row, nominee in sources.nominees
        if row.state == CONSENTED
        and row.supporters >= needed
        and sources.drafts[links[row.position].election].is_waiting
    ]
    if waiting:
        detail = f"accept or reject these first: {', '.join(waiting)}"
        raise Denied("NominationsPending", detail, cause="nominations_undecided", values={"names": waiting})
    _check_ballots(sources)


def _check_ballots(sources: BallotSources) -> None:
    for election in dict.fromkeys(link.election for link in sources.links if sources.drafts[link.election].is_waiting):
        draft = sources.derived(election)
        if draft.one_office:
            check_people(sources.ballot(election).candidacies)
        encode_ballot(draft, 0)
    if sources.has_one_office_across_votes:
        votes = [
            key
            for key, own in sources.drafts.items()
            if own.status is not CANCELLED and not (own.is_annulled or own.draft.first_round or own.rulings)
        ]
        candidacies = [as_in_meeting(candidacy) for vote in votes for candidacy in sources.ballot(vote).candidacies]
        check_people(candidacies, by_name=True)


def require_confirmed(sources: BallotSources, election: bytes) -> None:
    """Raises Denied(NominationsPending) unless this draft's nominations, if it takes any, are finished."""
    links = [link for link in (*sources.nominated(), *announced(sources)) if link.election == election]
    if not set(links) <= set(sources.links):
        raise Denied("NominationsPending", "call for nominations first", cause="nominations_not_called")
    if links and not (sources.call and sources.call.is_on_ballot):
        raise Denied("NominationsPending", "put the accepted candidates on the ballot first, or erase the nominations")


def _require_derived(sources: BallotSources, election: bytes, opened: ElectionDraft, ruling: Ruling | int = 0) -> None:
    require_confirmed(sources, election)
    stored = sources.drafts[election]
    if sources.has_one_office_across_votes:
        require_no_office_holder(sources, opened)
        require_same_spellings(sources, election, on_ballot(opened))
        require_sole_offices(sources, election, ruling)
    if sources.has_copy(election) and _essence(opened) != _essence(sources.derived(election)):
        detail = "the ballot differs from the nominations: put the accepted candidates on it again"
        raise Denied("NominationsPending", detail, cause="ballot_outdated")
    if stored.draft.contests is UNSET:
        return
    derived = sources.derived(election)
    if opened.across_meeting:
        derived = replace(derived, one_office=derived.one_office or True)
    # A ballot that an earlier version fixed may lack `half_suffices` or a nominee's line.
    ballot = with_nominee_lines(without_half_rule(opened))
    derived = with_nominee_lines(without_half_rule(derived))
    differs = any(getattr(ballot, name) != getattr(derived, name) for name in BALLOT_FIELDS)
    if differs or opened.derived_from != stored.source:
        raise Denied("DraftChanged", "the ballot does not follow from the contests: look at it and open again")
    if opened.questions and opened.one_office and stored.status is DRAFT:
        check_people_at_opening(sources.ballot(election).candidacies)
    if stored.status is DRAFT:
        check_clear_winners(replace(derived, questions=opened.questions))


def require_fitting_without_vote(
    sources: BallotSources, election: bytes, change: Ruling | int, version: int | None
) -> None:
    """Raises Denied unless an unopened election can take this ruling, or lose the one that has this number."""
    stored, positions = sources.drafts[election], sources.unopposed(election)
    if stored.is_dropped or not sources.current(election).needs_no_vote:
        raise Denied("NotCounted", f"there is no result yet: the election is {stored.status}")
    if version not in (None, stored.ruled_at):
        raise Denied("DecisionChanged", "a ruling has changed the decision: read it again")
    if isinstance(change, int):
        if change not in stored.rulings:
            raise Denied("NoSuchRuling", "no such ruling is in force")
        require_free_to_return(sources, election, change)
    elif change.question >= len(positions) or not set(change.candidates) <= set(positions[change.question].names):
        raise Denied("BadRuling", "it must name a position, and somebody who was elected to it")
    elif change.new_vote:
        raise Denied("BadRuling", NO_FURTHER_ROUND)
    elif problem := misfit(change, positions[change.question].decision):
        raise Denied("BadRuling", problem)
    elif stored.is_waiting:
        require_sole_offices(sources, election, change)


def _essence(draft: ElectionDraft) -> object:
    """Who stands, and under which limits, whatever the wording."""
    ballots = [question for question in draft.questions if not traits_of(question.method).is_motion]
    reserved = [limit.at_least for question in ballots for limit in limits_of(question) if limit.at_least]
    elected = sorted(seats.names for seats in draft.unopposed or ())
    names = [sorted(question.options) for question in ballots]
    return len(draft.questions), names, sorted(reserved), elected, draft.one_office is True
