"""The rules that differ in a further round, in words. `web/ui/charts/changed-rules.mjs` says the same on pages."""

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..voting.counting.traits import traits_of
from .catalogue import Catalogue
from .statements.names import requirement

QUALIFIERS = ("quorum_by", "quorum_of", "abstentions_of", "half_suffices")
STRUCTURED = (
    "conditions",
    "limits",
    "further_rounds",
    "terms",
    "seat_names",
    "points",
    "groups",
    "grades",
    "answers",
    "ratios",
)
MESSAGES = {
    "count_by": "motion.count_by.{}",
    "method": "method.{}",
    "replacement": "rule.replacement.{}",
    "min_yes": "rule.min_yes",
    "terms": "rule.terms",
    "seat_names": "rule.seat_names",
    "per_candidate": "rule.per_candidate",
    "points": "rule.points",
    "quota_required": "rule.quota",
    "default_option": "rule.default",
    "option_quorum": "rule.default.quorum",
    "none_of_these": "rule.none",
    "unranked": "rule.{}",
    "grades": "rounds.rule.answers",
}
BY_MARKING = {"some": "rounds.rule.approval", "votes": "rounds.rule.cumulative"}
"""The messages for the methods whose own message needs the number of choices."""


def rules_in_words(words: Catalogue, written: Sequence[str], in_meeting: bool) -> str:
    """A rule without a message stays as it is written.

    >>> from .catalogue import catalogue
    >>> rules_in_words(catalogue("en"), ["quorum: 5", "quorum_by: weight"], in_meeting=False)
    'Quorum: at least 5 of the votes must be cast'
    """
    pairs = (line.split(": ", 1) for line in written)
    rules = {rule: json.loads(value) if rule in STRUCTURED else value for rule, value in pairs}
    phrases = (
        phrase.rstrip(".。")
        for rule in rules
        if rule not in QUALIFIERS
        for phrase in _phrases(words, rule, rules, in_meeting)
    )
    return "; ".join(dict.fromkeys(phrases)) or words("rounds.rule.none")


def _phrases(words: Catalogue, rule: str, rules: Mapping[str, Any], in_meeting: bool) -> Iterator[str]:
    value = rules[rule]
    match rule:
        case "needs" | "of" | "conditions":
            yield from _majority(words, rules, in_meeting)
        case "quorum":
            key = "rule.quorum.members" if rules.get("quorum_of") == "members" else "motion.quorum"
            yield words(f"{key}.{rules.get('quorum_by', 'heads')}", needs=amount(words, value))
        case "abstention_ceiling":
            if (of := rules.get("abstentions_of", "took_part")) in ("yes_no", "counted"):
                yield words("rule.abstentions.counted", needs=amount(words, value))
            else:
                yield words("rule.abstentions", share=_requirement(words, value, of, in_meeting))
        case "ties":
            yield words({"open": "rule.ties", "decide": "rule.ties.decide"}.get(value, "rounds.rule.lot"))
        case "limits":
            for limit, bound in ((own, bound) for own in value for bound in ("at_least", "at_most") if bound in own):
                yield words(
                    f"rule.{bound}", name=limit["name"], names=", ".join(limit["candidates"]), number=limit[bound]
                )
        case "further_rounds":
            yield words("rounds.rule.further_rounds", number=len(value))
            yield from (phrase for plan in value for phrase in _majority(words, plan, in_meeting))
        case "ratios":
            yield from (words("rule.ratio", name=name, ratio=str(ratio)) for name, ratio in value.items())
        case _:
            key = MESSAGES.get(rule, f"rounds.rule.{rule}").format(value)
            text = ", ".join(map(str, value)) if isinstance(value, list) else value
            values = dict.fromkeys(("number", "name", "terms", "points"), text)
            key = BY_MARKING.get(traits_of(value).marking or "", key) if rule == "method" else key
            yield words(key, **values) if key in words else f"{rule}: {text}"


def _majority(words: Catalogue, rules: Mapping[str, Any], in_meeting: bool) -> Iterator[str]:
    for own in rules.get("conditions", [rules] if rules.keys() & {"needs", "of"} else []):
        phrase = _requirement(words, own.get("needs", ">1/2"), own.get("of", "counted"), in_meeting)
        scope = ", ".join(filter(None, [own.get("group"), own.get("by") and words(f"condition.by.{own['by']}")]))
        yield f"{phrase} ({scope})" if scope else phrase


def _requirement(words: Catalogue, needs: str | int, of: str, in_meeting: bool) -> str:
    return words(requirement(needs, of, in_meeting).key, needs=amount(words, str(needs)), number=needs)


def amount(words: Catalogue, rule: str) -> str:
    """
    >>> from .catalogue import catalogue
    >>> [amount(catalogue("en"), rule) for rule in (">1/2", ">=2/3", "7", ">=1/1")]
    ['more than half', 'at least 2/3', 'at least 7', '100%']
    """
    share = rule.lstrip(">=")
    key = "motion.more" if rule == f">{share}" else "motion.least"
    if share == "1/1":
        return words.percent(1, 1)
    part, _, whole = share.partition("/")
    if whole and int(whole) > 10 and 1000 % int(whole) == 0:  # Statutes say "8%", and not "2/25".
        return words(key, share=words.percent(int(part), int(whole)))
    return words(f"{key}.half") if share == "1/2" else words(key, share=share)
