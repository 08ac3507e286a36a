"""What a meeting has beside its votes: guests, instructions, exclusions, an agenda, and votes that are annulled."""

import asyncio
from decimal import Decimal

import pytest

from ballot.client.chair import Chair
from ballot.client.member import Attendee
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from tests.support.api.hall import called, motion
from tests.support.minutes import minutes_text
from tests.support.pages.chair import cast
from tests.support.town import Town, refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


class Owners:
    """Ann stays away, Bob comes, and the manager is a guest who holds Ann's proxy."""

    def __init__(self, town: Town, chair: Chair, people: list[Attendee], ids: dict[str, bytes]) -> None:
        self.town, self.chair, self.office = town, chair, town.organiser_account.api
        self.ann, self.bob, self.manager = people
        self.ids = {person: ids[person.voter.account.email] for person in people}
        self.listed, self.meeting = (f"/api/{kind}/{b64(chair.meeting)}" for kind in ("elections", "meetings"))

    async def seen(self, person: Attendee, path: str):
        await self.town.caught_up(person.voter.account)
        return (await person.voter.account.api.ask("GET", path)).json()

    async def only_the_holder_reads_anns_instructions(self) -> None:
        ann, bob, manager = (person.voter.account for person in (self.ann, self.bob, self.manager))
        proxies = self.town.organiser.proxies(self.chair.meeting)
        await self.chair.mark_guest(self.ids[self.manager])
        assert await refusal(proxies.record(manager.email, bob.email)) == "NoMember"
        await proxies.record(ann.email, manager.email)
        instructing = f"{self.listed}/proxy/given/{b64(self.ids[self.ann])}/instructions"
        await ann.api.ask("PUT", instructing, {"text": "No to the roof."})
        assert await refusal(manager.api.ask("PUT", instructing, {"text": "As you like."})) == "NotOnRoll"
        [held] = (await self.seen(self.manager, f"{self.listed}/proxy"))["proxies"]
        assert held["instructions"] == "No to the roof."
        assert "roof" not in str([await proxies.show(), await self.seen(self.bob, f"{self.listed}/proxy")])

    async def notes_are_neither_overwritten_nor_shown_to_members(self, item: bytes) -> None:
        await self.chair.write_notes(item, "Ann's flat is damp.")
        path, stale = f"{self.meeting}/items/{b64(item)}/notes", {"text": "Nothing was said.", "replaces": ""}
        assert await refusal(self.office.ask("PUT", path, stale)) == "NotesChanged"
        assert "damp" not in str(await self.seen(self.bob, f"{self.meeting}/minutes"))

    async def bob_alone_is_told_why_he_is_excluded(self, vote: bytes) -> None:
        await self.chair.exclude(vote, self.ids[self.bob], "A typing error")
        await self.chair.exclude(vote, self.ids[self.bob], "It is his contract.")
        for person, reasons in ((self.bob, ["It is his contract."]), (self.ann, [])):
            own = (await self.seen(person, f"{self.meeting}/exclusions/own"))["exclusions"]
            assert [exclusion["reason"] for exclusion in own] == reasons

    async def the_only_ballot_is_anns_and_the_guest_has_it(self, vote: bytes) -> None:
        await self.chair.begin()
        for person in (self.bob, self.manager):
            await person.arrive()
        await self.town.organiser.open(vote)
        shown = await self.chair.show()
        presence = shown["presence"]
        assert (presence["present"], presence["members"], shown["votes"][0]["roll_size"]) == (2, 2, 1)
        [ballot] = (await self.seen(self.manager, f"/api/elections/{b64(vote)}"))["voters"]
        assert (ballot["id"], ballot["holder"]) == (b64(self.ids[self.ann]), b64(self.ids[self.manager]))

    async def it_is_annulled_and_an_excluded_holder_has_no_ballot(self, report: bytes, vote: bytes) -> None:
        assert await refusal(self.chair.annul(vote, " ")) == "BadDefinition"
        repeat = await self.chair.annul(vote, "The sum was wrong.")
        assert await self.chair.annul(vote, "The sum was wrong.") == repeat
        items = [(unb64(item["id"]), item["repeats"]) for item in (await self.chair.show())["agenda"]["items"]]
        assert items == [(report, None), (vote, None), (repeat, b64(vote))]
        await self.chair.exclude(repeat, self.ids[self.manager], "It is her discharge.")
        assert await refusal(self.town.organiser.open(repeat)) == "RollEmpty"

    async def erasure_reaches_reasons_and_instructions(self) -> None:
        admin = await self.town.admin()
        for member in (self.ann, self.bob):
            await admin.api.ask("POST", f"/api/users/{b64(self.ids[member])}/erase", {})
        await self.town.caught_up(admin)
        assert (await self.office.ask("GET", f"{self.meeting}/notes?consistency=linearizable")).json()["notes"]
        exclusions = (await self.office.ask("GET", f"{self.meeting}/exclusions")).json()["exclusions"]
        assert [left["reason"] for left in exclusions] == ["[erased]", "[erased]", "It is her discharge."]
        assert "roof" not in str(await self.seen(self.manager, f"{self.listed}/proxy"))


async def test_a_guest_votes_by_instructions_that_others_cannot_read_and_erasure_reaches_them(town: Town) -> None:
    chair, people = await called(town, 3, proxies=1, place="The hall")
    ids = {line["email"]: unb64(line["id"]) async for line in town.organiser.voters(chair.meeting)}
    owners = Owners(town, chair, people, ids)
    await owners.only_the_holder_reads_anns_instructions()
    report, vote = await chair.add_item("The report"), await chair.add_vote(motion())
    await owners.notes_are_neither_overwritten_nor_shown_to_members(report)
    await owners.bob_alone_is_told_why_he_is_excluded(vote)
    await owners.the_only_ballot_is_anns_and_the_guest_has_it(vote)
    await owners.it_is_annulled_and_an_excluded_holder_has_no_ballot(report, vote)
    await chair.end()
    await owners.erasure_reaches_reasons_and_instructions()


async def test_a_repeat_and_a_copy_keep_what_was_decided_about_a_vote(town: Town) -> None:
    chair, (ann, _) = await called(town, 2)
    office = town.organiser_account.api
    ids = {line["email"]: unb64(line["id"]) async for line in town.organiser.voters(chair.meeting)}
    [absent] = [voter for email, voter in ids.items() if email != ann.voter.account.email]
    question = {"text": "Who chairs?", "method": "plurality", "options": ["Ada", "Bo", "Cy"], "max_choices": 1}
    vote = await chair.add_vote({"questions": [question], "scheme": "open"})
    await chair.exclude(vote, absent, "He is a candidate.")
    await chair.begin()
    await ann.arrive()

    async def post(election, action, body):
        return (await office.ask("POST", f"/api/elections/{b64(election)}/{action}", body)).json()

    await town.organiser.open(vote)
    await post(vote, "withdraw", {"question": 0, "name": "Bo"})
    assert await refusal(post(vote, "repeat", {})) == "BadAgenda"
    reworded = {"questions": [question | {"text": "Who chairs next year?"}]}
    second = await post(vote, "annul", {"reason": "The year was missing.", "repeat": reworded})
    assert second["questions"][0]["options"] == ["Ada", "Cy"]

    await town.organiser.open(repeat := unb64(second["id"]))
    await post(repeat, "withdraw", {"question": 0, "name": "Ada"})
    await post(repeat, "cancel", {})
    await town.organiser.change_roll(chair.meeting, change=[{"id": b64(absent), "email": "corrected@agenda.example"}])
    third, copy = await post(repeat, "repeat", {}), await post(repeat, "copy", {"voters": False})
    assert third["nominees"] == copy["nominees"] == ["Cy"]
    assert (third["title"], third["scheme"]) == ("Who chairs next year?", "open")
    exclusions = (await office.ask("GET", f"/api/meetings/{b64(chair.meeting)}/exclusions")).json()["exclusions"]
    assert {exclusion["vote"] for exclusion in exclusions} == {b64(vote), second["id"], third["id"]}
    assert exclusions[-1]["member"]["id"] != b64(absent), "a corrected member is excluded under their new id"
    await chair.end()


async def test_erasing_a_member_leaves_the_links_between_votes(town: Town) -> None:
    chair, (ann, bob) = await called(town, 2)
    office, roof = town.organiser_account.api, await chair.add_vote(motion("Mend the roof?"))
    await chair.write_notes(roof, f"The flat of {bob.voter.account.email} is damp.")
    await chair.begin()
    await ann.arrive()
    mistake = await chair.add_vote(motion("With slate?") | {"amends": b64(roof)})
    await town.organiser.open(mistake)
    await office.ask("POST", f"/api/elections/{b64(mistake)}/cancel", {})
    repeat = unb64((await office.ask("POST", f"/api/elections/{b64(mistake)}/repeat", {})).json()["id"])
    for vote in (repeat, roof):
        await town.organiser.open(vote)
        await cast(ann, 0)
        await town.counted(vote)
    await chair.end()
    admin = await town.admin()
    await admin.api.ask("POST", f"/api/users/{b64(bob.voter.account.id)}/erase", {})
    await town.caught_up(admin)
    links = {unb64(item["id"]): (item["amends"], item["repeats"]) for item in (await chair.show())["agenda"]["items"]}
    assert links == {mistake: (b64(roof), None), repeat: (b64(roof), b64(mistake)), roof: (None, None)}
    minutes = await minutes_text(town.organiser, chair.meeting)
    assert "an amendment to item 1." in minutes and "this motion was not changed to include it" in minutes
    assert "The flat of [erased] is damp." in minutes


async def test_a_secret_vote_by_heads_has_one_class_and_the_minutes_keep_the_shares(town: Town) -> None:
    chair = await town.organiser.call_meeting("Owners", quorum="1/2", quorum_by="weight")
    members = [Attendee(await town.voter(), chair.meeting) for _ in range(2)]
    owners = [RollMember(email=member.voter.account.email, weight=at + 2) for at, member in enumerate(members)]
    others = [RollMember(number=str(at), weight=Decimal("2.5")) for at in range(4)]
    await town.organiser.upload_roll(chair.meeting, owners + others)
    by_shares, by_heads = await chair.add_vote(motion()), await chair.add_vote(motion(count_by="heads", of="members"))
    await chair.begin()
    lines = [line async for line in town.organiser.voters(chair.meeting)]
    for line in lines:
        await chair.mark(unb64(line["id"]), present=True)

    async def exposed(vote):
        shown = (await town.organiser_account.api.ask("GET", f"/api/elections/{b64(vote)}/registrars")).json()
        return shown["exposed"], shown["alone"], shown["classes"]

    assert (await exposed(by_shares), await exposed(by_heads)) == ((6, 2, 3), (0, 0, 1))
    await chair.exclude(by_shares, next(unb64(line["id"]) for line in lines if line["email"]), "It is her contract.")
    assert await exposed(by_shares) == (5, 1, 3)

    await town.organiser.open(by_heads)
    await town.caught_up()
    await asyncio.gather(*(cast(member, 0) for member in members))
    await town.counted(by_heads)
    await chair.end()
    [held] = (await chair.minutes())["held"]
    assert (held["results"]["tally"]["weights"], held["results"]["outcome"][0]["verdict"]) == ({"1": 2}, "not_carried")
    assert (held["presence"]["present_weight"], held["presence"]["has_quorum"]) == (15, True)
