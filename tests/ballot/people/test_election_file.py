"""The file from which an election is drafted."""

import json
from pathlib import Path
from typing import Any

import pytest
from PIL import Image

from ballot.people.election_file import EXAMPLE, ElectionFileError, read_election
from ballot.voting.definitions.definition import check_questions


def test_the_example_in_the_help_is_an_election(tmp_path: Path) -> None:
    (tmp_path / "e.json").write_text(EXAMPLE)
    read = read_election(tmp_path / "e.json")
    assert read.trustees[0].email == "tess@example.org"
    assert "trustees" not in read.draft


@pytest.mark.parametrize(
    ("changes", "said"), [({"titel": "x"}, "titel"), ({"closes_at": "tomorrow"}, "closes_at"), ({"title": 5}, "title")]
)
def test_a_file_that_is_no_election_is_refused_by_the_field(changes: dict[str, Any], said: str, tmp_path: Path) -> None:
    (tmp_path / "e.json").write_text(json.dumps(json.loads(EXAMPLE) | changes))
    with pytest.raises(ElectionFileError, match=said):
        read_election(tmp_path / "e.json")


def test_a_deeply_nested_file_is_refused_in_plain_words(tmp_path: Path) -> None:
    (tmp_path / "e.json").write_text("[" * 100_000)
    with pytest.raises(ElectionFileError, match="its brackets are nested too deeply"):
        read_election(tmp_path / "e.json")


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_byte_order_mark_is_followed(encoding: str, tmp_path: Path) -> None:
    (tmp_path / "e.json").write_text(EXAMPLE.replace("Board", "Présidence"), encoding)
    assert read_election(tmp_path / "e.json").title.startswith("Présidence")


def test_an_old_encoding_is_named_and_read_once_it_is_stated(tmp_path: Path) -> None:
    (tmp_path / "e.json").write_text(EXAMPLE.replace("Board", "Présidence"), "cp1252")
    with pytest.raises(ElectionFileError, match=r"line 2: not UTF-8.* --encoding NAME"):
        read_election(tmp_path / "e.json")
    assert read_election(tmp_path / "e.json", "windows-1252").title.startswith("Présidence")


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ('"contact"', '"closes_at": null, "contact"', "'closes_at' is there twice"),
        ("T18:00:00+02:00", " 18:00", "write a time like 2027-06-18T18:00:00.02:00 - at `..closes_at`"),
        ('"method"', '"text": "Who?", "method"', "'text' is there twice"),
        ("tess@example.org", "tess", "the trustee 'Tess Teller': not an e-mail address"),
        ('{"name"', '{"name": "Tom", "email": "TESS@example.org"}, {"name"', "the same address"),
        ('{"name"', '{"name": "tess teller", "email": "tom@example.org"}, {"name"', "look the same"),
    ],
)
def test_what_would_be_lost_or_refused_half_way_is_refused_first(old: str, new: str, said: str, tmp_path: Path) -> None:
    (tmp_path / "e.json").write_text(EXAMPLE.replace(old, new))
    with pytest.raises(ElectionFileError, match=said):
        read_election(tmp_path / "e.json")


def with_photo(folder: Path, photo: str) -> Path:
    question = {"text": "Who?", "method": "plurality", "options": ["Ada"], "max_choices": 1}
    (folder / "e.json").write_text(json.dumps({"title": "T", "questions": [question | {"about": [{"photo": photo}]}]}))
    return folder / "e.json"


def test_a_photo_beside_the_file_is_made_small(tmp_path: Path) -> None:
    Image.effect_noise((900, 1200), 99).save(tmp_path / "ada.png")
    [question] = read_election(with_photo(tmp_path, "ada.png")).questions
    check_questions([question])
    assert str(question.about[0].photo).startswith("data:image/jpeg;base64,")


@pytest.mark.parametrize(
    ("photo", "said"),
    [("gone.jpg", "No such file"), ("e.json", "this is none"), ("https://a.example/a", "a link")],
)
def test_a_photo_that_is_none_is_refused_by_its_name(photo: str, said: str, tmp_path: Path) -> None:
    with pytest.raises(ElectionFileError, match=f"the photo '{photo}'.*{said}"):
        read_election(with_photo(tmp_path, photo))
