"""The letters about an election: what goes into each, from the election's draft."""

from collections.abc import Iterator, Sequence
from datetime import MAXYEAR, UTC, tzinfo
from typing import NamedTuple

from babel import Locale
from babel.dates import format_date, get_datetime_format, get_timezone_name

from ..reports.catalogue import LOCALES, catalogue
from ..reports.record import ResultRecord
from ..reports.wording import option_names
from ..voting.definitions.moment import from_time, to_time, zone_of
from ..voting.drafts.draft import ElectionDraft
from ..voting.election.branding import NO_BRANDING, Branding
from ..voting.further_rounds.lone_candidate import is_yes_no
from ..voting.meetings.notice import NO_NOTICE, MeetingNotice
from ..voting.scheme import DEFAULT_SCHEME, scheme_named
from .letter import ANYBODY, Addressee, Kind, Language, Letter, Letterhead, letter, placeholders, word
from .results import OtherOffice, result_paragraphs

PAGES = {
    "nominations": "nominate",
    "meeting": "meeting",
    "result": "e",
    "decision": "e",
    "trustee": "trustee",
    "release": "trustee",
    "key_round": "trustee",
    "count_turn": "trustee",
    "key_spent": "trustee",
    "organiser": "manage",
    "observer": "manage",
    "teller": "teller",
    "ready": "manage",
    "paper": "manage",
    "counted": "manage",
    "restored": "manage",
}
"""The page that a mail links to, if it is not the voting page."""


class Occasion(NamedTuple):
    """An election as it stands now. `id` is as in links."""

    site: str
    id: str
    draft: ElectionDraft
    is_open: bool = False
    result: ResultRecord | None = None  # Once it is counted.
    notice: str = ""  # On the ballot.
    reason: str = ""  # Why it was given up.
    is_meeting: bool = False
    branding: Branding = NO_BRANDING
    withdrawn: Sequence[str] = ()  # The names of candidates,
    reinstated: Sequence[str] = ()  # also of those who stand again.
    meeting: MeetingNotice = NO_NOTICE
    why: str = ""  # It was cancelled.
    positions: Sequence[str] = ()  # For which members may nominate.
    other_offices: Sequence[OtherOffice] = ()
    page: str = ""  # Where the link leads, if not to the usual page for the kind of letter.
    ends_proxies: bool = False  # It replaces an election that allowed them.
    is_cancelled_by_restore: bool = False
    steps: Sequence[str] = ()  # What its committee must do after a restore.
    is_public: bool = False
    is_exposed: bool = False  # The addressee stands out by her weight or group.

    def values(self, kind: Kind, language: Language) -> dict[str, str]:
        """What the election gives to a letter of this kind."""
        draft, zone = self.draft, zone_of(self.draft.time_zone or "UTC")
        by_hand = word("by_hand", language)
        named = [word("named_meeting" if self.is_meeting else "named", language)] if draft.is_named else []
        exposed = word("exposed", language) if self.is_exposed else ""
        # Such a vote is confirmed after its first step, because no server knows whose ballot arrives.
        has_two_steps = bool(scheme_named(draft.scheme or DEFAULT_SCHEME).reserving_kinds)
        known = {
            "link": f"{self.site}/{self.page or PAGES.get(kind, 'vote')}/#{self.id}",
            "description": "\n\n".join(
                filter(None, [*self._further_round(language), draft.description, *named, exposed])
            ),
            "proxies": self._proxies(kind, language),
            "notice": "\n\n".join(self._notices(language)),
            "reason": self.reason,
            "why": self.why or (word("restore_cause", language) if self.is_cancelled_by_restore else ""),
            "steps": "\n\n".join(self.steps),
            "opens": "" if self.is_open else moment(draft.opens_us, zone, language) or by_hand,
            "begins": moment(draft.opens_us, zone, language),
            "closes": moment(draft.closes_us, zone, language) or by_hand,
            "count": self._count_wait(zone, language),
            "interrupted": word("interrupted", language) if has_two_steps else "",
            "positions": "\n".join(self.positions),
            "outcome": "\n\n".join([*self._result(kind, language), *([] if kind == "conclusion" else named)]),
        }
        known |= _meeting_values(self.meeting, zone, language) if kind == "meeting" else {}
        return {name: value for name, value in known.items() if name in placeholders(kind, language)}

    def _result(self, kind: Kind, language: Language) -> Iterator[str]:
        if self.result:
            words = catalogue(language)
            is_change = kind == "decision"
            yield from result_paragraphs(words, self.result, self.other_offices, self.draft.title, is_change=is_change)

    def _further_round(self, language: Language) -> Iterator[str]:
        words = catalogue(language)
        for question in self.draft.questions if self.draft.first_round else ():
            if is_yes_no(question):
                answers = words.join([words("answer.Yes"), words("answer.No")])
                choice = word("further_round", language, question=question.text, names=answers)
                yield f"{choice} {words('rule.yes_no', name=question.options[0])}"
            else:
                names = option_names(words, question)[: len(question.options)]
                yield word("further_round", language, question=question.text, names=words.join(names))

    def _proxies(self, kind: Kind, language: Language) -> str:
        if kind == "meeting":
            return word("proxies", language) if self.draft.proxies else ""
        keys = ["proxies_ended", "proxies_again"] if self.draft.proxies else ["proxies_ended"]
        return "\n".join(word(key, language) for key in keys) if self.ends_proxies else ""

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
        is_for_voters = PAGES.get(kind, "vote") in ("vote", "meeting", "nominate")
        needs_sign_in = is_for_voters or (PAGES.get(kind) == "e" and not self.is_public)
        return bool(self.draft.personal_links) and needs_sign_in

    def letter(self, kind: Kind, language: Language | None = None, to: Addressee = ANYBODY, /, **more: str) -> Letter:
        """By default in the election's language."""
        language = language or self.draft.language
        kind = "meeting" if self.is_meeting and kind == "invitation" else kind
        return letter(kind, language, letterhead(self.draft, self.branding), to, **self.values(kind, language), **more)


def _meeting_values(notice: MeetingNotice, zone: tzinfo, language: Language) -> dict[str, str]:
    items = [item.line for item in notice.items]
    heading = word("open_business" if notice.was_adjourned else "agenda", language)
    return {
        "begins": moment(from_time(notice.opens_at), zone, language),
        "place": notice.place,
        "chair": notice.chair,
        "quorum": quorum_sentence(notice, language),
        "agenda": "\n".join([heading, *items]) if items else "",
    }


def quorum_sentence(notice: MeetingNotice, language: Language) -> str:
    """States the quorum of a later sitting. That of the first follows from the rules, and is not announced."""
    if notice.sitting == 1:
        return ""
    if notice.needed is None:
        return word("quorum_present", language)
    return word(f"quorum_{notice.quorum_by}", language, count=catalogue(language).number(notice.needed))


def letterhead(draft: ElectionDraft, branding: Branding = NO_BRANDING) -> Letterhead:
    return Letterhead(draft.organised_by, draft.title, draft.contact, branding)


def moment(us: int, zone: tzinfo, language: Language) -> str:
    """A time with weekday, year and zone, as people of this language write it. Nothing for 0.

    >>> moment(1_813_357_800_000_000, zone_of("Europe/Berlin"), "de")
    'Samstag, 19. Juni 2027, 00:30 (Mitteleuropäische Sommerzeit)'
    >>> moment(1_798_800_000_000_000, zone_of("Europe/Paris"), "fr").split()[:3]
    ['vendredi', '1er', 'janvier']
    """
    if (time := to_time(us)) is None:
        return ""
    if time.year == MAXYEAR:  # Further east, the calendar may have ended.
        zone = UTC
    local = time.astimezone(zone)
    locale = Locale.parse(LOCALES.get(language, language))
    pattern = str(get_datetime_format("full", locale)).replace("'", "")  # Its words are in quotes.
    day = format_date(local.date(), "full", locale)
    written = pattern.format(f"{local:%H:%M}", day.replace(" 1 ", " 1er ") if language == "fr" else day)
    name = get_timezone_name(local, locale=locale) if "/" in str(zone) else local.tzname()
    return f"{written} ({name})"
