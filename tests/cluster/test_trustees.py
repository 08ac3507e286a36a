"""An election with trustees of its own on three real nodes: two of three open it, and the third withholds its key."""

import asyncio
import json
from contextlib import aclosing
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from ballot.cli import main
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64
from ballot.schemes.blind.client.trustee import Trustee
from ballot.schemes.blind.commands import trustee_key
from ballot.schemes.blind.voting.trustee import enrolment_message
from tests.support.api.streams import stream
from tests.support.town import FRUIT, PASSWORD, Town, refusal
from tests.support.waiting import PATIENCE_S
from tests.world.keys import long_key

pytestmark = pytest.mark.cluster

PASSPHRASE = "a passphrase for tests"  # noqa: S105
NAMES = ["Tess", "Tom", "Tina"]
TINA = "tina@example.org"


class Stage:
    """The election step by step; Tess and Tom use the library, Tina the command line on a machine of her own."""

    def __init__(self, town: Town, folder: Path) -> None:
        self.town, self.folder = town, folder
        self.election = b""

    async def begin(self) -> None:
        town = self.town
        self.voters = [await town.voter() for _ in range(3)]
        self.accounts = [await town.account() for _ in range(2)]
        self.trustees = [Trustee(account, town.log(), long_key(4 + at)) for at, account in enumerate(self.accounts)]
        self.election = await town.organiser.draft("Trusted", [FRUIT], k=2)
        await town.organiser.upload_roll(self.election, [voter.account.email for voter in self.voters])
        for name, email in zip(NAMES, [*(account.email for account in self.accounts), TINA], strict=True):
            await town.invite_blind_trustee(self.election, email, name)

    async def ballot_trustee(self, command: str, *more: str) -> dict[str, Any]:
        """Runs `ballot trustee` as Tina does; what it prints."""
        loop = asyncio.get_running_loop()

        async def code(email: str) -> str:
            waiting = asyncio.run_coroutine_threadsafe(self.town.postbox.code(email), loop)
            return await asyncio.wrap_future(waiting)

        arguments = ["trustee", command, str(self.folder / "tina.key"), "--json", *more]
        if command != "keygen":
            arguments += ["--url", self.town.cluster.nodes[1].url, "--email", TINA, "--election", b64(self.election)]
            arguments += ["--genesis", self.town.cluster.genesis.hash.hex()]
        typed = "\n".join([PASSPHRASE, PASSPHRASE] if command == "keygen" else [PASSPHRASE, PASSWORD, "y"]) + "\n"
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr("ballot.people.prompts.ask_code", code)
            patch.setattr(trustee_key, "BCRYPT_ROUNDS", 1)
            done = await asyncio.to_thread(CliRunner().invoke, main, arguments, input=typed)
        assert done.exit_code == 0, (done.output, done.exception)
        await self.town.all_applied()  # She uses another node than the organiser.
        printed: dict[str, Any] = json.loads(done.stdout)
        return printed

    async def view(self) -> dict[str, Any]:
        return await self.town.organiser.election(self.election)

    async def vote(self) -> None:
        await self.town.organiser.open(self.election)
        await self.town.caught_up()
        for voter, answer in zip(self.voters, ([0], [0, 1], [2]), strict=True):
            opened = await voter.fetch_election(self.election)
            await self.town.vote(voter, opened, answer)
        await self.town.organiser.close(self.election)
        await self.town.organiser.wait_for(self.election, ["published"], PATIENCE_S)


async def test_two_of_three_trustees_open_the_ballots(town: Town, tmp_path: Path) -> None:
    stage = Stage(town, tmp_path)
    await stage.begin()
    await the_invited_are_mailed_see_the_draft_and_enrol_each_one_key(stage)
    await the_count_waits_for_two_good_keys_and_says_so(stage)
    await with_the_second_key_it_is_counted_and_a_third_changes_nothing(stage)


async def the_invited_are_mailed_see_the_draft_and_enrol_each_one_key(stage: Stage) -> None:
    town, election, (tess, tom) = stage.town, stage.election, stage.trustees
    stranger = await town.account()
    own = f"/api/elections/{b64(election)}"
    assert await refusal(stranger.api.ask("GET", own)) == "UnknownElection"
    assert await refusal(town.organiser.open(election)) == "TrusteeMissing"
    invited = await town.organiser.trustees(election)
    assert [one["email"] for one in invited["invited"]] == [*(a.email for a in stage.accounts), TINA]
    assert invited["keys_needed"] == 2
    assert await refusal(tess.account.api.ask("GET", f"{own}/trustees")) == "NotOrganiser"
    for trustee in (tess, tom):
        entry = await trustee.enrol(await trustee.invitation(election))
        assert (await trustee.enrol(await trustee.invitation(election))).index == entry.index
    made = await stage.ballot_trustee("keygen")
    enrolled = await stage.ballot_trustee("enrol", "--register")
    assert enrolled["fingerprint"] == made["fingerprint"]
    shown = (await town.organiser.trustees(election))["invited"]
    assert shown[2]["trustee"]["fingerprint"] == made["fingerprint"], "what the two compare by telephone"
    shown = (await stage.view())["trustees"]
    assert [(one["number"], one["name"], one["status"]) for one in shown] == [
        (number, name, "enrolled") for number, name in enumerate(NAMES, 1)
    ]
    for address in (stage.accounts[0].email, TINA):
        assert town.letters("You are asked to be a trustee: Trusted", to=address)


async def the_count_waits_for_two_good_keys_and_says_so(stage: Stage) -> None:
    await stage.vote()
    before = await stage.view()
    assert (before["keys_needed"], before["keys_missing"]) == (2, 2)
    path = f"/api/elections/{b64(stage.election)}/events"
    async with aclosing(stream(stage.town, path, stage.town.organiser_account)) as events:
        keys = await anext(data async for name, data in events if name == "keys")
    assert keys == {"needed": 2, "released": 0, "missing": 2}
    tess = stage.trustees[0]
    board = await tess.board(stage.election)
    released = await tess.release(board)
    assert released.missing == 1
    assert (await tess.release(board)).index == released.index
    after = await stage.view()
    assert (after["status"], after["keys_missing"]) == ("published", 1)
    assert [one["status"] for one in after["trustees"]] == ["released", "enrolled", "enrolled"]


async def with_the_second_key_it_is_counted_and_a_third_changes_nothing(stage: Stage) -> None:
    town, election, tom = stage.town, stage.election, stage.trustees[1]
    assert (await stage.ballot_trustee("release"))["keys_missing"] == 0
    await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
    results = await town.attested(election)
    assert (await tom.release(await tom.board(election))).missing == 0
    assert [one["status"] for one in (await stage.view())["trustees"]] == ["released"] * 3
    assert (await town.organiser.results(election))["tally"] == results["tally"] and not results["disputed"]
    report = await town.audit()
    (counted,) = [one for one in report.elections if one.title == "Trusted"]
    assert report.findings == [] and counted.recounted
    assert (counted.accounting.valid, counted.outcomes[0].names) == (3, ["Apple"])


async def test_what_is_wrong_with_an_enrolment_is_named(town: Town) -> None:
    tess, key = await town.account(), long_key(7)
    other = await town.organiser.draft("Another", [FRUIT])

    async def enrolling(**changes: str) -> str:
        n = rsa.modulus(key)
        fields = {"n": b64(n), "name": "Tess", "proof": b64(rsa.sign(key, enrolment_message(other, "Tess", n)))}
        return await refusal(tess.api.ask("POST", f"/api/elections/{b64(other)}/trustees", fields | changes))

    assert await enrolling() == "UnknownElection"
    await town.invite_blind_trustee(other, tess.email, "Tess")
    assert await enrolling(proof=b64(bytes(384))) == "BadSignature"
    assert await enrolling(n=b64(b"\xff" * 384)) == "WeakKey"
    assert await enrolling(n=b64(bytes(256))) == "WeakKey"
    for name in (" ", "T\u0435ss"):
        assert await refusal(town.organiser.invite_trustee(other, "x@example.org", name)) == "BadDefinition"
    assert (await town.organiser.withdraw_trustee(other, tess.email))["invited"] == []
    assert await enrolling() == "UnknownElection"
