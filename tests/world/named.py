"""The elections of `election.py`, `proxies.py` and `meeting.py` as named votes, made by the real decisions."""

from functools import cache
from hashlib import sha256

from msgspec import UNSET
from msgspec.structs import replace

from ballot.schemes.open.voting.ballot import cast_message, plain_ballot
from ballot.schemes.open.voting.definition import with_classes
from ballot.voting import commands as c
from ballot.voting.choice import encode_choice
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import CommonDefinition, Definition, decode_definition, encode_definition
from ballot.voting.franchise import Franchise
from ballot.voting.tally import count_document
from tests.world.coded import VOTERS as CODE_VOTERS
from tests.world.coded import voter_key
from tests.world.election import ANSWERS, ELECTION, ORGANISER, ElectionLog, Voter, attestation
from tests.world.life import Life, stuff
from tests.world.log import Log, founded
from tests.world.proxies import ANN, CY, ProxyLog

VOTERS = [Voter(number, *terms) for number, terms in enumerate([(1, "A"), (5, "A"), (5, "B"), (1, "B"), (1, "A")])]


def as_named(definition, classes):
    common = {name: getattr(definition, name) for name in Definition.__struct_fields__}
    return with_classes(CommonDefinition(**common | {"attested": True}), sorted(classes))


def ballot_of(voter: bytes, answers) -> bytes:
    return stuff(32, "salt", voter) + encode_choice(answers)


class NamedLog(ElectionLog):
    """The first three vote. `ballots` has theirs, by voter."""

    def __init__(self, voters=VOTERS, until_closed=False):
        Log.__init__(self, founded())
        self.voters, self.claims_s, self.trustees, self.attested = voters, UNSET, range(0), True
        self.ballots = {v.id: ballot_of(v.id, a) for v, a in zip(voters, [*ANSWERS, [[], [1]]], strict=False)}
        self._accounts()
        self._open()
        for voter, ballot in self.ballots.items():
            self.carry_out(self.cast(voter, ballot))
        self.carry_out(c.CloseElection(ELECTION, ORGANISER))
        if not until_closed:
            self.finish()

    def cast(self, voter, ballot):
        return c.CastNamedBallot(ELECTION, self.eid, voter, ballot)

    def _definition(self, root):
        return as_named(super()._definition(root), {Franchise(voter.weight, voter.group) for voter in self.voters})

    @property
    def draft(self):
        return document.encode(document.decode(super().draft) | {"scheme": "open"})

    @property
    def definition(self):
        return decode_definition(self.document)

    def finish(self):
        pairs = sorted(self.ballots.items())
        for chunk in (pairs[:2], pairs[2:]):
            self.carry_out(c.PublishNamedBallots(ELECTION, self.eid, chunk))
        made = self.count(self.ballots)
        for node in (1, 2, 3):
            self.carry_out(c.AttestCount(ELECTION, node, *attestation(self.eid, node, made)))
        self.carry_out(c.PublishTally(ELECTION, made))
        self.carry_out(c.EraseNamedBallots(ELECTION, 1, len(self.entries), True))

    def count(self, ballots):
        terms = {voter.id: Franchise(voter.weight, voter.group) for voter in self.voters}
        plain = [plain_ballot(self.definition, ballot, terms[voter]) for voter, ballot in ballots.items()]
        return count_document(self.definition, self.eid, plain, self.roll)


class CodedNamedLog(NamedLog, ProxyLog):
    """Everybody has a code, and Cy votes for Ann."""

    way = "code"

    def __init__(self):
        super().__init__(CODE_VOTERS)

    def cast(self, voter, ballot):
        holder = CY if voter == ANN else b""
        key = voter_key(holder or voter, 2 if voter == CODE_VOTERS[1].id else 1)
        signature = key.sign(cast_message(self.eid, voter, holder, sha256(ballot).digest()))
        return replace(super().cast(voter, ballot), signature=signature, holder=holder or None)


@cache
def named_log():
    return NamedLog()


@cache
def coded_named_log():
    return CodedNamedLog()


class NamedLife(Life):
    """For rules and tables."""

    def __init__(self, label="named", **more):
        super().__init__(label, **{"trustees": 0} | more)

    @property
    def definition(self):
        return encode_definition(as_named(decode_definition(super().definition), [Franchise(1)]))

    def words(self, language="en"):
        return document.encode(document.decode(super().words(language)) | {"scheme": "open"})

    def ballot(self, who, answer=(0,)):
        return ballot_of(self.listed(who), [answer])

    def cast(self, who, choice=(0,)):
        return c.CastNamedBallot(self.election, self.eid, self.listed(who), self.ballot(who, choice))

    def reveal(self, *who):
        return c.PublishNamedBallots(self.election, self.eid, [(self.listed(one), self.ballot(one)) for one in who])

    def whole(self):
        first, second = self.voters[:2]
        return [
            *(self.register("organiser"), *self.drafting(), *self.opening(), self.cast(first), self.cast(second)),
            *(self.close(), self.reveal(first), self.reveal(second)),
            *(self.attest_count(1), self.attest_count(2), self.tally()),
            c.EraseNamedBallots(self.election, 1, 2, True),
        ]
