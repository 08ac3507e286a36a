"""What an election puts into its letters: times in its own zone, and its outcome."""

import json
from itertools import product
from typing import get_args

import msgspec
import pytest

from ballot.mail.letter import LANGUAGES, word
from ballot.mail.notices import Occasion
from ballot.reports.record import record_of_count
from ballot.voting.counting import count_election
from ballot.voting.counting.at_opening import OtherVerdict, Verdict
from ballot.voting.definitions.question import DefinitionError
from ballot.voting.drafts.documents import decode_draft, encode_draft
from ballot.voting.drafts.editing import amended, draft_of
from ballot.voting.drafts.requests import DraftBody, DraftChange

QUESTION = {"text": "Who shall chair?", "method": "plurality", "options": ["Mira", "Joon"], "max_choices": 1}


def drafted(**fields):
    return draft_of(msgspec.convert({"title": "Vorstand", "questions": [QUESTION], **fields}, DraftBody))


def text(draft, kind="invitation", language=None, status="open", tally=None) -> str:
    kept = decode_draft(encode_draft(draft))
    result = record_of_count(kept.questions, json.loads(tally)) if tally else None
    return Occasion("https://vote.example", "ID", kept, status == "open", result).letter(kind, language).text


@pytest.mark.parametrize(
    ("closes", "zone", "said"),
    [
        ("2027-06-19T00:30:00+02:00", None, "Saturday, 19 June 2027, 00:30 (UTC+02:00)"),
        ("2027-06-18T23:30:00-03:30", None, "Friday, 18 June 2027, 23:30 (UTC-03:30)"),
        ("2027-06-18T22:30:00Z", None, "Friday, 18 June 2027, 22:30 (UTC)"),
        ("2027-06-18T22:30:00Z", "Europe/Berlin", "Saturday, 19 June 2027, 00:30 (Central European Summer Time)"),
        ("2027-12-31T23:30:00Z", "Europe/Berlin", "Saturday, 1 January 2028, 00:30 (Central European Standard Time)"),
        ("2027-06-18T22:30:00Z", "Etc/GMT-3", "Saturday, 19 June 2027, 01:30 (GMT+03:00)"),
        (None, None, "no fixed time"),
    ],
)
def test_the_deadline_is_in_the_elections_own_time(closes, zone, said) -> None:
    assert f"Voting closes: {said}\n" in text(drafted(closes_at=closes, **({"time_zone": zone} if zone else {})))


@pytest.mark.parametrize("kind", ["invitation", "dates"])
def test_the_opening_is_named_only_while_it_is_ahead(kind) -> None:
    draft = drafted(opens_at="2027-06-18T22:30:00Z")
    assert "Voting opens: Friday, 18 June 2027" in text(draft, kind, status="draft")
    assert "Voting opens" not in text(draft, kind) and "Voting closes" in text(draft, kind)


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_language_has_day_year_and_time(language) -> None:
    said = text(drafted(closes_at="2027-06-18T22:30:00Z", time_zone="Asia/Calcutta"), language=language)
    assert all(part in said for part in ("19", "2027", "04:00"))


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("kind", ["corrected", "vote_again"])
def test_the_invitation_to_a_corrected_vote_says_that_proxies_have_ended(language, kind) -> None:
    for before, now in product((False, True), repeat=2):
        occasion = Occasion("https://vote.example", "ID", drafted(proxies=int(now)), ends_proxies=before)
        body = occasion.letter(kind, language).text
        assert (word("proxies_ended", language) in body) == before
        assert (word("proxies_again", language) in body) == (before and now)


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_meetings_invitation_explains_proxies_only_if_they_are_allowed(language) -> None:
    explanation = word("proxies", language)
    assert explanation in text(drafted(proxies=1), "meeting", language)
    assert explanation not in text(drafted(), "meeting", language)


def test_a_named_zone_stays_and_an_offset_follows_the_deadline() -> None:
    later = msgspec.convert({"closes_at": "2027-12-01T18:00:00+01:00"}, DraftChange)
    assert amended(drafted(closes_at="2027-06-19T00:30:00+02:00"), later).time_zone == "+01:00"
    assert amended(drafted(time_zone="Europe/Lisbon"), later).time_zone == "Europe/Lisbon"
    assert b"time_zone" not in encode_draft(drafted(closes_at="2027-06-18T22:30:00Z"))


@pytest.mark.parametrize("zone", ["Berlin", "Europe", "../../etc/passwd", "+25:00", "localtime"])
def test_an_unknown_zone_is_refused(zone) -> None:
    with pytest.raises(DefinitionError, match="like Europe/Berlin"):
        encode_draft(drafted(time_zone=zone))


@pytest.mark.parametrize(
    ("votes", "said"),
    [
        (
            [[0], [1], [0]],
            "Who shall chair?\nMira is elected.\nVotes \N{EN DASH} Mira: 2 · Joon: 1\n3 votes counted.\n\n",
        ),
        ([[0], [1]], "\nA tie was decided by lot.\n"),
        ([], "Nobody"),
    ],
)
def test_the_result_is_told_once_it_is_final(votes, said) -> None:
    draft = drafted(questions=[QUESTION | {"rules": {"ties": "lot"}}])
    tally = json.dumps({"questions": count_election(draft.questions, [[vote] for vote in votes])}).encode()
    assert said in text(draft, "result", status="tallied", tally=tally)
    assert said not in text(draft, "result", status="published")


@pytest.mark.parametrize("kind", ["counted", "result"])
@pytest.mark.parametrize("title", ["Board", QUESTION["text"]])
def test_a_result_has_its_question_once(kind, title) -> None:
    draft = drafted(title=title)
    tally = json.dumps({"questions": count_election(draft.questions, [[[0]]])}).encode()
    written = text(draft, kind, status="tallied", tally=tally)
    assert written.count(QUESTION["text"]) == 1 and "Mira" in written


@pytest.mark.parametrize("kind", ["counted", "result"])
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_verdict_that_would_differ_with_the_roll_of_the_opening_says_so(kind, language) -> None:
    draft = drafted(questions=[QUESTION, QUESTION | {"text": "Who shall write?"}])
    tally = json.dumps({"questions": count_election(draft.questions, [[[0], [1]]])}).encode()

    def written(other):
        result = msgspec.structs.replace(record_of_count(draft.questions, json.loads(tally)), at_opening=[other, None])
        return Occasion("https://vote.example", "ID", draft, result=result).letter(kind, language)

    texts = {written(OtherVerdict(one, of, 471)).text for one in get_args(Verdict) for of in ("roll", "members")}
    assert len(texts) == 2 * len(get_args(Verdict)) and "471" not in written(None).text
    assert all(one.index("Mira") < one.rindex("471") < one.index("Who shall write?") for one in texts)


def test_the_invitation_to_a_runoff_says_between_whom_it_is() -> None:
    runoff = msgspec.structs.replace(drafted(), first_round="ab" * 16)
    assert "between Mira and Joon." in Occasion("https://vote.example", "ID", runoff).letter("invitation").text
    assert "between" not in text(drafted())


@pytest.mark.parametrize("scheme", ["blind", "mixnet", "open"])
def test_a_confirmation_speaks_of_finishing_only_where_a_vote_takes_two_steps(scheme) -> None:
    assert ("on the same device" in text(drafted(scheme=scheme), "issued")) == (scheme == "blind")
