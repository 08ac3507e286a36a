"""Attacks by insiders on a count that waits, and on the withdrawal of a candidate."""

from dataclasses import replace

from ballot.voting.election.giving_up import PATIENCE_US
from tests.support.attacks.base import Attack, again, edit, insert, redrafted, sealed_oddly, without
from tests.support.attacks.corrections import given_up, late, lost
from tests.world.coded import CLOSES_US
from tests.world.log import START_US, STEP_US, seal_drafts
from tests.world.paper import paper_log, waiting_paper_log
from tests.world.waiting import TimedLog, coded_waiting_log, holding_log, timed_log, waiting_log

ALLOWED, WITHDRAWN, REINSTATED = "CountAllowed", "CandidateWithdrawn", "CandidateReinstated"
HELD, DROPPED = "WithdrawalHeld", "WithdrawalDropped"


def forged(name, make, at="", log=waiting_log):
    return Attack(name, lambda _: make(log()), at)


def until(log, kind):
    return log.drafts[: log.find(kind) + 1]


def waiting_for_ever(log):
    return log.drafts[: log.find(ALLOWED)]


def unsigned(log, kind):
    *before, last = until(log, kind)
    return [*before, replace(last, public={name: value for name, value in last.public.items() if name != "order"})]


def by_the_clock(log, early=False):
    return [*waiting_for_ever(log), again(ALLOWED, by=b"", early=early)(log)]


def naming(kind, option):
    return edit(kind, option=option, name=lambda log: log.definition.questions[0].options[option])


def publishing_the_dropped_one(log):
    order = log.drafts[log.find(DROPPED) - 1].public["order"]
    name = log.definition.questions[0].options[1]
    return edit(WITHDRAWN, option=1, name=name, salt=b"\1" * 32, hold_order=order)(log)


def closing_while_held(log):
    *before, _publication, close = until(log, "ElectionClosed")
    return seal_drafts([*before, close.but(claims_until_us=close.public["claims_until_us"] - STEP_US)])


def skipping_to(kind):
    return lambda log: seal_drafts([*waiting_for_ever(log), again(kind, 0)(log)])


def given_up_right_after_a_long_wait(log):
    drafts = given_up(until(log, ALLOWED))
    return sealed_oddly(drafts, len(drafts) - 1, 1, 2 * PATIENCE_US)


def honest():
    timed, coded = timed_log(), coded_waiting_log()
    return {
        "a count that waits for the organiser": waiting_log().records(),
        "a count that starts early": timed.records(),
        "a count that waits, with codes": coded.records(),
        "withdrawals that were held, with codes": holding_log().records(),
        "paper ballots after a withdrawal and a wait": waiting_paper_log().records(),
        "a count whose time has come": late(by_the_clock(timed), TimedLog.counts_us - START_US),
        "a count without the lost code file": late(unsigned(coded, ALLOWED), CLOSES_US - START_US + PATIENCE_US),
        "given up for lost keys while it waits": seal_drafts(given_up(lost(waiting_for_ever(waiting_log()), 1, 2))),
        "given up 14 days after the wait": late(given_up(until(waiting_log(), ALLOWED)), PATIENCE_US),
    }


WAITING_ATTACKS = {
    "a key is released while the count waits": forged("CountedTooEarly", without(ALLOWED), "TrusteeKeyReleased"),
    "ballots are opened while the count waits": forged("CountedTooEarly", skipping_to("TallySeeds"), "TallySeeds"),
    "a node attests a count that waits": forged("CountedTooEarly", skipping_to("CountAttested"), "CountAttested"),
    "a result is published while the count waits": forged(
        "CountedTooEarly", skipping_to("TallyPublished"), "TallyPublished"
    ),
    "paper ballots are entered while the count waits": forged(
        "CountedTooEarly", without(ALLOWED), "PaperBallotsSealed", waiting_paper_log
    ),
    "the servers end a wait for the organiser": forged("CountedTooEarly", edit(ALLOWED, by=b""), ALLOWED),
    "the servers end a wait before its time": forged("CountedTooEarly", edit(ALLOWED, by=b""), ALLOWED, timed_log),
    "an early count is called punctual": forged("CountAllowedWrongly", edit(ALLOWED, early=False), log=timed_log),
    "a wait ends twice": forged("CountAllowedWrongly", insert(ALLOWED, again(ALLOWED))),
    "a wait ends before the close": forged("CountAllowedWrongly", insert(REINSTATED, again(ALLOWED))),
    "a wait ends without the code file": forged(
        "OrderMissing", lambda log: seal_drafts(unsigned(log, ALLOWED)), ALLOWED, coded_waiting_log
    ),
    "the count waits though the draft does not say so": forged(
        "DraftDiffers", lambda log: seal_drafts(redrafted(log, counts_us=False))
    ),
    "an election is given up while its count waits": forged(
        "GivenUpTooEarly", lambda log: late(given_up(waiting_for_ever(log)), 2 * PATIENCE_US)
    ),
    "an election is given up before its paper ballots are entered": forged(
        "GivenUpTooEarly",
        lambda log: late(given_up(log.drafts[: log.find("PaperBallotsSealed")]), 2 * PATIENCE_US),
        log=paper_log,
    ),
    "an election is given up right after a long wait": forged("GivenUpTooEarly", given_up_right_after_a_long_wait),
    "a candidate withdraws after the close": forged(
        "CorrectedTooLate", insert("ElectionClosed", again(WITHDRAWN)), WITHDRAWN
    ),
    "a candidate stands again after the deadline": forged(
        "CorrectedTooLate",
        lambda log: late(until(log, REINSTATED), CLOSES_US - START_US),
        REINSTATED,
        coded_waiting_log,
    ),
    "a withdrawal names another candidate than it counts": forged(
        "WithdrawnWrongly", edit(WITHDRAWN, option=2), WITHDRAWN
    ),
    "a candidate withdraws from no question": forged("WithdrawnWrongly", edit(WITHDRAWN, question=9), WITHDRAWN),
    "a candidate withdraws twice": forged("WithdrawnWrongly", insert(WITHDRAWN, again(WITHDRAWN)), WITHDRAWN),
    "a candidate who never withdrew stands again": forged("WithdrawnWrongly", without(WITHDRAWN), REINSTATED),
    "a withdrawal hides the ballots before it": forged("WithdrawnWrongly", edit(WITHDRAWN, casts=0), WITHDRAWN),
    "a stranger withdraws a candidate": forged("NotOnCommittee", edit(WITHDRAWN, by=b"x" * 16), WITHDRAWN),
    "the count passes over a candidate who did not withdraw": forged("TallyDiffers", naming(WITHDRAWN, 2)),
    "the count includes a candidate who has withdrawn": forged("TallyDiffers", naming(REINSTATED, 0)),
    "a candidate is withdrawn without the code file": forged(
        "OrderMissing", lambda log: seal_drafts(unsigned(log, WITHDRAWN)), WITHDRAWN, coded_waiting_log
    ),
    "a candidate stands again without the code file": forged(
        "OrderMissing", lambda log: seal_drafts(unsigned(log, REINSTATED)), REINSTATED, coded_waiting_log
    ),
    "another candidate is withdrawn than was signed": forged(
        "OrderSignature",
        naming(WITHDRAWN, 2),
        WITHDRAWN,
        coded_waiting_log,
    ),
    "a withdrawal is held without the code file": forged(
        "OrderMissing", lambda log: seal_drafts(unsigned(log, HELD)), HELD, holding_log
    ),
    "a held withdrawal is taken back without the code file": forged(
        "OrderMissing", lambda log: seal_drafts(unsigned(log, DROPPED)), DROPPED, holding_log
    ),
    "another candidate is withdrawn than was held": forged(
        "WithdrawnWrongly", naming(WITHDRAWN, 2), WITHDRAWN, holding_log
    ),
    "a held withdrawal is published after it was taken back": forged(
        "WithdrawnWrongly", publishing_the_dropped_one, WITHDRAWN, holding_log
    ),
    "a held withdrawal is left out at the close": forged(
        "WithdrawnWrongly", closing_while_held, "ElectionClosed", holding_log
    ),
}
