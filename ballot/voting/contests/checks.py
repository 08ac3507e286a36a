"""What the leader requires of calls, drafts and ballots. These are sealed, so it reads their `BallotSources` first."""

import dataclasses
from collections.abc import Sequence

import msgspec
from msgspec import UNSET
from msgspec.structs import replace

from .. import nomination_tables as n
from .. import tables as t
from ..counting.seat_rules import limits_of
from ..counting.traits import traits_of
from ..definitions.draft import BALLOT_FIELDS, ElectionDraft, decode_draft, encode_ballot, is_derived
from ..definitions.question import DefinitionError
from ..election.book import Denied
from ..election.drafts import AmendElection
from ..election.nominations import CONSENTED, REJECTED, WITHDRAWN, CallForNominations, FillBallot
from ..election.opening import OpenElection
from ..election.rulings import NO_FURTHER_ROUND, RuleOnUnopposed, TakeUnopposedRulingBack
from ..election.vote_opening import OpenMeetingVote
from ..life_cycle import CANCELLED
from ..nominations import CallText
from ..rulings import misfit
from ..seating.decision_types import Decision, Ruling
from ..state import Place, View
from .ballot import check_people, is_given_by_server
from .names import same_key
from .positions import announced
from .sources import BallotSources, on_ballot

Checked = (
    CallForNominations
    | FillBallot
    | AmendElection
    | OpenElection
    | OpenMeetingVote
    | RuleOnUnopposed
    | TakeUnopposedRulingBack
)


def rows_of(sources: BallotSources) -> list[Place]:
    return [n.NominationCall.place(sources.host), *map(t.Election.place, sources.drafts)]


def are_current(view: View, sources: BallotSources) -> bool:
    """Whether no entry has changed them since they were read."""
    call = view.get(n.NominationCall, sources.host)
    rows = [(view.get(t.Election, election), stored) for election, stored in sources.drafts.items()]
    are_same = all(
        row and (row.draft_changes, row.ruled_at) == (stored.version, stored.ruled_at) for row, stored in rows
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
                _require_finished(confirmed(_amended(sources, [command.amendment])))
            case AmendElection() if not is_derived(command.draft):
                _require_positions_kept(command.election, sources, _amended(sources, [command]))
            case RuleOnUnopposed():
                ruling = Ruling(command.question, command.kind, command.candidates, command.chosen, command.new_vote)
                require_fitting_without_vote(sources, command.election, ruling, command.version)
                if sources.drafts[command.election].is_waiting:
                    _require_derived(
                        sources, command.election, decode_draft(command.amendment.draft if command.amendment else b"")
                    )
            case TakeUnopposedRulingBack():
                require_fitting_without_vote(sources, command.election, command.number, command.version)
            case _:
                _require_derived(sources, command.election, decode_draft(draft_in(command)))
    except DefinitionError as error:
        is_pending = isinstance(command, FillBallot) and error.grounds.get("cause") == "unopposed_with_other_office"
        raise Denied("NominationsPending" if is_pending else "BadDefinition", str(error), **error.grounds) from error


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
    if after.text.positions:  # In the form of version 0.4, only their titles show their order.
        places = {position.title: number for number, position in enumerate(before.positions())}
        has_same_terms &= all(
            places.get(own.title, number) == number for number, own in enumerate(after.text.positions)
        )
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
        check_people([own for vote in votes for own in sources.ballot(vote).candidacies], by_name=True)


def require_confirmed(sources: BallotSources, election: bytes) -> None:
    """Raises Denied(NominationsPending) unless this draft's nominations, if it takes any, are finished."""
    links = [link for link in (*sources.nominated(), *announced(sources)) if link.election == election]
    if not set(links) <= set(sources.links):
        raise Denied("NominationsPending", "call for nominations first", cause="nominations_not_called")
    if links and not (sources.call and sources.call.is_on_ballot):
        raise Denied("NominationsPending", "put the accepted candidates on the ballot first, or erase the nominations")


def _require_derived(sources: BallotSources, election: bytes, opened: ElectionDraft) -> None:
    require_confirmed(sources, election)
    stored = sources.drafts[election]
    if sources.has_one_office_across_votes:
        require_no_office_holder(sources, opened)
        _require_same_spellings(sources, election, opened)
    if sources.has_copy(election) and _essence(opened) != _essence(sources.derived(election)):
        detail = "the ballot differs from the nominations: put the accepted candidates on it again"
        raise Denied("NominationsPending", detail, cause="ballot_outdated")
    if stored.draft.contests is UNSET:
        return
    derived = sources.derived(election)
    if opened.across_meeting:
        derived = replace(derived, one_office=derived.one_office or True)
    differs = any(getattr(opened, name) != getattr(derived, name) for name in BALLOT_FIELDS)
    if differs or opened.derived_from != stored.source:
        raise Denied("DraftChanged", "the ballot does not follow from the contests: look at it and open again")


def _require_same_spellings(sources: BallotSources, election: bytes, opened: ElectionDraft) -> None:
    """The counts of a meeting's votes know people only by their exact names."""
    ballots = {vote: ballot for vote in sources.other_offices(election) if (ballot := sources.drafts[vote].fixed)}
    printed = [name for ballot in ballots.values() for name in on_ballot(ballot)]
    spellings = {same_key(name): name for name in printed}
    earlier = {person: name for vote in ballots for name, person in _stated_people(sources, vote).items()}
    people = _stated_people(sources, election) if earlier else {}
    for name in on_ballot(opened):
        other = spellings.get(same_key(name)) or earlier.get(people.get(name, ""), name)
        if name not in printed and other != name:
            detail = f"{name!r} stood as {other!r} in an earlier vote: use that spelling, or tell the two apart"
            raise DefinitionError(detail, cause="two_spellings", values={"name": name, "other": other})


def _stated_people(sources: BallotSources, vote: bytes) -> dict[str, str]:
    """Each name's `person`, if a nomination or the organiser chose it. Only then does it mean the same elsewhere."""
    candidates = (candidacy.candidate for candidacy in sources.ballot(vote).candidacies)
    return {
        candidate.name: candidate.person
        for candidate in candidates
        if candidate.person and not is_given_by_server(candidate.person.partition(".")[0])
    }


def require_no_office_holder(
    sources: BallotSources, opened: ElectionDraft, counted: Sequence[tuple[str, Decision]] = ()
) -> None:
    """Raises Denied if somebody on this ballot holds another office of the meeting, unopposed or `counted`.

    The leader checks only the unopposed. A count does not know of them, but passes over those who won a vote.
    """
    names, votes = on_ballot(opened), [vote for vote, stored in sources.drafts.items() if stored.can_elect]
    unopposed = [(won.position, won.decision) for vote in votes if names for won in sources.unopposed(vote)]
    keys = set(map(same_key, names))
    for position, decision in (*unopposed, *counted):
        if name := next((seat.name for seat in decision.seats if same_key(seat.name) in keys), None):
            detail = (
                f"{name!r} is elected for {position!r}, and may hold only one office: take the name off this ballot, "
                "or record that the other office is declined"
            )
            raise Denied("BadDefinition", detail, cause="holds_office", values={"name": name, "position": position})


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
        if (ruling := stored.rulings.get(change)) is None:
            raise Denied("NoSuchRuling", "no such ruling is in force")
        if ruling.kind != "accepted" and ruling.candidates[0] in sources.nominations(election).elsewhere:
            raise Denied("BadRuling", f"{ruling.candidates[0]} has since stood for another office of this meeting")
    elif change.question >= len(positions) or not set(change.candidates) <= set(positions[change.question].names):
        raise Denied("BadRuling", "it must name a position, and somebody who was elected to it")
    elif change.new_vote:
        raise Denied("BadRuling", NO_FURTHER_ROUND)
    elif problem := misfit(change, positions[change.question].decision):
        raise Denied("BadRuling", problem)


def _essence(draft: ElectionDraft) -> object:
    """Who stands, and under which limits, whatever the wording."""
    ballots = [question for question in draft.questions if not traits_of(question.method).is_motion]
    reserved = [limit.at_least for question in ballots for limit in limits_of(question) if limit.at_least]
    elected = sorted(seats.names for seats in draft.unopposed or ())
    names = [sorted(question.options) for question in ballots]
    return len(draft.questions), names, sorted(reserved), elected, draft.one_office is True
