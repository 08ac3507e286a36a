"""Attacks by insiders on the rules of a decision, and on rulings."""

from ballot.ledger.format.entry import decode_map
from ballot.voting import events as e
from tests.support.attacks.base import Attack, again, defined, edit, insert, redrafted
from tests.support.attacks.verdicts import asking
from tests.support.attacks.waiting import unsigned
from tests.world.election import ELECTION, ORGANISER
from tests.world.log import Draft, seal_drafts
from tests.world.meeting import MEETING
from tests.world.rulings import coded_ruled_log, ruled_log, ruled_meeting_log

MADE, TAKEN_BACK = "RulingMade", "RulingTakenBack"
TIE, DECLINES = 0, 2


def forged(name, make, at=MADE, log=ruled_log):
    return Attack(name, lambda _: make(log()), at)


def tie(**changes):
    return forged("TieDecidedWrongly", edit(MADE, TIE, **changes))


def departure(**changes):
    return forged("RuledWrongly", edit(MADE, DECLINES, **changes))


def annulment(log):
    event = e.VoteAnnulled(election=ELECTION, eid=log.eid, meeting=MEETING, by=ORGANISER, reason="It is repeated.")
    return Draft("VoteAnnulled", decode_map(event.encode()))


def limited(**bounds):
    return asking("approval", {"limits": [{"name": "Acme", "candidates": ["Ada"]} | bounds]})


def honest():
    return {
        "rulings": ruled_log().records(),
        "rulings with codes": coded_ruled_log().records(),
        "rulings in a meeting": ruled_meeting_log().records(),
        "a meeting just below its quorum": ruled_meeting_log(">5/8").records(),
        "a meeting just at its quorum": ruled_meeting_log("5").records(),
        "a meeting with a quorum by weight": ruled_meeting_log("3/4", "weight").records(),
    }


RULING_ATTACKS = {
    "a limit names somebody who is no candidate": limited(candidates=["Cy"], at_most=1),
    "a limit reserves more than it allows": limited(at_most=0, at_least=1),
    "there are more terms than seats": asking("plurality", {"terms": ["long", "short"]}),
    "a further round needs a majority that its method lacks": asking("stv", {"further_rounds": [{"needs": ">1/2"}]}),
    "a casting vote stands in for two thirds": asking("motion", {"ties": "decide", "needs": ">=2/3"}),
    "a lower rank gets more points": asking("borda", {"points": [1, 2]}),
    "one office each takes two rivals for one person": Attack(
        "MalformedDefinition", defined(one_office=[["Ada", "Bo"]])
    ),
    "one office each is not in the draft": forged(
        "DraftDiffers", lambda log: seal_drafts(redrafted(log, one_office=False)), "ElectionOpened"
    ),
    "a ruling comes before the count": forged("RuledTooEarly", insert("ElectionClosed", again(MADE, TIE))),
    "a stranger makes a ruling": departure(by=b"x" * 16),
    "a ruling has no reason": departure(reason=""),
    "a ruling takes the number of another": departure(number=1),
    "a ruling is about no question": departure(question=9),
    "somebody declines who is no candidate": departure(candidates=["Ada"]),
    "a ruling names the successor": departure(chosen=["Ed"]),
    "an annulled vote gets a ruling": forged(
        "RuledWrongly", insert("TallyPublished", annulment), log=ruled_meeting_log
    ),
    "a tie goes to somebody who was not tied": tie(candidates=["Ada", "Cy"], chosen=["Cy"]),
    "a tie goes to somebody whom the ruling does not list": tie(chosen=["Cy"]),
    "a tie goes to everybody": tie(chosen=["Ada", "Bo"]),
    "a ruling decides a tie that is left to the lot": tie(question=3, candidates=["Di", "Ed"], chosen=["Ed"]),
    "a ruling is taken back that was never made": forged(
        "RulingTakenBackWrongly", edit(TAKEN_BACK, number=4), TAKEN_BACK
    ),
    "a ruling is taken back twice": forged("RulingTakenBackWrongly", insert(TAKEN_BACK, again(TAKEN_BACK)), TAKEN_BACK),
    "a ruling is taken back without a reason": forged(
        "RulingTakenBackWrongly", edit(TAKEN_BACK, reason=""), TAKEN_BACK
    ),
    "a ruling is made without the code file": forged(
        "OrderMissing", lambda log: seal_drafts(unsigned(log, MADE)), log=coded_ruled_log
    ),
    "a tie goes to another than was signed": forged(
        "OrderSignature", edit(MADE, TIE, chosen=["Ada"]), log=coded_ruled_log
    ),
    "another ruling is taken back than was signed": forged(
        "OrderSignature", edit(TAKEN_BACK, number=1), TAKEN_BACK, coded_ruled_log
    ),
}
