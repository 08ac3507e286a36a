"""How the API shows trustees and their keys."""

from collections.abc import Sequence
from typing import Annotated, Literal, Self

import msgspec

from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.elections.trustees import TrusteeRow
from ...projections.elections.trustees import of as trustees_of
from ...voting.drafts.documents import decode_draft
from ...voting.drafts.draft import ElectionDraft
from ...voting.known_keys import key_hash
from ...voting.life_cycle import PUBLISHED
from ...voting.scheme import has_trustees
from ..plumbing.parse import B64, doc

TrusteeStatus = Literal["invited", "enrolled", "released"]


class TrusteeView(msgspec.Struct, frozen=True):
    """An invited trustee, or a node that holds a key because nobody was invited."""

    number: Annotated[int | None, doc("The position in the definition. In a draft, the order of enrolment.")]
    name: str
    user: Annotated[B64 | None, doc("The trustee's id in this election, shown only to that trustee.")]
    node: Annotated[int | None, doc("The node that has the key.")]
    status: TrusteeStatus
    fingerprint: Annotated[str | None, doc("H(rsa-key, n) in hex, for people to compare.")]
    enrolled_at: Annotated[int | None, doc("The index of the entry with the public key.")]
    released_at: Annotated[int | None, doc("The index of the entry that released the key.")]
    lost: Annotated[bool, doc("The trustee said that the key is lost, and has not released it.")]


def trustee_view(trustee: TrusteeRow, viewer: bytes | None) -> TrusteeView:
    """The trustee as the user with the id `viewer` sees it."""
    status: TrusteeStatus = "invited" if trustee.n is None else "enrolled"
    return TrusteeView(
        number=trustee.number,
        name=trustee.name,
        user=B64(viewer) if viewer and trustee.user == viewer else None,
        node=trustee.node,
        status="released" if trustee.released_at else status,
        fingerprint=None if trustee.n is None else key_hash(trustee.n).hex(),
        enrolled_at=trustee.enrolled_at,
        released_at=trustee.released_at,
        lost=trustee.is_lost,
    )


class KeysEvent(msgspec.Struct, frozen=True):
    """The trustees' keys, after the ballots are published."""

    needed: Annotated[int, doc("How many the count takes.")]
    released: Annotated[int, doc("How many are released.")]
    missing: Annotated[int, doc("How many the count is waiting for.")]

    @classmethod
    def of(cls, row: queries.ElectionRow, draft: ElectionDraft, trustees: Sequence[TrusteeRow]) -> Self:
        if not trustees and not has_trustees(draft.scheme):
            return cls(0, 0, 0)
        nodes = any(trustee.node for trustee in trustees)
        needed, released = draft.needed(len(trustees), nodes=nodes), sum(bool(one.released_at) for one in trustees)
        are_due = row.status == PUBLISHED and not row.count_waits_for and not nodes
        return cls(needed, released, max(0, needed - released) if are_due else 0)


async def keys_of(connection: Connection, row: queries.ElectionRow) -> KeysEvent | None:
    if not row.published_at or row.draft is None:
        return None
    found = (await trustees_of(connection, [row.election]))[row.election]
    return KeysEvent.of(row, decode_draft(row.draft), found)
