"""The state of a trial cluster that `ballot up` started: its first organiser's link, and its sample election."""

import hmac
import os
import secrets
from hashlib import sha256
from pathlib import Path

import msgspec

SAMPLE_DOMAIN = "sample.example"
"""The domain of the people in the sample election. Nobody sees their mail."""


class SampleProgress(msgspec.Struct, frozen=True):
    """The sample election: the present step, and how much is done."""

    election: str = ""
    doing: str = ""
    done: int = 0
    total: int = 0


class LocalState:
    """`ballot up` makes the `folder`. A link for the first organiser works once."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._link, self._used, self._sample = folder / "organiser-link", folder / "organiser", folder / "sample.json"
        self._expected = folder / "expected-organiser"

    def make_link(self) -> str:
        """A new token for the first organiser. Empty if there is one already."""
        self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        if self._used.exists():
            return ""
        token = secrets.token_urlsafe(24)
        self._link.write_text(sha256(token.encode()).hexdigest())
        return token

    def end_link(self) -> None:
        """No token works any more, because somebody has a role already."""
        self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        self._link.unlink(missing_ok=True)
        self._used.touch()

    @property
    def has_link(self) -> bool:
        return self._link.exists()

    def use_link(self, token: str) -> bool:
        """Whether this is the token. It is then used up: of two requests at the same time only one gets True."""
        try:
            right = hmac.compare_digest(self._link.read_text(), sha256(token.encode()).hexdigest())
            if right:
                os.rename(self._link, self._used)
            return right
        except FileNotFoundError:
            return False

    def restore_link(self) -> None:
        """Makes the token valid again, because the request failed."""
        os.rename(self._used, self._link)

    def expect_organiser(self, address: str) -> None:
        """This address becomes an organiser as soon as it gets an account. If it is empty, nobody does."""
        self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        self._expected.write_text(address, encoding="utf-8")

    @property
    def expected_organiser(self) -> str:
        try:
            return self._expected.read_text(encoding="utf-8")
        except FileNotFoundError:
            return ""

    @property
    def sample(self) -> SampleProgress:
        try:
            return msgspec.json.decode(self._sample.read_bytes(), type=SampleProgress)
        except FileNotFoundError, msgspec.MsgspecError:
            return SampleProgress()

    def note_sample(self, sample: SampleProgress) -> None:
        """Writes the whole file at once, because a node may be reading it."""
        new = self._sample.with_suffix(".new")
        new.write_bytes(msgspec.json.encode(sample))
        os.replace(new, self._sample)
