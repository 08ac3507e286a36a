"""A count that waits for a time or for the organiser."""

from datetime import UTC, datetime

import pytest
from msgspec import UNSET

from ballot.voting.definitions.definition import DefinitionError
from ballot.voting.definitions.moment import from_time
from ballot.voting.drafts.documents import encode_draft
from ballot.voting.drafts.editing import amended, draft_of
from ballot.voting.drafts.requests import DraftBody, DraftChange
from tests.world.life import CLOSES_US, QUESTION, Life, accepted, refused
from tests.world.paper import PaperLife
from tests.world.waiting import WaitingLife

COUNTS_US = CLOSES_US + 1_000_000
CLOSE, DINNER = datetime(2031, 6, 1, tzinfo=UTC), datetime(2031, 6, 20, tzinfo=UTC)


def test_nothing_is_opened_until_the_organiser_says_so():
    life = WaitingLife()
    refused(life.until("open"), life.allow_count(), "NotClosed")
    log = life.until("published")
    for step in (life.release(1), life.seeds(0, last=True), life.tally()):
        assert "until the organiser" in refused(log, step, "CountWaits")
    refused(log, life.allow_count(b""), "NotDue", 2 * CLOSES_US)
    refused(log, life.allow_count(life.user("voter 0")), "NotOrganiser")
    refused(log, life.give_up(), "Countable", 2 * CLOSES_US)
    log.record_all([life.allow_count(), life.release(1), life.tally()])
    assert not log.state.tables["corrections"]


def test_the_time_ends_the_wait_and_an_organiser_who_is_sooner_is_on_record():
    life = WaitingLife(counts_us=COUNTS_US)
    log = life.until("published")
    refused(log, life.allow_count(b""), "NotDue", COUNTS_US - 1)
    refused(log, life.release(1), "CountWaits", COUNTS_US)
    accepted(log, life.allow_count(b""), COUNTS_US)
    accepted(log, life.release(1), COUNTS_US)
    early = life.until("published", life.allow_count())
    assert [row["kind"] for row in early.state.tables["corrections"].values()] == ["counted_early"]


def test_an_ordinary_election_has_no_wait_to_end():
    life = WaitingLife("one")
    refused(Life().until("closed"), life.allow_count(), "NotWaiting")


def test_the_count_waits_for_paper_ballots_too():
    life = PaperLife()
    online = [step(voter) for voter in life.voters[1:] for step in (life.issue, life.cast)]
    log = life.until("open", life.tick("voter 0"), *online, life.close())
    log.record_all(life.board(*life.voters[1:]))
    assert "paper" in refused(log, life.release(1), "CountWaits")
    refused(log, life.give_up(), "Countable", 2 * CLOSES_US)
    log.record_all([life.enter(life.ballots({"voter 0": [0]})), life.release(1)])


def test_paper_ballots_stay_out_of_the_log_until_the_wait_is_over():
    class Both(PaperLife, WaitingLife):
        pass

    life = Both()
    log, entry = life.until("open", life.tick("voter 0"), life.close()), life.enter(life.ballots({"voter 0": [0]}))
    assert "public" in refused(log, entry, "CountWaits")
    log.record_all([life.allow_count(), entry])


def test_a_draft_waits_for_a_time_or_for_the_organiser_or_not_at_all():
    plain = draft_of(DraftBody("Board", [QUESTION], closes_at=CLOSE))
    assert plain.counts_us is UNSET and b"count" not in encode_draft(plain)
    timed = amended(plain, DraftChange(counts_at=DINNER))
    assert timed.counts_us == from_time(DINNER) == amended(timed, DraftChange(count_waits=True, title="B")).counts_us
    assert amended(timed, DraftChange(counts_at=None)).counts_us == 0
    assert amended(timed, DraftChange(count_waits=False)) == plain
    assert draft_of(DraftBody("Board", [QUESTION], count_waits=True)).counts_us == 0
    with pytest.raises(DefinitionError, match="before voting ends"):
        encode_draft(draft_of(DraftBody("Board", [QUESTION], closes_at=DINNER, counts_at=CLOSE)))
