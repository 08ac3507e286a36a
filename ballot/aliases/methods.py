"""The lists of counting methods that 0.5.0 offered before methods had traits."""

import re

from ..voting.counting.traits import methods_with

WITH_MAJORITY = methods_with(lambda traits: traits.takes_majority)
RECOUNTED = methods_with(lambda traits: traits.transfers)
TOTALLED = methods_with(lambda traits: traits.independent_totals)
IN_ROUNDS = methods_with(lambda traits: traits.in_rounds)
KEEP_LOST_VOTES = methods_with(lambda traits: traits.keeps_lost_votes)


def has_method_of_version_8(document: bytes) -> bool:
    """Tells whether a definition or a draft of either form uses one."""
    methods = "|".join(methods_with(lambda traits: traits.since == 8))
    return bool(re.search(rf'"method":\s*"({methods})"'.encode(), document))
