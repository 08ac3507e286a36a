"""A trustee of a mix-net election: makes the key with the others, checks the election, shuffles and decrypts."""

import asyncio
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from ....client.account import Account
from ....client.api import Refused
from ....client.log import Log
from ....client.trust import Untrusted, doubting, number_in
from ....client.trustee import Annulled
from ....client.voter import NotReady
from ....ledger.format.base64url import b64, unb64
from ....voting import tables as t
from ....voting.anonymity import AnonymitySet, Ballots, anonymity_sets, small
from ....voting.franchise import Franchise
from ....voting.life_cycle import PUBLISHED, TALLIED
from ..voting.ceremony import BadDealtShare, TrusteeSecrets, fingerprint
from ..voting.errors import MixnetError
from ..voting.keys import SERVERS, KeyHolder
from ..voting.mix import Mix
from ..voting.parts import MixStep, StepKind
from ..voting.steps import finish
from ..voting.turns import MixTurns, is_interrupted, opened_election
from .key import Fingerprint, fingerprints, own_fingerprint, shown_attempt
from .reader import ElectionReader

POLL_S = 0.2
SHORTEST_PAUSE_S, LONGEST_PAUSE_S = 0.08, 3.0
CLOCK_SLACK_US = 300_000_000
STARTING_S = 3.0
"""How long to wait for the leader to start an attempt."""
Report = Callable[[str], None]


class SecondInput(Untrusted):
    """The ballots are not those that were approved. Two counts that differ by one ballot would show that vote."""


@dataclass(frozen=True)
class CountApproval:
    """What a trustee must see before counting. `ballots` has their number in each class. `late_voters` were added after
    the opening, and `new_codes` replaced others since. `counted_early`: the organiser did not wait for the time that
    was announced for the count. `warnings` are what an audit would object to. `key` has the fingerprints of the
    election's key, and `sets` says among how many people the ballots hide. `is_resumed`: it went on after a restore,
    which is safe only if it was never counted before.
    """

    election: bytes
    title: str
    roll_size: int
    ballots: Mapping[Franchise, int]
    input: bytes
    closes_us: int
    closed_early: bool
    counted_early: bool
    late_voters: int
    new_codes: int
    warnings: list[str]
    key: Sequence[Fingerprint] = ()
    sets: Sequence[AnonymitySet] = ()
    is_resumed: bool = False
    unproven: int = 0
    """The number of withheld entries from before labels. A dishonest server could hide another count among them."""

    @property
    def exposed(self) -> list[AnonymitySet]:
        """The ballots that hide among too few people."""
        return small(self.sets or anonymity_sets([Ballots(*pair) for pair in self.ballots.items()]))

    @property
    def fingerprint(self) -> str:
        return fingerprint(self.input)


class MixTrustee:
    """One trustee in one election or meeting. Methods raise Refused, NoAnswer, Untrusted and NotReady, and can be
    called again. `seed` and `scope` are those of the key file. A new key gets the `scope` that `status` names.

        await trustee.enrol()
        while await trustee.advance_key() != "ready":
            await asyncio.sleep(1)
        print(await trustee.fingerprint())
        ...
        approval = await trustee.inspect()  # Show it, and store `approval.input` under the election's id.
        await trustee.count(approval.input)
    """

    def __init__(self, account: Account, log: Log, election: bytes, seed: bytes, scope: bytes = b"") -> None:
        self.account, self.log, self.election = account, log, election
        log.public.member = account.api
        self._seed, self._scope = seed, scope
        self._reader = ElectionReader(account.api, log, election)
        self._mix: Mix | None = None
        self._proven: list[MixStep] = []  # Steps that this trustee made, or checked while they were pending.

    def in_election(self, election: bytes) -> MixTrustee:
        """The same trustee in another election that shares the key: a meeting's vote, or a second round."""
        return MixTrustee(self.account, self.log, election, self._seed, self._scope)

    async def status(self) -> dict[str, Any]:
        """`GET .../mixnet`, as a node shows it that is not cut off from the others. Nothing of it is proven."""
        status: dict[str, Any] = await self._ask("GET", "?consistency=linearizable")
        return status

    # -- making the key

    async def enrol(self) -> int:
        """Returns the index of the entry."""
        status = await self.status()
        name = _own(status)["name"]
        enrolment = self._secrets(status).enrol(name)
        return await self._send("enrolment", name=name, enrolment=enrolment)

    async def advance_key(self) -> str:
        """Deals and confirms as far as the others allow, or complains about a wrong share. Returns the stage."""
        deadline = time.monotonic() + STARTING_S
        while True:
            status = await self.status()
            turn = _own(status)["turn"]
            if turn in ("deal", "confirm"):
                if not await self._take_round(status, turn):
                    return "deal"
            elif status["stage"] == "enrol" and not status["waiting_for"] and time.monotonic() < deadline:
                await asyncio.sleep(POLL_S)
            else:
                return str(status["stage"])

    async def fingerprint(self) -> Fingerprint:
        """What to compare with the organiser. It always covers this trustee's own keys."""
        status = await self.status()
        secrets, own, attempt = self._secrets(status), _own(status), shown_attempt(status)
        if status["k"] == len(status["trustees"]):
            return own_fingerprint(secrets.scope, own["name"], secrets.public_keys)
        if attempt is None or not attempt.is_complete:
            raise NotReady("the trustees have not finished making their key")
        with doubting("the trustees' key"):
            attempt.ceremony.number_of(secrets)
        [shared] = fingerprints(attempt)
        return shared

    async def _take_round(self, status: Mapping[str, Any], turn: str) -> bool:
        """False after a complaint."""
        secrets, attempt = self._secrets(status), shown_attempt(status)
        if attempt is None:
            raise Untrusted("a node asks for a deal, and shows no attempt")
        ceremony = attempt.ceremony
        with doubting("the trustees' key"):
            fields: dict[str, Any] = {"attempt": ceremony.attempt, "trustee": ceremony.number_of(secrets)}
            try:
                if turn == "deal":
                    route, fields["deal"] = "deal", ceremony.deal(secrets)
                else:
                    route, fields["signature"] = "confirmation", ceremony.confirm(secrets, attempt.deals)
            except BadDealtShare as bad:
                route = "complaint"
                fields |= {"dealer": bad.dealer, "signature": ceremony.complain(secrets, bad.dealer)}
        await self._send_unless("CeremonyOutOfTurn", route, **fields)
        return route != "complaint"

    def _secrets(self, status: Mapping[str, Any]) -> TrusteeSecrets:
        with doubting("the status does not parse"):
            self._scope = self._scope or unb64(status["scope"])
        return TrusteeSecrets(self._seed, self._scope)

    # -- counting

    async def read_ahead(self) -> None:
        """Checks the ballots that were cast so far, so that less is left to do after the close."""
        await self.status()
        await self._reader.catch_up()

    async def inspect(self) -> CountApproval:
        """Checks the whole election in the log, and says what would be counted. It sends nothing."""
        await self.status()
        turns, _ = await self._checked_turns()
        reader, election, definition = self._reader, self._reader.election, turns.opened.definition
        closed = reader.tables.get(t.ClosingTime, self.election) or t.ClosingTime(self.election)
        return CountApproval(
            election=self.election,
            title=definition.title,
            roll_size=election.roll_size,
            ballots=dict(zip(definition.franchises(), turns.sizes, strict=True)),
            input=turns.count.input,
            closes_us=election.closes_us,
            closed_early=min(closed.time_us, time.time_ns() // 1000) < election.closes_us,
            counted_early=min(election.waited_until_us, time.time_ns() // 1000 + CLOCK_SLACK_US) < election.counts_us,
            late_voters=reader.late_voters,
            new_codes=reader.new_codes,
            warnings=list(reader.warnings),
            key=await asyncio.to_thread(fingerprints, turns.opened.keys),
            sets=reader.anonymity_sets(),
            is_resumed=bool(election.resumed_at),
            unproven=reader.unproven,
        )

    async def count(self, approved: bytes, *, wait: bool = True, report: Report = lambda activity: None) -> bool:
        """Shuffles and gives shares whenever that is due. Returns whether nothing more is needed of this trustee.

        `approved` is the one input that this trustee ever counts in this election. Without `wait` it returns as soon
        as it would have to wait for another trustee. `report` hears "verify", "shuffle", "shares" and "wait".
        Run `Account.stay` beside a long count. Raises Annulled once the log annuls the vote.
        """
        rejected = None
        while True:
            status = await self.status()
            turns, holder = await self._checked_turns()
            if turns.count.input != approved:
                raise SecondInput("these are not the ballots that were approved for this election")
            own = turns.authors[holder.number]
            if own.decrypted_at or len(turns.decryptors) > turns.opened.definition.k:
                return True
            if rejected is not None and own.rejected > rejected:
                raise Untrusted("the nodes rejected this trustee's step, although it is right")
            rejected = own.rejected
            mix = await asyncio.to_thread(self._verified_mix, report)
            pending = [author.kind for author in turns.authors if turns.pending(author.author)]
            # A shuffle that is being checked will probably be accepted, and one made beside it would be discarded.
            if (kind := turns.turn_of(holder.number)) and "shuffle" not in pending:
                if kind == "shuffle" and await self._give_way(status, report):
                    continue
                report(kind)
                await self._send_step(mix, holder, kind, approved)
            elif wait or pending or turns.due_kind(SERVERS):
                report("wait")
                await asyncio.to_thread(self._check_pending, mix, turns)
                await self._wait_for_change(status)
            else:
                return False

    async def _give_way(self, status: Mapping[str, Any], report: Report) -> bool:
        """Waits a while if another trustee has begun to shuffle. Returns whether the count has moved on."""
        with suppress(TimeoutError):
            if wait_ms := number_in(await self._ask("POST", "/turn", {}), "wait_ms"):
                report("wait")
                await asyncio.wait_for(self._wait_for_change(status), wait_ms / 1000)
        return await self.status() != status

    async def _wait_for_change(self, status: Mapping[str, Any]) -> None:
        """A step may take a moment or days. Either way, the pauses add a twentieth to it."""
        began = time.monotonic()
        while await self.status() == status:  # noqa: ASYNC110 The others are seen only through the nodes.
            await asyncio.sleep(min(LONGEST_PAUSE_S, max(SHORTEST_PAUSE_S, (time.monotonic() - began) / 20)))

    async def _checked_turns(self) -> tuple[MixTurns, KeyHolder]:
        await self._reader.catch_up()
        tables, election, trust = self._reader.tables, self._reader.election, self.log.trust
        if election.annulled_at and election.status is not TALLIED:
            raise Annulled
        if election.status not in (PUBLISHED, TALLIED):
            raise NotReady(f"the count has not started: the election is {election.status}")
        if election.scheme != "mixnet":
            raise Untrusted("the log has this election with another ballot scheme")
        if is_interrupted(tables, election):
            raise Untrusted("the servers were restored during this election, so it must not be counted")
        if election.waited_until_us >= election.counts_us > time.time_ns() // 1000 + CLOCK_SLACK_US:
            raise Untrusted("by this computer's clock, it is too early to count")
        opened = opened_election(election)
        if (opened.definition.origin, opened.definition.genesis) != (trust.origin, trust.genesis_hash.hex()):
            raise Untrusted("the election belongs to another log")
        if self._scope not in (b"", opened.keys.ceremony.scope):
            raise Untrusted("this key was made for another election")
        with doubting("the election's key"):
            opened.keys.check()
            return MixTurns.of(tables, election), opened.keys.trustee(self._seed)

    def _verified_mix(self, report: Report) -> Mix:
        """The count after all accepted steps. The nodes' attestations are no substitute for the shuffles' proofs.

        The proofs of shares are left to the nodes and the audit: nothing that a trustee sends depends on them.
        """
        assert self._reader.record is not None
        mix = self._mix or self._reader.record.begin()
        accepted = [decided.step for decided in self._reader.decided if not decided.fault]
        for step in accepted[len(mix.shufflers) + len(mix.shares) :]:
            report("verify")
            needs_proof = step.kind == "shuffle" and step not in self._proven
            with doubting(f"the {step.kind} of key holder {step.author}"):
                self._mix = mix = finish((mix.accept if needs_proof else mix.accept_verified)(step))
        return mix

    def _check_pending(self, mix: Mix, turns: MixTurns) -> None:
        """Checks the oldest pending shuffle at the same time as the nodes, instead of after them."""
        assert self._reader.record is not None
        pending = sorted((turns.pending(row.author), row.author) for row in turns.authors if row.kind == "shuffle")
        author = next((author for index, author in pending if index), None)
        if author is not None and (step := self._reader.record.pending(author)) not in self._proven:
            with suppress(MixnetError):  # The nodes will reject it. If they do not, it is checked again.
                finish(mix.accept(step))
                self._proven = [*self._proven[-1:], step]

    async def _send_step(self, mix: Mix, holder: KeyHolder, kind: StepKind, approved: bytes) -> None:
        make = mix.shuffle if kind == "shuffle" else mix.decrypt
        with doubting("the count"):
            step = await asyncio.to_thread(finish, make(holder, approved))
        self._proven = [step]
        if kind == "shares":
            await self.status()
            await self._checked_turns()  # The vote may have been annulled meanwhile.
        common = {"kind": kind, "author": holder.number, "previous": mix.previous}
        for number, (data, signature) in enumerate(step.parts()):
            if not await self._send_unless(
                "StepOutOfTurn", "parts", **common, part=number, data=data, signature=signature
            ):
                return

    # -- requests

    async def _send_unless(self, overtaken: str, route: str, **fields: Any) -> int:
        """As `_send`, but 0 if it is refused because another trustee was faster."""
        try:
            return await self._send(route, **fields)
        except Refused as refused:
            if refused.refusal == "Annulled":
                raise Annulled from refused
            if refused.refusal != overtaken:
                raise
        await asyncio.sleep(POLL_S)
        return 0

    async def _send(self, route: str, **fields: Any) -> int:
        body = {name: b64(value) if isinstance(value, bytes) else value for name, value in fields.items()}
        return number_in(await self._ask("POST", f"/{route}", body), "index")

    async def _ask(self, method: str, route: str, body: Any = None) -> Any:
        return (await self.account.api.ask(method, f"/api/elections/{b64(self.election)}/mixnet{route}", body)).json()


def _own(status: Mapping[str, Any]) -> Mapping[str, Any]:
    with doubting("the status does not parse"):
        own: Mapping[str, Any] | None = next((trustee for trustee in status["trustees"] if trustee["own"]), None)
    if own is None:
        raise NotReady("this account is not invited as a trustee of this election")
    return own
