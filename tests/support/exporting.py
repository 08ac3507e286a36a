"""Exports as files, and a node that gives one, and breaks off when it is told to."""

import http.server
import json
import threading
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from urllib.parse import parse_qs, urlsplit

from ballot.replay.export.records import MAGIC, EndRecord, EntryRecord, Record, WithheldRecord, pack


def as_bytes(export: Iterable[Record] | bytes) -> bytes:
    """The file with these records, the last one included."""
    return export if isinstance(export, bytes) else MAGIC + b"".join(map(pack, export))


class Exporting:
    """`records` is what the node has, its end included; `cuts` after how many bytes the next answers break off, none
    after the last of them. `asked` is what was asked for, as `from`. `digest` is what it says of its tables, and
    `extract` how it names its extract.
    """

    def __init__(self, records: Sequence[Record], cuts: Sequence[int] = ()) -> None:
        self.records, self.cuts = list(records), list(cuts)
        self.asked: list[int] = []
        self.digest: tuple[int, str] = (0, "")
        self.extract = ""

    def answer(self, first: int) -> bytes | None:
        """None: this node is not as far."""
        self.asked.append(first)
        count, tail = 0, bytearray(MAGIC if first == 1 else b"")
        for record in self.records:
            count += isinstance(record, EntryRecord | WithheldRecord)
            if count >= first or isinstance(record, EndRecord):
                tail += pack(record)
        return bytes(tail) if first <= count + 1 else None

    def get(self, address: str) -> bytes | None:
        parts = urlsplit(address)
        if parts.path == "/api/ledger/export":
            return self.answer(int(parse_qs(parts.query).get("from", ["1"])[0]))
        index, digest = self.digest
        return json.dumps({"index": index, "digest": digest}).encode() if parts.path.endswith("/digest") else None


@contextmanager
def serving(exporting: Exporting, media: str = "application/octet-stream") -> Iterator[str]:
    """The node's address."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            body = exporting.get(self.path)
            if body is None:
                self.send_error(422)
                return
            self.send_response(200)
            self.send_header("Content-Type", media)
            self.send_header("Content-Length", str(len(body)))
            self.send_header("Ledger-Extract", exporting.extract)
            self.end_headers()
            self.wfile.write(body[: exporting.cuts.pop(0)] if exporting.cuts else body)

        def log_message(self, format: str, *args: object) -> None:
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
