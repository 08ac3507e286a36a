"""The findings of named votes, by their level in an audit, and the refusals with their HTTP status."""

FINDINGS = {
    "ballots": "BallotDiffers",
}
REFUSALS: dict[str, tuple[int, str]] = {}
