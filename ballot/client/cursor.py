"""Reads the log in order. A withheld entry has no link to the one before, so the tree proves each page."""

from collections.abc import AsyncIterator, Collection

from ..ledger.format.base64url import b64, unb64
from ..ledger.format.entry import Entry, parse
from ..ledger.format.proof import HASH_SIZE, CompactRange, verify_consistency
from ..ledger.format.withheld import Withheld, parse_leaf
from ..voting.completeness import Completeness
from ..voting.readable import named_election
from .api import NoAnswer, Reply
from .log import Log, consistency_proof, inclusion_proof
from .trust import Untrusted, doubting


class Cursor:
    """A place in the log. With an `election` it asks only for that one's family.

    `position` is the next entry. `extract` names the elections that the last page could show.
    """

    def __init__(self, position: int, election: bytes = b"") -> None:
        self.position = position
        self._election = election
        self.extract = ""
        self._peaks: bytes | None = None

    async def read(self, log: Log, last: int) -> list[Entry | Withheld]:
        """Returns the next page, which may end before `last`. Raises Untrusted, Refused, NoAnswer.

        It is proven to stand right after the pages before, in a log that a majority signed.
        """
        checkpoint = await log.checkpoint(last)
        page = await self._page(log, last)
        tree = CompactRange(self.position - 1, await self._peaks_before(log))
        tree.extend(entry.leaf for entry in page)
        proof, _ = await consistency_proof(log.public.get, tree.size, checkpoint.size)
        with doubting("the entries shown are not those of the log"):
            verify_consistency(tree.size, checkpoint.size, tree.root(), checkpoint.root, proof)
        self.position = tree.size + 1
        self._peaks = tree.peaks
        return page

    async def _peaks_before(self, log: Log) -> bytes:
        """Returns the subtrees to the left. They are the path of the last leaf, and need no trust."""
        if self._peaks is not None:
            return self._peaks
        path = await inclusion_proof(log.public.get, self.position, self.position)
        if list(map(len, path)) != [HASH_SIZE] * (self.position - 1).bit_count():
            raise Untrusted("a proof has the wrong length")
        return b"".join(reversed(path))

    async def _page(self, log: Log, last: int) -> list[Entry | Withheld]:
        """Returns the unproven entries that a node shows, and at least one."""

        def has_them(reply: Reply) -> None:
            with doubting("the entries shown do not parse"):
                if not reply.json()["entries"]:
                    raise NoAnswer(f"this node has not reached entry {last}")

        query: dict[str, int | str] = {"from": self.position, "to": last}
        if self._election:
            query |= {"election": b64(self._election), "widen": 1}
        answer = (await log.public.get("/api/ledger/entries", query, has_them, as_member=True)).json()
        indexes = range(self.position, last + 1)
        with doubting("an entry that was shown"):
            page = [
                parse_leaf(index, unb64(view["leaf"]))
                if "leaf" in view
                else parse(unb64(view["header"]), unb64(view["public"]))
                for index, view in zip(indexes, answer["entries"], strict=False)
            ]
            self.extract = str(answer.get("extract", ""))
        for index, entry in zip(indexes, page, strict=False):
            if entry.index != index:
                raise Untrusted(f"entry {entry.index} does not follow the one before")
        return page


async def entries_after(
    log: Log, start: Entry, at_least: int, vital_kinds: Collection[str] = ()
) -> AsyncIterator[Entry]:
    """Yields the entries that are shown after a proven one, up to a checkpoint of `at_least` entries.

    None of its election may be withheld. Before labels that cannot be told, so none of the `vital_kinds` may be.
    Raises Untrusted, Refused, NoAnswer.
    """
    last = (await log.checkpoint(at_least)).size
    cursor = Cursor(start.index + 1, named_election(start))
    completeness = Completeness()
    completeness.show(start)
    while cursor.position <= last:
        for entry in await cursor.read(log, last):
            if isinstance(entry, Entry):
                yield entry
            elif gap := completeness.withhold(entry):
                raise Untrusted(str(gap))
            elif entry.bare_header and entry.bare_header.kind in vital_kinds:
                raise Untrusted(
                    f"entry {entry.index} ({entry.bare_header.kind}) is withheld and older than labels, so it may "
                    "belong to this election. Only an admin's login shows it"
                )
