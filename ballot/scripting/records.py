"""What the client's calls return."""

from dataclasses import dataclass, field
from datetime import datetime
from typing import Any


@dataclass(frozen=True)
class Election:
    """An election. Once it is opened, the log proves its `title`, `questions`, `named` and `notice`.

    In a `named` vote, the members will see who voted how. `status` and `raw` are the server's word.
    """

    id: str
    status: str
    title: str
    questions: list[dict[str, Any]]
    named: bool
    notice: str
    raw: dict[str, Any] = field(repr=False)


@dataclass(frozen=True)
class ListedElection:
    """An election in a list, which is the server's word."""

    id: str
    status: str
    title: str
    raw: dict[str, Any] = field(repr=False)


@dataclass(frozen=True)
class VerifiedEvent:
    """Entry `index` of the log, which proves everything here but `void`. A void event broke a rule and changed nothing.

    `meaning` is empty unless it says better than `kind` what happened. `fields` is empty for an unknown kind.
    """

    index: int
    time: datetime
    kind: str
    meaning: str
    void: bool
    hash: str
    fields: dict[str, Any] = field(repr=False)


@dataclass(frozen=True)
class Recorded:
    """A ballot in entry `index` of the log. With `already_cast`, the answers of an earlier call count.

    The `receipt` may show the vote after the count. If the ballot was published before its receipt arrived, there is
    none, and `index` is 0.
    """

    index: int
    already_cast: bool
    receipt: str = field(repr=False)


@dataclass(frozen=True)
class Outcome:
    """What one question has come to, after its rules, rulings and further rounds."""

    text: str
    verdict: str
    winners: list[str]


@dataclass(frozen=True)
class Results:
    """The result as the server states it. It is `final` once a majority of the nodes has counted the same."""

    final: bool
    outcomes: list[Outcome]
    raw: dict[str, Any] = field(repr=False)
