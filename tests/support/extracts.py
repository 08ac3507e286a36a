"""Made-up logs with labels, and extracts of them and of a town's log."""

from hashlib import sha256

from ballot.client.account import Account
from ballot.ledger.decision import NewEvent
from ballot.ledger.format import rsa
from ballot.ledger.format.checkpoint import Checkpoint, latest_cosignature_s
from ballot.ledger.format.entry import ZERO_HASH, encode_map, header_fields, leaf_of, parse, split_labels
from ballot.ledger.format.frame import frame
from ballot.ledger.format.merkle import Tree, leaf_hash
from ballot.replay.export.records import CheckpointRecord, EntryRecord, WithheldRecord
from ballot.replay.export.withholding import Withholding
from ballot.schemes.blind.voting.trustee import release_message
from ballot.voting.definitions.definition import election_id
from ballot.voting.definitions.meeting import Census, InMeeting
from ballot.voting.extracts import Extract, labelled, labels_for
from ballot.voting.labels import label_of
from ballot.voting.readable import named_election
from tests.support.town import Town
from tests.support.waiting import until
from tests.world.cluster import TrusteeCluster
from tests.world.election import ELECTION
from tests.world.keys import trustee_key
from tests.world.log import ORIGIN, STEP_US, Draft, Log, sign

FOREIGN = b"f" * 16
FOREIGN_DRAFT = Draft("ElectionDrafted", {"election": FOREIGN, "organiser": b"o" * 16}, b"sealed")
DISGUISES = {"own label": None, "no label": b"", "foreign label": label_of(FOREIGN)}
"""The labels that a node may give an entry which it wants to withhold. None stands for the right ones."""


def disguised(index, disguise):
    """Returns the `wrong_labels` of a log in which this entry has one of the DISGUISES."""
    return {} if DISGUISES[disguise] is None else {index: DISGUISES[disguise]}


def annulled_vote(n, *, is_labelled=True, wrong_labels=None):
    """Returns nodes with a meeting's vote for the trustee's key `n`. Its last entry annuls it, after the board."""
    cluster = TrusteeCluster()
    cluster.is_labelled = is_labelled
    cluster.wrong_labels = wrong_labels or {}
    cluster.hold(n, opens_us=0, meeting=InMeeting(FOREIGN.hex(), [Census("", 1, 0, 3)]))
    fields = {"election": ELECTION, "eid": election_id(cluster.definition), "meeting": FOREIGN, "by": b"", "reason": ""}
    cluster.append("VoteAnnulled", fields)
    return cluster


def entries_in(records):
    return [parse(record.header, record.public) for record in records if isinstance(record, EntryRecord)]


def with_labels(records, wrong_labels=None):
    """Seals the same entries again, as a leader that writes labels. `wrong_labels` has others for some indexes."""
    old_tree, tree, prev_hash, sealed = Tree(), Tree(), ZERO_HASH, []
    for record in records:
        if isinstance(record, EntryRecord):
            entry = parse(record.header, record.public)
            public = _released_again(entry, old_tree, tree)
            old_tree.append(leaf_hash(entry.leaf))
            labels = (wrong_labels or {}).get(old_tree.size, labelled(NewEvent(entry.kind, public)).labels)
            fields = header_fields(entry.header)._replace(labels=labels, public_hash=_hash(public), prev_hash=prev_hash)
            header = frame("entry", *(fields if labels else fields[:4] + fields[5:]))
            tree.append(leaf_hash(leaf_of(header)))
            prev_hash, record = _hash(header), EntryRecord(header, public)
        elif isinstance(record, CheckpointRecord):
            time_us = latest_cosignature_s(record.note) * STEP_US
            record = CheckpointRecord(sign(Checkpoint(ORIGIN, tree.size, tree.root()), time_us=time_us))
        sealed.append(record)
    return sealed


def _hash(data):
    return sha256(data).digest()


def _released_again(entry, old_tree, tree):
    """Returns the payload. If a trustee rightly signed the old root in it, she signs the new one."""
    if entry.kind != "TrusteeKeyReleased":
        return entry.public
    eid, size, number = (entry.fields[name] for name in ("eid", "size", "number"))
    try:
        key = trustee_key(number)
        rsa.verify(rsa.modulus(key), entry.fields["signature"], release_message(eid, size, old_tree.root(size)))
    except ValueError, LookupError, rsa.BadSignature:
        return entry.public
    root = tree.root(size)
    return encode_map(entry.fields | {"root": root, "signature": rsa.sign(key, release_message(eid, size, root))})


def family_of(records, election):
    """Finds the elections that an audit of this one needs, from the log alone."""
    entries = entries_in(records)
    elections = {label_of(name): name for name in map(named_election, entries) if name}
    needs = {}
    for entry in entries:
        linked = {elections[label] for label in split_labels(labels_for(entry)) if label in elections}
        originals = {entry.fields["original"]} if entry.kind == "ElectionReissued" else set()
        for name in linked:
            needs.setdefault(name, set()).update(linked, originals)
    family, waiting = set(), [election]
    while waiting:
        if (name := waiting.pop()) not in family:
            family.add(name)
            waiting += needs.get(name, ())
    return frozenset(family)


def extract_of(records, election):
    """Returns what an honest server gives the readers of this election."""
    return list(Withholding(Extract(family_of(records, election))).select(records))


def withholding(records, *indexes):
    """Returns the records with only the leaves of these entries."""
    result, index = [], 0
    for record in records:
        index += isinstance(record, EntryRecord | WithheldRecord)
        is_hidden = isinstance(record, EntryRecord) and index in indexes
        result.append(WithheldRecord(leaf_of(record.header)) if is_hidden else record)
    return result


def beside_another(log, draft=FOREIGN_DRAFT):
    """Returns the records of a log in which somebody else drafts an election at the end."""
    return Log([*log.drafts, draft]).records()


async def download_extract(town: Town, account: Account | None, election: str = "") -> bytes:
    """Downloads what this account gets, once it has all that is committed."""
    await town.all_applied()
    index = town.organiser_account.api.index

    async def is_covered():
        return (await town.ask("GET", "/api/ledger/export/size", town.organiser_account)).json["entries"] >= index

    await until(is_covered)
    answer = await town.ask("GET", "/api/ledger/export" + (f"?election={election}" if election else ""), account)
    assert answer.status == 200, answer.body
    return answer.body
