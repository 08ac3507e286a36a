"""The comparison of answers overlooks ids, times and new fields, and nothing else."""

import pytest

from tests.release.answers import report

EARLIER = {
    "id": "RHVyMksLGAJsLXTLk6Xdmw",
    "began": "2027-01-01T10:00:00Z",
    "opened_at": 7,
    "group": "A",
    "winners": [0, 1],
}
EARLIER |= {"refusal": "IdempotencyKeyReusedAgain", "final": True}


def agrees(today, failures=None):
    earlier = {"answers": {"GET": EARLIER}, "failures": {}}
    return report("0.3.0", earlier, {"answers": today, "failures": failures or {}})


def test_ids_times_and_new_fields_may_differ():
    other = {"id": "FT1PmC5_P_MvNlr1GLh2YA", "began": "2027-01-02T11:00:00.5Z", "opened_at": 9, "new": 1}
    assert agrees({"GET": EARLIER | other})


@pytest.mark.parametrize(
    "change",
    [
        {"id": ""},
        {"began": None},
        {"opened_at": 0},
        {"group": ""},
        {"winners": [1, 0]},
        {"winners": [0]},
        {"final": 1},
        {"refusal": "SomeOtherVeryLongRefusal"},
    ],
)
def test_any_other_value_fails(change):
    assert not agrees({"GET": EARLIER | change})


def test_a_missing_field_or_answer_fails_and_so_does_an_election_that_broke_off():
    assert not agrees({"GET": {}}) and not agrees({}) and not agrees({"GET": EARLIER}, {"meeting": "Refused"})


def minutes(verdict="Ada is elected.", remark="5 of 9 voted.", name="Ada", votes="3", **fields):
    columns = [{"label": "Name"}, {"label": "Votes", "numeric": True}]
    table = {"type": "table", "columns": columns, "rows": [[name, votes]], "total": []}
    blocks = [{"type": "text", "text": verdict, "style": "decision"}, {"type": "text", "text": remark} | fields, table]
    document = {"language": "en", "organisation": "", "title": "", "page": "", "body": blocks, "annexes": []}
    return {"answers": {"GET /api/elections/{}/minutes": {"status": 200, "body": document}}, "failures": {}}


def test_reworded_minutes_keep_their_verdicts_names_and_figures_and_gain_only_named_sentences():
    assert report("0.5.0", minutes(), minutes(remark="5 of 9 voted. Needed: 2."))
    for change in (
        *({"verdict": "Bo is elected."}, {"remark": "4 of 9 voted."}, {"name": "Bo"}, {"votes": "5"}),
        *({"remark": "5 of 9 voted. Bo cheated."}, {"type": "poem"}),
    ):
        assert not report("0.5.0", minutes(), minutes(**change))
