"""Reads what members have told the holders of their proxies, and the motions and contests that they can answer."""

from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass
from typing import NamedTuple, cast

from ...ledger.format.base64url import b64
from ...ledger.format.entry import Entry
from ...voting.contest_answers import ContestAnswer
from ...voting.counting.traits import traits_of
from ...voting.definitions.question import Question
from ...voting.directions import MotionAnswer, motion_id, wording_hash
from ...voting.drafts.draft import ElectionDraft
from ...voting.election.instructions import FormEvent
from ...voting.events import ContestsDirected, HolderInstructed, ProxyDirected, read_event, read_private
from ...voting.meetings.contest_lineage import AgendaContest, ContestLineage, has_contests
from ...voting.vote_links import Lineage
from ..db.private import PrivateReader
from ..db.rows import Connection
from ..elections import nominations
from ..elections.queries import ElectionRow
from ..roll.proxies import ProxyRow
from .wording import draft_versions


class Directions(NamedTuple):
    """`answers` is None for instructions that are only a text."""

    text: str
    answers: Sequence[MotionAnswer] | None = None
    contest_answers: Sequence[ContestAnswer] = ()

    def answers_any(self, ids: Set[bytes]) -> bool:
        """Tells whether the form answers one of these motions or contests, in whatever wording."""
        has_motion = any(answer.motion in ids for answer in self.answers or ())
        return has_motion or any(answer.contest in ids for answer in self.contest_answers)


@dataclass(frozen=True)
class AgendaMotion:
    """The question with this `number` in the `vote`. Its repeats and further rounds have the same `id`.

    An amendment `amends` the motions with these ids, directly or through another amendment.
    """

    id: bytes
    vote: ElectionRow
    draft: ElectionDraft
    number: int
    amends: Sequence[bytes]

    @property
    def question(self) -> Question:
        return self.draft.questions[self.number]

    @property
    def wording(self) -> bytes:
        return wording_hash(self.draft.description, self.question)


def motions_in(votes: Sequence[ElectionRow], drafts: Mapping[bytes, ElectionDraft]) -> Iterator[AgendaMotion]:
    """Yields the motions of all these votes. `drafts` has every vote of the meeting."""
    lineage = Lineage(drafts)

    def motion_ids(vote: bytes) -> dict[int, bytes]:
        numbers = [number for number, asked in enumerate(drafts[vote].questions) if traits_of(asked.method).is_motion]
        return {number: motion_id(drafts, lineage.repeats, vote, number) for number in numbers}

    for vote in votes:
        amends = [motion for amended in lineage.amended_by(vote.election) for motion in motion_ids(amended).values()]
        for number, motion in motion_ids(vote.election).items():
            yield AgendaMotion(motion, vote, drafts[vote.election], number, amends)


async def read_contests(
    connection: Connection, private: PrivateReader, votes: Sequence[ElectionRow], drafts: Mapping[bytes, ElectionDraft]
) -> list[AgendaContest]:
    """Lists the contests of a meeting, given all its votes. Their earlier drafts tell who once stood alone."""
    elections = [vote for vote in votes if has_contests(drafts[vote.election])]
    if not elections:
        return []
    versions = {vote.election: await draft_versions(connection, private, vote) for vote in elections}
    nominees = [b64(row.nomination) for row in await nominations.of(connection, elections[0].meeting or b"")]
    lineage = ContestLineage(drafts, versions, nominees)
    return [contest for vote in elections for contest in lineage.contests_in(vote.election)]


async def answerable_ids(
    connection: Connection, private: PrivateReader, votes: Sequence[ElectionRow], drafts: Mapping[bytes, ElectionDraft]
) -> dict[bytes, set[bytes]]:
    """Returns the ids under which members may have answered something in each vote, given all votes of a meeting."""
    ids: dict[bytes, set[bytes]] = {vote.election: set() for vote in votes}
    for motion in motions_in(votes, drafts):
        ids[motion.vote.election] |= {motion.id, *motion.amends}
    for contest in await read_contests(connection, private, votes, drafts):
        ids[contest.vote] |= {contest.id, *contest.motions}
    return ids


async def read_directions(
    connection: Connection, private: PrivateReader, settings: ElectionDraft, proxies: Iterable[ProxyRow]
) -> dict[bytes, Directions]:
    """Returns them by member, for those of the proxies that have any. `settings` is the draft on which these stand."""
    indexes = {proxy.voter: (proxy.instructed_at or 0, proxy.contests_at or 0) for proxy in proxies}
    entries = await private.entries(connection, {index for pair in indexes.values() for index in pair if index})
    forms = {index: form for index, entry in entries.items() if (form := _read(entry, settings))}
    directions = {}
    for voter, (instructed_at, contests_at) in indexes.items():
        if contests_at in forms:
            newest = forms.get(instructed_at, Directions(""))
            directions[voter] = Directions(newest.text, newest.answers or [], forms[contests_at].contest_answers)
        elif instructed_at in forms:
            directions[voter] = forms[instructed_at]
    return directions


def _read(entry: Entry, settings: ElectionDraft) -> Directions | None:
    """Ignores an organiser's copy that another key than the code file's has signed."""
    event = cast(FormEvent, read_event(entry))
    if event.by and event.signer and event.signer.hex() != settings.organiser_key:
        return None
    if isinstance(event, ContestsDirected):
        whole = read_private(entry, ContestsDirected.Private)
        return Directions(whole.text, whole.answers, whole.contest_answers) if whole else None
    if isinstance(event, ProxyDirected):
        form = read_private(entry, ProxyDirected.Private)
        return Directions(form.text, form.answers) if form else None
    instructions = read_private(entry, HolderInstructed.Private)
    return Directions(instructions.text) if instructions else None
