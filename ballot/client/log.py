"""Reads the log from nodes that may lie: every checkpoint and every entry is verified."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from functools import partial
from typing import Any

from ..ledger.format import receipt as receipts
from ..ledger.format.base64url import b64, unb64
from ..ledger.format.checkpoint import Checkpoint, parse_body, read_note
from ..ledger.format.entry import Entry, leaf_hash_of, parse
from ..ledger.format.proof import ProofError, verify_inclusion
from ..ledger.format.recovery import KIND as RECOVERED
from ..ledger.format.succession import places
from ..ledger.raft.quorum import has_majority
from ..voting.attestation import confirmers
from .api import NoAnswer, Public, Refused, Reply
from .trust import Fork, ShownChange, Trust, UnconfirmedRecovery, Untrusted, doubting, note_of, number_in
from .waiting import until
from .wallet import Store

CHECKPOINT_RECORD, MEMBERS_RECORD = "checkpoint", "members"
PATIENCE_S = 20.0
MOST_CHANGES = 10_000

Ask = Callable[[str, Mapping[str, int]], Awaitable[Reply]]
"""Asks one node, or any of them, for this path with this query."""


class Log:
    """One client's view of the log.

    It stores the newest checkpoint, so that it notices a changed log in later runs too, and the list of members, so
    that it need not read all changes again.
    """

    def __init__(self, public: Public, trust: Trust, store: Store) -> None:
        self.public, self.trust, self._store = public, trust, store
        kept = store.load(CHECKPOINT_RECORD)
        trust.resume(parse_body(kept) if kept is not None else None, store.load(MEMBERS_RECORD))
        self._may_be_lost = kept is not None and len(trust.succession.members.nodes) == 1
        self._offered: Any = None
        self._verifying = asyncio.Lock()

    def offer(self, shown: Any) -> None:
        """Takes a consistency proof that a node has shown unasked. If it is the one that is needed next, it is verified
        like any other, and saves a request.
        """
        self._offered = shown

    async def _consistency(self, old: int, new: int) -> tuple[list[bytes], int]:
        shown, self._offered = self._offered, None
        if isinstance(shown, dict) and (shown.get("old"), shown.get("new")) == (old, new):
            with doubting("the consistency proof"):
                return [unb64(node) for node in shown["proof"]], number_in(shown, "members")
        return await consistency_proof(self.public.get, old, new)

    async def believe(self, note: bytes) -> Checkpoint:
        """Verifies a note and returns its checkpoint.

        A majority of the members at its size must have signed it, and it must continue what was seen before. Changes of
        members up to there are verified too. Raises Untrusted (Fork, UnconfirmedRecovery), NoAnswer.
        """
        # A proof links the note to what was known when the proof was requested. If that has moved since, the proof
        # fails through no fault of the node. So tasks take turns, and start again if another Log moved a shared Trust.
        async with self._verifying:
            while True:
                known = self.trust.newest, self.trust.succession
                try:
                    return await self._believe(note)
                except Untrusted:
                    if (self.trust.newest, self.trust.succession) == known:
                        raise

    async def _believe(self, note: bytes) -> Checkpoint:
        checkpoint, proof = self._signed(note), list[bytes]()
        if checkpoint is not None and self._may_be_lost:
            # A lone node may have been restored since the last run, and could then prove nothing about what was kept.
            self.trust.forget_restored(await self._changes_of(self.public.get, checkpoint.size, after=1))
            self._may_be_lost = False
        if checkpoint is not None:
            proof, newest = await self._consistency(*self.trust.span(checkpoint))
            # The nodes that signed may have been removed since, and their old keys may have been stolen.
            if newest <= self.trust.succession.newest:
                return self._follow(checkpoint, proof)
        failure = await self._follow_changes(note)
        if failure is None:
            return self.trust.verify(note)
        if checkpoint is None or isinstance(failure, UnconfirmedRecovery):
            raise failure
        return self._follow(checkpoint, proof)  # A node spoke of changes that nobody could prove.

    async def receipt(self, text: bytes, body: bytes) -> int:
        """The index of this very ballot in the log, proven by the receipt. Raises Untrusted, NoAnswer."""
        await self.believe(note_of(text))
        return self.trust.receipt(text, body)[0]

    async def has_lost(self, text: bytes) -> bool:
        """Tells whether a recovery has lost the entry of a stored receipt. Raises Untrusted, Refused, NoAnswer.

        A request about the entry shows whose it is, so that is the last resort.
        """
        checkpoint = await self.checkpoint(1)
        size = checkpoint.size
        if all(change.kind != RECOVERED for change in await self._changes_of(self.public.get, size, after=1)):
            return False
        with doubting("the receipt"):
            receipt = receipts.parse(text)
            earlier = read_note(receipt.note)
        if earlier.size <= size:
            proof, _ = await consistency_proof(self.public.get, earlier.size, size)
            if self.trust.continues(earlier, proof):
                return False
        index = receipt.index + 1
        return index > size or await self._proven_leaf(index, checkpoint) != leaf_hash_of(receipt.header)

    async def _proven_leaf(self, index: int, checkpoint: Checkpoint) -> bytes:
        """Finds an entry's hash in the proof that adds it to the tree. Reading the entry may need a login."""
        hashes, _ = await consistency_proof(self.public.get, index - 1, index)
        proof = await inclusion_proof(self.public.get, index, checkpoint.size)
        for leaf in hashes:
            with suppress(ProofError):
                verify_inclusion(leaf, index - 1, checkpoint.size, proof, checkpoint.root)
                return leaf
        raise Untrusted(f"entry {index} is not in the log")

    def _signed(self, note: bytes) -> Checkpoint | None:
        try:
            return self.trust.verify(note)
        except Untrusted:
            return None

    def _follow(self, checkpoint: Checkpoint, proof: list[bytes]) -> Checkpoint:
        self.trust.follow(checkpoint, proof)
        self._store.save(CHECKPOINT_RECORD, self.trust.newest.body())
        return checkpoint

    async def checkpoint(self, at_least: int) -> Checkpoint:
        """A verified checkpoint with at least so many entries. Raises Untrusted, NoAnswer if none comes in time."""

        async def look() -> Checkpoint | None:
            return self.trust.newest if await self._newest() >= at_least else None

        return await until(look, PATIENCE_S, f"no checkpoint covers entry {at_least} yet")

    async def entry(self, index: int, *, anonymously_of: bytes = b"") -> Entry:
        """Returns entry `index`, proven to be in a log that a majority signed. Raises Untrusted, Refused, NoAnswer.

        `anonymously_of`: it never sends a login, and names this eid instead. That is enough for some kinds.
        """
        checkpoint = await self.checkpoint(index)

        def reaches(reply: Reply) -> None:
            if number_in(reply.json(), "last") < index:
                raise NoAnswer(f"this node has not reached entry {index}")

        query = {"from": index, "to": index} | ({"eid": b64(anonymously_of)} if anonymously_of else {})
        reply = await self.public.get("/api/ledger/entries", query, reaches, as_member=not anonymously_of)
        proof = await inclusion_proof(self.public.get, index, checkpoint.size)
        return self.trust.entry(*_only(reply, index), index, checkpoint, proof)

    async def proven(self, index: int, shown: Any) -> Entry:
        """The same, where a node has shown it unasked, with a checkpoint's `note` and the `proof`."""
        with doubting(f"entry {index}"):
            header, public, note = unb64(shown["header"]), unb64(shown["public"]), str(shown["note"]).encode()
            proof = [unb64(node) for node in shown["proof"]]
        self.offer(shown.get("consistency"))
        return self.trust.entry(header, public, index, await self.believe(note), proof)

    async def told(self, index: int, kind: str, fields: Mapping[str, Any], *, anonymously_of: bytes = b"") -> Entry:
        """Entry `index`, which must be of this kind and say this. Raises Untrusted, NoAnswer."""
        entry = await self.entry(index, anonymously_of=anonymously_of)
        if entry.kind != kind or any(entry.fields.get(name) != value for name, value in fields.items()):
            raise Untrusted(f"entry {index} is not the {kind} that was spoken of")
        return entry

    async def confirm_opening(self, election: bytes, eid: bytes) -> None:
        """Checks that a majority of the nodes opened this election. An entry in the log is not enough: it may be void.

        Raises Untrusted, NoAnswer, and Refused if the node that is asked knows no such opening.
        """

        def is_recent(reply: Reply) -> None:
            if number_in(reply.json(), "members") < self.trust.succession.newest:
                raise NoAnswer("this node does not know the newest members yet")

        said = (await self.public.get(f"/api/ledger/openings/{b64(eid)}", check=is_recent)).json()
        await self.require_confirmed(election, eid, said)

    async def require_confirmed(self, election: bytes, eid: bytes, said: Any) -> None:
        """The same, with the confirmations that a node has shown. Raises Untrusted, NoAnswer."""
        if number_in(said, "members") > self.trust.newest.size:
            await self.checkpoint(said["members"])
        with doubting("the confirmations do not parse"):
            signatures = {one["node"]: unb64(one["signature"]) for one in said["confirmations"]}
        members = self.trust.succession.members
        if not has_majority(confirmers(members, election, eid, signatures), members.conf.voters):
            raise Untrusted("no majority of the nodes confirms this opening")

    async def _newest(self) -> int:
        """Verifies a node's newest checkpoint. Returns the largest size seen so far."""
        try:
            reply = await self.public.get("/api/ledger/checkpoint")
        except Refused as error:
            if error.refusal == "NoCheckpoint":
                return 0
            raise
        await self.believe(reply.body)
        return self.trust.newest.size

    # -- changes of members

    async def _follow_changes(self, note: bytes) -> Exception | None:
        """Asks one node after another to prove the changes of members up to `note`. Returns what failed."""
        failures: list[Exception] = []
        for node in self.public.nodes:
            try:
                await self._follow_changes_of(partial(self.public.get_at, node), note)
            except (Untrusted, Refused, NoAnswer) as error:
                failures.append(error)
            else:
                return None
        return min(failures, key=_rank)

    async def _follow_changes_of(self, ask: Ask, note: bytes) -> None:
        with doubting("the checkpoint"):
            claimed = read_note(note)
        try:
            changes = [await _shown(ask, entry, claimed.size) for entry in await self._changes_of(ask, claimed.size)]
            proof, _ = await consistency_proof(ask, *self.trust.span(claimed))
            self.trust.follow_changes(changes, note, proof)
        except Untrusted, Refused:
            if not await self._start_over(ask, note, claimed.size):
                raise
        self._store.save(MEMBERS_RECORD, self.trust.kept())
        self._store.save(CHECKPOINT_RECORD, self.trust.newest.body())

    async def _start_over(self, ask: Ask, note: bytes, size: int) -> bool:
        """Follows the log anew if a recovery may have lost what was seen of it, and tells whether it did."""
        try:
            entries = await self._changes_of(ask, size, after=1)
            if not any(map(self.trust.may_have_lost, entries)):
                return False
        except Untrusted, Refused, NoAnswer:
            return False  # The first failure says more, and may be a fork.
        changes = [await _shown(ask, entry, size) for entry in entries]
        proof, _ = await consistency_proof(ask, 1, size)
        self.trust.start_over(changes, note, proof)
        return True

    async def _changes_of(self, ask: Ask, size: int, after: int = 0) -> list[Entry]:
        """Returns the unproven membership entries that this node shows up to `size`: by default, only the new ones."""
        found: list[Entry] = []
        while len(found) <= MOST_CHANGES:
            first = (found[-1].index if found else after or self.trust.succession.newest) + 1
            reply = await ask("/api/ledger/members", {"from": first})
            if number_in(reply.json(), "last") < size:
                raise NoAnswer(f"this node has not reached entry {size}")
            with doubting("an entry that was shown"):
                page = [parse(header, public) for header, public in _entries(reply)]
            if not page or page[0].index > size:
                return found
            if page[0].index < first:
                raise Untrusted("the members shown are out of order")
            found += [entry for entry in page if entry.index <= size]
        raise Untrusted("the members change without end")


async def _shown(ask: Ask, entry: Entry, size: int) -> ShownChange:
    inclusion = await inclusion_proof(ask, entry.index, size)
    if entry.kind == RECOVERED:
        return ShownChange(entry, inclusion)
    with doubting("the members"):
        announced, signed = places(entry)
    reply = await ask("/api/ledger/entries", {"from": announced, "to": announced})
    with doubting("an entry that was shown"):
        announcement = parse(*_only(reply, announced))
    proof = await inclusion_proof(ask, announced, size)
    return ShownChange(entry, inclusion, announcement, proof, (await consistency_proof(ask, signed, size))[0])


async def inclusion_proof(ask: Ask, index: int, size: int) -> list[bytes]:
    return _hashes(await ask("/api/ledger/proof/inclusion", {"index": index, "size": size}))


async def consistency_proof(ask: Ask, old: int, new: int) -> tuple[list[bytes], int]:
    """The consistency proof, and the index of the newest membership entry up to `new`, as a node says."""
    if old == new:
        return [], 0
    reply = await ask("/api/ledger/proof/consistency", {"old": old, "new": new})
    return _hashes(reply), number_in(reply.json(), "members")


async def first_entry(public: Public) -> tuple[bytes, bytes]:
    """Header and public payload of entry 1, as a node shows it. Raises Untrusted, Refused, NoAnswer."""
    return _only(await public.get("/api/ledger/entries", {"from": 1, "to": 1}), 1)


def _rank(failure: Exception) -> int:
    """Which failure to report if no node could prove the members: the gravest first, then those that may go away."""
    kinds = (UnconfirmedRecovery, Fork, NoAnswer, Untrusted, Refused)
    return next(rank for rank, kind in enumerate(kinds) if isinstance(failure, kind))


def _only(reply: Reply, index: int) -> tuple[bytes, bytes]:
    """Header and public payload of the one entry that was asked for."""
    with doubting("the entries shown do not parse"):
        if any("leaf" in view for view in reply.json()["entries"]):
            raise Refused(403, "NotAReader", f"entry {index} is withheld from this login")
    entries = _entries(reply)
    if len(entries) != 1:
        raise Untrusted(f"entry {index} was not shown")
    return entries[0]


def _entries(reply: Reply) -> list[tuple[bytes, bytes]]:
    with doubting("the entries shown do not parse"):
        return [(unb64(fields["header"]), unb64(fields["public"])) for fields in reply.json()["entries"]]


def _hashes(reply: Reply) -> list[bytes]:
    with doubting("a proof does not parse"):
        return [unb64(node) for node in reply.json()["proof"]]
