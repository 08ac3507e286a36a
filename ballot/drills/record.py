"""Records the steps of a drill as it runs."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from redis.exceptions import RedisError

from ..client.api import NoAnswer, Refused
from ..client.trust import Untrusted
from ..ledger.errors import Unavailable
from .report import DrillResult, Step


class Failed(Exception):
    """The cluster did something wrong. The message says what."""


class Recorder:
    """Collects the steps of one drill. `tell` gets each one when it is over."""

    def __init__(self, drill: str, tell: Callable[[str, Step], None] = lambda drill, step: None) -> None:
        self.drill, self._tell = drill, tell
        self._begun = time.monotonic()
        self.steps: list[Step] = []
        self.measured: dict[str, float] = {}

    @contextmanager
    def step(self, what: str) -> Iterator[Step]:
        """One step. An error in it is written into the report and ends the drill."""
        step, begun = Step(what), time.monotonic()
        self.steps.append(step)
        try:
            yield step
        except (Failed, NoAnswer, Refused, Untrusted, Unavailable, TimeoutError) as error:
            step.ok, step.saw = False, str(error) or type(error).__name__
            raise Failed(step.saw) from error
        except RedisError as error:
            step.ok = False
            step.saw = f"Redis failed: {error}"
            raise Failed(step.saw) from error
        finally:
            step.ms = round(1000 * (time.monotonic() - begun), 1)
            self._tell(self.drill, step)

    def report(self) -> DrillResult:
        passed = all(step.ok for step in self.steps)
        return DrillResult(self.drill, passed, round(time.monotonic() - self._begun, 2), self.steps, self.measured)


def expect(condition: bool, otherwise: str) -> None:
    """Raises Failed unless the condition is true."""
    if not condition:
        raise Failed(otherwise)
