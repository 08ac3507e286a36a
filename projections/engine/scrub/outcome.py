"""What one pass of the scrub has found, and what follows from it."""

from collections.abc import Sequence

import msgspec

from ....ledger.store.damage import IndexDamaged, LogDamaged, PartLost, StorageDamaged

MAX_NAMED_TABLES = 5


class ScrubOutcome(msgspec.Struct, frozen=True):
    """The result of a pass over the first `index` entries.

    `wrong_tables` contradict the log. `suspect_tables` differ from the replay too, but an erasure or an earlier version
    may be the cause. `lost_parts` lists entries whose private part is unreadable, or missing without an erasure.
    `withheld` is an entry that came without a private part which the other nodes have, or 0.
    `canary` says that the comparison noticed a row that was changed on purpose in the scratch tables.
    `damaged_indexes` has the reason for each index, and `failure` is an error that shows no particular damage. These
    two, `log_damage` and `table_damage` cut a pass short, so that its `index` is 0.
    """

    index: int = 0
    log_damage: str = ""
    wrong_tables: list[str] = []
    suspect_tables: list[str] = []
    lost_parts: list[int] = []
    withheld: int = 0
    canary: bool = False
    table_damage: str = ""
    damaged_indexes: dict[str, str] = {}
    failure: str = ""

    @property
    def damage(self) -> StorageDamaged | None:
        """Returns the proven damage that the node must react to, if any."""
        if self.log_damage:
            return LogDamaged(self.log_damage)
        if self.table_damage:
            return StorageDamaged(self.table_damage)
        return _difference(self.wrong_tables) if self.wrong_tables else None

    @property
    def findings(self) -> list[str]:
        """Lists what is wrong, each with its remedy."""
        loss = PartLost(self.lost_parts) if self.lost_parts else None
        suspicion = _difference(self.suspect_tables) if self.suspect_tables else None
        gap = self.withheld and LogDamaged(f"unlike its peers, this node never got all of entry {self.withheld}")
        indexes = [
            f"{IndexDamaged(index, reason).finding}, and recreating it has failed or not helped. Check the disk"
            for index, reason in self.damaged_indexes.items()
        ]
        failure = self.failure and (
            f"the scrub cannot read this node's data ({self.failure}). Check the disk, and read PostgreSQL's log"
        )
        return [str(finding) for finding in (self.damage, loss, gap, suspicion, *indexes, failure) if finding]


def outcome_of(damages: Sequence[StorageDamaged]) -> ScrubOutcome:
    """Returns the outcome of a pass that these damages have cut short."""
    log = [damage.finding for damage in damages if isinstance(damage, LogDamaged)]
    tables = [damage.finding for damage in damages if not isinstance(damage, LogDamaged | IndexDamaged)]
    return ScrubOutcome(
        log_damage=log[0] if log else "",
        table_damage=tables[0] if tables else "",
        damaged_indexes={damage.index: damage.reason for damage in damages if isinstance(damage, IndexDamaged)},
    )


def _difference(tables: list[str]) -> StorageDamaged:
    return StorageDamaged(f"a replay gives other rows in {', '.join(tables[:MAX_NAMED_TABLES])}")
