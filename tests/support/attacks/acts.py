"""Acts that no honest leader records, and entries whose times their own checkpoints contradict."""

from ballot.ledger.format.checkpoint import Checkpoint, read_note
from ballot.replay.export.records import CheckpointRecord
from ballot.voting.election.giving_up import PATIENCE_US
from ballot.voting.election.ordering import ABANDONED_US
from ballot.voting.election.replacements import Replaced
from tests.support.attacks import codes
from tests.support.attacks.base import Attack, amended, edit, find, insert
from tests.support.attacks.committee import HELPER, seated
from tests.support.attacks.corrections import (
    DAY_US,
    given_up,
    late,
    lost_and_given_up,
    moved,
    scheduled,
    started,
    then,
    until,
)
from tests.world.corrected import TEN, changed_list_log, grown_log, shrunk_log
from tests.world.election import ELECTION
from tests.world.log import ORIGIN, START_US, Draft, Log, seal_drafts, sign
from tests.world.meeting import MEETING, meeting_log
from tests.world.proxies import proxy_meeting_log


def by_an_observer(drafts):
    return seal_drafts([*drafts[:-1], seated(observers=[HELPER]), drafts[-1].but(by=HELPER)])


def observer(kind, make):
    return Attack("NotOnCommittee", lambda _: by_an_observer(make()), kind)


def voting():
    return shrunk_log().drafts[: shrunk_log().find("VoterChanged")]


REMOVED = Draft("VoterChanged", {"election": ELECTION, "voter": TEN[9].id, "weight": 0, "step": -1})
ADDED = Draft("VotersAdded", {"election": ELECTION, "voters": [[b"n" * 16, 1]]})
FROM_KEY, TO_KEY = Replaced(TEN[9].id, b"n" * 16).keys(bytes(16))
CORRECTED_FROM, CORRECTED_TO = REMOVED.but(command=FROM_KEY), ADDED.but(command=TO_KEY)
AWAY_KEY, BACK_KEY = Replaced(b"n" * 16, TEN[9].id).keys(bytes(16))
RESTORED = REMOVED.but(voter=b"n" * 16, command=AWAY_KEY), REMOVED.but(weight=1, step=1, command=BACK_KEY)
QUORUM = Draft("MeetingCalled", {"election": MEETING, "quorum": "1", "quorum_by": "heads"})


def signed_at(records, time_us):
    """The last checkpoint has cosignatures of this time."""
    *before, last, end = records
    return [*before, CheckpointRecord(sign(read_note(last.note), time_us=time_us)), end]


def removed_with_an_earlier_date(_):
    """A checkpoint was signed after the deadline. The removal follows it, and is dated before."""
    log = Log([*voting(), REMOVED])
    size = len(voting())
    signed = sign(Checkpoint(ORIGIN, size, log.tree.root(size)), time_us=START_US + 3 * DAY_US)
    records = [one for one in log.records() if not isinstance(one, CheckpointRecord)]
    return [
        *records[:size],
        CheckpointRecord(signed),
        records[size],
        *signed_at(log.records(), START_US + 3 * DAY_US)[-2:],
    ]


def list_code(**changes):
    return lambda _: edit("CodesGiven", 1, **changes)(changed_list_log())


def unsigned_code():
    """As earlier versions recorded it."""
    drafts = changed_list_log().drafts
    place = find(drafts, "CodesGiven", 1)
    return [*codes.but(drafts[: place + 1], meeting_key=None, meeting_order=None), *drafts[place + 1 :]]


def after_a_clock_jumped():
    """A lone node's clock was a month ahead for one checkpoint. Later entries stay there, and cosignatures do not."""
    log = Log(voting()[:7])
    log.late_us = 30 * DAY_US
    log.extend(voting()[7:10])
    return signed_at(log.records(), START_US)


def honest():
    return {
        "a roll that shrank": shrunk_log().records(),
        "a roll that grew": grown_log().records(),
        "a meeting whose list changed": changed_list_log().records(),
        "a code that an earlier version replaced in a meeting": seal_drafts(unsigned_code()),
        "a corrected address": seal_drafts([*voting(), CORRECTED_FROM, CORRECTED_TO]),
        "an address that was corrected and restored": seal_drafts([*voting(), CORRECTED_FROM, CORRECTED_TO, *RESTORED]),
        "a removed voter who comes back with another address": seal_drafts(
            [*voting(), REMOVED, CORRECTED_FROM.but(step=0), CORRECTED_TO]
        ),
        "a clock that jumped": after_a_clock_jumped(),
        "a checkpoint that was signed after an outage": signed_at(seal_drafts(voting()), START_US + 30 * DAY_US),
    }


ACT_ATTACKS = {
    "an observer cancels an election": observer("ElectionCancelled", lambda: then(started(), "ElectionCancelled")),
    "an observer moves the deadline": observer("DeadlineMoved", lambda: moved(started())),
    "an observer starts an election early": observer("ElectionStartedEarly", started),
    "an observer takes an opening back": observer("OpeningTakenBack", lambda: then(scheduled(), "OpeningTakenBack")),
    "an observer shows a notice": observer("NoticeShown", lambda: then(started(), "NoticeShown", text="Vote for Bo")),
    "an observer gives an election up": observer("ElectionGivenUp", lost_and_given_up),
    "a stranger marks a member as present": Attack(
        "NotOnCommittee", lambda _: edit("AttendanceChanged", by=HELPER)(meeting_log()), "AttendanceChanged"
    ),
    "a stranger records a proxy": Attack(
        "NotOnCommittee",
        lambda _: seal_drafts(amended(proxy_meeting_log().drafts, "ProxyGiven", by=HELPER)),
        "ProxyGiven",
    ),
    "a voter is removed after the deadline": Attack(
        "CorrectedTooLate", lambda _: late([*voting(), REMOVED], 3 * DAY_US), "VoterChanged"
    ),
    "a voter is added after the deadline": Attack(
        "CorrectedTooLate", lambda _: late([*voting(), ADDED], 3 * DAY_US), "VotersAdded"
    ),
    "a late voter has a weight for which nobody signs": Attack(
        "NoRegistrar", lambda _: seal_drafts([*voting(), ADDED.but(voters=[[b"n" * 16, 100]])]), "VotersAdded"
    ),
    "a voter is put back with a weight for which nobody signs": Attack(
        "NoRegistrar", lambda _: seal_drafts([*voting(), REMOVED, REMOVED.but(weight=100, step=1)]), "VoterChanged"
    ),
    "a meeting's quorum changes after a vote": Attack(
        "CorrectedTooLate", lambda _: insert("ElectionClosed", QUORUM)(meeting_log()), "MeetingCalled"
    ),
    "a code in a meeting names a key that did not sign it": Attack(
        "OrderSignature", list_code(meeting_key=codes.THIEF.public), "CodesGiven"
    ),
    "a close is dated two days after its checkpoint": Attack(
        "DatedAhead", lambda _: signed_at(codes.closed_on_time(), START_US), "ElectionClosed"
    ),
    "giving up is dated a year ahead, to need no order": Attack(
        "DatedAhead",
        lambda _: signed_at(late(codes.abandoned(), ABANDONED_US + 3 * DAY_US), START_US),
        "ElectionGivenUp",
    ),
    "giving up is dated after the time for keys": Attack(
        "DatedAhead",
        lambda _: signed_at(late(given_up(until("PrivateErased")), PATIENCE_US), START_US),
        "ElectionGivenUp",
    ),
    "a removal after the deadline is dated before it": Attack(
        "DatedBack", removed_with_an_earlier_date, "VoterChanged"
    ),
}
