"""Generated elections go through restores, and every member who is allowed to vote is counted exactly once.

Each member votes for an option of her own, so the count shows whose ballots it has. GENERATED_RESTORES=60 runs more.
"""

import asyncio
import os
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass, field
from random import Random

import pytest

from ballot.client.proxies import Proxies
from ballot.client.trust import Untrusted
from ballot.demo.trustees import take_part
from ballot.ledger.format.base64url import unb64
from ballot.lists.members import RollMember
from ballot.voting import codes, orders
from ballot.voting.definitions.definition import election_id
from ballot.voting.definitions.question import Question
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.support.both_audits import both
from tests.support.coded import in_days
from tests.support.in_process import InProcessCluster
from tests.support.mix_town import invite_trustees, make_keys
from tests.support.pausing import Device, losing_entries, wait_a_day
from tests.support.restoring import back_up_town, restore_town
from tests.support.town import refusal, running_town
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.cluster

MEMBERS = 10
AT_OPENING = 8
WITHDRAWING = ["Ada", "Bo"]
QUESTION = Question("Whose ballot is this?", "approval", [*(f"Member {n}" for n in range(MEMBERS)), *WITHDRAWING], 1)
SCHEMES = ["blind", "open", "blind", "mixnet"]
STORIES = ["once", "same backup twice", "resumed and lost again"]
SEEDS = range(int(os.environ.get("GENERATED_RESTORES", "12")))


@pytest.fixture
def town():
    yield from running_town(InProcessCluster, nodes=1, BALLOT_DRILLS="1")


@dataclass
class Facts:
    """What the log should hold, by the members' numbers. A restore sets it back."""

    roll: set
    ballots: set = field(default_factory=set)
    begun: set = field(default_factory=set)
    paper: set = field(default_factory=set)
    proxies: dict = field(default_factory=dict)
    withdrawn: set = field(default_factory=set)
    is_resumed: bool = False

    def free(self):
        """Lists those who may still vote themselves."""
        return sorted(self.roll - self.ballots - self.begun - self.paper - self.proxies.keys())


class Club:
    def __init__(self, town, seed):
        self.town = town
        self.organiser = town.organiser
        self.rng = Random(seed)
        self.scheme = SCHEMES[seed % len(SCHEMES)]
        self.has_codes = self.scheme != "blind" and self.rng.random() < 0.5
        self.weights = [1, 2, *(self.rng.choice([1, 2]) for _ in range(MEMBERS - 2))]
        self.facts = Facts(set(range(AT_OPENING)))
        self.code_seed = self.rng.randbytes(32)
        self.ids = {}
        self.wallets = []  # Every device that was used, with its member's number.
        self.counted_wallets = {}  # For each ballot in the log, the device that has it.

    # -- the committee

    async def open(self):
        self.accounts = [await self.town.account() for _ in range(MEMBERS)]
        settings = {"scheme": self.scheme, "closes_at": in_days(9).isoformat(), "late_voters": True, "paper": True}
        if self.has_codes:
            self.organiser.key = codes.organiser_key(self.code_seed)
            settings |= {"way": "both", "organiser_key": self.organiser.key.public.hex()}
        self.election = await self.organiser.draft("Generated", [QUESTION], proxies=2, **settings)
        await self.enrol(range(AT_OPENING))
        self.trustees = await invite_trustees(self.town, self.election, 1) if self.scheme == "mixnet" else []
        if self.trustees:
            await make_keys(self.town, self.trustees)
        eid = (
            election_id(unb64((await self.organiser.prepare_opening(self.election))["definition"]))
            if self.has_codes
            else b""
        )
        await self.organiser.open(self.election, eid)

    def code(self, number):
        fingerprint = codes.fingerprint(self.organiser.key.public, "both")
        return codes.make_code(self.code_seed, self.election, bytes([number + 1]) * 16, 1, fingerprint)

    async def enrol(self, numbers):
        lines = [RollMember(email=self.accounts[number].email, weight=self.weights[number]) for number in numbers]
        for number, line in zip(numbers, lines, strict=True):
            if self.has_codes:
                line.id = bytes([number + 1]) * 16
                line.key = codes.voter_key(self.code(number)).public
        await self.organiser.upload_roll(self.election, lines)
        by_address = {line["email"]: line["id"] async for line in self.organiser.voters(self.election)}
        self.ids |= {number: by_address[self.accounts[number].email] for number in numbers}
        self.facts.roll |= set(numbers)

    async def add_late_voter(self):
        if missing := sorted(set(range(MEMBERS)) - self.facts.roll):
            await self.enrol(missing[:1])

    async def tick(self, number):
        await self.organiser.tick_paper_voters(self.election, [unb64(self.ids[number])])
        self.facts.paper.add(number)

    async def take_paper(self):
        if free := self.facts.free():
            await self.tick(self.rng.choice(free))

    async def record_proxy(self):
        holders = set(self.facts.proxies.values())
        givers = [number for number in self.facts.free() if number not in holders]
        if len(givers) >= 2:
            giver, holder = self.rng.sample(givers, 2)
            await Proxies(self.town.organiser_account.api, self.election, self.organiser.key).record(
                self.ids[giver], self.ids[holder]
            )
            self.facts.proxies[giver] = holder

    async def withdraw(self):
        if standing := sorted(set(WITHDRAWING) - self.facts.withdrawn):
            if refused := await refusal(self.organiser.withdraw_candidate(self.election, 0, standing[0])):
                assert refused == "WouldExposeBallots"
                await self.organiser.hold_withdrawal(self.election, 0, standing[0])
            self.facts.withdrawn.add(standing[0])

    # -- the members

    def new_device(self, number, user=None):
        """Returns an empty wallet for a member's vote. `user` is her holder, if she does not vote herself."""
        user = number if user is None else user
        code = self.code(user) if self.has_codes else ""
        device = Device(self.town, self.accounts[user], self.ids[number], code)
        self.wallets.append((number, device))
        return device

    async def cast(self, number, device):
        if self.scheme == "blind" and self.facts.is_resumed and self.rng.random() < 0.4:
            with losing_entries(self.rng.choice([1, 2])), suppress(Untrusted):
                await device.vote(self.election, number)
        await device.vote(self.election, number)
        self.facts.ballots.add(number)
        self.counted_wallets[number] = device

    async def vote(self):
        if free := self.facts.free():
            number = self.rng.choice(free)
            await self.cast(number, self.new_device(number))

    async def vote_by_proxy(self):
        if unused := sorted(self.facts.proxies.keys() - self.facts.ballots):
            await self.cast(unused[0], self.new_device(unused[0], self.facts.proxies[unused[0]]))

    async def abandon(self):
        if (free := self.facts.free()) and self.scheme == "blind" and not self.facts.is_resumed:
            await self.new_device(free[-1]).seal(self.election, free[-1])
            self.facts.begun.add(free[-1])

    async def live(self, most_steps):
        others = [self.add_late_voter, self.take_paper, self.record_proxy, self.withdraw, self.abandon]
        for _ in range(self.rng.randint(most_steps // 3, most_steps)):
            await self.rng.choice([*[self.vote] * 4, *[self.vote_by_proxy] * 2, *others])()

    # -- the restore

    async def back_up(self):
        return await back_up_town(self.town), deepcopy(self.facts), dict(self.counted_wallets)

    async def restore(self, backup):
        """Restores, redoes what the committee did after the backup, and resumes."""
        dump, facts, counted_wallets = backup
        lost = self.facts
        self.facts = deepcopy(facts)
        self.counted_wallets = dict(counted_wallets)
        assert "is paused" in await restore_town(self.town, dump)
        self.facts.proxies = {giver: holder for giver, holder in facts.proxies.items() if giver in facts.ballots}
        await self.check_receipts()
        if late := sorted(lost.roll - facts.roll):
            await self.enrol(late)
        for number in sorted(lost.paper - facts.paper):
            await self.tick(number)
        for _ in lost.withdrawn - facts.withdrawn:
            await self.withdraw()
        await self.organiser.resume(self.election)
        self.facts.is_resumed = True

    async def check_receipts(self):
        for number, device in self.wallets:
            if number in self.facts.roll:
                assert await device.is_recorded(self.election) == (self.counted_wallets.get(number) is device)

    async def let_some_return(self):
        for number in self.facts.free():
            own = [
                device
                for owner, device in self.wallets
                if owner == number and device.account is self.accounts[number] and device.member == self.ids[number]
            ]
            if self.rng.random() < 0.6:
                await self.cast(number, own[-1] if own and self.rng.random() < 0.7 else self.new_device(number))

    async def cheat(self):
        """Those who have used their vote try again: with a new wallet, and with every lost ballot, also anonymously."""
        lost = [(number, device) for number, device in self.wallets if self.counted_wallets.get(number) is not device]
        for number in sorted(self.facts.ballots | self.facts.begun | self.facts.paper):
            own = [device.copy() for owner, device in lost if owner == number and device.member == self.ids[number]]
            for device in [self.new_device(number).another(), *own]:
                assert await refusal(device.vote(self.election, number))
        for _, device in lost if self.scheme == "blind" else ():
            voter = device.voter()
            secrets = voter.secrets(await voter.fetch_election(self.election))
            if secrets and secrets.body:
                assert await refusal(voter.log.public.cast(secrets.body, 0)) == "SignInToCast"

    # -- the count

    async def count(self):
        await wait_a_day(self.town)
        await self.organiser.close(self.election)
        [withdrawn] = (await self.organiser.election(self.election))["withdrawn"]
        assert {QUESTION.options[option] for option in withdrawn} == self.facts.withdrawn
        await self.organiser.start_count(self.election)
        if self.facts.paper:
            await self.organiser.enter_paper_ballots(self.election, list(map(self.batch, sorted(self.facts.paper))))
        for trustee in self.trustees:
            trustee.log = self.town.log()
            await asyncio.wait_for(take_part(trustee.in_election(self.election)), 2 * PATIENCE_S)
        await self.organiser.wait_for(self.election, ["tallied"], PATIENCE_S)
        return await self.organiser.results(self.election)

    def batch(self, number):
        return PaperBatch([self.ids[number]], self.weights[number], "", [QuestionCount([AnswerCount([number], 1)], 0)])


@pytest.mark.parametrize(
    "seed", [seed if seed == 2 else pytest.param(seed, marks=pytest.mark.extended) for seed in SEEDS]
)
@pytest.mark.small_classes
async def test_nobody_is_counted_twice_and_no_kept_or_returned_ballot_is_missing(town, seed, tmp_path, monkeypatch):
    monkeypatch.setattr(orders, "LASTS_US", 48 * orders.LASTS_US)  # The ledger's clock will be a day ahead.
    club = Club(town, seed)
    story = STORIES[seed % len(STORIES)]
    await club.open()
    await club.live(6)
    backup = await club.back_up()
    await club.live(8)
    await club.restore(backup)
    if story != "once":
        await club.live(3)
        backup = await club.back_up() if story == "resumed and lost again" else backup
        await club.let_some_return()
        await club.restore(backup)
    await club.let_some_return()
    await club.cheat()
    await club.check_receipts()

    results = await club.count()
    votes = results["tally"]["questions"][0]["rounds"][0]["votes"]
    counted = club.facts.ballots | club.facts.paper
    assert [votes[str(number)] for number in range(MEMBERS)] == [
        weight * (number in counted) for number, weight in enumerate(club.weights)
    ]
    poll = results["poll"]
    assert (poll["unfinished"], poll["allowed_double_votes"]) == (len(club.facts.begun), False)
    assert len(poll["lost_periods"]) == (2 if story == "resumed and lost again" else 1)
    [report] = await asyncio.to_thread(both, {"log": await town.export()}, tmp_path)
    assert report["passed"], report["findings"]
