"""Reads the voters that a program lists, and reports the lines that a server has refused."""

from collections.abc import Iterable, Mapping
from decimal import Decimal
from typing import Any

import msgspec

from ..client.api import Refused
from ..ledger.format.base64url import unb64
from ..lists.members import RollMember
from ..voting.weight import normal_weight

Voters = Iterable[str | Mapping[str, Any]]
MOST_REASONS = 10


class _Line(msgspec.Struct, forbid_unknown_fields=True):
    email: str = ""
    number: str = ""
    name: str = ""
    weight: Decimal = Decimal(1)
    group: str = ""
    id: str = ""
    key: str = ""
    distinct: bool = False


def members_in(voters: Voters) -> list[RollMember]:
    """Reads addresses and dictionaries. Raises Refused for a malformed line, and ValueError for what is no list."""
    if isinstance(voters, str | Mapping) or not isinstance(voters, Iterable):
        raise ValueError("voters: give a list of addresses or dictionaries")
    members = []
    flaws = []
    for number, voter in enumerate(voters, 1):
        try:
            members.append(_member(voter))
        except ValueError as error:
            flaws.append(f"line {number}: {error}")
    _refuse(flaws, "nobody was added")
    return members


def roll_size_in(answer: Mapping[str, Any]) -> int:
    """Returns the roll's size after an upload. Raises Refused unless everybody is on the roll now."""
    flaws = [f"line {line['line']}: {line['reason']}" for line in answer["refused"] if line["cause"] != "already"]
    _refuse(flaws, "the other voters are on the roll")
    return int(answer["roll_size"])


def _member(voter: str | Mapping[str, Any]) -> RollMember:
    if isinstance(voter, str):
        return RollMember(email=voter)
    if not isinstance(voter, Mapping):
        raise ValueError("a voter is an address or a dictionary")
    line = msgspec.convert({name: value for name, value in voter.items() if value is not None}, _Line)
    fields = msgspec.structs.asdict(line)
    fields.update(weight=normal_weight(line.weight), id=unb64(line.id), key=unb64(line.key))
    return RollMember(**fields)


def _refuse(flaws: list[str], consequence: str) -> None:
    if flaws:
        rest = [f"and {len(flaws) - MOST_REASONS} more"] if len(flaws) > MOST_REASONS else []
        detail = "; ".join([*flaws[:MOST_REASONS], *rest, consequence])
        raise Refused(422, "BadLines", detail, values={"lines": flaws})
