"""Votes among a handful of weighted voters, which no organiser can open as secret ones.

Earlier releases have opened them, and removing voters can leave one.
The mark `small_classes` lets a test count such a vote.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

import pytest

from ballot.client.api import Refused
from ballot.voting import class_exposure


@contextmanager
def small_classes_if_marked(item: pytest.Item) -> Iterator[None]:
    """Makes the servers in this process treat every exposure as accepted."""
    real = class_exposure.ClassExposure

    def accepted(*arguments, **fields):
        return real(*arguments, **fields)._replace(is_accepted=True)

    with patch.object(class_exposure, "ClassExposure", accepted if item.get_closest_marker("small_classes") else real):
        yield


async def open_by_name_if_exposed(organiser, election):
    """Opens a draft of an earlier release, as an organiser would whom the server now asks about its weights."""
    try:
        return await organiser.open(election)
    except Refused as refused:
        if refused.refusal != "NotSecret":
            raise
    await organiser.amend(election, {"named": True})
    return await organiser.open(election)
