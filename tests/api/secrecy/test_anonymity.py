"""Who is warned that a vote will not stay secret, and that an annulled vote stays closed for good."""

import asyncio
import itertools
from datetime import UTC, datetime, timedelta
from decimal import Decimal

import msgspec
import psycopg
import pytest

from ballot.client.code_file import CodeHolder, new_code_file, new_voter_id
from ballot.client.code_keeper import CodeKeeper
from ballot.client.organiser import Organiser
from ballot.client.trustee import Annulled
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.people.paper_cli import _Piles
from ballot.replay.count.paper_file import Owner, PaperLine
from ballot.schemes.blind.client.trustee import Trustee
from ballot.schemes.mixnet.commands.visit import _show
from ballot.voting.definitions.definition import decode_definition, election_id
from ballot.voting.definitions.question import Question
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.support.api.hall import called, motion
from tests.support.api.secrecy import causes, classes, sitting, warnings
from tests.support.api.stored import private_parts
from tests.support.minutes import minutes_text
from tests.support.mix_town import count_mixnet, invite_trustees, make_keys, open_mixnet
from tests.support.town import FRUIT, refusal
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

TWO_YES = QuestionCount([AnswerCount([0], 2)], 0)


async def vote(town, voters, election):
    await town.caught_up()
    for voter in voters:
        await town.vote(voter, await voter.fetch_election(election))


async def test_a_withdrawal_that_leaves_one_voter_apart_is_warned_of_before_and_told_to_the_trustee(town):
    voters = [await town.voter() for _ in range(6)]
    question = Question("Chair?", "plurality", ["Ada", "Bo", "Cy"], 1)
    election, trustees = await open_mixnet(town, [voter.account.email for voter in voters], [question], n=1)
    assert await warnings(town, election, after="withdraw", option=0) == []
    await vote(town, voters[:1], election)
    assert await warnings(town, election) == []
    assert await warnings(town, election, after="close") == [("turnout", 1, 1)]
    assert await warnings(town, election, after="withdraw", option=2) == [("withdrawal", 1, 1)]
    assert await refusal(town.organiser.secrecy(election, after="withdraw", question=1)) == "UnknownCandidate"
    assert await refusal(town.organiser.withdraw_candidate(election, 0, "Cy")) == "WouldExposeBallots"
    await vote(town, voters[1:5], election)
    assert await warnings(town, election, after="withdraw", option=2) == [("withdrawal", 1, 1)]
    await town.organiser.withdraw_candidate(election, 0, "Cy", mail=False)
    await town.caught_up()
    assert (await voters[5].view(election))["alike"] == 1
    await vote(town, voters[5:], election)
    results = await count_mixnet(town, election, trustees)
    assert (results["exposed"], results["alone"], causes(results["secrecy"])) == (1, 1, [("withdrawal", 1, 1)])
    shown = _show(await trustees[0].inspect())
    assert "were offered the same candidates" in shown and str(await trustees[0].fingerprint()) in shown


@pytest.mark.extended
async def test_in_a_mixnet_a_held_withdrawal_comes_with_the_close_and_exposes_nobody(town):
    voters = [await town.voter() for _ in range(6)]
    question = Question("Chair?", "plurality", ["Ada", "Bo", "Cy"], 1)
    election, trustees = await open_mixnet(town, [voter.account.email for voter in voters], [question], n=1)
    await vote(town, voters[:1], election)
    await town.organiser.hold_withdrawal(election, 0, "Ada")
    await vote(town, voters[1:], election)
    results = await count_mixnet(town, election, trustees)
    assert (results["secrecy"], (await town.organiser.election(election))["withdrawn"]) == ([], [[0]])
    assert "Ada" not in [seat["name"] for seat in results["decision"][0]["seats"]]


async def test_the_one_phone_among_seven_hands_is_told_so(town):
    chair, election, [phone], ids = await sitting(town, 1, 7)
    await town.organiser.open(election)
    await town.caught_up()
    assert (await phone.view(election))["alike"] == 8
    hands = [voter for email, voter in ids.items() if email != phone.account.email]
    await town.organiser.tick_paper_voters(election, hands)
    await town.caught_up()
    [own] = (await phone.view(election))["voters"]
    assert (own["alike"], own["exposure"]) == (1, "offline")
    await town.organiser.tick_paper_voters(election, hands, undo=True)
    await vote(town, [phone], election)
    assert await warnings(town, election, after="hands") == [("offline", 1, 1)]
    await town.organiser.tick_paper_voters(election, hands)
    await town.organiser.close(election)
    await town.organiser.enter_paper_ballots(
        election, [PaperBatch(sorted(map(b64, hands)), 1, "", [QuestionCount([AnswerCount([0], 7)], 0)])]
    )
    await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
    results = await town.organiser.results(election)
    assert (results["exposed"], results["alone"]) == (1, 1)
    await chair.end()


async def test_four_ballots_of_one_holder_are_one_person(town):
    holder, other = await town.voter(), await town.voter()
    givers = [f"giver{number}@example.org" for number in range(3)]
    election = await town.organiser.draft("Proxies", motion()["questions"], proxies=3)
    await town.organiser.upload_roll(election, [holder.account.email, other.account.email, *givers])
    assert await warnings(town, election) == []
    for giver in givers:
        await town.organiser.proxies(election).record(giver, holder.account.email)
    assert await warnings(town, election) == [("proxies", 5, 2)]
    await town.organiser.open(election)
    await town.caught_up()
    assert [(own["alike"], own["exposure"]) for own in (await other.view(election))["voters"]] == [(2, "proxies")]
    await town.organiser.cancel(election)


def kept_keys(town, election):
    """The private parts that could help to open this vote's ballots."""
    query = """select opened_at from elections where election = %(id)s and scheme = 'mixnet'
               union select offered_at from offered_keys where election = %(id)s"""
    with psycopg.connect(town.cluster.nodes[0].settings.dsn) as connection:
        indexes = {index for (index,) in connection.execute(query, {"id": election})}
    return indexes & private_parts(town.cluster.nodes[0]).keys()


async def test_a_repeat_is_warned_of_and_if_it_is_annulled_uncounted_it_is_never_decrypted(town):
    chair, first, voters, ids = await sitting(town, 6, scheme="mixnet")
    [trustee] = await invite_trustees(town, chair.meeting, 1)
    await make_keys(town, [trustee])
    await town.organiser.open(first)
    await vote(town, voters, first)
    await count_mixnet(town, first, [trustee])
    repeat = await chair.annul(first, "One member has a conflict of interest.")
    assert await warnings(town, repeat) == []
    await chair.exclude(repeat, ids[voters[0].account.email], "It is her contract.")
    assert await warnings(town, repeat) == [("repeat", 1, 1)]
    await town.organiser.open(repeat)
    await vote(town, voters[1:], repeat)
    await town.organiser.close(repeat)
    counting = trustee.in_election(repeat)

    async def is_her_turn():
        return (await counting.status())["waiting_for"]

    await until(is_her_turn)
    approval = await counting.inspect()
    assert [(found.cause, found.ballots) for found in approval.exposed] == [("repeat", 1)]
    assert kept_keys(town, repeat)
    third = await chair.annul(repeat, "The wrong sum.")
    await town.organiser.wait_for(repeat, ["cancelled"], PATIENCE_S)
    with pytest.raises(Annulled):
        await counting.count(approval.input)
    await until(lambda: not kept_keys(town, repeat))
    assert await warnings(town, third) == [("repeat", 1, 1)], "it still follows the first count"
    assert (await town.organiser.election(first))["status"] == "tallied"
    await chair.end()


async def test_members_with_slips_are_expected_to_use_them_again(town):
    chair, first, voters, ids = await sitting(town, 7)
    slips = sorted(ids[voter.account.email] for voter in voters[5:])
    await town.organiser.open(first)
    await vote(town, voters[:5], first)
    await town.organiser.tick_paper_voters(first, slips)
    await town.organiser.close(first)
    await town.organiser.enter_paper_ballots(first, [PaperBatch(list(map(b64, slips)), 1, "", [TWO_YES])])
    await town.organiser.wait_for(first, ["tallied"], PATIENCE_S)
    repeat = await chair.annul(first, "The wrong sum.")
    assert await warnings(town, repeat) == []
    await town.organiser.open(repeat)
    await vote(town, voters[:6], repeat)
    assert await warnings(town, repeat, after="close") == [("repeat", 1, 1)]


async def test_the_nodes_discard_their_keys_to_a_vote_that_is_annulled_while_it_waits_for_hands(town):
    chair, election, [phone], ids = await sitting(town, 1, 1)
    await town.organiser.open(election)
    await vote(town, [phone], election)
    await town.organiser.tick_paper_voters(election, [ids["hand0@example.org"]])
    await town.organiser.close(election)
    await town.organiser.wait_for(election, ["published"], PATIENCE_S)
    node = town.cluster.nodes[0]
    with psycopg.connect(node.settings.dsn) as connection:
        [(key,)] = connection.execute("select key from offered_keys where election = %s", (election,))
    copy = node.settings.node_settings().state_file.with_name(f"offered-{key.hex()}")
    assert kept_keys(town, election) and copy.exists()
    await chair.annul(election, "The wrong sum.")
    await town.organiser.wait_for(election, ["cancelled"], PATIENCE_S)
    await until(lambda: not kept_keys(town, election) and not copy.exists())
    await chair.end()


async def test_a_trustee_finds_the_annulment_in_the_log_and_keeps_her_key(town):
    chair, election, [phone], _ = await sitting(town, 1)
    account = await town.account()
    await town.invite_blind_trustee(chair.meeting, account.email, "Tess")
    await town.caught_up()
    trustee = Trustee(account, town.log(), await asyncio.to_thread(rsa.generate, 3072))
    await trustee.enrol(await trustee.invitation(election))
    await town.all_applied()
    await town.organiser.open(election)
    await vote(town, [phone], election)
    await town.organiser.close(election)
    await town.organiser.wait_for(election, ["published"], PATIENCE_S)
    board = await trustee.board(election)
    await chair.annul(election, "The wrong sum.")
    await trustee.log.checkpoint(town.organiser_account.api.index)
    with pytest.raises(Annulled):
        await trustee.release(board)
    await chair.end()


async def test_the_order_of_setting_up_a_meeting_does_not_decide_its_schemes(town):
    api = town.organiser_account.api

    async def schemes(order):
        chair = await town.organiser.call_meeting("Congress")
        path, votes = f"/api/elections/{b64(chair.meeting)}", {}

        async def named_by_default():
            await api.ask("PATCH", path, {"named": True})

        async def trustees():
            await api.ask("PATCH", path, {"scheme": "mixnet", "named": (await chair.show())["list"]["named"]})

        async def agenda():
            votes.update(
                motion=await chair.add_vote(motion()), secret=await chair.add_vote(motion() | {"named": False})
            )

        for step in order:
            await (named_by_default, trustees, agenda)[step]()
        found = [vote["scheme"] for vote in (await chair.show())["votes"]]
        await api.ask("DELETE", path)
        return found

    for order in itertools.permutations(range(3)):
        assert await schemes(order) == ["open", "mixnet"], order


async def test_what_would_stop_a_vote_is_shown_before_the_meeting(town):
    chair, _ = await called(town, 1, scheme="mixnet")
    api = town.organiser_account.api
    [trustee] = await invite_trustees(town, chair.meeting, 1)
    fine, stray = await chair.add_vote(motion()), await chair.add_vote(motion() | {"scheme": "blind"})
    unreachable = await chair.add_vote(motion(quorum=2) | {"named": True})

    async def obstacles():
        shown = (await api.ask("GET", f"/api/meetings/{b64(chair.meeting)}/obstacles")).json()["obstacles"]
        return {unb64(obstacle["vote"]): obstacle["refusal"] for obstacle in shown}

    assert await obstacles() == {fine: "TrusteeMissing", stray: "TrusteeMissing", unreachable: "BadDefinition"}
    await make_keys(town, [trustee])
    assert await obstacles() == {stray: "TrusteeMissing", unreachable: "BadDefinition"}
    await api.ask("PATCH", f"/api/elections/{b64(stray)}", {"named": False})
    assert await obstacles() == {unreachable: "BadDefinition"}
    await chair.begin()
    async for member in town.organiser.voters(chair.meeting):
        await chair.mark(unb64(member["id"]), present=True)
    assert await refusal(town.organiser.open(unreachable)) == "BadDefinition"
    assert (await town.organiser.open(stray))["scheme"] == "mixnet"
    await town.organiser.cancel(stray)
    await chair.end()


async def listed(town, election):
    return sorted([(voter["group"], voter["weight"]) async for voter in town.organiser.voters(election)])


async def test_the_only_student_of_her_year_hides_among_those_who_get_the_same_questions(town):
    student, late = await town.voter(), await town.voter()
    years = [RollMember(number=f"{year}{at}", group=year) for year in ("L1", "L2") for at in range(5)]
    questions = [FRUIT, Question("First years' speaker?", "plurality", ["Noé", "Zoé"], 1, groups=["L1"])]
    election = await town.organiser.draft("Students", questions, late_voters=True)
    await town.organiser.upload_roll(election, [*years, RollMember(email=student.account.email, group="M1")])
    before = await listed(town, election)
    assert await warnings(town, election) == []
    await town.organiser.open(election)
    assert (await classes(town, election), await listed(town, election)) == ([("", 1), ("L1", 1)], before)
    assert "VoterChanged" not in str(await town.organiser.committee(election).acts())
    for group in ("L 1", ""):
        wrong = [RollMember(email=late.account.email, group=group)]
        assert await refusal(town.organiser.upload_roll(election, wrong)) == "NewWeight"
    await town.organiser.upload_roll(election, [RollMember(email=late.account.email, group="M1")])
    await town.caught_up()
    assert (await student.view(election))["alike"] == 7
    for voter in (student, late):
        view = await voter.fetch_election(election)
        await voter.ask_credential(view)
        voter.fill_in(view, [[0], []])
        await voter.accept(view, (await town.cast(voter, view)).json())
    await town.counted(election)
    copy = unb64((await town.organiser.copy(election))["id"])
    assert await listed(town, copy) == await listed(town, election) == [*before, ("M1", 1)]
    await town.organiser.cancel(copy)


@pytest.mark.small_classes
async def test_weights_that_no_question_uses_are_dropped_and_come_back_with_one_that_does(town):
    soon = datetime.now(UTC) + timedelta(days=1)
    election = await town.organiser.draft("Owners", motion(count_by="heads")["questions"], opens_at=soon.isoformat())
    weights = 1, 1, 1, 1, Decimal("2.5")
    await town.organiser.upload_roll(
        election, [RollMember(number=f"{at}", weight=own) for at, own in enumerate(weights)]
    )
    await town.organiser.open(election)
    assert (await classes(town, election), await warnings(town, election)) == ([("", 1)], [])
    path, api = f"/api/elections/{b64(election)}", town.organiser_account.api
    await town.organiser.back_to_draft(election)
    await api.ask("PATCH", path, motion())
    assert await warnings(town, election) == [("class", 4, 4), ("class", 1, 1)]
    await town.organiser.open(election)
    assert await classes(town, election) == [("", 1), ("", Decimal("2.5"))]
    await town.organiser.cancel(election)


@pytest.mark.parametrize("way", ["code", "mail"])
async def test_a_code_file_signs_for_merged_classes_and_for_a_late_voter_who_joins_one(town, way):
    organiser, questions = Organiser(town.organiser_account.api), motion(count_by="heads")["questions"]
    election = await organiser.draft("Owners", questions, closes_at="2099-01-01T00:00:00Z", late_voters=True)
    file = new_code_file(election)
    terms = [("1", "North")] * 4 + [("2.5", "South")] * 2
    file.members.extend(
        CodeHolder(voter=new_voter_id(), number=f"{at}", weight=weight, group=group)
        for at, (weight, group) in enumerate(terms)
    )
    keeper = CodeKeeper(organiser, file)
    await keeper.adopt(election, way)
    await keeper.enrol(await keeper.compare(election), file.members[:-1])
    assert await warnings(town, election) == []
    eid = (await keeper.prepare_opening(await keeper.compare(election))).eid if way == "code" else b""
    await organiser.open(election, eid)
    assert await classes(town, election) == [("", 1)]
    assert (await keeper.enrol(await keeper.compare(election), file.members[-1:]))["accepted"] == 1
    assert (await keeper.compare(election)).differences == []
    await organiser.cancel(election)


async def test_paper_ballots_may_state_the_groups_and_weights_of_the_list(town):
    terms = [("North", 2), ("South", 3)]
    members = [RollMember(number=group, group=group, weight=weight) for group, weight in terms]
    election = await town.open_for(members, motion(count_by="heads")["questions"], paper=True)
    ids = {voter["group"]: voter["id"] async for voter in town.organiser.voters(election)}
    state = await town.organiser.tick_paper_voters(election, list(map(unb64, ids.values())))
    await town.organiser.close(election)
    await town.organiser.start_count(election)
    yes = [QuestionCount(answers=[AnswerCount(answer=[0], ballots=1)], spoilt=0)]
    batches = [PaperBatch(voters=[ids[group]], weight=weight, group=group, questions=yes) for group, weight in terms]
    assert (await town.organiser.enter_paper_ballots(election, batches))["entered"]["final"]

    [question] = decode_definition(unb64((await town.organiser.election(election))["definition"])).questions
    piles = _Piles(state["voters"], [question], None, is_named=False)
    piles.add(0, question, [PaperLine(2, Owner(Decimal(weight), group), (0,), 1) for group, weight in terms])
    assert [(batch.weight, batch.group, batch.questions[0].ballots) for batch in piles.batches(1)] == [(1, "", 2)]

    await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
    minutes = await minutes_text(town.organiser, election)
    signed = minutes[: minutes.index("Place and date")]
    assert "2 ballot papers were entered in batches of fewer than five, so the totals may show" in signed


async def test_a_meeting_keeps_only_the_groups_that_its_agenda_uses(town):
    chair = await town.organiser.call_meeting("Students")
    sizes = {"L1": 5, "L2": 5, "M1": 1}
    members = [RollMember(number=f"{year}{at}", group=year) for year, size in sizes.items() for at in range(size)]
    await town.organiser.upload_roll(chair.meeting, members)
    before = await listed(town, chair.meeting)

    async def hold(vote):
        await town.organiser.open(vote)
        await town.organiser.cancel(vote)
        return await classes(town, vote)

    first = await chair.add_vote(motion())
    assert await warnings(town, first) == []
    await chair.begin()
    async for member in town.organiser.voters(chair.meeting):
        await chair.mark(unb64(member["id"]), present=True)
    assert await hold(first) == [("", 1)]
    assert (await town.organiser.election(first))["corrections"] == []
    speaker = Question("First years' speaker?", "plurality", ["Noé", "Zoé"], 1, groups=["L1"])
    from_the_floor = await chair.add_vote({"title": "Speaker", "questions": msgspec.to_builtins([speaker])})
    assert await hold(from_the_floor) == [("", 1), ("L1", 1)]
    assert await listed(town, from_the_floor) == [("", 1)] * 6 + [("L1", 1)] * 5
    assert await listed(town, chair.meeting) == before
    await chair.end()
    report = await town.audit()
    assert report.passed, report.findings


async def test_a_meeting_with_codes_splits_a_vote_by_a_small_group_only_if_that_vote_needs_it(town):
    organiser = Organiser(town.organiser_account.api)
    chair = await organiser.call_meeting("Students")
    file = new_code_file(chair.meeting)
    groups = ["L1"] * 3 + ["L2"] * 3 + ["M1"]
    file.members.extend(CodeHolder(voter=new_voter_id(), number=f"{at}", group=name) for at, name in enumerate(groups))
    keeper = CodeKeeper(organiser, file)
    await keeper.adopt(chair.meeting, "code")
    await keeper.enrol(await keeper.compare(chair.meeting), file.members)
    speaker = Question("Masters' speaker?", "plurality", ["Noé", "Zoé"], 1, groups=["M1"])
    for_masters = await chair.add_vote({"title": "Speaker", "questions": msgspec.to_builtins([speaker])})
    for_all, last = await chair.add_vote(motion()), await chair.add_vote(motion())
    await chair.begin()
    for member in file.members:
        await chair.mark(unb64(member.voter), present=True)
    await chair.exclude(for_all, unb64(file.members[0].voter), "It is her contract.")

    async def hold(vote, eid=None):
        eid = eid or (await keeper.prepare_opening(await keeper.compare(chair.meeting), vote)).eid
        await organiser.open(vote, eid)
        await organiser.cancel(vote)
        return [group for group, _ in await classes(town, vote)]

    assert await hold(for_masters) == ["", "M1"]
    assert (await organiser.election(for_masters))["corrections"] == []
    assert await warnings(town, for_all) == []
    assert await hold(for_all) == [""]
    without_options = await town.ask("POST", f"/api/elections/{b64(last)}/opening", town.organiser_account, {})
    assert await hold(last, election_id(unb64(without_options.json["definition"]))) == [""]
    await chair.end()
