"""The Python client of 0.3.0 knows nothing of merged groups, so its answers have the groups of the organiser's list.

Only answers change: the ballots stay merged. Other clients seal ballots and sort paper by `group`, and need the merged
one. The client of 0.4.0 can be told from that of 0.3.0 only when it opens an election, so the merge records that.
"""

from collections.abc import Mapping
from typing import Any

import msgspec
from falcon.asgi import Request

from ...ledger.format.base64url import unb64
from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.roll import franchises
from ...voting.definitions.definition import decode_definition
from ...voting.tally import valid_ballots
from ..plumbing.describe import ELECTION

PAPER = ("/paper", "/paper/voters", "/paper/ballots", "/paper/confirm")
PARTS = {ELECTION + part: part for part in ("", "/roll", "/results", *PAPER)}


def is_earlier_client(req: Request) -> bool:
    """Up to 0.4.0, the Python client sent the name of its HTTP library instead of its own."""
    return " aiohttp/" in (req.user_agent or "")


def may_need_listed_groups(req: Request) -> bool:
    return req.uri_template in PARTS and is_earlier_client(req)


async def with_listed_groups(connection: Connection, req: Request, election: bytes, answer: bytes) -> bytes:
    if not await franchises.may_be_merged_unasked(connection, election):
        return answer
    row, part = await queries.election(connection, election), PARTS[req.uri_template or ""]
    if row is None or row.definition is None or (row.meeting and part in PAPER):
        return answer
    definition, shown = decode_definition(row.definition), msgspec.json.decode(answer)
    if tally := shown.get("tally"):
        tally.setdefault("registrars", list(valid_ballots(definition, tally).values()))
    # Among several classes, this client too chooses its ballot's by `group`.
    if shown.get("voters") and (part or len(definition.franchises()) == 1):
        ids = [unb64(voter["id"]) for voter in shown["voters"]]
        _relabel(shown, await franchises.listed_groups(connection, row.meeting or election, ids))
    return msgspec.json.encode(shown)


def _relabel(shown: dict[str, Any], listed: Mapping[tuple[bytes, str], str]) -> None:
    for voter in shown["voters"]:
        voter["group"] = listed.get((unb64(voter["id"]), voter["group"]), voter["group"])
    if "group" in shown:
        shown["group"] = min(shown["voters"], key=lambda own: (own["credential_issued"], unb64(own["id"])))["group"]
