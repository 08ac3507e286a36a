"""Reads what an invitation to a meeting says now. Mails and letters take it from here."""

from collections.abc import Iterator, Mapping, Sequence

from ...ledger.format.base64url import unb64
from ...reports.catalogue import Catalogue, catalogue
from ...reports.numbering import number_items
from ...voting.definitions.moment import to_time
from ...voting.drafts.draft import ElectionDraft
from ...voting.meetings.agenda import Agenda
from ...voting.meetings.notice import MeetingNotice, NoticeItem, item_wording, open_wording, vote_wording
from ...voting.meetings.open_business import BusinessEntry
from ...voting.meetings.presence import presence
from ...voting.vote_links import Lineage
from ..db.private import PrivateReader
from ..db.rows import Connection
from ..elections import queries
from ..meetings import meetings
from ..meetings.agenda import agenda_at, as_invited, is_dropped
from ..meetings.lineage import read_lineage
from ..meetings.sittings import read_adjournments
from ..results.amendments import AmendmentMismatches, amendment_mismatches
from ..results.drafts import read_drafts
from ..results.open_business import open_business_of


async def read_notice(
    connection: Connection, private: PrivateReader, election: bytes, settings: ElectionDraft
) -> MeetingNotice:
    """Reads the notice of the meeting's newest sitting. `settings` is the draft of its list."""
    meeting = await meetings.meeting(connection, election)
    assert meeting is not None, "the caller has found it to be a meeting"
    sitting = meeting.sittings[-1]
    votes = [vote for vote in await queries.votes_of(connection, election) if not is_dropped(vote)]
    drafts = await read_drafts(connection, private, votes)
    agenda = (await agenda_at(connection, private, meeting.written_at)).with_votes(drafts)
    lineage = await read_lineage(connection, election)
    wordings = {item.id: item_wording(item.title, item.text) for item in agenda.items if not item.is_vote}
    wordings |= {_item_of(vote, lineage): vote_wording(draft) for vote, draft in drafts.items()}
    numbers = await _numbers(connection, private, election, agenda, lineage, list(wordings))
    was_adjourned = bool(await read_adjournments(connection, election))
    if was_adjourned:
        entries = (await open_business_of(connection, private, meeting)).entries
        wordings = _open_wordings(entries, wordings, drafts, lineage)
        mismatches = await amendment_mismatches(connection, private, election, lineage)
        words = catalogue(settings.language)
        for vote in dict.fromkeys(unb64(entry.vote) for entry in entries if entry.vote):
            if (item := _item_of(vote, lineage)) in wordings:
                warnings = _amendment_warnings(words, mismatches, vote, drafts, lineage)
                wordings[item] = "\n".join([wordings[item], *warnings])
    present, members = await meetings.headcount(connection, election)
    return MeetingNotice(
        sitting=sitting.number,
        opens_at=to_time(sitting.opens_us if meeting.later_sittings else settings.opens_us),
        place=agenda.place_of(sitting.number),
        chair=agenda.chair,
        needed=presence(present, members, sitting.quorum, meeting.quorum_by).needed,
        quorum_by=meeting.quorum_by,
        was_adjourned=was_adjourned,
        items=[NoticeItem(number, wordings[item]) for item, number in numbers.items() if item in wordings],
    )


def _item_of(vote: bytes, lineage: Lineage) -> bytes:
    """Returns the vote that this one repeats or continues, whose number it keeps."""
    return lineage.ancestry(vote)[-1]


def _amendment_warnings(
    words: Catalogue,
    mismatches: AmendmentMismatches,
    motion: bytes,
    drafts: Mapping[bytes, ElectionDraft],
    lineage: Lineage,
) -> Iterator[str]:
    """Yields the lines that say where a motion's wording disagrees with its amendments."""
    if motion in mismatches.undone:
        yield words("decision.amendment.undone")
    if motion in mismatches.unapplied:
        yield words("decision.amendment.unapplied")
        yield from (_last_wording(amendment, drafts, lineage) for amendment in mismatches.unapplied[motion])


def _last_wording(amendment: bytes, drafts: Mapping[bytes, ElectionDraft], lineage: Lineage) -> str:
    """Words a carried amendment as its last round put it, without the title that a further round gets."""
    *_, draft = (drafts[vote] for vote in drafts if amendment in lineage.ancestry(vote))
    return item_wording("" if draft.first_round else draft.title, draft.description, draft.questions)


async def _numbers(
    connection: Connection,
    private: PrivateReader,
    election: bytes,
    agenda: Agenda,
    lineage: Lineage,
    items: Sequence[bytes],
) -> dict[bytes, str]:
    """Numbers these items as the minutes do, and keeps the agenda's present order.

    Each is followed by what was moved under it.
    """
    invited, debated = await as_invited(connection, private, election)
    parents = {vote: _item_of(parent, lineage).hex() for vote, parent in (debated | lineage.motions()).items()}
    order = [item for entry in agenda.items if (item := _item_of(entry.id, lineage)) in items]
    numbered_items = number_items(
        list(dict.fromkeys(_item_of(item.id, lineage).hex() for item in invited)),
        [item.hex() for item in order],
        {_item_of(item.id, lineage).hex() for item in agenda.items if item.is_vote},
        {vote.hex(): parent for vote, parent in parents.items()},
    )
    positions = {item.hex(): position for position, item in enumerate(order)}
    numbered_items.sort(key=lambda item: positions.get(item.id, len(order)))
    return {
        bytes.fromhex(part): number for item in numbered_items for part, number in [(item.id, item.number), *item.parts]
    }


def _open_wordings(
    entries: Sequence[BusinessEntry],
    wordings: Mapping[bytes, str],
    drafts: Mapping[bytes, ElectionDraft],
    lineage: Lineage,
) -> dict[bytes, str]:
    """Words the items that are still open. A procedural motion belongs to its own sitting, and is left out."""
    by_item: dict[bytes, list[BusinessEntry]] = {}
    for entry in entries:
        by_item.setdefault(_item_of(unb64(entry.item), lineage), []).append(entry)
    open_wordings = {}
    for item, own_entries in by_item.items():
        steps = [(entry, drafts[unb64(entry.vote)]) for entry in own_entries if entry.vote]
        if not steps:
            open_wordings[item] = wordings[item]
        elif not (first_draft := drafts[unb64(own_entries[0].item)]).procedural:
            open_wordings[item] = open_wording(first_draft.title, steps)
    return open_wordings
