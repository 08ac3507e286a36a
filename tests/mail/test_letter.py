"""Letters: the organisation's own, the same in every language, and people's words stay text."""

import re
from email.header import decode_header, make_header
from importlib.resources import files

import pytest

from ballot.mail.letter import KINDS, LANGUAGES, Letter, Letterhead, _words, choose_language, letter, placeholders
from ballot.mail.message import compose
from tests.support.mail import read, text_of

HEAD = Letterhead("Ruderclub „Reiher“ 123456 e. V.", "Выборы 市長 $title ${x} <b>654321", "Sue, sue@club.example")
VALUES = {
    "keys": "Nightly <b>list",
    "change": "It is <b>on.",
    "warning": "A code was used.",
    "admin": "ann@example.org",
    "person": "ben@example.org",
    "given": "organiser",
    "taken": "trustee",
    "predecessor": "sue@example.org",
    "successor": "tom@example.org",
    "place": "The boathouse",
    "chair": "Grace Hopper",
    "quorum": "Members needed for a quorum: 12",
    "agenda": "1. The accounts",
    "proxies": "Another member can vote for you.",
    "link": "https://vote.example/vote/#AAAAAAAAAAAAAAAAAAAAAA",
    "description": "Dear all,\n<img src=x> & more",
    "code": "012345",
    "minutes": "10",
    "opens": "now",
    "count": "The votes stay sealed.",
    "begins": "on Friday",
    "notice": "Bo has withdrawn.\n<img src=y>",
    "reason": "Two keys are lost.",
    "why": "The sum was wrong.",
    "closes": "2030-01-01 12:00 UTC",
    "name": "Ada (Verein)",
    "positions": "Chair\nBoard",
    "position": "Treasurer",
    "interrupted": "You can finish.",
    "steps": "Open the repeat.",
    "time": "on Monday",
    "vote": "Your vote was kept.",
    "proxy": "A proxy has ended.",
    "news": "Ada stands.",
    "words": "Berg, Ada",
    "outcome": "Who?\nAda",
}


def written(kind, language="en", head=HEAD) -> Letter:
    return letter(kind, language, head, **{name: VALUES[name] for name in placeholders(kind, language)})


def sent(one: Letter, sender: str = "ballot@example.org"):
    return read(compose(sender, "a@example.org", one))


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("language", LANGUAGES)
def test_every_letter_in_every_language_comes_from_the_organisation(kind, language) -> None:
    assert placeholders(kind, language) == placeholders(kind, "en")
    one = written(kind, language)
    message = sent(one)
    assert (message["Subject"], text_of(message), text_of(message, "html")) == (one.subject, one.text, one.html)
    assert one.subject.startswith(HEAD.organisation) and one.subject.endswith(HEAD.title)
    assert (message["From"].addresses[0].display_name, message["Reply-To"]) == (HEAD.organisation, "sue@club.example")
    assert all(VALUES[name] in one.text for name in placeholders(kind, language))
    assert one.text.splitlines()[-2] == HEAD.organisation and one.text.endswith(f"{HEAD.contact}\n")
    assert one.text.count("https://") == one.html.count("<a ") == ("link" in placeholders(kind, language))
    assert not re.search(r"<img|<b>|ballot trustee", one.html) and not message.defects


def test_every_language_has_the_same_words_and_no_letter_that_nothing_uses() -> None:
    assert {file.name for file in (files("ballot.mail") / "words").iterdir()} == {f"{one}.toml" for one in LANGUAGES}
    for language in LANGUAGES:
        assert _words(language).keys() == {"words", *KINDS}
        shared = [
            {name: re.findall(r"\$\w+", text) for name, text in _words(one)["words"].items()}
            for one in (language, "en")
        ]
        assert shared[0] == shared[1]


@pytest.mark.parametrize("language", LANGUAGES)
def test_the_code_comes_before_any_other_number_and_its_mail_names_the_election(language) -> None:
    text = written("code", language).text
    assert re.search(r"\d{6}", text)[0] == "012345" and HEAD.title in text


def test_a_program_that_decodes_nothing_finds_the_word_code_in_the_subject() -> None:
    headers = compose("ballot@example.org", "a@example.org", written("code")).octets.partition(b"\r\n\r\n")[0]
    assert b" code" in headers


def test_what_is_not_known_leaves_no_gap() -> None:
    bare = written("code", head=Letterhead())
    assert (bare.subject, bare.reply_to) == ("Your code", "")
    assert bare.text.startswith("Hello,\n\nYour code: 012345\n\nIt is valid") and bare.text.endswith("this mail.\n")
    assert sent(bare, "Votes <Ballot@example.org>")["From"] == "Votes <Ballot@example.org>"
    assert "Reply-To" not in sent(written("code", head=Letterhead(contact="Call 0123 456")))


def test_a_missing_value_or_one_too_many_is_an_error() -> None:
    with pytest.raises(KeyError, match="minutes"):
        letter("code", "en", code="123456")
    with pytest.raises(TypeError, match="link"):
        letter("code", "de", code="123456", minutes="10", link="x")


@pytest.mark.parametrize(
    ("accept", "language"),
    [
        ("", "en"),
        ("de", "de"),
        ("fr-CH, fr;q=0.9, en;q=0.8, de;q=0.7, *;q=0.5", "fr"),
        ("sv, de;q=0.3, en;q=0.5", "en"),
        ("DE-at;q=0.9,en;q=0.1", "de"),
        ("fr;q=0, de;q=x, sv", "en"),
        ("de;q=nonsense;;;,,,", "en"),
        ("x" * 100_000 + ",de", "en"),
    ],
)
def test_the_language_that_is_liked_best_is_chosen(accept: str, language: str) -> None:
    assert choose_language(accept) == language


@pytest.mark.parametrize("address", ["a@example.org\nBcc: b@example.org", "a@example.org\r\nX: y"])
def test_no_header_can_be_smuggled_in(address: str) -> None:
    with pytest.raises(ValueError, match="address"):
        compose("ballot@example.org", address, letter("taken", "en"))


@pytest.mark.parametrize("length", range(1, 100, 7))
def test_a_subject_in_any_language_arrives_with_all_its_spaces(length: int) -> None:
    for subject in (f"{'x' * length} Выборы 市長 2027 abc", f"{'я ' * length}end", f"{'a ' * length}end"):
        assert read(compose("ballot@example.org", "a@example.org", Letter(subject, "")))["Subject"] == subject


@pytest.mark.parametrize(
    "words",
    [
        "=?utf-8?b?RXZpbA==?=",
        "x=?utf-8?q?a b?=",
        'Bank" <bank@example.net>, "x',
        "a@example.net; (b) \\",
        "Товариство співвласників багатоквартирного будинку на Садовій",
        "x" * 200,
    ],
)
def test_peoples_words_stay_text_in_subject_and_sender(words: str) -> None:
    message = compose("ballot@example.org", "a@example.org", Letter(words, "", name=words))
    assert read(message)["Subject"] == words
    assert [one.addr_spec for one in read(message)["From"].addresses] == ["ballot@example.org"]
    # The newer parser puts spaces between the encoded words of a name.
    assert str(make_header(decode_header(dict(read(message).raw_items())["From"]))) == f"{words} <ballot@example.org>"


@pytest.mark.parametrize("character", ["\u2028", "\u2029", "\x85", "\x0b", "\x1c", "\r\n"])
def test_what_ends_a_line_does_not_end_a_header(character: str) -> None:
    """Titles in older logs may have them."""
    words = f"Tenants of 2{character}Rue Haute"
    message = sent(written("invitation", head=Letterhead(words, words)))
    assert message["Subject"].startswith("Tenants of 2 Rue Haute ") and "Tenants of 2 Rue Haute" in message["From"]


@pytest.mark.parametrize(
    ("organisation", "title", "subject"),
    [
        ("Alumni e.V.", "Alumni e.V. board", "Alumni e.V. board - Reminder to vote"),
        ("The Choir", "Board of the choir", "Board of the choir - Reminder to vote"),
        ("校友会", "校友会选举", "校友会选举 - Reminder to vote"),
        ("Art", "Party", "Art - Reminder to vote: Party"),
    ],
)
def test_a_subject_names_the_organisation_once(organisation, title, subject) -> None:
    assert written("reminder", head=Letterhead(organisation, title)).subject == subject.replace("-", "\N{EN DASH}")
