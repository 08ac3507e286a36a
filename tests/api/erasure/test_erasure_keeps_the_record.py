"""An erasure takes a person's details, and nothing else: tried on generated clubs, and on the hard cases."""

import asyncio
import json
import os
import random
import re
from contextlib import suppress
from itertools import chain

import pytest

from ballot.client.api import Refused
from ballot.client.organiser import Organiser
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.demo.trustees import take_part
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.mail.transport import Delivery, MailboxMailer
from ballot.voting import orders
from ballot.voting.codes import fingerprint, make_code, voter_key
from ballot.voting.events import KINDS
from ballot.voting.leader import voters_erasure
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.support.api.erasure import ask, assert_audit_and_rebuild_pass, ended_meeting, erase, mailed, stored
from tests.support.api.hall import motion
from tests.support.api.stored import query
from tests.support.coded import Coded, signed_in
from tests.support.directions import answer_to, asking, direct, motions
from tests.support.drafting import Committee, contest
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import scrubbed_town
from tests.support.mail import text_of
from tests.support.minutes import minutes_text
from tests.support.mix_town import invite_trustees, make_keys
from tests.support.nominating import BOARD, Society
from tests.support.postgres import files_with, postgres_tool
from tests.support.town import refusal
from tests.support.waiting import PATIENCE_S, until
from tests.world.keys import quick_ballot_key

pytestmark = pytest.mark.cluster

SEEDS = range(*map(int, os.environ.get("CLUB_SEEDS", "0:2").split(":")))
GIVEN_NAMES = ("Anna", "Émile", "Søren", "Ngozi", "Mary Jo", "Олена")
SURNAMES = ("Berg", "O'Neill", "Müller-Roth", "van Dam", "Nguyễn", "Шевченко")
NOTE = "Personal details have since been erased from the records. The figures are unchanged."


@pytest.fixture(scope="module")
def server():
    yield from scrubbed_town(InProcessCluster, nodes=1, BALLOT_PURGE_S="1", BALLOT_DRILLS="1")


@pytest.fixture(autouse=True)
def some_mail_bounces(monkeypatch):
    send = MailboxMailer.send

    def send_or_refuse(mailer, message):
        refused = re.search(rb"To: .*?([\w.]+@gone\.example)", message.octets)
        return Delivery("bounced", f"550 <{refused[1].decode()}>: unknown") if refused else send(mailer, message)

    monkeypatch.setattr(MailboxMailer, "send", send_or_refuse)


async def what_stays(server, account, unread=()):
    """What has been published of somebody, by title. Her own preview lacks only the elections that are `unread`."""
    account.api.index = server.organiser_account.api.index
    own = await ask(account, "GET", "/api/auth/erase")
    admins = await ask(await server.admin(), "GET", f"/api/users/{b64(account.id)}/erase")
    told, known = (
        {row["title"]: row["public"] for row in seen["elections"] if row["public"]} for seen in (own, admins)
    )
    assert told == {title: words for title, words in known.items() if title not in unread}
    return known


class Club:
    """It has held a meeting and two votes, with ballots, paper, proxies and codes, and has deleted two drafts.

    Its texts name members at random.
    """

    def __init__(self, server, seed):
        self.server = server
        self.organiser = server.organiser
        self.dice = random.Random(seed)
        pairs = zip(self.dice.sample(GIVEN_NAMES, 5), self.dice.sample(SURNAMES, 5), strict=True)
        self.members = [self._member(*pair, is_reachable=place % 2) for place, pair in enumerate(pairs)]
        self.held = []
        self.votes = []
        self.deleted = []
        self.code_keys = {}
        self.secrets = {}

    def _member(self, given, surname, is_reachable):
        number = next(self.server.numbers)
        address = f"member{number}@{'club' if is_reachable else 'gone'}.example"
        return RollMember(name=f"{given} {surname}{number}x", email=address, weight=self.dice.randint(1, 2))

    def somebody(self):
        return self.dice.choice(self.members)

    def sentence(self):
        return f"{self.somebody().name} thanked {self.somebody().name} ({self.somebody().email})."

    def _parts(self):
        """Who votes online, who gives them a proxy, who votes on paper, and who does not vote."""
        online = self.dice.choice(self.members[1::2])
        return online, *self.dice.sample([member for member in self.members if member is not online], 3)

    async def hold_meeting(self):
        scheme = self.dice.choice(("open", "blind"))
        chair = await self.organiser.call_meeting(
            "Annual meeting", place="The hall", chair=self.somebody().name, scheme=scheme, proxies=1
        )
        self.meeting = chair.meeting
        ids = await self._enrol(chair.meeting)
        online, giver, by_hand, excluded = self._parts()
        await self._name_holder(ids[online.email], online)
        await self.organiser.proxies(chair.meeting).record(giver.email, online.email)
        items = [await chair.add_item(title, self.sentence()) for title in ("Welcome", "Dropped", "Report")]
        vote = await chair.add_vote(motion())
        await self._direct(ids[giver.email], giver, online)
        await self._invite(chair.meeting)
        await self.ask("DELETE", f"/api/meetings/{b64(chair.meeting)}/items/{b64(items.pop(1))}")
        await chair.begin()
        await chair.put_first([vote])
        await chair.exclude(vote, ids[excluded.email], self.sentence())
        for member in (online, by_hand, excluded):
            await chair.mark(ids[member.email], present=True)
        for item in (*items, vote, *items):
            await chair.write_notes(item, self.sentence())
        await self.organiser.open(vote)
        await self._vote_and_count(vote, online, ids[by_hand.email], by_hand.weight)
        await chair.end()
        await self._remark(chair.meeting)

    async def _name_holder(self, voter, holder):
        """She agrees under another name than the list has, so that only her agreement holds it."""
        path = f"/api/meetings/{b64(self.meeting)}/proxy-holder"
        await self.ask("PUT", path, {"member": b64(voter)})
        await self.server.all_applied()
        await ask(self.accounts[holder.email], "POST", f"{path}/agreement", {"name": self._secret_of(holder)})

    async def _direct(self, voter, giver, holder):
        await self.server.all_applied()
        [asked] = await motions(asking(self.accounts[holder.email].api), b64(self.meeting))
        text = f"{self._secret_of(giver)} {self.sentence()}"
        office = asking(self.server.organiser_account.api)
        await direct(office, b64(self.meeting), b64(voter), [answer_to(asked, "yes")], text, on_paper=True)

    def _secret_of(self, member):
        """Makes a word that must be erased with this member, although no search for her name finds it."""
        word = f"Private{next(self.server.numbers)}x"
        self.secrets.setdefault(member.email, []).append(word)
        return word

    async def delete_drafts(self):
        """A draft and a meeting that were given up, with their whole lists and a proxy."""
        fields = {"title": "False start", "description": self.sentence(), "proxies": 1}
        draft = unb64((await self.ask("POST", "/api/elections", fields | motion()))["id"])
        chair = await self.organiser.call_meeting("Called off", chair=self.somebody().name, proxies=1)
        await chair.add_item("Report", self.sentence())
        self.deleted = [draft, chair.meeting]
        for election in self.deleted:
            await self._enrol(election)
            online, giver, *_ = self._parts()
            await self.organiser.proxies(election).record(giver.email, online.email)
        await self._invite(chair.meeting)
        for election in self.deleted:
            await self.ask("DELETE", f"/api/elections/{b64(election)}")
            await mailed(self.server, election)

    async def hold_vote(self):
        scheme = self.dice.choice(("open", "blind", "mixnet"))
        fields = {"title": "Dues", "scheme": scheme, "description": self.sentence(), "proxies": 1, "paper": True}
        fields["late_voters"] = True
        self.election = unb64((await self.ask("POST", "/api/elections", fields | motion()))["id"])
        await self.organiser.amend(self.election, {"description": "Please vote."})
        ids = await self._enrol(self.election)
        online, giver, on_paper, leaver = self._parts()
        await self.organiser.proxies(self.election).record(giver.email, online.email)
        trustees = await invite_trustees(self.server, self.election, 1) if scheme == "mixnet" else []
        if trustees:
            await make_keys(self.server, trustees)
        await self.organiser.open(self.election)
        await self._invite(self.election)
        await self._strike_off(ids[leaver.email], leaver)
        await self._vote_and_count(self.election, online, ids[on_paper.email], on_paper.weight, trustees)
        await self.organiser.mail(self.election, "result")
        await mailed(self.server, self.election)
        await self._remark(self.election)

    async def _strike_off(self, voter, member):
        self.struck_off = member
        await self.organiser.remove_voter(self.election, voter)
        reason = f"{member.name} has left. {self.sentence()}"
        await self.ask("PUT", f"/api/elections/{b64(self.election)}/roll/{b64(voter)}/reason", {"reason": reason})

    async def hold_vote_with_codes(self):
        vote = await Coded.drafted(self.server, "both", scheme="open")
        async for voter in self.organiser.voters(vote.id):
            await self.organiser.remove_voter(vote.id, unb64(voter["id"]))
        codes = {}
        for member in self.members:
            voter = os.urandom(16)
            codes[member.email] = make_code(vote.seed, vote.id, voter, 1, fingerprint(vote.key.public, "both"))
            key = voter_key(codes[member.email])
            self.code_keys[member.email] = key
            line = {"id": b64(voter), "key": b64(key.public), "name": member.name, "email": member.email}
            await vote.ask("POST", "/roll", {"voters": [line]})
        await vote.open()
        online, *_ = self._parts()
        await self._cast(vote.id, online, code=codes[online.email])
        await vote.act(orders.CLOSING, "/close", {})
        await self._wait_for_count(vote.id)
        await mailed(self.server, vote.id)
        await self._remark(vote.id)

    async def _cast(self, election, online, **more):
        """The member's own ballot, and that of a proxy."""
        account = self.accounts[online.email]
        account.api.index = self.server.organiser_account.api.index
        for member in (await Organiser(account.api).election(election))["voters"]:
            store = MemoryStore()
            voter = Voter(account, self.server.log(store=store), store, quick_ballot_key, member=member["id"], **more)
            await self.server.vote(voter, await voter.fetch_election(election), [self.dice.randrange(2)])

    async def _vote_and_count(self, election, online, on_paper, weight, trustees=()):
        await self._cast(election, online)
        await self.organiser.tick_paper_voters(election, [on_paper])
        if (await self.organiser.close(election))["count_waits"]:
            await self.organiser.start_count(election)
        counts = [QuestionCount([AnswerCount([self.dice.randrange(2)], 1)], 0)]
        await self.organiser.enter_paper_ballots(election, [PaperBatch([b64(on_paper)], weight, "", counts)])
        for trustee in trustees:
            await take_part(trustee)
        await self._wait_for_count(election)
        assert await self.server.cast_count(election) == 2

    async def _wait_for_count(self, election):
        await self.organiser.wait_for(election, ["tallied"], PATIENCE_S)
        self.votes.append(election)

    async def _enrol(self, election):
        await self.organiser.upload_roll(election, self.members)
        return {voter["email"]: unb64(voter["id"]) async for voter in self.organiser.voters(election)}

    async def _invite(self, election):
        await self.organiser.mail(election, "invitation")
        await mailed(self.server, election)

    async def _remark(self, election):
        self.held.append(election)
        for _ in range(2):
            remarks = {"text": self.sentence(), "signatories": [{"name": self.somebody().name, "role": "Chair"}]}
            version = (await self.organiser.remarks(election))["version"]
            await self.organiser.write_remarks(election, remarks, version=version)

    async def ask(self, method, path, body=None):
        return await ask(self.server.organiser_account, method, path, body)

    async def figures(self):
        counts = [(await self.organiser.mailed(election))["counts"] for election in self.held]
        # A trustee is told to destroy her key some time after the count.
        to_members = [[count for count in totals if count["kind"] != "release"] for totals in counts]
        return to_members, [await self.organiser.results(vote) for vote in self.votes]

    async def minutes(self, masked):
        """Their blocks, in which the `masked` members look as if they were erased. Tables are sorted by name."""
        blocks = []
        for election in self.held:
            minutes = await self.organiser.minutes(election)
            printed = [*minutes["body"], *chain(*minutes["annexes"]), *minutes.get("private_annex", ())]
            text = json.dumps(printed, ensure_ascii=False)
            text = text.replace(', "erased": true', "")
            for detail in ("Erased member", *(detail for member in masked for detail in (member.name, member.email))):
                text = text.replace(detail, "[erased]")
            blocks += json.loads(text)
        return [block | {"rows": sorted(map(str, block.get("rows", ())))} for block in blocks]

    async def answers(self):
        """Of every route that reads one election or meeting, except streams."""
        paths = (await self.ask("GET", "/api/openapi.json"))["paths"]
        media = {path: str(methods["get"]["responses"]) for path, methods in paths.items() if "get" in methods}
        paths = [path for path in media if "text/event-stream" not in media[path] and path.count("{") == 1]
        paths = [path for path in paths if re.match("/api/(elections|meetings)/", path)]
        answers = []
        for election in {*self.held, *self.votes, *self.deleted}:
            for path in paths:
                with suppress(Refused):
                    reply = await self.server.organiser_account.api.ask("GET", re.sub("{.*}", b64(election), path))
                    answers.append(reply.body.decode(errors="replace"))
        assert len(answers) > 30
        return "".join(answers)


async def club_of(server, seed):
    club = Club(server, seed)
    club.accounts = {member.email: await server.account(member.email) for member in club.members[1::2]}
    await club.hold_meeting()
    await club.hold_vote()
    await club.hold_vote_with_codes()
    await club.delete_drafts()
    assert all(word in stored(server) for words in club.secrets.values() for word in words)
    return club


async def assert_nowhere(club, members, staying=()):
    for member in members:
        assert await refusal(signed_in(club.server, club.code_keys[member.email])) == "CodeEnded"
    [node] = club.server.cluster.nodes
    await club.server.settled()  # A dump fails if the purge drops a table that it has listed.
    dump = await asyncio.to_thread(postgres_tool, "pg_dump", node.settings.dsn)
    details = [detail for member in members for detail in (member.name, member.email) if detail not in staying]
    details += [word for member in members for word in club.secrets.get(member.email, ())]
    for text in (await club.answers(), stored(club.server), dump.decode()):
        assert [detail for detail in details if detail in text] == []
    assert files_with(node.folder, [detail.encode() for detail in details]) == []


@pytest.mark.parametrize("seed", SEEDS[::2])
@pytest.mark.extended
async def test_people_leave_a_generated_club_and_its_record_stays(server, seed):
    club = await club_of(server, seed)
    leaving = club.dice.sample(club.members[:4], 3)
    figures = await club.figures()
    minutes = await club.minutes(leaving)
    answers = await club.answers()
    assert all(member.name in answers for member in club.members)
    for account in club.accounts.values():
        assert await what_stays(server, account) == {}
    written = len(await server.entries())

    for member in leaving:
        await erase(server, member.email)

    await assert_nowhere(club, leaving)
    assert await club.figures() == figures
    after = await club.minutes([])
    assert [block for block in after if block.get("text") != NOTE] == minutes
    assert len(after) == len(minutes) + len(club.held)
    assert f"<{club.members[4].email}>: unknown" in await club.answers(), "another member's bounce keeps its reason"
    on_roll = [member for member in leaving if member is not club.struck_off]
    assert sum(["erased" in voter async for voter in club.organiser.voters(club.election)]) == len(on_roll)
    for entry in (await server.entries())[written:]:
        assert KINDS[entry.kind].since < 7 and club.meeting not in entry.public
    await assert_audit_and_rebuild_pass(server)


@pytest.mark.parametrize("seed", SEEDS[1::2])
@pytest.mark.extended
async def test_all_voters_leave_a_generated_club_and_its_record_stays(server, monkeypatch, seed):
    monkeypatch.setattr(voters_erasure, "WAIT_DAYS", 0)
    club = await club_of(server, seed)
    figures = await club.figures()
    organiser = RollMember(name="Nobody on a list", email=server.organiser_account.email)
    before = await club.minutes([*club.members, organiser])
    await erase(server, club.members[0].email)
    await club.ask("POST", f"/api/elections/{b64(club.meeting)}/erasure", {})
    assert club.members[1].name in str([voter async for voter in club.organiser.voters(club.election)])
    deleted = (await club.ask("GET", "/api/deleted-drafts"))["drafts"][:2]
    assert [unb64(draft["id"]) for draft in deleted] == club.deleted[::-1]
    for election in (*club.held[1:], *club.deleted):
        await club.ask("POST", f"/api/elections/{b64(election)}/erasure", {})

    await assert_nowhere(club, club.members, staying=club.accounts)
    assert "@club.example" not in await club.answers()
    assert [block for block in await club.minutes([organiser]) if block.get("text") != NOTE] == before
    assert await club.figures() == figures
    minutes = await minutes_text(club.organiser, club.meeting)
    assert all(text in minutes for text in ("The hall", "4. Are the accounts", "[erased] thanked", NOTE))
    await assert_audit_and_rebuild_pass(server)


async def test_the_committee_is_asked_about_namesakes_and_parts_of_a_name(server):
    notes = "Ida Holm and Per Lund spoke. Mr Lund left with Per Lund Ek."
    chair, members = await ended_meeting(server, ["Ida Holm", "Per Lund", "Ida Holm", "Per Lund Ek"], notes)
    for member in members[:2]:
        await erase(server, member.email)
    assert "Ida Holm and [erased] spoke. Mr Lund left with Per Lund Ek." in await minutes_text(
        server.organiser, chair.meeting
    )

    def asked():
        mails = server.letters(to=server.organiser_account.email)
        texts = [" ".join(text_of(mail).split()) for mail in mails if b64(chair.meeting) in text_of(mail)]
        return sorted(re.findall("somebody else: (.*?) Please", " ".join(texts)))

    await until(lambda: len(asked()) == 2)
    assert asked() == ["Ida Holm", "Lund"]
    [item] = (await chair.show())["agenda"]["items"]
    await chair.write_notes(unb64(item["id"]), "Two members spoke.")
    assert "Mr Lund" not in stored(server)


async def test_two_erasures_at_once_bring_no_name_back(server):
    chair, _ = await ended_meeting(server, ["Stays Here"], "Uma Voss met Wim Yost.")
    rolls = [(await ended_meeting(server, [name], "Nothing."))[1] for name in ("Uma Voss", "Wim Yost")]
    admin = await server.admin()
    found = [await ask(admin, "POST", "/api/users/search", {"email": member.email}) for [member] in rolls]
    await asyncio.gather(*(ask(admin, "POST", f"/api/users/{answer['people'][0]['id']}/erase", {}) for answer in found))
    assert "[erased] met [erased]." in await minutes_text(server.organiser, chair.meeting)


async def test_an_organiser_and_a_teller_go_and_their_meeting_keeps_its_documents(server):
    owner = await server.account()
    await server.cluster.grant(owner.email, "organiser")
    chair, _ = await ended_meeting(server, ["Stays Here"], "Tess Quist counted.", Organiser(owner.api))
    path = f"/api/elections/{b64(chair.meeting)}"
    teller = {"email": "tess@club.example", "name": "Tess Quist"}
    await ask(owner, "POST", f"/api/meetings/{b64(chair.meeting)}/tellers", teller)
    await ask(owner, "POST", f"{path}/committee", {"email": server.organiser_account.email, "seat": "organiser"})
    for address in (teller["email"], owner.email):
        await erase(server, address)
    assert "Tess Quist" not in stored(server) and owner.email not in stored(server)
    assert "[erased] counted." in await minutes_text(server.organiser, chair.meeting)
    [budget] = (await server.organiser.election(chair.meeting))["attachments"]
    assert (
        b"the budget"
        in (await server.organiser_account.api.ask("GET", f"{path}/attachments?sha256={budget['sha256']}")).body
    )


async def test_a_nominees_statement_leaves_a_deleted_draft(server):
    society = await Society().begin(server, {"title": "Chair"}, names=("Ada Zorn", "Bo Zink"))
    await society.enter("Addie Z.", member="Ada Zorn", statement="I keep bees.")
    await society.decide("Addie Z.")
    await society.nominate("Bo Zink")
    await society.confirm()
    await society.nominations("DELETE")
    await society.election("DELETE")
    await erase(server, society.emails["Ada Zorn"])
    assert "I keep bees" not in stored(server) and "Addie" not in stored(server)
    assert (await society.election())["title"] == society.title


async def test_a_nominees_details_leave_the_correction_that_copied_them(server):
    employers = {"Ivy Zabel": "Hivecorp", "Jo Zeiss": "Millworks", "Kim Zobel": "Railways"}
    society = await Society().begin(server, BOARD, names=employers)
    for name, employer in employers.items():
        await society.nominate(name, details={"Employer": employer})
    await society.confirm()
    await society.open()
    society.id = (await society.election("POST", "/reissue", {"send": False, "mail": False}))["id"]
    questions = (await society.open())["questions"]
    await server.organiser.cancel(unb64(society.id), mail=False)
    assert "Hivecorp" in str(await society.election("GET", "/contests"))
    await erase(server, society.emails["Ivy Zabel"])
    contests = str(await society.election("GET", "/contests"))
    assert "Hivecorp" not in contests and "Millworks" in contests
    assert (await society.election())["questions"] == questions, "what the ballot showed is public, and stays"


async def test_the_preview_says_what_stays_and_what_must_wait(server):
    contact = f"secretary{next(server.numbers)}@club.example"
    society = await Society().begin(
        server, {"title": "Chair"}, names=("Cy Zeller", "Di Zahn"), fields={"contact": contact}
    )
    await society.election(
        "POST", "/roll", {"voters": [{"name": name, "email": contact} for name in ("Ed Ax", "Flo By")]}
    )
    for name in society.emails:
        await society.nominate(name)
    await society.confirm()
    await society.open()
    admin = await server.admin()
    account = await server.account(contact)
    people = (await ask(admin, "POST", "/api/users/search", {"email": contact.upper()}))["people"]
    assert sorted(person["names"] for person in people) == [["Ed Ax"], ["Ed Ax", "Flo By"], ["Flo By"]]
    [affected] = (await ask(admin, "GET", f"/api/users/{b64(account.id)}/erase"))["elections"]
    assert (affected["blocks"], affected["public"]) == (True, [contact])
    [own] = (await ask(account, "GET", "/api/auth/erase"))["elections"]
    assert (own["title"], own["blocks"], own["public"]) == (society.title, True, [contact])
    assert await refusal(account.api.ask("POST", "/api/users/search", {"email": contact})) == "RoleMissing"
    await server.counted(unb64(society.id))
    before = await society.election("GET", "/results")
    await erase(server, society.emails["Cy Zeller"])
    assert (await society.election("GET", "/results"))["decision"] == before["decision"]


async def test_a_waiting_request_outlives_the_roll_on_which_it_was_made_and_keeps_the_record(server):
    chair, [member] = await ended_meeting(server, ["Gus Wirt"], "Gus Wirt spoke.")
    admin = await server.admin()
    test = await server.draft([])
    await server.organiser.upload_roll(test, [member])
    await server.organiser.cancel(test)
    [voter] = [voter["id"] async for voter in server.organiser.voters(test)]
    deadline = server.deadline()
    await ask(
        server.organiser_account,
        "PUT",
        f"/api/elections/{b64(chair.meeting)}/retention",
        {"until": deadline.isoformat()},
    )
    await ask(admin, "POST", f"/api/users/{voter}/erase", {})
    await ask(server.organiser_account, "POST", f"/api/elections/{b64(test)}/erasure", {})
    await server.advance_clock(deadline)
    await server.settled()
    assert not query(server.cluster.nodes[0], "select 1 from roll_tags where election = %s", chair.meeting)
    assert member.email not in stored(server)
    assert "[erased] spoke." in await minutes_text(server.organiser, chair.meeting)


async def test_a_parent_with_a_ballot_for_each_class_is_one_person(server):
    election = await server.draft([])
    rows = [RollMember(name=f"Eva Lind ({group})", email="eva@club.example", group=group) for group in ("3a", "1b")]
    await server.organiser.upload_roll(election, rows)
    await server.organiser.amend(election, {"description": "Ask Eva Lind."})
    await server.organiser.cancel(election)
    await erase(server, "eva@club.example")
    assert "Eva Lind" not in stored(server)


async def test_an_admin_is_told_wherever_she_was_elected_or_stood_and_she_only_of_her_own_votes(server):
    account = await server.account()
    eve = RollMember(name=f"Eve Elm{next(server.numbers)}x", email=account.email)
    office = contest("Safety officer", eve.name, if_unopposed="elected")
    chair = await server.organiser.call_meeting("Meeting", scheme="open")
    await server.organiser.upload_roll(chair.meeting, [eve])
    await chair.add_vote({"contests": [office]})
    await chair.begin()
    await chair.end()
    committee = await Committee.of(server)
    await committee.draft(title="Draft", contests=[office])
    await committee.opened(title="Council", contests=[contest("Delegate", eve.name, "Bo")])
    settled = await committee.draft(title="Officers", contests=[office])
    await settled.post("/conclude")
    unread = ("Council", "Officers")
    assert await what_stays(server, account, unread) == {title: [eve.name] for title in ("Meeting", *unread)}
