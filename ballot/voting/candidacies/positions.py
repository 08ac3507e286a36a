"""A call's positions are a view of contests. This writes them back, when a call is sent with its positions.

Nominations refer to a position by its number in the call. So one whose contest is removed keeps its number, and new
ones come last, wherever they are on the ballot.
"""

from collections.abc import Sequence

from msgspec import UNSET
from msgspec.structs import replace

from ..contests.entering import stored_contests, without_nominees
from ..contests.model import Detail, DraftContest, completed_ids
from ..counting.traits import traits_of
from ..definitions.question import DefinitionError
from ..drafts.questions.from_questions import paired
from ..nominations import ContestLink, OpenPosition
from .sources import BallotSources, with_position


def announced(sources: BallotSources) -> dict[ContestLink, int]:
    """The positions that are still to be filled, in the order of the ballot or the agenda, with their numbers."""
    numbers = {link: number for number, link in enumerate(sources.links)}
    if sources.has_copy(sources.host):
        return numbers
    drafts = {key: own.draft for key, own in sources.drafts.items() if key == sources.host or not own.is_dropped}
    links = [ContestLink(key, own.id) for key in drafts for own in drafts[key].contests or () if own.nominations]
    return {link: numbers[link] for link in links if link in numbers}


def with_new_positions(sources: BallotSources) -> list[ContestLink]:
    """The call's contests, and then all others that take nominations."""
    return list(dict.fromkeys([*sources.links, *sources.nominated()]))


def with_removed(sources: BallotSources, links: Sequence[ContestLink]) -> list[ContestLink]:
    """Once members have begun to nominate, removed positions keep their places among these."""
    kept, current = list(links), announced(sources)
    for number, link in enumerate(sources.links if sources.call and sources.call.changes else ()):
        if link not in current and link not in links:
            kept.insert(number, link)
    return kept


def find_contests(sources: BallotSources, positions: Sequence[OpenPosition]) -> list[ContestLink | None]:
    """The contest of each position, by its id, or else by its title or its place in the call. None for a new one."""
    waiting = [election for election, stored in sources.drafts.items() if stored.is_waiting]
    contests = {
        ContestLink(key, own.id): own
        for key in waiting
        for own in sources.contests(key)
        if not traits_of(own.method).is_motion
    }
    titles = {contest.title: link for link, contest in contests.items()}
    titles |= {position.title: link for position, link in zip(sources.positions(), sources.links, strict=True)}
    links = [position.link(sources.host) or titles.get(position.title) for position in positions]
    has_ids = any(position.id for position in positions)
    listed = [link for link in sources.links if sources.contest(link)]
    for number, link in enumerate([] if has_ids else listed[: len(links)]):
        if links[number] is None and link not in links:
            links[number] = link
    for number, found in enumerate(links):
        if found and (found in links[:number] or not (found in contests or found in sources.links)):
            raise DefinitionError("each position needs a contest of its own", field=f"/positions/{number}/id")
    return links


def with_new_ids(sources: BallotSources, links: Sequence[ContestLink | None]) -> list[ContestLink]:
    """New positions become contests of the election that has the call."""
    taken = [*(contest.id for contest in sources.contests(sources.host)), *(link.contest for link in sources.links)]
    ids = iter(completed_ids("c", [""] * links.count(None), taken))
    return [link or ContestLink(sources.host, next(ids)) for link in links]


def with_positions(
    sources: BallotSources, election: bytes, positions: dict[ContestLink, OpenPosition]
) -> list[DraftContest]:
    """The contests of this draft. Those that the call no longer announces are dropped. Raises DefinitionError."""
    contests = {ContestLink(election, contest.id): contest for contest in sources.contests(election)}
    for link, position in positions.items():
        if link.election == election:
            before = contests.get(link, DraftContest("", id=link.contest))
            after = with_position(before, replace(position, details=_same_keys(position.details, before.terms.details)))
            has_placeholders = not (before.nominations or position.id) and election == sources.host
            contests[link] = without_nominees(after) if has_placeholders else after
    kept = [
        link for link, own in contests.items() if link in positions or not (own.nominations and link in sources.links)
    ]
    given = [link for link in positions if link.election == election]
    if sources.links and given != [link for link in dict.fromkeys([*sources.links, *given]) if link in given]:
        reordered = iter(given)
        kept = [next(reordered) if link in given else link for link in kept]
    return stored_contests([contests[link] for link in kept], sources.nominations(election))


def _same_keys(details: Sequence[Detail], before: Sequence[Detail]) -> list[Detail]:
    """A reworded detail keeps the answers that nominees have given."""
    places = paired(
        details,
        before,
        lambda new, old: new.id == old.key,
        lambda new, old: not new.id and new.label == old.label,
        lambda new, old: not new.id and (new.at_most, new.at_least) == (old.at_most, old.at_least) != (0, 0),
        may_replace=lambda new, old: not new.id and bool(new.at_least) == bool(old.at_least),
    )
    keys = [detail.key if place is None else before[place].key for detail, place in zip(details, places, strict=True)]
    return [replace(own, id=UNSET if key == own.label else key) for own, key in zip(details, keys, strict=True)]
