"""Gives candidates the spelling of a later round. `names` has the new spelling for each old one.

`web/lib/further-rounds/respelling.mjs` is the port.
"""

import dataclasses
from collections.abc import Iterable, Mapping, Sequence

from msgspec import to_builtins
from msgspec.structs import replace

from ..counting.seat_rules import limits_of
from ..definitions.one_office import OneOffice
from ..seating.contest import Contest
from ..seating.decision_types import Ruling, Step, Withdrawal


def _respelled(listed: Iterable[str], names: Mapping[str, str]) -> list[str]:
    return [names.get(name, name) for name in listed]


def respelled_contest(contest: Contest, names: Mapping[str, str]) -> Contest:
    question, rules = contest.question, dict(contest.question.rules)
    if limits := limits_of(question):
        rules["limits"] = to_builtins([replace(own, candidates=_respelled(own.candidates, names)) for own in limits])
    if isinstance(ratios := rules.get("ratios"), dict):
        rules["ratios"] = {names.get(name, name): ratio for name, ratio in ratios.items()}
    if isinstance(default := rules.get("default_option"), str):
        rules["default_option"] = names.get(default, default)
    options, declared = _respelled(question.options, names), _respelled(question.declared, names)
    return dataclasses.replace(contest, question=replace(question, options=options, declared=declared, rules=rules))


def respelled_step(step: Step, names: Mapping[str, str]) -> Step:
    if isinstance(step, Ruling):
        candidates, chosen = _respelled(step.candidates, names), _respelled(step.chosen, names)
        return dataclasses.replace(step, candidates=candidates, chosen=chosen)
    if isinstance(step, Withdrawal):
        return Withdrawal(step.question, names.get(step.name, step.name))
    return dataclasses.replace(step, contest=respelled_contest(step.contest, names))


def joined_people(one_office: OneOffice, same: Sequence[Sequence[str]], everybody: Iterable[str]) -> OneOffice:
    """The rule in which the names of each list in `same` are one person too."""
    if not (one_office and same):
        return one_office
    people = [[name] for name in everybody] if one_office is True else one_office
    for names in same:
        known = [person for person in people if not set(person).isdisjoint(names)]
        people = [*(person for person in people if person not in known), sorted(set(names).union(*known))]
    return people
