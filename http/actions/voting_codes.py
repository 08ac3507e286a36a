"""Gives voters the keys of voting codes, and checks whose keys they are."""

from collections.abc import Sequence
from typing import Annotated

import msgspec
from falcon.asgi import Request

from ...ledger.client import Answer
from ...ledger.format.entry import decode_map
from ...ledger.turns import in_turns
from ...projections.elections import queries
from ...projections.roll import code_keys
from ...voting import commands as c
from ...voting.codes import login_of_key
from ...voting.cryptography.ed25519 import is_sound
from ..plumbing.idempotency import content_of
from ..plumbing.parse import doc
from ..plumbing.problems import Refused
from ..services import Services, derive_id
from ..signin.permissions import own_election
from .amending import under_current_draft


class CodesAnswer(msgspec.Struct, frozen=True):
    """Both are 0 if all had these keys already."""

    added: Annotated[int, doc("How many voters had no code before.")]
    replaced: Annotated[int, doc("How many had another one.")]


async def check_keys(services: Services, user: bytes, election: bytes, keys: Sequence[tuple[bytes, bytes]]) -> None:
    """Refuses the key of another voter on this roll, and one from another organiser's: a typed code names no election,
    and must not lead to a stranger's. `keys` has (voter, key). Raises Refused(BadKey, KeyReused).
    """
    if not keys:
        return
    if not all(is_sound(key) for _, key in keys):
        raise Refused("BadKey", "this is not the Ed25519 key of a code")
    # The leader has no table of keys across elections. But a stranger can copy a key only once it is committed.
    await services.position.ask_majority()
    given = set(keys)
    held = await services.ask(code_keys.holders, await in_turns(lambda pair: login_of_key(pair[1]), keys))
    if any(name == election and (voter, key) not in given for name, voter, key in held):
        raise Refused("KeyReused", "a code's key is that of another voter on this roll")
    rolls: dict[bytes, set[bytes]] = {}
    for name, _, key in held:
        rolls.setdefault(name, set()).add(key)
    foreign = {key for _, _, key in held} - rolls.pop(election, set())
    for name, there in rolls.items():
        row = await services.ask(queries.election, name) if there & foreign else None
        if row is not None and row.seat_of(user) == "organiser":
            foreign -= there
    if foreign:
        raise Refused("KeyReused", "a code's key is on the roll of another organiser's election")


async def give_codes(
    services: Services, req: Request, user: bytes, election: bytes, keys: list[tuple[bytes, bytes]], order: bytes | None
) -> CodesAnswer:
    """`keys` has (voter, key). Raises Refused."""
    row = await services.ask(own_election, election, user)
    if order is None:
        keys = sorted(keys)  # The log must not show the order of a list.
    await check_keys(services, user, election, keys)
    holders = await services.ask(code_keys.last_holders, election, [key for _, key in keys])
    command = derive_id(req, user)

    async def attempt(row: queries.ElectionRow) -> Answer:
        key = (await services.ask(services.draft, row)).organiser_key if row.is_meeting else ""
        signed = order, bytes.fromhex(key) if key else None
        version = row.draft_changes if row.is_meeting else None
        given = c.GiveCodes(command, election, user, keys, row.eid or b"", *signed, holders, version)
        return await services.record(given, content=content_of(keys))

    said = decode_map((await under_current_draft(services, row, attempt)).public)
    if said.get("command") != command:
        return CodesAnswer(0, 0)
    return CodesAnswer(len(said["keys"]) - said["replaced"], said["replaced"])
