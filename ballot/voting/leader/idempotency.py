"""The leader binds an `Idempotency-Key` to its first request, and refuses it with any other.

A fingerprint stays in the log for ever, so it must not confirm erased data, even to a holder of the data key. It is
therefore salted with the salt of the command's private part, which erasure deletes. A list of voters is stored in many
parts, so its fingerprint has the voters' ids in place of their names.
"""

import hmac
from collections.abc import Sequence
from typing import cast

from msgspec.structs import replace

from ...ledger.decision import Decision, Known, Refusal
from ...ledger.format.frame import frame
from .. import commands as c
from .. import tables as t
from ..election.book import Happening
from ..election.idempotency import TAG_BYTES, WithIdempotencyKey, with_fingerprint
from ..election.roll import VoterChanged, VotersAdded, weight_of
from ..state import View
from .leading_rounds import PENDING

KEY_REUSED = Refusal(
    "IdempotencyKeyReused", "this Idempotency-Key was used for another request, or for data erased since: use a new key"
)


def fingerprint(content: bytes, salt: bytes, voters: Sequence[bytes] = ()) -> bytes:
    return hmac.digest(salt, frame("request-fingerprint", content, *voters), "sha256")[:TAG_BYTES]


def fingerprints(wrapper: WithIdempotencyKey, salt: bytes, voters: Sequence[bytes] = ()) -> list[bytes]:
    """Returns the fingerprints by which the request is recognised. A new key is bound to the first."""
    as_spelt = fingerprint(wrapper.content, salt, voters)
    if wrapper.meaning is None:
        return [as_spelt]
    # They are sorted by id, since an order that follows from their names could confirm those.
    with_terms = sorted(voter + terms for voter, terms in zip(voters, wrapper.voter_terms or (), strict=False))
    return [fingerprint(wrapper.meaning, salt, with_terms), as_spelt]


def nameless_edit(wrapper: WithIdempotencyKey, command: c.Command) -> c.AddVoters | c.EditRoll | None:
    """Returns the command if its fingerprint takes its voters' ids."""
    return command if wrapper.omits_voters and isinstance(command, c.AddVoters | c.EditRoll) else None


def check_key(
    view: View, wrapper: WithIdempotencyKey, command: c.Command, decision: Decision, is_same: bool | None
) -> Decision:
    """Returns the `decision` about the wrapped command with its fingerprint, or refuses a key that is reused.

    `is_same` tells whether the request has the fingerprint that its key is bound to. It is None until that is applied.
    """
    if view.get(t.IdempotencyKey, wrapper.key) is None:
        if isinstance(decision, Refusal | Known) or not decision:
            return decision
        return _bind(view, wrapper, command, cast("list[Happening]", list(decision)))
    if is_same is None:
        return Refusal(PENDING, "a request with this Idempotency-Key is being recorded: try again")
    return decision if is_same or _removes_all(view, command, decision) else KEY_REUSED


def _removes_all(view: View, command: c.Command, decision: Decision) -> bool:
    """Tells whether the command only removes voters, and none of them is on the roll after the decision.

    Each removal has a natural key of its own, so such a request is carried out in full even under a used key.
    """
    if isinstance(decision, Refusal) or not isinstance(command, c.EditRoll) or command.voters:
        return False
    happenings = [] if isinstance(decision, Known) else cast("Sequence[Happening]", decision)
    removed = {new.event.voter for new in happenings if isinstance(new.event, VoterChanged)}
    named = {edit.old for edit in command.edits if edit.old}
    return bool(named) and not any(weight_of(view, command.election, voter) for voter in named - removed)


def _bind(view: View, wrapper: WithIdempotencyKey, command: c.Command, events: list[Happening]) -> list[Happening]:
    """Puts the fingerprint into the event whose private part salts it, or else into the last one."""
    place = -1
    salt = b""
    voters = []
    if edit := nameless_edit(wrapper, command):
        voters = _voter_ids(view, edit, events)
    elif private_places := [place for place, event in enumerate(events) if event.private is not None]:
        place = private_places[0]
        salt = events[place].salt or wrapper.salt
        events[place] = replace(events[place], salt=salt)
    events[place] = with_fingerprint(events[place], wrapper.key, fingerprints(wrapper, salt, voters)[0])
    return events


def _voter_ids(view: View, command: c.AddVoters | c.EditRoll, events: Sequence[Happening]) -> list[bytes]:
    """Returns the id that each voter's spelling has once `events` are recorded. It is empty for one who is left out."""
    additions = [new.event for new in events if isinstance(new.event, VotersAdded)]
    added = {voter for addition in additions for voter, _ in addition.voters}
    new_ids = {new.tag: new.voter for new in command.voters if new.tag and new.voter in added}
    ids = []
    for new in command.voters:
        row = view.get(t.VoterTag, command.election, new.tag)
        ids.append(row.voter if row else new_ids.get(new.tag, b""))
    return ids
