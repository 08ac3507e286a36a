"""How a correction names the answer that it expects in place of an earlier release's.

An expectation is a value, which may gain new fields, a pattern for a whole text, or a function of the `Difference`.
"""

import re

from .differences import agree


def is_expected(expectation, difference):
    if isinstance(expectation, re.Pattern):
        return isinstance(difference.today, str) and bool(expectation.fullmatch(difference.today))
    return expectation(difference) if callable(expectation) else agree(expectation, difference.today)


def refused(status, refusal, cause=None):
    """Returns the expectations for a request that succeeded, and now gets this refusal."""
    answer = {"status": status, "refusal": refusal} | ({"cause": cause} if cause else {})
    return {"status|body": lambda difference: difference.answer == answer}


def accepted(status, /, **body):
    """Returns the expectations for a request that was refused, and now gets an answer with these fields."""
    return {"status|refusal|cause": lambda difference: agree({"status": status, "body": body}, difference.answer)}


def contests_are(*contests):
    """Expects these contests in the whole answer, for fields that have moved between them."""
    return lambda difference: agree({"body": {"contests": list(contests)}}, difference.answer)


def one_of(*values):
    return lambda difference: any(agree(value, difference.today) for value in values)


def any_text(*patterns):
    return re.compile("|".join(patterns))


def reworded(replacements):
    """Expects the earlier text with these replacements, and no other change."""

    def is_reworded(difference):
        text = difference.earlier
        for pattern, replacement in replacements.items():
            text = re.sub(pattern, replacement, text)
        return text == difference.today

    return is_reworded


def with_acts(*kinds):
    """Expects the earlier acts in their order, with further ones of these kinds among them."""

    def has_only_these(difference):
        if not isinstance(difference.today, list):
            return False
        remaining = list(difference.earlier)
        for act in difference.today:
            if remaining and agree(remaining[0], act):
                del remaining[0]
            elif act["kind"] not in kinds:
                return False
        return not remaining

    return has_only_these
