"""Runs the programs in examples/ as their README says."""

import asyncio
import os
import sys
from asyncio.subprocess import PIPE, STDOUT
from contextlib import asynccontextmanager, suppress
from pathlib import Path

from ballot.ledger.format.base64url import b64
from tests.support.manual import code_blocks
from tests.support.waiting import PATIENCE_S

EXAMPLES = Path(__file__).parents[2] / "examples"


@asynccontextmanager
async def running(town, program, *arguments, folder=None):
    """Starts a program against the town's first node. Its errors are part of its output."""
    settings = os.environ | {"SERVER_URL": f"{town.cluster.nodes[0].url}/api"}
    process = await asyncio.create_subprocess_exec(
        sys.executable, program, *arguments, env=settings, cwd=folder, stdin=PIPE, stdout=PIPE, stderr=STDOUT
    )
    try:
        async with asyncio.timeout(3 * PATIENCE_S):
            yield process
    finally:
        with suppress(ProcessLookupError):
            process.kill()
        await process.wait()


async def new_organiser(town):
    """Returns her address. She has no password, like the first organiser of `make up`."""
    account = await town.account()
    await town.cluster.grant(account.email, "organiser")
    return account.email


async def check_election_example(town, manual):
    """Runs the manual's election.py, which must end as its README says."""
    [ending] = code_blocks(manual.page("examples/README.md"), "text")
    async with running(town, manual.root / "examples/election.py", await new_organiser(town)) as process:
        output, _ = await process.communicate()
    assert output.decode().endswith(ending), output.decode()
    assert process.returncode == 0


async def check_readme_program(town, manual, folder):
    """Runs the program in the manual's README, which must print what its last comment says."""
    [source] = code_blocks(manual.page("README.md"), "python")
    (folder / "lunch.py").write_text(source)
    await town.account("you@example.org")
    await town.cluster.grant("you@example.org", "organiser")
    async with running(town, "lunch.py", folder=folder) as process:
        for address in ("you@example.org", "ada@example.org"):
            await process.stdout.readuntil(b"code: ")
            process.stdin.write(f"{await town.postbox.code(address)}\n".encode())
        output, _ = await process.communicate()
    assert output.decode() == source.rpartition("# ")[2], output.decode()


async def vote_by_example(town, email, election, option, program=EXAMPLES / "vote.py"):
    """Runs vote.py, and types the mailed code. Returns its exit status and what it prints."""
    async with running(town, program, email, b64(election), option) as process:
        code = await town.postbox.code(email)
        output, _ = await process.communicate(f"{code}\n".encode())
        return process.returncode, output.decode()


async def vote_with_random_seed(town, email, election, option, folder):
    """Casts a ballot as a program does that uses ordinary RSA-OAEP."""
    source = (EXAMPLES / "vote.py").read_text()
    program = folder / "careless.py"
    program.write_text(source.replace('derive(frame("kdf-oaep", u32(number)), 32)', "secrets.token_bytes(32)"))
    status, output = await vote_by_example(town, email, election, option, program)
    assert status == 0, output
