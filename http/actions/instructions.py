"""Records how a member wants the holder of their proxy to vote."""

import secrets
from typing import Annotated

import msgspec

from ...projections.roll import proxies
from ...voting import commands as c
from ...voting.election.corrections import MOST_LETTERS
from ..plumbing.parse import B64, Input
from ..plumbing.problems import Refused
from ..services import Services
from .proxies import ProxyPlace, Signature, signed_by, signer_for
from .texts import tidy_text

SALT_BYTES = 32


class InstructionsBody(Input, frozen=True):
    """An empty `text` withdraws the instructions. `salt`: the 32 random bytes that a signature covers."""

    text: Annotated[str, msgspec.Meta(max_length=MOST_LETTERS)]
    salt: B64 | None = None


async def instruct_holder(
    services: Services, place: ProxyPlace, voter: bytes, body: InstructionsBody, signature: Signature
) -> None:
    """Raises Refused, DefinitionError."""
    election, text = place.row.election, tidy_text(body.text, "the text")
    salt = secrets.token_bytes(SALT_BYTES) if body.salt is None else bytes(body.salt)
    if len(salt) != SALT_BYTES:
        raise Refused("BadRequest", f"the salt has {SALT_BYTES} bytes")
    given = next((row for row in await services.ask(proxies.in_force, election, [voter]) if row.voter == voter), None)
    if given is None:
        raise Refused("UnknownProxy", "the member has given no proxy, or its holder has not accepted it yet")
    signed = signed_by(place, await signer_for(services, place, voter), signature)
    await services.record(
        c.InstructHolder(secrets.token_bytes(16), election, place.by, voter, given.holder, text, salt, *signed)
    )
