"""Organisers and members do random things through the real routes, and the invariants hold after every step.

Clubs use the ballot schemes in turn. `actions.py`, `desk_actions.py` and `nomination_actions.py` have what they do, and
`invariants.py` what must hold. A phone and the chair's desk stay open meanwhile: see `page_actions.py`. CI always
draws the same steps; `make search` draws others, for longer. A failure prints the steps that led to it.
They are not shrunk, because races do not repeat.
"""

import asyncio
import itertools
import os
from contextlib import closing

import pytest
from hypothesis import Phase, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule, run_state_machine_as_test

from ballot.client.api import Public, Refused
from ballot.local.cluster import Cluster
from tests.stateful.actions import (
    ACTIONS,
    Step,
    adjourn,
    annul,
    close_vote,
    come_or_go,
    correct_address,
    mark,
    open_vote,
    record_proxy,
    take_proxy_back,
    tick_off,
    vote,
    withdraw_candidate,
)
from tests.stateful.club import CHAIR, Club, Office, Skipped
from tests.stateful.desk_actions import (
    add_further_round,
    amend_vote,
    appoint_teller,
    decide_tie,
    make_ruling,
    move_amendment,
    return_to_the_motion,
    take_from_the_floor,
    take_ruling_back,
    tick_off_as_teller,
)
from tests.stateful.invariants import INVARIANTS, no_answer_gave_anything_away
from tests.stateful.minutes import the_minutes_say_what_happened
from tests.stateful.nomination_actions import (
    call_for_nominations,
    decide_nomination,
    enter_nomination,
    finish_nominations,
    propose,
    stand,
    support,
    withdraw_nomination,
)
from tests.stateful.page_actions import (
    change_connection,
    check_pages,
    take_the_phone,
    tap_on_the_phone,
    vote_on_the_phone,
)
from tests.stateful.pages import Browser, Pages
from tests.stateful.recording import RecordingConnections, RunningAudit
from tests.support.postgres import prepare_databases
from tests.support.shortcuts import shortcuts
from tests.support.town import PUBLIC, Town
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

SEED = int(os.environ.get("SEARCH_SEED", "1"))
CLUBS = int(os.environ.get("SEARCH_CLUBS", "5"))
STEPS = 60
SCHEMES = ("mixnet", "blind")


def steps(actions):
    weighted = [action for action in actions for _ in range(action.weight)]
    return st.sampled_from(weighted).flatmap(
        lambda action: st.builds(Step, st.just(action.function), st.fixed_dictionaries(action.arguments))
    )


RACING = steps([action for action in ACTIONS if action.may_race])


class RecordedTown(Town):
    browser: Browser

    async def _organiser(self):
        urls = [node.url for node in self.cluster.nodes]
        line = RecordingConnections(urls, timeout_s=PATIENCE_S, patience_s=PATIENCE_S)
        self.line = await self._opened.enter_async_context(line)
        return await super()._organiser()


class ClubLife(RuleBasedStateMachine):
    def __init__(self, town: Town, audit: RunningAudit, is_meeting: bool, scheme: str):
        super().__init__()
        self.scheme = scheme
        self.town, self.audit, self.is_meeting, self.club = town, audit, is_meeting, None
        self.story, self.last_member = [], "ann"
        self.checked_at, self.has_failed = 0, False

    @initialize()
    def found(self):
        office = self.town.run(Office.hire(self.town, ["tess"] if self.scheme == "mixnet" else []))
        self.club = Club(self.town, office, Pages(self.town.browser), is_meeting=self.is_meeting, scheme=self.scheme)
        self.town.run(self.club.found())
        self.town.run(until(lambda: len(self.club.inbox.links(self.club.election)) == 5))
        self.town.run(self.check())
        self.town.run(take_the_phone(self.club, "ann"))
        if self.is_meeting:
            self.town.run(self.club.pages.open_desk(self.club.site, self.club.election, office.clerk))

    @rule(step=steps(ACTIONS), other=st.none() | st.none() | RACING)
    def act(self, step, other):
        """Now and then somebody else does something at the same moment."""
        may_race = any(action.function is step.function and action.may_race for action in ACTIONS)
        self.has_failed = True
        self.town.run(self.take([step, other] if other and may_race else [step]))
        self.has_failed = False

    async def take(self, together):
        together = [self.with_member(step) for step in together]
        before, self.club.is_racing = self.club.tab(0), len(together) > 1
        outcomes = await asyncio.gather(*map(self.attempt, together))
        if all(isinstance(outcome, Skipped) for outcome in outcomes):
            return
        self.story.append(" | ".join(f"{step}: {outcome}" for step, outcome in zip(together, outcomes, strict=True)))
        after = await self.check(was_refused="done" not in outcomes)
        assert "done" in outcomes or after == before, "a refusal has changed something"

    def with_member(self, step):
        if "who" not in step.arguments:
            return step
        self.last_member = step.arguments["who"] or self.last_member
        return Step(step.function, step.arguments | {"who": self.last_member})

    async def attempt(self, step):
        try:
            await step.function(self.club, **step.arguments)
        except (Refused, Skipped) as outcome:
            return outcome
        return "done"

    async def check(self, *, was_refused=False):
        """If a refusal left the log as it was, only what the answers gave away is new."""
        view = await self.club.look()
        index = self.club.office.clerk.api.index
        is_unchanged, self.checked_at = was_refused and index == self.checked_at, index
        checks = [] if is_unchanged else [invariant(self.club, view) for invariant in INVARIANTS]
        await asyncio.gather(*checks, until(self.is_audited))
        await no_answer_gave_anything_away(self.club, view)
        assert self.audit.findings.sorted() == []
        return view

    async def is_audited(self):
        """Reads what is new in the export. It ends at a checkpoint, and unasked one comes only once a second."""
        index, [node] = self.club.office.clerk.api.index, self.town.cluster.nodes
        if self.audit.size < index:
            with closing(node.client()) as client:
                await client.checkpoint_over(index)
            rest = await Public(self.town.line).get("/api/ledger/export", {"from": self.audit.size + 1})
            self.audit.read(rest.body)
        return self.audit.size >= index

    def teardown(self):
        if self.club is not None and self.club.election:
            print("", "A new club:", *self.story, sep="\n")
            try:
                if not self.has_failed:
                    self.town.run(check_pages(self.club))
                    self.town.run(the_minutes_say_what_happened(self.club))
            finally:
                self.town.run(self.club.pages.close())
                self.town.run(self.club.disband())


def hold_a_vote(life: ClubLife) -> bytes:
    """The shortest way to a count. Whether drawn steps get so far changes with every new action."""
    opening = Step(open_vote, {"by": 0})
    preparation = [Step(come_or_go, {"who": "ann", "present": True}), opening] if life.is_meeting else []
    course = [*preparation, opening, Step(vote, {"who": "ann", "by_link": False}), Step(close_vote, {"by": 0})]
    try:
        life.found()
        for step in course:
            life.act(step, None)
        assert life.club.tab(0).vote["status"] == "tallied"
        return life.club.vote
    finally:
        life.teardown()


def step(function, **arguments):
    return Step(function, arguments)


OPEN = step(open_vote, by=0)
MISHAPS = {
    "meeting": [
        [step(tap_on_the_phone, label="I am here"), step(mark, by=0, age=0, who="ann", present=False)],
        [step(tap_on_the_phone, label="I am here"), step(record_proxy, by=0, who="petra", holder="ann"), OPEN, OPEN],
        [step(vote_on_the_phone), step(change_connection, quality="slow"), step(come_or_go, who="petra", present=True)],
        [step(change_connection, quality="lossy"), step(come_or_go, who="petra", present=False)],
        [step(change_connection, quality="broken"), step(take_proxy_back, who="petra"), step(vote_on_the_phone)],
        [step(take_the_phone, who="petra"), step(tick_off, by=0, age=0, who="petra", undo=False)],
        [step(tick_off, by=0, age=0, who="petra", undo=True)],
        [step(change_connection, quality="broken"), step(close_vote, by=0), OPEN, OPEN, step(annul, by=0), OPEN],
    ],
    "desk": [
        [step(tap_on_the_phone, label="I am here"), step(mark, by=0, age=0, who="bob", present=True)],
        [step(take_from_the_floor, by=0, question=CHAIR), step(amend_vote, by=1, age=0), OPEN],
        [step(appoint_teller, by=0, appointed=True), step(tick_off_as_teller, age=0, who="bob", how="hand")],
        [step(vote_on_the_phone), step(close_vote, by=0)],
        [step(decide_tie, by=0, choice=-1)],
        [step(take_ruling_back, by=1), step(add_further_round, by=0, field="best", is_nominated=False), OPEN],
        [step(tick_off_as_teller, age=0, who="bob", how="slip"), step(close_vote, by=0)],
        [step(make_ruling, by=0, kind="declined")],
        [step(change_connection, quality="lossy"), step(adjourn, by=0, resume=True)],
    ],
    "election": [
        [
            step(call_for_nominations, by=0),
            step(propose, who="petra", proposer="bob"),
            step(stand, who="petra"),
            step(correct_address, by=0, age=0, who="bob", versioned=True),
            step(support, who="petra", supporter="bob", method="PUT"),
            step(decide_nomination, by=1, age=0, who="petra", accept=True),
            step(enter_nomination, by=0, who="eli", supporter="ann"),
            step(withdraw_nomination, who="eli"),
            *2 * [step(finish_nominations, by=0)],
            OPEN,
        ],
        [step(change_connection, quality="slow"), step(withdraw_candidate, by=0, age=0, name="Ada")],
        [step(tick_off, by=0, age=0, who="ann", undo=False)],
        [step(tick_off, by=0, age=0, who="ann", undo=True)],
        [step(change_connection, quality="lossy"), step(vote_on_the_phone)],
        [step(take_the_phone, who="petra"), step(record_proxy, by=0, who="petra", holder="bob")],
        [step(close_vote, by=0)],
    ],
}
"""What drawn steps seldom reach. The pages are checked after each line."""


@pytest.fixture(scope="module")
def own_town():
    town = RecordedTown(Cluster.temporary(nodes=1, settings=PUBLIC | shortcuts() | {"BALLOT_AUTH_PER_CLIENT": "0"}))
    try:
        prepare_databases(town.cluster.folder, 1)
        town.start()
        with closing(Browser()) as town.browser:
            yield town
    finally:
        town.stop()


@pytest.fixture(scope="module")
def audit(own_town):
    with closing(RunningAudit(own_town.cluster.genesis.hash)) as running:
        yield running


@pytest.mark.parametrize("kind", ["election", "meeting"])
def test_whatever_a_club_does_the_invariants_hold(own_town, audit, kind):
    search = settings(max_examples=CLUBS, stateful_step_count=STEPS, phases=[Phase.generate], database=None)
    held = [hold_a_vote(ClubLife(own_town, audit, kind == "meeting", scheme)).hex() for scheme in SCHEMES]
    schemes = itertools.cycle(SCHEMES)
    life = seed(SEED)(lambda: ClubLife(own_town, audit, kind == "meeting", next(schemes)))
    run_state_machine_as_test(life, settings=search)
    report = own_town.run(own_town.audit())
    assert report.passed, report.findings
    was_mixed = {found.election: bool(found.verified_steps) for found in report.elections if found.recounted}
    assert [was_mixed.get(vote) for vote in held] == [scheme == "mixnet" for scheme in SCHEMES]


def test_the_invariants_hold_in_named_votes_too(own_town, audit):
    clubs = max(3, CLUBS // 2)
    search = settings(max_examples=clubs, stateful_step_count=STEPS, phases=[Phase.generate], database=None)
    hold_a_vote(ClubLife(own_town, audit, False, "open"))
    is_meeting = itertools.cycle((False, True))
    life = seed(SEED)(lambda: ClubLife(own_town, audit, next(is_meeting), "open"))
    run_state_machine_as_test(life, settings=search)
    report = own_town.run(own_town.audit())
    assert report.passed, report.findings


@pytest.mark.parametrize(("kind", "scheme"), [("meeting", "blind"), ("desk", "blind"), ("election", "open")])
def test_an_open_page_equals_a_reloaded_one_after_every_mishap(own_town, audit, kind, scheme):
    life = ClubLife(own_town, audit, kind != "election", scheme)
    try:
        life.found()
        for line in MISHAPS[kind]:
            for mishap in line:
                life.act(mishap, None)
            own_town.run(check_pages(life.club))
        assert len(life.story) == sum(map(len, MISHAPS[kind])) and all(told.endswith(": done") for told in life.story)
        assert life.club.ballots.total() == 1
        assert own_town.run(the_minutes_say_what_happened(life.club))
    finally:
        life.has_failed = True
        life.teardown()


def test_the_minutes_follow_an_amendment_a_repeat_and_a_proxy_by_hand(own_town, audit):
    life, close = ClubLife(own_town, audit, True, "open"), step(close_vote, by=0)
    hand = step(tick_off_as_teller, age=0, who="petra", how="hand")
    course = [
        *(step(mark, by=0, age=0, who="ann", present=True), step(record_proxy, by=0, who="petra", holder="ann")),
        *(step(appoint_teller, by=0, appointed=True), OPEN, step(move_amendment, by=0), OPEN, step(annul, by=0)),
        *(OPEN, hand, close, step(return_to_the_motion), step(amend_vote, by=0, age=0), OPEN, hand, close),
    ]
    try:
        life.found()
        for planned in course:
            life.act(planned, None)
        assert own_town.run(the_minutes_say_what_happened(life.club)) == 2
    finally:
        life.teardown()
