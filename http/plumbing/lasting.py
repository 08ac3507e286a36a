"""Names the routes that make a lasting change: one that gives access beyond the login, or takes a person away.

An account with a second step needs a recent code for these. The rest of running a vote or a meeting never asks again.
The routes of the second step itself have stricter rules of their own.
"""

LASTING_CHANGES = frozenset(
    (
        *("grantRole", "grantRoleByAddress", "withdrawRole"),
        *("createApiKey", "changePassword", "changeAudience"),
        *("handOver", "handEverythingOver"),
        *("appoint", "appointTeller", "inviteTrustee", "enrolTrustee", "enrolMixTrustee"),
        *("eraseSelf", "eraseUser", "eraseVoters"),
    )
)
