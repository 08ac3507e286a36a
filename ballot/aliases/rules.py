"""Functions that `voting.attestation` and `voting.trustee` offered, on top of today's rule book.

Their `view` gives the columns of a row by the name of its table, as `replay.rebuild.memory.PublicState` does.
"""

from collections.abc import Callable, Sequence
from typing import Any, cast

from ..ledger.decision import Refusal
from ..ledger.format.entry import decode_map
from ..ledger.format.members import Membership, NodeRecord, membership_of
from ..schemes.blind.voting import board, casting
from ..schemes.blind.voting.casting import CredentialUnused
from ..schemes.blind.voting.definition import BlindDefinition
from ..schemes.blind.voting.trustee import node_name
from ..voting import events as e
from ..voting import tables as t
from ..voting.commands import Command
from ..voting.election import book, count, nodes
from ..voting.known_keys import key_hash
from ..voting.state import TableRow

Offered = Callable[[bytes], tuple[int, bytes] | None]


class _Typed:
    def __init__(self, view: Any) -> None:
        self._view = view

    def get[R: TableRow](self, row: type[R], /, *key: bytes | int | str) -> R | None:
        columns = self._view.get(row.table, *key)
        if columns is None:
            return None
        return cast(R, t.TABLES[row.table].read([columns.get(name) for name in row.__struct_fields__]))


def _finding(check: Callable[..., object], *arguments: object) -> str:
    try:
        check(*arguments)
    except book.Violation as violation:
        return violation.finding
    return ""


def event_problem(view: Any, event: e.Event) -> str:
    return _finding(book.enforce, _Typed(view), event, 0)


def members(view: Any) -> Membership:
    return membership_of(decode_map(view.get(t.Members.table, t.IN_FORCE)["listed"]))


def is_majority(view: Any, nodes: int | None) -> bool:
    return (nodes or 0) > len(members(view).conf.voters) // 2


def board_stands(view: Any, election: dict[str, Any]) -> bool:
    typed = _Typed(view)
    row = book.election_of(typed, election["election"])
    return bool(row.published_at) and not _finding(board.require_confirmed_board, typed, row)


def signature_problem(view: Any, node: int, signature: bytes, message: bytes) -> str:
    return _finding(nodes.require_word, _Typed(view), node, signature, message)


def tally_problem(view: Any, election: dict[str, Any], digest: bytes) -> str:
    typed = _Typed(view)
    return _finding(count.require_found_by_majority, typed, book.election_of(typed, election["election"]), digest)


def refuse_unsigned(view: Any, command: Command) -> Refusal | None:
    return casting.refuse_unsigned(_Typed(view), command)


def judge_claim(definition: bytes, claim: CredentialUnused) -> tuple[str, int]:
    try:
        return "", int(casting.franchise_claimed(t.Election(claim.election, definition=definition), claim).weight)
    except book.Violation as violation:
        return violation.finding, 0


def are_the_nodes(definition: BlindDefinition, nodes: Sequence[NodeRecord], offered: Offered) -> bool:
    held = [(trustee.name, offered(bytes.fromhex(trustee.n))) for trustee in definition.trustees]
    wanted = [(node_name(node.id), (node.id, key_hash(node.rsa))) for node in nodes if node.voter]
    return held == wanted and definition.k == len(wanted) // 2 + 1
