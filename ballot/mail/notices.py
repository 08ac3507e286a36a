"""The letters about an election: what goes into each, from the election's draft."""

import json
from collections.abc import Iterator, Sequence
from datetime import tzinfo
from typing import NamedTuple

from babel import Locale
from babel.dates import format_date, get_datetime_format, get_timezone_name

from ..reports.basis import Basis
from ..reports.catalogue import LOCALES, Catalogue, catalogue
from ..reports.conditions import condition_sentences
from ..reports.decisions import (
    decision_by_count,
    decision_sentences,
    option_names,
    ruling_sentence,
    unopposed_sentences,
)
from ..reports.rounds import round_sentences
from ..voting.agenda import NO_AGENDA, Agenda
from ..voting.counting.at_opening import OtherVerdict
from ..voting.counting.conditions import blank_means_abstain, rule_of
from ..voting.counting.outcome import QuestionOutcome, left_blank, outcomes_of
from ..voting.counting.traits import traits_of
from ..voting.definitions.draft import ElectionDraft
from ..voting.definitions.moment import to_time, zone_of
from ..voting.definitions.question import Question
from ..voting.election.branding import NO_BRANDING, Branding
from ..voting.further_rounds.standing import RoundSummary
from ..voting.seating.decision import Decision
from ..voting.seating.decision_types import Ruling
from ..voting.seating.unopposed import UnopposedResult, decide_unopposed
from .letter import ANYBODY, Addressee, Kind, Language, Letter, Letterhead, letter, placeholders, word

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
}
"""The page that a mail links to, if it is not the voting page."""
MOST_FIGURES = 12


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
    decisions: Sequence[Decision] = ()  # Without them, the count alone is told.
    notices: Sequence[str] = ()  # Those that stand beside the result.
    rounds: Sequence[Sequence[RoundSummary]] = ()  # Of each question.
    tie_rulings: Sequence[tuple[Ruling, str]] = ()  # Those in force, each with its reason.
    bases: Sequence[Basis] = ()
    unfinished: int = 0  # Votes that were begun and never cast.
    positions: Sequence[str] = ()  # For which members may nominate.
    unopposed: Sequence[UnopposedResult] = ()  # After the rulings. Without them, the draft's are told.
    other_offices: Sequence[tuple[Question, Decision]] = ()  # That a further round settled too.
    in_meeting: bool = False  # It is one of a meeting's votes.
    page: str = ""  # Where the link leads, if not to the usual page for the kind of letter.
    ends_proxies: bool = False  # It replaces an election that allowed them.

    def values(self, kind: Kind, language: Language) -> dict[str, str]:
        """What the election gives to a letter of this kind."""
        draft, zone = self.draft, zone_of(self.draft.time_zone or "UTC")
        by_hand = word("by_hand", language)
        # A simple vote is named after its one question, which the letter then has only once.
        first_line = 1 if [question.text for question in draft.questions] == [draft.title] else 0
        told = ["\n".join([*self._told(at, language)][first_line:]) for at in range(len(self.outcomes))]
        for question, decision in self.other_offices:
            told.append("\n".join([question.text, *decision_sentences(catalogue(language), question, decision)]))
        numbered = [f"{number}. {title}" for number, title in enumerate(self.items, 1) if title]
        named = [word("named_meeting" if self.is_meeting else "named", language)] if draft.is_named else []
        unopposed = self.unopposed or decide_unopposed(
            self.id, len(draft.questions), draft.unopposed or (), vacancies=draft.vacancies or ()
        )
        known = {
            "link": f"{self.site}/{self.page or PAGES.get(kind, 'vote')}/#{self.id}",
            "description": "\n\n".join(filter(None, [draft.description, *named])),
            "place": self.agenda.place,
            "chair": self.agenda.chair,
            "agenda": "\n".join([word("agenda", language), *numbered]) if numbered else "",
            "proxies": self._proxies(kind, language),
            "notice": "\n\n".join(self._notices(language)),
            "reason": self.reason,
            "why": self.why,
            "opens": "" if self.is_open else moment(draft.opens_us, zone, language) or by_hand,
            "begins": moment(draft.opens_us, zone, language),
            "closes": moment(draft.closes_us, zone, language) or by_hand,
            "count": self._count_wait(zone, language),
            "positions": "\n".join(self.positions),
            "outcome": "\n\n".join([*told, *unopposed_sentences(catalogue(language), unopposed), *named]),
        }
        return {name: value for name, value in known.items() if name in placeholders(kind, language)}

    def _told(self, number: int, language: Language) -> Iterator[str]:
        """A question, its decision, its figures, and whatever would be misleading to leave out."""
        question, outcome, words = self.draft.questions[number], self.outcomes[number], catalogue(language)
        yield question.text
        yield from (words("decision.notice", text=notice) for notice in self.notices)
        decision = self.decisions[number] if self.decisions else decision_by_count(question, outcome)
        basis = self.bases[number] if self.bases else Basis()
        yield from decision_sentences(words, question, decision)
        yield from (
            ruling_sentence(words, ruling, why) for ruling, why in self.tie_rulings if ruling.question == number
        )
        yield from round_sentences(words, self.rounds[number] if self.rounds else (), self.in_meeting)
        if (count_by := rule_of(question, "count_by")) != "weight":
            yield word(f"count_by_{count_by}", language)
        if self.at_opening and (other := self.at_opening[number]):
            yield word(f"other_{other.of}", language, voters=str(other.voters), verdict=word(other.verdict, language))
        if basis.unfinished == "possible":
            yield words("decision.unfinished", count=self.unfinished)
        if withdrawn := outcome.withdrawn:
            yield word("withdrawn", language, names=", ".join(question.candidates[at] for at in withdrawn.options))
        if outcome.passed_over:
            yield word("passed_over", language, names=", ".join(written.name for written in outcome.passed_over))
        for count in basis.counts:
            yield from [words("decision.round", number=count.round)] if len(decision.rounds) > 1 else []
            warns = count.is_own and basis.paper == "possible"
            yield from _figures(words, count.question, count.outcome, warns=warns, is_recount=count.is_recount)
        if not basis.counts:
            yield from _figures(words, question, outcome, warns=basis.paper == "possible")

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
        needs_sign_in = is_for_voters or (PAGES.get(kind) == "e" and self.draft.audience == "signed-in")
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
    >>> moment(1_798_800_000_000_000, zone_of("Europe/Paris"), "fr").split()[:3]
    ['vendredi', '1er', 'janvier']
    """
    if (time := to_time(us)) is None:
        return ""
    local, locale = time.astimezone(zone), Locale.parse(LOCALES.get(language, language))
    pattern = str(get_datetime_format("full", locale)).replace("'", "")  # Its words are in quotes.
    day = format_date(local.date(), "full", locale)
    written = pattern.format(f"{local:%H:%M}", day.replace(" 1 ", " 1er ") if language == "fr" else day)
    name = get_timezone_name(local, locale=locale) if "/" in str(zone) else local.tzname()
    return f"{written} ({name})"


def _figures(
    words: Catalogue, question: Question, outcome: QuestionOutcome, *, warns: bool, is_recount: bool = False
) -> Iterator[str]:
    """The votes, points or first preferences. Transfers, grades and comparisons take a table, which the page has."""
    yield from condition_sentences(words, question, outcome)
    has_transfers = traits_of(question.method).transfers
    names, deciding = option_names(words, question), outcome.rounds[0] if has_transfers else outcome.deciding
    if deciding.unit != "options_beaten" and not question.grades:
        has_moved = has_transfers and is_recount  # Those who are left out have passed their votes on.
        stage = [words("charts.round", round=deciding.round)] if deciding.round > 1 or has_moved else []
        label = words("charts.first_preferences" if has_transfers and not has_moved else f"charts.{deciding.unit}")
        figures = [f"{names[line.option]}: {words.number(line.votes)}" for line in deciding.standing]
        shown = [*figures[:MOST_FIGURES], *["…"] * (len(figures) > MOST_FIGURES)]
        yield f"{' · '.join([*stage, label])} \N{EN DASH} {' · '.join(shown)}"
    on_paper = [words("decision.paper", votes=outcome.paper.votes)] if outcome.paper else []
    if warns and outcome.paper and outcome.paper.votes < outcome.counted + outcome.blank:
        on_paper.append(words("charts.paper.could"))
    yield " ".join(
        [f"{words('charts.counted', count=outcome.counted)}.", *_uncounted(words, question, outcome), *on_paper]
    )


def _uncounted(words: Catalogue, question: Question, outcome: QuestionOutcome) -> Iterator[str]:
    """The count has spoilt papers among the blank votes, and knows their number but not their weight."""
    paper, blank = outcome.paper, left_blank(question, outcome)
    spoilt = paper.spoilt if paper else 0
    if paper and spoilt and paper.votes != paper.ballots:
        yield from (words("charts.blank", count=blank), words("charts.paper.spoilt", count=spoilt))
        return
    if votes := blank - spoilt:
        yield words("charts.abstained" if blank_means_abstain(question) else "charts.blank", votes=votes, count=votes)
    if spoilt:
        yield words("charts.spoilt", count=spoilt)
