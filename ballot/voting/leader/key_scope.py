"""How the leader decides on a command that a script sent with an API key.

Each route says which scopes may use it. The limits here depend on the election's state, or on what the command holds.
"""

from msgspec.structs import replace

from ...ledger.decision import Decision, Known, Refusal
from .. import commands as c
from .. import tables as t
from ..decide import Decide, decide
from ..election.api_keys import WithApiKey
from ..election.audience import ChangeAudience
from ..life_cycle import DRAFT
from ..state import View

RollCommand = c.AddVoters | c.EditRoll | c.ChangeVoter


def decide_with_key(view: View, command: c.Command, use: WithApiKey, now_us: int, decider: Decide = decide) -> Decision:
    """The key must still be valid. Its entry comes first, so the command's own are a microsecond later."""
    decision = decider(view, command, now_us + 1)
    if isinstance(decision, Refusal | Known):
        return decision
    key = view.get(t.ApiKey, use.key)
    if key and key.access == "limited" and (subject := _off_limits(view.get(t.Election, use.election), command)):
        return Refusal("OutOfScope", f"an API key with the scope limited cannot change {subject}")
    used = decide(view, replace(use, entries=len(decision)), now_us)
    return used if isinstance(used, Refusal | Known) else [*used, *decision]


def _off_limits(election: t.Election | None, command: c.Command) -> str | None:
    """What the command would change that a limited key must leave alone."""
    if election and election.meeting:  # Its list stays a draft while its votes are open.
        return "a meeting or its votes"
    if election and isinstance(command, ChangeAudience) and election.status is not DRAFT:
        return "the audience after the opening"
    if election and isinstance(command, RollCommand):
        if election.status is not DRAFT:
            return "the roll after the opening"
        if election.replaces:
            return "the roll of an election that replaces another"
    return "voting codes" if _changes_codes(command) else None


def _changes_codes(command: c.Command) -> bool:
    match command:
        case c.DraftElection():
            return b'"organiser_key":' in command.draft  # Within a text, the quotation marks would be escaped.
        case c.AmendElection():
            return command.changes_codes
        case c.AddVoters() | c.EditRoll():
            return any(voter.key for voter in command.voters)
    return False
