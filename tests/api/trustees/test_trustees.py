"""What a worker checks of trustees before consensus hears of it, and what users are told about keys."""

from dataclasses import replace
from types import SimpleNamespace
from typing import Any

import msgspec
import pytest

from ballot.http.plumbing.parse import B64, decode
from ballot.http.services import Services
from ballot.http.views.trustees import KeysEvent, trustee_view
from ballot.ledger.format import rsa
from ballot.ledger.format.checkpoint import Checkpoint, assemble, cosign
from ballot.ledger.format.merkle import Tree
from ballot.ledger.format.proof import leaf_hash
from ballot.projections.elections.trustees import TrusteeRow
from ballot.schemes.blind.actions.trustee_keys import ReleaseBody, _check_key, _check_point
from ballot.schemes.blind.projections.trustees import KeyProgress, with_key
from ballot.schemes.blind.voting.definition import ListedTrustee, Registrar, with_keys
from ballot.schemes.blind.voting.trustee import release_message
from ballot.voting.definitions.definition import Roll, decode_definition, encode_definition
from ballot.voting.definitions.question import Question
from ballot.voting.drafts.draft import ElectionDraft
from ballot.voting.drafts.editing import amended, draft_of
from ballot.voting.drafts.requests import DraftBody, DraftChange
from ballot.voting.election.preparing import common_part
from tests.support.services import StubLedger, make_deps, refuses
from tests.world.keys import factors_of, node_key, trustee_key
from tests.world.log import ORIGIN, genesis

EID = b"e" * 32
DRAFT = ElectionDraft("Board", [Question("Who?", "plurality", ["A", "B"], 1)], 0, 0)
TREE = Tree()
for leaf in range(9):
    TREE.append(leaf_hash(bytes([leaf])))


def row(number: int | None, **more: Any) -> TrusteeRow:
    n = None if number is None else rsa.modulus(trustee_key(number))
    return TrusteeRow(b"d" * 16, number, f"Trustee {number}", n, bytes(16), 5, 6, **more)


TRUSTEES = [row(1), row(2), row(3)]


def released(number: int, of: int | None = None) -> TrusteeRow:
    return with_key(row(number), KeyProgress(*factors_of(of or number), released_at=9))


# -- how many keys


def test_more_than_half_are_needed_unless_the_draft_says_otherwise() -> None:
    assert [DRAFT.needed(trustees) for trustees in (0, 1, 2, 3, 4, 9)] == [1, 1, 2, 2, 3, 5]
    four = draft_of(decode(DraftBody, b'{"title":"T","questions":[],"k":4}'))
    assert (four.k, four.needed(9), amended(four, DraftChange(title="Other")).k) == (4, 4, 4)
    assert amended(four, DraftChange(k=0)).k == 0
    for k in (b"10", b"-1", b"null", b'"2"', b"2.5"):
        with refuses("MalformedBody"):
            decode(DraftBody, b'{"title":"T","questions":[],"k":%s}' % k)


def test_the_definition_has_the_trustees_in_their_order_and_no_k_beyond_them() -> None:
    trustees = [ListedTrustee(f"Trustee {number}", rsa.modulus(trustee_key(number)).hex()) for number in (2, 1, 3)]
    common = common_part(DRAFT, Roll(1, "0" * 64), genesis())

    def defined(k: int) -> bytes:
        draft = amended(DRAFT, DraftChange(k=k))
        return encode_definition(with_keys(common, draft, draft.needed(3), trustees, [Registrar(1, "f" * 768)]))

    made = decode_definition(defined(3))
    assert (made.trustees, made.k) == (trustees, 3)
    with refuses("BadDefinition"):
        defined(4)


def election_in(status: str, waits_for: str | None = None) -> Any:
    return SimpleNamespace(status=status, count_waits_for=waits_for)


def test_the_count_waits_for_good_keys_and_only_between_board_and_count() -> None:
    bad = released(2, of=3)
    for trustees, state in (
        (TRUSTEES, KeysEvent(2, 0, 2)),
        ([released(1), row(2), row(3)], KeysEvent(2, 1, 1)),
        ([released(1), bad], KeysEvent(2, 1, 1)),
        ([*map(released, (1, 2, 3))], KeysEvent(2, 3, 0)),
    ):
        assert KeysEvent.of(election_in("published"), DRAFT, trustees) == state
    for status in ("draft", "open", "closed", "tallied"):
        assert KeysEvent.of(election_in(status), DRAFT, TRUSTEES).missing == 0
    assert KeysEvent.of(election_in("published", "organiser"), DRAFT, TRUSTEES).missing == 0
    shown = [trustee_view(one, b"") for one in (row(None), row(1), released(1), bad)]
    assert [one.status for one in shown] == ["invited", "enrolled", "released", "enrolled"]
    assert [one.released_at for one in shown] == [None, None, 9, None]


def test_a_trustees_id_is_shown_to_that_trustee_alone() -> None:
    """An organiser who invites an address would learn its id, and by it read in the log where else it takes part."""
    one = row(None)
    assert one.user is not None
    assert trustee_view(one, one.user).user == B64(one.user)
    assert trustee_view(one, bytes(15) + b"x").user is None


# -- a release


def release(number: int = 1, *, size: int = 7, signer: int | None = None, **changes: Any) -> ReleaseBody:
    p, q = factors_of(number)
    root = TREE.root(size) if size <= TREE.size else bytes(32)
    signature = rsa.sign(trustee_key(signer or number), release_message(EID, size, root))
    fields: dict[str, Any] = {"p": p, "q": q, "size": size, "root": root, "signature": signature, **changes}
    return msgspec.convert(
        {name: B64(value) if isinstance(value, bytes) else value for name, value in fields.items()}, ReleaseBody
    )


P, Q = factors_of(1)


@pytest.mark.parametrize(
    ("changes", "name"),
    [
        *(({"p": p}, "BadTrusteeKey") for p in (factors_of(2)[0], P[1:], P + b"\0", bytes(192))),
        ({"p": Q, "q": P}, "BadTrusteeKey"),
        ({"signer": 2}, "BadSignature"),
        ({"signature": b""}, "BadSignature"),
        ({"root": bytes(31)}, "CheckpointDiffers"),
        ({"root": bytes(32)}, "BadSignature"),
    ],
    ids=str,
)
async def test_a_key_is_known_by_its_factors_and_a_bad_one_refused_by_name(changes: dict[str, Any], name: str) -> None:
    assert [await _check_key(release(number), EID, TRUSTEES) for number in (1, 2, 3)] == [1, 2, 3]
    with refuses(name):
        await _check_key(release(**changes), EID, TRUSTEES)


async def test_a_modulus_that_is_no_product_of_two_primes_is_refused_at_its_release() -> None:
    """Nobody can see that in a modulus; whoever enrolled it has withheld a key."""
    q = int.from_bytes(Q, "big")
    enrolled = replace(row(1), n=(q * (q + 2)).to_bytes(384, "big"))
    with refuses("BadTrusteeKey"):
        await _check_key(release(p=(q + 2).to_bytes(192, "big"), q=Q), EID, [enrolled])


class Point(StubLedger):
    """Has the tree of nine entries and a checkpoint of eight."""

    async def checkpoint(self) -> bytes:
        point = Checkpoint(ORIGIN, 8, TREE.root(8))
        return assemble(point, [cosign(node_key(1), f"{ORIGIN}/node1", point, 1)])

    async def consistency(self, old: int, new: int) -> list[bytes]:
        return TREE.consistency_proof(old, new)


@pytest.mark.parametrize(
    ("size", "changes", "name"),
    [
        (4, {}, "CheckpointTooEarly"),
        (7, {"root": bytes(32)}, "CheckpointDiffers"),
        (8, {"root": bytes(32)}, "CheckpointDiffers"),
        (9, {}, "Unavailable"),
        (10, {}, "BadRange"),
    ],
)
async def test_only_a_checkpoint_of_this_log_over_the_whole_board_is_taken(
    size: int, changes: dict[str, Any], name: str
) -> None:
    services = Services(make_deps(Point(applied=9)))
    for good in (5, 7, 8):
        await _check_point(services, release(size=good), 5, 9)
    with refuses(name):
        await _check_point(services, release(size=size, **changes), 5, 9)
