"""Roll uploads: what only the API has. `tests/lists/` has the table of files."""

import pytest

from ballot.http.actions.roll_editing import with_fields
from ballot.http.actions.roll_parsing import read_upload
from ballot.http.plumbing.problems import Refused
from ballot.http.routes.voters import VoterChange
from ballot.lists.members import RollMember
from tests.support.lists import ROLLS, A
from tests.support.services import refuses


def test_a_json_list_is_taken() -> None:
    data = b'{"voters":[{"email":"a@example.org"},{"email":"x"},{"email":"b@c","weight":2}]}'
    upload = read_upload("application/json", data)
    assert upload.voters == {A: 1, "b@c": 2}
    assert [refused.line for refused in upload.refused] == [2]


@pytest.mark.parametrize(
    ("media", "data", "refusal"),
    [
        ("text/plain", b"a@example.org", "WrongContentType"),
        ("text/csv", "a@example.org\n".encode("utf-16-le"), "BadEncoding"),
        ("text/csv", "a@exämple.org\n".encode("latin-1"), "BadEncoding"),
        ("text/csv", b"\xff\xfea", "BadEncoding"),
        ("text/csv", b"PK\x03\x04...", "BadEncoding"),
        ("text/csv", b"email,shares\na@example.org,2\n", "MalformedBody"),
        ("text/csv", b"email,weight,email\na@example.org,1\n", "MalformedBody"),
        ("application/json", b'{"voters":[{"email":"a@example.org","street":"A"}]}', "MalformedBody"),
    ],
)
def test_an_upload_that_cannot_be_read_is_refused(media: str, data: bytes, refusal: str) -> None:
    with refuses(refusal):
        read_upload(media, data)


def test_an_old_code_page_is_read_where_it_is_stated_and_never_guessed() -> None:
    data = (ROLLS / "r05-latin1.csv").read_bytes()
    with pytest.raises(Refused, match="line 3: not UTF-8: save the file as UTF-8"):
        read_upload("text/csv", data)
    assert read_upload("text/csv", data, "windows-1252").refused[0].value == "m\u00fcller@example.org"
    for charset in ("klingon", "zip", "unicode_escape", "x" * 1000):
        with pytest.raises(Refused, match="is not known here: save the file as UTF-8"):
            read_upload("text/csv", data, charset)


def test_what_was_not_read_is_said_unless_it_could_be_the_weights() -> None:
    assert read_upload("text/csv", b"Boat,E-Mail,Weight,Tel.\nAda,a@example.org,2,17\n").unread == ["Boat", "Tel."]
    with pytest.raises(Refused, match="column 'Anteile' has numbers: it could say how many votes"):
        read_upload("text/csv", b"E-Mail;Anteile\na@example.org;1,5\nb@example.org;2\n")


def test_what_is_shown_of_a_refused_line_is_short() -> None:
    (refused,) = read_upload("text/csv", b"x" * 100_000).refused
    assert len(refused.value) == 200


@pytest.mark.parametrize("change", [{"name": "n" * 201}, {"group": "g" * 1000}, {"weight": 1e-12}])
def test_a_correction_that_fits_the_schema_is_not_called_malformed(change: dict) -> None:
    with refuses("BadVoter"):
        with_fields(RollMember(name="Ada"), VoterChange(**change).of(b"").fields)
