"""Takes times from requests."""

from datetime import datetime

from ...voting.definitions.moment import LATEST_US, from_time
from ..plumbing.problems import Refused


def given_time(time: datetime | None, field: str) -> int:
    """Microseconds since 1970, or 0 for none or an earlier one. Raises Refused for a time that has no date in UTC."""
    if from_time(time) > LATEST_US:
        raise Refused("BadDefinition", f"{field} must be before the year 10000, in UTC", field=field)
    return max(0, from_time(time))
