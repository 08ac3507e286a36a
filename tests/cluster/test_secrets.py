"""A whole life, and then a search for every secret that was used: in logs at their most talkative, and elsewhere."""

import asyncio
import json
import re
from contextlib import suppress
from pathlib import Path
from typing import Any

import aiohttp
import msgspec
import pytest

from ballot.client.vote import TrustedElection
from ballot.client.voter import Voter
from ballot.ledger.format import rsa
from ballot.schemes.blind.client.ballot import claim_fields, sign_claim
from ballot.schemes.blind.voting.ballot import parse_ballot
from tests.chaos.machines import with_descendants
from tests.support.seen_secrets import Seen
from tests.support.town import PASSWORD, Town

pytestmark = pytest.mark.cluster

HOME = "127.0.0.93"
# What a proxy in front would add.
FORWARDED = {
    "X-Forwarded-For": "203.0.113.71, 203.0.113.72",
    "Forwarded": "for=203.0.113.73;by=203.0.113.74",
    "X-Real-IP": "203.0.113.75",
    "True-Client-IP": "203.0.113.76",
}
NEW = "yet another password, as long"
WRONG = "a guess that is nobody's password"


def logs(town: Town) -> dict[Path, bytes]:
    """What nodes, PostgreSQL and Redis wrote."""
    return {path: path.read_bytes() for path in town.cluster.folder.rglob("*.log")}


@pytest.fixture(scope="module")
def seen(town: Town) -> Seen:
    seen = Seen()
    town.run(live(town, seen))
    return seen


async def live(town: Town, seen: Seen) -> None:
    for path in (town.cluster.folder / "keys").rglob("*"):
        if path.is_file() and path.name not in ("genesis", "ca_certificate", "tls_certificate", "record"):
            seen.add(path.name, secret_part(path.read_bytes()))
    voter = await town.voter(password=True)
    account = voter.account
    for what, text in {"address": account.email, "password": PASSWORD, "new password": NEW, "guess": WRONG}.items():
        seen.add(what, text)
    note_tokens(seen, account, "first")
    await raw(town, "/api/auth/login", {"email": account.email, "password": WRONG})
    await raw(town, "/api/auth/login", {"email": account.email, "password": PASSWORD, "device": "not a device"})
    seen.add("code", f"code: {await town.postbox.code(account.email)}")
    await account.refresh()
    note_tokens(seen, account, "refreshed")
    await account.change_password(NEW)
    note_tokens(seen, account, "changed")
    idle = await town.voter()
    election = await town.opened([voter, idle])
    await idle.ask_credential(election)
    await town.organiser.mail(election.id, "invitation")
    body = await town.ready_to_cast(voter, election)
    seen.add("ballot", body)
    ballot = parse_ballot(body)
    seen.kept |= {"its name": ballot.name, "its key": ballot.bpk, "its key's id": ballot.bid}
    secrets = voter.secrets(election)
    assert secrets is not None
    for what in ("ballot_key", "credential"):
        seen.add(what, secret_part(getattr(secrets, what)))
    for cast in (body, body, body[:-1], body[:-1] + bytes([body[-1] ^ 1]), b"{}"):
        await raw(town, "/api/votes", cast)
    await raw(town, "/api/votes", body, **{"Ledger-Index": "1"})
    for request in BROKEN:
        await cut_off(town, request)
    node = town.cluster.nodes[0]
    node.kill_ledger()
    await raw(town, "/api/votes", body)
    node.start_ledger()
    await asyncio.to_thread(town.cluster.wait_ready)
    await town.counted(election.id)
    await claim_twice(town, idle, election, seen)


def test_no_log_of_any_node_has_a_secret_in_it(town: Town, seen: Seen) -> None:
    found = {path.name: seen.found_in(text) for path, text in logs(town).items()}
    assert {name: what for name, what in found.items() if what} == {}
    for address in (HOME, "203.0.113."):
        assert address.encode() not in b"".join(logs(town).values()), "the network address of whoever cast"
    everything = b"".join(logs(town).values())
    assert b'"level":"debug"' in everything and b"ElectionClosed" in everything, "the logs are worth a search"


def test_no_code_that_was_mailed_is_in_any_log(town: Town, seen: Seen) -> None:
    """A code is six digits, which may occur by chance in a number: it is looked for as a word of its own."""
    mails = b"".join(path.read_bytes() for path in town.cluster.mailbox.rglob("*") if path.is_file())
    codes = set(re.findall(rb"code: ([0-9]{6})\b", mails))
    assert len(codes) >= 3
    for where, text in logs(town).items():
        quoted = set(re.findall(rb'"([0-9]{6})"|code[^0-9]{0,3}([0-9]{6})\b', text))
        assert not {part for pair in quoted for part in pair} & codes, where


def test_no_secret_is_in_a_process_argument_nor_in_an_environment(town: Town, seen: Seen) -> None:
    parents = [pid for node in town.cluster.nodes for pid in (node.ledger_pid, node.http_pid)]
    pids = {pid for parent in parents for pid in with_descendants(parent)}
    assert len(pids) > len(parents)
    for pid in pids:
        text = Path(f"/proc/{pid}/cmdline").read_bytes() + Path(f"/proc/{pid}/environ").read_bytes()
        assert seen.found_in(text) == set()


def test_what_lies_on_the_disk_is_for_its_owner_alone(town: Town) -> None:
    """Keys, sockets, state and mail; PostgreSQL and Redis see to their own folders."""
    folder = Path(town.cluster.folder)
    own = [
        *(folder / "keys").rglob("*"),
        *folder.rglob("node.sock"),
        *folder.rglob("state"),
        *town.cluster.mailbox.rglob("*"),
    ]
    assert len(own) > 20
    assert [path for path in own if path.name not in ("genesis", "record") and is_open(path)] == []


def is_open(path: Path) -> bool:
    """Others may read it, and come to where it lies."""
    return bool(path.stat().st_mode & 0o077 and path.parent.stat().st_mode & 0o011)


# -- what happens in that life


async def claim_twice(town: Town, idle: Voter, election: TrustedElection, seen: Seen) -> None:
    secrets = idle.secrets(election)
    assert secrets is not None
    ballot_key = idle.ballot_key(secrets)
    secrets = msgspec.structs.replace(secrets, claim=sign_claim(ballot_key, secrets))
    fields = claim_fields(secrets, rsa.modulus(ballot_key))
    seen.add("claimed credential", secrets.credential)
    seen.add("claim", secrets.claim)
    for claim in (
        fields,
        fields,
        fields | {"signature": fields["credential"]},
        fields | {"prefix": fields["election"]},
    ):
        await raw(town, "/api/votes/unused", claim)
    assert (await town.organiser.results(election.id))["accounting"]["unused"] == 1


def secret_part(data: bytes) -> bytes:
    """Of a PEM file its middle: the beginning is the same in all."""
    if not data.startswith(b"-----BEGIN"):
        return data
    text = b"".join(data.splitlines()[1:-1])
    return text[len(text) // 2 :][:64]


def note_tokens(seen: Seen, account: Any, when: str) -> None:
    seen.add(f"access token, {when}", account.api.bearer.rpartition(".")[2])
    seen.add(f"refresh token, {when}", account.refresh_token)
    seen.add(f"device token, {when}", account._device)


# Casts that never arrive whole, or are no HTTP.
BROKEN = (
    b"POST /api/votes HTTP/1.1\r\nHost: x\r\nContent-Type: application/octet-stream\r\nContent-Length: 900\r\n\r\nabc",
    b"POST /api/votes HTTP/1.1\r\nHost: x\r\nContent-Length: many\r\n\r\n",
    b"POST /api/votes HTTP/1.1\r\nHost: x\r\nX-Forwarded-For: 203.0.113.77\r\n" + b"X: y\r\n" * 100 + b"\r\n",
    b"POST /api/votes HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
    b"\x16\x03\x01 no HTTP at all\r\n\r\n",
)


async def cut_off(town: Town, request: bytes) -> None:
    """Sends these bytes from the same address and hangs up."""
    host, _, port = town.line.urls[0].removeprefix("http://").partition(":")
    reader, writer = await asyncio.open_connection(host, int(port), local_addr=(HOME, 0))
    writer.write(request)
    await writer.drain()
    with suppress(TimeoutError, ConnectionError):
        async with asyncio.timeout(0.5):
            await reader.read()
    writer.close()


async def raw(town: Town, path: str, body: Any, **more: str) -> None:
    """A request to the first node from an address of its own, whatever comes of it."""
    connector = aiohttp.TCPConnector(local_addr=(HOME, 0))
    data = body if isinstance(body, bytes) else json.dumps(body).encode()
    media = "application/octet-stream" if isinstance(body, bytes) else "application/json"
    async with aiohttp.ClientSession(connector=connector) as session:
        url, headers = town.line.urls[0] + path, {"Content-Type": media, **FORWARDED, **more}
        async with session.post(url, data=data, headers=headers) as answer:
            await answer.read()
