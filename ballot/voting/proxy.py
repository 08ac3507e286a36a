"""What is signed to give a proxy, or to take it back (docs/protocol/elections.md).

`turn` says how often the member's proxy was given or taken back before. So a signature counts once.
"""

from ..ledger.format.frame import frame, frame_hash, u64

MOST_PROXIES = 1000
"""The highest cap for one holder."""


def giving(election: bytes, voter: bytes, holder: bytes, turn: int) -> bytes:
    return frame("proxy-given", election, voter, holder, u64(turn))


def taking_back(election: bytes, voter: bytes, holder: bytes, turn: int) -> bytes:
    return frame("proxy-taken-back", election, voter, holder, u64(turn))


def instructions_digest(salt: bytes, text: str) -> bytes:
    return frame_hash("instructions", salt, text.encode())


def directing(election: bytes, voter: bytes, holder: bytes, turn: int, digest: bytes) -> bytes:
    return frame("proxy-directions", election, voter, holder, u64(turn), digest)


def directing_contests(election: bytes, voter: bytes, holder: bytes, turn: int, digest: bytes) -> bytes:
    return frame("proxy-contests", election, voter, holder, u64(turn), digest)


def holder_commitment(salt: bytes, holder: bytes) -> bytes:
    return frame_hash("named-holder", salt, holder)


def instructing(election: bytes, voter: bytes, holder: bytes, turn: int, digest: bytes) -> bytes:
    return frame("proxy-instructions", election, voter, holder, u64(turn), digest)
