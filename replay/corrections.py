"""The corrections of an election in words, for terminals."""

from datetime import datetime

from ..voting.events import CORRECTIONS

_EARLIER = {"roll": "the roll as it was at the opening", "members": "the members as they were when the meeting began"}
_OTHER_VERDICTS = {
    "carried": "it would have been carried",
    "not_carried": "it would not have been carried",
    "no_quorum": "there would have been no quorum",
    "quorum": "there would have been a quorum",
    "no_majority": "these votes would not have been the majority needed",
    "majority": "a candidate who missed the majority needed would have reached it",
}


def correction_words(kind: str, text: str, before: datetime | None, closes: datetime | None, count: int = 0) -> str:
    """
    >>> correction_words("key_lost", "Ada", None, None)
    'trustee Ada said that the key is lost'
    """
    if kind == "notice" and not text:
        return "the notice was taken off the ballot"
    values = {"text": " ".join(text.split()), "before": written(before), "closes": written(closes)}
    return CORRECTIONS.get(kind, "corrected").format(count=count, **values)


def other_verdict_words(verdict: str, of: str, voters: int) -> str:
    """
    >>> other_verdict_words("no_quorum", "roll", 10)
    'With the roll as it was at the opening (10 entitled), there would have been no quorum.'
    """
    return f"With {_EARLIER[of]} ({voters} entitled), {_OTHER_VERDICTS[verdict]}."


def period(first: str, last: str | None) -> str:
    """When a correction was made, which may consist of several changes.

    >>> period("14:13", "14:21"), period("14:13", "14:13"), period("14:13", None)
    ('14:13 until 14:21', '14:13', '14:13')
    """
    return f"{first} until {last}" if last and last != first else first


def written(time: datetime | None) -> str:
    return f"{time:%Y-%m-%d %H:%M %Z}" if time else ""
