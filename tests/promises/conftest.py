"""Servers of this version that take over what earlier releases stored."""

import tarfile

import pytest

from tests.promises.archives import FORMATS, archive_name
from tests.promises.servers import taken_over
from tests.support.hosting import outside_world


@pytest.fixture(params=FORMATS, ids=archive_name)
def kept(request, tmp_path):
    with tarfile.open(request.param) as archive:
        archive.extractall(tmp_path)
    return tmp_path


@pytest.fixture
def old_town(kept):
    with taken_over(kept) as town:
        yield town


@pytest.fixture
def outside():
    with outside_world() as world:
        world.take_shortcuts()
        yield world
