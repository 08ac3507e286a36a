"""Looks into what a node's PostgreSQL holds."""

import psycopg

from ballot.ledger.format.base64url import unb64
from ballot.ledger.format.entry import SALT_BYTES, parse
from ballot.ledger.format.frame import u64
from ballot.local.cluster import ClusterNode
from ballot.projections.engine.rebuild import FOLDED, SUMS
from tests.support.town import Town


def private_parts(node: ClusterNode) -> dict[int, tuple[str, bytes]]:
    """Index to kind and opened bytes of every private part that this node's PostgreSQL holds."""
    vault, found = node.settings.vault(), {}
    with psycopg.connect(node.settings.dsn) as connection:
        rows = connection.execute(
            "select index, kind, header, public, sealed from ledger_private join ledger_entry using (index)",
            binary=True,
        )
        for index, kind, header, public, sealed in rows:
            digest = parse(header, public).private_digest
            found[index] = kind, vault.open(sealed, u64(index) + digest)[SALT_BYTES:]
    return found


def is_stored(society, text):
    """Whether any private part about this election has the text."""
    settings = society.town.cluster.nodes[0].settings
    query = """select index, header, public, sealed from ledger_entry join ledger_private using (index)
               where position(%b in public) > 0"""
    with psycopg.connect(settings.dsn) as connection:
        rows, vault = connection.execute(query, (unb64(society.id),)).fetchall(), settings.vault()
    return any(text.encode() in vault.open(row[3], u64(row[0]) + parse(*row[1:3]).private_digest) for row in rows)


def stored(town: Town, *texts: str) -> list[str]:
    everything = b"".join(part for _, part in private_parts(town.cluster.nodes[0]).values())
    return [one for one in texts if one.encode() in everything]


def query(node, statement, *values):
    with psycopg.connect(node.settings.dsn, autocommit=True) as connection:
        cursor = connection.execute(statement, values or None)
        return cursor.fetchall() if cursor.description else []


def tables(node):
    """Without those that a node's own jobs go on changing, and `enrolled_keys`, which every start fills anew."""
    moving = {"commands", "ledger_applied", "ledger_tile", "offered_keys", "known_keys", "cluster_members"}
    moving.add("event_index")  # It grows with every entry, also with the one that a restart appends.
    names = {*FOLDED, *SUMS} - moving - {"enrolled_keys"}
    return {name: query(node, f"select row::text from {name} as row order by 1") for name in names}
