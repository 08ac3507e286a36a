"""What a node tells its admins while Redis is down."""

from ballot.http.routes.diag import Diagnosis, Locks
from ballot.http.services import Services
from tests.support.services import StubLedger, make_deps


async def test_without_redis_a_node_answers_and_says_that_it_is_failing():
    diagnosis = Diagnosis(Services(make_deps(StubLedger())))
    assert await diagnosis.locks() == Locks(enabled=True, failing=True, held=[], filled=0.0)
