"""An opening in two steps: a node prepares it, and the organiser's program compares the definition and signs it.

In between it waits in Redis, so that any node can take the second step. It has private keys, and so is encrypted.
"""

import asyncio
from typing import Annotated, cast

import msgspec
from msgspec.structs import replace

from ...ledger.format.proof import HASH_SIZE
from ...projections.elections.queries import ElectionRow
from ...projections.roll import franchises
from ...voting import commands as c
from ...voting.class_exposure import class_exposure
from ...voting.definitions.definition import election_id
from ...voting.drafts.documents import decode_draft
from ...voting.election.preparing import Leaves
from ..plumbing.parse import B64, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import own_election
from .opening import KEY_TAKEN, OpeningCommand, prepare, refuse_early, with_free_keys
from .roll_call import refuse_running
from .secrecy import require_secrecy

WAITS_S = 3600


class PreparedOpening(msgspec.Struct, frozen=True):
    definition: Annotated[B64, doc("The exact bytes of the definition that would open.")]
    digests: Annotated[
        B64,
        doc(
            "The last field of each leaf of the roll, in their order, 32 bytes each. With them, a program makes the "
            "leaves from its own list of voters, and compares their root with that in the `definition`."
        ),
    ]


def _name(election: bytes) -> str:
    return f"prepared:{election.hex()}"


def _digests(leaves: Leaves) -> bytes:
    return b"".join(b"".join(leaf[-HASH_SIZE:] for leaf in part) for part in leaves.parts())


async def prepare_opening(services: Services, user: bytes, election: bytes, version: int | None) -> PreparedOpening:
    """It takes the place of the one prepared before. Raises as `prepare`, and Refused(NodeKeysMissing)."""
    row = await services.ask(own_election, election, user)
    make, leaves = await prepare(services, row, user, version, is_signed=True, may_be_by_hand=row.meeting is not None)
    command, name = await with_free_keys(make), _name(row.election)
    await services.deps.redis.set(name, services.deps.vault.seal(c.encode_command(command), name.encode()), ex=WAITS_S)
    return PreparedOpening(B64(command.definition), B64(await asyncio.to_thread(_digests, leaves)))


async def open_prepared(services: Services, user: bytes, election: bytes, eid: bytes, order: bytes | None) -> None:
    """Opens with the definition whose hash is `eid`, unless that is done. Raises Refused."""
    row = await services.ask(own_election, election, user)
    if row.eid == eid:
        return
    command = await prepared_command(services, row, user, eid, order)
    if isinstance(command, c.OpenMeetingVote):  # Only now is it known to be no show of hands.
        voters = await services.ask(franchises.on_roll, row.election)
        require_secrecy(class_exposure(decode_draft(command.opening.draft), voters), in_meeting=True)
    await record_prepared(services, command)


async def prepared_command(
    services: Services, row: ElectionRow, user: bytes, eid: bytes, order: bytes | None
) -> OpeningCommand:
    """Returns the opening that was prepared with this `eid`, with its order. Raises Refused."""
    refuse_early(row)
    if row.meeting:
        await services.position.ask_majority()  # Another node may have opened a vote just now.
        await refuse_running(services, row)
    name = _name(row.election)
    kept = cast(bytes | None, await services.deps.redis.get(name))
    command = cast(OpeningCommand, c.decode_command(services.deps.vault.open(kept, name.encode()))) if kept else None
    if command is None or election_id(command.definition) != eid:
        raise Refused("NotPrepared", "another opening was prepared meanwhile, or this one is too old: prepare it again")
    return replace(command, organiser=user, order=order)


async def record_prepared(services: Services, command: c.Command) -> None:
    """Records a prepared opening, or a command that contains one. Raises Refused."""
    try:
        await services.record(command)
    except Refused as refused:
        if refused.refusal in KEY_TAKEN:
            raise Refused(
                "NotPrepared", "another election took one of its keys meanwhile: prepare it again"
            ) from refused
        raise
