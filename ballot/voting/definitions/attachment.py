"""A PDF that comes with an election. The definition binds it by its hash, and the nodes keep it in parts."""

import hashlib
from collections.abc import Sequence
from typing import Annotated

import msgspec

from ..descriptions import doc
from .question import DefinitionError

MAX_ATTACHMENTS = 20
MAX_ATTACHMENT_BYTES = 20_000_000
PART_BYTES = 256 * 1024
"""One part is one entry of the log. A whole file would hold up the leader."""


class Attachment(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A document that belongs to an election."""

    name: str
    size: Annotated[int, doc("In bytes.")]
    sha256: Annotated[str, doc("The file's hash, in hex.")]

    @property
    def digest(self) -> bytes:
        return bytes.fromhex(self.sha256)

    @property
    def parts(self) -> int:
        return -(-self.size // PART_BYTES)


def attachment_of(name: str, content: bytes) -> Attachment:
    """Raises DefinitionError if the content is no PDF. Readers look for both marks within 1,024 bytes of each end."""
    if b"%PDF-" not in content[:1024]:
        raise DefinitionError("the file is not a PDF: save or print it as one")
    if b"%%EOF" not in content.rstrip(b"\0")[-1024:]:
        raise DefinitionError("the PDF is cut off: save it again")
    return Attachment(name, len(content), hashlib.sha256(content).hexdigest())


def with_attachment(attachments: Sequence[Attachment], new: Attachment) -> list[Attachment]:
    """The same file again only gets its new name. Raises DefinitionError if another file has that name."""
    if any(other.name == new.name and other.sha256 != new.sha256 for other in attachments):
        raise DefinitionError(f"another file is attached as {new.name!r}: remove it first, or rename this one")
    return list(({other.sha256: other for other in attachments} | {new.sha256: new}).values())
