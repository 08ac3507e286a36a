"""The letters about an election: what goes into each, from the election's draft."""

import json
from collections.abc import Iterator, Sequence
from datetime import tzinfo
from itertools import zip_longest
from typing import NamedTuple

from babel import Locale
from babel.dates import format_date, get_datetime_format, get_timezone_name
from babel.numbers import format_decimal

from ..voting.agenda import NO_AGENDA, Agenda
from ..voting.counting.at_opening import OtherVerdict
from ..voting.counting.conditions import rule_of
from ..voting.counting.outcome import QuestionOutcome, outcomes_of
from ..voting.definitions.draft import ElectionDraft
from ..voting.definitions.moment import to_time, zone_of
from ..voting.definitions.question import Question
from ..voting.election.branding import NO_BRANDING, Branding
from .letter import ANYBODY, Addressee, Kind, Language, Letter, Letterhead, letter, placeholders, word

PAGES = {
    "meeting": "meeting",
    "result": "e",
    "trustee": "trustee",
    "release": "trustee",
    "key_round": "trustee",
    "count_turn": "trustee",
    "key_spent": "trustee",
    "organiser": "manage",
    "observer": "manage",
    "ready": "manage",
    "paper": "manage",
    "counted": "manage",
}
"""The page that a mail links to, if it is not the voting page."""
LOCALES = {"en": "en_GB", "pt": "pt_PT"}
"""A clock of 24 hours leaves no doubt about half past midnight."""


class Occasion(NamedTuple):
    """An election as it stands now. `id` is as in links. `outcomes`: of its questions, once they are counted.
    `at_opening`: their verdicts with the roll of the opening, where those differ.
    """

    site: str
    id: str
    draft: ElectionDraft
    is_open: bool = False
    outcomes: Sequence[QuestionOutcome] = ()
    notice: str = ""  # On the ballot.
    reason: str = ""  # Why it was given up.
    is_meeting: bool = False
    at_opening: Sequence[OtherVerdict | None] = ()
    branding: Branding = NO_BRANDING
    withdrawn: Sequence[str] = ()  # The names of candidates,
    reinstated: Sequence[str] = ()  # also of those who stand again.
    agenda: Agenda = NO_AGENDA  # Of a meeting,
    items: Sequence[str] = ()  # and the titles of its items and votes, each with its wording below.
    why: str = ""  # It was cancelled.

    def values(self, kind: Kind, language: Language) -> dict[str, str]:
        """What the election gives to a letter of this kind."""
        draft, zone = self.draft, zone_of(self.draft.time_zone or "UTC")
        by_hand = word("by_hand", language)
        outcomes = zip_longest(draft.questions, self.outcomes, self.at_opening) if self.outcomes else ()
        # A simple vote is named after its one question, which the letter then has only once.
        first_line = 1 if [question.text for question in draft.questions] == [draft.title] else 0
        told = ["\n".join([*_told(*outcome, language)][first_line:]) for outcome in outcomes]
        numbered = [f"{number}. {title}" for number, title in enumerate(self.items, 1)]
        named = [word("named_meeting" if self.is_meeting else "named", language)] if draft.is_named else []
        known = {
            "link": f"{self.site}/{PAGES.get(kind, 'vote')}/#{self.id}",
            "description": "\n\n".join(filter(None, [draft.description, *named])),
            "place": self.agenda.place,
            "chair": self.agenda.chair,
            "agenda": "\n".join([word("agenda", language), *numbered]) if numbered else "",
            "notice": "\n\n".join(self._notices(language)),
            "reason": self.reason,
            "why": self.why,
            "opens": "" if self.is_open else moment(draft.opens_us, zone, language) or by_hand,
            "begins": moment(draft.opens_us, zone, language),
            "closes": moment(draft.closes_us, zone, language) or by_hand,
            "count": self._count_wait(zone, language),
            "outcome": "\n\n".join([*told, *named]),
        }
        return {name: value for name, value in known.items() if name in placeholders(kind, language)}

    def _count_wait(self, zone: tzinfo, language: Language) -> str:
        if not isinstance(counts_us := self.draft.counts_us, int):
            return ""
        return word("count_time" if counts_us else "count_organiser", language, time=moment(counts_us, zone, language))

    def _notices(self, language: Language) -> Iterator[str]:
        for kind, names in (("withdrawn", self.withdrawn), ("reinstated", self.reinstated)):
            if names:
                yield word(kind, language, names=", ".join(dict.fromkeys(names)))
        if self.notice:
            yield self.notice

    def has_personal_link(self, kind: Kind) -> bool:
        """A result that needs no sign-in has the plain link, so that people can pass it on."""
        is_for_voters = PAGES.get(kind, "vote") in ("vote", "meeting")
        needs_sign_in = is_for_voters or (kind == "result" and self.draft.audience == "signed-in")
        return bool(self.draft.personal_links) and needs_sign_in

    def letter(self, kind: Kind, language: Language | None = None, to: Addressee = ANYBODY, /, **more: str) -> Letter:
        """By default in the election's language."""
        language = language or self.draft.language
        kind = "meeting" if self.is_meeting and kind == "invitation" else kind
        return letter(kind, language, letterhead(self.draft, self.branding), to, **self.values(kind, language), **more)


def occasion_of(
    site: str,
    name: str,
    draft: ElectionDraft,
    status: str,
    tally: bytes | None,
    at_opening: Sequence[OtherVerdict | None] = (),
) -> Occasion:
    """A count is told only once it is final."""
    outcomes = outcomes_of(draft.questions, json.loads(tally)) if tally and status == "tallied" else []
    return Occasion(site, name, draft, status == "open", outcomes, at_opening=at_opening)


def letterhead(draft: ElectionDraft, branding: Branding = NO_BRANDING) -> Letterhead:
    return Letterhead(draft.organised_by, draft.title, draft.contact, branding)


def moment(us: int, zone: tzinfo, language: Language) -> str:
    """A time with weekday, year and zone, as people of this language write it. Nothing for 0.

    >>> moment(1_813_357_800_000_000, zone_of("Europe/Berlin"), "de")
    'Samstag, 19. Juni 2027, 00:30 (Mitteleuropäische Sommerzeit)'
    """
    if (time := to_time(us)) is None:
        return ""
    local, locale = time.astimezone(zone), Locale.parse(LOCALES.get(language, language))
    pattern = str(get_datetime_format("full", locale)).replace("'", "")  # Its words are in quotes.
    written = pattern.format(f"{local:%H:%M}", format_date(local.date(), "full", locale))
    name = get_timezone_name(local, locale=locale) if "/" in str(zone) else local.tzname()
    return f"{written} ({name})"


def _told(
    question: Question, outcome: QuestionOutcome, other: OtherVerdict | None, language: Language
) -> Iterator[str]:
    """The question, its verdict, and whatever would be misleading to leave out."""
    yield question.text
    verdict = outcome.verdict
    if verdict in ("no_majority", "none_of_these", "tied"):  # The result's page says why.
        verdict = "elected" if outcome.winners else "nobody"
    yield word(verdict, language, names=", ".join(question.candidates[one] for one in outcome.winners))
    if (count_by := rule_of(question, "count_by")) != "weight":
        yield word(f"count_by_{count_by}", language)
    if other:
        yield word(f"other_{other.of}", language, voters=str(other.voters), verdict=word(other.verdict, language))
    if outcome.withdrawn:
        yield word("withdrawn", language, names=", ".join(question.candidates[at] for at in outcome.withdrawn.options))
    if paper := outcome.paper:
        yield word("on_paper", language, votes=format_decimal(paper.votes, locale=language, decimal_quantization=False))
        yield word("paper_could_change" if paper.could_change else "paper_cannot_change", language)
    if outcome.by_lot:
        yield word("by_lot", language)
    if outcome.winners and outcome.open_seats:
        yield word("open_seats", language, count=str(outcome.open_seats))
    if outcome.passed_over:
        yield word("passed_over", language, names=", ".join(written.name for written in outcome.passed_over))
