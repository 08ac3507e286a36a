"""No list in the public log follows the order of the members' list, and warnings about secrecy count people."""

import secrets

import pytest

from ballot.client import organiser as client
from ballot.client.api import Refused
from ballot.ledger.format.base64url import b64, unb64
from ballot.ledger.format.entry import decode_map
from ballot.lists.members import RollMember
from ballot.voting import orders
from ballot.voting.definitions.question import Question
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount, decode_paper
from tests.support.api.secrecy import sitting, warnings
from tests.support.coded import Coded
from tests.support.lists import is_mixed
from tests.support.town import FRUIT

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


def members(count):
    return [{"number": str(number), "name": f"Member {number}"} for number in range(count)]


async def logged(town, election, kind):
    events = (decode_map(entry.public) for entry in await town.entries() if entry.kind == kind)
    return [event for event in events if event["election"] == election]


async def added(town, election):
    return [voter for event in await logged(town, election, "VotersAdded") for voter, _ in event["voters"]]


async def numbers_in_log(town, election):
    numbers = {unb64(voter["id"]): voter["number"] async for voter in town.organiser.voters(election)}
    return [int(numbers[voter]) for voter in await added(town, election) if numbers.get(voter)]


async def post(town, election, route, body, **headers):
    told = await town.ask("POST", f"/api/elections/{b64(election)}/{route}", town.organiser_account, body, **headers)
    assert told.status < 300, told.body
    await town.all_applied()
    return told.json


async def test_an_upload_is_mixed_and_a_retry_gets_the_same_answer(town):
    election = await town.draft([])
    eva = {"name": "Eva Lund", "email": "lund@example.org"}
    voters = [eva, {"email": "nobody"}, *members(250), eva | {"name": "E. Lund"}, eva]
    answer = await post(town, election, "roll", {"voters": voters}, Idempotency_Key="list")
    assert answer == await post(town, election, "roll", {"voters": voters}, Idempotency_Key="list")
    refusals = [(refusal["line"], refusal["cause"]) for refusal in answer["refused"]]
    assert (answer["roll_size"], refusals) == (251, [(2, "missing"), (253, "alike"), (254, "twice")])
    assert is_mixed(await numbers_in_log(town, election))
    again = await post(town, election, "roll", {"voters": voters})
    assert [refusal["line"] for refusal in again["refused"]] == list(range(1, 255))


async def test_neither_the_clients_pieces_nor_a_copy_keep_an_order(town, monkeypatch):
    monkeypatch.setattr(client, "ROLL_PIECE", 100)
    election = await town.draft([])
    await town.organiser.upload_roll(election, [RollMember(**member) for member in members(700)])
    original = await numbers_in_log(town, election)
    copied = await numbers_in_log(town, unb64((await town.organiser.copy(election))["id"]))
    assert sorted(copied) == list(range(700))
    assert is_mixed(original) and is_mixed(list(map(original.index, copied)))


async def test_changes_are_mixed_and_those_that_depend_on_each_other_still_work(town):
    election = await town.draft([])

    async def ids():
        listed = [voter async for voter in town.organiser.voters(election)]
        return [voter["id"] for voter in sorted(listed, key=lambda voter: int(voter["number"]))]

    await post(town, election, "roll/changes", {"add": members(120)})
    assert is_mixed(await numbers_in_log(town, election))
    addresses = [{"id": voter, "email": f"m{place}@order.example"} for place, voter in enumerate(await ids())]
    await post(town, election, "roll/changes", {"change": addresses})
    assert is_mixed(await numbers_in_log(town, election))
    first, *others = await ids()
    moving_up = [{"id": voter, "number": str(place)} for place, voter in enumerate(others)]
    await post(town, election, "roll/changes", {"remove": [first], "change": moving_up})
    await post(town, election, "roll/changes", {"remove": (await ids())[:20]})
    removed = [event["voter"] for event in await logged(town, election, "VoterChanged")][-20:]
    assert removed == sorted(removed)


async def test_the_client_mixes_before_it_signs_and_the_server_keeps_what_was_signed(town):
    coded = await Coded.drafted(town)
    codes = [{"voter": b64(voter), "key": coded.line(voter, 2)["key"]} for voter in sorted(coded.voters, reverse=True)]
    await coded.ask("POST", "/codes", {"codes": codes})
    [given] = await logged(town, coded.id, "CodesGiven")
    assert [voter for voter, _ in given["keys"]] == sorted(coded.voters)
    await coded.open()
    ids = [secrets.token_bytes(16) for _ in range(80)]
    late = [RollMember(id=voter, key=coded.voter_key(voter).public) for voter in ids]
    act = orders.adding((member.id, 1, "", member.key) for member in late[:10])
    await coded.act(act, "/roll", {"voters": list(map(coded.line, ids[:10]))})
    signer = client.Organiser(town.organiser_account.api, coded.key)
    with pytest.raises(Refused, match="voter 71: "):
        await signer.upload_roll(coded.id, [*late[10:], late[0]])
    await signer.upload_roll(coded.id, late[10:])
    places = list(map(ids.index, (await added(town, coded.id))[3:]))
    assert places[:10] == list(range(10)) and is_mixed(places[10:])


async def test_roll_calls_hands_and_leaving_the_room_follow_the_ids(town):
    chair, vote, _, ids = await sitting(town, 2, 8)
    voters = sorted(ids.values())
    await town.organiser.open(vote)
    assert await added(town, vote) == voters
    await post(town, vote, "paper/voters", {"voters": list(map(b64, reversed(voters)))})
    assert [event["voters"] for event in await logged(town, vote, "PaperVotersTicked")] == [voters]
    await town.organiser.close(vote)
    texts = sorted(map(b64, voters))
    counts = [QuestionCount([AnswerCount([1], 2), AnswerCount([0], 3)], 0)]
    batches = [PaperBatch(half[::-1], 1, "", counts) for half in (texts[5:], texts[:5])]
    await town.organiser.enter_paper_ballots(vote, batches)
    [entered] = await logged(town, vote, "PaperBallotsEntered")
    first, second = decode_paper(entered["document"]).batches
    assert first.voters + second.voters == texts and first.questions[0].answers[0] == AnswerCount([0], 3)
    await chair.adjourn()
    assert [event["voter"] for event in await logged(town, chair.meeting, "AttendanceChanged")][-10:] == voters


@pytest.mark.parametrize(("parents", "expected"), [(3, [("turnout", 6, 3)]), (5, [])])
async def test_parents_with_two_ballots_count_once(town, parents, expected):
    accounts = [await town.account() for _ in range(parents)]
    election = await town.organiser.draft("Parents' council", [FRUIT])
    rows = [f"Parent {at},{own.email},{group}" for at, own in enumerate(accounts) for group in ("Owls", "Foxes")]
    listed = "\n".join(["Name,Email,Group", *rows]).encode()
    await post(town, election, "roll?per_group=all", listed, Content_Type="text/csv")
    assert await warnings(town, election) == expected
    await town.organiser.open(election)
    assert await warnings(town, election) == expected
    shown = await town.ask("GET", f"/api/elections/{b64(election)}", accounts[0])
    assert [voter["alike"] for voter in shown.json["voters"]] == [parents, parents]


async def test_a_further_round_warns_if_few_voters_differ(town):
    voters = [await town.voter() for _ in range(6)]
    question = Question("Chair?", "plurality", ["Ada", "Bo"], 1, {"ties": "open"})
    election = await town.open_for([voter.account.email for voter in voters], [question])
    for place, voter in enumerate(voters):
        await town.vote(voter, await voter.fetch_election(election), [place % 2])
    await town.counted(election)
    runoff = unb64((await town.organiser.second_round(election))["id"])
    assert await warnings(town, runoff) == []
    await town.organiser.upload_roll(runoff, ["seventh@order.example"])
    assert await warnings(town, runoff) == [("second_round", 1, 1)]
    assert [warning["cause"] for warning in (await town.organiser.registrars(runoff))["warnings"]] == ["second_round"]
