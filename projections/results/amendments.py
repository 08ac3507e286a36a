"""Finds where a motion's wording disagrees with its amendments. No amendment rewrites its motion by itself."""

from collections.abc import Sequence
from typing import NamedTuple

import msgspec

from ...ledger.format.base64url import unb64
from ...voting.drafts.documents import decode_draft
from ...voting.drafts.draft import ElectionDraft
from ...voting.readable import EventFilter
from ...voting.vote_links import Lineage
from .. import event_index
from ..db.private import PrivateReader
from ..db.rows import Connection
from ..elections import corrections, queries
from ..elections.queries import ElectionRow
from .decisions import decided
from .published_tally import published_tally

_DRAFT_KINDS = frozenset(("ElectionDrafted", "ElectionAmended"))


class AmendmentMismatches(NamedTuple):
    """Both map a motion to amendments. Those to an earlier attempt or round of it count too.

    The `unapplied` were carried, but its wording has not changed since they were opened. The `undone` were annulled
    after it was reworded, no repeat of them is carried, and it has not been edited since.
    """

    unapplied: dict[bytes, list[bytes]]
    undone: dict[bytes, list[bytes]]


async def amendment_mismatches(
    connection: Connection, private: PrivateReader, meeting: bytes, lineage: Lineage
) -> AmendmentMismatches:
    """Compares the wording of each motion with what it was when its amendments were opened."""
    votes = {vote.election: vote for vote in await queries.votes_of(connection, meeting)}
    mismatches = AmendmentMismatches({}, {})
    motions = lineage.motions()
    if not any(votes[amendment].tally for amendment in motions):
        return mismatches
    annulled_at = await corrections.annulled_at(connection, list(votes))
    drafts = await _newest_drafts(connection, private, list(votes.values()))
    origins = {vote: lineage.ancestry(vote)[-1] for vote in votes}
    first_rounds = [amendment for amendment in motions if not drafts[amendment].first_round]
    # Each carried amendment, with the round that carried it. That round's words are the ones to apply.
    carried = {vote: last for vote in first_rounds if (last := await _carrying_round(connection, votes[vote]))}
    standing = {origins[amendment] for amendment in carried if amendment not in annulled_at}
    # A further round is part of its first round's decision, until it is annulled.
    annulled_rounds = [vote for vote in annulled_at if drafts[vote].first_round and vote in motions]
    carried |= {vote: vote for vote in annulled_rounds if await _is_carried_by_count(connection, votes[vote])}
    # A motion may have been reworded for an earlier attempt of the same words, which was annulled since.
    opened_at = {
        amendment: min(
            votes[vote].opened_at or 0
            for vote in lineage.ancestry(last_round)
            if vote in (last_round, *carried) and _wording(drafts[vote]) == _wording(drafts[last_round])
        )
        for amendment, last_round in carried.items()
    }
    for motion, draft in drafts.items():
        attempts = lineage.ancestry(motion)
        wording = _wording(draft)
        is_reworded = False  # Since any amendment that stands. A later one may have restored the first words.
        for amendment in sorted(carried, key=opened_at.__getitem__, reverse=True):
            if motions[amendment] not in attempts:
                continue
            earlier = await _draft_at(connection, private, attempts, opened_at[amendment])
            if not earlier.questions:
                continue
            if amendment not in annulled_at:
                is_reworded = is_reworded or _wording(earlier) != wording
                if not is_reworded:
                    mismatches.unapplied.setdefault(motion, []).insert(0, amendment)
            elif origins[amendment] not in standing and _wording(earlier) != wording:
                at_annulment = await _draft_at(connection, private, attempts, annulled_at[amendment])
                if _wording(at_annulment) == wording:
                    mismatches.undone.setdefault(motion, []).insert(0, amendment)
    return mismatches


async def _carrying_round(connection: Connection, amendment: ElectionRow) -> bytes | None:
    """Finds the round that carried an amendment, even if the amendment was annulled."""
    standings = (await decided(connection, amendment.election)).questions(amendment.election) if amendment.tally else ()
    decisions = [standing.decision for standing in standings if standing.decision.verdict == "carried"]
    return unb64(decisions[0].rounds[-1].election) if decisions else None


async def _is_carried_by_count(connection: Connection, vote: ElectionRow) -> bool:
    tally = await published_tally(connection, vote)
    results = msgspec.json.decode(tally)["questions"] if tally else ()
    return any(result.get("verdict") == "carried" for result in results)


async def _newest_drafts(
    connection: Connection, private: PrivateReader, votes: Sequence[ElectionRow]
) -> dict[bytes, ElectionDraft]:
    entries = await private.entries(connection, (vote.draft_at or 0 for vote in votes if vote.draft is None))
    sealed = {index: entry.private for index, entry in entries.items()}
    return {vote.election: decode_draft(vote.draft or sealed.get(vote.draft_at or 0) or b"") for vote in votes}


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
