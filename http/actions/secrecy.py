"""Refuses to open a vote as secret whose weights or groups would show how its voters voted."""

from ...voting.class_exposure import ClassExposure
from ...voting.counting.words import amount
from ..plumbing.problems import Refused


def require_secrecy(exposure: ClassExposure | None, *, in_meeting: bool = False) -> None:
    """Raises Refused(NotSecret), which names the choices, unless the draft has accepted this exposure."""
    if exposure is None or exposure.is_accepted:
        return
    fault = f"the ballots of {amount(exposure.voters, 'voters')} would stand out"
    detail = (
        f"{fault}, because fewer than five have the same weight and group. "
        'Hold a named vote ("scheme": "open"), count motions by heads ("count_by": "heads"), '
        "or give at least five voters each weight and group"
    )
    if exposure.allows_exception:
        owner = "the meeting" if in_meeting else "the draft"
        detail += f'. Or keep it secret for all others: give {owner} "exposed_voters": {exposure.voters}'
    cause = "minority_exposed" if exposure.allows_exception else "majority_exposed"
    raise Refused("NotSecret", detail, cause=cause, values={"count": exposure.voters})
