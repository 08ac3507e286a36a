"""Members who share a mailbox, and proxies: whose vote a command is about."""

import sys
from collections.abc import Mapping, Sequence
from typing import Any

import click

from ..client.voter import NotReady
from ..client.wallet_folder import Who
from .prompts import tell

voter_option = click.option(
    "--voter",
    default="",
    metavar="WHO",
    help="Whose vote, if several members share your address or you hold a proxy: a number or a name.",
)


def who(voter: Mapping[str, Any]) -> Who:
    """One of the `voters` of an election's view. A member for whom one holds a proxy always has some name."""
    other = (voter["email"] or voter["id"]) if voter.get("as_proxy") and not voter["number"] else ""
    return Who(voter["number"] or "", voter["name"] or other)


def choose(members: Sequence[Who], text: str) -> Who:
    """The one whom `text` names. Without one it asks at the terminal. Raises NotReady."""
    if not text and sys.stdin.isatty():
        tell("\n".join(["Several members share this address:", *(f"  {one}" for one in members)]))
        text = click.prompt("Whose vote is this? Number or name", err=True)
    found = [one for one in members if text and one.is_called(text)]
    if len(found) != 1:
        matches = f"{len(found)} members" if found else "no member"
        cause = f"{text!r} matches {matches}. Choose one" if text else "whose vote is this? Say it"
        raise NotReady(f"{cause} with --voter: {', '.join(map(str, members)) or 'nobody is known'}")
    return found[0]
