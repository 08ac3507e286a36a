"""A sealed ballot is either cast or tested, never both (Benaloh's cast-or-audit). A test gives its choice away."""

from typing import NamedTuple


class BadTest(ValueError):
    """The text is not the test of a valid ballot in this election. `name` is the protocol's name for the fault."""

    def __init__(self, name: str, reason: str) -> None:
        super().__init__(reason)
        self.name = name


class CheckedTest(NamedTuple):
    """The fingerprint of a tested ballot, and the marks in it."""

    fingerprint: str
    answers: list[list[int | str]]


class UncastBallot:
    """Holds a ballot and its test in memory, and gives out only one of them, once."""

    def __init__(self, fingerprint: str, ballot: bytes, test: str) -> None:
        self.fingerprint = fingerprint
        self._contents: list[tuple[bytes, str]] = [(ballot, test)]

    def test(self) -> str:
        """Returns the text for a checker, and erases the ballot. Raises ValueError."""
        return self._spend()[1]

    def release(self) -> bytes:
        """Returns the ballot to cast, and erases its test. Raises ValueError."""
        return self._spend()[0]

    def _spend(self) -> tuple[bytes, str]:
        try:
            return self._contents.pop()  # In one step, so that two threads cannot get a half each.
        except IndexError:
            raise ValueError("this ballot has been tested or cast: seal another") from None
