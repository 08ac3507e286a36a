"""`ballot node recover` as it is typed, and how it finds out that the others may still be running."""

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from ballot.cli import main
from ballot.ledger.format.entry import Entry
from ballot.ledger.format.members import Membership
from ballot.ledger.members.survivor import RecoveryRefused
from ballot.ledger.store.statefile import Amnesia
from ballot.local.ports import free_port
from ballot.node.config import Settings
from ballot.node.recover import Forecast, _maybe_running, recoveries_to_accept
from tests.support.node_settings import settings
from tests.support.recovered_logs import LAST, recovered
from tests.world.log import ORIGIN, genesis, members, node_record


@pytest.fixture
def typed(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Callable[..., Result]:
    """Runs the command of node 2; `outcome` is what there would be to do, or what refuses it."""

    def run(*arguments: str, typed: str = "", outcome: Exception | None = None) -> Result:
        async def recover(
            _: Settings, *, force: bool, confirm: Callable[[Forecast], bool], restored: bool, pause: bool
        ) -> Entry | None:
            if outcome is not None:
                raise outcome
            return genesis() if confirm(Forecast([f"the plan, force {force}"], [f"pause {pause}"])) else None

        monkeypatch.setattr("ballot.node.cli.settings_or_exit", lambda: replace(settings(), state=tmp_path))
        monkeypatch.setattr("ballot.node.cli.recover", recover)
        return CliRunner().invoke(main, ["node", "recover", *arguments], input=typed)

    return run


def test_it_shows_what_it_will_do_and_goes_on_when_the_nodes_number_is_typed(typed: Callable[..., Result]) -> None:
    result = typed(typed="2\n")
    assert result.exit_code == 0
    plan, elections, question, *_ = result.output.splitlines()
    assert plan == "the plan, force False" and elections == "pause True" and question.startswith("Type 2 to recover")
    assert result.output.splitlines()[-2] == "recovered, entry 1: start node 2"
    assert result.output.splitlines()[-1].startswith("publish the hash of that entry")


def test_the_value_to_set_keeps_the_recoveries_that_were_accepted_before() -> None:
    earlier = "00" * 32
    recovery = recovered().entries[LAST]
    assert recoveries_to_accept(settings(ACCEPT_RECOVERY=earlier), recovery) == f"{earlier},{recovery.hash.hex()}"


@pytest.mark.parametrize("answer", ["", "1\n", "y\n", "yes\n", "\n"])
def test_anything_else_changes_nothing(typed: Callable[..., Result], answer: str) -> None:
    result = typed(typed=answer)
    assert result.exit_code == 1
    assert "recovered, entry" not in result.output


@pytest.mark.parametrize(("option", "pause"), [("--pause", True), ("--cancel", False)])
def test_cancel_is_the_opposite_of_pause(typed: Callable[..., Result], option: str, pause: bool) -> None:
    assert f"pause {pause}" in typed("--yes", option).output


def test_with_yes_it_does_not_ask(typed: Callable[..., Result]) -> None:
    result = typed("--yes", "--force")
    assert result.exit_code == 0
    assert "force True" in result.output and "Type" not in result.output


@pytest.mark.parametrize("error", [RecoveryRefused("the reason"), Amnesia("the reason")])
def test_a_refusal_is_one_line(typed: Callable[..., Result], error: Exception) -> None:
    result = typed("--yes", outcome=error)
    assert (result.exit_code, result.output) == (1, "Error: the reason\n")


def running(members: Membership, peers: dict[int, tuple[str, int]], listening: Sequence[int] = ()) -> list[int]:
    """Which other voters node 2 cannot tell to be down, while something listens on these ports."""

    async def ask() -> list[int]:
        servers = [await asyncio.start_server(lambda *_: None, "127.0.0.1", port) for port in listening]
        found = await _maybe_running(replace(settings(), peers=peers), members)
        for server in servers:
            server.close()
        return found

    return asyncio.run(ask())


def test_a_voter_may_be_running_if_something_listens_at_its_address_or_that_is_not_known() -> None:
    up, down = free_port(), free_port()
    assert running(members(3), {1: ("127.0.0.1", up), 3: ("127.0.0.1", down)}, [up]) == [1]
    assert running(members(3), {1: ("127.0.0.1", down)}) == [3]
    record = replace(node_record(3), address=f"127.0.0.1:{up}")
    in_the_log = Membership(ORIGIN, (node_record(2), record))
    assert running(in_the_log, {}, [up]) == [3]
    assert running(in_the_log, {3: ("127.0.0.1", down)}, [up]) == []
    assert running(Membership(ORIGIN, (node_record(2), node_record(3, voter=False))), {}) == [], "a learner"
