"""A function that `voting.definitions.draft` offered while there was only one ballot scheme."""

from collections.abc import Sequence

from ..schemes.blind.voting.definition import BlindDefinition, ListedTrustee, Registrar, with_keys
from ..voting.definitions.definition import Roll, check_definition
from ..voting.definitions.looks import check_looks
from ..voting.drafts.documents import common_definition
from ..voting.drafts.draft import ElectionDraft


def define(
    draft: ElectionDraft,
    k: int,
    trustees: Sequence[ListedTrustee],
    registrars: Sequence[Registrar],
    roll: Roll,
    origin: str,
    genesis: str,
    decimals: int = 0,
) -> BlindDefinition:
    definition = with_keys(common_definition(draft, roll, origin, genesis, decimals), draft, k, trustees, registrars)
    check_definition(definition)
    check_looks(draft.questions, [trustee.name for trustee in trustees])
    return definition
