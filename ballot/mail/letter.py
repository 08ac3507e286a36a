"""Letters: the words of a language, filled in and laid out as plain text and as HTML.

`words/` has a file for each language, with a table for each kind of letter. All but the English one are translations
made by a language model. In a text `$name` stands for a value, and a line whose value is empty is left out. Every
letter gets its greeting, and the organisation's name and contact, from here.
"""

import re
import tomllib
from collections.abc import Mapping
from functools import cache
from importlib.resources import files
from string import Template
from typing import Literal, NamedTuple, get_args

from ..voting.definitions.language import Language as Language
from ..voting.election.branding import NO_BRANDING, Branding
from .address import address_within
from .layout import Paragraph, as_html, as_text

Kind = Literal[
    "code",
    "taken",
    "changed",
    "api_key",
    "second_step",
    "second_step_warning",
    "invitation",
    "corrected",
    "vote_again",
    "repeat",
    "meeting",
    "reminder",
    "dates",
    "notice",
    "cancellation",
    "result",
    "decision",
    "conclusion",
    "issued",
    "holder_named",
    "proxy_offered",
    "proxy_given",
    "proxy_declined",
    "proxy_instructed",
    "proxy_held",
    "proxy_used",
    "trustee",
    "release",
    "key_round",
    "count_turn",
    "key_spent",
    "organiser",
    "observer",
    "teller",
    "ready",
    "key_lost",
    "paper",
    "counted",
    "organiser_role",
    "admin_role",
    "role_changed",
    "nominations",
    "nomination_deadline",
    "proposed",
    "nomination",
    "successor",
    "succession",
    "mentions",
    "voters_erased",
    "restored",
    "resumption",
]

LANGUAGES: tuple[Language, ...] = get_args(Language)
KINDS: tuple[Kind, ...] = get_args(Kind)
_TO_TRUSTEES = "release", "key_round", "count_turn", "key_spent"
_INVITATIONS = "invitation", "corrected", "vote_again", "repeat", "meeting"
_BEFORE_VOTING = *_INVITATIONS, "reminder", "resumption"


class Letterhead(NamedTuple):
    """Whom a letter is from, and which election it is about. Each may be empty.

    Without an `organisation`, the letter has the name in the `branding`.
    """

    organisation: str = ""
    title: str = ""
    contact: str = ""
    branding: Branding = NO_BRANDING


NO_HEAD = Letterhead()


class Addressee(NamedTuple):
    """A member, as far as the roll names one. `shares_mailbox`: other members get such a letter at the same address.

    `link_secret`: the secret of the member's personal link, if the letter is to have one. It is empty in a preview.
    """

    name: str = ""
    number: str = ""
    shares_mailbox: bool = False
    link_secret: str | None = None


ANYBODY = Addressee()


class Letter(NamedTuple):
    """`name`: the sender's, as people see it. `reply_to`: an address. `logo`: a PNG that the HTML shows."""

    subject: str
    text: str
    html: str = ""
    name: str = ""
    reply_to: str = ""
    logo: bytes = b""


def letter(
    kind: Kind, language: Language, head: Letterhead = NO_HEAD, to: Addressee = ANYBODY, /, **values: str
) -> Letter:
    """Raises KeyError for a missing value, TypeError for one too many."""
    if unused := values.keys() - placeholders(kind, language):
        raise TypeError(f"{language}/{kind} has no place for {', '.join(sorted(unused))}")
    organisation = head.organisation or head.branding.name
    subject = _subject(kind, language, organisation, head.title)
    words, member = _words(language)["words"], to.name or to.number
    is_personal = to.link_secret is not None and "link" in values
    texts = [words["greeting_by_name" if to.name else "greeting"]]
    texts += _words(language)[kind]["text"].strip().split("\n\n")
    if to.shares_mailbox and member:
        subject = f"{subject} ({member})"
        if kind in _BEFORE_VOTING:  # In some languages, the first paragraph continues the greeting.
            texts.insert(2, words["shared_mailbox"] + ("" if is_personal else f" {words['whose_vote']}"))
    if is_personal and kind in _TO_TRUSTEES:
        values["link"] += f"/trustee={to.link_secret}"
    elif is_personal:
        values["link"] += f"/link={to.link_secret}" if to.link_secret else ""
        texts.append(words["personal_link" if to.link_secret else "sample_link"])
    elif kind in _INVITATIONS:
        texts.append(words["sign_in"])
    texts.append(f"$organisation\n{_words(language)['words']['contact']}")
    values |= {"organisation": organisation, "title": head.title, "contact": head.contact, "member": member}
    paragraphs = [Paragraph(lines, values) for text in texts if (lines := _lines(text, values))]
    html = as_html(paragraphs, language, subject, organisation, head.branding)
    return Letter(subject, as_text(paragraphs), html, organisation, address_within(head.contact), head.branding.logo)


def _subject(kind: Kind, language: Language, organisation: str, title: str) -> str:
    """It begins with the organisation's name, or with a title that already has that name."""
    subject = _words(language)[kind]["subject"]
    if organisation and _mentions(title, organisation):
        return f"{title} \N{EN DASH} {subject}"
    if title:
        subject = word("titled", language, subject=subject, title=title)
    return f"{organisation} \N{EN DASH} {subject}" if organisation else subject


def _mentions(text: str, name: str) -> bool:
    """Whether the name occurs as whole words. Chinese has no spaces between them."""
    word_letter = r"[^\W\u3400-\u9fff]"
    return re.search(f"(?<!{word_letter}){re.escape(name)}(?!{word_letter})", text, re.IGNORECASE) is not None


def _lines(text: str, values: Mapping[str, str]) -> list[Template]:
    lines = map(Template, text.splitlines())
    return [line for line in lines if all(values[name] for name in line.get_identifiers())]


@cache
def placeholders(kind: Kind, language: Language) -> frozenset[str]:
    """The values that this kind of letter needs besides its head."""
    return frozenset(Template(_words(language)[kind]["text"]).get_identifiers()) - set(Letterhead._fields)


def word(name: str, language: Language, /, **values: str) -> str:
    """One of the phrases that letters share. Raises KeyError."""
    return Template(_words(language)["words"][name]).substitute(values)


@cache
def _words(language: Language) -> Mapping[str, Mapping[str, str]]:
    return tomllib.loads((files(__package__) / "words" / f"{language}.toml").read_text("utf-8"))


def choose_language(accept: str) -> Language:
    return preferred_language(accept) or "en"


def preferred_language(accept: str) -> Language | None:
    """The one of our languages that an Accept-Language header (RFC 9110, section 12.5.4) prefers.

    >>> preferred_language("sv, de;q=0.8, en;q=0.5")
    'de'
    """
    wishes: list[tuple[float, Language]] = []
    for wish in accept[:500].split(","):
        name, _, quality = wish.strip().partition(";")
        language = name.strip().lower().partition("-")[0]
        weight = _quality(quality)
        wishes += [(weight, known) for known in LANGUAGES if known == language and weight > 0]
    return max(wishes, key=lambda wish: wish[0])[1] if wishes else None


def _quality(text: str) -> float:
    if not text:
        return 1.0
    try:
        return float(text.strip().removeprefix("q="))
    except ValueError:
        return 0.0
