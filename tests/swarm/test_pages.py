"""The files whose headers `make swarm-test` checks."""

import pytest

from ballot.http.plumbing.caching import LEAST_BYTES
from tests.swarm.pages import MEDIA
from tests.swarm.stack import ROOT


@pytest.mark.parametrize("path", [path for path in MEDIA if not path.endswith("/")])
def test_a_sample_is_large_enough_to_be_compressed(path):
    assert (ROOT / f"web{path}").stat().st_size > LEAST_BYTES
