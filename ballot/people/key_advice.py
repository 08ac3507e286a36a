"""Tells trustees and organisers whether to keep a key or the code file, as the servers advise."""

from ..client.api import NoAnswer, Refused
from ..client.organiser import Organiser
from .prompts import tell

PURPOSES = {
    "count": "the count",
    "meeting": "the meeting, which has not ended",
    "corrected_vote": "the corrected vote",
    "further_round": "a further round",
    "other_vote": "another vote",
    "ruling": "a ruling on a tie",
}
DESTROY_KEY = "The key is no longer needed: delete its file and every copy of it, unless you expect a further round."
DESTROY_CODE_FILE = (
    "Print the minutes, and save who took part (`ballot organiser voters ELECTION --csv --codes FILE`). Unless you"
    " expect a ruling or a further round, then destroy the code file, its copies and the letters' files: together with"
    " a server's records, they could show who voted how."
)


async def advise_on_key(client: Organiser, election: bytes) -> None:
    await _advise(client, election, "trustee_key", "the key file and its passphrase", DESTROY_KEY)


async def advise_on_code_file(client: Organiser, election: bytes) -> None:
    await _advise(client, election, "code_file", "the code file", DESTROY_CODE_FILE)


async def _advise(client: Organiser, election: bytes, secret: str, name: str, destroy: str) -> None:
    """Without an answer it says nothing, because a guess could cost a vote."""
    try:
        need = (await client.key_need(election))[secret]
    except Refused, NoAnswer:
        return
    if need is None:
        return
    purpose, until = need["needed_for"], f" until {need['until'][:10]}" if need["until"] else ""
    tell(destroy if purpose in (None, "minutes") else f"Keep {name}{until}, for {PURPOSES.get(purpose, purpose)}.")
