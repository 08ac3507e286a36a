"""Proxies on a real cluster: in an election, with voting codes, and in a meeting."""

from typing import Any

import pytest

from ballot.client.member import Attendee
from ballot.client.organiser import Organiser
from ballot.client.proxies import Proxies
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.voting import codes
from tests.support.api.code_commands import Club
from tests.support.api.code_commands import club as club
from tests.support.api.proxies import agree, listed
from tests.support.coded import BLINDED, Coded, signed_in
from tests.support.mail import text_of
from tests.support.minutes import minutes_text
from tests.support.town import FRUIT, Town, quick_ballot_key, refusal
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

MOTION = {"questions": [{"text": "Shall we?", "method": "motion", "options": ["Yes", "No"], "max_choices": 1}]}


async def ballots_of(town: Town, voter: Voter, election: bytes) -> list[dict[str, Any]]:
    await town.caught_up()
    return [one for one in (await voter.view(election))["voters"] if not one["represented"]]


async def vote_for_all(town: Town, voter: Voter, election: bytes) -> list[str]:
    """Option 0 on the own ballot, and option 1 as a proxy. Returns the members' numbers."""
    ballots = await ballots_of(town, voter, election)
    for one in ballots:
        hand = Voter(voter.account, voter.log, MemoryStore(), quick_ballot_key, member=one["id"])
        await town.vote(hand, await hand.fetch_election(election), [int(one["as_proxy"])])
    return [one["number"] for one in ballots]


async def test_a_holder_casts_a_ballot_for_each_member(town: Town) -> None:
    election = await town.organiser.draft(f"Election {next(town.numbers)}", [FRUIT])
    ann, bob, cy = await listed(town, election, 3)
    proxies = town.organiser.proxies(election)
    assert await refusal(proxies.record("4", "1")) == "NoProxies"
    await town.organiser.amend(election, {"proxies": 2})
    await proxies.record(" 4 ", ann.account.email.upper())
    assert await refusal(proxies.record("5", "1")) == "UnknownVoter"
    assert await refusal(town.organiser.amend(election, {"proxies": 0})) == "ProxyGiven"
    await town.organiser.open(election)
    await town.caught_up()

    bobs = await agree(town, election, bob, ann, "1")
    assert await refusal(agree(town, election, cy, ann, "1")) == "TooManyProxies"
    assert await refusal(bob.ask_credential(await bob.fetch_election(election))) == "ProxyGiven"
    assert await refusal(ann.proxies(election).take_back(bobs)) == "NotOnRoll"
    [given] = (await bob.proxies(election).own())["proxies"]
    assert (given["holder"]["name"], given["holder"]["email"], given["by"]) == ("Member 1", None, "member")
    await bob.proxies(election).take_back(bobs)
    await town.caught_up()
    cys = await agree(town, election, cy, ann, ann.account.email)

    assert await vote_for_all(town, ann, election) == ["1", "3", "4"]
    assert await vote_for_all(town, bob, election) == ["2"]
    assert await vote_for_all(town, cy, election) == []
    assert await refusal(cy.proxies(election).take_back(cys)) == "AlreadyIssued"
    await town.counted(election)
    shown, results = await town.organiser.election(election), await town.organiser.results(election)
    assert (shown["proxies_given"], shown["proxies_used"], results["accounting"]["valid"]) == (2, 2, 4)
    minutes = await minutes_text(town.organiser, election)
    assert "Member 4 · 4" in minutes and "Member 3 · 3" in minutes and "Member 2" not in minutes

    def notes(voter: Voter) -> list[str]:
        texts = map(text_of, town.letters(shown["title"], voter.account.email))
        return [text for text in texts if "asks you to vote" not in text and "proxy is recorded" not in text]

    await until(lambda: notes(ann) and notes(cy))
    [to_holder], [to_member] = notes(ann), notes(cy)
    assert "Thank you for taking part" in to_holder and "Thank you for taking part" not in to_member
    assert "Holder of your proxy: Member 1" in to_member


async def test_no_id_is_tied_to_a_person_until_both_agreed(town: Town) -> None:
    election = await town.organiser.draft(f"Election {next(town.numbers)}", [FRUIT], proxies=1)
    ann, bob, cy = await listed(town, election, 3)
    await town.organiser.open(election)
    await town.caught_up()
    ids, path = (
        {one["number"]: one["id"] async for one in town.organiser.voters(election)},
        f"/api/elections/{b64(election)}",
    )
    anns, bobs, cys = (one.proxies(election) for one in (ann, bob, cy))
    checked = await bob.account.api.ask("POST", f"{path}/proxy?check=1", {"holder": ann.account.email})
    assert ids["1"] not in str([checked.json(), await bobs.give("1"), await bobs.own(), await bob.view(election)])
    assert ids["2"] not in str([await anns.own(), await ann.view(election)])
    assert not [one for one in await town.entries() if one.kind == "ProxyGiven" and election in one.public]
    [offer] = (await anns.own())["offers"]
    assert offer["member"]["name"] == "Member 2" and (await cys.own())["offers"] == []
    assert [await refusal(one.accept(offer["id"])) for one in (bobs, cys)] == ["UnknownProxy"] * 2
    await anns.decline_offer(offer["id"])
    await bobs.give("1")
    await bobs.take_back(ids["2"])
    assert (await anns.own())["offers"] == (await town.organiser.proxies(election).show())["offers"] == []

    await bobs.give(ids["1"])  # Anybody can take an id from the log.
    assert (await bobs.own())["proxies"][0]["holder"] == {"id": ids["1"], "number": None, "name": None, "email": None}
    await town.caught_up(bob.account)
    assert (await cys.give("1"))["holder"] is None, "nor is it told that this holder can take no more"
    assert await refusal(anns.give("3")) == "ProxyChain"
    assert await refusal(cys.decline(ids["2"])) == "UnknownProxy"
    await anns.decline(ids["2"])
    await agree(town, election, ann, bob, "2")
    assert await vote_for_all(town, cy, election) == ["3"]
    assert (await anns.own())["offers"] == [], "whoever votes has withdrawn their offer"
    await town.organiser.cancel(election)
    await town.caught_up()
    assert await refusal(cy.account.api.ask("POST", f"{path}/proxy?check=1", {"holder": "1"})) == "TooLate"


async def test_the_committee_names_members_as_lists_show_them(town: Town) -> None:
    election = await town.organiser.draft(f"Election {next(town.numbers)}", [FRUIT], proxies=3)
    names = ["Gül Müller", "Ann Lee", "Ann Lee", "Ann Leeds"]
    await town.organiser.upload_roll(election, [RollMember(number=f"00{at}", name=one) for at, one in enumerate(names)])
    proxies = town.organiser.proxies(election)
    assert await refusal(proxies.record("Ann Lee", "000")) == "AmbiguousMember"
    assert await refusal(proxies.record("Müller", "001")) == "UnknownVoter"
    for member, holder in (("001 Ann Lee", "muller, gul"), ("Ann Lee · 002", "Gül Müller"), ("ANN LEEDS", "000")):
        await proxies.record(member, holder)
    shown = (await proxies.show())["proxies"]
    assert [(one["member"]["number"], one["holder"]["number"]) for one in shown] == [(f"00{at}", "000") for at in "123"]


async def test_a_member_who_leaves_keeps_the_vote_that_an_absent_holder_cannot_cast(town: Town) -> None:
    chair = await town.organiser.call_meeting(f"Meeting {next(town.numbers)}", proxies=1)
    [ann] = await listed(town, chair.meeting, 1)
    await town.organiser.proxies(chair.meeting).record("1", "2")
    vote = await chair.add_vote(MOTION)
    await chair.begin()
    await town.caught_up()
    await Attendee(ann, chair.meeting).arrive()
    await town.organiser.open(vote)
    await Attendee(ann, chair.meeting).leave()
    assert await vote_for_all(town, ann, vote) == ["1"]
    await town.counted(vote)


async def test_a_member_of_the_committee_who_has_a_code_may_name_the_holder_by_address(town: Town) -> None:
    """The committee sees every id anyway."""
    made = await Coded.drafted(town, "both", [town.organiser_account.email, "holder@example.org"], proxies=1)
    await made.open()
    own = Proxies(town.organiser_account.api, made.id, made.voter_key(made.voters[0]))
    assert (await own.give("holder@example.org"))["holder"] == b64(made.voters[1])


async def test_with_codes_each_step_is_signed(town: Town) -> None:
    made = await Coded.drafted(town, proxies=2)
    ann, bob, cy = made.voters
    assert await refusal(town.organiser.proxies(made.id).record(b64(ann), b64(cy))) == "OrderMissing"
    await Organiser(town.organiser_account.api, made.key).proxies(made.id).record(b64(ann), b64(cy))
    await made.open()

    api = await signed_in(town, made.voter_key(bob), made.id)
    assert await refusal(Proxies(api, made.id).give(b64(cy))) == "CodeNeeded"
    assert await refusal(Proxies(api, made.id, made.voter_key(cy)).give(b64(cy))) == "BadSignature"
    bobs = Proxies(api, made.id, made.voter_key(bob))
    await bobs.give(b64(cy))
    await bobs.take_back(b64(bob))
    assert await refusal(bobs.give("1")) == "BadProxy"
    await bobs.give(b64(cy))
    holder = await signed_in(town, made.voter_key(cy), made.id)
    holder.index = api.index
    assert await refusal(Proxies(holder, made.id).decline(b64(bob))) == "CodeNeeded"
    await Proxies(holder, made.id, made.voter_key(cy)).decline(b64(bob))

    async def asks(voter: bytes, signer: bytes) -> None:
        signature = made.voter_key(signer).sign(codes.request_message(made.id, made.eid, voter, BLINDED))
        fields = {"voter": b64(voter), "blinded": b64(BLINDED), "signature": b64(signature)}
        await holder.ask("POST", f"{made.path}/credential", fields)

    assert await refusal(asks(bob, cy)) == "NotOnRoll"
    assert await refusal(asks(ann, ann)) == "BadSignature"
    await asks(ann, cy)
    await town.caught_up()
    assert [one["used"] for one in (await town.organiser.proxies(made.id).show())["proxies"]] == [True]


async def test_in_a_meeting_a_proxy_holds_while_its_member_is_away(town: Town) -> None:
    chair = await town.organiser.call_meeting(f"Meeting {next(town.numbers)}", quorum=3, proxies=2)
    ann, bob = await listed(town, chair.meeting, 2)
    proxies = town.organiser.proxies(chair.meeting)
    absent = (await proxies.record("3", "1"))["voter"]
    await agree(town, chair.meeting, bob, ann, "1")
    first, second = await chair.add_vote(MOTION), await chair.add_vote(MOTION)
    await chair.begin()
    await town.caught_up()
    await Attendee(ann, chair.meeting).arrive()
    await town.caught_up()
    presence = (await chair.minutes())["meeting"]["presence"]
    assert (presence["present"], presence["represented"], presence["has_quorum"]) == (3, 2, True)

    await town.organiser.open(first)
    assert await vote_for_all(town, bob, first) == []
    assert await vote_for_all(town, ann, first) == ["1", "2", "3"]
    await Attendee(bob, chair.meeting).arrive()
    assert await ballots_of(town, bob, first) == []
    await town.counted(first)

    await town.organiser.proxies(second).remove(absent)
    assert (await town.organiser.open(second))["roll_size"] == 2
    assert [await vote_for_all(town, one, second) for one in (ann, bob)] == [["1"], ["2"]]
    await town.counted(second)
    minutes, shown = await chair.minutes(), await proxies.show()
    assert [held["by_proxy"] for held in minutes["held"]] == [2, 0]
    assert [unb64(one["election"]) for one in shown["used"]] == [first, first]
    assert "Used, taken back later" in await minutes_text(town.organiser, chair.meeting)


async def test_by_commands_from_a_file_and_with_the_code_file(club: Club) -> None:
    await club.drafts("code")
    await club.run(*club.act("codes make", "members.csv", "--way", "code"))
    await club.run("organiser", "proxies", "allow", club.id, "2")
    (club.folder / "proxies.csv").write_text("Holder;Member\nAda Abel;9 Cy Cole\n9;8\n007\n")
    assert "not every row" in await club.refused(*club.act("proxies add", "--file", "proxies.csv"))
    await club.run(*club.act("open", "--yes"))
    [given] = (await club.run(*club.act("proxies list")))["proxies"]
    assert (given["member"]["name"], given["holder"]["name"]) == ("Cy Cole", "Ada Abel")

    letters = await club.letters()
    for wallet, name in (("ada", "Ada Abel"), ("bo", "Bo Berg")):
        await club.run(*club.login(wallet), letters[name]["link"])
    bos = (await club.run("voter", "proxy", club.id, "--wallet", "bo", f"--to={given['holder']['id']}"))["you"]
    assert "--take-back" in await club.refused(*club.cast("bo"))
    assert (await club.run(*club.act("proxies remove", "8 bo berg")))["taken_back"] == "8 Bo Berg"
    await club.run("voter", "proxy", club.id, "--wallet", "bo", f"--to={given['holder']['id']}")
    left = await club.run("voter", "proxy", club.id, "--wallet", "ada", f"--decline={bos}")
    assert [one["member"]["id"] for one in left["proxies"]] == [given["member"]["id"]]
    await club.run(*club.cast("ada"))
    await club.run(*club.cast("ada"), f"--voter={given['member']['id']}")
    assert "As proxy for" in club.told
    assert (await club.organiser.election(unb64(club.id)))["cast"] == 2
