"""Divides a list into requests, none of which shows where in the list its members stood."""

import re
import secrets
from collections.abc import Mapping, Sequence
from typing import Any

from ..lists.cells import bare, one_line
from ..lists.members import Register, RollMember
from ..lists.mixing import mixed_parts, packed, related_members

Fields = Mapping[str, Any]

_LINE = re.compile(r"^(voter |line |with line |this may be line )(\d+)|( is on line )(\d+)")


def mixed_pieces(lines: Sequence[Fields], size: int) -> list[list[int]]:
    """The places of these voters, in random order. Lines that may be one person stay in one piece, in their order.

    Weights add up only within each `size` lines of the list. A later repeat is sent last, and so is refused.
    """
    members = [
        RollMember(
            line=place,
            number=one_line(str(line.get("number") or "")),
            name=one_line(str(line.get("name") or "")),
            email=bare(str(line.get("email") or "")),
            id=str(line.get("id") or "").encode(),
        )
        for place, line in enumerate(lines)
    ]
    register = Register[RollMember]()
    fresh: list[RollMember] = []
    repeated: list[int] = []
    for member in members:
        if (first := register.find(member)) and first.line // size < member.line // size:
            repeated.append(member.line)
        else:
            register.add(member)
            fresh.append(member)
    parts = mixed_parts(len(fresh), related_members(fresh), size, secrets.token_bytes(32))
    return [[fresh[place].line for place in part] for part in parts] + packed([repeated], size)


def renumbered(reason: str, piece: Sequence[int]) -> str:
    """Makes a refusal name the lines of the whole list, where the server has counted those of one piece.

    >>> renumbered("the address is on line 2 already", [7, 40])
    'the address is on line 41 already'
    """
    return _LINE.sub(lambda found: f"{found[1] or found[3]}{piece[int(found[2] or found[4]) - 1] + 1}", reason)


def change_pieces(
    remove: Sequence[str], change: Sequence[Fields], add: Sequence[Fields], size: int
) -> list[dict[str, list[Any]]]:
    """The bodies of at least one request. New numbers keep their order, because each may free one for the next."""
    if len(change) > size:
        change = sorted(change, key=lambda fields: "" if "number" in fields else fields["id"])
    groups: list[list[tuple[str, Any]]] = [
        [("remove", voter) for voter in sorted(remove)],
        [("change", fields) for fields in change],
        *([("add", add[place]) for place in sorted(piece)] for piece in mixed_pieces(add, size)),
    ]
    return [
        {name: [step for kind, step in piece if kind == name] for name in ("remove", "change", "add")}
        for piece in packed(groups, size) or [[]]
    ]
