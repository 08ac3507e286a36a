"""A person is erased from a real cluster: on every node, also on one that was away, and nothing else is lost."""

import asyncio
from typing import Any

import psycopg
import pytest

from ballot.client.account import Account
from ballot.client.voter import Voter
from ballot.local.cluster import ClusterNode
from tests.support.api.accounts import begun
from tests.support.api.erasure import mailed
from tests.support.api.stored import private_parts
from tests.support.resending import final_answer
from tests.support.town import Town, refusal
from tests.support.waiting import until

pytestmark = pytest.mark.cluster

NEW = "a second password, long enough"


def rows_of(node: ClusterNode, user: bytes, tag: bytes) -> list[tuple[Any, ...]]:
    """What the projections keep of somebody in private."""
    with psycopg.connect(node.settings.dsn) as connection:
        return connection.execute(
            "select 'accounts' from accounts where user_id = %(user)s or tag = %(tag)s union all"
            " select 'roll_tags' from roll_tags where tag = %(tag)s union all"
            " select 'trustee_tags' from trustee_tags where tag = %(tag)s",
            {"user": user, "tag": tag},
        ).fetchall()


async def test_a_person_leaves_every_node_and_nobody_else_is_lost(town: Town) -> None:
    leader = await town.leader()
    away = next(node for node in town.cluster.nodes if node.number not in (1, leader))
    away.kill_ledger()
    try:
        gone, *others = [await town.voter(password=True) for _ in range(3)]
        await gone.account.change_password(NEW)
        election = await town.opened([gone, *others])
        await town.organiser.mail(election.id, "invitation")
        casts = []
        for voter in (gone, *others):
            await town.ready_to_cast(voter, election)
            casts.append(int((await final_answer(voter.cast, election, 0)).json()["index"]))
        assert await refusal(gone.account.erase()) == "OnActiveRoll"
        await town.counted(election.id)
        await mailed(town, election.id)
        guessing = Account(gone.account.api, gone.account.email, "wrong", town.postbox.code)
        assert await refusal(guessing.erase()) == "WrongCredentials"
        entry = await begun(town, "login", gone.account.email, password=NEW)
        await gone.account.erase()
        assert await refusal(gone.account.api.ask("POST", "/api/auth/otp/verify", entry)) == "CodeExpired"
        town.organiser_account.api.index = max(town.organiser_account.api.index, gone.account.api.index)
    finally:
        away.start_ledger()
    await asyncio.to_thread(town.cluster.wait_ready)
    await town.caught_up()
    await check_nodes(town, gone, others, casts)
    await check_account(town, gone, others)


async def test_the_casts_of_an_election_cancelled_while_open_leave_every_node(town: Town) -> None:
    voters = [await town.voter() for _ in range(2)]
    over, other = await town.opened(voters), await town.opened(voters)
    casts: dict[bytes, list[int]] = {}
    for election in (over, other, over):
        voter = voters[len(casts.get(election.id, []))]
        await town.ready_to_cast(voter, election)
        casts.setdefault(election.id, []).append(int((await final_answer(voter.cast, election, 0)).json()["index"]))
    await town.organiser.cancel(over.id)
    await until(lambda: not any(private_parts(node).keys() & casts[over.id] for node in town.cluster.nodes))
    await town.caught_up()
    for node in town.cluster.nodes:
        assert private_parts(node).keys() >= set(casts[other.id]), "an open election keeps its casts"
    again = await town.organiser.cancel(over.id)
    assert again["status"] == "cancelled"
    assert await town.agrees()
    assert (await town.audit()).findings == []
    await town.organiser.cancel(other.id)


async def check_nodes(town: Town, gone: Voter, others: list[Voter], casts: list[int]) -> None:
    address, user = gone.account.email, gone.account.id
    parts = [private_parts(node) for node in town.cluster.nodes]
    # A node may offer a new key between two of these looks.
    parts = [{index: part for index, part in held.items() if part[0] != "TrusteeKeyOffered"} for held in parts]
    assert parts[0] == parts[1] == parts[2], "every node keeps the same private parts, the one that was away too"
    everything = b"".join(data for _, data in parts[0].values())
    assert address.encode() not in everything
    named = b"".join(data for kind, data in parts[0].values() if kind != "PrivateErased")
    assert user not in named, "nor any part that names them but the erasure itself"
    for other in others:
        assert other.account.email.encode() in everything
    assert not parts[0].keys() & casts, "nor, once they are published, where the ballots were cast"
    for node in town.cluster.nodes:
        assert rows_of(node, user, node.settings.vault().address_tag(address)) == []
    assert await town.agrees()
    assert address.encode() not in await town.export()
    assert (await town.audit()).findings == []


async def check_account(town: Town, gone: Voter, others: list[Voter]) -> None:
    old, email = gone.account.id, gone.account.email
    assert await refusal(gone.account.login()) == "WrongCredentials"
    assert await refusal(gone.account.refresh()) == "InvalidToken"
    assert await refusal(gone.account.me()) == "InvalidToken"
    assert await refusal(gone.account.erase()) == "InvalidToken"
    for other in others:
        await other.account.login()
        assert (await other.account.me())["email"] == other.account.email
    again = await town.account(email)
    assert again.id != old


async def test_the_address_of_an_invited_trustee_goes_once_the_election_is_over(town: Town) -> None:
    person = await town.account(password=True)
    election = await town.draft([])
    await town.invite_blind_trustee(election, person.email, "Ada")
    await town.invite_blind_trustee(election, person.email, "Ada")
    person.api.index = town.organiser_account.api.index
    assert await refusal(person.erase()) == "OnActiveRoll"
    await town.organiser.cancel(election)
    person.api.index = town.organiser_account.api.index
    await person.erase()
    town.organiser_account.api.index = max(town.organiser_account.api.index, person.api.index)
    await town.caught_up()
    for node in town.cluster.nodes:
        assert person.email.encode() not in b"".join(data for _, data in private_parts(node).values())
