"""The election with codes, and the meeting, each with proxies."""

from functools import cache
from typing import Any

from msgspec.structs import replace

from ballot.ledger.format.entry import Entry
from ballot.schemes.blind.voting.definition import BlindDefinition
from ballot.voting import codes, proxy
from ballot.voting import commands as c
from ballot.voting.cryptography.ed25519 import SigningKey
from tests.world.coded import KEY, VOTERS, CodedLog, voter_key
from tests.world.election import ELECTION, ORGANISER, ElectionLog
from tests.world.meeting import MEETING, MeetingLog

ANN, BOB, CY, DI, ED = (voter.id for voter in VOTERS)


def signed(key: SigningKey, message: bytes) -> dict[str, bytes]:
    return {"signer": key.public, "signature": key.sign(message)}


class ProxyLog(CodedLog):
    """The organiser records in the draft that Cy votes for Ann. Ed declines Di's proxy, and gets it again."""

    def _definition(self, root: bytes) -> BlindDefinition:
        return replace(super()._definition(root), proxies=1)

    def _enrol_trustees(self) -> None:
        super()._enrol_trustees()
        order = signed(KEY, proxy.giving(ELECTION, ANN, CY, 0))
        self.carry_out(c.GiveProxy(b"p" * 16, ELECTION, b"", ORGANISER, ANN, CY, 1, **order))

    def _open(self) -> None:
        super()._open()
        named, key = (ELECTION, self.eid, b"", DI, ED), voter_key(DI)
        self.carry_out(c.GiveProxy(b"q" * 16, *named, 1, **signed(key, proxy.giving(ELECTION, DI, ED, 0))))
        declined = signed(voter_key(ED), proxy.taking_back(ELECTION, DI, ED, 1))
        self.carry_out(c.TakeProxyBack(b"r" * 16, *named, **declined))
        self.carry_out(c.GiveProxy(b"s" * 16, *named, 1, **signed(key, proxy.giving(ELECTION, DI, ED, 2))))

    def carry_out(self, command: c.Command) -> Entry:
        if isinstance(command, c.IssueCredential) and (holder := {ANN: CY, DI: ED}.get(command.voter)):
            asked = codes.request_message(ELECTION, command.eid, command.voter, command.blinded)
            return ElectionLog.carry_out(self, replace(command, holder=holder, signature=voter_key(holder).sign(asked)))
        return super().carry_out(command)


class ProxyMeetingLog(MeetingLog):
    """Bob votes for Ann."""

    def _definition(self, root: bytes) -> BlindDefinition:
        return replace(super()._definition(root), proxies=1)

    def _gathering(self) -> list[c.Command]:
        return [*super()._gathering(), c.GiveProxy(b"p" * 16, MEETING, b"", b"", ANN, BOB, 1)]

    def carry_out(self, command: c.Command) -> Any:
        is_anns = isinstance(command, c.IssueCredential) and command.voter == ANN
        return super().carry_out(replace(command, holder=BOB, meeting=MEETING) if is_anns else command)


@cache
def proxy_log() -> ProxyLog:
    return ProxyLog("code")


@cache
def proxy_meeting_log() -> ProxyMeetingLog:
    return ProxyMeetingLog()
