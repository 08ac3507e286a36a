"""The seats of one contest, through all its rounds and rulings. A seat stays given until its holder leaves."""

from collections.abc import Iterator

from msgspec.structs import replace

from ..counting.seat_rules import is_about_things, limits_of, seat_names_of, terms_of
from .board import AWAITING, Board
from .contest import BallotsNeeded, Contest
from .courses import VotingRound
from .decision_types import Decision, OpenTie, PassedOver, Ruling
from .filling import Filling
from .other_offices import OtherOffices, Prospects
from .seat_limits import SeatLimits
from .ties import Tier, TieRuling, among, common_tiers, members, split


class ElectedOffice:
    """Call `fill` first, and again after every change."""

    _filling: Filling

    def __init__(self, contest: Contest) -> None:
        question, first = contest.question, VotingRound(1, contest)
        self.title, self.names, self.accepted = question.text, list(first.names.values()), set[str]()
        self.is_about_things, self._seat_names = is_about_things(question), seat_names_of(question)
        self._rounds, self._out = [first], set(first.withdrawn)
        self._limits = SeatLimits(limits_of(question), question.seats)
        self._board = self._confirmed = Board(terms_of(question) or [None] * question.seats, [None] * question.seats)
        self._filled_for: OtherOffices | None = None
        self._conceded: set[str] = set()

    @property
    def holders(self) -> list[str]:
        return list(self._board.places)

    @property
    def standing(self) -> object:
        """What a ruling can change."""
        return [(name, self._filling.term_of(name)) for name in self.holders]

    @property
    def eligible(self) -> list[str]:
        return self._filling.eligible

    @property
    def prospects(self) -> Prospects:
        return self._filling.prospects

    def fill(self, others: OtherOffices, *, again: bool) -> None:
        """Filling `again` after the same step keeps the reasons that held at the time. Raises BallotsNeeded."""
        if others == self._filled_for:
            return
        filling = Filling(self._confirmed, self._rounds, self._limits, self._out, others)
        if not self._board.places.keys() <= filling.board.places.keys():
            self._confirmed = self._board
            filling = Filling(self._confirmed, self._rounds, self._limits, self._out, others)
        for name in self._board.passed_over.keys() & filling.board.passed_over if again else ():
            filling.board.passed_over[name] = self._board.passed_over[name]
        self._filling, self._board, self._filled_for = filling, filling.board, others
        if filling.vacancy.vacant:
            self._note_offices(others)
        if not filling.is_provisional:
            self._filled_for = others if self._confirmed.slots == self._board.slots and not again else None
            self._confirmed = self._board

    def _note_offices(self, others: OtherOffices) -> None:
        """Who was left out of this filling for another office, and who no longer was."""
        passed_over = self._board.passed_over
        for name in self._filling.vacancy.available:
            if name in passed_over and passed_over[name].reason == "other_office":
                del passed_over[name]
        for name, office in others.held.items():
            if name in others.earlier and name not in self._out:
                passed_over[name] = PassedOver(name, "other_office", office)

    def depart(self, leaver: PassedOver, *, new_vote: bool = False) -> None:
        """Somebody who has conceded withdraws only from the runoff, and keeps her seat."""
        if leaver.reason == "withdrawn" and leaver.name in self._conceded:
            return
        self._filled_for = None
        self._out.add(leaver.name)
        self._board.passed_over[leaver.name] = self._confirmed.passed_over[leaver.name] = leaver
        if leaver.name in self._board.places:
            self._confirmed = self._board
            leaves_rest_of_term = leaver.reason == "resigned" and not self._seat_names
            self._board.vacate(leaver, new_vote=new_vote, others_move_up=not leaves_rest_of_term)

    def add_round(self, contest: Contest) -> None:
        """Its limits may add candidates to those of the same name."""
        self._rounds.append(voting := VotingRound(len(self._rounds) + 1, contest))
        self.names = list(dict.fromkeys([*self.names, *voting.names.values()]))
        self._confirmed, self._filled_for = self._board, None
        for name in voting.withdrawn:
            self.depart(PassedOver(name, "withdrawn"))
        self._board.slots = [None if slot == AWAITING else slot for slot in self._board.slots]
        limits = {limit.name: limit for limit in self._limits.all}
        for limit in limits_of(contest.question):
            known = limits.setdefault(limit.name, limit)
            limits[limit.name] = replace(known, candidates=list(dict.fromkeys(known.candidates + limit.candidates)))
        self._limits = SeatLimits(limits.values(), self._limits.seats)
        for level in self._board.levels:
            if len(level) > 1 and set(level) <= set(voting.names.values()) and not voting.is_void:
                self._order_level(level, voting)

    def _order_level(self, level: Tier, voting: VotingRound) -> None:
        if any(course.is_partial for course in voting.courses()):
            raise BallotsNeeded
        self._board.untried_ties |= voting.courses()[0].untried_ties
        tiers = common_tiers([among(course.tiers, level) for course in voting.courses()])
        if voting.ties == "lot":
            self._board.drawn += tiers
            tiers = [(name,) for name in members(tiers)]
        self._board.reorder(level, tiers)

    def decide_tie(self, ruling: Ruling) -> None:
        """It has no effect unless exactly these are tied, and a ruling may decide that."""
        if not (tie := next(filter(ruling.decides, self._ties()), None)):
            return
        self._filled_for = None
        parted = TieRuling(frozenset(ruling.chosen), frozenset(tie.candidates).difference(ruling.chosen))
        if tie.about == "terms":
            self._board.reorder(tuple(tie.candidates), split([tuple(tie.candidates)], [parted]))
        else:
            self._rounds[tie.round - 1].rulings.append(parted)

    def concede(self, name: str) -> None:
        """She comes last in her tie about terms. It has no effect unless she is in one."""
        if tie := next((tie for tie in self._ties() if tie.can_be_conceded_by(name)), None):
            others = tuple(other for other in tie.candidates if other != name)
            self._board.reorder(tuple(tie.candidates), [others, (name,)])
            self._conceded.add(name)
            self._filled_for = None

    def _ties(self) -> Iterator[OpenTie]:
        filling = self._filling
        if filling.tie:
            yield filling.tie
        if filling.is_provisional:
            return
        rounds = {seat.name: seat.round for seat in self._board.seats}
        for level in filter(self._board.differ_in_terms, self._board.levels):
            yield filling.open_tie(level, rounds[level[0]], "terms")
        for voting, tier in self._reserves():
            if len(tier) > 1 and voting.ties != "lot" and None not in self._board.slots:
                yield filling.open_tie(tier, voting.number, "reserves")

    def _reserves(self) -> Iterator[tuple[VotingRound, Tier]]:
        """Those next in line. After a recount somebody else may come first, and may meet a threshold only then."""
        vacancy = self._filling.vacancy
        left = set(vacancy.available).difference(self.holders)
        for voting in reversed(self._rounds):
            may_gain = voting.recounts and not voting.is_void
            orders = [course.tiers if may_gain else course.qualified for course in voting.courses(vacancy.earlier)]
            tiers = split(common_tiers([among(order, left) for order in orders]), voting.rulings)
            yield from ((voting, tier) for tier in tiers)
            left.difference_update(members(tiers))
            if left.intersection(voting.names.values()):
                return

    def decision(self) -> Decision:
        board, filling, first, ties = self._board, self._filling, self._rounds[0], list(self._ties())
        result, room = first.contest.result, len(board.slots) - self._limits.load(self.holders)
        differs = set(self.holders) != {first.question.candidates[winner] for winner in result["winners"]}
        return Decision(
            verdict=filling.verdict,
            seats=[
                replace(seat, term=filling.term_of(seat.name), accepted=seat.name in self.accepted)
                for seat in board.seats
            ],
            open_seats=len(board.slots) - len(self.holders),
            passed_over=list(board.passed_over.values()),
            recounts=board.recounts,
            reserves=members(tier for _, tier in self._reserves()),
            order=list(map(list, first.tiers(first.contest.order().tiers))),
            tie=next((tie for tie in ties if tie.about != "reserves"), None),
            by_lot=board.by_lot or any(map(board.differ_in_terms, board.drawn)),
            differs=differs,
            ties=ties,
            unfilled=filling.unfilled,
            eligible=filling.eligible,
            runoff=filling.runoff or next((tie.candidates for tie in ties if tie.about == "terms"), []),
            released=[
                limit.name for limit, seats in self._limits.unmet(self.holders) if limit.unfilled and seats > room
            ],
            seat_names=self._seat_names,
            untried_ties=board.untried_ties,
        )
