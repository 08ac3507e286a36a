"""Generates ballots that a committee has confirmed, or has typed without a call for nominations.

`test_confirmed_ballots.py` runs this file with 0.5.0's code. It prints a line for each ballot that this version
accepts: its seed, its stored drafts, and who is unopposed in each.
"""

import dataclasses
import json
import random
import sys
from contextlib import suppress

from msgspec import UNSET

from ballot.voting import nomination_tables as n
from ballot.voting.contests.model import Detail, DraftCandidate, DraftContest, NominationTerms, Nominee
from ballot.voting.definitions.question import DefinitionError
from ballot.voting.life_cycle import CANCELLED, DRAFT, TALLIED
from ballot.voting.nominations import CallText, ContestLink

if __name__ == "__main__":  # These are their places in 0.5.0.
    from ballot.voting.contests import checks
    from ballot.voting.contests.sources import BallotSources, StoredDraft
    from ballot.voting.definitions.draft import DraftChange, ElectionDraft, amended, decode_draft, encode_draft
else:
    from ballot.voting.candidacies.sources import BallotSources, StoredDraft
    from ballot.voting.drafts.documents import decode_draft, encode_draft
    from ballot.voting.drafts.draft import ElectionDraft
    from ballot.voting.drafts.editing import amended
    from ballot.voting.drafts.requests import DraftChange
    from ballot.voting.leader import checks

HOST = bytes(16)
SPELLINGS = [
    ["Ada Berg", "ada berg", "Ada  Berg"],
    ["Pat O'Neil", "Pat O\u2019Neil"],
    ["Jan de Vries", "Jan De Vries"],
    *([name] for name in ("Bo", "Cy", "Di", "Ed", "Flo")),
]
FIRMS = ["Lloyd's", "Lloyd\u2019s", "LLOYD'S", "Rolls-Royce", "Rolls\u2013Royce", "Acme", ""]


class Case:
    """An election, or a meeting with several votes. Its seed gives the same one in both versions."""

    def __init__(self, seed):
        self._random = random.Random(seed)
        self.is_meeting = self._chance(0.4)
        self.has_call = self._chance(0.6)
        self.one_office = self._chance(0.7)
        self.rule = "elected" if self._chance(0.85) else "yes_no"
        self.links = []
        self.nominees = []
        votes = [bytes([number]) * 16 for number in range(1, 4)] if self.is_meeting else [HOST]
        sizes = (1, 1, 2) if self.is_meeting else (1, 2, 3)
        self.contests = {HOST: []}
        for vote in votes:
            self.contests[vote] = [self._contest(vote, f"c{number}") for number in range(self._random.choice(sizes))]
        self.first_vote = self._random.choice(["waiting", "waiting", "counted", "annulled", "cancelled"])

    def _chance(self, share):
        return self._random.random() < share

    def _kinds(self):
        if not self.has_call:
            return ["unopposed", "unopposed", "typed"]
        return ["nominations"] * 4 + ["unopposed", "typed"] if self.links else ["nominations"]

    def _contest(self, vote, key):
        seats = self._random.choice([1, 1, 2, 3])
        kind = self._random.choice(self._kinds())
        people = self._random.sample(range(len(SPELLINGS)), seats + self._chance(0.25) - self._chance(0.15))
        rules = {"seats": seats}
        if labels := self._random.choice([None, None, None, "terms", "terms", "seat_names"]):
            rules[labels] = sorted(self._random.choices(["Long", "Short"], k=seats))
        details = [Detail("Firm", at_most=1, sitting=self._random.sample(FIRMS[:-1], self._chance(0.3)))]
        details = self._random.choice([[], details, details, [Detail("Firm", at_least=1)]])
        candidates = []
        for person in people:
            name = self._random.choice(SPELLINGS[person])
            answers = {"Firm": firm} if details and (firm := self._random.choice(FIRMS)) else {}
            if kind == "nominations" and self._chance(0.75):
                self._nominate(name, person, answers)
            else:
                candidates.append(DraftCandidate(name, details=answers))
        if kind == "nominations":
            self.links.append(ContestLink(vote, key))
        return DraftContest(
            f"Office {vote[0]}{key}",
            "approval",
            candidates,
            key,
            rules=rules,
            write_ins=int(self._chance(0.15)),
            nominations=NominationTerms(details=details) if kind == "nominations" else None,
            details=[] if kind == "nominations" else details,
            unopposed=kind == "unopposed",
        )

    def _nominate(self, name, person, answers):
        """She is one member under all her spellings, another member for each of them, or not on the roll."""
        member = self._random.choice([f"member {person}", f"member {name}", ""])
        key = f"n{len(self.nominees)}"
        row = n.Nomination(HOST, len(self.links), key.encode(), state="accepted")
        self.nominees.append((row, Nominee(key, name, member, details=answers)))

    def stored_drafts(self):
        documents = {}
        for vote, contests in self.contests.items():
            across_meeting = (self.one_office and vote != HOST) or UNSET
            draft = ElectionDraft("Vote", [], 0, 0, one_office=self.one_office or UNSET, across_meeting=across_meeting)
            draft = amended(draft, DraftChange(contests=contests)) if contests else draft
            documents[vote.hex()] = encode_draft(draft, unfinished=True).decode()
        return documents

    def sources(self, documents, **fields):
        drafts = {bytes.fromhex(vote): StoredDraft(decode_draft(text.encode())) for vote, text in documents.items()}
        call = n.NominationCall(HOST, is_on_ballot=True) if self.has_call else None
        text = CallText([], self.rule if call else "elected", contests=self.links)
        return BallotSources(HOST, call, text, drafts, self.nominees, now_us=0, **fields)

    def after_first_vote(self, sources, opened):
        """The meeting once that vote was held with the ballot `opened`, or was cancelled."""
        if not self.is_meeting or self.first_vote == "waiting":
            return sources
        vote = list(sources.drafts)[1]
        ballot = decode_draft(opened.encode())
        if not ballot.questions:
            return sources
        changes = {"status": CANCELLED} if self.first_vote == "cancelled" else {"status": TALLIED, "fixed": ballot}
        if "is_annulled" in StoredDraft._fields:
            changes["is_annulled"] = self.first_vote == "annulled"
        return dataclasses.replace(sources, drafts={**sources.drafts, vote: sources.drafts[vote]._replace(**changes)})


def unopposed_in(sources):
    waiting = [vote for vote, stored in sources.drafts.items() if stored.status is DRAFT]
    return [[position.names for position in sources.unopposed(vote) if position.names] for vote in waiting]


def confirmed_case(seed):
    """Raises DefinitionError if the drafts cannot be stored, or their ballot cannot be confirmed."""
    from ballot.projections.ballot_sources import ballot_words
    from ballot.voting.definitions.draft import encode_ballot

    case = Case(seed)
    documents = case.stored_drafts()
    sources = case.sources(documents, words=ballot_words)
    if case.has_call:
        checks._check_ballots(sources)
    opened = encode_ballot(sources.derived(list(sources.drafts)[case.is_meeting]), 1).decode()
    unopposed = unopposed_in(case.after_first_vote(sources, opened))
    return {"seed": seed, "documents": documents, "opened": opened, "unopposed": unopposed}


if __name__ == "__main__":
    for seed in range(int(sys.argv[1])):
        with suppress(DefinitionError):
            print(json.dumps(confirmed_case(seed)))
