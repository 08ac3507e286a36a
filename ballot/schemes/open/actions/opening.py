"""Completes the definition of a named vote, which needs no keys."""

from ....http.actions.scheme import AddKeys
from ....http.plumbing.problems import Refused
from ....http.services import Services
from ....projections.elections.trustees import of as trustees_of
from ....voting.definitions.definition import CommonDefinition, Definition
from ....voting.drafts.draft import ElectionDraft
from ....voting.franchise import Franchise
from ..voting.definition import with_classes
from ..voting.scheme import NO_TRUSTEES


async def prepare_named_vote(
    services: Services, election: bytes, draft: ElectionDraft, classes: list[Franchise]
) -> AddKeys:
    """Raises Refused(BadDefinition)."""
    if (await services.ask(trustees_of, [election]))[election]:
        raise Refused("BadDefinition", NO_TRUSTEES)

    async def complete(common: CommonDefinition) -> tuple[Definition, list[bytes]]:
        return with_classes(common, classes), []

    return complete
