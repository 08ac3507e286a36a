"""Runs a pass in a process of its own, so that it never holds up the node, and gives all its memory back."""

import asyncio
import logging
import os
import subprocess
import sys
from contextlib import suppress
from pathlib import Path
from threading import Thread

import msgspec

from ....ledger.store.vault import Vault
from .outcome import ScrubOutcome
from .postponing import ScrubPostponed
from .scan import scan


class ScrubTarget(msgspec.Struct, frozen=True):
    """A node's database, its data key, a folder on the database's disk, and the indexes that were just recreated."""

    dsn: str
    data_key: bytes
    disk: str
    recreated: list[str] = []


async def scan_in_child(target: ScrubTarget) -> ScrubOutcome:
    """Runs one pass. Cancelling the call ends the process. Raises ScrubPostponed."""
    try:
        with _start() as child:
            assert child.stdin is not None and child.stdout is not None
            try:
                child.stdin.write(msgspec.json.encode(target) + b"\n")
                output = await asyncio.to_thread(child.stdout.read)
            finally:
                child.kill()
        answer = msgspec.json.decode(output, type=ScrubOutcome | str)
    except (OSError, msgspec.DecodeError) as error:
        raise ScrubPostponed("its process gave no answer, perhaps for lack of memory") from error
    if not isinstance(answer, ScrubOutcome):
        raise ScrubPostponed(answer)
    return answer


def _start() -> subprocess.Popen[bytes]:
    command = [sys.executable, "-I" if sys.flags.isolated else "-P", "-m", __name__]
    return subprocess.Popen(command, bufsize=0, stdin=subprocess.PIPE, stdout=subprocess.PIPE)


def _end_with_input() -> None:
    """Ends this process when its input closes, which happens when the node ends or starts again."""
    os.read(sys.stdin.fileno(), 1)
    os._exit(1)


def _answer(target: ScrubTarget) -> ScrubOutcome | str:
    try:
        return asyncio.run(scan(target.dsn, Vault(target.data_key), Path(target.disk), target.recreated))
    except ScrubPostponed as error:
        return str(error)
    except MemoryError:
        return "its process ran out of memory"
    except Exception as error:
        return ScrubOutcome(failure=type(error).__name__)  # The message may quote a row.


def _main() -> None:
    logging.disable()  # The node has logged every void entry already.
    target = msgspec.json.decode(sys.stdin.buffer.readline(), type=ScrubTarget)
    Thread(target=_end_with_input, daemon=True).start()
    sys.stdout.buffer.write(msgspec.json.encode(_answer(target)))


if __name__ == "__main__":
    with suppress(KeyboardInterrupt):
        _main()
