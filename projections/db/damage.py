"""Words what is wrong with a node's tables or its log, and what the operator can do about it."""

_IN_LOG = "this node's log is damaged at entry"
_LOG_REMEDY = "A rebuild cannot repair that: replace this node, or on a single server restore a backup"
_TABLES_REMEDY = "To repair them, run `ballot node rebuild`, or on a single server `ballot host rebuild`"


class StorageDamaged(Exception):
    """What this node has stored cannot be trusted. The message has the `finding` and its remedy."""

    def __init__(self, finding: str) -> None:
        super().__init__(with_remedy(finding))
        self.finding = finding


def damaged_entry(index: int, reason: str) -> StorageDamaged:
    return StorageDamaged(f"{_IN_LOG} {index} ({reason})")


def with_remedy(finding: str) -> str:
    """Returns the whole message for a finding, as `ledger_projection.damage` stores it."""
    if finding.startswith(_IN_LOG):
        return f"{finding}. {_LOG_REMEDY}"
    return f"this node's tables contradict its log: {finding}. {_TABLES_REMEDY}"
