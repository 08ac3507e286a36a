"""The monitor: watches the log of each node from outside, and keeps the evidence if something is wrong.

What a node shows must be signed by a majority of the members, and must continue the largest checkpoint that any node
has shown. So it notices a changed log, and nodes that show different logs. After a crash a node may be behind for a
moment, so it gets some time. Everything that the monitor knows is in a folder. What it signs as a witness (C2SP
tlog-cosignature) is stored before it is sent.
"""

import secrets
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from hashlib import sha256
from pathlib import Path
from typing import Any

import msgspec
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from ...client.api import Connections, NoAnswer, Public, Refused, Reply, read_json
from ...client.log import Log
from ...client.trust import Fork, Trust, UnconfirmedRecovery, Untrusted
from ...client.wallet import FolderStore
from ...ledger.format.base64url import b64
from ...ledger.format.checkpoint import CheckpointError, assemble, cosign, parse_body, read_note
from ...ledger.format.entry import decode_map
from ...ledger.format.witness import Witness

MANIFEST_PATH, IN_FORCE_PATH = "/pages.json", "/api/pages"
AGAIN = 5
"""After all files were compared once, this many are compared each time."""


class PagesDiffer(Exception):
    """The node serves other pages than those published. The message says where."""


class PageWatch:
    """Fetches all files of a node the first time, and after their manifest has changed. Otherwise a few random ones."""

    def __init__(self) -> None:
        self._seen: dict[int, bytes] = {}

    async def look(self, number: int, answers: Public, log: Log) -> None:
        """Compares the pages. Raises PagesDiffer, NoAnswer, Refused, Untrusted."""
        try:
            manifest = (await answers.get_at(number, MANIFEST_PATH)).body
        except Refused:
            return  # This node serves no pages.
        digest = sha256(manifest).digest()
        published = (await answers.get_at(number, IN_FORCE_PATH)).json()["published_at"]
        if published is not None and await _published(log, published) != digest:
            raise PagesDiffer(f"its manifest is {digest.hex()}, which is not the one that entry {published} published")
        files, policy = _read(manifest)
        if self._seen.get(number) == digest:
            files = secrets.SystemRandom().sample(files, min(AGAIN, len(files)))
        for path, expected in files:
            await _compare(number, answers, path, expected, policy)
        self._seen[number] = digest


async def _published(log: Log, index: int) -> Any:
    entry = await log.entry(index)
    if entry.kind != "PagesPublished":
        raise PagesDiffer(f"entry {index} publishes no pages")
    return decode_map(entry.public)["digest"]


def _read(manifest: bytes) -> tuple[list[tuple[str, str]], str]:
    """(address, hash) of every file, and their policy. Raises PagesDiffer."""
    try:
        fields = read_json(manifest)
        return list(fields["files"].items()), fields["default_csp"]
    except (ValueError, TypeError, KeyError, AttributeError) as error:
        raise PagesDiffer("its manifest cannot be read") from error


async def _compare(number: int, answers: Public, path: str, expected: str, policy: str) -> None:
    """Compares some files. Raises PagesDiffer, NoAnswer."""
    if not path.startswith("/"):
        raise PagesDiffer("its manifest names what is no page of its own")
    try:
        reply = await answers.get_at(number, path)
    except Refused as error:
        raise PagesDiffer(f"{path} is in the manifest and not there") from error
    if b64(sha256(reply.body).digest()) != expected:
        raise PagesDiffer(f"{path} is not what the manifest says")
    if reply.policy != policy:
        raise PagesDiffer(f"{path} comes with another policy (Content-Security-Policy) than the manifest says")


NOTE_RECORD, NODES_RECORD, COSIGNED_RECORD = "note", "nodes", "cosigned"
EVIDENCE = "evidence"
CHECKPOINT_PATH, CONSISTENCY_PATH = "/api/ledger/checkpoint", "/api/ledger/proof/consistency"
WITNESS_PATH = "/api/ledger/witness"
ALARMS = ("fork", "rollback", "recovery", "untrusted", "pages")


@dataclass(frozen=True)
class Seen:
    """The result of looking at one node. `verdict`: ok, behind, unreachable, or one of ALARMS.

    `size` is that of the checkpoint it showed, 0 if there was none. `evidence` is the folder with everything about an
    alarm.
    """

    node: str
    verdict: str
    size: int = 0
    detail: str = ""
    evidence: str = ""

    @property
    def alarm(self) -> bool:
        return self.verdict in ALARMS


class _Shown(msgspec.Struct):
    """The largest size a node has shown; since when it cannot prove it any more; since when its pages differ."""

    size: int = 0
    fallen_s: float = 0.0
    pages_s: float = 0.0


class _Answers(Public):
    """Asks one node first, and others if it does not answer. Remembers all answers."""

    def __init__(self, connections: Connections, first: int) -> None:
        super().__init__(connections, first)
        self.kept: list[tuple[str, Mapping[str, int | str], bytes]] = []

    async def get_at(self, node: int, path: str, query: Mapping[str, int | str] | None = None) -> Reply:
        reply = await super().get_at(node, path, query)
        self.kept.append((path, query or {}, reply.body))
        return reply


class Monitor:
    """A node may be behind for `patience_s`."""

    def __init__(
        self, connections: Connections, trust: Trust, folder: Path, patience_s: float, clock: Callable[[], float]
    ) -> None:
        self._connections, self._trust, self._folder = connections, trust, folder
        self._patience_s, self._clock = patience_s, clock
        self._store = FolderStore(folder)
        kept = self._store.load(NODES_RECORD)
        self._pages = PageWatch()
        self._shown = msgspec.json.decode(kept, type=dict[str, _Shown]) if kept else {}

    async def look(self) -> list[Seen]:
        """Looks at every node once."""
        found = [await self._look_at(number, node) for number, node in enumerate(self._connections.urls)]
        self._store.save(NODES_RECORD, msgspec.json.encode(self._shown))
        return found

    @property
    def waits(self) -> bool:
        """Whether a node is behind or has other pages, and may still recover."""
        known = [self._shown[node] for node in self._connections.urls if node in self._shown]
        return any(shown.fallen_s or shown.pages_s for shown in known)

    async def _look_at(self, number: int, node: str) -> Seen:
        answers = _Answers(self._connections, number)
        log = Log(answers, self._trust, self._store)
        note, size = b"", 0
        try:
            note = (await answers.get_at(number, CHECKPOINT_PATH)).body
            size = read_note(note).size
            await log.believe(note)
            await self._stands_by(number, node, size, answers)
            differ = await self._look_at_pages(number, node, answers, log)
        except (NoAnswer, Refused) as error:
            return self._not_proven(node, note, size, str(error), answers)
        except (Untrusted, CheckpointError) as error:
            return self._alarm(node, _kind(error), size, str(error), note, answers)
        if self._trust.newest.size == size:
            self._store.save(NOTE_RECORD, note)
        shown = self._shown.setdefault(node, _Shown())
        shown.size, shown.fallen_s = max(shown.size, size), 0.0
        if differ and self._clock() - shown.pages_s >= self._patience_s:
            return self._alarm(node, "pages", size, differ, note, answers)
        newest = self._trust.newest.size
        return Seen(node, "ok", size, differ or ("" if size == newest else f"{newest} were seen already"))

    async def _look_at_pages(self, number: int, node: str, answers: _Answers, log: Log) -> str:
        """How a node's pages differ from the published ones, or "". They differ for a while when new pages are rolled
        out.

        Raises Untrusted.
        """
        shown = self._shown.setdefault(node, _Shown())
        try:
            await self._pages.look(number, answers, log)
        except PagesDiffer as error:
            shown.pages_s = shown.pages_s or self._clock()
            return str(error)
        except NoAnswer, Refused:
            return ""
        shown.pages_s = 0.0
        return ""

    async def _stands_by(self, number: int, node: str, size: int, answers: Public) -> None:
        """If a node shows less than before, perhaps it lost only the checkpoint. Raises NoAnswer, Refused."""
        before = self._shown[node].size if node in self._shown else 0
        if size < before:
            await answers.get_at(number, CONSISTENCY_PATH, {"old": size, "new": before})

    def _not_proven(self, node: str, note: bytes, size: int, reason: str, answers: _Answers) -> Seen:
        """The node did not answer, or is behind what was seen before."""
        shown = self._shown.setdefault(node, _Shown())
        if not note:
            return Seen(node, "unreachable", 0, reason)
        if size >= shown.size:
            return Seen(node, "behind", size, reason)
        shown.fallen_s = shown.fallen_s or self._clock()
        detail = f"it shows {size} entries and had shown {shown.size}"
        if self._clock() - shown.fallen_s < self._patience_s:
            return Seen(node, "behind", size, detail)
        return self._alarm(node, "rollback", size, detail, note, answers)

    def _alarm(self, node: str, kind: str, size: int, detail: str, note: bytes, answers: _Answers) -> Seen:
        moment = datetime.fromtimestamp(self._clock(), UTC).strftime("%Y%m%dT%H%M%S.%fZ")
        folder = self._folder / EVIDENCE / f"{moment}-{kind}"
        folder.mkdir(parents=True)
        seen = Seen(node, kind, size, detail, str(folder))
        (folder / "known.note").write_bytes(self._store.load(NOTE_RECORD) or b"")
        (folder / "shown.note").write_bytes(note)
        asked = [{"path": path, "query": dict(query), "answer": body} for path, query, body in answers.kept]
        (folder / "answers.json").write_bytes(msgspec.json.encode(asked))
        (folder / "report.json").write_bytes(msgspec.json.encode({"time": moment, **msgspec.to_builtins(seen)}))
        return seen

    # -- as a witness

    async def witness(self, witness: Witness, key: Ed25519PrivateKey) -> dict[str, str] | None:
        """Signs the newest checkpoint, unless it did already, and sends the signature to every node. Returns their
        answers.

        Call this only after a look without an alarm. The signature is stored before it is sent.
        """
        checkpoint = self._trust.newest
        if self._store.load(NOTE_RECORD) is None or checkpoint.size <= self._cosigned():
            return None
        self._store.save(COSIGNED_RECORD, checkpoint.body())
        note = assemble(checkpoint, [cosign(key, witness.name, checkpoint, int(time.time()))])
        return {node: await self._leave(number, note) for number, node in enumerate(self._connections.urls)}

    async def _leave(self, number: int, note: bytes) -> str:
        sent = {"Content-Type": "text/plain"}
        try:
            await self._connections.send(number, "POST", WITNESS_PATH, headers=sent, body=note, fresh=True)
        except (NoAnswer, Refused) as error:
            return str(error)
        return "taken"

    def _cosigned(self) -> int:
        kept = self._store.load(COSIGNED_RECORD)
        return 0 if kept is None else parse_body(kept).size


def _kind(error: Exception) -> str:
    if isinstance(error, Fork):
        return "fork"
    return "recovery" if isinstance(error, UnconfirmedRecovery) else "untrusted"


def worst(looks: Sequence[Seen]) -> int:
    """The exit status: 1 after an alarm, 3 if no node answered, else 0."""
    if any(seen.alarm for seen in looks):
        return 1
    return 3 if all(seen.verdict == "unreachable" for seen in looks) else 0
