"""The states of an election in which the events of this scheme may come."""

from ....voting.life_cycle import (
    AFTER_CLOSE,
    CLOSED,
    DRAFT,
    LIFE_CYCLE,
    NO_VOTING,
    OPEN,
    PUBLISHED,
    RUNNING,
    STAYS,
    TALLIED,
    UNCOUNTED,
    When,
)

# fmt: off
LIFE_CYCLE.update({
    # event                    during                leads to     finding                  refusal
    "TrusteeEnrolled":    When({DRAFT},              STAYS,       "ChangedAfterFreeze",    "NotADraft"),
    "TrusteeKeyDropped":  When({DRAFT},              STAYS,       "ChangedAfterFreeze",    "NotADraft"),
    "TrusteeKeyLost":     When(RUNNING | UNCOUNTED,  STAYS,       "KeyLostWrongly",        "TooLate"),
    "CredentialIssued":   When({OPEN},               STAYS,       "IssuedOutsideElection", NO_VOTING),
    "BallotCast":         When({OPEN},               STAYS,       "CastOutsideElection",   NO_VOTING),
    "EpochEnded":         When({OPEN},               STAYS,       "EpochWrongly",          "NotOpen"),
    "BallotsPublished":   When({OPEN, CLOSED},       {PUBLISHED}, "PublishedWrongly",      "NotClosed"),
    "CredentialUnused":   When(AFTER_CLOSE,          STAYS,       "ClaimedTooEarly",       "NotClosed"),
    "BoardAttested":      When({PUBLISHED},          STAYS,       "AttestedTooEarly",      "AttestedTooEarly"),
    "BoardRejected":      When({PUBLISHED},          {CLOSED},    "RejectedWrongly",       "RejectedWrongly"),
    "TrusteeKeyReleased": When({PUBLISHED, TALLIED}, STAYS,       "ReleasedTooEarly",      "NotPublished"),
    "TallySeeds":         When({PUBLISHED},          STAYS,       "SeedsOutOfOrder",       "NotPublished"),
})
# fmt: on
