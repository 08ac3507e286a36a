"""Takes the trustees' key from the log for an opening, and makes the servers' key."""

import asyncio
import secrets
import time

from ....http.actions.scheme import AddKeys
from ....http.plumbing.problems import Refused
from ....http.services import Services
from ....http.signin.permissions import known_election
from ....projections.elections.trustees import of as trustees_of
from ....voting.definitions.definition import CommonDefinition, Definition
from ....voting.definitions.looks import check_looks
from ....voting.drafts.draft import ElectionDraft
from ....voting.franchise import Franchise
from ..projections.progress import MixProgress, attempt_of, progress_of
from ..voting.ceremony import is_threshold
from ..voting.definition import with_keys
from ..voting.key_making import KeyAttempt
from ..voting.keys import ElectionKeys, make_servers_key

SEED_BYTES = 32
STARTING_S, AGAIN_S = 3.0, 0.05
"""How long an opening waits for the leader to start an attempt, after the last trustee has enrolled."""


async def prepare_mixnet_keys(
    services: Services, election: bytes, draft: ElectionDraft, classes: list[Franchise]
) -> AddKeys:
    """Raises Refused(BadDefinition, TrusteeMissing, TrusteesChanged)."""
    attempt = await usable_key(services, election, draft)
    ceremony = attempt.ceremony

    async def add_keys(common: CommonDefinition) -> tuple[Definition, list[bytes]]:
        seed = secrets.token_bytes(SEED_BYTES)
        servers = make_servers_key(seed, election, ceremony.transcript(attempt.deals))
        keys = ElectionKeys(election, ceremony, attempt.deals, attempt.confirmations, servers)
        return with_keys(common, classes, keys), [seed]

    return add_keys


async def usable_key(services: Services, election: bytes, draft: ElectionDraft) -> KeyAttempt:
    """The trustees' key for this election. Raises as `prepare_mixnet_keys`."""
    progress = await _finished_key(services, election, draft)
    attempt = await services.ask(attempt_of, progress.scope)
    if attempt is None or not attempt.is_complete:
        raise Refused("TrusteesChanged", "the trustees changed meanwhile: look at them and open again")
    ceremony, invited = attempt.ceremony, (await services.ask(trustees_of, [election]))[election]
    if sorted(ceremony.names) != sorted(trustee.name for trustee in invited):
        detail = f"this election uses the key of {', '.join(ceremony.names)}, so exactly these must be its trustees"
        raise Refused("TrusteesChanged", detail)
    check_looks(draft.questions, list(ceremony.names))
    return attempt


async def _finished_key(services: Services, election: bytes, draft: ElectionDraft) -> MixProgress:
    row, deadline = await services.ask(known_election, election), time.monotonic() + STARTING_S
    while True:
        progress = await services.ask(progress_of, row, draft)
        _require_threshold(progress.k, len(progress.trustees))
        if progress.waiting_for:
            raise Refused("TrusteeMissing", f"the trustees' key is waiting for {', '.join(progress.waiting_for)}")
        if progress.attempt:
            return progress
        if time.monotonic() > deadline:
            raise Refused("TrusteeMissing", f"the trustees have made no key that {progress.k} of them can use")
        await asyncio.sleep(AGAIN_S)


def _require_threshold(k: int, n: int) -> None:
    if not n:
        raise Refused("BadDefinition", "the mix-net needs trustees: invite at least one, or choose the scheme blind")
    if not is_threshold(k, n):
        raise Refused("BadDefinition", f"of {n} trustees, the mix-net needs from {n // 2 + 1} to {n}, and k is {k}")
