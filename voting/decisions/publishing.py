"""Decisions after the ballots are published: erasing, seeds and the count."""

from hashlib import sha256

from msgspec import UNSET
from msgspec.structs import asdict

from ...ledger.decision import Decision, Known, Refusal
from .. import commands as c
from .. import events as e
from ..attestation import board_stands, tally_problem
from ..tables import Key
from .base import View, decides, happens, verdict_reads


@decides(verdict_reads)
def erase(view: View, cmd: c.EraseCasts, now_us: int) -> Decision:
    election = view.get("elections", cmd.election)
    over = election is not None and election["status"] == "cancelled" and election.get("eid") is not None
    if election is None or not (over or election.get("published_at")):
        return Refusal("NotPublished", "casts are erased after they were published, or the election was cancelled")
    if election.get("erased_at"):
        return Known(election["erased_at"])
    if not over and not board_stands(view, election):
        return Refusal("BoardNotAttested", "a majority of the nodes must check the published ballots first")
    return happens(
        e.PrivateErased(
            command=c.content_key(cmd),
            election=cmd.election,
            eid=election["eid"],
            kind=e.BallotCast.__name__,
            first=cmd.first,
            last=cmd.last,
            final=cmd.final,
            parts=[(place, e.BallotCast.__name__) for place in cmd.places] or UNSET,
            reason="cancelled" if over else "published",
        )
    )


@decides()
def seeds(view: View, cmd: c.PublishSeeds, now_us: int) -> Decision:
    election = view.get("elections", cmd.election)
    if election is None or election["status"] != "published":
        return Refusal("NotPublished", "seeds follow the board")
    if cmd.chunk != (election.get("seed_chunks") or 0):
        return Refusal("OutOfOrder", f"chunk {election.get('seed_chunks') or 0} comes next")
    return happens(e.TallySeeds(**asdict(cmd), command=c.content_key(cmd), eid=election["eid"]))


def _tally_reads(cmd: c.PublishTally) -> list[tuple[str, Key]]:
    return [*verdict_reads(cmd), ("counts", (cmd.election, sha256(cmd.document).digest()))]


@decides(_tally_reads)
def tally(view: View, cmd: c.PublishTally, now_us: int) -> Decision:
    election = view.get("elections", cmd.election)
    if election is None or not election.get("published_at"):
        return Refusal("NotPublished", "the count follows the board")
    if election.get("tally_at"):
        return Known(election["tally_at"])
    if tally_problem(view, election, sha256(cmd.document).digest()):
        return Refusal("CountNotAttested", "no majority of the nodes found this count")
    return happens(e.TallyPublished(**asdict(cmd), eid=election["eid"]))
