"""Attacks by insiders on an election that goes on after a restore."""

from ballot.voting import commands as c
from ballot.voting.definitions.epochs import Epochs
from ballot.voting.election.pausing import RETURN_US
from tests.support.attacks.base import Attack
from tests.world.election import ELECTION, ORGANISER, claim, make_credential
from tests.world.log import STEP_US, Draft, Log, seal_drafts
from tests.world.paused import GIVER, HOLDER, KEPT, LATE, PAUSE, RETURNING, RecoveredLog, resumed_log

PAUSED = "ElectionPaused"
RESUMED = "ElectionResumed"
ANNOUNCED = "CastAnnounced"
CAST = "BallotCast"
CLOSED = "ElectionClosed"


def resumed(name, make, at):
    return Attack(name, lambda _: make(resumed_log()), at)


def pause_of(log):
    return Draft(PAUSED, {"election": ELECTION, "eid": log.eid, "proxies": [[GIVER.id, HOLDER.id]]})


def closing(log, casts, late_us=0):
    time_us = log.entries[-1].time_us + STEP_US + late_us
    fields = {"casts": casts, "by": ORGANISER, "claims_until_us": time_us + log.claims_s * STEP_US}
    return Draft(CLOSED, {"election": ELECTION, "eid": log.eid, **fields})


def extended(log, act, kept=None):
    """Returns the export of a copy of the log, or of its first entries, to which `act` has added others."""
    copy = Log()
    for entry in log.entries[:kept]:
        copy.take(entry)
    copy.term = log.term
    act(copy)
    return copy.records()


def with_more(*drafts):
    return lambda log: extended(log, lambda copy: copy.extend(draft(log) for draft in drafts))


def claimed(log):
    def close_and_claim(copy):
        copy.late_us = RETURN_US
        copy.add(closing(log, 3, RETURN_US))
        copy.add(claim(log.eid, GIVER, make_credential(log.eid, GIVER)[2]))

    return extended(log, close_and_claim)


def paused_after_a_vote(_):
    log = RecoveredLog()
    log.carry_out(c.IssueCredential(ELECTION, log.eid, LATE.id, *make_credential(log.eid, LATE)[:2]))
    log.add(pause_of(log))
    return log.records()


def forced(*commands, draft, late_us=0, **settings):
    """After these commands, the leader appends an entry that it should have refused."""

    def make(_):
        log = RecoveredLog(**settings).then(*commands)
        log.late_us = late_us
        log.add(draft(log))
        return log.records()

    return make


def resumption(**changes):
    def draft(log):
        fields = {"election": ELECTION, "eid": log.eid, "by": ORGANISER, "pause": log.entries[-1].hash}
        return Draft(RESUMED, fields | changes)

    return draft


def cast_of(log):
    return Draft(CAST, {"election": ELECTION, "eid": log.eid}, b"a ballot")


def announcement(voter, number):
    return lambda log: Draft(ANNOUNCED, {"election": ELECTION, "eid": log.eid, "voter": voter.id, "number": number})


def misannounced(log):
    """The first announced ballot is left out, and the next voter takes its number without saying so."""
    place = log.find(ANNOUNCED)
    return extended(log, lambda copy: copy.extend([log.drafts[place + 2], announcement(LATE, 2)(log)]), place + 1)


def pause_without_recovery(_):
    log = RecoveredLog()
    return seal_drafts([*log.drafts[:-1], pause_of(log)])


EPOCHS = Epochs(interval_us=600 * STEP_US, ballots=20)

PAUSE_ATTACKS = {
    "an election is paused without a recovery": Attack("PausedWrongly", pause_without_recovery, PAUSED),
    "an election is paused twice for one recovery": Attack(
        "PausedWrongly", forced(PAUSE, draft=lambda log: pause_of(log).but(proxies=[])), PAUSED
    ),
    "an election is paused after its deadline": Attack(
        "PausedWrongly", forced(draft=pause_of, late_us=2 * RETURN_US), PAUSED
    ),
    "an election with epochs is paused": Attack("PausedWrongly", forced(draft=pause_of, epochs=EPOCHS), PAUSED),
    "a pause spares an unused proxy": Attack(
        "PausedWrongly", forced(draft=lambda log: pause_of(log).but(proxies=[])), PAUSED
    ),
    "a pause comes after people have voted again": Attack("PausedTooLate", paused_after_a_vote, PAUSED),
    "a ballot is cast during a pause": Attack("ActedWhilePaused", forced(PAUSE, draft=cast_of), CAST),
    "a paused election is closed": Attack("ActedWhilePaused", forced(PAUSE, draft=lambda log: closing(log, 1)), CLOSED),
    "an election is resumed without a pause": Attack("ResumedWrongly", forced(draft=resumption()), RESUMED),
    "a resumption names another pause": Attack(
        "ResumedWrongly", forced(PAUSE, draft=resumption(pause=bytes(32))), RESUMED
    ),
    "a stranger resumes an election": Attack("ResumedWrongly", forced(PAUSE, draft=resumption(by=KEPT.id)), RESUMED),
    "an election is resumed after its deadline": Attack(
        "ResumedWrongly", forced(PAUSE, draft=resumption(), late_us=2 * RETURN_US), RESUMED
    ),
    "an election is resumed on its last day": Attack(
        "TooLittleTime", forced(PAUSE, draft=resumption(), late_us=RETURN_US), RESUMED
    ),
    "a resumed election is closed before its voters can return": resumed(
        "TooLittleTime", with_more(lambda log: closing(log, 3)), CLOSED
    ),
    "a lost credential is cast without a login": resumed("CastWithoutCredential", with_more(cast_of), CAST),
    "a cast is announced for a voter in the backup": resumed(
        "CastWithoutCredential", with_more(announcement(KEPT, 4)), ANNOUNCED
    ),
    "a cast is announced for a voter without a credential": resumed(
        "CastWithoutCredential", with_more(announcement(HOLDER, 4)), ANNOUNCED
    ),
    "a returning voter gets a second cast": resumed("CastTwice", with_more(announcement(RETURNING, 4)), ANNOUNCED),
    "an announcement hides that the one before had no cast": resumed("CastMisannounced", misannounced, ANNOUNCED),
    "a credential is claimed after a resumption": resumed("ClaimedAfterResumption", claimed, "CredentialUnused"),
}
