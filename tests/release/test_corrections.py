"""A correction lets only the answer pass that it names."""

import pytest

from tests.release.answers import RELEASES, report
from tests.release.corrections import CORRECTIONS
from tests.release.differences import Difference
from tests.release.expectations import is_expected

OPENED = {"status": 200, "body": {"status": "open"}}
REFUSED = {"status": 422, "refusal": "BadDefinition", "cause": "two_spellings"}
BROKEN = {"status": 500, "refusal": "InternalError"}


def passes(release, request, earlier, today):
    return report(release, *({"answers": {request: answer}, "failures": {}} for answer in (earlier, today)))


def test_a_new_refusal_has_its_status_name_and_cause():
    request = "two spellings: POST /api/elections/{}/open #1"
    assert passes("0.5.0", request, OPENED, REFUSED)
    assert not passes("0.6.0", request, OPENED, REFUSED)
    for other in (BROKEN, REFUSED | {"status": 409}, REFUSED | {"refusal": "TooLate"}, REFUSED | {"cause": "x"}):
        assert not passes("0.5.0", request, OPENED, other)


def test_a_request_that_is_no_longer_refused_has_its_status_and_fields():
    request = "runoff without term: POST /api/elections/{}/open #1"
    assert passes("0.6.0", request, REFUSED, OPENED)
    for other in (BROKEN, REFUSED | {"cause": "x"}, OPENED | {"status": 201}, OPENED | {"body": {"status": "draft"}}):
        assert not passes("0.6.0", request, REFUSED, other)


def test_only_the_answer_to_a_close_may_be_overtaken_by_the_count():
    closed = {"status": 200, "body": {"status": "closed", "published": 0}}
    published = {"status": 200, "body": {"status": "published", "published": 1}}
    request = "third round: POST /api/elections/{}/close #1"
    assert passes("0.6.0", request, closed, published)
    assert passes("0.6.0", request, published, closed)
    for other in (OPENED, BROKEN, published | {"status": 201}, closed | {"body": {"status": "closed", "published": 1}}):
        assert not passes("0.6.0", request, closed, other)
    assert not passes("0.6.0", "third round, counted: GET /api/elections/{} #1", closed, published)


@pytest.mark.parametrize(
    ("release", "request_name", "field", "earlier", "expected", "others"),
    [
        ("0.5.0", "third round: GET", "roll_size", 4, 3, [2, "3", 3.0, None]),
        ("0.3.0", "GET /mail/preview", "text", "Your e-mail.", "Your email.", ["Your email!", ""]),
        (
            *("0.4.0", "nominations: GET /acts", "acts", [{"kind": "ElectionOpened"}]),
            [{"kind": "ElectionAmended"}, {"kind": "ElectionOpened"}],
            [[{"kind": "ElectionAmended"}] * 2, [{"kind": "ElectionOpened"}, {"kind": "ElectionClosed"}], []],
        ),
    ],
)
def test_a_corrected_field_has_its_value(release, request_name, field, earlier, expected, others):
    def has(value):
        return passes(release, request_name, {"body": {field: earlier}}, {"body": {field: value}})

    assert has(expected)
    assert not any(map(has, others))


@pytest.mark.parametrize("correction", CORRECTIONS, ids=lambda correction: correction.reason[:40])
def test_no_correction_expects_a_failure_or_an_arbitrary_value(correction):
    assert set(correction.releases.split()) <= RELEASES.keys() and correction.expected
    for field, expectation in correction.expected.items():
        earlier = [{"kind": "ElectionOpened"}] if "acts" in field else "Earlier"
        for value in (500, "Anything", [{"kind": "Anything"}], {"any": "thing"}):
            for answer in (BROKEN, {"status": 299, "body": {"any": value}}):
                assert not is_expected(expectation, Difference("", field, earlier, value, answer)), (field, value)
