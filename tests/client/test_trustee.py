"""A trustee against a cluster in memory: what is signed, and everything that must keep a key from being released."""

from collections.abc import Callable
from typing import Any

import pytest

from ballot.client.api import NoAnswer
from ballot.client.trust import Fork, Untrusted
from ballot.client.voter import NotReady
from ballot.client.wallet import MemoryStore
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64
from ballot.schemes.blind.client.trustee import Trustee
from tests.world.cluster import NAME, USER, TrusteeCluster, TrusteeLine, make_definition
from tests.world.election import ELECTION
from tests.world.keys import long_key

KEY = long_key(4)
N = rsa.modulus(KEY)


class TrusteeAtWork:
    def __init__(self) -> None:
        self.cluster = TrusteeCluster()
        self.line = TrusteeLine(self.cluster)
        self.store = MemoryStore()
        self.trustee = self.new_trustee()

    def new_trustee(self) -> Trustee:
        """The same person later: what was stored is remembered."""
        return Trustee(self.line.account(), self.line.log(self.store), KEY)


@pytest.fixture
def scene() -> TrusteeAtWork:
    return TrusteeAtWork()


async def test_who_is_not_invited_enrols_nothing(scene: TrusteeAtWork) -> None:
    scene.cluster.view["trustees"][0]["user"] = None
    with pytest.raises(NotReady, match="not invited"):
        await scene.trustee.invitation(ELECTION)


async def test_a_node_that_recorded_another_key_is_found_out(scene: TrusteeAtWork) -> None:
    record = scene.cluster.enrol

    def swapped(fields: Any) -> dict[str, Any]:
        record(fields)
        public = {"election": ELECTION, "user": USER, "name": NAME, "n": rsa.modulus(long_key(5))}
        return {"index": scene.cluster.append("TrusteeEnrolled", public).index}

    scene.cluster.enrol = swapped  # type: ignore[method-assign]
    with pytest.raises(Untrusted, match="not the TrusteeEnrolled"):
        await scene.trustee.enrol(await scene.trustee.invitation(ELECTION))


@pytest.mark.parametrize("status", ["draft", "closed"])
async def test_nothing_is_released_before_the_board_is_published(scene: TrusteeAtWork, status: str) -> None:
    if status == "closed":
        scene.cluster.hold(N)
        scene.cluster.view |= {"published_at": None, "status": status}
    with pytest.raises(NotReady):
        await scene.trustee.board(ELECTION)


OTHER = {"election": ELECTION, "eid": bytes(32)}
FALSE: dict[str, Callable[[TrusteeCluster], dict[str, Any]]] = {
    "another definition": lambda it: {"definition": b64(make_definition(it.genesis, title="Another"))},
    "another election's board": lambda it: {
        "published_at": it.append("BallotsPublished", OTHER | {"last": True}).index,
    },
    "no board": lambda it: {"published_at": True},
    "a board before the close": lambda it: {"closed_at": it.published_at, "published_at": it.closed_at},
    "no close": lambda it: {
        "closed_at": it.append("ElectionStarted", OTHER).index,
        "published_at": it.append("BallotsPublished", {}).index,
    },
}
"""What a node shows instead of the truth."""


@pytest.mark.parametrize("shown", FALSE.values(), ids=FALSE)
async def test_a_log_that_does_not_say_so_keeps_the_key_here(
    scene: TrusteeAtWork, shown: Callable[[TrusteeCluster], dict[str, Any]]
) -> None:
    scene.cluster.hold(N)
    scene.cluster.view |= shown(scene.cluster)
    with pytest.raises(Untrusted):
        await scene.trustee.board(ELECTION)
    assert scene.line.posted == []


@pytest.mark.parametrize(("n", "last"), [(rsa.modulus(long_key(6)), True), (N, False)], ids=["another key", "a part"])
async def test_a_key_that_is_not_asked_for_yet_stays_here(scene: TrusteeAtWork, n: bytes, last: bool) -> None:
    scene.cluster.hold(n, last=last)
    with pytest.raises(Untrusted):
        await scene.trustee.board(ELECTION)


async def test_void_entries_that_look_like_the_end_of_the_election_keep_the_key_here(scene: TrusteeAtWork) -> None:
    """While people vote, the leader appends another opening, which needs no attestations, a close and a board."""
    scene.cluster.open(make_definition(scene.cluster.genesis, attested=True))
    scene.cluster.opening_is_void = True
    scene.cluster.hold(N)
    with pytest.raises(Untrusted, match="confirms this opening"):
        await scene.trustee.board(ELECTION)


async def test_a_checkpoint_that_no_majority_signed_keeps_the_key_here(scene: TrusteeAtWork) -> None:
    scene.cluster.hold(N)
    scene.cluster.cosigners = 1
    with pytest.raises(Untrusted):
        await scene.trustee.board(ELECTION)


async def test_a_log_that_was_rewritten_since_the_enrolment_keeps_the_key_here(scene: TrusteeAtWork) -> None:
    scene.cluster.append("Note", {"said": "then"})
    await scene.trustee.enrol(await scene.trustee.invitation(ELECTION))
    other = TrusteeAtWork()
    other.cluster.append("Note", {"said": "now"})
    other.cluster.hold(N)
    other.store = scene.store
    with pytest.raises(Fork):
        await other.new_trustee().board(ELECTION)


async def test_a_release_that_is_not_in_the_log_is_noticed(scene: TrusteeAtWork) -> None:
    scene.cluster.hold(N)
    board = await scene.trustee.board(ELECTION)
    scene.line.spoil = {"index": 1, "last": 99}
    with pytest.raises((Untrusted, NoAnswer)):
        await scene.trustee.release(board)
