"""The states of an election in which the events of this scheme may come."""

from ....voting.life_cycle import CLOSED, LIFE_CYCLE, NO_VOTING, OPEN, PUBLISHED, STAYS, When

# fmt: off
LIFE_CYCLE.update({
    # event                    during                leads to     finding                  refusal
    "NamedBallotCast":    When({OPEN},               STAYS,       "CastOutsideElection",   NO_VOTING),
    "NamedBallotsPublished": When({CLOSED},          {PUBLISHED}, "PublishedWrongly",      "NotClosed"),
})
# fmt: on
