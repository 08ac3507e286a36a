"""What the invitation to a meeting says, by mail or on paper."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Annotated

import msgspec
from msgspec.structs import replace

from ..counting.list_rules import lists_of
from ..counting.traits import traits_of
from ..definitions.question import Question
from ..definitions.unopposed import Unopposed
from ..descriptions import doc
from ..drafts.calling import QuorumBy
from ..drafts.draft import ElectionDraft
from .open_business import BusinessEntry


class NoticeItem(msgspec.Struct, frozen=True):
    number: Annotated[str, doc("As in the first invitation. What was moved under item 3 is `3.1`.")]
    wording: Annotated[str, doc("The title, and below it the wording of motions and the names of candidates.")]

    @property
    def line(self) -> str:
        return f"{self.number}{'' if '.' in self.number else '.'} {self.wording}"


class MeetingNotice(msgspec.Struct, frozen=True):
    """What an invitation to the meeting's newest sitting says."""

    sitting: Annotated[int, doc("Its number, from 1.")] = 1
    opens_at: datetime | None = None
    place: str = ""
    chair: str = ""
    needed: Annotated[float | None, doc("The quorum, in heads or in weight. Null without one.")] = None
    quorum_by: QuorumBy = "heads"
    was_adjourned: Annotated[bool, doc("If so, `items` has only the business that is still open.")] = False
    items: list[NoticeItem] = []


NO_NOTICE = MeetingNotice()


def item_wording(
    title: str, text: str = "", questions: Iterable[Question] = (), unopposed: Iterable[Unopposed] = ()
) -> str:
    """The title, and below it all that members decide on: the wording of motions, and the names of candidates."""
    lines = [title, text]
    for question in questions:
        lines += [question.text if question.text != title else "", question.full_text or ""]
        lines += _candidate_lines(question)
    for office in unopposed:
        lines += [office.position if office.position != title else "", ", ".join(office.names)]
    return "\n".join(filter(None, lines))


def vote_wording(draft: ElectionDraft) -> str:
    return item_wording(draft.title, draft.description, draft.questions, draft.unopposed or ())


def open_wording(title: str, steps: Sequence[tuple[BusinessEntry, ElectionDraft]]) -> str:
    """Words what is left of an item. Each step is an entry of its open business, with the draft of that entry's vote.

    Candidates are named only where the next ballot is known: an earlier round may have eliminated some.
    """
    descriptions = dict.fromkeys(draft.description for _, draft in steps if draft.description)
    questions: list[Question] = []
    unopposed: list[Unopposed] = []
    for entry, draft in steps:
        if entry.question is None:
            questions += draft.questions
            unopposed += draft.unopposed or ()
        elif entry.kind == "repeat":
            questions.append(draft.questions[entry.question])
        else:
            questions.append(replace(draft.questions[entry.question], options=[]))
    return item_wording(title, "\n".join(descriptions), questions, unopposed)


def _candidate_lines(question: Question) -> list[str]:
    """Names the candidates in one line, or in one for each list."""
    traits = traits_of(question.method)
    if traits.has_lists and question.options:
        return [f"{entry.name}: {', '.join(entry.candidates)}" for entry in lists_of(question)]
    names = (name for at, name in enumerate(question.options) if at != question.rules.get("none_of_these"))
    return [] if traits.is_motion else [", ".join(names)]
