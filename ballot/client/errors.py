"""The base of the client's errors that carry more than a message."""

from typing import Any


class PicklableError(Exception):
    """An error that can leave a worker process, whatever arguments its constructor takes."""

    def __reduce__(self) -> tuple[Any, ...]:
        return Exception.__new__, (type(self), *self.args), vars(self)
