"""A mix-net election with real keys and proofs, made by the real decisions. `mixnet_log` is a whole one."""

from dataclasses import replace
from functools import cache

from ballot.ledger.format import rsa
from ballot.ledger.format.proof import root_of
from ballot.ledger.format.recovery import KIND as RECOVERED
from ballot.ledger.format.recovery import plan
from ballot.schemes.mixnet.voting.ballots import MixInput, make_ballot
from ballot.schemes.mixnet.voting.ceremony import TrusteeSecrets
from ballot.schemes.mixnet.voting.counting import step_message
from ballot.schemes.mixnet.voting.definition import with_keys
from ballot.schemes.mixnet.voting.embedding import pack_choice
from ballot.schemes.mixnet.voting.key_making import current_attempt
from ballot.schemes.mixnet.voting.keys import ElectionKeys, make_servers_key
from ballot.schemes.mixnet.voting.mix import Mix
from ballot.schemes.mixnet.voting.parts import sign_parts, step_start
from ballot.schemes.mixnet.voting.record import plain_ballots
from ballot.schemes.mixnet.voting.steps import finish
from ballot.schemes.mixnet.voting.turns import MixTurns, opened_election
from ballot.voting import commands as c
from ballot.voting import tables as t
from ballot.voting.definitions.definition import Question, Roll, encode_definition
from ballot.voting.drafts.documents import common_definition, encode_draft
from ballot.voting.drafts.draft import ElectionDraft
from ballot.voting.franchise import Franchise
from ballot.voting.tally import count_document
from tests.support.mixnet import NAMES, fixed_draw
from tests.world.election import Voter, attestation
from tests.world.keys import key
from tests.world.life import stuff
from tests.world.log import ORIGIN, Draft, Ledger, Log, accepted, founded, members

QUESTIONS = [Question("Chair?", "irv", ["Ada", "Bo", "Cy"], 2), Question("Parks?", "approval", ["Hill", "Pond"], 2)]
WRITTEN = [Question("Chair?", "plurality", ["Ada", "Bo"], 1, write_ins=1)]
VOTERS = [Voter(0), Voter(1), Voter(2), Voter(3, 5, "Honorary"), Voter(4)]
ANSWERS = [[[0, 1], [0]], [[1], [0, 1]], None, [[2, 0], [1]]]
"""The third ballot is invalid, and the fifth voter stays away."""


class MixVote:
    """One election in `log`, step by step. `commands` were carried out, and `mix` is the count so far."""

    def __init__(self, log, label="mixed", k=2, n=3, voters=VOTERS, questions=QUESTIONS, **drafted):
        self.log, self.label, self.k, self.numbers, self.voters = log, label, k, range(1, n + 1), voters
        self.election = self.scope = stuff(16, label)
        self.organiser, self.servers_seed = stuff(16, "mix organiser"), stuff(32, label, "servers")
        self.drafted = ElectionDraft(f"Election {label}", questions, 0, 0, k=k, scheme="mixnet", **drafted)
        self.commands, self.mix = [], None

    def do(self, command):
        """Returns the index of its last entry."""
        accepted(self.log, command) if isinstance(self.log, Ledger) else self.log.carry_out(command)
        self.commands.append(command)
        return len(self.log.entries)

    def command(self, *parts):
        return stuff(16, self.label, "command", *parts)

    def draw(self, *parts):
        return fixed_draw(repr((self.label, *parts)))

    @property
    def row(self):
        return self.log.state.get(t.Election, self.election)

    @property
    def opened(self):
        return opened_election(self.row)

    @property
    def turns(self):
        return MixTurns.of(self.log.state, self.row)

    # -- the draft and the key

    def user(self, number):
        return stuff(16, self.label, "trustee", number)

    def seed(self, number):
        return stuff(32, self.scope, "seed", number)

    def secrets(self, number):
        return TrusteeSecrets(self.seed(number), self.scope)

    @property
    def attempt(self):
        return current_attempt(self.log.state, self.scope)

    def draft(self):
        self.do(c.DraftElection(self.election, self.organiser, encode_draft(self.drafted)))
        self.salt = self.log.entries[-1].salt
        roll = [c.NewVoter(v.id, v.tag, v.address, b"s" * 32, v.weight, group=v.group) for v in self.voters]
        self.do(c.AddVoters(self.command("add"), self.election, self.organiser, roll))
        for number in self.numbers:
            self.do(self.invitation(number))
        return self

    def invitation(self, number):
        user, command = self.user(number), self.command("invite", number)
        return c.InviteTrustee(
            command, self.election, self.organiser, user, user * 2, f"{number}@example.org", NAMES[number - 1]
        )

    def enrolment(self, number):
        name = NAMES[number - 1]
        enrolment = self.secrets(number).enrol(name, self.draw("enrol", number))
        return c.EnrolMixTrustee(self.scope, self.user(number), name, enrolment)

    def start(self):
        return c.StartCeremony(self.scope, self.k, list(map(self.user, self.numbers)))

    def deal(self, number):
        ceremony = self.attempt.ceremony
        deal = ceremony.deal(self.secrets(number), self.draw("deal", ceremony.attempt, number))
        return c.DealKey(self.scope, ceremony.attempt, number, deal)

    def confirmation(self, number):
        ceremony = self.attempt.ceremony
        signature = ceremony.confirm(self.secrets(number), self.attempt.deals)
        return c.ConfirmKey(self.scope, ceremony.attempt, number, signature)

    def complaint(self, number, dealer):
        ceremony = self.attempt.ceremony
        signature = ceremony.complain(self.secrets(number), dealer)
        return c.DisputeDeal(self.scope, ceremony.attempt, number, dealer, signature)

    def enrol(self):
        for number in self.numbers:
            self.do(self.enrolment(number))
        self.do(self.start())
        return self

    def take_rounds(self, *rounds):
        for command in rounds or (self.deal, self.confirmation):
            for number in self.attempt.ceremony.dealers:
                self.do(command(number))
        return self

    # -- voting

    def keys(self):
        attempt = self.attempt
        transcript = attempt.ceremony.transcript(attempt.deals)
        servers = make_servers_key(self.servers_seed, self.election, transcript, self.draw("servers"))
        return ElectionKeys(self.election, attempt.ceremony, attempt.deals, attempt.confirmations, servers)

    def opening(self, keys=None):
        leaves, row = sorted(voter.leaf for voter in self.voters), self.row
        roll, genesis = Roll(len(leaves), root_of(leaves).hex()), self.log.entries[0].hash.hex()
        classes = sorted({Franchise(voter.weight, voter.group) for voter in self.voters})
        whole = with_keys(common_definition(self.drafted, roll, ORIGIN, genesis), classes, keys or self.keys())
        frozen = encode_draft(self.drafted), encode_definition(whole), leaves, root_of(leaves), [self.servers_seed]
        return c.OpenElection(self.election, self.organiser, *frozen, row.trustee_changes, row.draft_changes, self.salt)

    def open(self):
        self.draft().enrol().take_rounds().do(self.opening())
        return self

    def ballot(self, voter, answers):
        """Without answers, the ballot is invalid."""
        opened, questions = self.opened, self.drafted.questions
        position = opened.classes[Franchise(voter.weight, voter.group)]
        plaintext = pack_choice(questions, answers) if answers else b"\xfe" * 30 * opened.context.width
        ballot = make_ballot(opened.context, voter.id, position, plaintext, self.draw("ballot", voter.number, answers))
        return c.CastMixBallot(self.election, self.row.eid, voter.id, position, ballot)

    def vote(self, answers=ANSWERS):
        for voter, answer in zip(self.voters, answers, strict=False):
            self.do(self.ballot(voter, answer))
        return self

    def close(self):
        self.do(c.CloseElection(self.election, self.organiser))
        return self

    # -- the count

    def begin(self):
        opened = self.opened
        self.do(c.StartMix(self.election, len(opened.classes)))
        ballots = MixInput(opened.context, len(opened.classes))
        for cast in self.commands:
            if isinstance(cast, c.CastMixBallot):
                ballots.add(cast.voter, cast.weight_class, cast.ballot)
        self.mix = Mix.begin(opened.keys, ballots)
        return self

    def holder(self, author):
        return self.opened.keys.trustee(self.seed(author)) if author else self.opened.keys.servers(self.servers_seed)

    def step(self, kind, author, label=""):
        make = self.mix.shuffle if kind == "shuffle" else self.mix.decrypt
        return finish(make(self.holder(author), self.mix.input, self.draw(kind, author, label)))

    def start_of(self, kind, author):
        return step_start(self.row.eid, kind, author, self.mix.previous)

    def signed(self, step, data):
        """The step with other data, signed by its author."""
        signatures = finish(sign_parts(self.holder(step.author).signing, self.start_of(step.kind, step.author), data))
        return replace(step, data=data, signatures=signatures)

    def parts(self, step):
        common = self.election, step.kind, step.author, self.mix.previous
        return [c.SendMixPart(*common, number, *part) for number, part in enumerate(step.parts())]

    def send(self, step):
        return [self.do(part) for part in self.parts(step)][-1]

    def attestation(self, index, node, fault=""):
        message = step_message(self.row.eid, node, index, self.log.entries[index - 1].fields["digest"], fault)
        return c.AttestMixStep(self.election, index, node, fault, rsa.sign(key(f"node{node}"), message))

    def decide(self, index, fault=""):
        for node in (1, 2):
            self.do(self.attestation(index, node, fault))

    def accept(self, step):
        """The nodes accept it, right or wrong."""
        self.decide(self.send(step))
        self.mix = finish(self.mix.accept_verified(step))

    def advance(self, shufflers=(), decryptors=()):
        for kind, authors in (("shuffle", shufflers), ("shares", decryptors)):
            for author in authors:
                self.accept(self.step(kind, author))
        return self

    def document(self):
        definition = self.opened.definition
        return count_document(definition, self.row.eid, plain_ballots(definition, self.mix), lot=self.mix.lot_seed())

    def publish(self, made=None):
        made = made or self.document()
        for node in (1, 2, 3):
            self.do(c.AttestCount(self.election, node, *attestation(self.row.eid, node, made)))
        self.do(c.PublishTally(self.election, made))
        return self

    def count(self):
        """Not all who shuffle also decrypt."""
        self.begin().advance([0, *self.numbers[: self.k]], [0, *self.numbers[-self.k :]]).publish()
        self.do(c.EraseServersKey(self.election))
        return self

    def recover(self):
        """Node 1 goes on alone."""
        last, self.log.term = len(self.log.entries), self.log.term + 1
        recovery = plan(members(), 1, last=last, committed=last, checkpoint=last - last % 4, evidence=b"")
        self.log.add(Draft(RECOVERED, recovery.to_fields()))
        return self


def mix_vote(**options):
    """In a log of its own, which its nodes sign."""
    return MixVote(Log(founded()), **options)


def every_command(ledger):
    """Carries out every command of the mix-net but `CancelInterrupted`, which needs a recovery. Returns them."""
    vote = MixVote(ledger).open()
    vote.do(c.LoseMixKey(vote.election, vote.user(1), 1, NAMES[0]))
    vote.vote().close().count()
    disputed = MixVote(ledger, "disputed").draft().enrol()
    disputed.take_rounds(disputed.deal).do(disputed.complaint(1, 2))
    signing_key = disputed.secrets(2).signing.public
    disputed.do(c.DropMixKey(disputed.command("drop"), disputed.scope, disputed.user(2), signing_key))
    return [*vote.commands, *disputed.commands]


def interrupted():
    """A ledger in which a recovery has ended an election."""
    vote = MixVote(Ledger(), k=1, n=1).open().recover()
    vote.do(c.CancelInterrupted(vote.election))
    return vote.log


@cache
def mixnet_log():
    """Two of three trustees count. The nodes reject a wrong shuffle on the way, and another loses a race."""
    vote = mix_vote().open().vote().close().begin().advance([0])
    honest = vote.step("shuffle", 3)
    vote.decide(vote.send(vote.signed(honest, honest.data[32:64] + honest.data[32:])), "ShuffleProof")
    vote.send(vote.step("shuffle", 2, "too slow"))
    vote.advance([1, 2], [0, 3, 1]).publish().do(c.EraseServersKey(vote.election))
    return vote.log


@cache
def written_names_log():
    """One trustee, and ballots of three pieces."""
    answers = [[["Zoë Ng"]], [["Zoë Ng"]], [[0]]]
    return (
        mix_vote(label="written", k=1, n=1, voters=VOTERS[:3], questions=WRITTEN)
        .open()
        .vote(answers)
        .close()
        .count()
        .log
    )
