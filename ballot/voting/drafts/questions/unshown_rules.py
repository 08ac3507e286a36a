"""A question shows only the seats and limits that its candidates need. Sending it back must not lose the others."""

from collections.abc import Mapping, Sequence

import msgspec
from msgspec import UNSET
from msgspec.structs import replace

from ...contests.ballot import detail_limits, with_candidates
from ...contests.model import Detail, DraftContest, Nominee, with_terms
from ...counting.seat_rules import SeatLimit

_FITTED_RULES = ("seats", "terms", "seat_names", "points")


def with_unshown_rules(contest: DraftContest, shown: DraftContest, sent: DraftContest) -> DraftContest:
    """`shown` is the contest as its question had it, and `sent` as it came back. Only what differs is changed."""
    own, before, after = map(_limits_by_name, (contest, shown, sent))
    details = [
        _without_limit(detail) if _is_overridden(sent, detail, [], before) else detail for detail in contest.details
    ]
    derived = {limit.name: limit for limit in detail_limits(replace(sent, details=details), [])}
    limits = {name: limit for name, limit in own.items() if name not in before}
    for name, limit in after.items():
        whole = own.get(name) or derived.get(name)
        if whole and name in before and _bounds(limit) == _bounds(before[name]):
            limit = replace(whole, candidates=limit.candidates)
        is_announced = contest.unstated_limits is not None and name in own
        limits |= {name: limit} if is_announced else _beyond(limit, derived.get(name))
    untouched = [rule for rule in _FITTED_RULES if sent.rules.get(rule) == shown.rules.get(rule)]
    rules = sent.rules | {"limits": msgspec.to_builtins(list(limits.values()))}
    if "seats" in untouched:
        rules |= {rule: contest.rules[rule] for rule in untouched if rule in contest.rules}
    return with_candidates(replace(sent, rules=rules, details=details), sent.candidates)


def with_stored_limits(stored: DraftContest, accepted: Sequence[Nominee]) -> DraftContest:
    """For a confirmed ballot of version 0.4, whose limits the committee may have corrected by hand."""
    usual = {limit.name: limit for limit in detail_limits(stored, accepted)}
    details = [
        _without_limit(detail) if detail.at_most and _is_overridden(stored, detail, accepted, usual) else detail
        for detail in stored.terms.details
    ]
    contest = with_terms(stored, details=details)
    derived = {limit.name: limit for limit in detail_limits(contest, accepted)}
    limits: dict[str, SeatLimit] = {}
    for name, limit in _limits_by_name(stored).items():
        reserved = derived[name].at_least if name in derived else UNSET
        if reserved and limit.at_least == min(reserved, len(limit.candidates)):
            limit = replace(limit, at_least=reserved)  # That version reserved no more seats than it had candidates for.
        limits |= _beyond(limit, derived.get(name))
    return replace(contest, rules=contest.rules | {"limits": msgspec.to_builtins(list(limits.values()))})


def _limits_by_name(contest: DraftContest) -> dict[str, SeatLimit]:
    return {limit.name: limit for limit in contest.limits}


def _bounds(limit: SeatLimit) -> SeatLimit:
    return replace(limit, candidates=[])


def _without_limit(detail: Detail) -> Detail:
    return replace(detail, at_most=0, at_least=0, unfilled=UNSET, sitting=[])


def _is_overridden(
    sent: DraftContest, detail: Detail, accepted: Sequence[Nominee], shown: Mapping[str, SeatLimit]
) -> bool:
    """Whether somebody was taken out of one of this detail's limits, or such a limit was removed although it binds."""
    stated = _limits_by_name(sent)
    for limit in detail_limits(with_terms(sent, details=[detail]), accepted):
        binds = limit.at_most is UNSET or limit.at_most < min(len(limit.candidates), sent.seats)
        is_kept = limit.name in stated and set(limit.candidates) <= set(stated[limit.name].candidates)
        if limit.name in shown and binds and not is_kept:
            return True
    return False


def _beyond(limit: SeatLimit, derived: SeatLimit | None) -> dict[str, SeatLimit]:
    """What a contest must state itself, so that the limit of a detail becomes this one."""
    if derived is None:
        return {limit.name: limit}
    added = [candidate for candidate in limit.candidates if candidate not in derived.candidates]
    return {limit.name: replace(limit, candidates=added)} if added or _bounds(limit) != _bounds(derived) else {}
