"""What an attack is, and the ways in which a log is changed: event by event, sealed anew, counted anew."""

import hashlib
import io
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from ballot.ledger.format import rsa
from ballot.ledger.format.entry import header_fields
from ballot.replay.export.records import EntryRecord, Record, read_export
from ballot.schemes.blind.voting.ballot import cast_frame, parse_ballot
from ballot.schemes.blind.voting.opener import seeds_of
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import election_id
from ballot.voting.definitions.drafting import BOUND
from ballot.voting.tally import count_document
from tests.world.election import ELECTION, VOTERS, ElectionLog, attestation, open_board, sign_cast
from tests.world.keys import key, modulus, trustee_key
from tests.world.log import Draft, Log, seal_drafts

ANOTHER = b"a" * 16

Drafts = list[Draft]
Export = list[Record] | bytes
Make = Callable[[ElectionLog], Export]
Sealed = Callable[[ElectionLog], list[Record]]


@dataclass(frozen=True)
class Attack:
    """`make(log)` gives the export, as records or as bytes. An audit finds `name` in it.

    `at` is the index or the kind of the entry, if docs/protocol/audit.md does not name the one kind where this is
    found. With `pinned` the auditor knows the hash of the true genesis, and the `fingerprints` of organisers.
    """

    name: str
    make: Make
    at: int | str = ""
    pinned: bool = False
    fingerprints: frozenset[bytes] = frozenset()


def flipped(data: bytes, place: int = -1) -> bytes:
    """One bit is another one."""
    changed = bytearray(data)
    changed[place] ^= 1
    return bytes(changed)


# -- the log says something else


def find(drafts: Sequence[Draft], kind: str, number: int = 0) -> int:
    """The place of the number-th event of this kind."""
    return [place for place, draft in enumerate(drafts) if draft.kind == kind][number]


def said(log: ElectionLog, kind: str, number: int = 0) -> dict[str, Any]:
    """What the number-th event of this kind says."""
    return log.drafts[log.find(kind, number)].public


def amended(drafts: Sequence[Draft], kind: str, number: int = 0, /, **changes: Any) -> Drafts:
    """One event says something else."""
    place = find(drafts, kind, number)
    return [*drafts[:place], drafts[place].but(**changes), *drafts[place + 1 :]]


def inserted(drafts: Sequence[Draft], place: int, more: Iterable[Draft]) -> Drafts:
    return [*drafts[:place], *more, *drafts[place:]]


def edit(kind: str, number: int = 0, /, **changes: Any) -> Sealed:
    """One event says something else. A value may be a function of the log."""

    def make(log: ElectionLog) -> list[Record]:
        return seal_drafts(amended(log.drafts, kind, number, **values(log, changes)))

    return make


def values(log: ElectionLog, changes: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value(log) if callable(value) else value for name, value in changes.items()}


def insert(after: str, *more: Draft | Callable[[ElectionLog], Draft]) -> Sealed:
    """Events more, behind the last one of a kind."""

    def make(log: ElectionLog) -> list[Record]:
        drafts = [one if isinstance(one, Draft) else one(log) for one in more]
        return seal_drafts(inserted(log.drafts, log.find(after, -1) + 1, drafts))

    return make


def again(kind: str, number: int = -1, /, **changes: object) -> Callable[[ElectionLog], Draft]:
    """What an event of a kind says, once more, with changes."""
    return lambda log: log.drafts[log.find(kind, number)].but(**changes)


def without(*kinds: str) -> Sealed:
    """No event of these kinds."""
    return lambda log: seal_drafts(draft for draft in log.drafts if draft.kind not in kinds)


def one_less(kind: str, number: int = 0) -> Sealed:
    """Without the number-th event of this kind."""
    return lambda log: seal_drafts(draft for place, draft in enumerate(log.drafts) if place != log.find(kind, number))


def forge(kind: str, field: str, number: int = 0) -> Sealed:
    """A signature, or another field, has a bit flipped."""
    return edit(kind, number, **{field: lambda log: flipped(said(log, kind, number)[field])})


def swap(kind: str, field: str) -> Sealed:
    """The first two events of a kind exchange a field."""

    def make(log: ElectionLog) -> list[Record]:
        first, second = ({field: said(log, kind, number)[field]} for number in (0, 1))
        return seal_drafts(amended(amended(log.drafts, kind, 0, **second), kind, 1, **first))

    return make


def redrafted(log: ElectionLog, **changes: Any) -> Drafts:
    """The log with another draft, sealed like this from the start; the definition is as it was."""
    words = document.encode({**document.decode(log.draft), **changes})
    drafts, drafted = amended(log.drafts, "ElectionOpened", draft=words), log.find("ElectionDrafted")
    drafts[drafted] = replace(drafts[drafted], private=words)
    return drafts


def redefined(log: ElectionLog, roll: Mapping[str, Any] | None = None, **changes: Any) -> Drafts:
    """The log up to the opening, with another definition, right in hash and draft, and perhaps another frozen roll."""
    drafts = redrafted(log, **{name: value for name, value in changes.items() if name in BOUND})
    value = document.decode(log.document) | changes
    if roll is not None:
        drafts = amended(drafts, "RollFrozen", **roll)
        value["roll"] = {"size": len(roll["leaves"]), "root": roll["root"].hex()}
    return amended(drafts[: log.find("ElectionOpened") + 1], "ElectionOpened", **as_defined(value))


def as_defined(value: dict[str, Any]) -> dict[str, bytes]:
    """The fields of an opening with this definition."""
    made = document.encode(value)
    return {"definition": made, "eid": election_id(made)}


def defined(**changes: Any) -> Sealed:
    """The definition says something else. A value may be a function of the log."""
    return lambda log: seal_drafts(redefined(log, **values(log, changes)))


def another(log: ElectionLog, **changes: Any) -> Drafts:
    """One more election like this one, up to its opening, with keys of its own. It is a vote of the same meeting."""
    keys = {
        "registrars": [{"weight": 1, "n": modulus("registrar5").hex()}],
        "trustees": [{"name": "Cluster", "n": rsa.modulus(trustee_key(2)).hex()}],
    }
    fields = ("election", "vote")
    return [
        draft.but(**{name: ANOTHER for name in fields if draft.public.get(name) == ELECTION})
        for draft in redefined(log, **keys, **changes)
        if ELECTION in map(draft.public.get, fields)
    ]


# -- the log is sealed in another way


def sealed_oddly(drafts: Sequence[Draft], start: int, term: int, late_us: int = 0) -> list[Record]:
    """Entries from `start` on have this term, and are so much later."""
    log = Log(drafts[: start - 1])
    log.term, log.late_us = term, late_us
    log.extend(drafts[start - 1 :])
    return log.records()


# -- other ballots


def with_board(log: ElectionLog, bodies: list[bytes], casts: int | None = None, in_order: bool = True) -> list[Record]:
    """The board holds these ballots; the log has as many casts, or `casts`, and the close says so."""
    return seal_drafts(boarded(log, bodies, casts, in_order))


def boarded(log: ElectionLog, bodies: list[bytes], casts: int | None = None, in_order: bool = True) -> Drafts:
    count = len(bodies) if casts is None else casts
    ordered = by_name(bodies) if in_order else bodies
    drafts: Drafts = []
    for draft in log.drafts:
        if draft.kind == "BallotCast":
            continue
        if draft.kind == "ElectionClosed":
            drafts += [Draft("BallotCast", {"election": ELECTION, "eid": log.eid}, b"")] * count
            draft = draft.but(casts=count)
        if draft.kind == "BallotsPublished":
            draft = draft.but(ballots=ordered[2:] if draft.public["last"] else ordered[:2])
        drafts.append(draft)
    return drafts


def by_name(bodies: Iterable[bytes]) -> list[bytes]:
    return sorted(bodies, key=lambda body: hashlib.sha256(body).digest())


def recounted(log: ElectionLog, drafts: Drafts, bodies: list[bytes], board: list[bytes] | None = None) -> Drafts:
    """Seeds, count and attestations as they follow from these ballots: insiders leave no loose ends."""
    votes = open_board(log.definition, log.eid, board or by_name(bodies), {1: key("trustee")})
    made = count_document(log.definition, log.eid, votes)
    words: dict[str, Callable[[Draft], dict[str, Any]]] = {
        "TallySeeds": lambda draft: {"seeds": seeds_of(votes)},
        "TallyPublished": lambda draft: {"document": made},
        "TallyAttested": lambda draft: attested_by(log, draft.public["node"], made),
    }
    return [draft.but(**words[draft.kind](draft)) if draft.kind in words else draft for draft in drafts]


def attested_by(log: ElectionLog, node: int, made: bytes) -> dict[str, Any]:
    digest, signature = attestation(log.eid, node, made)
    return {"digest": digest, "signature": signature}


def reworked(**changes: bytes | Callable[[ElectionLog], bytes]) -> Sealed:
    """The first voter's ballot on the board has other fields. A value may be a function of the log."""

    def make(log: ElectionLog) -> list[Record]:
        return with_board(log, [recast(log, **values(log, changes)), *log.bodies[1:]])

    return make


def recast(log: ElectionLog, **changes: bytes) -> bytes:
    """The first voter's ballot with other fields, signed by its own key."""
    ballot = parse_ballot(log.bodies[0])
    fields = {"eid": ballot.eid, "bpk": ballot.bpk, "prefix": ballot.prefix}
    fields |= {"credential": ballot.credential, "envelope": ballot.envelope} | changes
    return sign_cast(VOTERS[0], cast_frame(**fields))


def kind_at(export: bytes, index: int) -> str:
    """The kind of entry `index` of an export."""
    headers = [record.header for record in read_export(io.BytesIO(export)) if isinstance(record, EntryRecord)]
    return header_fields(headers[index - 1]).kind.decode()
