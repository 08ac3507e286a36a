"""Prints what is due in a meeting."""

from collections.abc import Iterator, Mapping
from typing import Any

Fields = Mapping[str, Any]

STEPS = {
    "close": "close the vote",
    "count": "await the count",
    "ruling": "rule on the tie",
    "further_round": "hold a further round",
    "repeat": "repeat it, for want of a quorum",
    "vote": "open the vote",
    "reword": "reword it as amended",
    "declare": "declare the unopposed elected",
    "discuss": "discuss",
}
WARNINGS = {
    "no_quorum": "the quorum is missing",
    "lot": "a tie is decided by lot",
    "members_answered": "absent members have answered, which counts only in a vote",
    "exclusions_differ": "it does not exclude the same members as its motion",
}


def open_business_lines(meeting: Fields, business: Fields) -> Iterator[str]:
    """Yields a line for each entry, warning and vacancy. A vote has the number that the agenda above it prints."""
    yield "Open business:" if business["entries"] else "No business is open."
    for entry in business["entries"]:
        subject = _subject(meeting, entry["vote"] or entry["item"], entry["question"])
        yield f"  {subject}: {STEPS.get(entry['kind'], entry['kind'])}"
        yield from (f"    warning: {_warning(meeting, warning)}" for warning in entry["warnings"])
    for vacancy in business["vacancies"]:
        seats = "1 seat" if vacancy["seats"] == 1 else f"{vacancy['seats']} seats"
        yield f"Vacant: {seats} of {_subject(meeting, vacancy['vote'], vacancy['question'])}"


def warnings_on(meeting: Fields, business: Fields | None, vote: str) -> Iterator[str]:
    """Yields what the chair should know before this vote opens."""
    for entry in business["entries"] if business else ():
        if entry["vote"] == vote:
            if entry["kind"] == "reword":
                yield "an amendment was carried, but the wording has not changed: `ballot meeting add --change`"
            yield from (_warning(meeting, warning) for warning in entry["warnings"])


def _subject(meeting: Fields, item: str, question: int | None = None) -> str:
    for number, vote in enumerate(meeting["votes"], 1):
        if vote["id"] == item:
            is_one_of_several = question is not None and len(vote["questions"]) > max(1, question)
            detail = f" ({vote['questions'][question]['text']})" if is_one_of_several else ""
            return f"vote {number}, {vote['title']}{detail}"
    return next((str(other["title"]) for other in meeting["agenda"]["items"] if other["id"] == item), item)


def _warning(meeting: Fields, warning: Fields) -> str:
    if warning["code"] == "obstacle":
        return f"it cannot open: {warning['obstacle']['detail']}"
    if warning["code"] == "office_open":
        return f"its result would wait for {_subject(meeting, warning['vote'])}: settle or annul that first"
    return WARNINGS.get(warning["code"], str(warning["code"]))
