"""Takes the keys for an opening: the registrars' from the node's pool, and the trustees' from the log."""

import asyncio
import time
from collections.abc import Sequence
from typing import NamedTuple

from ....http.actions.scheme import AddKeys
from ....http.plumbing.problems import Refused
from ....http.services import Services
from ....projections.elections.trustees import TrusteeRow
from ....projections.elections.trustees import of as trustees_of
from ....voting.definitions.definition import CommonDefinition, Definition
from ....voting.definitions.looks import check_looks
from ....voting.drafts.draft import ElectionDraft
from ....voting.franchise import Franchise, decimals_of
from ....voting.weight import in_units
from ..projections import node_keys, registrar_keys
from ..voting.definition import ListedTrustee, Registrar, with_keys
from ..voting.trustee import node_name

MOST_AWAITED = 64
"""An opening waits for so many keys, as long as they keep coming."""
STALLED_S, AGAIN_S = 30.0, 0.1


class ChosenKeys(NamedTuple):
    """The registrars of a definition, and their private keys as PKCS #8 PEM."""

    registrars: list[Registrar]
    private: list[bytes]


async def prepare_blind_keys(
    services: Services, election: bytes, draft: ElectionDraft, classes: list[Franchise]
) -> AddKeys:
    """If nobody was invited as a trustee, the nodes are the trustees. Raises Refused(BadDefinition, KeysNotReady)."""
    invited = await blind_trustees(services, election)
    enrolled = [ListedTrustee(trustee.name, trustee.n.hex()) for trustee in invited if trustee.n is not None]
    await wait_for_keys(services, len(classes))

    async def add_keys(common: CommonDefinition) -> tuple[Definition, list[bytes]]:
        trustees = enrolled or await _keys_of_nodes(services)
        registrars, private = await choose_registrars(services, election, classes)
        check_looks(draft.questions, [trustee.name for trustee in trustees])
        k = draft.needed(len(trustees), nodes=not enrolled)
        return with_keys(common, draft, k, trustees, registrars, nodes=not enrolled), private

    return add_keys


async def blind_trustees(services: Services, election: bytes) -> Sequence[TrusteeRow]:
    """Those who are invited. Raises Refused(TrusteeMissing) if one has a key of another scheme."""
    invited = (await services.ask(trustees_of, [election]))[election]
    if names := ", ".join(trustee.name for trustee in invited if trustee.key_scheme != "blind"):
        advice = "choose that scheme again, or withdraw these trustees and invite them again"
        raise Refused("TrusteeMissing", f"{names} enrolled for the mix-net: {advice}")
    return invited


async def choose_registrars(services: Services, election: bytes, wanted: list[Franchise]) -> ChosenKeys:
    """Gives each franchise a key from the stock. It waits for a few that are missing. Raises Refused(KeysNotReady)."""
    await wait_for_keys(services, len(wanted))
    keys = await services.ask(registrar_keys.choose, services.deps.vault, election, len(wanted))
    if len(keys) < len(wanted):  # Another election has just opened.
        return await choose_registrars(services, election, wanted)
    decimals = decimals_of(wanted)
    registrars = [
        Registrar(in_units(weight, decimals), key.n.hex(), group)
        for (weight, group), key in zip(wanted, keys, strict=True)
    ]
    return ChosenKeys(registrars, [key.private for key in keys])


async def wait_for_keys(services: Services, wanted: int) -> None:
    before, gives_up = -1, 0.0
    while (ready := await services.ask(registrar_keys.count)) < wanted:
        if ready != before:
            before, gives_up = ready, time.monotonic() + STALLED_S
        if wanted - ready > MOST_AWAITED or time.monotonic() > gives_up:
            detail = f"each weight in each group takes a key, and {ready} of {wanted} are made"
            raise Refused("KeysNotReady", f"{detail}. The others follow by themselves: open again then")
        await asyncio.sleep(AGAIN_S)


async def _keys_of_nodes(services: Services) -> list[ListedTrustee]:
    keys = await services.ask(node_keys.one_of_each)
    if missing := " and ".join(node_name(node) for node, n in keys.items() if n is None):
        detail = f"{missing}: no key is left to lock the votes with. Open again when it runs, or invite trustees"
        raise Refused("NodeKeysMissing", detail)
    return [ListedTrustee(node_name(node), n.hex()) for node, n in keys.items() if n is not None]
