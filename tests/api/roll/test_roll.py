"""A roll of two thousand over HTTP, and every line that was refused."""

import asyncio
from typing import Any

import pytest

from ballot.client import account, organiser
from ballot.client.api import Refused
from ballot.http.actions.roll_import import LARGE_BYTES
from ballot.http.plumbing.parse import XLSX
from ballot.ledger.format.base64url import b64
from ballot.voting.franchise import MAX_WEIGHT_CLASSES
from tests.support.lists import A, B, workbook
from tests.support.town import FRUIT, Town, refusal
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

LINES = 2_000


async def test_two_thousand_lines_are_taken_and_the_bad_ones_named(town: Town) -> None:
    election = await town.draft([])
    lines = [f"roll{number}@example.org,{1 + number % 3}" for number in range(LINES)]
    lines[17], lines[711], lines[1_999] = "nobody", lines[0], '"unclosed@example.org'
    answer = await post(town, election, lines)
    assert (answer["accepted"], answer["already"], answer["roll_size"]) == (LINES - 3, 0, LINES - 3)
    # The header is line 1.
    assert [refused["line"] for refused in answer["refused"]] == [19, 713, 2_001]
    assert all(refused["reason"] for refused in answer["refused"])
    again = await post(town, election, ["ROLL5@example.org", "late@example.org", "roll6@EXAMPLE.org"])
    assert (again["accepted"], again["already"], again["roll_size"]) == (1, 2, LINES - 2)
    assert [(refused["line"], refused["reason"]) for refused in again["refused"]] == [
        (2, "the address is on the roll already"),
        (4, "the address is on the roll already"),
    ]
    await town.organiser.open(election)
    report = await town.audit()
    listed = [one for one in report.elections if one.election == election.hex()]
    assert (report.passed, listed[0].accounting.roll, listed[0].status) == (True, LINES - 2, "open")


async def post(town: Town, election: bytes, lines: list[str]) -> dict[str, Any]:
    body = "\r\n".join(["email,weight" if "," in lines[0] else "email", *lines]).encode()
    return await town.organiser.upload_csv(election, body)


async def test_more_weights_than_there_can_be_keys_are_refused_before_anybody_is_added(town: Town) -> None:
    election = await town.draft([])
    await post(town, election, ["first@example.org,5000"])
    heavy = [f"w{weight}@example.org,{weight}" for weight in range(1, MAX_WEIGHT_CLASSES + 1)]
    assert await refusal(post(town, election, heavy)) == "TooManyWeights"
    assert (await town.organiser.election(election))["roll_size"] == 1


async def test_a_roll_is_mended_voter_by_voter_and_grows_late_where_its_rules_say_so(town: Town) -> None:
    api = town.organiser_account.api
    election = await town.organiser.draft("Mended", [FRUIT], late_voters=True)
    path = f"/api/elections/{b64(election)}/roll"
    await town.organiser.upload_roll(election, [f"{name}@mended.example" for name in ("ada", "typo", "gone")])

    async def listed() -> dict[str, dict[str, Any]]:
        return {voter["email"]: voter for voter in (await api.ask("GET", path)).json()["voters"]}

    voters = await listed()
    await api.ask("PATCH", f"{path}/{voters['typo@mended.example']['id']}", {"email": "bob@mended.example"})
    await api.ask("DELETE", f"{path}/{voters['gone@mended.example']['id']}")
    checked = (await api.ask("POST", f"{path}?check=1", {"voters": [{"email": "gone@mended.example"}]})).json()
    assert (checked["accepted"], checked["roll_size"]) == (1, 2)
    assert set(await listed()) == {"ada@mended.example", "bob@mended.example"}
    await town.organiser.open(election)
    await town.log().checkpoint(api.index)
    await town.organiser.upload_roll(election, ["late@mended.example", "gone@mended.example"])
    assert set(await listed()) == {f"{name}@mended.example" for name in ("ada", "bob", "gone", "late")}


async def test_a_correction_that_is_refused_changes_nothing(town: Town) -> None:
    api = town.organiser_account.api
    election = await town.organiser.draft("Corrected", [FRUIT], late_voters=True)
    path = f"/api/elections/{b64(election)}/roll"
    await town.organiser.upload_roll(election, {A: 2, B: 2})
    await town.organiser.open(election)
    before = (await api.ask("GET", path)).json()
    voter = next(f"{path}/{one['id']}" for one in before["voters"] if one["email"] == A)
    assert await refusal(api.ask("PATCH", voter, {"email": "new@example.org", "weight": 7})) == "NotADraft"
    assert await refusal(api.ask("PATCH", voter, {"email": B})) == "AlreadyOnRoll"
    await api.ask("PATCH", voter, {"email": A, "weight": 2})
    late = [f"late{number}@example.org,{2 if number < 600 else 7}" for number in range(601)]
    assert await refusal(post(town, election, late)) == "NewWeight"
    assert (await api.ask("GET", path)).json() == before
    await api.ask("DELETE", voter)  # As if a correction had been cut off half way.
    await api.ask("PATCH", voter, {"email": "new@example.org"})
    assert [one["weight"] for one in (await api.ask("GET", path)).json()["voters"]] == [2, 2]


async def test_a_list_in_pieces_is_refused_before_the_first(town: Town, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(organiser, "ROLL_PIECE", 40)
    election = await town.draft([])
    size = MAX_WEIGHT_CLASSES - 4
    await town.organiser.upload_csv(
        election, "".join(f"old{at}@example.org,{2 * at}\n" for at in range(1, size + 1)).encode()
    )
    plain = {f"new{number}@example.org": 1 for number in range(50)}
    heavy = {f"heavy{weight}@example.org": weight for weight in (3, 5, 7, 9)}
    assert await refusal(town.organiser.upload_roll(election, plain | heavy)) == "TooManyWeights"
    monkeypatch.setattr(organiser, "MOST_VOTERS", size + 49)
    assert await refusal(town.organiser.upload_roll(election, plain)) == "RollTooLarge"
    assert (await town.organiser.election(election))["roll_size"] == size
    await town.organiser.cancel(election)  # Or each node makes a thousand keys while the other tests run.


async def test_a_list_that_is_too_long_for_a_meeting_is_refused_whole(town: Town) -> None:
    meeting = (await town.organiser.call_meeting("Congress")).meeting
    listed = "\n".join(f"delegate{number}@example.org" for number in range(10_001)).encode()
    sent = town.organiser_account.api.ask("POST", f"/api/elections/{b64(meeting)}/roll", body=listed, media="text/csv")
    assert await refusal(sent) == "RollTooLarge"
    assert (await town.organiser.election(meeting))["roll_size"] == 0


async def test_a_workbook_is_read_as_its_sender_chooses_and_the_answer_says_how(town: Town) -> None:
    path = f"/api/elections/{b64(await town.draft([]))}/roll"
    book = workbook(Members=[["Name", "E-mail", "Shares"], ["Ada", A, 12], ["Bo", B, 3]])
    ask = town.organiser_account.api.ask
    with pytest.raises(Refused, match=r"'Shares' has numbers.*weight=none"):
        await ask("POST", path, body=book, media=XLSX)
    answer = (await ask("POST", f"{path}?weight=Shares", body=book, media=XLSX)).json()
    assert [column["role"] for column in answer["columns"]] == ["name", "email", "weight"]
    assert (answer["roll_size"], answer["weights"]) == (2, {"least": 3, "most": 12, "sum": 15})


async def test_doubtful_lines_are_asked_about_and_answered_in_the_query(town: Town) -> None:
    path = f"/api/elections/{b64(await town.draft([]))}/roll"
    file = {"body": b"Name;Street;Votes\nBo;Ring 1;2\nBo;Weg 9;3\nJumla;;5", "media": "text/csv"}
    ask = town.organiser_account.api.ask
    with pytest.raises(Refused, match=r"line 4 .*keep=none"):
        await ask("POST", path, **file)
    answer = (await ask("POST", f"{path}?keep=none&apart=3", **file)).json()
    assert (answer["roll_size"], answer["weights"]["sum"], [one["line"] for one in answer["refused"]]) == (2, 5, [4])


async def test_a_large_file_is_read_by_another_process_with_the_same_answers(town: Town) -> None:
    election, name = await town.draft([]), "n" * (LARGE_BYTES // 100)
    rows = "".join(f"{name},large{number}@example.org\n" for number in range(120))
    answer = await town.organiser.upload_csv(election, f"notes,email\n{rows}Bo,nobody\n".encode())
    assert (answer["accepted"], answer["unread"], answer["refused"][0]["line"]) == (120, ["notes"], 122)
    with pytest.raises(Refused, match="both look like the email") as caught:
        await town.organiser.upload_csv(election, f"e-mail,email\n{rows}".encode())
    assert caught.value.refusal == "MalformedBody"


async def test_a_long_list_is_sent_in_pieces_and_gets_one_answer(town: Town, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(organiser, "ROLL_PIECE", 2)
    election, told = await town.draft([]), list[int]()
    voters = ["a@pieces.example", "b@pieces.example", "nobody", "c@pieces.example", "A@pieces.example"]
    answer = await town.organiser.upload_roll(election, voters, told.append)
    assert (answer["accepted"], answer["already"], answer["roll_size"], told) == (3, 1, 3, [2, 4, 5])
    assert [(one["line"], one["value"]) for one in answer["refused"]] == [(3, "nobody"), (5, "A@pieces.example")]


async def test_a_login_is_renewed_during_long_work(town: Town, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(account, "RENEW_S", 0.01)
    olga = await town.account("patient@example.org")
    first, renewed = olga.refresh_token, asyncio.Event()
    staying = asyncio.create_task(olga.stay(renewed.set))
    await asyncio.wait_for(renewed.wait(), PATIENCE_S)
    staying.cancel()
    assert olga.refresh_token != first and (await olga.me())["email"] == olga.email
