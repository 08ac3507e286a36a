"""The manifest of the pages, in the format of WEBCAT. Its SHA-256 identifies them in the log and in each definition.

A page loads its files from `/v/VERSION/`, where browsers may cache them for good. The version is a hash of all files
and the policy. The manifest has the hash of what is served at each address, with and without that prefix.
"""

import re
from collections.abc import Collection, Iterable
from hashlib import sha256
from pathlib import Path
from urllib.parse import urljoin

from ...ledger.format.base64url import b64
from ...voting.definitions import document
from .recoveries import with_recoveries

INDEX = "index.html"
PREFIX = re.compile(r"^/v/[0-9a-f]{16}(?=/)")
_LINKED = re.compile(r'(<(?:link|script)\b[^>]* (?:href|src)=")([^"]+)')


def hash_of(content: bytes) -> str:
    return b64(sha256(content).digest())


class Manifest:
    def __init__(self, folder: Path, files: Iterable[Path], policy: str, recoveries: Collection[bytes] = ()) -> None:
        contents = {f"/{file.relative_to(folder).as_posix()}": file.read_bytes() for file in files}
        self.hashes = {path: hash_of(content) for path, content in contents.items()}
        self._policy = policy
        self._recoveries = recoveries
        self.prefix = f"/v/{sha256(self.encode()).hexdigest()[:16]}"
        for path, content in contents.items():
            if path.endswith(".html"):
                self.hashes[path] = hash_of(self.as_served(path, content))
            else:
                self.hashes[self.prefix + path] = self.hashes[path]

    def as_served(self, path: str, content: bytes) -> bytes:
        """Adds the accepted recoveries to a page, and the prefix to its links.

        Other files inherit the prefix, because they use relative addresses.
        """
        if not path.endswith(".html"):
            return content
        page = with_recoveries(content.decode(), self._recoveries)
        return _LINKED.sub(lambda link: link[1] + self.prefix + urljoin(path, link[2]), page).encode()

    def encode(self) -> bytes:
        return document.encode({"default_csp": self._policy, "default_index": INDEX, "files": dict(self.hashes)})
