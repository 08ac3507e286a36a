"""Saves the committee's remarks for the minutes."""

import secrets

from msgspec.structs import replace

from ...ledger.format.base64url import b64
from ...projections.elections import queries
from ...projections.elections.remarks import newest_remarks
from ...voting.election.remarks import WriteRemarks
from ...voting.remarks import MAX_REMARKS_BYTES, Remarks, Signatory
from ..plumbing.problems import Refused
from ..services import Services
from ..views.minutes import election_with_minutes
from .earlier_versions import erase_earlier_notes
from .texts import tidy_line, tidy_text


async def write_remarks(services: Services, user: bytes, election: bytes, remarks: Remarks, version: int) -> None:
    """Raises Refused, DefinitionError."""
    election = await election_with_minutes(services, user, election)
    votes = {b64(vote.election) for vote in await services.ask(queries.votes_of, election)}
    if unknown := (remarks.after.keys() | remarks.belongs_to.keys()) - votes:
        raise Refused("BadDefinition", f"{min(unknown)[:30]!r} is not a vote of this meeting")
    signatories = [
        Signatory(tidy_line(signatory.name, "a signatory's name"), tidy_line(signatory.role, "a signatory's role"))
        for signatory in remarks.signatories
    ]
    tidied = replace(
        remarks,
        text=tidy_text(remarks.text, "the remarks"),
        signatories=[signatory for signatory in signatories if signatory.name or signatory.role],
        after={vote: tidy_text(text, "a note") for vote, text in remarks.after.items()},
    )
    if len(encoded := tidied.encode()) > MAX_REMARKS_BYTES:
        raise Refused("BadDefinition", f"the remarks may have {MAX_REMARKS_BYTES} bytes of text in all")
    saved, _ = await services.ask(newest_remarks, services.private, election)
    if tidied != saved:  # A request that is sent again has nothing left to do.
        await services.record(WriteRemarks(secrets.token_bytes(16), election, user, encoded, version))
        await erase_earlier_notes(services, election)
