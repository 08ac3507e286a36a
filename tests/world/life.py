"""Every command in the life of an election, for tests of what decides and what folds.

Keys and signatures are made up: who submits a command checks them, consensus does not. Only attestations are signed
with real keys of nodes: those the leader checks. Every node checks claims and enrolments: toy keys sign those.
"""

import hashlib
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cache
from typing import Any

import gmpy2
from msgspec import UNSET, UnsetType
from msgspec.structs import asdict

from ballot.ledger.format import rsa
from ballot.ledger.format.frame import frame, u32
from ballot.schemes.blind.voting.ballot import BALLOT_KEY_BYTES, CREDENTIAL_BYTES, cast_frame, credential_message
from ballot.schemes.blind.voting.definition import ListedTrustee, Registrar
from ballot.schemes.blind.voting.signatures import SALT_BYTES, blind
from ballot.schemes.blind.voting.trustee import PRIME_BYTES, enrolment_message, product
from ballot.voting import commands as c
from ballot.voting.attestation import board_message
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import Question, Roll, election_id, encode_definition
from ballot.voting.definitions.drafting import BOUND
from ballot.voting.definitions.epochs import Epochs
from tests.world.election import define
from tests.world.keys import key
from tests.world.log import OPENS_US as OPENS_US
from tests.world.log import SALT, State
from tests.world.log import VOTING_US as VOTING_US
from tests.world.log import Ledger as Ledger
from tests.world.log import accepted as accepted
from tests.world.log import refused as refused

CLOSES_US = OPENS_US + 3_600_000_000
EPOCHS = Epochs(interval_us=600_000_000, ballots=20)
QUESTION = Question("Budget?", "plurality", ["Yes", "No"], 1)


def stuff(length: int, *parts: object) -> bytes:
    """Made-up bytes, the same for the same parts."""
    return hashlib.shake_256(repr(parts).encode()).digest(length)


@cache
def toy_key(length: int, *parts: object) -> bytes:
    """A modulus that is made at once: a power of one prime of eight bytes."""
    prime = gmpy2.next_prime(int.from_bytes(b"\xff" + stuff(7, *parts), "big"))
    return int(prime ** (length // 8)).to_bytes(length, "big")


@cache
def toy_signature(modulus: bytes, message: bytes, *factors: bytes) -> bytes:
    """`modulus` is a toy key, or the product of several."""
    n = order = int.from_bytes(modulus, "big")
    for factor in factors or (modulus,):
        order -= order // int(gmpy2.iroot(int.from_bytes(factor, "big"), len(factor) // 8)[0])
    padded = int.from_bytes(blind(modulus, message, salt=bytes(SALT_BYTES), r=1).message, "big")
    exponent = gmpy2.invert(rsa.PUBLIC_EXPONENT, order)
    return int(gmpy2.powmod(padded, exponent, n)).to_bytes(len(modulus), "big")


@cache
def attestation(eid: bytes, node: int, digest: bytes, signer: int = 0) -> bytes:
    """Signed by the node, or by another; the same each time."""
    return rsa.sign(key(f"node{signer or node}"), frame("attest", eid, u32(node), digest))


class Life:
    """One election with `voters` voters and `trustees` trustees, command by command. `label` tells lives apart."""

    def __init__(
        self,
        label: str = "one",
        voters: int = 3,
        trustees: int = 2,
        closes_us: int = CLOSES_US,
        claims_s: int = 0,
        epochs: Epochs | UnsetType = UNSET,
        late_voters: bool = False,
        attested: bool = False,
        opens_us: int = 0,
    ) -> None:
        self.late_voters, self.attested = late_voters, attested
        self.label, self.closes_us, self.claims_s, self.epochs = label, closes_us, claims_s, epochs
        self.opens_us = opens_us
        self.election = stuff(16, "election", label)
        self.registrar = toy_key(CREDENTIAL_BYTES, label, "registrar")
        self.organiser = self.user("organiser")
        self.voters = [f"voter {number}" for number in range(voters)]
        self.trustees = list(range(1, trustees + 1))
        self.leaves = [stuff(80, label, voter) for voter in self.voters]

    # -- people

    def command(self, *parts: object) -> bytes:
        return stuff(16, self.label, "command", *parts)

    def user(self, who: str) -> bytes:
        """The id of the account, or as a trustee."""
        return stuff(16, self.label, who)

    def listed(self, who: str) -> bytes:
        """The id on the roll."""
        return stuff(16, self.label, who, "on the roll")

    def tag(self, who: str) -> bytes:
        return stuff(32, self.label, "tag", who)

    def register(self, who: str) -> c.RegisterUser:
        command, password = self.command("register", who), b"$2b$" + who.encode()
        return c.RegisterUser(command, self.user(who), self.tag(who), f"{who}@example.org", password)

    def change_password(self, who: str) -> c.ChangePassword:
        return c.ChangePassword(self.command("password", who), self.user(who), self.tag(who), b"$2b$new")

    def grant(self, role: str = "organiser") -> c.GrantRole:
        return c.GrantRole(stuff(16, self.label, "grant", role), self.organiser, role, b"")

    def withdraw(self, role: str = "organiser") -> c.WithdrawRole:
        return c.WithdrawRole(stuff(16, self.label, "withdraw", role), self.organiser, role, b"")

    def until(self, stage: str, *more: c.Command) -> Ledger:
        """A log in which everything went well so far: `draft`, `open`, `voted`, `closed`, `published` or `tallied`."""
        made = Ledger(*self.people())
        steps: dict[str, Callable[[], Iterable[c.Command]]] = {
            "draft": self.drafting,
            "open": self.opening,
            "voted": self.voting,
            "closed": lambda: [self.close()],
            "published": self.board,
            "tallied": lambda: [self.tally()],
        }
        for name, commands in steps.items():
            made.record_all(commands())
            if name == stage:
                made.record_all(more)
                return made
        raise KeyError(stage)

    def people(self) -> list[c.Command]:
        people = ["organiser", *self.voters]
        return [*map(self.register, people), self.grant()]

    # -- the draft

    def words(self, language: str = "en") -> bytes:
        """The draft of `definition`. Amending it changes only the language."""
        said = {name: value for name, value in document.decode(self.definition).items() if name in BOUND}
        return document.encode(said | {"language": language})

    def draft(self) -> c.DraftElection:
        return c.DraftElection(self.election, self.organiser, self.words("de"))

    def amend(self) -> c.AmendElection:
        return c.AmendElection(self.command("amend"), self.election, self.organiser, self.words())

    def new_voter(self, who: str, weight: int = 1) -> c.NewVoter:
        return c.NewVoter(self.listed(who), self.tag(who), f"{who}@example.org", stuff(32, "salt", who), weight)

    def add(self, *who: str) -> c.AddVoters:
        voters = [self.new_voter(name) for name in who]
        return c.AddVoters(self.command("add", *who), self.election, self.organiser, voters)

    def list_roll(self, first: int, *leaves: bytes) -> c.ListRoll:
        command = self.command("list", first, *leaves)
        return c.ListRoll(command, self.election, self.organiser, first, list(leaves))

    def change_voter(self, who: str, weight: int, eid: bytes = b"") -> c.ChangeVoter:
        command = self.command("change", who, weight)
        return c.ChangeVoter(command, self.election, self.organiser, self.listed(who), weight, eid)

    def mail_again(self, who: str, kind: str = "invitation") -> c.MailAgain:
        return c.MailAgain(self.command("again", who, kind), self.election, self.organiser, kind, self.listed(who))

    def invite(self, number: int) -> c.InviteTrustee:
        who = f"trustee {number}"
        address, name = f"trustee{number}@example.org", f"Trustee {number}"
        user, tag = self.user(who), self.tag(who)
        return c.InviteTrustee(self.command("invite", number), self.election, self.organiser, user, tag, address, name)

    def decline(self, number: int, again: int = 0) -> c.WithdrawTrustee:
        command = self.command("withdraw", number, again)
        return c.WithdrawTrustee(command, self.election, self.organiser, self.user(f"trustee {number}"))

    def factors(self, number: int) -> tuple[bytes, bytes]:
        """Two numbers, no primes, whose product fills its bytes as a modulus does."""
        smaller, larger = sorted(toy_key(PRIME_BYTES, self.label, name, number) for name in "pq")
        return larger, smaller

    def trustee(self, number: int, factors: Sequence[bytes] = ()) -> c.EnrolTrustee:
        factors = factors or self.factors(number)
        n, user = product(*factors), self.user(f"trustee {number}")
        name = f"Trustee {number}"
        proof = toy_signature(n, enrolment_message(self.election, name, n), *factors)
        return c.EnrolTrustee(self.election, user, name, n, proof)

    def enrolling(self, *numbers: int) -> list[c.Command]:
        """These trustees are invited and then enrol."""
        return [*map(self.invite, numbers), *map(self.trustee, numbers)]

    def trusting(self) -> list[c.Command]:
        """All trustees enrol; somebody else who was invited declines."""
        declines: list[c.Command] = [self.invite(99), self.decline(99)]
        return [*declines, *self.enrolling(*self.trustees)] if self.trustees else []

    def drafting(self) -> list[c.Command]:
        return [self.draft(), self.amend(), self.add(*self.voters), *self.trusting()]

    # -- open

    @property
    def definition(self) -> bytes:
        trustees = [ListedTrustee(f"Trustee {number}", self.trustee(number).n.hex()) for number in self.trustees]
        definition = define(
            title=f"Election {self.label}",
            questions=[QUESTION],
            opens_us=self.opens_us,
            closes_us=self.closes_us,
            k=len(trustees) // 2 + 1,
            trustees=trustees or [ListedTrustee("cluster", product(*self.factors(1)).hex())],
            registrars=[Registrar(1, self.registrar.hex())],
            roll=Roll(len(self.leaves), stuff(32, self.label, "roll").hex()),
            claims_s=self.claims_s or UNSET,
            epochs=self.epochs,
            late_voters=self.late_voters or UNSET,
            attested=self.attested or UNSET,
        )
        return encode_definition(definition)

    @property
    def eid(self) -> bytes:
        return election_id(self.definition)

    def open(self, **changes: Any) -> c.OpenElection:
        fields: dict[str, Any] = {
            "election": self.election,
            "organiser": self.organiser,
            "draft": self.words(),
            "definition": self.definition,
            "leaves": self.leaves,
            "root": stuff(32, self.label, "roll"),
            "private_keys": [b"-----BEGIN PRIVATE KEY-----"],
            "trustee_changes": len(self.trusting()),
            "draft_changes": 2,
            "draft_salt": SALT,
        }
        return c.OpenElection(**(fields | changes))

    def start(self) -> c.StartElection:
        return c.StartElection(self.election)

    def opening(self) -> list[c.Command]:
        """With an opening time, it is opened ahead and then started."""
        return [self.open(), self.start()] if self.opens_us else [self.open()]

    # -- mail

    def order_mail(self, kind: str = "invitation", number: int = 1) -> c.OrderMail:
        return c.OrderMail(self.command("mail", kind, number), self.election, self.organiser, kind)

    def plan_reminders(self, *times_us: int) -> c.PlanReminders:
        return c.PlanReminders(self.command("plan", *times_us), self.election, self.organiser, list(times_us))

    def claim_mail(
        self, *who: str, kind: str = "invitation", number: int = 1, last: bool = False, name: object = ""
    ) -> c.ClaimMail:
        claim = self.mail_claim(*who, kind=kind, number=number, name=name)
        return c.ClaimMail(claim, self.election, kind, number, [*map(self.listed, who)], last)

    def mail_claim(self, *who: str, kind: str = "invitation", number: int = 1, name: object = "") -> bytes:
        return self.command("claim", kind, number, name, *who)

    def report_mail(
        self, claim: bytes, outcomes: Mapping[str, str], kind: str = "invitation", *, final: bool = True
    ) -> c.ReportMail:
        told = [c.MailOutcome(self.listed(who), state, f"said {state}") for who, state in outcomes.items()]
        return c.ReportMail(claim, self.election, kind, final, told)

    def bounce(self, claim: bytes, who: str, kind: str = "invitation") -> c.RecordBounce:
        return c.RecordBounce(claim, self.election, kind, self.listed(who), "550 no such user")

    def mailing(self) -> list[c.Command]:
        """Everybody is invited: the mail to the first comes back at once, that to the last later."""
        claim = self.mail_claim(*self.voters)
        states = dict.fromkeys(self.voters, "sent") | {self.voters[0]: "bounced"}
        claimed, reported = self.claim_mail(*self.voters, last=True), self.report_mail(claim, states)
        commands: list[c.Command] = [self.order_mail(), claimed, reported]
        return commands + ([self.bounce(claim, self.voters[-1])] if len(self.voters) > 1 else [])

    # -- voting

    def issue(self, who: str, **changes: Any) -> c.IssueCredential:
        fields: dict[str, Any] = {
            "election": self.election,
            "eid": self.eid,
            "voter": self.listed(who),
            "blinded": stuff(384, self.label, "blinded", who),
            "blind_sig": stuff(384, "blind sig", who),
        }
        return c.IssueCredential(**(fields | changes))

    def bpk(self, who: str) -> bytes:
        return toy_key(BALLOT_KEY_BYTES, self.label, "bpk", who)

    def prefix(self, who: str) -> bytes:
        return stuff(32, self.label, "prefix", who)

    def credential(self, who: str) -> bytes:
        return stuff(CREDENTIAL_BYTES, self.label, "credential", who)

    def body(self, who: str, choice: object = "yes", eid: bytes | None = None) -> bytes:
        envelope = stuff(64, self.label, "envelope", who, choice)
        cast = cast_frame(eid or self.eid, self.bpk(who), self.prefix(who), self.credential(who), envelope)
        return frame("ballot", cast, stuff(BALLOT_KEY_BYTES, "ballot sig", choice))

    def cast(self, who: str, choice: object = "yes") -> c.CastBallot:
        return c.CastBallot(self.election, self.body(who, choice))

    def voting(self, *casting: str) -> list[c.Command]:
        """Everybody asks for a credential; those named, or all, cast."""
        return [*map(self.issue, self.voters), *map(self.cast, casting or self.voters)]

    # -- after the close

    def close(self, by: bytes | None = None) -> c.CloseElection:
        return c.CloseElection(self.election, self.organiser if by is None else by)

    def cancel(self) -> c.CancelElection:
        return c.CancelElection(self.election, self.organiser)

    def start_early(self) -> c.StartEarly:
        return c.StartEarly(self.command("start"), self.election, self.organiser)

    def take_back(self, again: int = 0) -> c.TakeOpeningBack:
        return c.TakeOpeningBack(self.command("back", again), self.election, self.organiser)

    def move_deadline(self, closes_us: int) -> c.MoveDeadline:
        return c.MoveDeadline(self.command("move", closes_us), self.election, self.organiser, closes_us)

    def notice(self, text: str) -> c.ShowNotice:
        return c.ShowNotice(self.command("notice", text), self.election, self.organiser, text)

    def lose_key(self, number: int) -> c.LoseTrusteeKey:
        key = self.trustee(number)
        return c.LoseTrusteeKey(self.command("lose", number), self.election, key.user, key.n, number)

    def give_up(self) -> c.GiveUp:
        missing = [(number, self.trustee(number).n) for number in self.trustees]
        return c.GiveUp(self.command("give up"), self.election, self.organiser, self.eid, missing, "A key is lost.")

    def end_epoch(self, epoch: int = 0) -> c.EndEpoch:
        return c.EndEpoch(self.election, epoch)

    def opening_alone(self) -> tuple[c.Command, ...]:
        """Nobody registered: the casts of a crowd are all it takes."""
        add = self.add("one", "two", "three")
        opening = self.open(draft=self.words("de"), draft_changes=1)
        return add, opening, *self.opening()[1:]

    def crowd(self, start: int, count: int = 20) -> list[str]:
        return [f"{number} of the crowd" for number in range(start, start + count)]

    def publish(self, chunk: int, bodies: Sequence[bytes], *, last: bool, epoch: int = 0) -> c.PublishBallots:
        return c.PublishBallots(self.election, chunk, last, list(bodies), epoch)

    def sorted_bodies(self, *casting: str) -> list[bytes]:
        return sorted(map(self.body, casting or self.voters), key=lambda body: hashlib.sha256(body).digest())

    def board(self, *casting: str) -> list[c.Command]:
        """The ballots of those named, or of all, in two chunks."""
        bodies = self.sorted_bodies(*casting)
        return [self.publish(0, bodies[:1], last=False), self.publish(1, bodies[1:], last=True)]

    def erase(self, first: int = 1, last: int = 1, *, final: bool = True) -> c.EraseCasts:
        return c.EraseCasts(self.election, first, last, final)

    def erase_user(self, who: str, state: State, **changes: Any) -> c.EraseUser:
        """Erases somebody who is no trustee: on this roll, whose addresses are all in one entry, or on none."""
        account = state.tables["accounts"].get((self.tag(who),)) or {}
        tags, rolls = state.tables["roll_tags"], list[c.KeptRoll]()
        parts: set[int] = {account[name] for name in ("address_at", "password_at") if account.get(name)}
        row = tags.get((self.election, self.tag(who))) or {}
        if source := row.get("address_at"):
            places = {one: tags.get((self.election, self.tag(one))) or {} for one in self.voters}
            others = [one for one in self.voters if one != who and places[one].get("address_at") == source]
            kept = [c.Kept(one.voter, one.tag, one.address, one.salt) for one in map(self.new_voter, others)]
            rolls = [c.KeptRoll(source, self.election, kept)]
            parts.add(source)
        kinds = {account.get("password_at"): "UserRegistered"}
        elections, trustees = state.tables["elections"].values(), state.tables["trustee_tags"].values()
        fields: dict[str, Any] = {
            "command": self.command("erase", who),
            "tag": self.tag(who),
            "elections": [self.election] if row else [],
            "rolls": rolls,
            "parts": [c.Part(index, kinds.get(index, "VotersAdded")) for index in sorted(parts)],
            "organises": [one["election"] for one in elections if one["organiser"] == account.get("user_id")],
            "trustee_of": [(one["election"], one["user_id"]) for one in trustees if one["tag"] == self.tag(who)],
        }
        return c.EraseUser(**(fields | changes))

    def claim(self, who: str, eid: bytes | None = None) -> c.ClaimUnused:
        eid, bpk, prefix = eid or self.eid, self.bpk(who), self.prefix(who)
        said = eid, bpk, prefix, toy_signature(self.registrar, prefix + credential_message(eid, bpk))
        return c.ClaimUnused(self.election, *said, toy_signature(bpk, frame("unused", *said)))

    def release(self, number: int, size: int = 1_000_000) -> c.ReleaseTrusteeKey:
        p, q = self.factors(number)
        return c.ReleaseTrusteeKey(self.election, number, p, q, size, stuff(32, "root"), stuff(384, "release"))

    def seeds(self, chunk: int, *, last: bool) -> c.PublishSeeds:
        return c.PublishSeeds(self.election, chunk, last, [stuff(32, "seed", chunk), b""])

    def tally(self, document: bytes = b'{"version":1}') -> c.PublishTally:
        return c.PublishTally(self.election, document)

    def attest(self, node: int, document: bytes = b'{"version":1}') -> c.AttestTally:
        digest = hashlib.sha256(document).digest()
        return c.AttestTally(self.election, node, digest, attestation(self.eid, node, digest))

    def attest_board(self, node: int, board: int, agrees: bool = True) -> c.AttestBoard:
        digest = stuff(32, "board", board)
        signature = rsa.sign(key(f"node{node}"), board_message(self.eid, node, board, digest, agrees))
        return c.AttestBoard(self.election, board, node, agrees, digest, signature)

    def attest_count(self, node: int, document: bytes = b'{"version":1}') -> c.AttestCount:
        return c.AttestCount(**asdict(self.attest(node, document)))

    def ending(self) -> list[c.Command]:
        """From the close to the last attestation; the last voter claims that its credential was never cast."""
        casting = self.voters[:-1]
        return [
            self.close(),
            *self.board(*casting),
            self.erase(1, 2, final=False),
            self.erase(3, 9),
            self.claim(self.voters[-1]),
            *map(self.release, self.trustees),
            self.seeds(0, last=False),
            self.seeds(1, last=True),
            self.tally(),
            self.attest(1),
            self.attest(2, b"another count"),
        ]

    def whole(self) -> list[c.Command]:
        """Every kind of command but the start and the cancelling, in an order in which each is accepted."""
        return [
            *self.people(),
            self.change_password("organiser"),
            *self.drafting(),
            *self.opening(),
            *self.mailing(),
            *self.voting(*self.voters[:-1]),
            *self.ending(),
        ]
