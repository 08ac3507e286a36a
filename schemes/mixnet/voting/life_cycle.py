"""The states of an election in which the events of this scheme may come."""

from ....voting.life_cycle import (
    CANCELLED,
    CLOSED,
    DRAFT,
    LIFE_CYCLE,
    NO_VOTING,
    OPEN,
    PUBLISHED,
    RUNNING,
    STAYS,
    UNCOUNTED,
    When,
)

# fmt: off
LIFE_CYCLE.update({
    # event                    during                leads to     finding                  refusal
    "MixTrusteeEnrolled": When({DRAFT},              STAYS,       "ChangedAfterFreeze",    "NotADraft"),
    "MixKeyDropped":      When({DRAFT},              STAYS,       "ChangedAfterFreeze",    "NotADraft"),
    "CeremonyStarted":    When({DRAFT},              STAYS,       "ChangedAfterFreeze",    "NotADraft"),
    "KeyDealt":           When({DRAFT},              STAYS,       "ChangedAfterFreeze",    "NotADraft"),
    "KeyConfirmed":       When({DRAFT},              STAYS,       "ChangedAfterFreeze",    "NotADraft"),
    "DealDisputed":       When({DRAFT},              STAYS,       "ChangedAfterFreeze",    "NotADraft"),
    "MixKeyLost":         When(RUNNING | UNCOUNTED,  STAYS,       "KeyLostWrongly",        "TooLate"),
    "MixBallotCast":      When({OPEN},               STAYS,       "CastOutsideElection",   NO_VOTING),
    "MixStarted":         When({CLOSED},             {PUBLISHED}, "MixStartedTooEarly",    "NotClosed"),
    "MixPartSent":        When({PUBLISHED},          STAYS,       "StepOutOfTurn",         "StepOutOfTurn"),
    "MixStepAttested":    When({PUBLISHED},          STAYS,       "AttestedTooEarly",      "AttestedTooEarly"),
    "MixCancelled":       When(RUNNING | UNCOUNTED,  {CANCELLED}, "CancelledAfterClose",   "TooLate"),
})
# fmt: on
