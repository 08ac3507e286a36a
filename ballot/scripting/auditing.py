"""Downloads one election's extract of the current log, and counts it again."""

from collections.abc import Iterator
from functools import partial

from ..client.api import Api, NoAnswer, Refused
from ..client.trust import Untrusted, UpdateNeeded, number_in
from ..ledger.format.base64url import b64
from ..replay.audit.report import INCOMPLETE, Report
from ..replay.audit.run import NoSuchElection, audit
from ..replay.export.answer import SourceError
from ..replay.export.download import Downloaded, records_of
from ..replay.export.records import CheckpointRecord, Record
from .outcomes import outcomes_in
from .records import Outcome
from .session import BlockingSession


def recount(session: BlockingSession, genesis: bytes, election: bytes) -> tuple[list[Outcome], bytes]:
    """Returns the outcomes, and the last checkpoint of the audited log. Raises Untrusted if the audit fails."""
    first_entry = session.run(lambda: session.api.ask("GET", "/api/ledger/entries?from=1&to=1"))
    size = max(session.api.index, number_in(first_entry.json(), "last"))
    node = session.run(lambda: session.connections.persist(partial(_require_export, session.api, election, size)))
    url, note = session.connections.urls[node], b""

    def records() -> Iterator[Record]:
        nonlocal note
        for record in records_of(url, Downloaded(), election=election, widen=True, bearer=session.api.bearer):
            if isinstance(record, CheckpointRecord):
                note = record.note
            yield record

    try:
        # Further processes would import the caller's script, and so run it again.
        report = audit(records(), genesis_hash=genesis, election=election, workers=1)
    except SourceError as error:
        raise NoAnswer(str(error)) from error
    except NoSuchElection as error:
        raise Refused(404, "UnknownElection", str(error)) from error
    _require_pass(report, size)
    for vote in report.elections:
        if vote.election == election.hex():
            return outcomes_in(vote.result) if vote.result else [], note
    raise ValueError("this is a meeting: audit each of its votes")


async def _require_export(api: Api, election: bytes, size: int, node: int) -> int:
    """Returns the node if its export has so many entries. Raises NoAnswer otherwise."""
    reply = await api.ask("GET", f"/api/ledger/export/size?election={b64(election)}", only_at=node)
    if number_in(reply.json(), "entries") < size:
        raise NoAnswer(f"no majority has signed for entry {size} yet")
    return node


def _require_pass(report: Report, size: int) -> None:
    if report.is_no_export:
        raise NoAnswer("the server's answer is not an export")
    if finding := report.first:
        if report.newer:
            raise UpdateNeeded(finding.detail)
        raise Untrusted(f"the audit fails at entry {finding.index}: {finding.name}: {finding.detail}")
    if report.is_incomplete:
        raise Untrusted(f"the audit is incomplete: {report.unproven} {INCOMPLETE}")
    if report.entries < size:
        raise NoAnswer(f"the export ends before entry {size}")
