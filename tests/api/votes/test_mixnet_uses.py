"""Mix-net elections on one real node: the voter's commands, refusals, meetings and second rounds."""

import asyncio

import pytest
from click.testing import CliRunner

from ballot.client.member import Attendee
from ballot.client.trustee import lose_key
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.demo.trustees import take_part
from ballot.ledger.format.base64url import b64, unb64
from ballot.ledger.format.frame import frame
from ballot.people.key_comparison import require_same_key, show_fingerprints
from ballot.replay.cli import replay
from ballot.schemes.mixnet.voting.parts import sign_parts, step_start
from ballot.schemes.mixnet.voting.steps import finish
from ballot.voting.definitions.question import Question
from tests.support.mix_town import count_mixnet, invite_trustees, make_keys, open_mixnet
from tests.support.mixnet import ORDER_8, put, shifted
from tests.support.shell import QuickShell
from tests.support.town import refusal
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


async def test_a_voter_casts_by_command_and_finds_the_ballot_in_the_count(town, tmp_path):
    vera = QuickShell(town, tmp_path, "vera.mixed@example.org", "voter", "--wallet", str(tmp_path / "wallet"))
    election, trustees = await open_mixnet(town, [vera.email], n=1)
    [shown] = await show_fingerprints(town.organiser, opened := await town.organiser.election(election))
    assert shown == await trustees[0].fingerprint()
    require_same_key(election, opened, [shown])
    (tmp_path / "genesis").write_bytes(frame("genesis-file", town.cluster.genesis.header, town.cluster.genesis.public))
    await vera.run("register", *vera.introduction, "--genesis", str(tmp_path / "genesis"), code=True)
    recorded = await vera.in_new_process.json("cast", b64(election), "--vote", "Cherry", "--yes")
    assert (await count_mixnet(town, election, trustees))["tally"]["questions"][0]["winners"] == [2]
    [state] = (await vera.json("status"))["elections"]
    assert (state["entry"], state["receipt_verifies"], state["on_board"]) == (recorded["recorded"], True, True)
    (export := tmp_path / "export").write_bytes(await town.export())
    checked = CliRunner().invoke(replay, ["receipt", recorded["receipt"], "--export", str(export)])
    assert (checked.exit_code, checked.output.splitlines()[-1]) == (0, "the ballot is on the board")


async def test_what_is_wrong_is_refused_by_name_and_the_count_goes_on_with_the_others(town):
    voter = await town.voter()
    election, (ada, zoe, chidi) = await open_mixnet(town, [voter.account.email])
    view = await voter.fetch_election(election)
    ballot = voter.fill_in(view, [[1]])

    async def cast(sent, weight_class=0):
        fields = {"weight_class": weight_class, "ballot": b64(sent), "refresh_token": voter.account.refresh_token}
        return await refusal(voter.account.api.ask("POST", f"/api/elections/{b64(election)}/mixnet/ballot", fields))

    wrong = [await cast(sent) for sent in (ballot[1:], put(ballot, 1, ORDER_8), shifted(ballot, 1))]
    assert [*wrong, await cast(ballot, 1)] == ["WrongLength", "InvalidPoint", "BallotProof", "WrongClass"]
    await town.vote(voter, view)
    await town.organiser.close(election)

    async def is_waiting_for(*names):
        return (await ada.status())["waiting_for"] == list(names)

    await until(lambda: is_waiting_for("Ada", "Zoë", "Chidi"))
    approved, (_, holder) = (await ada.inspect()).input, await ada._checked_turns()
    mix = ada._verified_mix(print)
    data = shifted(finish(mix.shuffle(holder, approved)).data, 1)
    [signature] = finish(sign_parts(holder.signing, step_start(view.eid, "shuffle", 1, mix.previous), data))
    part = {"kind": "shuffle", "author": 1, "previous": mix.previous, "part": 0, "data": data, "signature": signature}
    assert await refusal(zoe._send("parts", **part)) == "NotInvited"
    assert await refusal(ada._send("parts", **part | {"signature": bytes(64)})) == "StepSignature"
    await ada._send("parts", **part)
    await until(lambda: is_waiting_for("Ada", "Zoë", "Chidi"))
    last = (await ada.status())["steps"][-1]
    assert (last["author"], last["state"], last["fault"]) == (1, "rejected", "ShuffleProof")
    assert (await count_mixnet(town, election, [zoe, chidi]))["tally"]["questions"][0]["winners"] == [1]


def test_a_meeting_has_one_key_for_its_votes_with_a_proxy_and_an_exclusion(town):
    async def scene():
        chair = await town.organiser.call_meeting("Assembly", scheme="mixnet", proxies=1)
        present, absent, concerned = [await town.voter() for _ in range(3)]
        weights = {present.account.email: 1, absent.account.email: 1, concerned.account.email: 7}
        await town.organiser.upload_roll(chair.meeting, weights)
        path = f"/api/elections/{b64(chair.meeting)}/proxies"
        proxy = {"member": absent.account.email, "holder": present.account.email}
        await town.organiser_account.api.ask("POST", path, proxy)
        [trustee] = await invite_trustees(town, chair.meeting, 1)
        question = {"text": "Chair?", "method": "plurality", "options": ["Ada", "Bo", "Cy"], "max_choices": 1}
        vote = await chair.add_vote({"questions": [question | {"rules": {"needs": ">1/2"}}]})
        await chair.begin()
        await town.caught_up()
        for member in (present, concerned):
            await Attendee(member, chair.meeting).arrive()
            await town.caught_up(member.account)
        [barred] = [
            line for line in (await chair.attendance())["attendance"] if line["email"] == concerned.account.email
        ]
        await chair.exclude(vote, unb64(barred["id"]), "The vote concerns them.")
        assert await refusal(town.organiser.open(vote)) == "TrusteeMissing"
        await make_keys(town, [trustee])

        async def hold(election, answers):
            assert (await town.organiser.open(election))["roll_size"] == 2
            await town.caught_up()
            ballot = {"weight_class": 1, "ballot": b64(bytes(128)), "refresh_token": concerned.account.refresh_token}
            casting = concerned.account.api.ask("POST", f"/api/elections/{b64(election)}/mixnet/ballot", ballot)
            assert await refusal(casting) == "NotOnRoll"
            for member, answer in zip((await present.view(election))["voters"], answers, strict=True):
                voter = Voter(present.account, present.log, MemoryStore(), member=member["id"])
                await town.vote(voter, await voter.fetch_election(election), answer)
            return (await count_mixnet(town, election, [trustee]))["tally"]["questions"][0]["winners"]

        assert await hold(vote, [[0], [1]]) == []
        second = unb64((await town.organiser.second_round(vote))["id"])
        assert await hold(second, [[1], [1]]) == [1]
        assert (await town.organiser.election(second))["proxies_used"] == 1
        await chair.end()

    town.run(scene())


def test_a_second_round_uses_the_key_of_the_first_and_is_given_up_when_that_is_lost(town):
    async def scene():
        question = Question("Chair?", "plurality", ["Ada", "Bo", "Cy"], 1, {"needs": ">1/2"})
        voters = [await town.voter(), await town.voter()]
        first, trustees = await open_mixnet(town, [voter.account.email for voter in voters], [question], n=2)
        for option, voter in enumerate(voters):
            await town.vote(voter, await voter.fetch_election(first), [option])
        await count_mixnet(town, first, trustees)
        second = unb64((await town.organiser.second_round(first))["id"])
        await town.organiser.open(second)
        await town.organiser.close(second)
        await town.caught_up()
        ada, zoe = (trustee.in_election(second) for trustee in trustees)
        assert unb64((await ada.status())["scope"]) == first
        counting = asyncio.create_task(take_part(ada))

        async def has_shuffled():
            return (await zoe.status())["waiting_for"] == ["Zoë"] and (await zoe.status())["needed"] == 1

        await until(has_shuffled)
        counting.cancel()
        assert await refusal(town.organiser.give_up(second, "Too slow.")) == "Countable"
        assert not (await lose_key(zoe.account, second))["countable"]
        assert (await town.organiser.give_up(second, "A key is lost."))["status"] == "cancelled"

    town.run(scene())
