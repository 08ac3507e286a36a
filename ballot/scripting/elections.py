"""Lists and reads elections, and takes a ballot from the log."""

from typing import Any

import msgspec

from ..client.api import Api
from ..client.trust import Untrusted
from ..client.voter import Voter
from ..ledger.format.base64url import b64
from ..voting.life_cycle import CANCELLED, DRAFT, FROZEN
from ..voting.scheme import is_named_vote
from .arguments import with_query
from .records import Election, ListedElection

ROLES = ("organiser", "voter", "trustee")
PAGE_SIZE = 200


async def listed_elections(api: Api, status: str, role: str, *, archived: bool) -> list[ListedElection]:
    """Returns the elections on all pages of the server's list."""
    query = {"status": status or None, "role": role or None, "archived": 1 if archived else None, "limit": PAGE_SIZE}
    elections = []
    while True:
        page = (await api.ask("GET", with_query("/api/elections", query))).json()
        elections += [ListedElection(view["id"], view["status"], view["title"], view) for view in page["elections"]]
        if not page["next"]:
            return elections
        query["cursor"] = page["next"]


async def current_view(api: Api, election: bytes) -> dict[str, Any]:
    """Returns the server's view, including whatever another client has just done at another node."""
    return dict((await api.ask("GET", f"/api/elections/{b64(election)}?consistency=linearizable")).json())


def is_opened(view: dict[str, Any]) -> bool:
    """Tells whether the log has a ballot to prove. Raises Untrusted if the server withholds it."""
    if view["definition"] is not None and view["opened_at"] is not None:
        return True
    if view["status"] not in (DRAFT, FROZEN, CANCELLED):
        raise Untrusted(f"the election is shown as {view['status']}, but without its definition")
    return False


async def proven_election(reader: Voter, election: bytes) -> Election:
    """Returns the election with the ballot that the log proves, or a draft as the server shows it."""
    view = await current_view(reader.account.api, election)
    if not is_opened(view):
        is_named = is_named_vote(view["scheme"])
        return Election(b64(election), view["status"], view["title"], view["questions"], is_named, "", view)
    ballot = await reader.fetch_election(election)
    title = ballot.definition.title
    questions = msgspec.to_builtins(ballot.definition.questions)
    return Election(b64(election), view["status"], title, questions, ballot.is_named, ballot.notice, view)
