"""Finds the carried amendments that a motion's wording does not reflect. No amendment rewrites its motion itself."""

from collections.abc import Mapping, Sequence

from ...voting.definitions.draft import ElectionDraft, decode_draft
from ...voting.readable import EventFilter
from ...voting.vote_links import amendments_among, links_among
from .. import event_index
from ..db.private import PrivateReader
from ..db.rows import Connection
from ..elections import corrections, queries
from ..elections.queries import ElectionRow
from .decisions import decided

_DRAFT_KINDS = frozenset(("ElectionDrafted", "ElectionAmended"))


async def unapplied_amendments(
    connection: Connection, private: PrivateReader, meeting: bytes
) -> dict[bytes, list[bytes]]:
    """Maps each motion to the carried amendments since whose opening its wording has not changed.

    Those to an earlier attempt or round of the motion count too. Those opened after it do not.
    """
    votes = {vote.election: vote for vote in await queries.votes_of(connection, meeting)}
    motions = amendments_among(list(votes))
    carried = [votes[amendment] for amendment in motions if await _is_carried(connection, votes[amendment])]
    if not carried:
        return {}
    drafts = await _newest_drafts(connection, private, list(votes.values()))
    predecessors = {vote: bytes.fromhex(draft.first_round) for vote, draft in drafts.items() if draft.first_round}
    predecessors |= links_among(votes, "repeats")
    unapplied: dict[bytes, list[bytes]] = {}
    for motion in votes.values():
        attempts = _attempts(motion.election, predecessors)
        for amendment in carried:
            opened_at = amendment.opened_at or 0
            is_later = bool(motion.opened_at) and opened_at > (motion.opened_at or 0)
            if motions[amendment.election] not in attempts or is_later:
                continue
            earlier = await _draft_at(connection, private, attempts, opened_at)
            if earlier.questions and _wording(earlier) == _wording(drafts[motion.election]):
                unapplied.setdefault(motion.election, []).append(amendment.election)
    return unapplied


async def _is_carried(connection: Connection, amendment: ElectionRow) -> bool:
    if not amendment.tally or await corrections.annulment(connection, amendment.election) is not None:
        return False
    standings = (await decided(connection, amendment.election)).questions(amendment.election)
    return any(standing.decision.verdict == "carried" for standing in standings)


async def _newest_drafts(
    connection: Connection, private: PrivateReader, votes: Sequence[ElectionRow]
) -> dict[bytes, ElectionDraft]:
    entries = await private.entries(connection, (vote.draft_at or 0 for vote in votes if vote.draft is None))
    sealed = {index: entry.private for index, entry in entries.items()}
    return {vote.election: decode_draft(vote.draft or sealed.get(vote.draft_at or 0) or b"") for vote in votes}


def _attempts(vote: bytes, predecessors: Mapping[bytes, bytes]) -> list[bytes]:
    """Lists the vote and all that it repeats or continues, the newest first."""
    attempts = [vote]
    while (earlier := predecessors.get(attempts[-1])) and earlier not in attempts:
        attempts.append(earlier)
    return attempts


async def _draft_at(
    connection: Connection, private: PrivateReader, attempts: Sequence[bytes], index: int
) -> ElectionDraft:
    """Reads the draft that the newest attempt had at this entry. It is empty if it was erased."""
    for vote in attempts:
        wanted = EventFilter(election=vote, kinds=_DRAFT_KINDS)
        if versions := await event_index.find(connection, wanted, 0, index, 1, newest_first=True):
            entry = (await private.entries(connection, versions)).get(versions[0])
            return decode_draft((entry and entry.private) or b"")
    return decode_draft(b"")


def _wording(draft: ElectionDraft) -> list[list[str]]:
    """Returns the words of a motion, without capitals. A further round has a title of its own, so that is left out."""
    texts = [draft.description, *(text for question in draft.questions for text in (question.text, question.full_text))]
    return [text.casefold().split() for text in texts]
