"""Voting codes and orders through the API, as honest people meet them."""

import asyncio
import secrets
from unittest.mock import AsyncMock

import pytest

from ballot.client.api import Api
from ballot.client.code_file import CodeHolder, new_code_file
from ballot.client.code_keeper import CodeKeeper
from ballot.client.organiser import Organiser
from ballot.client.trust import Untrusted
from ballot.client.voting_code import sign_in_with_code
from ballot.ledger.format.base64url import b64, unb64
from ballot.ledger.format.proof import root_of
from ballot.voting import codes, orders
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import decode_definition, election_id
from ballot.voting.definitions.moment import from_time
from ballot.voting.election.preparing import CHECKED_PART
from ballot.voting.roll_leaf import roll_leaf
from tests.support.api.hall import motion
from tests.support.coded import BLINDED, Coded, in_days, signed_challenge, signed_in
from tests.support.town import Town, refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

SIGN_IN = "/api/auth/voting-code"


async def test_every_act_is_refused_without_its_order_and_done_with_it(town: Town) -> None:
    made = await Coded.drafted(town, opens_at=in_days(1).isoformat())
    assert await refusal(made.ask("POST", "/open", {})) == "OrderMissing"
    await made.open()
    await made.act(orders.REDRAFTING, "/back-to-draft", {})
    await made.open()
    late, closes = secrets.token_bytes(16), in_days(3)
    adding = orders.adding([(late, 1, "", made.voter_key(late).public)]), "/roll", {"voters": [made.line(late)]}, "POST"
    acts = [
        (orders.STARTING, "/start", {}, "POST"),
        (orders.extending(from_time(closes)), "/deadline", {"closes_at": closes.isoformat()}, "POST"),
        (orders.noticing("Cherry withdraws."), "/notice", {"text": "Cherry withdraws."}, "POST"),
        adding,
        (orders.removing(late), f"/roll/{b64(late)}", None, "DELETE"),
    ]
    for act, what, fields, method in [*acts, adding, (orders.CLOSING, "/close", {}, "POST")]:
        assert await refusal(made.ask(method, what, fields)) == "OrderMissing", what
        assert await refusal(made.act(orders.CANCELLING, what, fields, method)) == "BadOrder", what
        await made.act(act, what, fields, method)
    shown = await town.organiser.wait_for(made.id, ["tallied"], 60)
    assert (shown["roll_size"], shown["orders"]["number"], shown["codes_added"]) == (4, 10, 1)


async def test_the_organiser_can_make_the_root_of_a_roll_that_is_checked_in_parts(town: Town) -> None:
    made = await Coded.drafted(town)
    more = [secrets.token_bytes(16) for _ in range(CHECKED_PART)]
    await made.ask("POST", "/roll", {"voters": [{"id": b64(more[0])}, *map(made.line, more[1:])]})
    assert await refusal(made.open()) == "CodesMissing"
    given = {"codes": [{"voter": b64(more[0]), "key": made.line(more[0])["key"]}]}
    assert await made.ask("POST", "/codes", given) == {"added": 1, "replaced": 0}
    prepared, voters = await made.ask("POST", "/opening", {}), sorted([*made.voters, *more])
    digests = unb64(prepared["digests"])
    leaves = [
        roll_leaf(voter, 1, digests[32 * at : 32 * at + 32], key=made.voter_key(voter).public)
        for at, voter in enumerate(voters)
    ]
    assert decode_definition(unb64(prepared["definition"])).roll.root == root_of(leaves).hex()
    assert await refusal(made.act(orders.opening(bytes(32)), "/open", {"eid": b64(bytes(32))})) == "NotPrepared"
    await made.open()
    assert (await made.act(orders.CANCELLING, "/cancel", {}))["status"] == "cancelled"


async def test_an_ended_code_a_used_one_and_one_of_another_election_are_told_apart(town: Town) -> None:
    made, other = await Coded.opened(town, contact="ada@example.org"), await Coded.drafted(town)
    lost, voted, _ = made.voters
    assert await made.replace_code(lost) == {"added": 0, "replaced": 1}
    await made.take_credential(lost, 2)
    await made.take_credential(voted)
    assert await refusal(made.take_credential(voted, blinded=b"\2" * 384)) == "AlreadyIssued"
    assert await refusal(made.replace_code(voted)) == "AlreadyIssued"
    for key, wanted, name in (
        (made.voter_key(lost), made.id, "CodeEnded"),
        (made.voter_key(voted), other.id, "CodeOfAnotherElection"),
    ):
        told = await town.ask("POST", SIGN_IN, body=await signed_challenge(town, key) | {"election": b64(wanted)})
        assert (told.json["refusal"], told.headers["Ballot-Election"]) == (name, b64(made.id))
        assert told.json["detail"].endswith("ada@example.org")
    assert await refusal(signed_in(town, made.voter_key(voted, 9))) == "UnknownCode"
    told = await town.ask("POST", SIGN_IN, body=await signed_challenge(town, made.voter_key(voted)))
    assert told.json["places"] == [{"election": b64(made.id), "voter": b64(voted), "used": True}]


async def test_a_challenge_is_ours_is_signed_by_the_key_and_works_once(town: Town) -> None:
    made = await Coded.drafted(town)
    key, api = made.voter_key(made.voters[0]), town.organiser_account.api
    signed, own = await signed_challenge(town, key), bytes(56)
    forged = {"challenge": b64(own), "signature": b64(key.sign(codes.sign_in_message(own)))}
    assert await refusal(api.ask("POST", SIGN_IN, signed | forged)) == "SignInExpired"
    assert await refusal(api.ask("POST", SIGN_IN, signed | {"key": made.line(made.voters[1])["key"]})) == "BadSignature"
    assert [await refusal(api.ask("POST", SIGN_IN, signed)) for _ in range(2)] == ["", "SignInExpired"]


async def test_a_hall_signs_in_from_one_address_while_somebody_there_guesses(town: Town) -> None:
    """Each is more than the hundred that one address may try with mailed codes or passwords."""
    made = await Coded.drafted(town)
    right, wrong = (codes.make_code(made.seed, made.id, made.voters[0], issue, bytes(32)) for issue in (1, 2))
    hall = [sign_in_with_code(Api(town.line), code) for code in [wrong] * 110 + [right] * 110]
    assert await asyncio.gather(*map(refusal, hall)) == ["UnknownCode"] * 110 + [""] * 110


async def test_a_sign_in_whose_answer_was_lost_begins_again_with_a_new_challenge(town: Town, monkeypatch) -> None:
    made, api, lost = await Coded.drafted(town), Api(town.line), []

    async def losing_an_answer(method, path, fields):
        if path == SIGN_IN and not lost:
            lost.append(await Api.ask(api, method, path, fields))
        return await Api.ask(api, method, path, fields)

    monkeypatch.setattr(api, "ask", losing_an_answer)
    [place] = await sign_in_with_code(api, codes.make_code(made.seed, made.id, made.voters[0], 1, bytes(32)))
    assert lost and place.election == made.id


async def test_the_token_of_a_code_serves_its_places_and_nothing_else(town: Town) -> None:
    made, other = await Coded.opened(town), await Coded.opened(town)
    voter, neighbour, _ = made.voters
    api = await signed_in(town, made.voter_key(voter))
    assert [one["id"] for one in (await api.ask("GET", made.path)).json()["voters"]] == [b64(voter)]
    assert [one["id"] for one in (await api.ask("GET", "/api/elections")).json()["elections"]] == [b64(made.id)]
    refused = {
        ("GET", other.path, None): "NotAuthenticated",
        ("GET", "/api/auth/me", None): "OnlyForVoting",
        ("GET", f"{made.path}/roll", None): "OnlyForVoting",
        ("POST", f"{other.path}/credential", b64(voter)): "InvalidToken",
        ("POST", f"{made.path}/credential", b64(neighbour)): "NotOnRoll",
    }
    for (method, path, named), name in refused.items():
        fields = named and made.request(unb64(named)) | {"voter": named}
        assert await refusal(api.ask(method, path, fields)) == name, path
    await made.replace_code(voter)
    api.index = town.organiser_account.api.index
    assert await refusal(api.ask("POST", f"{made.path}/credential", made.request(voter))) == "InvalidToken"


async def test_a_copy_keeps_the_codes_and_no_other_organiser_can_list_them(town: Town) -> None:
    made = await Coded.drafted(town)
    copy = await town.organiser.copy(made.id)
    await town.caught_up()
    told = await town.ask("POST", SIGN_IN, body=await signed_challenge(town, made.voter_key(made.voters[0])))
    assert [place["election"] for place in told.json["places"]] == [copy["id"], b64(made.id)]
    twice = {"voters": [made.line(made.voters[0]) | {"id": b64(secrets.token_bytes(16))}]}
    assert await refusal(made.ask("POST", "/roll", twice)) == "KeyReused"
    stranger = await town.account()
    await town.cluster.grant(stranger.email, "organiser")
    await town.caught_up()
    own = (await stranger.api.ask("POST", "/api/elections?unfinished=1", {"title": "Alike", "questions": []})).json()
    assert await refusal(stranger.api.ask("POST", f"/api/elections/{own['id']}/roll", twice)) == "KeyReused"
    other = (await stranger.api.ask("POST", "/api/elections?unfinished=1", {"title": "Own", "questions": []})).json()
    honest = [made.line(secrets.token_bytes(16))]
    await stranger.api.ask("POST", f"/api/elections/{other['id']}/roll", {"voters": honest})
    for voters, name in ((honest + twice["voters"], "KeyReused"), (honest, "")):
        assert await refusal(stranger.api.ask("POST", f"/api/elections/{own['id']}/roll", {"voters": voters})) == name


async def meeting_of_three(town: Town, way: str = "code", email: str = "") -> tuple[Coded, Coded, Coded]:
    """Its list and two votes. All are present, and the first may have an address."""
    seed = secrets.token_bytes(32)
    chair = await town.organiser.call_meeting("Meeting", way=way, organiser_key=codes.organiser_key(seed).public.hex())
    listed = Coded(town, chair.meeting, seed)
    own, *others = map(listed.line, listed.voters)
    await listed.ask("POST", "/roll", {"voters": [own | {"email": email} if email else own, *others]})
    first, second = [Coded(town, await chair.add_vote(motion()), seed) for _ in range(2)]
    await chair.begin()
    for voter in listed.voters:
        await chair.mark(voter, present=True)
    return listed, first, second


async def test_a_code_that_is_replaced_on_a_meetings_list_ends_in_its_open_vote(town: Town) -> None:
    listed, vote, following = await meeting_of_three(town)
    await vote.open()
    lost, kept, _ = listed.voters
    old, new = listed.voter_key(lost), listed.voter_key(lost, 2)
    api = await signed_in(town, old, vote.id)
    given = {"codes": [{"voter": b64(lost), "key": b64(new.public)}]}
    assert await refusal(listed.ask("POST", "/codes", given)) == "OrderMissing"
    assert await refusal(listed.act(orders.CANCELLING, "/codes", given)) == "BadOrder"
    await listed.replace_code(lost)
    await town.caught_up()
    assert [await refusal(signed_in(town, old, wanted)) for wanted in (b"", listed.id, vote.id)] == ["CodeEnded"] * 3
    signature = old.sign(codes.request_message(vote.id, vote.eid, lost, BLINDED))
    asked = {"blinded": b64(BLINDED), "signature": b64(signature)}
    assert await refusal(api.ask("POST", f"{vote.path}/credential", asked)) == "InvalidToken"
    assert await refusal(signed_in(town, listed.voter_key(kept), vote.id)) == ""
    await vote.act(orders.CANCELLING, "/cancel", {})
    await following.open()
    assert await refusal(signed_in(town, new, following.id)) == ""
    shown = (await town.organiser.election(following.id))["corrections"]
    assert [(one["kind"], one["count"], one["on_list"]) for one in shown] == [("codes_replaced", 1, True)]


async def test_with_the_way_both_the_mailbox_does_not_revive_a_code_that_ended_on_the_list(town: Town) -> None:
    account = await town.account()
    listed, vote, following = await meeting_of_three(town, "both", account.email)
    member = listed.voters[0]

    async def ask(asked: Coded, issue: int) -> None:
        await town.caught_up()
        signature = listed.voter_key(member, issue).sign(codes.request_message(asked.id, asked.eid, member, BLINDED))
        request = {"blinded": b64(BLINDED), "signature": b64(signature), "refresh_token": account.refresh_token}
        await account.api.ask("POST", f"{asked.path}/credential", request)

    await vote.open()
    await listed.replace_code(member)
    assert await refusal(ask(vote, 1)) == "CodeEnded"
    await vote.act(orders.CANCELLING, "/cancel", {})
    await following.open()
    await town.organiser.change_roll(listed.id, change=[{"id": b64(member), "name": "Corrected", "number": "7"}])
    assert b64(member) not in [voter["id"] for voter in (await listed.ask("GET", "/roll"))["voters"]]
    await ask(following, 2)


async def test_of_two_prepared_votes_one_opens_and_then_the_quorum_stays(town: Town) -> None:
    listed, first, second = await meeting_of_three(town)
    chair = town.organiser.chair(listed.id)
    await chair.set_quorum(2)
    eid = election_id(unb64((await second.ask("POST", "/opening", {}))["definition"]))
    await first.open()
    assert await refusal(second.act(orders.opening(eid), "/open", {"eid": b64(eid)})) == "VoteRunning"
    assert [await refusal(chair.set_quorum(quorum)) for quorum in (2, 3)] == ["", "TooLate"]


async def test_an_opening_with_other_registrars_than_all_members_need_is_not_signed(town: Town, monkeypatch) -> None:
    organiser = Organiser(town.organiser_account.api)
    chair = await organiser.call_meeting("Meeting")
    keeper = CodeKeeper(organiser, new_code_file(chair.meeting))
    present, absent = (b64(secrets.token_bytes(16)) for _ in range(2))
    keeper.file.members += [
        CodeHolder(voter=present, name="Ann"),
        CodeHolder(voter=absent, name="Bob", weight="1.5", group="Youth"),
    ]
    await keeper.adopt(chair.meeting, "code")
    await keeper.enrol(await keeper.compare(chair.meeting), keeper.file.members)
    vote = await chair.add_vote(motion())
    await chair.begin()
    await chair.mark(unb64(present), present=True)
    compared, prepared = await keeper.compare(chair.meeting), await organiser.prepare_opening(vote)

    async def shown(forge):
        said = document.decode(unb64(prepared["definition"]))
        forge(said)
        answer = prepared | {"definition": b64(document.encode(said))}
        monkeypatch.setattr(organiser, "prepare_opening", AsyncMock(return_value=answer))
        return await keeper.prepare_opening(compared, vote)

    assert [one.weight for one in (await shown(lambda said: None)).definition.registrars] == [10, 15]
    for forge in (
        lambda said: said["registrars"].pop(),
        lambda said: said.pop("decimals"),
        lambda said: said.pop("numbered"),
    ):
        with pytest.raises(Untrusted, match="other weights or groups"):
            await shown(forge)

    monkeypatch.undo()
    by_heads = await chair.add_vote(motion(count_by="heads"))
    registrars = (await keeper.prepare_opening(compared, by_heads)).definition.registrars
    assert [(registrar.weight, registrar.group) for registrar in registrars] == [(1, "")]


async def test_no_reminder_is_planned_where_no_server_has_an_address(town: Town) -> None:
    made = await Coded.drafted(town)
    assert await refusal(town.organiser.plan_reminders(made.id, [in_days(1)])) == "BadReminder"


async def test_with_the_way_mail_only_codes_need_the_code_file(town: Town) -> None:
    made = await Coded.drafted(town, "mail", closes_at=None)
    mailed = await town.voter()
    await made.ask("POST", "/roll", {"voters": [{"email": mailed.account.email}]})
    made.eid = unb64((await town.organiser.open(made.id))["eid"])
    await made.ask("POST", "/roll", {"voters": [{"email": "late@example.org"}]})
    assert await refusal(made.ask("POST", "/roll", {"voters": [made.line(secrets.token_bytes(16))]})) == "OrderMissing"
    await made.replace_code(made.voters[0])
    await made.take_credential(made.voters[0], 2)
    await town.vote(mailed, await mailed.fetch_election(made.id))
    await town.counted(made.id)
    [report] = [one for one in (await town.audit()).elections if one.election == made.id.hex()]
    assert (report.way, report.codes_replaced, report.accounting.issued, report.accounting.silent) == ("mail", 1, 2, 1)


async def test_with_the_way_both_mailbox_and_code_get_the_credential(town: Town) -> None:
    account = await town.account()
    made = await Coded.opened(town, "both", (account.email,))
    api, path, login = account.api, f"{made.path}/credential", {"refresh_token": account.refresh_token}
    assert await refusal(api.ask("POST", path, login | {"blinded": b64(BLINDED)})) == "CodeNeeded"
    assert await refusal(api.ask("POST", path, login | made.request(made.voters[0], 2))) == "BadSignature"
    assert (await api.ask("POST", path, login | made.request(made.voters[0]))).status == 201


async def test_a_voter_is_not_put_back_with_another_address(town: Town) -> None:
    made = await Coded.drafted(town, "both", ("a@back.example", "b@back.example", "c@back.example"))
    voter, path = made.voters[0], f"/roll/{b64(made.voters[0])}"
    same, other = ({"voters": [made.line(voter) | {"email": f"{name}@back.example"}]} for name in "ad")
    await made.ask("DELETE", path)
    assert [one["cause"] for one in (await made.ask("POST", "/roll", other))["refused"]] == ["differs"]
    assert (await made.ask("POST", "/roll", same))["roll_size"] == 3
    await made.open()
    await made.act(orders.removing(voter), path, None, "DELETE")
    adding = orders.adding([(voter, 1, "", made.voter_key(voter).public)])
    assert await refusal(made.act(adding, "/roll", other)) == "AlreadyOnRoll"
    assert (await made.act(adding, "/roll", same))["roll_size"] == 3
