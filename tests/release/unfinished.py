"""Leaves work half done, and finishes it after a restart. `answers.py` runs this file with an earlier release's code.

Each scenario yields once. This program then prints a line, and waits for one while the server is restarted or upgraded.
"""

import asyncio
import json
import sys
import traceback
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path

# The file beside this one. The package `tests` is that of the earlier release.
from elections import CHAIR, DEADLINE, NAMES, PEOPLE, Club, accounts, audit, running_cluster

from ballot.client.api import Api
from ballot.client.code_file import CodeHolder, new_code_file, new_voter_id
from ballot.client.code_keeper import CodeKeeper
from ballot.client.organiser import Organiser
from ballot.client.trustee import Trustee
from ballot.demo.trustees import make_key, take_part
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.voting.definitions.question import Question
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.promises.stored import MOTION, vote_for_all, vote_with_code
from tests.support.mix_town import count_mixnet, invite_trustees, open_mixnet
from tests.support.town import refusal
from tests.support.waiting import PATIENCE_S, until
from tests.world.keys import key

ANN, JOHN, EVA, MAX = PEOPLE[:4]
ROUTES = [f"/api/elections/{{}}{part}" for part in ("", "/contests", "/results", "/reminders")]
AT_LEAST_HALF = {"conditions": [{"needs": ">=1/2", "of": "roll"}]}
EMPLOYER = {"label": "Employer", "at_most": 1}
LLOYDS = ("Lloyd's", "Lloyd\u2019s")


def office(text, *names, **rules):
    return {"text": text, "method": "plurality", "candidates": [{"name": name} for name in names], "rules": rules}


def position(text, *details, **rules):
    return office(text, **rules) | {"nominations": {"details": details}}


class Committee(Club):
    async def request(self, method, path, body=None):
        return json.loads((await self.organiser_account.api.ask(method, f"/api{path}", body)).body or b"{}")

    async def post(self, election, path, **body):
        return await self.request("POST", f"/elections/{b64(election)}{path}", body)

    async def make(self, election, path, **body):
        return unb64((await self.post(election, path, **body))["id"])

    async def drafted(self, *contests, **fields):
        body = {"title": self.recording.step, "contests": contests, "scheme": "open"} | fields
        election = unb64((await self.request("POST", "/elections?unfinished=1", body))["id"])
        await self.organiser.upload_roll(election, self.members()[:4])
        return election

    async def meeting(self, **fields):
        chair = await self.organiser.call_meeting(self.recording.step, scheme="open", **fields)
        await self.organiser.upload_roll(chair.meeting, self.members()[:4])
        await chair.begin()
        for member in (await self.ids(chair.meeting)).values():
            await chair.mark(member, present=True)
        return chair

    async def hold(self, election, *options):
        """Each voter chooses her option in every question."""
        questions = (await self.organiser.open(election))["questions"]
        await self.finish(election, [[[option]] * len(questions) for option in options])

    async def nominate(self, election, unopposed, *positions, **fields):
        path = f"/nominations/{b64(election)}"
        await self.request("PUT", path, {"unopposed": unopposed, "closes_at": DEADLINE})
        for number, names in enumerate(positions):
            for name in names:
                nominee = {"name": name, "member": name, "position": number}
                await self.request("POST", f"{path}/entries", nominee | fields)

    async def confirm(self, election, unopposed):
        path = f"/nominations/{b64(election)}"
        for entry in (await self.request("GET", path))["nominations"]:
            verdict = {"accept": True, "version": entry["version"]}
            await self.request("POST", f"{path}/entries/{entry['id']}/decision", verdict)
        await self.request("PUT", path, {"unopposed": unopposed, "closes_at": "2020-01-01T00:00:00Z"})
        await self.request("POST", f"{path}/ballot", {})

    async def decline(self, election, question, name, **fields):
        ruling = {"question": question, "kind": "declined", "candidates": [name], "reason": "By letter."}
        await self.post(election, "/rulings", **ruling, **fields)


async def half_an_upload(club):
    election = await club.organiser.draft("Half an upload", [CHAIR])
    await club.organiser.upload_roll(election, club.members()[:3])
    yield
    await club.organiser.upload_roll(election, club.members())
    await club.hold(election, 0)
    await club.hold(await club.make(election, "/copy", voters=True), 1)


async def scheduled(club):
    election = await club.drafted(office("Chair", "Ada", "Bo"), opens_at="2098-01-01T00:00:00Z", closes_at=DEADLINE)
    await club.organiser.open(election)
    await club.organiser.plan_reminders(election, [datetime(2098, 6, 1, tzinfo=UTC)])
    await club.request("PUT", f"/elections/{b64(election)}/result-mail", {"automatic": True})
    yield
    await club.look("scheduled", election)
    await club.organiser.back_to_draft(election)
    await club.organiser.open(election)
    await club.organiser.start(election)
    await club.finish(election, [[[0]]])

    async def is_result_mailed():
        return any(count["kind"] == "result" for count in (await club.organiser.mailed(election))["counts"])

    await until(is_result_mailed)


async def sealed_ballot(club, scheme):
    if scheme == "mixnet":
        election, trustees = await open_mixnet(club, club.members(), [CHAIR], n=1, title=scheme)
    else:
        election = await club.open_for(club.members(), [CHAIR], scheme, scheme=scheme)
    await club.cast_all(election, [[[0]], [[1]]])
    voter = club.people[2]
    await club.ready_to_cast(voter, await voter.fetch_election(election), [1])
    yield
    opened = await voter.fetch_election(election)
    await voter.accept(opened, (await club.cast(voter, opened)).json())
    await (count_mixnet(club, election, trustees) if scheme == "mixnet" else club.organiser.close(election))
    await club.result(election)


async def key_ceremony(club):
    election = await club.drafted(office("Chair", "Ada", "Bo"), scheme="mixnet")
    trustees = await invite_trustees(club, election, 2)
    for trustee in trustees:
        await trustee.enrol()
    await trustees[0].advance_key()
    yield
    await trustees[1].advance_key()
    await asyncio.gather(*map(make_key, trustees))
    await club.organiser.open(election)
    await club.cast_all(election, [[[0]], [[0]], [[1]]])
    await count_mixnet(club, election, trustees)
    await club.result(election)


async def half_shuffled(club):
    election, trustees = await open_mixnet(club, club.members(), [CHAIR], n=2, title="Half shuffled")
    await club.cast_all(election, [[[0]], [[0]], [[1]]])
    await club.organiser.close(election)

    async def may_shuffle():
        return (await trustees[0].status())["stage"] == "shuffle"

    await until(may_shuffle)
    await trustees[0].count((await trustees[0].inspect()).input, wait=False)
    yield
    await asyncio.gather(*map(take_part, trustees))
    await club.result(election)


async def one_key_released(club):
    election = await club.drafted(office("Chair", "Ada", "Bo"), scheme="blind")
    trustees = []
    for name in ("trustee1", "trustee2"):
        account = await club.account()
        await club.organiser.invite_trustee(election, account.email, name)
        trustees.append(Trustee(account, club.log(), key(name)))
        await trustees[-1].enrol(await trustees[-1].invitation(election))
    await club.organiser.open(election)
    await club.cast_all(election, [[[0]]])
    await club.organiser.close(election)
    await club.organiser.wait_for(election, ["published"], PATIENCE_S)
    await trustees[0].release(await trustees[0].board(election))
    yield
    await trustees[1].release(await trustees[1].board(election))
    await club.result(election)


async def unsigned_opening(club):
    """A named vote needs no keys, which the other elections would take meanwhile."""
    organiser = Organiser(club.organiser_account.api)
    election = await organiser.draft("Codes", [CHAIR], closes_at=DEADLINE, scheme="open")
    file = new_code_file(election)
    file.members.extend(CodeHolder(voter=new_voter_id(), name=name) for name in PEOPLE[:2])
    keeper = CodeKeeper(organiser, file)
    await keeper.adopt(election, "code")
    await keeper.enrol(await keeper.compare(election), file.members)
    prepared = await keeper.prepare_opening(await keeper.compare(election))
    yield
    await organiser.open(election, prepared.eid)
    await vote_with_code(club, (await keeper.compare(election)).followed.codes[file.members[0].voter], election, [1])
    await organiser.close(election)
    await club.result(election)


async def paper_and_proxies(club):
    election = await club.open_for(club.members(), [CHAIR], "Paper", proxies=1, paper=True)
    holder = club.people[0].account
    await club.organiser.proxies(election).record(club.people[1].account.email, holder.email)
    await club.organiser.tick_paper_voters(election, [(await club.ids(election))[EVA]])
    yield
    await vote_for_all(club, holder, election, [0])
    await club.close_with_paper(election, [MAX])


async def unconfirmed_paper(club):
    election = await club.drafted(office("Chair", "Ada", "Bo"), scheme="blind", paper=True)
    colleague = club.people[5].account
    await club.organiser.committee(election).appoint(colleague.email, "organiser")
    await club.organiser.open(election)
    voters = list((await club.ids(election)).values())
    await club.organiser.tick_paper_voters(election, voters)
    await club.organiser.close(election)
    await club.organiser.wait_for(election, ["published"], PATIENCE_S)
    count = QuestionCount([AnswerCount([1], 3), AnswerCount([0], 1)], 0)
    paper = await club.organiser.enter_paper_ballots(election, [PaperBatch(list(map(b64, voters)), 1, "", [count])])
    yield
    await Organiser(colleague.api).confirm_paper_ballots(election, unb64(paper["entered"]["digest"]))
    await club.result(election)


async def open_nominations(club):
    election = await club.drafted(position("Chair"), position("Treasurer"), position("Auditor"), one_office=True)
    await club.nominate(election, "elected", [ANN, JOHN], [EVA])
    yield
    await club.confirm(election, "elected")
    await club.hold(election, 1)
    await club.look("copied", await club.make(election, "/copy"))


async def declared_elected(club):
    """Today these nominees would get a ballot."""
    board = position("Board", seats=2, terms=["2 years", "1 year"])
    election = await club.drafted(board, position("Auditor") | {"write_ins": 1}, office("Chair", "Ada", "Bo"))
    await club.nominate(election, "elected", [ANN, JOHN], [EVA])
    await club.confirm(election, "elected")
    yield
    await club.organiser.open(election)
    await club.finish(await club.make(election, "/reissue", mail=False), [[[0]]])


async def declared_twice(club):
    """Today the second name is hers too. She stays elected, so it must leave the ballot."""
    election = await club.drafted(position("Auditor"), office("Chair", "Bo", ANN.upper()), one_office=True)
    await club.nominate(election, "elected", [ANN])
    await club.confirm(election, "elected")
    yield
    await club.look("declared", election)
    await refusal(club.organiser.open(election))


async def declared_without_vote(club):
    """Today a cap, different terms, write-ins and a second office would put all these on a ballot."""
    terms = office("Council", "Ada", "Bo", seats=2, terms=["2 years", "1 year"]) | {"nominations": {}}
    write_ins = office("Auditor", "Cy") | {"nominations": {}, "write_ins": 1}
    contests = [position("Board", EMPLOYER, seats=2), position("Clerk"), position("Treasurer"), terms, write_ins]
    election = await club.drafted(*contests, one_office=True)
    await club.nominate(election, "elected", [ANN], details={"Employer": LLOYDS[0]})
    await club.nominate(election, "elected", [JOHN], details={"Employer": LLOYDS[1]})
    await club.nominate(election, "elected", [], [EVA])
    await club.nominate(election, "elected", [], [], [EVA.upper()], member="")
    await club.confirm(election, "elected")
    yield
    await club.look("declared", election)
    await club.confirm(election, "elected")
    await club.decline(election, 0, JOHN)
    await club.look("final", election)


async def declared_in_meeting(club):
    """Two members have nearly the same name."""
    chair = await club.meeting(one_office=True)
    votes = [await chair.add_vote({"contests": [position(title)]}) for title in ("Clerk", "Auditor")]
    await club.nominate(chair.meeting, "elected", [ANN], name="Jan de Vries")
    await club.nominate(chair.meeting, "elected", [], [JOHN], name="Jan De Vries")
    await club.confirm(chair.meeting, "elected")
    yield
    await chair.end()
    for number, vote in enumerate(votes):
        await club.look(f"office {number}", vote)


async def typed_in_meeting(club):
    """There is no call. Today the first office would go on a ballot, and the second would need none."""
    chair = await club.meeting(one_office=True)
    clerk = await chair.add_vote({"contests": [office("Clerk", ANN) | {"unopposed": True}]})
    await club.hold(await chair.add_vote({"contests": [office("Chair", ANN.upper(), "Bo")]}), 1)
    annulled = await chair.add_vote({"contests": [office("Treasurer", "Cy", "Di")]})
    await club.hold(annulled, 1)
    auditor = await chair.add_vote({"contests": [office("Auditor", "Cy") | {"unopposed": True}]})
    await club.request("DELETE", f"/elections/{b64(await chair.annul(annulled, 'Too early.'))}")
    yield
    await club.look("declared", clerk)
    await club.look("on the ballot", auditor)
    await chair.end()
    await club.look("ended", clerk)


async def typed_without_vote(club):
    """There is no call. Today both names would be hers."""
    offices = office("Clerk", ANN), office("Auditor", ANN.upper())
    election = await club.drafted(*(own | {"unopposed": True} for own in offices), one_office=True)
    yield
    await club.look("declared", election)
    await club.decline(election, 1, ANN.upper())
    await club.look("final", election)


async def runoff_without_cap(club):
    """Today the first two answers would share a cap."""
    election = await club.drafted(position("Board", EMPLOYER, seats=2, ties="open"))
    for name, employer in zip((ANN, JOHN, EVA), (*LLOYDS, "Brix"), strict=True):
        await club.nominate(election, "elected", [name], details={"Employer": employer})
    await club.confirm(election, "elected")
    await club.hold(election, 0, 0, 1, 2)
    yield
    await club.hold(await club.make(election, "/second-round"), 1)
    await club.look("first round", election)


async def runoff_in_two_spellings(club):
    offices = office("Chair", ANN, "Bo", ties="open"), office("Treasurer", ANN.upper(), "Cy", ties="open")
    election = await club.drafted(*offices, one_office=True)
    await club.hold(election, 0, 1)
    yield
    await club.organiser.open(await club.make(election, "/second-round"))


async def office_that_cannot_wait(club):
    chair = position("Chair", needs=">=2/3", further_rounds=[{"needs": ">1/2"}])
    election = await club.drafted(chair, position("Auditor"), one_office=True)
    await club.nominate(election, "yes_no", [ANN], [ANN, JOHN])
    await club.confirm(election, "yes_no")
    yield
    await refusal(club.organiser.open(election))


async def corrected_nominations(club):
    election = await club.drafted(position("Chair"), position("Treasurer"))
    await club.nominate(election, "yes_no", [ANN, JOHN, MAX], [EVA])
    await club.confirm(election, "yes_no")
    await club.organiser.open(election)
    await club.organiser.withdraw_candidate(election, 0, ANN)
    yield
    await club.finish(await club.make(election, "/reissue", mail=False), [[[0], [0]]])


async def drafted_correction(club):
    election = await club.drafted(position("Chair"), position("Treasurer"))
    await club.nominate(election, "yes_no", [ANN, JOHN], [EVA])
    await club.confirm(election, "yes_no")
    await club.organiser.open(election)
    correction = await club.make(election, "/reissue", mail=False, send=False)
    yield
    await club.hold(correction, 0)
    await club.look("copied", await club.make(correction, "/copy"))


async def vacancy(club):
    election = await club.drafted(position("Chair", EMPLOYER, seats=2))
    await club.nominate(election, "elected", [ANN, JOHN], details={"Employer": "Acme"})
    await club.nominate(election, "elected", [EVA], details={"Employer": "Brix"})
    await club.confirm(election, "elected")
    await club.hold(election, 0, 0, 2)
    await club.decline(election, 0, ANN, new_vote=True)
    yield
    await club.hold(await club.make(election, "/second-round", nominated=[{"name": "Di"}]), 1)
    await club.look("first round", election)


async def between_rounds(club):
    chair = await club.meeting(one_office=True)
    first = await chair.add_vote({"contests": [office("Chair", "Ada", "Bo", ties="open")]})
    later = await chair.add_vote({"contests": [office("Treasurer", "Ada", "Cy")]})
    unopposed = await chair.add_vote({"contests": [position("Auditors", seats=2, terms=["2 years"] * 2)]})
    await club.nominate(chair.meeting, "elected", [ANN, JOHN])
    await club.confirm(chair.meeting, "elected")
    await club.hold(first, 0, 1)
    second = await club.make(first, "/second-round")
    yield
    await club.hold(second, 0, 1)
    await club.hold(await club.make(first, "/second-round"), 1)
    await club.hold(later, 0)
    await club.decline(unopposed, 0, JOHN)
    await chair.end()
    await club.look("ended", unopposed)


async def annulled_office(club):
    chair = await club.meeting(one_office=True)
    first = await chair.add_vote({"contests": [position("Chair")]})
    later = await chair.add_vote({"contests": [position("Treasurer")]})
    await club.nominate(chair.meeting, "elected", [ANN, JOHN], [JOHN])
    await club.confirm(chair.meeting, "elected")
    await club.hold(first, 1)
    repeat = await chair.annul(first, "Too early.")
    yield
    await club.look("waiting", later)
    await club.hold(repeat, 1)
    await club.look("repeated", later)


async def erasure(club):
    member = await club.account(password=True)
    chair = await club.meeting()
    await club.organiser.upload_roll(chair.meeting, [RollMember(name="Zoe Quist", email=member.email)])
    await chair.write_notes(await chair.add_item("Report"), "Zoe Quist read it.")
    await club.hold(await chair.add_vote(MOTION), 0)
    await refusal(member.erase())
    yield
    await chair.end()
    await member.erase()
    assert "Quist" not in json.dumps(await chair.minutes())


async def at_least_half(club):
    """A vote that is open keeps its rules, under which a tie fails."""
    motion = Question("Roof", "motion", ["Yes", "No"], 1, AT_LEAST_HALF)
    election = await club.open_for(club.members()[:4], [motion], "Roof")
    yield
    await club.finish(election, [[[0]], [[0]], [[1]], [[1]]])


async def lone_nominee(club):
    election = await club.drafted(position("Chair", needs=">=2/3"))
    await club.nominate(election, "yes_no", [ANN])
    await club.confirm(election, "yes_no")
    yield
    await club.hold(election, 0, 0, 0, 1)


async def emptied_runoff(club):
    chair = await club.meeting()
    first = await chair.add_vote({"contests": [office("Chair", "Ada", "Bo", ties="open")]})
    await club.hold(first, 0, 1)
    second = await club.make(first, "/second-round")
    await club.organiser.open(second)
    await club.organiser.withdraw_candidate(second, 0, "Bo")
    await chair.annul(second, "There is nothing left to decide.")
    yield
    await club.look("annulled", first)


async def base_of_a_majority(club):
    first = await club.drafted(office("Chair", *NAMES, needs=">1/2", of="roll"))
    await club.hold(first, 0, 0, 1)
    yield
    await club.post(first, "/second-round", needs=">1/3")


async def typed_over(club):
    questions = [CHAIR, Question("Treasurer", "plurality", ["Ada", "Cy"], 1)]
    election = await club.open_for(club.members(), questions, "Typed over", one_office=True, scheme="open")
    yield
    chair, treasurer = (await club.organiser.election(election))["questions"]
    await refusal(
        club.post(election, "/reissue", questions=[chair, treasurer | {"options": ["Ada Noe", "Cy"]}], mail=False)
    )


async def two_spellings(club):
    chair = await club.meeting(one_office=True)
    first = await chair.add_vote({"contests": [office("Chair", ANN, "Bo")]})
    later = await chair.add_vote({"contests": [office("Treasurer", ANN.upper(), "Cy")]})
    await club.hold(first, 1)
    yield
    await refusal(club.organiser.open(later))


async def repeated_motion(club):
    chair = await club.meeting()
    motion = await chair.add_vote(MOTION)
    amendment = await chair.add_vote({"contests": [office("Roof", "Slate", "Tiles")], "amends": b64(motion)})
    await club.hold(amendment, 0)
    await club.hold(motion, 0)
    yield
    await chair.annul(motion, "The old text.")
    await club.read(club.organiser_account, "repeated", [f"/api/meetings/{b64(chair.meeting)}"])


async def third_round(club):
    first = await club.drafted(office("Chair", "Ada", "Bo", ties="open"))
    await club.hold(first, 0, 1)
    second = await club.make(first, "/second-round")
    await club.organiser.remove_voter(second, (await club.ids(second))[MAX])
    await club.hold(second, 0, 1)
    yield
    await club.hold(await club.make(first, "/second-round"), 1)


async def copied_vacancy(club):
    election = await club.drafted(office("Chair", "Ada", "Bo"), office("Auditor") | {"unopposed": True})
    await club.hold(election, 0)
    yield
    await club.look("copied", await club.make(election, "/copy"))


async def emptied_ballot(club):
    election = await club.drafted(position("Chair"))
    await club.nominate(election, "elected", [ANN, JOHN])
    await club.confirm(election, "elected")
    await club.organiser.open(election)
    await club.organiser.withdraw_candidate(election, 0, ANN)
    yield
    await refusal(club.post(election, "/reissue", mail=False))


async def limited_key(club):
    first = await club.drafted(office("Chair", "Ada", "Bo", ties="open"))
    await club.hold(first, 0, 1)
    second = await club.make(first, "/second-round")
    expiry = (datetime.now(UTC) + timedelta(days=1)).isoformat()
    created = await club.request("POST", "/api-keys", {"name": "Job", "scope": "limited", "expires_at": expiry})
    yield
    script = Api(club.line)
    script.bearer = created["key"]
    await refusal(Organiser(script).amend(second, {"description": "By a script.", "closes_at": DEADLINE}))
    await refusal(Organiser(script).amend(second, {"late_voters": True}))


async def runoff_without_term(club):
    """One runoff loses its term before the upgrade, and the other after it."""
    plain = [{"text": "Chair", "method": "plurality", "options": ["Ada", "Bo"], "max_choices": 1}]
    runoffs = []
    for _ in range(2):
        first = await club.drafted(office("Chair", "Ada", "Bo", ties="open", terms=["3 years"]))
        await club.hold(first, 0, 1)
        runoffs.append(await club.make(first, "/second-round"))
    await club.organiser.amend(runoffs[0], {"questions": plain})
    yield
    await club.organiser.amend(runoffs[1], {"questions": plain})
    for runoff in runoffs:
        await refusal(club.organiser.open(runoff))


async def other_nominee(club):
    first = await club.drafted(position("Chair", quorum=3))
    await club.nominate(first, "yes_no", [ANN])
    await club.confirm(first, "yes_no")
    await club.hold(first, 0)
    second = await club.make(first, "/second-round")
    [question] = (await club.organiser.election(second))["questions"]
    await club.organiser.amend(second, {"questions": [question | {"text": question["text"].replace(ANN, EVA)}]})
    yield
    await refusal(club.organiser.open(second))


async def replaced_candidate(club):
    youth = {"name": "Youth", "candidates": ["k3"], "at_least": 1}
    candidates = [{"name": name, "id": f"k{number}"} for number, name in enumerate(NAMES, 1)]
    board = office("Board", seats=2, limits=[youth]) | {"candidates": candidates}
    election = await club.drafted(board)
    yield
    await refusal(
        club.organiser.amend(election, {"contests": [board | {"candidates": [*candidates[:2], {"name": "Di"}]}]})
    )


SCENARIOS = {f"sealed {scheme} ballot": partial(sealed_ballot, scheme=scheme) for scheme in ("blind", "open", "mixnet")}
SCENARIOS |= {
    scenario.__name__.replace("_", " "): scenario
    for scenario in (
        *(half_an_upload, scheduled, key_ceremony, half_shuffled, one_key_released, unsigned_opening),
        *(paper_and_proxies, unconfirmed_paper, open_nominations, declared_elected, declared_twice),
        *(declared_without_vote, declared_in_meeting, runoff_without_cap, runoff_in_two_spellings),
        *(typed_in_meeting, typed_without_vote),
        *(corrected_nominations, drafted_correction, vacancy, between_rounds, annulled_office, erasure),
        *(at_least_half, lone_nominee, emptied_runoff, base_of_a_majority, typed_over, two_spellings),
        *(repeated_motion, third_round, copied_vacancy, emptied_ballot, limited_key, office_that_cannot_wait),
        *(runoff_without_term, other_nominee, replaced_candidate),
    )
}
ONLY_0_5 = {
    *("typed in meeting", "typed without vote", "office that cannot wait"),
    *("declared elected", "declared without vote", "runoff without cap"),
}
"""Later releases never reach the state in which these are left: they refuse it, or put the nominees on a ballot."""


def main(release, folder, file):
    club = Committee(running_cluster(folder), ROUTES)
    failures = {}

    def attempt(name, work):
        club.recording.step = name
        try:
            club.run(asyncio.wait_for(work, PATIENCE_S))
        except Exception:
            failures[name] = traceback.format_exc()

    club.start()
    club.run(accounts(club))
    names = [name for name in SCENARIOS if release == "0.5.0" or name not in ONLY_0_5]
    scenarios = {name: SCENARIOS[name](club) for name in names}
    for name, scenario in scenarios.items():
        attempt(name, anext(scenario))
    input("half done\n")
    club.recording.listen()
    for name, scenario in scenarios.items():
        attempt(name, anext(scenario, None))
    attempt("audit", audit(club))
    club.stop()
    # Which of two trustees acts first is left to chance.
    answers = {request: answer for request, answer in club.recording.answers.items() if "/mixnet/" not in request}
    file.write_text(json.dumps({"answers": answers, "failures": failures}, indent=1))


if __name__ == "__main__":
    main(sys.argv[1], *map(Path, sys.argv[2:]))
