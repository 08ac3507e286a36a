"""What the client makes of its arguments before it asks a server."""

import pickle
import socket
from datetime import date
from decimal import Decimal
from enum import Enum
from types import SimpleNamespace
from typing import get_args

import pytest

from ballot import Ballot, NoAnswer, Refused
from ballot.client.api import Connections
from ballot.client.trust import UnconfirmedRecovery
from ballot.http.views.elections import ElectionRole
from ballot.ledger.format.succession import UnsignedRecovery
from ballot.scripting.answers import marks_of
from ballot.scripting.arguments import with_query
from ballot.scripting.elections import ROLES
from ballot.scripting.roll import members_in
from tests.support.named_answers import MARKS, ONLY_JAVASCRIPT, RANKED, REFUSALS, SINGLE, YOUTH

SERVER = "https://vote.example.org"
ID = "A" * 22


@pytest.mark.parametrize(("question", "answer", "marks"), MARKS)
def test_names_become_marks(question, answer, marks):
    assert marks_of([question], [answer]) == [marks]


@pytest.mark.parametrize(
    ("question", "answer", "reason"),
    [
        *REFUSALS,
        *((question, answer, "") for question, answer, _ in ONLY_JAVASCRIPT),
        (RANKED, {"Ada"}, "a list of names"),
        (YOUTH, "Ada", "group"),
    ],
)
def test_a_bad_answer_names_its_question(question, answer, reason):
    with pytest.raises(ValueError) as error:
        marks_of([SINGLE, question], ["1", answer])
    assert str(error.value).startswith(f"question 2, {question.text!r}: ") and reason in str(error.value)


@pytest.mark.parametrize("answers", ["1", [], ["1", "2"], None, {"1": 1}])
def test_each_question_gets_one_answer(answers):
    with pytest.raises(ValueError, match="one answer for each question: 'How many"):
        marks_of([SINGLE], answers)


def test_a_weight_keeps_its_digits():
    voters = [{"name": "Ada", "email": None, "weight": weight} for weight in (0.1, "0.1", Decimal("0.1"))]
    assert {member.weight for member in members_in(voters)} == {Decimal("0.1")}


@pytest.mark.parametrize("voter", [{"mail": "bo@example.org"}, {"name": "Bo", "weight": float("nan")}, None])
def test_a_malformed_voter_is_refused_by_line(voter):
    with pytest.raises(Refused, match=r"line 2: .*nobody was added"):
        members_in(["ada@example.org", voter])


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        ({"nodes": "vote.example.org"}, "https://"),
        ({"nodes": []}, "one node"),
        ({"nodes": SERVER, "genesis": "5d3c"}, "64 hex"),
        ({"nodes": SERVER, "api_key": "KEY"}, "ballot_"),
        ({"nodes": None}, "^nodes"),
        ({"nodes": 8000}, "^nodes"),
        ({"nodes": [None]}, "nodes must be text"),
        ({"nodes": SERVER, "api_key": 7}, "^api_key"),
        ({"nodes": SERVER, "wallet": 7}, "^wallet"),
        ({"nodes": SERVER, "genesis": bytes(32)}, "^genesis"),
        ({"nodes": SERVER, "accepted_recoveries": "0" * 64}, "^accepted_recoveries"),
        ({"nodes": SERVER, "timeout": "5"}, "^timeout"),
        ({"nodes": SERVER, "timeout": 0}, "^timeout"),
    ],
)
def test_a_bad_setting_is_refused_at_once(arguments, reason):
    with pytest.raises(ValueError, match=reason):
        Ballot(**arguments)


@pytest.mark.parametrize(
    ("name", "call"),
    [
        ("email", lambda ballot: ballot.sign_in(None, input)),
        ("ask_code", lambda ballot: ballot.sign_in("ada@example.org", "123456")),
        ("password", lambda ballot: ballot.register("ada@example.org", None, input)),
        ("ask_second_step", lambda ballot: ballot.login("ada@example.org", "", input, "123456")),
        ("link", lambda ballot: ballot.sign_in_with_link(None)),
        ("code", lambda ballot: ballot.sign_in_with_code(1234)),
        ("title", lambda ballot: ballot.create_election(None)),
        ("questions", lambda ballot: ballot.create_election("Lunch", questions=[object()])),
        ("voters", lambda ballot: ballot.add_voters(ID, None)),
        ("election", lambda ballot: ballot.add_voters(None, [])),
        ("election", lambda ballot: ballot.open_election({"id": ID})),
        ("election", lambda ballot: ballot.close_election("Lunch")),
        ("election", lambda ballot: ballot.audit(7)),
        ("answers", lambda ballot: ballot.vote(ID, "Pear")),
        ("voter", lambda ballot: ballot.vote(ID, ["Pear"], voter={"id": ID})),
        ("wait", lambda ballot: ballot.results(ID, wait="5")),
        ("status", lambda ballot: ballot.elections(status="running")),
        ("role", lambda ballot: ballot.elections(role="admin")),
        ("start", lambda ballot: ballot.events(start=0)),
        ("kinds", lambda ballot: ballot.events(kinds="ElectionOpened")),
        ("kinds.*did you mean ElectionOpened", lambda ballot: ballot.events(kinds=["ElectionOpen"])),
        ("method", lambda ballot: ballot.request(None, "/api/elections")),
        ("body", lambda ballot: ballot.request("POST", "/api/elections", object())),
    ],
)
def test_a_wrong_argument_is_named_before_any_request(name, call, monkeypatch, tmp_path):
    monkeypatch.setattr(Connections, "send", lambda *_, **__: pytest.fail("a request was sent"))
    with pytest.raises(ValueError, match=f"^{name}"):
        call(Ballot(SERVER, api_key=None, wallet=tmp_path))


@pytest.mark.parametrize("title", [date(2027, 3, 1), Enum("Sitting", {"SPRING": "2027-03-01"}).SPRING])
def test_a_title_may_be_anything_that_json_writes_as_text(title, monkeypatch, tmp_path):
    monkeypatch.setattr(Ballot, "request", lambda _, method, path, body, **options: {"id": body["title"]})
    assert Ballot(SERVER, api_key=None, wallet=tmp_path).create_election(title) == "2027-03-01"


@pytest.mark.parametrize("value", [["open"], 1.5])
def test_a_get_refuses_a_value_that_no_query_can_carry(value):
    with pytest.raises(ValueError, match=r"^status in the body of a GET"):
        with_query("/api/elections", {"status": value, "limit": 5})


def test_a_query_takes_the_value_of_an_enum_and_no_empty_text():
    status = Enum("Status", {"DRAFT": "draft"}, type=str).DRAFT
    assert with_query("/api/elections", {"status": status, "cursor": ""}) == "/api/elections?status=draft"


def test_the_roles_are_those_of_the_route():
    assert get_args(ElectionRole) == ROLES


def test_a_short_timeout_gives_up_without_a_second_attempt(monkeypatch):
    monkeypatch.setattr("asyncio.sleep", lambda *_: pytest.fail("the client waited for another attempt"))
    with socket.socket() as closed_port:
        closed_port.bind(("127.0.0.1", 0))
        with pytest.raises(NoAnswer):
            Ballot(f"http://127.0.0.1:{closed_port.getsockname()[1]}", timeout=0.05).elections()


@pytest.mark.parametrize(
    "error",
    [
        Refused(422, "BadLines", "line 1: no address", cause="lines", values={"lines": ["line 1"]}),
        NoAnswer("no majority", 2.0),
        UnconfirmedRecovery(UnsignedRecovery(SimpleNamespace(index=7, hash=bytes(32)))),
    ],
)
def test_an_error_can_leave_a_worker_process(error):
    copy = pickle.loads(pickle.dumps(error))
    assert (type(copy), str(copy), vars(copy)) == (type(error), str(error), vars(error))
