"""How the log remembers which request used an `Idempotency-Key`. `leader/idempotency.py` has the check.

One entry of the request gets the field `idempotency`: the key's tag, then the request's fingerprint. It is no field of
`Event` and no rule reads it, so auditors of every release skip it, whatever it contains.
"""

from msgspec.structs import replace

from ...ledger.format.entry import Entry, decode_map, encode_map
from .. import tables as t
from ..state import Change, put
from .book import Happening
from .messages import Command, Hash, Id

FIELD = "idempotency"
TAG_BYTES = 16
_FIELD_NAME = FIELD.encode()


class WithIdempotencyKey(Command, frozen=True):
    """Wraps an encoded command. `key` and `content` are HMACs under the data key, and `salt` is random.

    `omits_voters`: the content leaves out who the command's voters are, so the leader adds their ids.
    `meaning`: like `content`, but the same for every spelling of the request. `content` is still compared, because keys
    were bound to it before version 10. `voter_terms`: a hash of what the request says of each of the command's voters.
    """

    key: Id
    content: Id
    salt: Hash
    omits_voters: bool
    request: bytes
    meaning: Id | None = None
    voter_terms: list[Hash] | None = None


def with_fingerprint(happening: Happening, key: bytes, fingerprint: bytes) -> Happening:
    return replace(happening, public=encode_map(decode_map(happening.public) | {FIELD: key + fingerprint}))


def key_changes(entry: Entry) -> list[Change]:
    """Returns the row of the key that this entry binds, if it binds one."""
    value = entry.fields.get(FIELD) if _FIELD_NAME in entry.public else None  # Ballots are not decoded again.
    if not isinstance(value, bytes) or len(value) != 2 * TAG_BYTES:
        return []
    return [put(t.IdempotencyKey, value[:TAG_BYTES], fingerprint=value[TAG_BYTES:]).only_if_new()]
