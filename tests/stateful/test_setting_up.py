"""The order in which a vote is set up does not matter, and whatever stops it from opening is known beforehand."""

import os

import pytest
from hypothesis import Phase, given, seed, settings
from hypothesis import strategies as st

from ballot.client.organiser import Organiser
from ballot.demo.trustees import make_key
from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.mixnet.client.trustee import MixTrustee
from tests.stateful.club import CHAIR, MOTION
from tests.support.nominating import NAMES, Society
from tests.support.shell import QuickShell
from tests.support.town import refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

SEED = int(os.environ.get("SEARCH_SEED", "1"))
SEARCH = settings(
    max_examples=int(os.environ.get("SEARCH_CLUBS", "3")), phases=[Phase.generate], database=None, deadline=None
)
ROLL = [{"email": f"member{number}@order.example", "group": "AB"[number % 2]} for number in range(4)]
SETTINGS = ("scheme", "named", "proxies", "paper", "k", "roll_size", "questions", "language")


class Setup:
    """A meeting or an election, and the steps that an organiser takes in some order."""

    def __init__(self, town, trustee):
        self.town, self.trustee, self.organiser = town, trustee, Organiser(town.organiser_account.api)

    async def ask(self, method, path, fields=None):
        return (await self.town.organiser_account.api.ask(method, path, fields)).json()

    async def take(self, steps, *, is_meeting):
        if is_meeting:
            self.id = (await self.organiser.call_meeting("General meeting")).meeting
        else:
            self.id = await self.organiser.draft("Annual vote", [MOTION])
        for step in steps:
            await step(self)

    async def upload_the_roll(self):
        await self.ask("POST", f"/api/elections/{b64(self.id)}/roll", {"voters": ROLL})

    async def invite_a_trustee(self):
        await self.organiser.invite_trustee(self.id, self.trustee.email, "Tess")

    async def choose_the_mix_net(self):
        """As the console does. A `scheme` alone would also say whether the votes are named."""
        named = (await self.organiser.election(self.id))["named"]
        await self.organiser.amend(self.id, {"scheme": "mixnet", "named": named})

    async def vote_by_name(self):
        await self.organiser.amend(self.id, {"named": True})

    async def allow_proxies(self):
        await self.organiser.amend(self.id, {"proxies": 1, "language": "de"})

    async def ask_only_one_group(self):
        await self.organiser.amend(self.id, {"questions": [MOTION, CHAIR | {"groups": ["A"]}]})

    async def add_a_motion(self):
        await self.organiser.chair(self.id).add_vote({"questions": [MOTION]})

    async def add_a_secret_election(self):
        await self.organiser.chair(self.id).add_vote({"questions": [CHAIR], "named": False})

    async def add_a_vote_for_nobody(self):
        question = MOTION | {"text": "Do the juniors agree?", "groups": ["Juniors"]}
        await self.organiser.chair(self.id).add_vote({"questions": [question]})

    async def votes(self):
        return sorted((await self.organiser.chair(self.id).show())["votes"], key=lambda vote: vote["title"])

    async def obstacles(self):
        found = await self.ask("GET", f"/api/meetings/{b64(self.id)}/obstacles")
        return {obstacle["vote"]: obstacle["refusal"] for obstacle in found["obstacles"]}

    async def outcome(self, *, is_meeting):
        votes = await self.votes() if is_meeting else [await self.organiser.election(self.id)]
        obstacles = await self.obstacles() if is_meeting else {}
        return [
            ({name: vote[name] for name in SETTINGS}, len(vote["trustees"]), obstacles.get(vote["id"]))
            for vote in votes
        ]


SHARED = [Setup.upload_the_roll, Setup.invite_a_trustee, Setup.choose_the_mix_net, Setup.allow_proxies]
MEETING = [*SHARED, Setup.vote_by_name, Setup.add_a_motion, Setup.add_a_secret_election, Setup.add_a_vote_for_nobody]
ELECTION = [*SHARED, Setup.ask_only_one_group]


@pytest.fixture(scope="module")
def trustee(town):
    return town.run(town.account())


@pytest.mark.parametrize("steps", [MEETING, ELECTION], ids=["meeting", "election"])
def test_the_order_of_setting_up_does_not_matter(town, trustee, steps):
    async def outcome_of(order):
        setup = Setup(town, trustee)
        await setup.take(order, is_meeting=steps is MEETING)
        outcome = await setup.outcome(is_meeting=steps is MEETING)
        await setup.organiser.cancel(setup.id, mail=False)
        return outcome

    expected = town.run(outcome_of(steps[::-1]))
    schemes = [settings["scheme"] for settings, _, _ in expected]
    assert schemes == (["open", "open", "mixnet"] if steps is MEETING else ["mixnet"])

    @seed(SEED)
    @SEARCH
    @given(st.permutations(steps))
    def any_order_gives_the_same(order):
        assert town.run(outcome_of(order)) == expected

    any_order_gives_the_same()


def test_whatever_stops_a_vote_from_opening_is_shown_before_the_meeting(town, trustee):
    async def hold(steps, has_key):
        setup = Setup(town, trustee)
        await setup.take(steps, is_meeting=True)
        if has_key and {Setup.invite_a_trustee, Setup.choose_the_mix_net} <= set(steps):
            await town.caught_up()
            await make_key(MixTrustee(trustee, town.log(), setup.id, os.urandom(32)))
            await town.all_applied()
        announced, chair = await setup.obstacles(), setup.organiser.chair(setup.id)
        await chair.begin()
        async for member in setup.organiser.voters(setup.id):
            await chair.mark(unb64(member["id"]), present=True)
        refused = {}
        for vote in await setup.votes():
            if why := await refusal(setup.organiser.open(unb64(vote["id"]))):
                refused[vote["id"]] = why
            else:
                await setup.organiser.cancel(unb64(vote["id"]), mail=False)
        await chair.end()
        assert refused == announced
        return sorted(refused.values())

    assert town.run(hold(MEETING, False)) == ["BadDefinition", "TrusteeMissing"]
    assert town.run(hold(MEETING[::-1], True)) == ["BadDefinition"]

    @seed(SEED)
    @SEARCH
    @given(st.permutations(MEETING), st.integers(0, 3), st.booleans())
    def it_holds_when_steps_are_forgotten(order, forgotten, has_key):
        town.run(hold(order[forgotten:], has_key))

    it_holds_when_steps_are_forgotten()


POSITIONS = {"Unopposed": (1, 1), "Contested": (1, 2), "Vacant": (1, 0), "Half vacant": (2, 1)}
"""The seats of each, and its nominees."""
MOTIONS = ("Motion", "Dropped motion")


def test_the_chairs_commands_open_exactly_the_items_that_need_a_vote(town, tmp_path):
    chair = QuickShell(town, tmp_path, "agenda@order.example", "meeting", "--login", str(tmp_path / "login"))
    account = town.run(town.account(chair.email))
    town.run(town.cluster.grant(chair.email, "organiser"))
    organiser = Organiser(account.api)

    async def call(agenda, unopposed):
        society = Society()
        society.organiser = account
        positions = [{"title": title, "seats": seats} for title, (seats, _) in POSITIONS.items()]
        await society.begin(town, *positions, meeting=True, unopposed=unopposed)
        for number, (_, nominees) in enumerate(POSITIONS.values()):
            for name in NAMES[:nominees]:
                await society.nominate(name, number)
        await society.confirm()
        meeting = organiser.chair(unb64(society.id))
        for title in MOTIONS:
            await meeting.add_vote({"title": title, "questions": [MOTION]})
        votes = {vote["title"]: unb64(vote["id"]) for vote in (await meeting.begin())["votes"]}
        await meeting.put_first([votes[title] for title in agenda])
        await organiser.cancel(votes["Dropped motion"], mail=False)
        async for member in organiser.voters(meeting.meeting):
            await meeting.mark(unb64(member["id"]), present=True)
        return society.id, votes

    def needs_a_vote(title, unopposed):
        if title in MOTIONS:
            return title == "Motion"
        seats, nominees = POSITIONS[title]
        return nominees > (seats if unopposed == "elected" else 0)

    async def hold(agenda, unopposed):
        meeting, votes = await call(agenda, unopposed)
        if not (tmp_path / "login").exists():
            await chair.run("show", meeting, *chair.introduction, code=True)
        for title in (title for title in agenda if needs_a_vote(title, unopposed)):
            opened = await chair.json("open", meeting, "--yes")
            assert (unb64(opened["vote"]), opened["status"]) == (votes[title], "open"), title
            await chair.run("drop", meeting, opened["vote"], "--yes")
        assert "nothing is left on the agenda" in (await chair.run("open", meeting, "--yes", status=1))[1]
        listed, _ = await chair.run("end", meeting, "--yes")
        statuses = {vote: status for _, vote, status, *_ in map(str.split, listed.splitlines()[2:])}
        for title in (title for title in agenda if not needs_a_vote(title, unopposed)):
            assert statuses[b64(votes[title])] == ("unopposed" if title in POSITIONS else "dropped")

    @seed(SEED)
    @SEARCH
    @given(st.permutations([*POSITIONS, *MOTIONS]), st.sampled_from(["elected", "yes_no"]))
    def it_holds_for_any_agenda(agenda, unopposed):
        town.run(hold(agenda, unopposed))

    it_holds_for_any_agenda()
