"""Named votes with further rounds in one log, decided as the leader does.

>>> log = Rounds()
>>> first = log.hold([office("Chair?", "Ada Bo Cy", needs=">1/2")], {"Ada": 4, "Bo": 3, "Cy": 2})
>>> log.count(log.next_round(first), {"Ada": 4, "Bo": 5})
>>> log.seats(first)
[['Bo']]
"""

from collections import Counter, defaultdict
from contextlib import nullcontext
from dataclasses import replace as changed
from functools import cache
from unittest.mock import patch

from msgspec import UNSET
from msgspec.structs import replace

from ballot.ledger.decision import Refusal
from ballot.ledger.format.base64url import b64
from ballot.ledger.format.entry import decode_map
from ballot.schemes.open.voting.ballot import plain_ballot
from ballot.schemes.open.voting.definition import with_classes
from ballot.voting import commands as c
from ballot.voting import tables as t
from ballot.voting.counting.conditions import electorates
from ballot.voting.decide import reads
from ballot.voting.definitions.definition import Question, Roll, decode_definition, encode_definition
from ballot.voting.drafts.documents import common_definition, encode_ballot, encode_draft
from ballot.voting.drafts.draft import ElectionDraft
from ballot.voting.drafts.editing import amended
from ballot.voting.drafts.requests import DraftChange
from ballot.voting.franchise import Franchise
from ballot.voting.further_rounds.rounds import Chain, chained
from ballot.voting.further_rounds.second_round import next_question, with_field
from ballot.voting.further_rounds.standing import changes_before_count, standings
from ballot.voting.leader import leading_rounds
from ballot.voting.leader.leading_rounds import Family, decide_in_family, family_rows
from ballot.voting.leader.rounds import OpenedRound
from ballot.voting.tally import Count
from tests.world.election import ORGANISER, Voter, attestation, root_of
from tests.world.life import stuff
from tests.world.log import ORIGIN, START_US, STEP_US, Draft, Log, OnlyWhatWasRead, founded, salt_of
from tests.world.named import ballot_of


class Refused(Exception):
    pass


def office(text, names, method="plurality", **rules):
    return Question(text, method, names.split(), 1 if method == "plurality" else len(names.split()), rules)


def motion(text, **rules):
    return Question(text, "motion", ["Yes", "No"], 1, rules)


def members(*classes):
    """One for each (weight, group)."""
    return [Voter(number, *terms) for number, terms in enumerate(classes)]


class Rounds(Log):
    """Unless `is_upgraded`, it writes what version 0.4 wrote. Unless `is_careful`, it knows of no decision."""

    def __init__(self, *, is_upgraded=True):
        super().__init__(founded())
        self.is_upgraded, self.is_careful = is_upgraded, True
        self.drafted, self.rolls, self._salts, self._ballots, self._drafted_at = {}, {}, {}, {}, {}
        self.carry_out(c.RegisterUser(self.key(), ORGANISER, b"t" * 32, "organiser@example.org", b"hash"))
        self.carry_out(c.GrantRole(self.key(), ORGANISER, "organiser", b""))

    def key(self):
        return stuff(16, "key", len(self.entries))

    def lead(self, command, family=None):
        """Raises Refused."""
        family = family or (self.family() if self.is_careful else Family())
        view = OnlyWhatWasRead(self.state, [*reads(command), *family_rows(family, command)])
        now_us = START_US + (len(self.entries) + 1) * STEP_US
        with nullcontext() if self.is_upgraded else patch.object(leading_rounds, "_rules_to_fix", return_value=None):
            events = decide_in_family(family, view, command, now_us)
        if isinstance(events, Refusal):
            raise Refused(f"{events.name}: {events.detail}")
        self.extend(Draft(event.kind, decode_map(event.public), event.private) for event in events)

    def draft(self, draft, voters):
        election = self.key()
        self._salts[election] = self.carry_out(c.DraftElection(election, ORGANISER, encode_draft(draft))).salt
        self._drafted_at[election] = len(self.entries)
        roll = [c.NewVoter(own.id, own.tag, own.address, b"s" * 32, own.weight, group=own.group) for own in voters]
        self.carry_out(c.AddVoters(self.key(), election, ORGANISER, roll))
        self.drafted[election], self.rolls[election] = draft, voters
        return election

    def open(self, election, by=ORGANISER):
        draft, leaves = self.drafted[election], sorted(voter.leaf for voter in self.rolls[election])
        common = common_definition(draft, Roll(len(leaves), root_of(leaves).hex()), ORIGIN, self.entries[0].hash.hex())
        definition = encode_definition(with_classes(common, sorted(self._classes(election))))
        document = encode_ballot(draft, self._drafted_at[election]) if draft.contests else encode_draft(draft)
        frozen = document, definition, leaves, root_of(leaves), []
        salt = salt_of(len(self.entries) + 1) if draft.contests else self._salts[election]  # The opening seals it anew.
        self.lead(c.OpenElection(election, by, *frozen, draft_changes=1, draft_salt=salt))
        return election

    def count(self, election, votes):
        """A vote is "Ada Bo, Yes" for two questions. They come in the order of the roll, perhaps with counts."""
        row = self.state.get(t.Election, election)
        definition, cast = decode_definition(row.definition), []
        count = Count(definition, row.eid)
        for voter, vote in zip(self.rolls[election], _listed(votes), strict=False):
            marked = zip(definition.questions, vote.split(","), strict=True)
            ballot = ballot_of(voter.id, [[*map(own.options.index, names.split())] for own, names in marked])
            self.carry_out(c.CastNamedBallot(election, row.eid, voter.id, ballot))
            count.add(plain_ballot(definition, ballot, Franchise(voter.weight, voter.group)))
            cast.append((voter.id, ballot))
        self.carry_out(c.CloseElection(election, ORGANISER))
        self.carry_out(c.PublishNamedBallots(election, row.eid, sorted(cast)))
        withdrawn = {own.question: {own.option} for own in self._rows(t.Withdrawal, election)}
        tally = count.document(electorates(self._classes(election), 0), None, withdrawn)
        for node in (1, 2, 3):
            self.carry_out(c.AttestCount(election, node, *attestation(row.eid, node, tally)))
        self.carry_out(c.PublishTally(election, tally))
        self._ballots[election] = count.answers()

    def hold(self, questions, votes, voters=None, **fields):
        draft = ElectionDraft("Annual vote", questions, 0, 0, scheme="open", **fields)
        election = self.open(self.draft(draft, voters or members(*[(1, "")] * len(_listed(votes)))))
        self.count(election, votes)
        return election

    def draft_round(self, first, voters=None, plan=None, nominated=None, **edits):
        """The announced one, with these `edits` to its first question."""
        [chain] = [chain for chain in self._chains() if b64(first) in chain.places]
        asked, decisions = {}, chain.decide()
        for number, place in enumerate(chain.places[b64(first)]):
            counts, decision = chain.counts(place), decisions[place]
            if chain.edition == 1:
                decision = with_field(counts, decision, decisions[:place], chain.one_office)
            if question := next_question(counts, decision, plan, nominated or {}):
                asked[number] = question
        draft = self.continuing(first, asked)
        if edits:
            draft = amended(draft, DraftChange(questions=[replace(draft.questions[0], **edits), *draft.questions[1:]]))
        return self.draft(draft, voters or self.rolls[first])

    def continuing(self, first, questions):
        """A draft with these questions, by the numbers of those that they continue."""
        links = {"continues": list(questions) if self.is_upgraded else UNSET, "respelled": UNSET, "unopposed": UNSET}
        links["title"] = f"Round {len(self.drafted) + 1}"
        return replace(self.drafted[first], questions=list(questions.values()), first_round=first.hex(), **links)

    def next_round(self, first, **more):
        return self.open(self.draft_round(first, **more))

    def ruling(self, election, kind, names, chosen="", question=0, new_vote=False, by=ORGANISER):
        fields = question, kind, names.split(), chosen.split(), new_vote, "As minuted."
        return c.MakeRuling(self.key(), election, by, None, *fields)

    def rule(self, *ruling, **more):
        self.lead(self.ruling(*ruling, **more))

    def take_back(self, election, number):
        self.lead(c.TakeRulingBack(self.key(), election, ORGANISER, None, number, "A mistake."))

    def withdraw(self, election, name):
        option = self.drafted[election].questions[0].options.index(name)
        self.carry_out(c.WithdrawCandidate(self.key(), election, ORGANISER, 0, option, name))

    def family(self):
        found = {name: own for chain in self._chains() for name, own in standings(chain, defaultdict(dict)).items()}
        return Family(self._opened(), found)

    def foreseen_changes(self):
        """For each counted further round, its changes as they were shown before the count, and as they are now."""
        for chain in self._chains():
            rounds, found = list(chain.rounds.values()), standings(chain, defaultdict(dict))
            for at, own in enumerate(rounds[1:], 1):
                summaries = [held for question in found[own.election] for held in question.rounds]
                before = changes_before_count(own.follows, own.definition, own.fixed, own.opened_at, {}, rounds[:at])
                yield before, [held.changes for held in summaries if held.election == own.election]

    def decisions(self, election):
        return [own.decision for own in self.family().questions(election)]

    def seats(self, election):
        return [[seat.name for seat in decision.seats] for decision in self.decisions(election)]

    def _opened(self):
        return [own for election in self.drafted if (own := OpenedRound.of(self.state, election)).row.eid]

    def _chains(self):
        rounds = {}
        for own in self._opened():
            election, named = own.row.election, own.link.first_round
            if own.row.tally:
                counted = own.counted(self._rows(t.Ruling, election), b64, own.row.tally)
                rounds[election] = changed(counted, ballots=self._ballots[election])
            elif own.is_dropped:
                rounds[named] = own.with_withdrawals(rounds[named], self._rows(t.Withdrawal, election))
        return map(Chain, chained(rounds.values()))

    def _rows(self, kind, election):
        return [self.state.get(kind, *key) for key in self.state.tables[kind.table] if key[0] == election]

    def _classes(self, election):
        return Counter(Franchise(voter.weight, voter.group) for voter in self.rolls[election])


def _listed(votes):
    return list(Counter(votes).elements()) if isinstance(votes, dict) else votes


@cache
def runoff_log():
    """The chair is tied and its runoff open. The second question is a motion that failed."""
    log = Rounds()
    log.next_round(log.hold([office("Chair?", "Ada Bo Cy", ties="decide"), motion("Dues?")], ["Ada, No", "Bo, No"]))
    return log
