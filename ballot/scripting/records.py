"""What the client's calls return."""

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from ..voting.uncast_ballot import UncastBallot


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
    none, and `index` is 0. Only a ballot of the mix-net has a `fingerprint`.
    """

    index: int
    already_cast: bool
    receipt: str = field(repr=False)
    fingerprint: str | None = None


class SealedBallot:
    """A ballot that is only in memory. Call `test` or `cast`, once: after either, both raise ValueError."""

    def __init__(self, ballot: UncastBallot, cast: Callable[[], Recorded]) -> None:
        self.fingerprint = ballot.fingerprint
        self._ballot = ballot
        self._cast = cast

    def test(self) -> str:
        """Returns the text for a checker, which shows the answers. This ballot can then never be cast."""
        return self._ballot.test()

    def cast(self) -> Recorded:
        """Casts this ballot, unless the wallet has an earlier one. After NoAnswer, call `Ballot.vote`."""
        return self._cast()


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
