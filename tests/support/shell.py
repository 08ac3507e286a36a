"""Runs the `ballot` command as a person who signs in with a mailed code."""

import asyncio
import json
import sys
from pathlib import Path
from typing import Any
from unittest.mock import patch

from click.testing import CliRunner

from ballot.cli import main
from ballot.replay import terminal
from tests.support.town import PASSWORD, Town


class Shell:
    """Somebody who runs `command` and types the mailed code."""

    def __init__(self, town: Town, folder: Path, email: str, *command: str) -> None:
        self.town, self.folder, self.email, self._command = town, folder, email, command
        (folder / "password").write_text(PASSWORD + "\n")
        nodes = [part for node in town.cluster.nodes for part in ("--node", node.url)]
        self.introduction = ["--email", email, "--password-file", str(folder / "password"), *nodes]

    async def run(self, command: str, *more: str, status: int = 0, code: bool = False) -> tuple[str, str]:
        who, option, file = self._command
        arguments = ["-m", "ballot", who, command, option, file, *more]
        pipe = asyncio.subprocess.PIPE
        process = await asyncio.create_subprocess_exec(sys.executable, *arguments, stdin=pipe, stdout=pipe, stderr=pipe)
        typed = (await self.town.postbox.code(self.email)) + "\n" if code else ""
        out, err = await process.communicate(typed.encode())
        assert process.returncode == status, (command, out, err)
        return out.decode(), err.decode()

    async def json(self, command: str, *more: str, **how: Any) -> dict[str, Any]:
        fields: dict[str, Any] = json.loads((await self.run(command, "--json", *more, **how))[0])
        return fields


class QuickShell(Shell):
    """The same in this process, which spares the start of Python."""

    async def run(self, command: str, *more: str, status: int = 0, code: bool = False) -> tuple[str, str]:
        who, option, file = self._command
        arguments, loop = [who, command, option, file, *more], asyncio.get_running_loop()

        def mailed_code(email: str) -> str:
            assert code and email == self.email, f"{command} asks for a code for {email}"
            return asyncio.run_coroutine_threadsafe(self.town.postbox.code(email), loop).result()

        with patch.object(terminal, "ask_code", mailed_code):
            done = await asyncio.to_thread(CliRunner().invoke, main, arguments, catch_exceptions=False)
        assert done.exit_code == status, (command, done.output)
        return done.stdout, done.stderr

    @property
    def in_new_process(self) -> Shell:
        """A new process shows that a command loads all that it needs, and reads the code from its input."""
        return Shell(self.town, self.folder, self.email, *self._command)
