"""Attacks by insiders on the rules of a decision, and on rulings."""

from functools import cache

from msgspec.structs import replace

from ballot.ledger.format.entry import decode_map
from ballot.schemes.blind.voting.definition import pad_length
from ballot.voting import events as e
from ballot.voting.definitions.question import Question
from tests.support.attacks.base import Attack, again, defined, edit, insert, redrafted
from tests.support.attacks.verdicts import asking, counted_as
from tests.support.attacks.waiting import unsigned
from tests.world.election import ELECTION, ORGANISER, WEIGHTED, ElectionLog
from tests.world.log import Draft, seal_drafts
from tests.world.meeting import MEETING, meeting_log
from tests.world.rulings import VacantLog, coded_ruled_log, ruled_log, ruled_meeting_log, unopposed_log

MADE, TAKEN_BACK = "RulingMade", "RulingTakenBack"
TIE, DECLINES = 0, 2


def forged(name, make, at=MADE, log=ruled_log):
    return Attack(name, lambda _: make(log()), at)


def tie(**changes):
    return forged("TieDecidedWrongly", edit(MADE, TIE, **changes))


def departure(**changes):
    return forged("RuledWrongly", edit(MADE, DECLINES, **changes))


def on_unopposed(finding="RuledWrongly", **changes):
    return forged(finding, edit(MADE, 1, **changes), log=unopposed_log)


def annulment(log):
    event = e.VoteAnnulled(election=ELECTION, eid=log.eid, meeting=MEETING, by=ORGANISER, reason="It is repeated.")
    return Draft("VoteAnnulled", decode_map(event.encode()))


def without_a_vote(log):
    fields = {"number": 1, "question": 0, "kind": "declined", "candidates": ["Ada"], "chosen": [], "new_vote": False}
    return Draft("UnopposedRulingMade", {"election": ELECTION, "by": ORGANISER, "reason": "By letter."} | fields)


def declaration(**changes):
    return lambda log: Draft("UnopposedDeclared", {"election": ELECTION, "meeting": MEETING, "by": ORGANISER} | changes)


def declared(finding, after, at="UnopposedDeclared", **changes):
    return forged(finding, insert(after, declaration(**changes)), at, log=meeting_log)


def limited(**bounds):
    return asking("approval", {"limits": [{"name": "Acme", "candidates": ["Ada"]} | bounds]})


RANKED = ["Amend", "Keep", "Further discussion"]
DEFAULT = {"default_option": RANKED[2]}
COUNTING_RULES = {
    "min_yes": (Question("Dues?", "motion", ["Yes", "No"], 1, {"min_yes": 6}), [1], [0]),
    "abstention_ceiling": (Question("Roof?", "motion", ["Yes", "No"], 1, {"abstention_ceiling": ">1/2"}), [0], []),
    "quota_required": (Question("Board?", "stv", ["Ada", "Bo"], 2, {"seats": 2, "quota_required": True}), [1], [0]),
    "unranked": (Question("Venue?", "schulze", RANKED, 3, {"unranked": "no_opinion"}), [2, 1, 3], [1, -1, -1]),
    "default_option": (Question("Name?", "schulze", RANKED, 3, DEFAULT), [1, 3, 2], [2, 3, 1]),
    "option_quorum": (Question("Logo?", "schulze", RANKED, 3, DEFAULT | {"option_quorum": 6}), [3, 1, 2], [1, 2, 3]),
    "ratios": (Question("Rules?", "schulze", RANKED, 3, DEFAULT | {"ratios": {"Amend": 6}}), [3, 1, 2], [1, 2, 3]),
    "points": (Question("Prize?", "borda", RANKED, 3, {"points": [9, 1]}), [0, 1], [2, 1]),
}
"""For each rule, a question and the answers of voters with one and five votes, which the rule counts differently."""


class CountingRulesLog(ElectionLog):
    answers = tuple([case[ballot] for case in COUNTING_RULES.values()] for ballot in (1, 2))

    def _definition(self, root):
        questions = [question for question, *_ in COUNTING_RULES.values()]
        asked = {"questions": questions, "pad_len": pad_length(questions), "decision_rules": True}
        return replace(super()._definition(root), **asked)


@cache
def counting_rules_log():
    return CountingRulesLog(WEIGHTED)


def ignoring(rule):
    rules = {name: value for name, value in COUNTING_RULES[rule][0].rules.items() if name != rule}
    return counted_as(list(COUNTING_RULES).index(rule), counting_rules_log, rules=rules)


def honest():
    return {
        "further thresholds and counting options": counting_rules_log().records(),
        "rulings": ruled_log().records(),
        "rulings with codes": coded_ruled_log().records(),
        "rulings on the unopposed": unopposed_log().records(),
        "vacant positions": VacantLog().rule().records(),
        "rulings in a meeting": ruled_meeting_log().records(),
        "a meeting just below its quorum": ruled_meeting_log(">5/8").records(),
        "a meeting just at its quorum": ruled_meeting_log("5").records(),
        "a meeting with a quorum by weight": ruled_meeting_log("3/4", "weight").records(),
    }


RULING_ATTACKS = {
    "a motion is carried with too few yes votes": ignoring("min_yes"),
    "a motion is carried although too many abstained": ignoring("abstention_ceiling"),
    "a seat is given without the required quota": ignoring("quota_required"),
    "no opinion is counted as last place": ignoring("unranked"),
    "an option stays that did not beat the default": ignoring("default_option"),
    "an option wins without its quorum": ignoring("option_quorum"),
    "an option stays without its supermajority": ignoring("ratios"),
    "ranks give other points than the rules say": ignoring("points"),
    "a limit releases seats that it does not reserve": limited(at_most=1, unfilled="release"),
    "a replacement follows an unknown rule": asking("plurality", {"replacement": "appointed"}),
    "a binding quorum is not in the draft": forged(
        "DraftDiffers",
        lambda log: seal_drafts(redrafted(log, needs_quorum=False)),
        "ElectionOpened",
        ruled_meeting_log,
    ),
    "a limit names somebody who is no candidate": limited(candidates=["Cy"], at_most=1),
    "a limit reserves more than it allows": limited(at_most=0, at_least=1),
    "there are more terms than seats": asking("plurality", {"terms": ["long", "short"]}),
    "a further round needs a majority that its method lacks": asking("stv", {"further_rounds": [{"needs": ">1/2"}]}),
    "a casting vote stands in for two thirds": asking("motion", {"ties": "decide", "needs": ">=2/3"}),
    "half suffices in an election": asking("plurality", {"half_suffices": True}),
    "a lower rank gets more points": asking("borda", {"points": [1, 2]}),
    "one office each takes two rivals for one person": Attack(
        "MalformedDefinition", defined(one_office=[["Ada", "Bo"]])
    ),
    "somebody is unopposed for one office and stands for another": Attack(
        "MalformedDefinition", defined(one_office=True, unopposed=[{"position": "Auditor", "names": ["Ada"]}])
    ),
    "somebody is unopposed for two offices": Attack(
        "MalformedDefinition", defined(one_office=True, unopposed=[{"position": it, "names": ["Jo"]} for it in "AB"])
    ),
    "one office each is not in the draft": forged(
        "DraftDiffers", lambda log: seal_drafts(redrafted(log, one_office=False)), "ElectionOpened"
    ),
    "a ruling comes before the count": forged("RuledTooEarly", insert("ElectionClosed", again(MADE, TIE))),
    "a ruling comes before the opening": forged(
        "RuledWrongly", insert("ElectionDrafted", without_a_vote), "ElectionOpened"
    ),
    "a stranger makes a ruling": departure(by=b"x" * 16),
    "a ruling has no reason": departure(reason=""),
    "a ruling takes the number of another": departure(number=1),
    "a ruling is about no question": departure(question=9),
    "somebody declines who is no candidate": departure(candidates=["Ada"]),
    "a ruling names the successor": departure(chosen=["Ed"]),
    "somebody declines a position for which another was unopposed": on_unopposed(candidates=["Ada"]),
    "a ruling is about no unopposed position": on_unopposed(question=5),
    "an unopposed position gets a further round": on_unopposed(new_vote=True),
    "a tie is decided among the unopposed": on_unopposed(
        "TieDecidedWrongly", kind="tie", candidates=["Jo", "Kim"], chosen=["Jo"]
    ),
    "an annulled vote gets a ruling": forged(
        "RuledWrongly", insert("TallyPublished", annulment), log=ruled_meeting_log
    ),
    "officers are declared in another meeting": declared("DeclaredWrongly", "MeetingBegan", meeting=b"x" * 16),
    "a stranger declares officers": declared("DeclaredWrongly", "MeetingBegan", by=b"x" * 16),
    "officers are declared before the meeting": declared("OutsideMeeting", "AgendaOrdered"),
    "officers are declared after the opening": declared("DeclaredWrongly", "ElectionOpened"),
    "an item is opened after its officers were declared": declared("RuledWrongly", "MeetingBegan", "ElectionOpened"),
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
