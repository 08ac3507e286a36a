"""The pages that stay open while a club does things: a member's phone, and in a meeting the chair's desk.

They run their real modules in `browser.mjs`. In an election the phone has the ballot.
"""

import asyncio
import difflib
import json
import re
import subprocess
from contextlib import suppress
from pathlib import Path

from ballot.ledger.format.base64url import b64
from tests.support import node
from tests.support.waiting import until

RECORDED = re.compile("Your vote is recorded|✓ ")
MESSAGES = {
    key: text
    for area in ("vote", "meeting", "proxy")
    for key, text in json.loads((node.ROOT / f"web/ui/messages/en/{area}.json").read_text()).items()
}


def any_of(keys: str) -> re.Pattern:
    """Matches the messages whose keys match, whatever their values."""
    texts = [text for key, text in MESSAGES.items() if re.fullmatch(keys, key) and isinstance(text, str)]
    return re.compile("|".join(".*".join(map(re.escape, re.split(r"\{\w+\}", text))) for text in texts))


SAID_ONCE = any_of(r"proxy\.lost\..*|meeting\.answer|vote\.(signed|withdrawn\.marked|notice(\.new)?|exposed\..*)")
"""What a page says because of its own history, and so says otherwise after a reload."""


class Browser:
    """One process for all clubs."""

    def __init__(self):
        command = [node.PROGRAM, "--experimental-vm-modules", "--no-warnings", Path(__file__).with_name("browser.mjs")]
        self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self._turn = asyncio.Lock()

    async def ask(self, *request):
        async with self._turn:
            print(json.dumps(request), file=self._process.stdin, flush=True)
            reply = json.loads(await asyncio.to_thread(self._process.stdout.readline))
        assert not reply["faults"], "a page has failed:\n" + "\n".join(reply["faults"])
        return reply["answer"]

    def close(self):
        self._process.kill()
        self._process.communicate()


def lasting(lines):
    if lines[:1] == [MESSAGES["vote.recorded"]]:
        return lines[:1]  # From then on a ballot's page does not say who its voter is, and so learns nothing of them.
    lines = [SAID_ONCE.sub("", line).strip() for line in lines if not line.startswith(MESSAGES["vote.receipt"])]
    return [line for line in lines if line]


def login_of(account, roles=()) -> dict:
    """As a tab keeps it, but without the refresh token, which the tab could use up."""
    user = {"id": b64(account.id), "email": account.email, "roles": list(roles)}
    return {"access": account.api.bearer, "refresh": "", "user": user, "until": 2**52}


class OpenPage:
    """`address` is where it was opened, and "" before that."""

    def __init__(self, browser: Browser, name: str):
        self.browser, self.name, self.address = browser, name, ""

    async def open(self, address, login=None):
        await self.browser.ask("open", self.name, address, login)
        self.address = address
        await self.settled()

    async def open_beside(self, name: str, login: dict) -> OpenPage:
        """A second tab on the same device. It needs a login of its own, because these tabs cannot share a renewal."""
        second = OpenPage(self.browser, name)
        await self.browser.ask("openBeside", name, self.name, login)
        second.address = self.address
        return second

    async def close(self):
        await self.browser.ask("close", self.name)
        self.address = ""

    async def connect(self, quality):
        await self.browser.ask("connect", self.name, quality)

    async def tap(self, label) -> bool:
        return bool((await self.tap_all([label]))[0])

    async def tap_all(self, labels) -> tuple[list[str], list[str]]:
        """Those that were there, and what the page showed before."""
        return await self.browser.ask("tap", self.name, labels)

    async def lines(self) -> list[str]:
        return (await self.browser.ask("read", self.name))["lines"]

    async def failures(self) -> int:
        """How many of its requests its connection has lost."""
        return await self.browser.ask("failures", self.name)

    async def alerts(self) -> list[str]:
        return (await self.browser.ask("read", self.name))["alerts"]

    async def enter(self, field: str, value: str):
        """Types into the field with this id, and sends its form."""
        await self.browser.ask("enter", self.name, field, value)

    async def showing(self, *texts: str) -> list[str]:
        """Its lines, once one of them has any of these texts."""
        lines = []

        async def is_shown():
            lines[:] = await self.lines()
            return any(text in line for text in texts for line in lines)

        with suppress(TimeoutError):
            await until(is_shown)
            return lines
        raise AssertionError(f"{self.name} shows none of {texts}, but {lines}")

    async def settled(self) -> list[str]:
        """What it shows once it waits for nothing."""
        readings = [None]

        async def is_settled():
            readings.append(await self.browser.ask("read", self.name))
            now = readings[-1]
            return now["isQuiet"] and now == readings[-2] and "Sending your vote" not in now["lines"]

        await until(is_settled)
        return readings[-1]["lines"]

    async def equals_a_reloaded_one(self, shows_the_truth=lambda lines: True) -> list[str]:
        """Once its connection is good again. Both pages hear of a change within a second, so the truth is asked too."""
        await self.connect("good")
        await self.settled()
        await self.browser.ask("wake", self.name)
        reloaded = OpenPage(self.browser, "reloaded")
        await self.browser.ask("reload", reloaded.name, self.name)
        shown = {}

        async def are_equal():
            shown["open"], shown["reloaded"] = lasting(await self.settled()), lasting(await reloaded.settled())
            return shown["open"] == shown["reloaded"] and shows_the_truth(shown["open"])

        with suppress(TimeoutError):
            await until(are_equal)
        await reloaded.close()
        difference = "\n".join(difflib.unified_diff(*shown.values(), *shown, lineterm=""))
        assert not difference, f"the open {self.name} differs from a reloaded one:\n{difference}"
        assert shows_the_truth(shown["open"]), f"the {self.name} is wrong even after a reload: {shown['open']}"
        return shown["open"]


class Pages:
    """`link` is the personal link with which the phone was opened last."""

    def __init__(self, browser: Browser):
        self.phone, self.desk = OpenPage(browser, "phone"), OpenPage(browser, "desk")
        self.link = None

    async def open_phone(self, site: str, link) -> None:
        await self.phone.open(site + link.url[link.url.index("/", len("https://")) :])
        self.link = link

    async def open_desk(self, site: str, meeting: bytes, account) -> None:
        await self.desk.open(f"{site}/manage/#{b64(meeting)}/room", login_of(account))

    async def close(self) -> None:
        await self.phone.close()
        await self.desk.close()
        self.link = None
