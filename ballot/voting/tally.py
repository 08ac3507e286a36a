"""The tally: the one document that states the count of an election's plain ballots, whatever its ballot scheme.

The leader, every node that recounts and every auditor make the document with the same function, so that it can be
compared byte for byte:

    {
      "version": 1,
      "election": "<eid in hex>",
      "ballots": {"published": n, "valid": n, "invalid": n},
      "weights": {"1": n},      valid ballots by their weight
      "registrars": [n],        only where there are groups: valid ballots by weight class
      "lot": "<32 bytes in hex>",   the seed of all lots, see `counting.lot`
      "questions": [...]        one result a question, see `counting.method`
      "paper": {...}            only where there are paper ballots or hands, see `Count._with_paper`
    }

`ballots` and `weights` count online ballots; the votes inside `questions` are sums of weights, without their point.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from copy import deepcopy
from dataclasses import dataclass
from typing import Any

from .counting import Tally
from .counting.conditions import Electorates, electorates, needs_roll
from .counting.lot import Seed
from .counting.result_types import CountDocument
from .counting.stability import could_change
from .counting.traits import traits_of
from .counting.withdrawal import Withdrawn
from .definitions import document
from .definitions.definition import Definition
from .franchise import Franchise
from .paper import EnteredPaper, PaperBatch, decode_paper
from .write_in import Marks

TALLY_VERSION = 1


@dataclass(frozen=True, slots=True)
class OpenedBallot:
    """A valid plain ballot. Its `seed` goes into the lot. `weight`, without its point, and `group` are its class."""

    seed: bytes
    answers: list[list[int | str]]
    weight: int
    group: str = ""


def count_document(
    definition: Definition,
    eid: bytes,
    votes: Iterable[OpenedBallot | None],
    roll: Electorates | None = None,
    paper: EnteredPaper | None = None,
    lot: bytes = b"",
    withdrawn: Withdrawn | None = None,
) -> bytes:
    """The count document, from all ballots in any order. None stands for an invalid one. `votes` is read once."""
    count = Count(definition, eid, lot)
    for vote in votes:
        count.add(vote)
    return count.document(roll, paper, withdrawn)


class Count:
    """A count under way. `lot` is the seed of the lots, in a scheme whose ballots have no seeds."""

    def __init__(self, definition: Definition, eid: bytes, lot: bytes = b"") -> None:
        self._eid, self._tally, self._lot = eid, Tally(definition.questions, definition.decimals or 0), Seed()
        self._valid = Counter(dict.fromkeys(definition.weight_classes(), 0))
        self._members = (
            electorates(definition.meeting.franchises, definition.decimals or 0) if definition.meeting else None
        )
        self._invalid = 0
        self._lot.add(lot)
        self._questions, self._has_one_office = definition.questions, bool(definition.one_office)

    def add(self, vote: OpenedBallot | None) -> None:
        """Adds a ballot, None for an invalid one. The order does not matter."""
        if vote is None:
            self._invalid += 1
            return
        self._tally.add(vote.answers, vote.weight, vote.group)
        self._lot.add(vote.seed)
        self._valid[vote.weight, vote.group] += 1

    def merge(self, other: Count) -> None:
        """Adds the ballots of another count of the same election."""
        self._tally.merge(other._tally)
        self._lot.add(other._lot.digest())
        self._valid.update(other._valid)
        self._invalid += other._invalid

    def document(
        self, roll: Electorates | None = None, paper: EnteredPaper | None = None, withdrawn: Withdrawn | None = None
    ) -> bytes:
        """The count document of the ballots so far. A motion may need the `roll` as it was at the close."""
        valid, invalid = self._valid.total(), self._invalid
        weights = Counter[str]()
        for (weight, _), ballots in self._valid.items():
            weights[str(weight)] += ballots
        has_groups = any(group for _, group in self._valid)
        counted = self._with_paper(paper, roll, withdrawn) or self._counted(self._tally, self._lot, roll, withdrawn)
        return document.encode(
            {
                "version": TALLY_VERSION,
                "election": self._eid.hex(),
                "ballots": {"published": valid + invalid, "valid": valid, "invalid": invalid},
                "weights": dict(weights),
                **({"registrars": list(self._valid.values())} if has_groups else {}),
                **counted,
            }
        )

    def answers(self, paper: EnteredPaper | None = None) -> list[Counter[Marks]]:
        """For each question, its answers with their votes."""
        return self.tally(paper).ballots()

    def tally(self, paper: EnteredPaper | None = None) -> Tally:
        """All valid ballots so far. Do not change it."""
        return self._tally_with(decode_paper(paper.document).batches if paper else ())

    def _tally_with(self, batches: Sequence[PaperBatch]) -> Tally:
        tally = deepcopy(self._tally) if batches else self._tally
        for batch in batches:
            for choice in batch.choices():
                tally.add(choice, batch.weight, batch.group)
        return tally

    def _counted(
        self, tally: Tally, lot: Seed, roll: Electorates | None, withdrawn: Withdrawn | None
    ) -> dict[str, Any]:
        return {"lot": lot.digest().hex(), "questions": tally.results(lot.digest(), roll, self._members, withdrawn)}

    def _with_paper(
        self, paper: EnteredPaper | None, roll: Electorates | None, withdrawn: Withdrawn | None
    ) -> dict[str, Any] | None:
        """`paper` has the number of these `ballots`, and their `votes`. For each question it has the same two, how many
        of the ballots are `spoilt`, and whether they `could_change` its outcome. None if there are no paper ballots.
        """
        if paper is None or not (batches := decode_paper(paper.document).batches):
            return None
        tally, lot = self._tally_with(batches), deepcopy(self._lot)
        lot.add(paper.seed(self._eid))
        counted, online = (self._counted(ballots, lot, roll, withdrawn) for ballots in (tally, self._tally))
        shares = []
        for number, question in enumerate(self._questions):
            share = _share([batch for batch in batches if question.is_for(batch.group)])
            spoilt = sum(batch.questions[number].spoilt for batch in batches)
            matters = could_change(
                question, online["questions"][number], counted["questions"][number], share["votes"], share["ballots"]
            )
            # With one office each, the seat may go to a runner-up, about whom nothing is proven.
            matters |= self._has_one_office and not traits_of(question.method).is_motion and share["votes"] > 0
            shares.append(share | {"spoilt": spoilt, "could_change": matters})
        return counted | {"paper": _share(batches) | {"questions": shares}}


def _share(batches: Sequence[PaperBatch]) -> dict[str, int]:
    return {
        "ballots": sum(len(batch.voters) for batch in batches),
        "votes": sum(len(batch.voters) * batch.weight for batch in batches),
    }


def valid_ballots(definition: Definition, tally: CountDocument) -> dict[Franchise, int]:
    """How many valid ballots a count document states for each franchise."""
    ballots = tally.get("registrars") or [tally["weights"][str(weight)] for weight, _ in definition.weight_classes()]
    return dict(zip(definition.franchises(), ballots, strict=True))


def is_counted_with_roll(definition: Definition) -> bool:
    return any(needs_roll(question) or question.groups for question in definition.questions)
