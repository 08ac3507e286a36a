"""Reads what members have told the holders of their proxies, and the motions that they can answer."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from ...ledger.format.entry import Entry
from ...voting.counting.traits import traits_of
from ...voting.definitions.question import Question
from ...voting.directions import MotionAnswer, motion_id, wording_hash
from ...voting.drafts.draft import ElectionDraft
from ...voting.events import HolderInstructed, ProxyDirected, read_private
from ...voting.vote_links import Lineage
from ..db.private import PrivateReader
from ..db.rows import Connection
from ..elections.queries import ElectionRow
from ..roll.proxies import ProxyRow


class Directions(NamedTuple):
    """`answers` is None for instructions that are only a text."""

    text: str
    answers: Sequence[MotionAnswer] | None = None


@dataclass(frozen=True)
class AgendaMotion:
    """The question with this `number` in the `vote`. Its repeats and further rounds have the same `id`."""

    id: bytes
    vote: ElectionRow
    draft: ElectionDraft
    number: int

    @property
    def question(self) -> Question:
        return self.draft.questions[self.number]

    @property
    def wording(self) -> bytes:
        return wording_hash(self.draft.description, self.question)


def motions_in(votes: Sequence[ElectionRow], drafts: Mapping[bytes, ElectionDraft]) -> Iterator[AgendaMotion]:
    """Yields the motions of all these votes. `drafts` has every vote of the meeting."""
    repeats = Lineage(drafts).repeats
    for vote in votes:
        draft = drafts[vote.election]
        for number, question in enumerate(draft.questions):
            if traits_of(question.method).is_motion:
                yield AgendaMotion(motion_id(drafts, repeats, vote.election, number), vote, draft, number)


async def read_directions(
    connection: Connection, private: PrivateReader, settings: ElectionDraft, proxies: Iterable[ProxyRow]
) -> dict[bytes, Directions]:
    """Returns them by member, for those of the proxies that have any. `settings` is the draft on which these stand."""
    indexes = {proxy.voter: proxy.instructed_at for proxy in proxies if proxy.instructed_at}
    entries = await private.entries(connection, indexes.values())
    forms = {voter: _read(entries[index], settings) for voter, index in indexes.items() if index in entries}
    return {voter: form for voter, form in forms.items() if form}


def _read(entry: Entry, settings: ElectionDraft) -> Directions | None:
    """Ignores an organiser's copy that another key than the code file's has signed."""
    is_directed = entry.kind == "ProxyDirected"
    event = entry.said(ProxyDirected) if is_directed else entry.said(HolderInstructed)
    if event.by and event.signer and event.signer.hex() != settings.organiser_key:
        return None
    if is_directed:
        form = read_private(entry, ProxyDirected.Private)
        return Directions(form.text, form.answers) if form else None
    instructions = read_private(entry, HolderInstructed.Private)
    return Directions(instructions.text) if instructions else None
