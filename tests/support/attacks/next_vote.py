"""Attacks by insiders on late statements, on corrected elections and on successors."""

from tests.support.attacks.base import Attack, again, insert
from tests.support.attacks.committee import HELPER, OPENED, SUCCESSOR
from tests.support.attacks.corrections import forged, started, then
from tests.world.election import ELECTION, ORGANISER
from tests.world.log import Draft

COPY = b"c" * 16
REISSUED = Draft("ElectionReissued", {"election": COPY, "original": ELECTION, "by": ORGANISER, "casts": 0})


def passed_on(by):
    return Draft("ElectionPassedOn", {"election": ELECTION, "organiser": HELPER, "by": by})


def stated_for_nobody():
    return then(started(), "StatementAdded", question=0, option=0, name="Nobody", casts=0, text="I stand.")


NEXT_VOTE_ATTACKS = {
    "an election is replaced while it is open": Attack(
        "InvalidReissue", insert(OPENED, again("ElectionDrafted", election=COPY), REISSUED), "ElectionReissued"
    ),
    "a statement is added for somebody who is no candidate": forged(
        "InvalidStatement", "StatementAdded", stated_for_nobody
    ),
    "a stranger passes an election on": Attack(
        "HandedOverWrongly", insert(OPENED, SUCCESSOR, passed_on(HELPER)), "ElectionPassedOn"
    ),
    "an election is passed on to somebody without the role": Attack(
        "HandedOverWrongly", insert(OPENED, passed_on(ORGANISER)), "ElectionPassedOn"
    ),
}
