"""What corrections mean for a voter: how ballots are taken, the notice, and withdrawals. The log proves each."""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from ..ledger.format.base64url import b64
from ..ledger.format.entry import Entry
from ..voting import orders
from .api import Refused
from .log import Log
from .trust import Untrusted, doubting, number_in
from .vote import TrustedElection

_KINDS = {
    "started_early": "ElectionStartedEarly",
    "deadline_moved": "DeadlineMoved",
    "notice": "NoticeShown",
    "resumed": "ElectionResumed",
}
_CANDIDACIES = {"withdrawn": "CandidateWithdrawn", "reinstated": "CandidateReinstated"}


async def corrected(
    log: Log, election: TrustedElection, shown: Mapping[str, Any], *, as_member: bool = True
) -> TrustedElection:
    """The election with the `corrections` that a node has `shown`. Raises Untrusted, NoAnswer."""
    prove = partial(log.told, fields={"eid": election.eid}, anonymously_of=b"" if as_member else election.eid)
    newest: dict[str, int] = {}
    candidacies: list[tuple[str, int]] = []
    with doubting("the corrections shown do not parse"):
        for one in shown.get("corrections", ()):
            newest = {} if one["kind"] == "back_to_draft" else newest | {one["kind"]: number_in(one, "index")}
            if one["kind"] == "back_to_draft":
                candidacies = []
            elif one["kind"] in _CANDIDACIES:
                candidacies.append((one["kind"], number_in(one, "index")))
    for kind, index in candidacies:
        entry = await prove(index, _CANDIDACIES[kind])
        election = _with_candidacy(election, entry, undo=kind == "reinstated")
    for kind in newest.keys() & _KINDS.keys():
        entry = await prove(newest[kind], _KINDS[kind])
        if kind == "notice":
            election = replace(election, notice=str(entry.fields.get("text")))
        elif kind == "resumed":
            election = replace(election, is_resumed=True)
        elif kind == "started_early":
            election = replace(election, started_us=entry.time_us)
        else:
            election = replace(election, moved_to_us=number_in(entry.fields, "closes_us"))
        if election.definition.way:
            _require_order(election, kind, entry)
    return election


async def corrected_anonymously(log: Log, election: TrustedElection) -> TrustedElection:
    """As `corrected`, without a login. Unless it is published, only changes of dates are shown. Also raises Refused."""
    path = f"/api/elections/{b64(election.id)}"
    try:
        shown = (await log.public.get(f"{path}/status")).json()
    except Refused:
        shown = {"corrections": (await log.public.get(f"{path}/sign-in")).json().get("date_changes")}
    return await corrected(log, election, shown, as_member=False)


def _with_candidacy(election: TrustedElection, entry: Entry, *, undo: bool) -> TrustedElection:
    candidate = number_in(entry.fields, "question"), str(entry.fields.get("name"))
    if election.definition.way and not _is_candidacy_ordered(election, entry, candidate, undo=undo):
        raise Untrusted("the organiser did not sign what the node shows")
    return replace(election, withdrawn=election.withdrawn - {candidate} if undo else election.withdrawn | {candidate})


def _is_candidacy_ordered(election: TrustedElection, entry: Entry, candidate: tuple[int, str], *, undo: bool) -> bool:
    salt = entry.fields.get("salt")
    if undo or not isinstance(salt, bytes):
        return election.is_ordered(orders.withdrawing(*candidate, undo=undo), entry)
    return election.is_ordered(orders.holding(orders.withdrawal_commitment(salt, *candidate)), entry, "hold_order")


def _require_order(election: TrustedElection, kind: str, entry: Entry) -> None:
    """A correction that the log has may be void. Raises Untrusted unless the organiser signed this one."""
    pause = entry.fields.get("pause")
    acts = {
        "notice": orders.noticing(election.notice),
        "deadline_moved": orders.extending(election.moved_to_us),
        "resumed": orders.resuming(pause if isinstance(pause, bytes) else b""),
    }
    if not election.is_ordered(acts.get(kind, orders.STARTING), entry):
        raise Untrusted("the organiser did not sign what the node shows")
