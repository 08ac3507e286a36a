"""Among how many people a vote hides. Every warning about secrecy comes from `anonymity_sets`.

The log shows who cast a ballot, when, with which weight and group, and through whom. The count shows each ballot with
its weight and group. So a vote hides only among the ballots that agree with it in all of this.
`web/lib/anonymity.mjs` is the port for the trustee's page.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Hashable, Iterable, Iterator, Mapping, Sequence, Set
from typing import Literal, NamedTuple

from .franchise import CROWD, Franchise

NOT_YET = 2**62
"""Stands for the entry of a ballot that is still to come."""

Cause = Literal["turnout", "class", "offline", "withdrawal", "proxies", "paper", "repeat", "second_round"]
"""Why a set is small: few vote at all; few have this weight and group; the others of them vote on paper or by hand; few
were offered the same candidates; a few people cast all these ballots; few vote on paper; or few took part in only one
of two votes on the same question."""


class Ballots(NamedTuple):
    """`size` ballots of one class, cast in the entry `at`. A ballot that is cast by a proxy `holder`, or by a member
    who holds a proxy, needs its `voter`. So do all if there is an `EarlierVote`.
    """

    franchise: Franchise
    size: int = 1
    at: int = NOT_YET
    offline: bool = False
    voter: bytes = b""
    holder: bytes = b""
    slip: bool = False  # In a meeting: offline, but not by hand.


class Candidacy(NamedTuple):
    """In the entry `at`, a candidate withdrew or stood again. Their question is for these `groups`, or for all."""

    at: int
    candidate: tuple[int, int]
    groups: Collection[str] = ()


class EarlierVote(NamedTuple):
    """A counted vote that this one repeats or continues, with everybody who voted online in it.

    Those who voted `offline` in it are expected to do so again, until they vote online.
    """

    cause: Literal["repeat", "second_round"]
    voters: Mapping[bytes, Franchise]
    offline: Set[bytes] = frozenset()


class AnonymitySet(NamedTuple):
    """So many `ballots` hide only among each other, and so many `people` cast them. `cause` is None if that is enough.

    `is_open`: ballots that are still to come belong to it.
    """

    franchise: Franchise
    ballots: int
    people: int
    cause: Cause | None
    is_open: bool = False


def anonymity_sets(
    ballots: Sequence[Ballots],
    candidacies: Sequence[Candidacy] = (),
    earlier: EarlierVote | None = None,
    *,
    by_hand: bool = False,
    persons: Mapping[bytes, bytes] | None = None,
) -> list[AnonymitySet]:
    """The sets of a secret vote. With `by_hand` the offline votes, except slips, are hands, which hide in none.

    Where one person has several ballots, `persons` maps each of their ids to the same one. These need their `voter`.
    """
    persons = persons or {}
    ballots = [part for part in ballots if part.size > 0]
    in_class = defaultdict[Franchise, list[Ballots]](list)
    alike: dict[tuple[Franchise, frozenset[tuple[int, int]] | None], list[Ballots]] = defaultdict(list)
    for part in ballots:
        in_class[part.franchise].append(part)
        if not part.offline:
            alike[part.franchise, _not_offered(part, candidacies)].append(part)
        elif part.slip or not by_hand:
            alike[part.franchise, None].append(part)
    turnout = _people(ballots, persons)
    online = Counter[Franchise]()
    for franchise, parts in in_class.items():
        online[franchise] = _people([part for part in parts if not part.offline], persons)
    sets = []
    for (franchise, not_offered), parts in alike.items():
        count = sum(part.size for part in parts)
        is_paper = not_offered is None
        people = _people(parts, persons, by_holder=not is_paper)
        narrowing: list[tuple[Cause, int]] = [
            ("turnout", turnout),
            ("class", _people(in_class[franchise], persons)),
            ("offline", online[franchise]),
            ("withdrawal", _people(parts, persons)),
            ("proxies", people),
        ]
        if is_paper:
            narrowing = [("paper", people)]
        causes = (cause for cause, left in narrowing if left < CROWD)
        is_open = not is_paper and not_offered == _not_offered(Ballots(franchise), candidacies)
        sets.append(AnonymitySet(franchise, count, people, next(causes, None), is_open))
    if earlier:
        sets += (found for found in _differences(ballots, earlier, persons) if not 0 < online[found.franchise] < CROWD)
    return sorted(sets, key=lambda found: (found.franchise, found.people, found.cause or ""))


def _not_offered(part: Ballots, candidacies: Iterable[Candidacy]) -> frozenset[tuple[int, int]]:
    """The candidates who were missing from these ballots."""
    withdrawn: set[tuple[int, int]] = set()
    for at, candidate, groups in candidacies:
        if at < part.at and (not groups or part.franchise.group in groups):
            withdrawn ^= {candidate}
    return frozenset(withdrawn)


def _people(parts: Sequence[Ballots], persons: Mapping[bytes, bytes], *, by_holder: bool = False) -> int:
    """How many people these ballots belong to, or `by_holder`, how many cast them."""
    named = {part.holder if by_holder and part.holder else part.voter for part in parts if part.voter}
    return len({persons.get(voter, voter) for voter in named}) + sum(part.size for part in parts if not part.voter)


def _differences(
    ballots: Iterable[Ballots], earlier: EarlierVote, persons: Mapping[bytes, bytes]
) -> Iterator[AnonymitySet]:
    """If the others vote as before, the difference between the two counts is the vote of these members."""
    online = (part for part in ballots if not part.offline)
    now = {part.voter: part.franchise for part in online if part.at != NOT_YET or part.voter not in earlier.offline}
    both = {**earlier.voters, **now}
    differing = defaultdict[Franchise, list[bytes]](list)
    for voter in now.keys() ^ earlier.voters.keys():
        differing[both[voter]].append(persons.get(voter, voter))
    for franchise, owners in differing.items():
        people = len(set(owners))
        yield AnonymitySet(franchise, len(owners), people, earlier.cause if people < CROWD else None)


def small(sets: Iterable[AnonymitySet]) -> list[AnonymitySet]:
    """Those that deserve a warning."""
    return [found for found in sets if found.cause]


def exposes_cast_ballots(sets: Iterable[AnonymitySet]) -> bool:
    """Tells whether a change of the candidates has left a small set that no further ballot can join."""
    return any(group.cause == "withdrawal" and not group.is_open for group in sets)


def is_crowded_for_good(so_far: Iterable[AnonymitySet], forecast: Iterable[AnonymitySet]) -> bool:
    """Tells whether every further ballot joins a crowd of those cast `so_far`, unless its class is small anyway."""
    crowded = {group.franchise for group in so_far if group.is_open and group.people >= CROWD}
    return all(group.franchise in crowded for group in forecast if group.is_open and group.cause != "class")


def narrows(before: Iterable[AnonymitySet], after: Iterable[AnonymitySet]) -> bool:
    """Tells whether an action leaves a small set, of ballots cast or to come, that was not there before it."""

    def sizes(sets: Iterable[AnonymitySet]) -> Counter[tuple[Franchise, int]]:
        return Counter((group.franchise, group.ballots) for group in small(sets))

    return not sizes(after) <= sizes(before)


class Exposure(NamedTuple):
    """So many online ballots may not be secret. `alone` of them are not: one person cast their whole set."""

    exposed: int
    alone: int


def exposure(sets: Iterable[AnonymitySet]) -> Exposure:
    """It leaves out paper, which has a figure of its own, and what can only be guessed from an earlier vote."""
    online = [found for found in small(sets) if found.cause not in ("paper", "repeat", "second_round")]
    return Exposure(sum(found.ballots for found in online), sum(found.ballots for found in online if found.people == 1))


def exposed_in_batch(size: int) -> int:
    """How many of the paper ballots that are entered together may not stay secret."""
    return sum(found.ballots for found in small(anonymity_sets([Ballots(Franchise(1), size, offline=True)])))


def is_exposed_by_reentry(entries: Sequence[Sequence[Collection[Hashable]]]) -> bool:
    """Tells whether paper ballots that were replaced give more away than the last ones do alone.

    Each entry has the voters of each of its batches, the oldest first. Before format 11 even unconfirmed entries were
    public, so a vote hides only among those who were in the same batch every time.
    """
    places = defaultdict[Hashable, list[tuple[int, int]]](list)
    for entry, batches in enumerate(entries):
        for batch, voters in enumerate(batches):
            for voter in voters:
                places[voter].append((entry, batch))

    def is_last_batch(entry: int, batch: int, size: int) -> bool:
        return entry == len(entries) - 1 and len(entries[entry][batch]) == size

    sizes = Counter(map(tuple, places.values()))
    return any(size < CROWD and not is_last_batch(*path[-1], size) for path, size in sizes.items())


WARNINGS: dict[Cause, tuple[str, str]] = {
    "turnout": ("fewer than five take part", "Tell them so, or hold a named vote"),
    "class": (
        "fewer than five have the same weight and group",
        "Give them the weight and group of others, count by heads, or hold a named vote",
    ),
    "offline": ("nearly all others vote on paper or by hand", "Let more members vote online, or all of them offline"),
    "withdrawal": (
        "fewer than five were offered the same candidates",
        "Have a withdrawal held until it is safe, or correct the vote and send it again",
    ),
    "proxies": ("fewer than five people cast their ballots", "Spread the proxies over more holders"),
    "paper": ("fewer than five voted on paper with their weight and group", "Tell them, or let more vote on paper"),
    "repeat": (
        "they took part in only one of two counts of the same question",
        "Let the same members vote again, or let the first result stand",
    ),
    "second_round": ("they took part in only one of the two rounds", "Let the same members vote again"),
}
"""For commands: what each cause means, and the organiser's remedy."""
