"""Collects the secrets that a test uses, to search logs and answers for them."""

import base64
from collections.abc import Iterator


class Seen:
    """Every secret and everything personal that came by, by what it is."""

    def __init__(self) -> None:
        self.kept: dict[str, bytes] = {}

    def add(self, what: str, secret: bytes | str) -> None:
        self.kept[what] = secret.encode() if isinstance(secret, str) else secret

    def found_in(self, text: bytes) -> set[str]:
        return {what for what, spelling in self.spellings() if spelling in text}

    def spellings(self) -> Iterator[tuple[str, bytes]]:
        """As it is, as Python shows it, in hex and in both base64 alphabets; long ones also by a piece of them."""
        for what, secret in self.kept.items():
            pieces = [secret] if len(secret) <= 48 else [secret[at : at + 48] for at in (0, len(secret) // 2)]
            for piece in pieces:
                yield what, piece
                yield what, repr(piece)[2:-1].encode()
                if len(piece) >= 8:
                    # Whole groups of three bytes, so that it does not matter what stands around them.
                    for shift in range(3):
                        inner = piece[shift : shift + (len(piece) - shift) // 3 * 3]
                        yield what, base64.b64encode(inner)
                        yield what, base64.urlsafe_b64encode(inner)
                    yield what, piece.hex().encode()
