"""A slow reference for seating, written from docs/protocol/seating.md and sharing no code with the
product.

It tries every board and every order of every tier, so it suits only small contests. It leaves out the bounds, the
first edition, motions, reserves, and which tie is open.

A round is a dictionary of its rules, with `candidates`, `withdrawn`, `lot` and a function `courses(without, rulings)`.
A course has `qualified` and `unqualified` tiers, a `shortfall`, an `even_split`, and `votes` by round of counting.
"""

from dataclasses import dataclass, replace
from enum import Enum
from functools import cache
from itertools import chain, combinations, pairwise, permutations
from math import inf

NOBODY = frozenset()
VOID = ("no_quorum", "undecided")
Empty = Enum("Empty", "VACANT AWAITING")


def seat(contests, steps, one_office):
    """Each contest's `seats` and what is `open` in it, after the first count and after each step."""
    election = [Contest(first_round) for first_round in contests]
    history = [fill_all(election, one_office)]
    for step in steps:
        if step["kind"] == "contest":
            election.append(Contest(step["round"]))
        else:
            election[step["contest"]].apply(step)
        history.append(fill_all(election, one_office))
    return history


def fill_all(election, one_office):
    while True:
        before = [contest.all_holders for contest in election]
        fill_in_order(election, one_office)
        if before == [contest.all_holders for contest in election]:
            return [contest.result() for contest in election]


def fill_in_order(election, one_office):
    for contest in election:
        if contest.things:
            contest.fill({NOBODY}, NOBODY)
    scenarios, offices = {NOBODY}, [contest for contest in election if not contest.things]
    for number, contest in enumerate(offices):
        later = offices[number + 1 :] if one_office else []
        outcomes = contest.fill(scenarios, members(other.all_holders for other in later))
        if later:
            scenarios = {
                scenario | contest.holders | outcome.seated | winners
                for scenario in scenarios
                for outcome in outcomes[scenario]
                for winners in subsets(outcome.field, contest.seats - len(contest.holders | outcome.seated))
            }


def members(tiers):
    return frozenset(chain.from_iterable(tiers))


def subsets(names, largest):
    return (frozenset(subset) for size in range(largest + 1) for subset in combinations(names, size))


def by_lot(round_):
    return round_["ties"] in (None, "lot")


def finishing_order(course):
    return [*course["qualified"], *course["unqualified"]]


def split(tiers, rulings):
    for chosen, others in rulings:
        parts = []
        for tier in tiers:
            if chosen & set(tier) and others & set(tier):
                parts += [[name for name in tier if name in chosen], [name for name in tier if name not in chosen]]
            else:
                parts.append(tier)
        tiers = parts
    return tiers


def beginning_within(tiers, places):
    return [tier for number, tier in enumerate(tiers) if len(members(tiers[:number])) < places]


def cut(names, orders):
    """Cut the sequence wherever every order has all before the cut in earlier tiers than all after it."""
    ranks = [{name: rank for rank, tier in enumerate(order) for name in tier} for order in orders]
    cuts = [
        place
        for place in range(len(names) + 1)
        if all(rank[before] < rank[after] for rank in ranks for before in names[:place] for after in names[place:])
    ]
    return [names[start:end] for start, end in pairwise(cuts)]


@dataclass(frozen=True)
class Outcome:
    groups: tuple
    field: frozenset

    @property
    def seated(self):
        return members(self.groups)


@dataclass(frozen=True)
class Walk:
    """How far one walk has come."""

    pool: frozenset
    courses: frozenset = frozenset()  # Pairs of a count and the number of the course that it took.
    last_count: tuple = ()  # A count is a round's number and those who are left out.
    groups: tuple = ()
    reached: frozenset = NOBODY


class Scenario:
    """All walks of one contest, given who has another office."""

    def __init__(self, contest, earlier, later):
        self.contest = contest
        self.earlier = earlier
        self.holders = contest.holders
        self.available = contest.candidates - contest.out - self.holders - earlier - later
        self.later_officers = (contest.candidates & later) - contest.out
        self.best = cache(self.least_missing)

    def outcomes(self):
        return {Outcome(walk.groups, frozenset(self.field(walk))) for walk in self.walks(Walk(self.available))}

    def board(self, walk):
        return self.holders | members(walk.groups)

    def vacancies(self, walk):
        return self.contest.slots.count(Empty.VACANT) - len(members(walk.groups))

    def last_course(self, walk):
        return self.contest.courses(*walk.last_count)[dict(walk.courses)[walk.last_count]]

    def missing(self, board):
        """missing(B), or infinity if the board is not allowed."""
        missing, load = 0, len(board)
        for limit in self.contest.limits.values():
            listed = board & limit["candidates"]
            if listed - self.holders and len(listed) > limit.get("at_most", inf):
                return inf
            misses = max(0, limit.get("at_least", 0) - len(listed))
            missing += misses
            if limit.get("unfilled") != "release":
                load += misses
        return missing if load <= self.contest.seats else inf

    def least_missing(self, board, pool):
        additions = subsets(pool - board, self.contest.seats - len(board))
        return min((self.missing(board | addition) for addition in additions), default=inf)

    def is_possible(self, name, board, pool):
        return name not in board and self.best(board | {name}, pool) < inf

    def fits(self, name, board, pool):
        is_possible = name in self.available and self.is_possible(name, board, pool)
        return is_possible and self.best(board | {name}, pool) <= self.best(board, pool)

    def walks(self, start):
        if not self.vacancies(start):
            yield start
            return
        for walk in set(self.take_rounds(start, len(self.contest.rounds) - 1)):
            if self.vacancies(walk) and walk.pool - walk.reached:
                yield from self.walks(Walk(walk.pool & walk.reached, walk.courses))
            else:
                yield walk

    def take_rounds(self, start, number):
        """Steps 1 to 5, from this round back to the first."""
        round_ = self.contest.rounds[number]
        recount = round_["replacement"] == "recount"
        for counted in self.take_counts(start, number, self.earlier | (self.contest.out if recount else NOBODY)):
            for walk in self.take_even_split(counted, number):
                unreached = self.available.intersection(round_["candidates"]) - walk.reached
                if number == 0 or not self.vacancies(walk) or unreached:
                    yield walk
                else:
                    yield from self.take_rounds(walk, number - 1)

    def take_counts(self, start, number, without):
        """Steps 1 to 3."""
        round_ = self.contest.rounds[number]
        recount = round_["replacement"] == "recount"
        count = number, without.intersection(round_["candidates"])
        standing = self.holders.intersection(round_["candidates"])
        places = max(round_["seats"], self.contest.slots.count(Empty.VACANT) + len(standing)) if recount else inf
        for choice, course in enumerate(self.contest.courses(*count)):
            if dict(start.courses).get(count, choice) != choice:
                continue
            tiers = beginning_within(course["qualified"], places)
            counted = replace(start, courses=start.courses | {(count, choice)}, last_count=count)
            for walk in self.take_tiers(counted, tiers, round_):
                passed_over = members(tiers) - self.board(walk)
                if recount and passed_over and self.vacancies(walk):
                    yield from self.take_counts(walk, number, without | passed_over)
                else:
                    yield walk

    def take_even_split(self, walk, number):
        """Step 4."""
        pair = self.last_course(walk)["even_split"]
        if self.vacancies(walk) == 1 and pair and all(self.fits(name, self.board(walk), walk.pool) for name in pair):
            return self.take_tiers(walk, split([pair], self.contest.rulings[number]), self.contest.rounds[number])
        return {walk}

    def take_tiers(self, start, tiers, round_):
        if by_lot(round_):
            tiers = [[name] for tier in tiers for name in tier]
        walks = {start}
        for tier in tiers:
            walks = {self.take_in_order(walk, order) for walk in walks for order in permutations(tier)}
        return walks

    def take_in_order(self, walk, order):
        board, vacancies, group = self.board(walk), self.vacancies(walk), NOBODY
        for name in order:
            if len(group) < vacancies and self.fits(name, board | group, walk.pool):
                group |= {name}
        return replace(walk, groups=(*walk.groups, group) if group else walk.groups, reached=walk.reached.union(order))

    def eligible(self, walk, available):
        return {name for name in available if self.is_possible(name, self.board(walk), available)}

    def field(self, walk):
        """Who stands in the next round."""
        if Empty.AWAITING in self.contest.slots:
            return self.eligible(walk, self.available)
        if not self.vacancies(walk) or self.last_course(walk)["shortfall"] not in (*VOID, "no_majority"):
            return NOBODY
        field = self.field_among(walk, self.available | self.later_officers)
        return field if self.later_officers.isdisjoint(field) else self.field_among(walk, self.available)

    def field_among(self, walk, available):
        """Rules 3 to 5."""
        number, course, eligible = walk.last_count[0], self.last_course(walk), self.eligible(walk, available)
        ranked = eligible & members(finishing_order(course))
        if not ranked:
            return eligible
        round_ = self.contest.rounds[number]
        rule = next(iter(round_["further_rounds"]), {})
        if course["shortfall"] in VOID or rule.get("field") == "all":
            return ranked
        places = len(ranked) - 1 if rule.get("field") == "all_but_last" else rule.get("best", 2 * self.vacancies(walk))
        places = max(places, self.vacancies(walk) + 1)
        crowded = [votes for votes in course["votes"] if len(ranked & set(votes)) > places]
        votes = crowded[-1] if crowded else course["votes"][0]
        names = sorted(ranked & set(votes), key=round_["lot"].index)
        totals = sorted({votes[name] for name in names}, reverse=True)
        tiers = [[name for name in names if votes[name] == total] for total in totals]
        field = list(chain.from_iterable(beginning_within(split(tiers, self.contest.rulings[number]), places)))
        return field[:places] if round_["ties"] == "lot" else field


class Filling:
    """What the outcomes of all scenarios have in common."""

    def __init__(self, contest, scenarios, later):
        self.outcomes = {earlier: Scenario(contest, earlier, later).outcomes() for earlier in scenarios}
        outcomes = members(self.outcomes.values())
        self.seated = frozenset.intersection(*(outcome.seated for outcome in outcomes))
        self.open = None
        if self.scenarios_differ(lambda outcome: (outcome.seated, outcome.field)):
            self.open = "waiting"
        elif any(outcome.seated != self.seated for outcome in outcomes):
            self.open = "tied"
        self.is_provisional = bool(self.open) or self.scenarios_differ(lambda outcome: outcome.groups)

        vacant = [number for number, slot in enumerate(contest.slots) if slot is Empty.VACANT]
        self.possible_slots = {name: set() for name in self.seated}
        for outcome in outcomes:
            before = 0
            for group in outcome.groups:
                for name in group & self.seated:
                    self.possible_slots[name].update(vacant[before : before + len(group)])
                before += len(group)
        # Those with the same lowest slot share a level, so their order changes no seat or term.
        names = sorted(self.seated, key=lambda name: (min(self.possible_slots[name]), name))
        self.slots = list(contest.slots)
        for name in names:
            self.slots[self.slots.index(Empty.VACANT, min(self.possible_slots[name]))] = name
        self.levels = cut(names, [outcome.groups for outcome in outcomes])

    def scenarios_differ(self, aspect):
        return len({frozenset(map(aspect, outcomes)) for outcomes in self.outcomes.values()}) > 1


class Contest:
    """A question with its further rounds. `slots`, `levels` and `holders` have only what is confirmed."""

    def __init__(self, first_round):
        self.seats = first_round["seats"]
        self.terms = first_round["terms"] or first_round["seat_names"] or [None] * self.seats
        self.has_seat_names, self.things = bool(first_round["seat_names"]), first_round["things"]
        self.slots = [Empty.VACANT] * self.seats
        self.rounds, self.rulings, self.levels = [], [], []
        self.limits = {}
        self.candidates = self.out = NOBODY
        self.provisional = None
        self.count = cache(lambda number, without, rulings: self.rounds[number]["courses"](without, rulings))
        self.add_round(first_round)

    @property
    def holders(self):
        return members(self.levels)

    @property
    def all_holders(self):
        return [slot for slot in (self.provisional or self).slots if not isinstance(slot, Empty)]

    def courses(self, number, without):
        return self.count(number, without, self.rulings[number])

    def fill(self, scenarios, later):
        """Fill the vacant slots, and return the outcomes of each scenario."""
        filling = Filling(self, scenarios, later)
        if self.provisional and not self.provisional.seated <= filling.seated:
            self.confirm()
            filling = Filling(self, scenarios, later)
        self.provisional = filling
        if not filling.is_provisional:
            self.confirm()
        return filling.outcomes

    def confirm(self):
        if self.provisional:
            self.slots = self.provisional.slots
            self.levels += self.provisional.levels
            self.provisional = None

    def result(self):
        slots = {name: [self.slots.index(peer) for peer in level] for level in self.levels for name in level}
        if self.provisional:
            slots |= self.provisional.possible_slots
        terms = {name: {self.terms[slot] for slot in slots[name]} for name in slots}
        return {
            "seats": {name: possible.pop() if len(possible) == 1 else None for name, possible in terms.items()},
            "open": self.provisional.open if self.provisional else None,
        }

    def apply(self, step):
        if step["kind"] == "round":
            self.add_round(step["round"])
        elif step["kind"] == "tie":
            chosen = frozenset(step["chosen"])
            ruling = chosen, frozenset(step["candidates"]) - chosen
            if step["about"] == "terms":
                level = self.level_of(step["chosen"][0])
                self.divide(level, split([level], [ruling]))
            else:
                self.rulings[step["round"] - 1] += (ruling,)
        elif step["kind"] != "accepted":
            self.leave(step["name"], resigned=step["kind"] == "resigned", new_vote=step["new_vote"])

    def level_of(self, name):
        return next(level for level in self.levels if name in level)

    def divide(self, level, parts):
        """Replace a level with its parts, which take its slots in their order."""
        self.arrange(list(chain.from_iterable(parts)))
        self.levels.remove(level)
        self.levels += parts

    def arrange(self, names):
        for slot, name in zip(sorted(map(self.slots.index, names)), names, strict=True):
            self.slots[slot] = name

    def leave(self, name, *, resigned=False, new_vote=False):
        self.out |= {name}
        if name not in self.all_holders:
            return
        self.confirm()
        level = self.level_of(name)
        level.remove(name)
        if len(set(self.terms)) > 1:
            self.arrange([*level, name])
        empty = Empty.AWAITING if new_vote else Empty.VACANT
        if resigned and not self.has_seat_names:
            self.slots[self.slots.index(name)] = empty
        else:
            self.slots.remove(name)
            self.slots.append(empty)

    def add_round(self, round_):
        self.confirm()
        self.rounds.append(round_)
        self.rulings.append(())
        self.candidates = self.candidates.union(round_["candidates"])
        for limit in round_["limits"]:
            self.limits.setdefault(limit["name"], {**limit, "candidates": set()})
            self.limits[limit["name"]]["candidates"].update(limit["candidates"])
        for name in sorted(round_["withdrawn"], key=round_["candidates"].index):
            self.leave(name)
        self.slots = [Empty.VACANT if slot is Empty.AWAITING else slot for slot in self.slots]
        for level in list(self.levels):
            if len(level) > 1 and set(level) <= set(round_["candidates"]):
                self.reorder(level)

    def reorder(self, level):
        """Order a level by the latest round."""
        courses = self.courses(len(self.rounds) - 1, NOBODY)
        if courses[0]["shortfall"] in VOID:
            return
        orders = [finishing_order(course) for course in courses]
        names = [name for tier in orders[0] for name in tier if name in level]
        self.divide(level, [[name] for name in names] if by_lot(self.rounds[-1]) else cut(names, orders))
