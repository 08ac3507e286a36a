"""The words of the pages: every language says everything, with the same values and its own plural forms."""

import json
import re
from pathlib import Path

import pytest

from ballot.http.plumbing.problems import REFUSALS
from tests.support import node

MESSAGES = Path(__file__).parents[2] / "web" / "ui" / "messages"
LANGUAGES = sorted(path.name for path in MESSAGES.iterdir())
VOTERS = (
    "common",
    "vote",
    "ballot-test",
    "meeting",
    "nominate",
    "proxy",
    "holder",
    "voting-code",
    "personal-link",
    "not-found",
    "election",
    "charts",
    "check",
    "trust",
    "home",
    "erase",
    "corrections",
)
"""What voters read, in all languages."""
Message = str | dict[str, str]


def messages(language: str, area: str) -> dict[str, Message]:
    found: dict[str, Message] = json.loads((MESSAGES / language / f"{area}.json").read_text())
    return found


def forms(message: Message) -> list[str]:
    return [message] if isinstance(message, str) else list(message.values())


def values_in(message: Message) -> set[str]:
    return set(re.findall(r"\{(\w+)\}", " ".join(forms(message))))


@pytest.fixture(scope="module")
def plurals() -> dict[str, list[str]]:
    """The plural forms of each language, as browsers choose among them."""
    (found,) = node.run("tests/web/plurals.mjs", *LANGUAGES)
    return dict(found)


def test_voters_read_all_of_it_in_twelve_languages() -> None:
    spoken = [name for name in LANGUAGES if all((MESSAGES / name / f"{area}.json").exists() for area in VOTERS)]
    assert len(spoken) >= 12


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_language_says_all_that_english_says(language: str, plurals: dict[str, list[str]]) -> None:
    for path in sorted((MESSAGES / language).glob("*.json")):
        english, own = messages("en", path.stem), messages(language, path.stem)
        assert own.keys() == english.keys(), path
        for key, message in own.items():
            assert all(forms(message)) == all(forms(english[key])), f"{path}: {key} is empty"
            # A number may be a word in one of the forms, but no value may be made up.
            assert values_in(message) == values_in(english[key]), f"{path}: {key}"
            if isinstance(message, dict):
                assert set(message) == {*plurals[language], "other"}, f"{path}: {key}"


def test_a_number_of_seconds_minutes_or_hours_has_plural_forms() -> None:
    english = {
        key: text for path in (MESSAGES / "en").glob("*.json") for key, text in messages("en", path.stem).items()
    }
    durations = {key: text for key, text in english.items() if re.search(r"\} (second|minute|hour)s\b", str(text))}
    assert "error.busy" in durations
    assert [key for key, text in durations.items() if isinstance(text, str) or "count" not in values_in(text)] == []


def test_no_page_asks_for_words_that_are_not_there() -> None:
    known = {key for path in (MESSAGES / "en").glob("*.json") for key in json.loads(path.read_text())}
    pages = [path for path in MESSAGES.parents[1].rglob("*.mjs") if "vendor" not in path.parts]
    asked = {key for path in pages for key in re.findall(r"""\b(?:t|parts)\(\s*"([\w.]+)\"""", path.read_text())}
    assert asked and asked - known == set()


def test_every_refusal_that_reload_does_not_mend_has_words_of_its_own_or_of_its_kind() -> None:
    """All others say that page and servers did not understand each other."""
    mended = (400, 405, 406, 408, 414, 415, 429, 431)
    known = {key for path in (MESSAGES / "en").glob("*.json") for key in json.loads(path.read_text())}
    refusals = {name: status for name, (status, _) in REFUSALS.items() if status < 500 and status not in mended}
    assert [name for name, status in refusals.items() if not {f"refused.{name}", f"refused.{status}"} & known] == []


def test_an_area_that_is_loaded_while_the_reader_changes_the_language_is_spoken_in_the_new_one() -> None:
    [spoken] = node.evaluate("""
        import { speak, t } from "./web/ui/i18n.mjs";
        globalThis.document = { getElementById: () => null, documentElement: {} };
        globalThis.fetch = async ({ pathname }) => {
          const [, language, area] = pathname.match(/(\\w+)\\/(\\w+)\\.json$/);
          if (language === "de" && area === "vote") await new Promise((resolve) => setTimeout(resolve));
          return { ok: area !== "lost", json: async () => ({ [area]: language }) };
        };
        await speak("en", ["vote"]);
        await speak("fr", ["lost"]).catch(() => {});
        await Promise.all([speak("de", ["vote"]), speak(undefined, ["vote", "proxy"])]);
        const changed = [t("vote"), t("proxy")];
        await Promise.all([speak("es", ["vote"]), speak("en", ["vote"])]);
        console.log(JSON.stringify([...changed, t("vote")]));
    """)
    assert spoken == ["de", "de", "en"]


def test_german_has_one_word_for_a_trustee_and_one_for_the_code_file() -> None:
    german = "".join(path.read_text() for path in (MESSAGES / "de").glob("*.json"))
    assert set(re.findall("Treuhänder|Vertrauensperson|Code-Datei|Codedatei", german)) == {"Treuhänder", "Code-Datei"}
