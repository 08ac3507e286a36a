"""One office each: who has an earlier office, or may yet get one, as the contests are filled in ballot order."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass
from itertools import combinations
from typing import NamedTuple

MOST_SCENARIOS = 256


class Prospect(NamedTuple):
    """One way in which a contest can end: with these `holders`, and up to this many more `seats` for its `runoff`."""

    holders: Sequence[str]
    runoff: Sequence[str] = ()
    seats: int = 0


Prospects = Mapping[frozenset[str], Sequence[Prospect]]
"""Those of one contest, for each set of its candidates who may have an earlier office."""


@dataclass(frozen=True)
class OtherOffices:
    """As one contest sees them, by its own candidates' names.

    Each of the `scenarios` is a set of candidates with an earlier office. Some offices are `held` for certain, earlier
    or later, and some are `pending`. The scenarios say nothing about the `untried`, because there were too many.
    """

    scenarios: list[frozenset[str]]
    held: dict[str, str]
    pending: dict[str, str]
    untried: set[str]

    @property
    def earlier(self) -> frozenset[str]:
        return frozenset.intersection(*self.scenarios)


NO_OTHER_OFFICES = OtherOffices([frozenset()], {}, {}, set())


class Scenarios:
    """`person` gives one text for all names of a person, and None where the rule does not apply."""

    def __init__(self, person: Callable[[str], str | None]) -> None:
        self._person = person
        self._scenarios = [frozenset[str]()]
        self._held: dict[str, str] = {}
        self._pending: dict[str, str] = {}
        self._untried: set[str] = set()

    def people(self, names: Iterable[str]) -> list[str]:
        return [person for name in names if (person := self._person(name)) is not None]

    def seen_by(self, names: Sequence[str], later: Mapping[str, str]) -> OtherOffices:
        """`later` has the later offices, by person."""

        def by_name(offices: Mapping[str, str]) -> dict[str, str]:
            return {name: offices[person] for name in names for person in self.people([name]) if person in offices}

        scenarios = list(dict.fromkeys(self._named(names, scenario) for scenario in self._scenarios))
        untried = set(self._named(names, self._untried))
        return OtherOffices(scenarios, by_name({**later, **self._held}), by_name(self._pending), untried)

    def add(
        self, office: str, names: Sequence[str], widest: Prospect, prospects: Prospects, standing: Set[str]
    ) -> None:
        """Takes in a contest that was filled. `widest` has its holders and all who are eligible, and stands in if it
        has no `prospects` or too many. Only the people who are `standing` later matter.
        """
        holders = self.people(widest.holders)
        self._held |= dict.fromkeys(holders, office)
        scenarios, hopeful = dict[frozenset[str], None](), set[str]()
        for before, winners in self._endings(names, prospects, standing) if prospects else ():
            scenarios[before & standing | winners] = None
            hopeful |= winners
            if len(scenarios) > MOST_SCENARIOS:
                break
        if not 0 < len(scenarios) <= MOST_SCENARIOS:
            scenarios = dict.fromkeys(before.union(holders) for before in self._scenarios)
            hopeful = set(self.people(widest.runoff))
            self._untried |= hopeful
        self._scenarios = list(scenarios)
        self._pending = dict.fromkeys(hopeful.difference(holders), office) | self._pending

    def _named(self, names: Sequence[str], people: Set[str]) -> frozenset[str]:
        return frozenset(name for name in names if self._person(name) in people)

    def _endings(
        self, names: Sequence[str], prospects: Prospects, standing: Set[str]
    ) -> Iterator[tuple[frozenset[str], frozenset[str]]]:
        for scenario in self._scenarios:
            for prospect in prospects[self._named(names, scenario)]:
                holders = frozenset(self.people(prospect.holders)) & standing
                field = [person for person in self.people(prospect.runoff) if person in standing]
                for size in range(min(prospect.seats, len(field)) + 1):
                    yield from ((scenario, holders.union(winners)) for winners in combinations(field, size))
